package node_test

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

// TestLeavingNodeHandsOverItsChunks: when a node leaves the cluster, at least 90 % of the chunks
// that its clients have read are copied to their next owners, without requests to Telegram.
func TestLeavingNodeHandsOverItsChunks(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		s := newTestCluster(t, 3)
		leaver, f := s.nodes[1], file(48*mib+5)
		for range 2 { // a chunk that another node owns is cached only at its second read
			play(t, leaver.Engine, f, 8*mib)
		}
		s.limitRate(leaver.name, 100_000_000)
		before := len(s.nodes[0].source.all()) + len(s.nodes[2].source.all())
		began := time.Now()
		offers, held := leaver.cluster.HandOver(t.Context(), leaver.Hot())
		if took := time.Since(began); offers != 49 || held < offers*9/10 || took > time.Second {
			t.Errorf("%d of %d chunks were handed over in %v, want 90 %% of 49 within a second", held, offers, took)
		}
		if count := leaver.cluster.Stats().HandedOver; count != int64(held) {
			t.Errorf("the statistics count a wrong number of handed-over chunks: %d", count)
		}
		copied := 0
		for id := range whole(f).Chunks(f.Message) {
			next := leaver.cluster.Owners(id).Owner
			if next == leaver.name {
				next = leaver.cluster.Owners(id).Successor
			}
			if s.holds(next, id, f) {
				copied++
			}
		}
		if copied < held {
			t.Errorf("%d chunks of the leaving node are in memory at their next owners, want at least %d", copied, held)
		}
		if n := len(s.nodes[0].source.all()) + len(s.nodes[2].source.all()) - before; n != 0 {
			t.Errorf("%d chunks were fetched from Telegram, although the leaving node had them", n)
		}
	})
}

// TestHeadAndIndexAreCopiedToTwoNodes: whichever node prepares a film, the film's beginning and
// index are copied to their owner and to the successor. So one of these two nodes may fail.
func TestHeadAndIndexAreCopiedToTwoNodes(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		s := newTestCluster(t, 4)
		for _, h := range s.nodes {
			h.pinned = func(list []node.Offer) { h.cluster.Copy(t.Context(), list) }
		}
		f := file(30 * mib)
		s.nodes[3].Prepare(f, 0)
		time.Sleep(5 * time.Second)
		if n := len(s.nodes[0].Pins()) + len(s.nodes[1].Pins()); n != 2 || len(s.nodes[2].Pins()) != 0 {
			t.Errorf("the owner and the successor have %d pinned chunks together, want 2: one each, and none at a third node", n)
		}
		s.nodes[0].source.checkFetchedOnce(t, 1)
		again := s.nodes[1].source.fetchCounts()
		if len(again) > 0 {
			t.Errorf("the successor has fetched its copy from Telegram and not from the first node: %v", again)
		}
	})
}

// TestChunkOfASlowNodeIsCachedAtOnce: a chunk from a node with a slow connection is cached here at
// its first read, so that it is transferred only once.
func TestChunkOfASlowNodeIsCachedAtOnce(t *testing.T) {
	needs.RaceDetector(t)
	for rate, again := range map[int]bool{15_000_000: false, 100_000_000: true} {
		synctest.Test(t, func(t *testing.T) {
			s := newTestCluster(t, 2)
			s.limitRate("node 1", rate)
			here, there := s.nodes[0], s.nodes[1]
			// While the first film plays, the node measures the speed of the connection.
			for film := range int32(2) {
				f := teleplay.File{Message: 1 + film, Size: 8 * mib}
				play(t, there.Engine, f, 100*mib)
				play(t, here.Engine, f, 8*mib)
			}
			before := there.served.Load()
			play(t, here.Engine, teleplay.File{Message: 2, Size: 8 * mib}, 8*mib)
			if n := there.served.Load() - before; n > 0 != again {
				t.Errorf("over a connection of %d bytes/s, %d chunks were requested again; that must happen only over the fast connection", rate, n)
			}
		})
	}
}

// TestNewOwnerAsksThePreviousOne: the new owner of a chunk asks the previous owner before it asks
// Telegram, even over a slow connection such as Wi-Fi.
func TestNewOwnerAsksThePreviousOne(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		var fresh atomic.Bool
		s := newTestCluster(t, 2, func(h *testNode) {
			h.cluster.Owners = func(teleplay.ChunkID) node.Owners {
				if fresh.Load() {
					return node.Owners{Owner: "node 1", Successor: "node 0", NewOwner: true}
				}
				return node.Owners{Owner: "node 0"}
			}
		})
		f := file(12 * mib)
		play(t, s.nodes[0].Engine, f, 100*mib)
		s.limitRate("node 0", 15_000_000)
		fresh.Store(true)
		play(t, s.nodes[1].Engine, f, 100*mib)
		if n := len(s.nodes[1].source.all()); n != 0 {
			t.Errorf("%d chunks were fetched from Telegram, although the previous owner has them", n)
		}
	})
}
