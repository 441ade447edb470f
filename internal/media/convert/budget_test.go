package convert

import (
	"context"
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// heic48 has the boxes with the sizes of a tile and of a picture of 8000 × 6000 pixels.
const heic48 = "\x00\x00\x00\x14ispe\x00\x00\x00\x00\x00\x00\x02\x00\x00\x00\x02\x00" +
	"\x00\x00\x00\x14ispe\x00\x00\x00\x00\x00\x00\x1f\x40\x00\x00\x17\x70"

// withMemory gives a node four places for pictures, and a vips that needs a second.
func withMemory(spare int64) func(*testNode, *Options) {
	return func(_ *testNode, o *Options) {
		o.Memory, o.Pictures = Memory{Spare: spare, Shrink: func() func() { return func() {} }}, new(4)
		o.ScalePhoto = func(context.Context, io.Reader, int) ([]byte, error) { time.Sleep(time.Second); return nil, nil }
	}
}

func (n *testNode) scaleLargePhoto() error {
	_, err := n.LocalThumbnail(n.t.Context(), io.NewSectionReader(strings.NewReader(heic48), 0, int64(len(heic48))))
	return err
}

func TestMemoryFollowsThePixels(t *testing.T) {
	film := hlsFilm{facts: facts.Facts{Video: []facts.Track{{Width: 3840, Height: 2160}}}}
	j := &job{all: &jobs{machine: func() playback.Machine { return playback.Machine{Threads: 2} }}, key: jobKey{version: converted}, film: film}
	check.Equal(t, j.bytes()/1e6, int64(237))
	check.Equal(t, heicPixels([]byte(heic48)), int64(48e6))
	check.Equal(t, heicPixels([]byte(heic48[:15])), int64(0))
}

func TestMemoryLimitsFilms(t *testing.T) {
	for _, size := range []int64{1, 200 << 20} { // a film that does not fit still converts alone
		onOneNode(t, func(t *testing.T, n *testNode) {
			n.player("first", 1, converted).open(0).play(0, 0)
			second := n.player("second", 2, converted)
			second.wantError(7, ErrBusy)
			time.Sleep(quietTime) // the first viewer has paused
			second.play(7, 7)
			n.want(1, 0, 7)
			check.Equal(t, n.most, 1)
		}, withMemory(size))
	}
}

func TestMemoryLimitsPhotos(t *testing.T) {
	for size, want := range map[int64]time.Duration{1: 2 * time.Second, 600 << 20: 2 * time.Second, 700 << 20: time.Second} {
		onOneNode(t, func(t *testing.T, n *testNode) {
			began, other := time.Now(), make(chan error)
			go func() { other <- n.scaleLargePhoto() }()
			check.OK(t, n.scaleLargePhoto())
			check.OK(t, <-other)
			check.Equal(t, time.Since(began).Truncate(time.Second), want)
		}, withMemory(size))
	}
}

func TestMemoryIsSharedByFilmsAndPhotos(t *testing.T) {
	onOneNode(t, func(t *testing.T, n *testNode) {
		tv, result := n.player("tv", 1, converted).open(0), make(chan error, 1)
		go func() { result <- n.scaleLargePhoto() }()
		for i := range 10 {
			tv.play(i, i)
			time.Sleep(4 * time.Second)
		}
		if err := <-result; err != errPhotosBusy {
			t.Errorf("beside a film, a large photo gives the error %v", err)
		}
		check.OK(t, n.scaleLargePhoto()) // the viewer has paused
		tv.play(10, 60)
	}, withMemory(400<<20))
}

func TestTheCacheShrinksWhileAProcessNeedsMoreThanIsSpare(t *testing.T) {
	for spare, want := range map[int64]int32{100 << 20: 1, 400 << 20: 0} {
		var shrunk, besideVips atomic.Int32
		onOneNode(t, func(t *testing.T, n *testNode) {
			check.OK(t, n.scaleLargePhoto())
			check.Equal(t, besideVips.Load(), want)
			check.Equal(t, shrunk.Load(), int32(0))
			n.player("tv", 1, converted).open(0).play(0, 0)
			check.Equal(t, shrunk.Load(), want)
			n.Close()
			check.Equal(t, shrunk.Load(), int32(0))
		}, withMemory(spare), func(_ *testNode, o *Options) {
			o.Memory.Shrink = func() func() { shrunk.Add(1); return func() { shrunk.Add(-1) } }
			o.ScalePhoto = func(context.Context, io.Reader, int) ([]byte, error) {
				besideVips.Store(shrunk.Load())
				return nil, nil
			}
		})
	}
}

func TestWhatCannotFitIsRefusedAtOnce(t *testing.T) {
	onOneNode(t, func(t *testing.T, n *testNode) {
		began := time.Now()
		if err := n.scaleLargePhoto(); err != errPhotoMemory {
			t.Errorf("a large photo gives the error %v", err)
		}
		n.player("tv", 1, converted).wantError(0, errFilmMemory)
		check.Equal(t, time.Since(began), time.Duration(0))
		check.Equal(t, n.most, 0)
		n.player("tv", 1, playback.Version{Height: 360, Sound: playback.Stereo, Burn: playback.None}).open(0).play(0, 0)
	}, withMemory(50<<20), func(_ *testNode, o *Options) { o.Memory.Most = 100 << 20 })
}

func TestAFrameWaitsForItsMemory(t *testing.T) {
	onOneNode(t, func(t *testing.T, n *testNode) {
		release, _ := n.jobs.takeMemory(t.Context(), 300<<20)
		defer release()
		film := facts.Facts{Video: []facts.Track{{Width: 3840, Height: 2160, BitDepth: 10}}}
		if _, err := (&source{service: n.Service}).picture(t.Context(), film, shot{}, frameSide, taskWait); err != ErrBusy {
			t.Errorf("beside a large photo, a frame in 4K gives the error %v", err)
		}
		check.Equal(t, n.most, 0)
	}, withMemory(400<<20))
}

// A fast graphics card has four places, but its slow processor decodes only one film in time.
func TestPlacesCountTheWorkOfDecoding(t *testing.T) {
	withCard := func(n *testNode, _ *Options) { n.abilities.Speed, n.abilities.ProcessorSpeed = 10, 0.8 }
	onOneNode(t, func(t *testing.T, n *testNode) {
		n.player("first", 1, converted).open(0).play(0, 0)
		n.player("second", 2, converted).wantError(7, ErrBusy)
	}, withCard)
	onOneNode(t, func(t *testing.T, n *testNode) {
		n.player("first", 1, converted).open(0).play(0, 0)
		n.player("second", 2, converted).open(7).play(7, 7)
	}, withCard, func(_ *testNode, o *Options) { o.Pictures = new(2) })
}
