package node_test

import (
	"bytes"
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

// TestChunkOfAnotherNodeIsCachedOnSecondRead: a chunk that another node owns is not cached here at
// its first read, but at its second. So the caches of all nodes together hold more different
// chunks.
func TestChunkOfAnotherNodeIsCachedOnSecondRead(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		s := newTestCluster(t, 3)
		here, f := s.nodes[0], file(12*mib) // each node owns 4 of the 12 chunks
		for i, others := range []int64{8, 16, 16} {
			play(t, here.Engine, f, 100*mib)
			synctest.Wait() // the last request is counted only after its last byte has arrived
			if got, want := here.cluster.Stats(), (node.ClusterStats{Nodes: others, Telegram: 4}); got != want {
				t.Errorf("after the film was read %d times, the statistics are %+v, want %+v", i+1, got, want)
			}
		}
	})
}

// unreachablePeer is a node that cannot be reached: requests to it fail at once or get no answer.
type unreachablePeer struct {
	silentPeer
	failsAtOnce bool
}

func (n unreachablePeer) Fetch(ctx context.Context, _ string, _ teleplay.Want, _ teleplay.Sink, late func()) error {
	if n.failsAtOnce {
		return teleplay.Fail(teleplay.ErrUnavailable, "unreachable", "")
	}
	defer time.AfterFunc(150*time.Millisecond, late).Stop()
	<-ctx.Done()
	return ctx.Err()
}

// TestUnreachableNodes: if the owner of a chunk cannot be reached, the next source delivers the
// chunk after a short time.
func TestUnreachableNodes(t *testing.T) {
	for refuses, most := range map[bool]time.Duration{true: 200 * time.Millisecond, false: time.Second} {
		synctest.Test(t, func(t *testing.T) {
			s := &source{fetch: func(_ context.Context, c call) error {
				time.Sleep(50 * time.Millisecond)
				c.putAll()
				return nil
			}}
			c := &node.ClusterSource{
				Self: "here", Peers: unreachablePeer{failsAtOnce: refuses}, TelegramSource: s,
				Owners: func(id teleplay.ChunkID) node.Owners {
					return node.Owners{Owner: []string{"here", "there", "here"}[id.Index/4%3], Successor: "here"}
				},
			}
			f := file(40 * mib)
			r := engine(t, c).Open(f, whole(f))
			defer r.Close()
			for range 40 {
				started := time.Now()
				readBytes(t, r, mib)
				if took := time.Since(started); took > most {
					t.Errorf("requests to the owner fail at once: %v; one chunk took %v, want at most %v", refuses, took, most)
				}
			}
			if n := c.Stats(); n.HedgesWon > 0 == refuses || (refuses && n.HedgesLost > 0) {
				t.Errorf("requests to the owner fail at once: %v; the numbers of hedged requests are wrong: %+v", refuses, n)
			}
			s.checkFetchedOnce(t, 40)
		})
	}
}

// TestPeekStartsNoFetch: if another node asks with Peek, this node returns the chunk if it is
// cached, and fetches nothing.
func TestPeekStartsNoFetch(t *testing.T) {
	s := new(source)
	e := engine(t, s)
	want := teleplay.Want{ID: teleplay.ChunkID{Message: 7}, Size: mib, Peek: true}
	if ch, pending, err := e.ChunkForPeer(want); ch != nil || pending != nil || err == nil || len(s.all()) != 0 {
		t.Errorf(
			"for a Peek at a missing chunk, ChunkForPeer returned the chunk %v, the pending chunk %v and the error %v, and caused %d fetches; want only an error",
			ch, pending, err, len(s.all()))
	}
	check(t, e, file(mib), whole(file(mib)))
	if ch, _, err := e.ChunkForPeer(want); err != nil || !bytes.Equal(ch.Bytes, slice(7, 0, mib)) {
		t.Errorf("for a Peek at a cached chunk, ChunkForPeer returned wrong bytes or the error %v", err)
	}
	want.Size--
	if ch, pending, err := e.ChunkForPeer(want); ch != nil || pending != nil || err == nil {
		t.Error("ChunkForPeer returned no error for a request with a wrong size of the chunk, want an error")
	}
}

// TestChunksForOtherNodesAreLimited: queued chunks that other nodes have requested use at most a
// quarter of the memory budget. Further requests fail, so that the other nodes use another source.
func TestChunksForOtherNodesAreLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		var open func()
		s.fetch, open = gate()
		e := engine(t, s, func(o *node.Options) { o.MemoryBudget, o.ReadAhead = 16*mib, 2 })
		var pending []*node.PendingChunk
		share := func(i int) error {
			_, p, err := e.ChunkForPeer(teleplay.Want{ID: teleplay.ChunkID{Message: 7, Index: uint16(i)}, Size: mib, Urgency: teleplay.ReadAhead})
			if p != nil {
				pending = append(pending, p)
			}
			return err
		}
		for i := range 64 {
			if err := share(i); err != nil && !errors.Is(err, teleplay.ErrUnavailable) {
				t.Error(err)
			}
		}
		if len(pending) != 2+4 {
			t.Errorf("%d requests were accepted, want 2 running and 4 queued", len(pending))
		}
		open()
		synctest.Wait()
		if err := share(64); err != nil {
			t.Errorf("a request after memory was freed failed: %v", err)
		}
		for _, p := range pending {
			p.Leave()
		}
	})
}

// slowNotFoundPeer is a node that does not have the chunk and needs 2 s to say so.
type slowNotFoundPeer struct{}

func (slowNotFoundPeer) Ready(string) bool           { return true }
func (slowNotFoundPeer) Expect(string) time.Duration { return 0 }

func (slowNotFoundPeer) Fetch(ctx context.Context, _ string, _ teleplay.Want, _ teleplay.Sink, _ func()) error {
	select {
	case <-time.After(2 * time.Second):
		return teleplay.Fail(teleplay.ErrNotFound, "unfit", "")
	case <-ctx.Done():
		return ctx.Err()
	}
}

// TestTelegramIsAskedForTheRest: Telegram delivers only some parts of the chunk, and another node
// does not have the chunk. Then Telegram must be asked for the other parts.
func TestTelegramIsAskedForTheRest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		s.fetch = func(_ context.Context, c call) error {
			if len(s.all()) == 1 {
				c.put(0, 10)
				return nil
			}
			c.putAll()
			return nil
		}
		e := engine(t, &node.ClusterSource{
			Self: "here", Peers: slowNotFoundPeer{}, TelegramSource: s,
			Owners: func(teleplay.ChunkID) node.Owners { return node.Owners{Owner: "there"} },
		})
		check(t, e, file(mib), whole(file(mib)))
	})
}

// delayedPeer is a node that counts its requests. Its answers are late when isLate is set.
type delayedPeer struct {
	isLate   bool
	requests atomic.Int64
}

func (*delayedPeer) Ready(string) bool           { return true }
func (*delayedPeer) Expect(string) time.Duration { return 0 }

func (n *delayedPeer) Fetch(_ context.Context, _ string, _ teleplay.Want, s teleplay.Sink, late func()) error {
	n.requests.Add(1)
	if n.isLate {
		late()
		time.Sleep(500 * time.Millisecond)
	}
	s.Put(0, nil)
	return nil
}

// doneSink is a Sink that is complete after any Put.
type doneSink struct{ atomic.Bool }

func (g *doneSink) Put(int, []byte) { g.Store(true) }
func (g *doneSink) Missing() uint64 {
	if g.Load() {
		return 0
	}
	return 1
}

// TestHedgedRequestsAreLimited: a hedged request asks a second source for a chunk because the first
// one is late. When all answers become late, only a limited number of hedged requests may be sent,
// even if the network was fast for a long time before.
func TestHedgedRequestsAreLimited(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		peers := new(delayedPeer)
		c := &node.ClusterSource{
			Self: "here", Peers: peers, TelegramSource: new(source),
			Owners: func(teleplay.ChunkID) node.Owners { return node.Owners{Owner: "there", Successor: "beside"} },
		}
		ask := func() {
			if err := c.Fetch(t.Context(), teleplay.Want{ID: teleplay.ChunkID{Message: 7}, Size: mib}, new(doneSink)); err != nil {
				t.Error(err)
			}
		}
		for range 10_000 {
			ask()
		}
		peers.isLate = true
		peers.requests.Store(0)
		var all sync.WaitGroup
		for range 100 {
			all.Go(ask)
		}
		all.Wait()
		if n := peers.requests.Load() - 100; n < 1 || n > 25 {
			t.Errorf("%d hedged requests were sent because of 100 late answers, want 1 to 25", n)
		}
	})
}
