package nodetest_test

import (
	"bytes"
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
	"github.com/teleplay/teleplay/node/peer"
	"github.com/teleplay/teleplay/ring"
)

// checkedWire sends the requests of a simulated node to other nodes. The test fails if the node
// asks another node to fetch a chunk of a film that no client of this node has opened. It may only
// ask whether the other node already has the chunk (Peek).
type checkedWire struct {
	*peer.Wire
	m *member
}

func (s checkedWire) Fetch(ctx context.Context, to string, w teleplay.Want, sink teleplay.Sink, late func()) error {
	m := s.m
	m.mu.Lock()
	if !w.Peek && !m.opened[w.ID.Message] {
		m.c.t.Errorf("node %d asks another node for chunk %v, but none of its own clients has opened the film, so it must not ask a third node", m.number, w.ID)
	}
	m.mu.Unlock()
	err := s.Wire.Fetch(ctx, to, w, progressSink{sink, m, w.ID}, func() {
		m.countPeerFailure(w.ID)
		late()
	})
	// Each failed request to another node allows the cluster to fetch the chunk once more from
	// Telegram. A failed request with Peek allows that only if the other node cannot use Telegram
	// itself.
	if err != nil && (!w.Peek || !m.CanFetch(ring.NodeID(to))) {
		m.countPeerFailure(w.ID)
	}
	return err
}

// progressSink notes when another node reports that a chunk only waits for its turn on the line.
type progressSink struct {
	teleplay.Sink
	m  *member
	id teleplay.ChunkID
}

func (s progressSink) PeerDownloads() {
	if sink, ok := s.Sink.(interface{ PeerDownloads() }); ok {
		sink.PeerDownloads()
	}
}

func (s progressSink) PeerProgresses() {
	s.m.mu.Lock()
	s.m.progressAt[s.id] = time.Now()
	s.m.mu.Unlock()
	if sink, ok := s.Sink.(interface{ PeerProgresses() }); ok {
		sink.PeerProgresses()
	}
}

// countPeerFailure counts a request for a chunk to another node that failed or was late. For each
// such request, the cluster may fetch the chunk once more from Telegram.
func (m *member) countPeerFailure(id teleplay.ChunkID) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.peerFailures[id]++
}

// peerTimeout is how long a player may wait without any part of its chunk from other nodes, or a report of their progress.
// By then, the player's own node must have asked Telegram for the chunk.
const peerTimeout = time.Second

// checkedSource is the source of a node's engine. The test fails if a player waits too long for
// other nodes while its own node does not ask Telegram.
type checkedSource struct {
	*node.ClusterSource
	m *member
}

func (s checkedSource) Fetch(ctx context.Context, w teleplay.Want, sink teleplay.Sink) error {
	s.m.mu.Lock()
	s.m.loads[w.ID] = sink
	s.m.mu.Unlock()
	defer func() {
		s.m.mu.Lock()
		defer s.m.mu.Unlock()
		delete(s.m.loads, w.ID)
	}()
	var watch sync.WaitGroup
	defer watch.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	watch.Go(func() {
		for {
			now, changed := w.Now()
			s.watch(now)
			select {
			case <-changed:
			case <-ctx.Done():
				return
			}
		}
	})
	return s.ClusterSource.Fetch(ctx, w, sink)
}

// watch checks that a waiting player gets more parts of its chunk within peerTimeout, or that
// Telegram was asked.
func (s checkedSource) watch(w teleplay.Want) {
	missing := func() (sink teleplay.Sink, parts uint64) {
		s.m.mu.Lock()
		defer s.m.mu.Unlock()
		if sink = s.m.loads[w.ID]; sink != nil {
			parts = sink.Missing()
		}
		return sink, parts
	}
	sink, before := missing()
	if before == 0 || w.Urgency > teleplay.FirstWindow {
		return
	}
	began := time.Now()
	time.AfterFunc(peerTimeout, func() {
		s.m.mu.Lock()
		reported := !s.m.progressAt[w.ID].Before(began)
		s.m.mu.Unlock()
		if reported {
			now, _ := w.Now()
			s.watch(now)
			return
		}
		if now, _ := w.Now(); now.Urgency > teleplay.FirstWindow {
			return // the player no longer waits for the chunk
		}
		if now, parts := missing(); now == sink && parts == before && !s.m.bots.asked(w.ID) && !s.m.machine.noBot {
			s.m.c.t.Errorf("node %d: a player waits for chunk %v, no part of it has arrived for %v, and the node has not asked Telegram",
				s.m.number, w.ID, peerTimeout)
		}
	})
}

// fetchCounts returns how often each chunk was fetched from Telegram, without failed requests.
func (c *cluster) fetchCounts() map[teleplay.ChunkID]int {
	all := map[teleplay.ChunkID]int{}
	for _, b := range c.telegram.all {
		for id, n := range b.fetchCounts() {
			all[id] += n
		}
	}
	return all
}

// peerFailures returns how many requests for this chunk to other nodes have failed or were late.
func (c *cluster) peerFailures(id teleplay.ChunkID) (n int) {
	for _, m := range c.lives {
		m.mu.Lock()
		n += m.peerFailures[id]
		m.mu.Unlock()
	}
	return n
}

// checkRefetches fails the test if a chunk was fetched from Telegram more often than allowed.
// Normally each chunk may be fetched once. Each failed or late request to another node allows one
// more fetch. So does a change of the chunk's owner if the previous owner is still in the cluster
// but is not the successor: the other nodes then do not ask the previous owner.
func (c *cluster) checkRefetches(before *ring.Snapshot) {
	alive := c.alive()
	now := alive[0].Snapshot()
	for id, n := range c.fetchCounts() {
		most := 1 + c.peerFailures(id)
		old, p := before.Owners(id).Owner, now.Owners(id)
		if old != p.Owner && old != p.Successor && slices.ContainsFunc(alive, func(m *member) bool { return m.id == string(old) }) {
			most++
		}
		if n > most {
			c.t.Errorf("chunk %v was fetched from Telegram %d times, want at most %d times", id, n, most)
		}
	}
}

// checkFetchedOnce fails the test if a node has fetched a chunk more than once from Telegram
// between its start and its end. Failed requests do not count.
func (c *cluster) checkFetchedOnce() {
	for _, b := range c.telegram.all {
		for id, n := range b.fetchCounts() {
			if n > 1 {
				c.t.Errorf("node %d has fetched chunk %v from Telegram %d times, want at most once", b.node, id, n)
			}
		}
	}
}

// checkNothingLeft fails the test if stopped nodes or their clients still use resources, or if no
// node has ever been the leader.
func (c *cluster) checkNothingLeft() {
	for _, m := range c.lives {
		if s := m.engine.Stats(); s.Readers != 0 || s.Queued != 0 || s.Running != 0 || s.Held != 0 {
			c.t.Errorf("node %d has stopped, but its engine is still in use: %+v", m.number, s)
		}
		if s := m.wire.Stats(); s.Serving != 0 || s.Loops != 0 {
			c.t.Errorf("node %d has stopped, but still answers other nodes, or it has refused requests because of their header Tp-Hop: %+v", m.number, s)
		}
	}
	if c.database.epoch == 0 {
		c.t.Error("no node became the leader during the whole simulation, want at least one")
	}
	if n := c.net.OpenStreams(); n > 0 {
		c.t.Errorf("after all nodes have stopped, %d connections are still open", n)
	}
}

// logWriter writes the logs of the nodes to the test's output. The test fails if a log contains the
// cluster secret.
type logWriter struct{ t *testing.T }

func (w logWriter) Write(b []byte) (int, error) {
	if bytes.Contains(b, []byte(secret)) {
		w.t.Errorf("the log contains the secret of the cluster: %s", b)
	}
	return w.t.Output().Write(b)
}
