package peer_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/peer"
)

// TestErrorsCrossTheWire checks that the errors of another node arrive with their kind, code and
// retry time, both instead of a chunk and in the middle of a response.
func TestErrorsCrossTheWire(t *testing.T) {
	needs.RaceDetector(t)
	for _, c := range []*teleplay.Error{
		errNotHere,
		teleplay.Fail(teleplay.ErrNotFound, "file_missing", ""),
		teleplay.Fail(teleplay.ErrUnavailable, "draining", ""),
		teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "").After(7 * time.Second),
	} {
		withFakeClock(t, func(t *testing.T) {
			var later *partialChunk
			_, a, b := twoNodes(t, func(o *peer.Options) {
				o.GetChunk = func(w teleplay.Want) (*teleplay.Chunk, peer.PendingChunk, error) {
					if later != nil {
						return nil, later, nil
					}
					return nil, nil, c
				}
			})
			same := func(when string, err error) {
				var e *teleplay.Error
				if !errors.As(err, &e) || e.Kind != c.Kind || e.Code != c.Code || e.Retry != c.Retry {
					t.Errorf("an error that was sent %s arrived as %+v, want %+v", when, err, c)
				}
			}
			ch := chunk(id(0), mib)
			same("at once", a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil))
			later = newPartialChunk(ch)
			go func() {
				time.Sleep(time.Second)
				later.arrive(0, 5, c)
			}()
			s := newSink(t, ch)
			same("in the middle of a response", a.Fetch(t.Context(), "bravo", wantOf(ch), s, nil))
			if len(s.order) == 0 {
				t.Error("the Sink got no parts of a chunk whose response ended with an error, want the parts that were sent before the error")
			}
			synctest.Wait()
			if l := a.Stats().Peers[0]; l.WrongResponses != 0 || !l.Ready || l.IdleConns != 1 {
				t.Errorf("the error %s must not count as a failure of the node, and its connection must be kept: %+v", c.Code, l)
			}
			_ = b
		})
	}
}

// TestPanic checks that a panic in the handler of a request ends only this request and not the
// node.
func TestPanic(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		_, a, b := twoNodes(t, func(o *peer.Options) {
			o.GetChunk = func(teleplay.Want) (*teleplay.Chunk, peer.PendingChunk, error) { panic("a bug") }
		})
		ch := chunk(id(0), 1)
		for range 20 {
			if err := a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil); errorCode(err) != "failed" {
				t.Error(err)
			}
		}
		if n := b.Stats().Serving; n != 0 {
			t.Errorf("%d requests still count as running after their handlers panicked", n)
		}
	})
}

// TestChunksWithoutSums checks that a node does not send chunks without checksums or with a
// wrong length.
func TestChunksWithoutSums(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		_, a, b := twoNodes(t)
		ch, other := chunk(id(0), part), chunk(id(4), part)
		b.store(&teleplay.Chunk{ID: ch.ID, Bytes: ch.Bytes}, &teleplay.Chunk{ID: other.ID, Bytes: other.Bytes[1:], Sums: other.Sums})
		for _, ch := range []*teleplay.Chunk{ch, other} {
			if err := a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil); errorCode(err) != "unfit" {
				t.Errorf("the request for chunk %v returned the error %v, want one with the code unfit", ch.ID, err)
			}
		}
	})
}

// TestLimits checks how many requests for chunks a node answers at the same time, and that it
// refuses further ones at once.
func TestLimits(t *testing.T) {
	needs.RaceDetector(t)
	withFakeClock(t, func(t *testing.T) {
		nodes := new(cluster)
		b := nodes.add(t, "bravo")
		ctx, stop := context.WithCancel(t.Context())
		n := 0
		request := func(a *testNode, u teleplay.Urgency) error {
			ch := chunk(id(4*n), 1)
			n++
			b.startLoad(ch)
			w := wantOf(ch)
			w.Urgency = u
			done := make(chan error, 1)
			go func() { done <- a.Fetch(ctx, "bravo", w, newSink(t, ch), nil) }()
			time.Sleep(10 * time.Millisecond)
			synctest.Wait()
			select {
			case err := <-done:
				return err
			default:
				return nil
			}
		}
		send := func(name string, u teleplay.Urgency, accepted int) {
			t.Helper()
			a := nodes.add(t, name)
			for i := range accepted + 1 {
				if err := request(a, u); (err != nil) != (i == accepted) || (err != nil && errorCode(err) != "busy") {
					t.Errorf("node %s: request %d for a chunk must be accepted, or refused if it is the last one, but the result was %v", name, i, err)
				}
			}
		}
		send("one", teleplay.ReadAhead, 16)
		send("two", teleplay.ReadAhead, 16)
		send("three", teleplay.Prepare, 16)
		// A node answers at most 64 requests for chunks at once. The last 16 are only for chunks
		// that a player waits for or needs next.
		send("four", teleplay.ReadAhead, 0)
		send("five", teleplay.FirstWindow, 16)
		send("six", teleplay.Urgent, 0)
		if s := b.Stats(); s.Serving != 64 || s.Free != 0 {
			t.Errorf("the node has the statistics %+v, want 64 running requests and no room for further ones", s)
		}
		// Those requests all wait for downloads. A player still gets a chunk that the node has.
		cached, player := chunk(id(4*n), 1), nodes.add(t, "seven")
		b.store(cached)
		for range 20 {
			if err := player.Fetch(ctx, "bravo", wantOf(cached), newSink(t, cached), nil); err != nil {
				t.Fatalf("a full node refuses a chunk that it has: %v", err)
			}
		}
		stop()
		time.Sleep(2 * time.Second) // at the next heartbeat the node notices that the requesting node is gone
		if s := b.Stats(); s.Serving != 0 {
			t.Errorf("%d requests are still running, though the other nodes have cancelled them", s.Serving)
		}
		for key, f := range b.fillings {
			if f.releases > 1 {
				t.Errorf("the node released chunk %v %d times, want at most once", key, f.releases)
			}
		}
	})
}
