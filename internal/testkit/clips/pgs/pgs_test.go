package pgs_test

import (
	"bytes"
	"flag"
	"image"
	"os"
	"os/exec"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/clips/pgs"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

var update = flag.Bool("update", false, "write testdata/boxes.sup again")

// testdata/boxes.sup is for the browser tests. Its picture has 160 × 90 pixels. For 30 s it has a box from each
// odd second to the next even one, in turns at the bottom left and at the bottom right.
func TestFFmpegShowsTheBoxes(t *testing.T) {
	needs.Program(t, "ffmpeg")
	var cues []pgs.Cue
	for i := range 15 {
		cues = append(cues, pgs.Cue{Start: float64(2*i + 1), End: float64(2*i + 2), Box: image.Rect(10, 70, 70, 80).Add(image.Pt(i%2*80, 0))})
	}
	file := pgs.Encode(160, 90, cues)
	if *update {
		if err := os.WriteFile("testdata/boxes.sup", file, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if stored, err := os.ReadFile("testdata/boxes.sup"); err != nil || !bytes.Equal(stored, file) {
		t.Fatalf("testdata/boxes.sup is out of date (%v): run this test with -update", err)
	}
	frames, err := exec.Command("ffmpeg", "-v", "error", "-copyts", "-f", "lavfi", "-i", "color=black:160x90:2", "-i", "testdata/boxes.sup",
		"-filter_complex", "[0:v][1:s]overlay", "-frames:v", "8", "-pix_fmt", "gray", "-f", "rawvideo", "-").Output()
	if err != nil || len(frames) != 8*160*90 {
		t.Fatalf("ffmpeg wrote %d bytes: %v", len(frames), err)
	}
	for second, want := range [][2]bool{{false, false}, {true, false}, {false, false}, {false, true}} {
		line := frames[((2*second+1)*90+75)*160:]
		if got := [2]bool{line[40] > 200, line[120] > 200}; got != want {
			t.Errorf("at %d.5 s the left and the right box are shown: %v, want %v", second, got, want)
		}
	}
}
