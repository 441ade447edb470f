package hls_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// A screen recorder writes no frames while nothing moves.
func TestAStillPictureKeepsItsSound(t *testing.T) {
	t.Parallel()
	const pause, slides = `-vf select=not(between(t\,3.99\,33.99)) -fps_mode vfr`, `-vf select=not(mod(n\,400)) -fps_mode vfr`
	for i, c := range []struct {
		file, args    string
		seconds, seek int
		shown         int // the second frame after the seek
	}{
		{"pause.mp4", pause, 40, 8, 79},
		{"pause.mkv", pause, 40, 8, 79},
		{"pause.ts", pause, 40, 8, 79},
		{"before the pause.mp4", pause, 40, 0, 1},
		{"slides.mp4", slides, 80, 44, 800},
		{"slides.mkv", slides, 80, 44, 800},
		{"last slide.mp4", slides, 80, 78, 1200},
	} {
		for j, version := range []string{"360-stereo0", "360-copy0"} {
			t.Run(c.file+" "+version, func(t *testing.T) {
				if i+j > 0 {
					needs.Soak(t)
				}
				t.Parallel()
				s := open(t, plain(c.file, c.seconds, c.args).Make(t))
				f, end := s.film(t, version), c.seek+4
				if needs.LongVariant() {
					end = c.seconds
				}
				p := play(t, s.join(t, f, f.FragmentAt(float64(c.seek)), f.FragmentAt(float64(end-1))+1).bytes(), 0, true)
				p.checkSound(t, float64(c.seek), float64(end), 0.002)
				if p.checkBeeps(t, 0, c.seek+1, end-1); p.frames[1].number != c.shown {
					t.Errorf("frame %d is shown, want %d", p.frames[1].number, c.shown)
				}
			})
		}
	}
}
