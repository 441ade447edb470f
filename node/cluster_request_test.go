package node_test

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

// TestFloodedNodesDoNotWaitForEachOther: Telegram tells two nodes to wait, and both want the same
// chunk. The nodes must tell each other at once that Telegram has refused, and must not wait for
// each other.
func TestFloodedNodesDoNotWaitForEachOther(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		s := newTestCluster(t, 2, func(h *testNode) {
			h.source.fetch = func(context.Context, call) error {
				time.Sleep(time.Millisecond)
				return teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "").After(2 * time.Second)
			}
		})
		f := file(mib)
		var all sync.WaitGroup
		for _, h := range s.nodes {
			all.Go(func() {
				r := h.Open(f, whole(f))
				defer r.Close()
				start := time.Now()
				err := r.Ready(t.Context())
				if e, ok := errors.AsType[*teleplay.Error](err); !ok || e.Retry != 2*time.Second || time.Since(start) > time.Second {
					t.Errorf("%s: Ready returned %v after %v, want an error with the retry time of 2 s at once", h.name, err, time.Since(start))
				}
			})
		}
		all.Wait()
	})
}

// silentPeer simulates another node that never answers and is never reported as late.
type silentPeer struct{}

func (silentPeer) Ready(string) bool           { return true }
func (silentPeer) Expect(string) time.Duration { return 0 }

func (silentPeer) Fetch(ctx context.Context, _ string, _ teleplay.Want, _ teleplay.Sink, _ func()) error {
	<-ctx.Done()
	return ctx.Err()
}

// TestReadAheadCountsAsWaitingForOtherNodes: a player waits for another node for 0.8 s at most. If
// the chunk belongs to the first read-ahead window, the 0.8 s begin with the start of its
// read-ahead.
func TestReadAheadCountsAsWaitingForOtherNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := engine(t, &node.ClusterSource{
			Self: "here", Peers: silentPeer{}, TelegramSource: new(source),
			Owners: func(id teleplay.ChunkID) node.Owners {
				if id.Index == 0 {
					return node.Owners{Owner: "here"}
				}
				return node.Owners{Owner: "there"}
			},
		})
		f := file(2 * mib)
		r := e.Open(f, whole(f))
		defer r.Close()
		readBytes(t, r, 1)
		start := time.Now()
		time.Sleep(500 * time.Millisecond)
		readBytes(t, r, mib)
		if d := time.Since(start); d > 800*time.Millisecond {
			t.Errorf("the second chunk came after %v, want at most 0.8 s", d)
		}
	})
}

// TestTelegramIsRetriedWhileAPeerIsSilent: if Telegram fails for a moment and another node does not
// answer, Telegram is asked again for the chunk.
func TestTelegramIsRetriedWhileAPeerIsSilent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		s.fetch = func(_ context.Context, c call) error {
			if len(s.all()) == 1 {
				return teleplay.ErrUnavailable
			}
			c.putAll()
			return nil
		}
		e := engine(t, &node.ClusterSource{
			Self: "here", Peers: silentPeer{}, TelegramSource: s,
			Owners: func(teleplay.ChunkID) node.Owners { return node.Owners{Owner: "here", Successor: "there"} },
		})
		start := time.Now()
		check(t, e, file(mib), whole(file(mib)))
		if d := time.Since(start); d > time.Second {
			t.Errorf("the chunk came after %v, want at most 1 s", d)
		}
	})
}

// wakingPeer simulates another node that has the chunk but accepts a connection only after 400 ms.
// An ordinary request to it fails after 250 ms.
type wakingPeer struct{ silentPeer }

func (wakingPeer) Fetch(_ context.Context, _ string, w teleplay.Want, s teleplay.Sink, _ func()) error {
	if !w.Last {
		time.Sleep(250 * time.Millisecond)
		return teleplay.Fail(teleplay.ErrUnavailable, "unreachable", "")
	}
	time.Sleep(400 * time.Millisecond)
	call{id: w.ID, size: w.Size, sink: s}.putAll()
	return nil
}

// TestOwnerIsRetriedDuringAFlood: Telegram tells this node to wait for 5 s, and the request to the
// owner of the chunk, another node, has failed. This node must then ask the owner a second time,
// and not return an error to the player.
func TestOwnerIsRetriedDuringAFlood(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		s.fetch = func(context.Context, call) error {
			return teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "").After(5 * time.Second)
		}
		e := engine(t, &node.ClusterSource{
			Self: "here", Peers: wakingPeer{}, TelegramSource: s,
			Owners: func(teleplay.ChunkID) node.Owners { return node.Owners{Owner: "there", Successor: "here"} },
		})
		start := time.Now()
		check(t, e, file(mib), whole(file(mib)))
		if d := time.Since(start); d > time.Second {
			t.Errorf("the chunk came after %v, want at most 1 s", d)
		}
	})
}

// slowPeer is a node that delivers one part at a time and falls silent after the given number of
// parts.
type slowPeer struct {
	silentPeer
	parts    int
	partTime time.Duration
}

func (l slowPeer) Fetch(ctx context.Context, _ string, w teleplay.Want, s teleplay.Sink, _ func()) error {
	for i := range l.parts {
		select {
		case <-time.After(l.partTime):
			call{id: w.ID, size: w.Size, sink: s}.put(i, i+1)
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	if s.Missing() == 0 {
		return nil
	}
	<-ctx.Done()
	return ctx.Err()
}

// TestSlowPeerIsNotHedged: while another node delivers a chunk fast enough, Telegram is not asked
// for it. Telegram is asked if the other node is too slow, or falls silent while a player waits.
func TestSlowPeerIsNotHedged(t *testing.T) {
	for _, row := range []struct {
		name         string
		parts, calls int
		each, within time.Duration
		leaves       bool
	}{
		{"slow", 64, 0, 20 * time.Millisecond, 1280 * time.Millisecond, false},
		{"too slow", 64, 1, 50 * time.Millisecond, 800 * time.Millisecond, false},
		{"silent after some parts", 45, 1, 20 * time.Millisecond, 900*time.Millisecond + 800*time.Millisecond, false},
		{"silent, and the client has left", 5, 0, 20 * time.Millisecond, time.Hour, true},
	} {
		t.Run(row.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := new(source)
				e := engine(t, &node.ClusterSource{
					Self: "here", Peers: slowPeer{parts: row.parts, partTime: row.each}, TelegramSource: s,
					Owners: func(teleplay.ChunkID) node.Owners { return node.Owners{Owner: "there"} },
				})
				f, start := file(mib), time.Now()
				r := e.Open(f, whole(f))
				if row.leaves {
					readBytes(t, r, 1)
				} else {
					readBytes(t, r, mib)
				}
				r.Close()
				if d := time.Since(start); d > row.within {
					t.Errorf("the wanted bytes arrived too late, after %v", d)
				}
				time.Sleep(3 * time.Second)
				if n := len(s.all()); n != row.calls {
					t.Errorf("Telegram was asked %d times for the chunk, which is the wrong number", n)
				}
			})
		})
	}
}

// TestQueuesDoNotWaitForEachOther: two nodes each need many chunks that the other one owns, and no
// player waits. So all running fetches of each node wait for fetches in the other node's queue.
func TestQueuesDoNotWaitForEachOther(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		c, start := newTestCluster(t, 2), time.Now()
		var all sync.WaitGroup
		for i, h := range c.nodes {
			for message := range int32(8) {
				all.Go(func() {
					f := teleplay.File{Message: 1 + message, Size: 4*mib + 1}
					if _, err := h.Background(t.Context(), f).ReadAt(make([]byte, 1), int64(1-i)*4*mib); err != nil {
						t.Error(err)
					}
				})
			}
		}
		all.Wait()
		if took := time.Since(start); took > time.Second {
			t.Errorf("8 chunks of 100 ms from each node took %v, want at most 1 s", took)
		}
		for _, h := range c.nodes {
			h.source.checkFetchedOnce(t, 8)
		}
	})
}
