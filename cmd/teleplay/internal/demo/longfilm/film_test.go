package longfilm

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func shortFilm(t *testing.T, seconds int) (path string, size int64) {
	path = filepath.Join(t.TempDir(), "film.mp4")
	check.OK(t, Write(t.Context(), path, seconds))
	info, err := os.Stat(path)
	check.OK(t, err)
	return path, info.Size()
}

// The tour finds the bytes of a seek by the rule of three.
func TestEachSecondHasTheSameSize(t *testing.T) {
	_, first := shortFilm(t, 2)
	_, minute := shortFilm(t, 60) // the boat has left the picture and returned
	if ratio := float64(minute) / float64(30*first); ratio < 0.995 || ratio > 1.005 {
		t.Errorf("a minute has %d bytes and two seconds %d, want 30 times as many", minute, first)
	}
	if whole := minute * Seconds / 60; whole < 500<<20 {
		t.Errorf("the whole film would have %d bytes, want at least 500 MiB", whole)
	}
}

// A decoder would take two zero bytes for the start of another unit.
func TestFramesHaveNoTwoZeroBytesInARow(t *testing.T) {
	s, e := newScene(Width, rows*blockSize), encoder{}
	for key := 0; key < Seconds*frameRate; key += 10 * keyInterval {
		s.drawAll(key)
		found := bytes.Contains(e.keyFrame(s.picture)[4:], []byte{0, 0})
		for n := key + 1; n < key+keyInterval; n++ {
			found = found || bytes.Contains(e.changes(s.picture, s.drawChanges(n))[4:], []byte{0, 0})
		}
		if found {
			t.Fatalf("a frame after frame %d has two zero bytes in a row", key)
		}
	}
}

func TestFFmpegDecodesWhatWasDrawn(t *testing.T) {
	needs.Program(t, "ffmpeg")
	const seconds = 6
	path, _ := shortFilm(t, seconds)
	for _, start := range []string{"0", "3"} {
		got, err := exec.CommandContext(t.Context(), "ffmpeg", "-v", "error", "-xerror", "-ss", start, "-i", path, "-f", "rawvideo", "-").Output()
		check.OK(t, err)
		var want []byte
		s := newScene(Width, rows*blockSize)
		for n := range seconds * frameRate {
			if n%keyInterval == 0 {
				s.drawAll(n)
			} else {
				s.drawChanges(n)
			}
			if p := s.picture; n >= int(start[0]-'0')*frameRate {
				want = append(want, slices.Concat(p.Y[:Width*Height], p.Cb[:Width*Height/4], p.Cr[:Width*Height/4])...)
			}
		}
		if !bytes.Equal(got, want) {
			t.Errorf("from second %s on, ffmpeg has decoded %d bytes that differ from the %d drawn ones", start, len(got), len(want))
		}
	}
}
