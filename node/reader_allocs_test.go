package node_test

import (
	"context"
	"io"
	"math"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// oneFilmSource is a source that delivers only the chunks of one film. Requests for other films
// block.
type oneFilmSource struct{ source }

func (s *oneFilmSource) Fetch(ctx context.Context, w teleplay.Want, sink teleplay.Sink) error {
	if w.ID.Message != file(1).Message {
		<-ctx.Done()
		return ctx.Err()
	}
	return s.source.Fetch(ctx, w, sink)
}

// TestWriteToAllocatesNothingPerChunk: a request for 64 cached chunks needs hardly more allocations
// of memory than a request for 4.
func TestWriteToAllocatesNothingPerChunk(t *testing.T) {
	needs.NoRaceDetector(t)
	e := engine(t, new(oneFilmSource))
	f := file(64 * mib)
	check(t, e, f, whole(f))
	// Start as many preparations of films as may run at once, so that the measured requests start
	// none.
	for i := range int32(32) {
		e.Prepare(teleplay.File{Message: 100 + i, Size: mib}, 0)
	}
	request := func(chunks int64) float64 {
		least := math.Inf(1)
		for range 5 { // other goroutines can only add allocations, so the minimum counts
			least = min(least, testing.AllocsPerRun(50, func() {
				r := e.View("ada", f, teleplay.Range{Start: 5, Length: chunks*mib - 5})
				defer r.Close()
				if n, err := r.WriteTo(io.Discard); n != chunks*mib-5 || err != nil {
					t.Errorf("WriteTo returned %d bytes and the error %v, want the whole range", n, err)
				}
			}))
		}
		return least
	}
	few, many := request(4), request(64)
	if many > few+5 || few > 10 {
		t.Errorf("a request for 4 cached chunks needs %v allocations, and one for 64 needs %v; want at most 10, and at most 5 more", few, many)
	}
}
