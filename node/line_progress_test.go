package node_test

import (
	"context"
	"io"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// slowLine returns downloads that share a line of 1 Mbit/s. Each chunk waits until the earlier ones are complete.
func slowLine() download {
	turn := make(chan struct{}, 1)
	return func(ctx context.Context, c call) error {
		select {
		case turn <- struct{}{}:
			defer func() { <-turn }()
		case <-ctx.Done():
			return ctx.Err()
		}
		for i := 0; i < teleplay.Parts(c.size); i += 2 {
			if err := sleep.For(ctx, time.Second/4); err != nil {
				return err
			}
			c.put(i, i+2)
		}
		return nil
	}
}

// TestSlowLineCarriesNothingTwice: two nodes share a line on which each chunk takes 8 s, and a read-ahead waits for a minute.
func TestSlowLineCarriesNothingTwice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		line := slowLine()
		c := newTestCluster(t, 2, func(h *testNode) {
			h.source.fetch = line
			h.cluster.Owners = func(teleplay.ChunkID) node.Owners { return node.Owners{Owner: "node 0", Successor: "node 1"} }
		})
		f := file(16 * mib)
		check(t, c.nodes[1].Engine, f, whole(f))
		c.nodes[0].source.checkFetchedOnce(t, 16)
		if n, failed := len(c.nodes[1].source.all()), c.nodes[0].Stats().Failed+c.nodes[1].Stats().Failed; n != 0 || failed != 0 {
			t.Errorf("the viewer's node asked Telegram %d times, and %d fetches failed, want neither", n, failed)
		}
	})
}

// TestChunkWaitsForItsTurnAtAnotherNode: this node asks Telegram only when no bytes have arrived at the owner for 0.8 s.
func TestChunkWaitsForItsTurnAtAnotherNode(t *testing.T) {
	for _, busy := range []time.Duration{0, 5 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			c := newTestCluster(t, 2)
			c.nodes[0].source.fetch = func(ctx context.Context, c call) error {
				for i := 0; c.id.Index == 1 && time.Duration(i)*time.Second/2 < busy && sleep.For(ctx, time.Second/2) == nil; i++ {
					c.put(i, i+1)
				}
				<-ctx.Done()
				return ctx.Err()
			}
			other := c.nodes[0].Open(file(2*mib), teleplay.Range{Start: mib, Length: mib})
			defer other.Close()
			go other.WriteTo(io.Discard)
			began, f := time.Now(), file(2*mib)
			check(t, c.nodes[1].Engine, f, teleplay.Range{Length: 1})
			if took := time.Since(began) - busy; took < 900*time.Millisecond || took > 1100*time.Millisecond {
				t.Errorf("the owner's line moved for %v, and the chunk came %v later, want 0.8 s and one download", busy, took)
			}
		})
	}
}

// TestOwnerFollowsThePlayer: the owner's download of a chunk is as urgent as the player at another node makes it.
func TestOwnerFollowsThePlayer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		running := map[uint16]teleplay.Want{}
		c := newTestCluster(t, 2)
		c.nodes[0].source.fetch = func(ctx context.Context, c call) error {
			mu.Lock()
			running[c.id.Index] = c.want
			mu.Unlock()
			if c.id.Index == 0 {
				c.put(0, 1)
			}
			<-ctx.Done()
			mu.Lock()
			defer mu.Unlock()
			delete(running, c.id.Index)
			return ctx.Err()
		}
		c.nodes[0].cluster.TelegramSource = requestedBefore{c.nodes[0].source, 1}
		wantRunning := func(when string, want map[uint16]teleplay.Urgency) {
			t.Helper()
			time.Sleep(110 * time.Millisecond)
			mu.Lock()
			defer mu.Unlock()
			got := map[uint16]teleplay.Urgency{}
			for index, w := range running {
				w, _ = w.Now()
				got[index] = w.Urgency
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("%s, the owner's downloads differ (-want +got):\n%s", when, diff)
			}
		}
		f := file(4 * mib)
		r := c.nodes[1].Open(f, whole(f))
		readBytes(t, r, 1)
		wantRunning("while the film plays", map[uint16]teleplay.Urgency{0: teleplay.Urgent, 1: teleplay.FirstWindow, 2: teleplay.FirstWindow})
		r.Close()
		wantRunning("when the player has left", map[uint16]teleplay.Urgency{0: teleplay.Prepare})
		r = c.nodes[1].Open(f, teleplay.Range{Start: part, Length: part})
		go r.Ready(t.Context())
		wantRunning("when it is back", map[uint16]teleplay.Urgency{0: teleplay.Urgent})
		own := c.nodes[0].Open(f, teleplay.Range{Start: part, Length: part})
		defer own.Close()
		go own.Ready(t.Context())
		synctest.Wait()
		r.Close()
		wantRunning("when only the owner's own player waits", map[uint16]teleplay.Urgency{0: teleplay.Urgent})
	})
}

// requestedBefore is a source that has sent requests only for the chunks of a file before this index.
type requestedBefore struct {
	*source
	index uint16
}

func (s requestedBefore) HasRequested(id teleplay.ChunkID, _ teleplay.Sink) bool {
	return id.Index < s.index
}

// farHolder is an inventory in which only a node at another site has the chunks.
type farHolder struct{}

func (farHolder) Everywhere(teleplay.ChunkID) (holders, others []string) { return []string{"far"}, nil }
func (farHolder) IsFar(string) bool                                      { return true }
func (farHolder) Holders(teleplay.ChunkID) []string                      { return nil }
func (farHolder) Unlisted() []string                                     { return nil }

// unwantedPeer fails the test when it is asked.
type unwantedPeer struct {
	silentPeer
	t *testing.T
}

func (p unwantedPeer) Fetch(_ context.Context, name string, w teleplay.Want, _ teleplay.Sink, _ func()) error {
	p.t.Errorf("node %s was asked for chunk %v", name, w.ID)
	return teleplay.ErrUnavailable
}

// TestSlowLineIsNoReasonToAskAnotherSite: its chunks would come over the same line.
func TestSlowLineIsNoReasonToAskAnotherSite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := engine(t, &node.ClusterSource{
			Self: "here", Peers: unwantedPeer{t: t}, TelegramSource: &source{fetch: slowLine()}, Inventory: farHolder{},
			Owners: func(teleplay.ChunkID) node.Owners { return node.Owners{Owner: "here"} },
		})
		check(t, e, file(2*mib), whole(file(2*mib)))
	})
}
