package facts_test

import (
	"bytes"
	"encoding/json"
	"math"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func run(t testing.TB, program string, args ...string) []byte {
	t.Helper()
	needs.Program(t, "ffmpeg")
	var stderr bytes.Buffer
	cmd := exec.Command(program, append([]string{"-v", "error"}, args...)...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("the command %v failed: %v\n%s(make deps installs ffmpeg)", cmd.Args, err, &stderr)
	}
	return out
}

// ffprobe returns the facts of a file as ffprobe sees them, and the times of its keyframes in the file's own clock.
// It decodes the film, because ffprobe knows the reference frames only then.
func ffprobe(t *testing.T, path string) (f facts.Facts, keyframes []float64) {
	t.Helper()
	out := run(t, "ffprobe",
		append(slices.Clone(facts.FFprobeArgs), "-count_frames", "-show_entries", "packet=stream_index,codec_type,pts_time,flags", path)...)
	f, err := facts.FromFFprobe(out)
	if err != nil {
		t.Fatal(err)
	}
	var answer struct {
		Packets []struct {
			Stream int    `json:"stream_index"`
			Type   string `json:"codec_type"`
			Time   string `json:"pts_time"`
			Flags  string
		}
		Streams []struct {
			Type        string `json:"codec_type"`
			Disposition map[string]int
		}
	}
	if err := json.Unmarshal(out, &answer); err != nil {
		t.Fatal(err)
	}
	picture := 0
	for picture < len(answer.Streams) && (answer.Streams[picture].Type != "video" || answer.Streams[picture].Disposition["attached_pic"] == 1) {
		picture++
	}
	for _, p := range answer.Packets {
		if time, err := strconv.ParseFloat(p.Time, 64); err == nil && p.Stream == picture && p.Flags[0] == 'K' {
			keyframes = append(keyframes, time)
		}
	}
	return f, keyframes
}

func read(t *testing.T, file []byte) (facts.Facts, []facts.Keyframe) {
	t.Helper()
	f, err := facts.Read(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		t.Fatal(err)
	}
	keyframes, err := facts.Keyframes(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		t.Fatal(err)
	}
	if f.Indexed != (len(keyframes) > 0) {
		t.Errorf("Indexed is %v, but there are %d keyframes", f.Indexed, len(keyframes))
	}
	return f, keyframes
}

// allowForHeaders removes the differences that arise because our readers neither decode nor count packets.
func allowForHeaders(ours facts.Track, probed *facts.Track) {
	if !slices.Contains([]string{"h264", "hevc", "av1", "vp9", "mpeg2", "aac"}, ours.Codec) { // devices have limits only for these
		probed.Profile, probed.Level = "", 0
	}
	if ours.Bitrate == 0 || math.Abs(float64(ours.Bitrate)/float64(probed.Bitrate)-1) < 0.1 {
		probed.Bitrate = ours.Bitrate
	}
	if ours.RefFrames == 1 && probed.RefFrames == 0 {
		probed.RefFrames = 1
	}
}

// compareWithFFprobe checks that our readers find the same tracks, chapters and keyframes as ffprobe.
func compareWithFFprobe(t *testing.T, path string) facts.Facts {
	t.Helper()
	file, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	got, keyframes := read(t, file)
	want, wantTimes := ffprobe(t, path)
	if got.Container == "" {
		if want.Container == "mp4" || want.Container == "mkv" || len(want.Video) == 0 {
			t.Errorf("Read does not know the file, and ffprobe says %+v", want)
		}
		return want
	}
	if got.Container != want.Container && (got.Container != "webm" || want.Container != "mkv") {
		t.Errorf("the container is %s, but ffprobe says %s", got.Container, want.Container)
	}
	if math.Abs(got.Start-want.Start) > 0.5 {
		t.Errorf("the film starts at %v, but ffprobe says %v", got.Start, want.Start)
	}
	ours := got
	ours.Video = slices.Clone(got.Video)
	for i := range min(len(got.Audio), len(want.Audio)) {
		allowForHeaders(got.Audio[i], &want.Audio[i])
	}
	for i := range min(len(got.Video), len(want.Video)) {
		g, w := &ours.Video[i], &want.Video[i]
		allowForHeaders(*g, w)
		w.Start += want.Start - got.Start
		if g.BitDepth == 0 && slices.Contains([]string{"mjpeg", "prores", "dvvideo", "theora"}, g.Codec) { // no player takes them as they are
			w.BitDepth, w.Chroma = 0, ""
		}
		if math.Abs(g.FrameRate/w.FrameRate-1) < 0.03 { // ffprobe rounds, and counts the pictures that an edit list hides
			g.FrameRate = w.FrameRate
		}
	}
	if diff := cmp.Diff(want, ours, cmpopts.EquateApprox(0, 0.005), cmpopts.IgnoreFields(facts.Track{}, "CodecString"),
		cmpopts.IgnoreFields(facts.Facts{}, "Container", "Start", "Duration", "Bitrate", "Indexed", "Fragmented", "Chapters")); diff != "" {
		t.Errorf("the tracks differ (-ffprobe +Read):\n%s", diff)
	}
	for i := range want.Chapters {
		want.Chapters[i].Start += want.Start - got.Start
	}
	if diff := cmp.Diff(want.Chapters, got.Chapters, cmpopts.EquateApprox(0, 0.1)); diff != "" {
		t.Errorf("the chapters differ (-ffprobe +Read):\n%s", diff)
	}
	var times []float64
	for _, k := range keyframes {
		times = append(times, k.Time+got.Start)
	}
	if diff := cmp.Diff(wantTimes, times, cmpopts.EquateApprox(0, 0.0005)); got.Indexed && diff != "" {
		t.Errorf("the keyframes differ (-ffprobe +Keyframes):\n%s", diff)
	}
	return got
}
