package hls_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/testkit/clips"
)

// openTone returns 14 seconds of a tone that gets steadily louder, so its level tells the time.
func openTone(t *testing.T, file, args string) *source {
	return open(t, clips.Clip{File: file, Size: "160x90", Rate: "1", Seconds: 14, Args: "-vn -af aeval=t/20*sin(2*PI*220*t) " + args}.Make(t))
}

// joinSong is like source.join. Its last run ends with the song.
func (s *source) joinSong(t *testing.T, format playback.Song, borders ...int) *output {
	t.Helper()
	song, joined := must(hls.NewSong(s.facts, format, ffmpeg.Abilities{}))(t), &output{}
	for i, end := range slices.Concat(borders[1:], []int{song.Fragments()}) {
		out := &output{next: borders[i], end: end}
		err := song.Run(borders[i], func(before, after []string, _ float64) (io.ReadCloser, error) {
			return must(installed())(t).Start(t.Context(), ffmpeg.Command{Input: s.input, Before: before, After: after})
		}, out)
		if !errors.Is(err, errEnough) {
			t.Fatalf("the run from fragment %d: %v", borders[i], err)
		}
		joined.init, joined.fragments = out.init, append(joined.fragments, out.fragments...)
	}
	return joined
}

const toneRate = 8000

// decodeTone fails if ffmpeg reports any error.
func decodeTone(t *testing.T, file io.Reader) []float32 {
	t.Helper()
	var messages bytes.Buffer
	cmd := exec.CommandContext(t.Context(), "ffmpeg", strings.Fields("-v error -i pipe:0 -ar 8000 -f f32le pipe:1")...)
	cmd.Stdin, cmd.Stderr = file, &messages
	b, err := cmd.Output()
	if err != nil || messages.Len() > 0 {
		t.Fatalf("decode: %v: %s", err, &messages)
	}
	samples := make([]float32, len(b)/4)
	must(binary.Decode(b, binary.LittleEndian, samples))(t)
	return samples
}

func TestFragmentsOfASongJoinWithoutAClick(t *testing.T) {
	for _, c := range []struct {
		file, args, version, container string
		borders                        []int
	}{
		{"a.m4a", "-c:a alac -ar 44100", "song-aac-128-44100-1", "aac", []int{0, 1}},
		{"a.flac", "-ar 96000", "song-mp3-128-48000-1", "mp3", []int{0, 1}},
		{"a.m4a", "-c:a alac -ar 44100", "song-opus-96-48000-1", "ogg", []int{0, 1}},
		{"a.m4a", "-c:a alac -ar 44100", "song-flac-16-44100-1", "mp4", []int{0, 1}},
		{"a.wma", "-ar 44100", "song-mp3-64-22050-1", "mp3", []int{0}}, // its times are too coarse for two runs
	} {
		t.Run(c.file+" "+c.version, func(t *testing.T) {
			const start = 2
			format := must(playback.ParseVersion(c.version))(t).Song
			out := openTone(t, c.file, c.args).joinSong(t, format, c.borders...)
			x := decodeTone(t, hls.SongStream(bytes.NewReader(out.bytes()), format, c.container, start))
			if length, at := float64(len(x))/toneRate, 20*float64(slices.Max(x[toneRate/2:toneRate])); math.Abs(length-12) > 0.15 ||
				math.Abs(at-start-1) > 0.3 {
				t.Errorf("the stream has %.2f s, and has reached second %.2f after one", length, at)
			}
			for i := toneRate; i < 11*toneRate; i++ { // each sample of a sine follows from the two before it
				if off := float64(x[i]+x[i-2]) - 2*math.Cos(2*math.Pi*220/toneRate)*float64(x[i-1]); math.Abs(off) > 0.02 {
					t.Fatalf("the tone jumps by %.3f at second %.3f", off, start+float64(i)/toneRate)
				}
			}
		})
	}
}

func TestSongWithAWrongLengthIsComplete(t *testing.T) {
	s, format := openTone(t, "a.m4a", "-c:a alac -ar 44100"), playback.Song{Codec: "flac", Quality: 16, SampleRate: 8000, Channels: 1}
	for stated, borders := range map[float64][]int{8: {0}, 30: {0, 4}} {
		s.facts.Duration = stated
		x := decodeTone(t, bytes.NewReader(s.joinSong(t, format, borders...).bytes()))
		if end := 20 * slices.Max(x); end < 13.9 {
			t.Errorf("with a stated length of %v s, the tone ends at %.2f s", stated, end)
		}
	}
}
