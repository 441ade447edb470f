package apps_test

import (
	"bytes"
	"encoding/binary"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/clips"
)

func TestPlayersPlayMPEGTSFragments(t *testing.T) {
	t.Parallel()
	const seconds, rate, samplesPerSecond = 12, 5, 8000
	clip := clips.Clip{
		File: "Film.mkv", Size: "160x90", Rate: "5", Seconds: seconds, Args: "-c:v libx264 -preset ultrafast -bf 2 -g 10 -c:a ac3 -b:a 32k",
	}.Make(t)
	s := proctest.NewHomeSite(t, ":", 0, "FFMPEG_PATH=")
	id, err := s.SendFile(t.Context(),
		map[string]any{"media": map[string]any{"kind": "video", "file_name": "Film.mkv", "source": map[string]any{"path": clip}}})
	if err != nil {
		t.Fatal(err)
	}
	const playlist = "index.m3u8?viewer=tv"
	p := hlsPlayer{s.Fixture, s.URL + "/api/files/" + id + "/converted/copy-stereo0-ts/"}
	lines, _ := p.load(playlist)
	// Each of these requests starts a run. The players then need not wait for one, which they would give up on a busy machine.
	for _, line := range slices.Backward(strings.Fields(string(lines))) {
		if line[0] != '#' {
			p.load(line)
		}
	}

	header, sound := "Authorization: Bearer "+s.Token, filepath.Join(t.TempDir(), "sound")
	beeps := func() (count int) { // one is at each full second
		b, _ := os.ReadFile(sound)
		samples, last := make([]int16, len(b)/2), -samplesPerSecond
		_, _ = binary.Decode(b, binary.LittleEndian, samples)
		loud := max(slices.Max(append(samples, 0))/3*2, 500)
		for i, sample := range samples {
			if sample > loud && i > last+samplesPerSecond/2 {
				count, last = count+1, i
			}
		}
		return count
	}
	frames := runProgram(t, "ffmpeg", "-nostdin", "-v", "error", "-xerror", "-headers", header+"\r\n", "-i", p.base+playlist,
		"-map", "0:v", "-fps_mode", "passthrough", "-f", "framecrc", "-", "-map", "0:a", "-ac", "1", "-ar", "8000", "-f", "s16le", sound)
	if n := bytes.Count(frames, []byte("\n0,")); n != seconds*rate || beeps() != seconds {
		t.Errorf("ffmpeg has played %d frames and %d beeps", n, beeps())
	}
	runProgram(t, "mpv", "--no-config", "--ytdl=no", "--vo=null", "--untimed", "--start=6.5",
		"--http-header-fields="+header, "--ao=pcm", "--ao-pcm-waveheader=no",
		"--ao-pcm-file="+sound, "--audio-format=s16", "--audio-channels=mono", "--audio-samplerate=8000", p.base+playlist)
	if n := beeps(); n != 5 {
		t.Errorf("mpv has played %d beeps after 6.5 s, want 5", n)
	}
}
