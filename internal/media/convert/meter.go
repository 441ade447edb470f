package convert

import (
	"context"
	"io"
	"sync"

	"github.com/teleplay/teleplay/internal/media/playing"
	"github.com/teleplay/teleplay/internal/media/seekable"
)

// Meter measures the answers for one response to a player. It implements playing.Stream.
type Meter struct {
	mu     sync.Mutex
	supply playing.Supply
}

// IsPlayed reports whether the request is for a part of a film or song that somebody plays.
func (r Request) IsPlayed() bool { return r.Kind.hasJob() && !r.Background }

// Get calls get, which is Service.Get.
func (m *Meter) Get(ctx context.Context, r Request, get func(context.Context, Request) (Response, error)) (Response, error) {
	m.note(playing.Converter, 0)
	response, err := get(ctx, r)
	m.mu.Lock()
	defer m.mu.Unlock()
	m.supply.Waits, m.supply.Failed = playing.CauseOf(err, playing.Converter), err != nil
	if err != nil {
		return response, err
	}
	seconds := r.File.Duration / float64(max(1, response.Segments)) // of an average fragment
	if seconds == 0 && response.Number > 0 {
		seconds = response.Start / float64(response.Number)
	}
	if r.Kind == Fragment && seconds > 0 {
		m.supply.Bytes += float64(response.Size)
		m.supply.Seconds += seconds
	}
	from := playing.Disk
	if _, remote := response.Body.(*remoteBody); remote {
		from = playing.OtherNode
	}
	response.Body = meteredBody{response.Body, m, from}
	return response, nil
}

func (m *Meter) note(waits playing.Cause, sent int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.supply.Waits = waits
	m.supply.Sent.Disk += int64(sent)
}

// TakeSupply implements playing.Stream.
func (m *Meter) TakeSupply() playing.Supply {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := m.supply
	m.supply = playing.Supply{Waits: s.Waits, Failed: s.Failed}
	return s
}

type meteredBody struct {
	io.ReadCloser
	meter *Meter
	from  playing.Cause
}

func (b meteredBody) Read(p []byte) (int, error) {
	b.meter.note(b.from, 0)
	n, err := b.ReadCloser.Read(p)
	b.meter.note("", n)
	return n, err
}

// measure tells the node's tracker of a stream that a job reads, until the result is closed.
func (s *source) measure(stream seekable.Stream) seekable.Stream {
	if measured, ok := stream.(playing.Stream); ok && s.request.IsPlayed() {
		return measuredInput{stream, s.service.o.Tracker.AddInput(s.request.File, s.request.Version.String(), measured)}
	}
	return stream
}

type measuredInput struct {
	seekable.Stream
	end func()
}

func (in measuredInput) Close() error {
	in.end()
	return in.Stream.Close()
}
