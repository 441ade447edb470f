package convert

import (
	"context"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxTasks limits the processes that belong to no job. They end within seconds, so a request waits for a
	// place, at most for taskWait.
	maxTasks, taskWait = 3, 30 * time.Second
	// maxTaskOutput limits what such a process writes, in bytes.
	maxTaskOutput = 4 << 20
	// maxProbed limits what ffprobe reads of a film, in bytes.
	maxProbed = 32 << 20
	// maxHeads is the number of films whose facts and keyframes stay in memory.
	maxHeads = 16
)

// source is the file of one request on the node that answers it.
type source struct {
	service  *Service
	request  Request
	asked    time.Time // when the request has reached the first node
	isBeside bool      // true = the file only has tracks for the film that the viewer watches
}

// reader returns the file for this node's own parsers.
func (s *source) reader(ctx context.Context) *seekable.File {
	if s.request.Kind.readsHome() {
		return s.service.o.AtHome(ctx, s.request.File)
	}
	if s.request.Kind == Preview {
		return s.service.o.Cached(ctx, s.request.File)
	}
	if s.request.Background {
		return s.service.o.Background(ctx, s.request.File)
	}
	return seekable.Streamed(ctx, s.request.File, func(client string, f teleplay.File, r teleplay.Range) seekable.Stream {
		return s.measure(s.service.o.Open(client, f, r))
	})
}

// input returns the file for ffmpeg. The reads for a job count as those of a player.
func (s *source) input(f facts.Facts) ffmpeg.Input {
	o, r, file := &s.service.o, s.request, s.request.File
	file.Kind, file.Duration = teleplay.Video, f.Duration // the file of a ticket lacks them
	if r.Version.IsSong() {
		file.Kind = teleplay.Audio
	}
	open := func(ctx context.Context, span teleplay.Range) (io.ReadCloser, error) {
		if r.Background || r.Kind == Preview {
			return io.NopCloser(io.NewSectionReader(s.reader(ctx), span.Start, span.Length)), nil
		}
		stream, endPlaying := o.Open(r.Viewer, file, span), func() {}
		if p, ok := stream.(interface{ Position() int64 }); ok && o.Playing != nil && r.Kind.hasJob() && !s.isBeside {
			endPlaying = o.Playing(keep.Viewer{Client: r.Viewer, User: r.User, File: file.ID, Guest: r.Guest}, file, p.Position)
		}
		stream = s.measure(stream)
		stop := context.AfterFunc(ctx, func() { _ = stream.Close() })
		return readCloser{stream, func() error { stop(); endPlaying(); return stream.Close() }}, nil
	}
	return ffmpeg.Input{Size: file.Size, Container: f.Container, Open: open}
}

type readCloser struct {
	io.Reader
	close func() error
}

func (r readCloser) Close() error { return r.close() }

// output runs a short process that belongs to no job, and returns all that it writes.
func (s *source) output(ctx context.Context, c ffmpeg.Command) ([]byte, error) {
	select {
	case s.service.tasks <- struct{}{}:
		defer func() { <-s.service.tasks }()
	case <-time.After(taskWait):
		return nil, ErrBusy
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	process, err := s.service.o.Start(ctx, c)
	if err != nil {
		return nil, err
	}
	defer process.Close()
	b, err := io.ReadAll(io.LimitReader(process, maxTaskOutput+1))
	if len(b) > maxTaskOutput {
		return nil, fmt.Errorf("%w: it has written more than %d bytes", ffmpeg.ErrDamaged, maxTaskOutput)
	}
	return b, err
}

// outputFrom is output for a process that needs the film only from a film time on.
func (s *source) outputFrom(ctx context.Context, c ffmpeg.Command, f facts.Facts, from float64) ([]byte, error) {
	if err := hls.SkipTo(&c, s.reader(ctx), f, from); err != nil {
		return nil, err
	}
	return s.output(ctx, c)
}

// probe answers a request of the kind Probe.
func probe(ctx context.Context, s *source, _ Request) (Response, error) {
	b, err := s.ffprobe(ctx)
	return Response{}.withBytes(b), err
}

func (s *source) ffprobe(ctx context.Context) ([]byte, error) {
	in := s.input(facts.Facts{})
	in.MaxBytes = maxProbed
	return s.output(ctx, ffmpeg.Command{Probe: true, Input: in, Before: facts.FFprobeArgs})
}

// head has the data from the beginning and the index of a film.
type head struct {
	file seekable.Key
	lock chan struct{} // guards the other fields; a channel, so that a request can stop waiting for it

	known     bool
	facts     facts.Facts
	keyframes []facts.Keyframe
}

// heads has the films that were used last, the latest at the end.
type heads struct {
	mu   sync.Mutex
	list []*head
}

func (c *heads) get(file seekable.Key) *head {
	c.mu.Lock()
	defer c.mu.Unlock()
	h := &head{file: file, lock: make(chan struct{}, 1)}
	if i := slices.IndexFunc(c.list, func(h *head) bool { return h.file == file }); i >= 0 {
		h = c.list[i]
		c.list = slices.Delete(c.list, i, i+1)
	} else if len(c.list) == maxHeads {
		c.list = slices.Delete(c.list, 0, 1)
	}
	c.list = append(c.list, h)
	return h
}

// facts returns the facts of the film, and its keyframes if it has an index. Nobody may change them.
func (s *source) facts(ctx context.Context) (_ facts.Facts, _ []facts.Keyframe, err error) {
	if s.request.Background { // a viewer must not wait for these slow reads, nor lose its head to thousands of old films
		return s.readHead(ctx)
	}
	h := s.service.heads.get(seekable.KeyOf(s.request.File))
	select {
	case h.lock <- struct{}{}:
		defer func() { <-h.lock }()
	case <-ctx.Done():
		return facts.Facts{}, nil, ctx.Err()
	}
	if !h.known {
		h.facts, h.keyframes, err = s.readHead(ctx)
		h.known = err == nil
	}
	return h.facts, h.keyframes, err
}

// readHead starts ffprobe only for a film that the node's own readers do not understand.
func (s *source) readHead(ctx context.Context) (f facts.Facts, keyframes []facts.Keyframe, err error) {
	file := s.reader(ctx)
	if f, err = facts.Read(file, file.Size()); err == nil && f.Indexed {
		keyframes, _ = facts.Keyframes(file, file.Size()) // the picture of a film with a damaged index can still be converted
	}
	if file.Err() != nil || (err == nil && f.Container != "") {
		return f, keyframes, file.Err()
	}
	answer, err := s.ffprobe(ctx)
	if err != nil {
		return f, nil, err
	}
	if f, err = facts.FromFFprobe(answer); err != nil {
		err = fmt.Errorf("%w: %w", ffmpeg.ErrDamaged, err)
	}
	return f, nil, err
}

// film is one version of a film; see hls.Film.
type film interface {
	Fragments() int
	Start(n int) float64
	FragmentAt(seconds float64) int
	Playlist(query string, ts bool) []byte
	TS(n int, init []byte, fragment *io.SectionReader) (_ io.Reader, size int64, err error)
	FromZero(init []byte, fragment *io.SectionReader) (_ io.Reader, size int64, err error)
	Output() string
	// run makes the fragments from n on, for the viewer of s.
	run(ctx context.Context, s *source, n int, out hls.Sink) error
}

type hlsFilm struct {
	*hls.Film
	facts  facts.Facts
	beside besideTracks
}

func (s *source) newFilm(ctx context.Context) (film, error) {
	f, keyframes, err := s.facts(ctx)
	if err != nil {
		return nil, err
	}
	if v := s.request.Version; v.IsSong() {
		song, err := hls.NewSong(f, v.Song, s.service.o.Abilities())
		return hlsSong{song, f}, err
	}
	beside, err := s.readBeside(ctx)
	if err != nil {
		return nil, err
	}
	cut, err := hls.NewFilm(f, keyframes, s.request.Version, s.service.o.Abilities())
	return hlsFilm{cut, f, beside}, err
}

func (f hlsFilm) run(ctx context.Context, s *source, n int, out hls.Sink) error {
	return f.Run(n, func(before, after []string, from float64) (io.ReadCloser, error) {
		c := ffmpeg.Command{Input: s.input(f.facts), Before: before, After: after, Beside: f.inputsBeside(ctx, s, from)}
		if err := hls.SkipTo(&c, s.reader(ctx), f.facts, from); err != nil {
			return nil, err
		}
		return s.service.o.Start(ctx, c)
	}, out)
}
