package node_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

// holderOfAll is an Inventory in which one node has all chunks.
type holderOfAll string

func (h holderOfAll) Holders(teleplay.ChunkID) []string { return []string{string(h)} }
func (holderOfAll) Unlisted() []string                  { return nil }
func (holderOfAll) IsFar(string) bool                   { return false }

func (h holderOfAll) Everywhere(id teleplay.ChunkID) (holders, others []string) {
	return h.Holders(id), nil
}

// busyPeers refuses all requests until a time, like a node that has too many.
type busyPeers struct {
	node.Peers
	until time.Time
}

func (p busyPeers) Fetch(ctx context.Context, name string, w teleplay.Want, s teleplay.Sink, late func()) error {
	if time.Now().Before(p.until) {
		return teleplay.Fail(teleplay.ErrUnavailable, "busy", "")
	}
	return p.Peers.Fetch(ctx, name, w, s, late)
}

// TestFillWaitsForABusyHolder: a fill does not download a chunk that a busy node has.
func TestFillWaitsForABusyHolder(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		c := newTestCluster(t, 2)
		owner, holder := c.nodes[0], c.nodes[1]
		if _, pending, err := holder.ChunkForPeer(teleplay.Want{ID: chunkID(0), Size: mib}); err != nil {
			t.Fatal(err)
		} else {
			defer pending.Leave()
		}
		time.Sleep(time.Second)
		owner.cluster.Inventory, owner.cluster.Peers = holderOfAll(holder.name), busyPeers{owner.peers, time.Now().Add(time.Second)}
		e, _ := engineWithDisk(t, owner.cluster)
		checkFill(t, e, chunkID(0), teleplay.ClassKept, false)
	})
}

// lateSource begins each fetch a moment late, as on a busy machine.
type lateSource struct{ *node.ClusterSource }

func (s lateSource) Fetch(ctx context.Context, w teleplay.Want, sink teleplay.Sink) error {
	time.Sleep(10 * time.Millisecond)
	return s.ClusterSource.Fetch(ctx, w, sink)
}

// TestPeekAtAFetchThatHasJustStarted: a node without a bot is asked whether it has a chunk that it is
// about to request for its own viewer. It says no, and may still ask the node with the bot.
func TestPeekAtAFetchThatHasJustStarted(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		c := newTestCluster(t, 2, func(h *testNode) { h.cluster.CanFetch = func(name string) bool { return name == "node 1" } })
		c.nodes[0].source.fetch = func(context.Context, call) error { return teleplay.ErrUnavailable }
		e := engine(t, lateSource{c.nodes[0].cluster})
		time.AfterFunc(time.Millisecond, func() {
			_, pending, err := e.ChunkForPeer(teleplay.Want{ID: chunkID(0), Size: mib, Peek: true})
			if pending != nil {
				pending.Leave()
			}
			if !errors.Is(err, teleplay.ErrNotFound) {
				t.Errorf("the peek returned the error %v, want ErrNotFound", err)
			}
		})
		check(t, e, file(mib), whole(file(mib)))
	})
}
