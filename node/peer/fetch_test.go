package peer_test

import (
	"context"
	"errors"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/peer"
)

// TestFetchCompleteChunk checks that a complete chunk arrives with its checksums, beginning
// with the part that a player waits for.
func TestFetchCompleteChunk(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		_, a, b := twoNodes(t)
		for i, size := range []int{mib, 5*part + 7, 1} {
			ch := chunk(id(4*i+1), size)
			b.store(ch)
			w := wantOf(ch)
			w.From = size - 1
			s := newSink(t, ch)
			if err := a.Fetch(t.Context(), "bravo", w, s, nil); err != nil || s.Missing() != 0 {
				t.Errorf("Fetch of a chunk of %d bytes returned the error %v, and the missing parts are %b, want none (one bit for each part)",
					size, err, s.Missing())
			}
			if last := teleplay.Parts(size) - 1; s.order[0] != last {
				t.Errorf("chunk of %d bytes: part %d came first, want %d", size, s.order[0], last)
			}
		}
	})
}

// TestFetchLoadingChunk checks that the parts of a chunk that the other node is still loading
// arrive at once, in any order.
func TestFetchLoadingChunk(t *testing.T) {
	needs.RaceDetector(t)
	withFakeClock(t, func(t *testing.T) {
		_, a, b := twoNodes(t)
		ch := chunk(id(2), mib)
		f, s := b.startLoad(ch), newSink(t, ch)
		done := make(chan error, 1)
		go func() { done <- a.Fetch(t.Context(), "bravo", wantOf(ch), s, nil) }()
		for _, run := range [][2]int{{7, 9}, {0, 7}, {60, 64}, {9, 60}} {
			time.Sleep(2500 * time.Millisecond) // during this pause the other node sends heartbeats
			synctest.Wait()
			f.arrive(run[0], run[1], nil)
			synctest.Wait()
			if s.Missing()>>run[0]&1 != 0 {
				t.Fatalf("part %d did not arrive as soon as the other node had loaded it", run[0])
			}
		}
		if err := <-done; err != nil || s.Missing() != 0 {
			t.Errorf("Fetch returned the error %v, and the missing parts are %b, want none (one bit for each part)", err, s.Missing())
		}
		synctest.Wait()
		if f.releases != 1 {
			t.Errorf("the other node released the chunk %d times, want once", f.releases)
		}
	})
}

// TestSharedRequest checks that chunks of one extent that are needed at the same time share a
// request.
func TestSharedRequest(t *testing.T) {
	needs.RaceDetector(t)
	withFakeClock(t, func(t *testing.T) {
		nodes, a, b := twoNodes(t)
		chunks := []*teleplay.Chunk{chunk(id(8), mib), chunk(id(9), mib), chunk(id(11), 100)}
		b.store(chunks...)
		done := make(chan error)
		for _, ch := range chunks {
			go func() {
				w, s := wantOf(ch), newSink(t, ch)
				w.Urgency = teleplay.ReadAhead
				err := a.Fetch(t.Context(), "bravo", w, s, nil)
				if s.Missing() != 0 {
					t.Errorf("chunk %v: the missing parts are %b, want none (one bit for each part)", ch.ID, s.Missing())
				}
				done <- err
			}()
		}
		for range chunks {
			if err := <-done; err != nil {
				t.Error(err)
			}
		}
		if s := a.Stats(); nodes.dials != 1 || len(s.Peers) != 1 || s.Peers[0].Requests != 1 {
			t.Errorf("%d connections were opened, want 1; the stats must show 1 request for all chunks: %+v", nodes.dials, s)
		}
		var sizes []int
		for _, w := range b.wanted() {
			sizes = append(sizes, w.Size)
		}
		if !slices.Equal(sizes, []int{mib, mib, 100}) {
			t.Errorf("the other node was asked for chunks of the sizes %v, want 1 MiB, 1 MiB and 100 bytes", sizes)
		}
	})
}

// TestDeadline: node a requests a chunk from node b with a deadline. When the deadline has passed,
// b must stop waiting for the chunk, without another message from a.
func TestDeadline(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		_, a, b := twoNodes(t)
		ch := chunk(id(0), mib)
		f := b.startLoad(ch)
		ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
		defer cancel()
		err := a.Fetch(ctx, "bravo", wantOf(ch), newSink(t, ch), nil)
		// The deadlines of the caller and of the request are the same, so either error may come first.
		if !errors.Is(err, context.DeadlineExceeded) && errorCode(err) != "upstream_timeout" {
			t.Error(err)
		}
		time.Sleep(time.Millisecond)
		synctest.Wait()
		if f.releases != 1 {
			t.Errorf("the other node released the chunk %d times, want once", f.releases)
		}
	})
}

// TestRestOfARequestIsAbandoned: two chunks share a request. One arrives, and then the player leaves.
func TestRestOfARequestIsAbandoned(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		_, a, b := twoNodes(t)
		first, second := chunk(id(0), mib), chunk(id(1), mib)
		b.store(first)
		loading := b.startLoad(second)
		ctx, leave := context.WithCancel(t.Context())
		for _, ch := range []*teleplay.Chunk{first, second} {
			w := wantOf(ch)
			w.Urgency = teleplay.ReadAhead
			go a.Fetch(ctx, "bravo", w, newSink(t, ch), nil)
		}
		releasesAfter := func(d time.Duration) int {
			time.Sleep(d)
			loading.mu.Lock()
			defer loading.mu.Unlock()
			return loading.releases
		}
		if releasesAfter(time.Minute) != 0 || a.Stats().Peers[0].Requests != 1 {
			t.Errorf("one request should wait for a minute: %+v", a.Stats())
		}
		if leave(); releasesAfter(110*time.Millisecond) != 1 {
			t.Error("the other node still loads the chunk")
		}
	})
}

// TestPeek checks that the value of Want.Peek reaches the node that is asked for a chunk.
func TestPeek(t *testing.T) {
	withFakeClock(t, func(t *testing.T) {
		_, a, b := twoNodes(t, func(o *peer.Options) { o.OwnsChunk = func(teleplay.ChunkID) bool { return false } })
		ch := chunk(id(0), 1)
		b.store(ch)
		w := wantOf(ch)
		for _, peek := range []bool{true, false} {
			w.Peek = peek
			if err := a.Fetch(t.Context(), "bravo", w, newSink(t, ch), nil); err != nil || b.wanted()[len(b.wanted())-1].Peek != peek {
				t.Errorf("Peek was not sent correctly: the other node got the requests %v, and Fetch returned %v", b.wanted(), err)
			}
		}
		// A request with Peek does not count, because it is also sent to nodes that do not own the
		// chunk.
		if n := b.Stats().NotOwned; n != 1 {
			t.Errorf("%d requests count as requests for chunks that the node does not own, want 1", n)
		}
	})
}

// TestIdleConnections checks that at most 16 idle connections to another node are kept, each for a
// minute.
func TestIdleConnections(t *testing.T) {
	needs.RaceDetector(t)
	withFakeClock(t, func(t *testing.T) {
		nodes, a, b := twoNodes(t)
		c := nodes.add(t, "charlie")
		var all sync.WaitGroup
		for i := range 16 { // node b answers at most 16 requests of each node at once
			for _, client := range []*testNode{a, c} {
				ch := chunk(id(4*i), 1)
				f := b.startLoad(ch)
				all.Go(func() {
					if err := client.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil); err != nil {
						t.Error(err)
					}
				})
				time.AfterFunc(time.Second, func() { f.arrive(0, 1, nil) })
			}
		}
		all.Wait()
		synctest.Wait()
		if n := a.Stats().Peers[0].IdleConns; n != 16 || nodes.dials != 32 {
			t.Errorf("the first node keeps %d idle connections, want 16; both nodes have opened %d connections, want 32", n, nodes.dials)
		}
		time.Sleep(62 * time.Second)
		if n := a.Stats().Peers[0].IdleConns; n != 0 {
			t.Errorf("%d connections were kept for longer than a minute", n)
		}
	})
}

// TestRaiseUrgency checks that the other node is told when a chunk that this node has requested
// becomes urgent, and that it sends the chunk only once.
func TestRaiseUrgency(t *testing.T) {
	needs.RaceDetector(t)
	for name, c := range map[string]struct {
		asked   time.Duration // time between the request for the chunk and the change of its urgency
		connect time.Duration // how long it takes to open the first connection between the two nodes
		after   []teleplay.Urgency
	}{
		"request sent":         {time.Second, 0, []teleplay.Urgency{teleplay.ReadAhead, teleplay.Urgent}},
		"request not sent yet": {0, 0, []teleplay.Urgency{teleplay.Urgent}},
		"still connecting":     {100 * time.Millisecond, 500 * time.Millisecond, []teleplay.Urgency{teleplay.ReadAhead, teleplay.Urgent}},
	} {
		t.Run(name, func(t *testing.T) {
			withFakeClock(t, func(t *testing.T) {
				nodes, a, b := twoNodes(t)
				var dials atomic.Int32
				nodes.wrapConn = func(conn net.Conn) net.Conn {
					if dials.Add(1) == 1 {
						time.Sleep(c.connect)
					}
					return conn
				}
				ch := chunk(id(2), mib)
				f, s := b.startLoad(ch), newSink(t, ch)
				done := make(chan error, 1)
				w := wantOf(ch)
				w.Urgency = teleplay.ReadAhead
				w, change := w.Changeable()
				go func() { done <- a.Fetch(t.Context(), "bravo", w, s, nil) }()
				synctest.Wait()
				time.Sleep(c.asked)
				more := wantOf(ch)
				more.From = 5 * part
				change(more)
				time.Sleep(c.connect)
				synctest.Wait()
				var heard []teleplay.Urgency
				for _, w := range b.wanted() {
					heard = append(heard, w.Urgency)
				}
				if !slices.Equal(heard, c.after) || b.wanted()[len(heard)-1] != more {
					t.Errorf("the other node received the requests %+v, want one for each urgency", b.wanted())
				}
				time.Sleep(time.Second)
				if f.releases != len(heard)-1 {
					t.Errorf("the other node released the chunk %d times before it was complete, want once for each request but the first", f.releases)
				}
				f.arrive(0, 64, nil)
				if err := <-done; err != nil || s.Missing() != 0 {
					t.Errorf("Fetch returned the error %v, and the missing parts are %b, want none (one bit for each part)", err, s.Missing())
				}
			})
		})
	}
}
