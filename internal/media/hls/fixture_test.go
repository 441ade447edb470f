package hls_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// installed is the ffmpeg under test, which FFMPEG_PATH can choose. The one in PATH makes the clips and decodes the fragments.
var installed = sync.OnceValues(func() (*ffmpeg.Programs, error) {
	return ffmpeg.Find(context.Background(), ffmpeg.Options{Path: os.Getenv("FFMPEG_PATH")})
})

func must[T any](value T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return value
	}
}

// source is a film with the facts that a node would read.
type source struct {
	facts     facts.Facts
	keyframes []facts.Keyframe
	input     ffmpeg.Input
	file      io.ReaderAt
	read      atomic.Int64 // bytes that processes have read
	processes int
	beside    func(f *hls.Film, from float64) []ffmpeg.Beside // may be nil
}

func open(t *testing.T, path string) *source {
	t.Helper()
	b := must(os.ReadFile(path))(t)
	size := int64(len(b))
	s := &source{facts: must(facts.Read(bytes.NewReader(b), size))(t), file: bytes.NewReader(b)}
	s.input = ffmpeg.Input{Size: size, Open: func(_ context.Context, r teleplay.Range) (io.ReadCloser, error) {
		return io.NopCloser(io.TeeReader(bytes.NewReader(b[r.Start:r.End()]), s)), nil
	}}
	if s.facts.Container == "" {
		probe := must(must(installed())(t).Start(t.Context(), ffmpeg.Command{Probe: true, Input: s.input, Before: facts.FFprobeArgs}))(t)
		defer probe.Close()
		s.facts = must(facts.FromFFprobe(must(io.ReadAll(probe))(t)))(t)
	}
	s.keyframes = must(facts.Keyframes(bytes.NewReader(b), size))(t)
	s.input.Container = s.facts.Container
	return s
}

// Write counts the bytes that are read.
func (s *source) Write(b []byte) (int, error) {
	s.read.Add(int64(len(b)))
	return len(b), nil
}

func (s *source) film(t *testing.T, version string) *hls.Film {
	t.Helper()
	v := must(playback.ParseVersion(version))(t)
	return must(hls.NewFilm(s.facts, s.keyframes, v, must(installed())(t).Abilities()))(t)
}

// output is a sink that takes the fragments before end.
type output struct {
	next, end int
	init      []byte
	fragments [][]byte
}

var errEnough = errors.New("the test has all its fragments")

func (o *output) Init(b []byte) error {
	if o.init != nil {
		return errors.New("a second init section")
	}
	o.init = b
	return nil
}

func (o *output) Fragment(n int, r io.Reader) error {
	if n != o.next || o.init == nil {
		return errors.New("a fragment is out of order")
	}
	b, err := io.ReadAll(r)
	if err != nil {
		return err
	}
	o.fragments = append(o.fragments, b)
	if o.next++; o.next == o.end {
		return errEnough
	}
	return nil
}

func (o *output) bytes() []byte {
	return append(slices.Clone(o.init), slices.Concat(o.fragments...)...)
}

// run makes the fragments from first to before end with the real ffmpeg.
func (s *source) run(t *testing.T, f *hls.Film, first, end int) (*output, error) {
	out := &output{next: first, end: end}
	err := f.Run(first, func(before, after []string, from float64) (io.ReadCloser, error) {
		s.processes++
		t.Cleanup(func() {
			if t.Failed() {
				t.Log("ffmpeg", before, after)
			}
		})
		c := ffmpeg.Command{Input: s.input, Before: before, After: after}
		if s.beside != nil {
			c.Beside = s.beside(f, from)
		}
		if err := hls.SkipTo(&c, s.file, s.facts, from); err != nil {
			return nil, err
		}
		return must(installed())(t).Start(t.Context(), c)
	}, out)
	if err == errEnough {
		return out, nil
	} else if err == nil {
		err = errors.New("the run has ended without all fragments")
	}
	return out, err
}

// join makes the fragments from each of the borders to the next one in a run of their own, and joins them.
func (s *source) join(t *testing.T, f *hls.Film, borders ...int) *output {
	t.Helper()
	joined := &output{}
	for i, first := range borders[:len(borders)-1] {
		out, err := s.run(t, f, first, borders[i+1])
		if err != nil {
			t.Fatalf("the run from fragment %d: %v", first, err)
		}
		if i == 0 {
			joined.init = out.init
		}
		joined.fragments = append(joined.fragments, out.fragments...)
	}
	return joined
}

// everyBorder returns the borders with which each fragment has a run of its own.
func everyBorder(f *hls.Film) (borders []int) {
	for n := range f.Fragments() + 1 {
		borders = append(borders, n)
	}
	return borders
}
