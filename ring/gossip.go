package ring

import (
	"encoding/binary"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
	"github.com/teleplay/teleplay/internal/sleep"
)

// Two nodes regularly exchange all that they know about the members of the cluster. maxPushPull is
// how many bytes each of them sends at most.
const maxPushPull = 64 << 10

// delegate receives the events of the gossip library memberlist. memberlist calls its methods under
// its own lock and in the loop that reads packets, so they must not block or call memberlist.
type delegate struct {
	*Ring
	ended *atomic.Bool // true after this memberlist has shut down; its timers still run and report wrong events
}

// NodeMeta returns this node's meta, the data that describes it to all nodes, in encoded form.
func (g delegate) NodeMeta(int) []byte { return g.members.ownMeta() }

// AckPayload returns the data that this node adds to its answer to a ping: a hash of which node
// owns which extents, as computed by this node.
func (g delegate) AckPayload() []byte {
	hash, _ := g.RingAndEpoch()
	return binary.BigEndian.AppendUint64(nil, hash)
}

// memberlist calls NotifyPingComplete when another node has answered a ping.
func (g delegate) NotifyPingComplete(n *memberlist.Node, rtt time.Duration, payload []byte) {
	if len(payload) >= 8 {
		g.members.notePing(NodeID(n.Name), rtt, binary.BigEndian.Uint64(payload), time.Now())
	}
}

// NotifyMsg receives a report that a node sends to all members. memberlist reuses the memory of b
// after the call.
func (g delegate) NotifyMsg(b []byte) {
	r := decoder{rest: b}
	id, s := NodeID(r.text()), r.text()
	if !r.failed {
		g.receiveReport(id, s)
	}
}

// receiveReport stores a report about the node with this id. If the report is new, receiveReport
// also sends it to other nodes.
func (r *Ring) receiveReport(id NodeID, b []byte) {
	s, ok := decodeReport(b, time.Now())
	if !ok {
		return
	}
	isNew, leadChanged, outdated := r.members.storeReport(id, s)
	if isNew {
		r.queueReport(id, s) // memberlist sends a message only to a few nodes, so each node that receives a new report forwards the report
	}
	if leadChanged {
		r.notifyChanged()
	}
	if outdated {
		r.sendReport()
	}
}

// sendReport sends a new report about this node to all members of the cluster.
func (r *Ring) sendReport() {
	var s gossipReport
	r.members.editSelf(func(n *memberRecord) {
		n.report.number++
		s = n.report
	})
	r.queueReport(r.members.self, s)
}

// queueReport queues a report about the node with this id. Gossip then sends it to all members.
func (r *Ring) queueReport(id NodeID, s gossipReport) {
	r.broadcasts.QueueBroadcast(reportBroadcast{id, appendText(appendText(nil, string(id)), string(s.encode(time.Now())))})
}

// reportBroadcast is a queued report about one node for all members. A newer report about the same
// node replaces it in the queue.
type reportBroadcast struct {
	id NodeID
	b  []byte
}

func (w reportBroadcast) Name() string { return string(w.id) }
func (w reportBroadcast) Invalidates(o memberlist.Broadcast) bool {
	return o.(reportBroadcast).id == w.id
}
func (w reportBroadcast) Message() []byte { return w.b }
func (w reportBroadcast) Finished()       {}

// GetBroadcasts returns as many queued messages for all members as fit into a gossip packet.
func (g delegate) GetBroadcasts(overhead, limit int) [][]byte {
	return g.broadcasts.GetBroadcasts(overhead, limit)
}

// LocalState returns what this node knows about all members. A node exchanges this state with
// another one when it joins and then every 15 s. So a node also learns what was in gossip messages
// that got lost.
func (g delegate) LocalState(bool) []byte { return g.members.encodeAll(time.Now(), maxPushPull) }

// MergeRemoteState adds what another node knows about all members to what this node knows.
func (g delegate) MergeRemoteState(b []byte, _ bool) {
	now := time.Now()
	for r := (decoder{rest: b}); len(r.rest) > 0 && !r.failed; {
		id, owned, report := NodeID(r.text()), r.number(), r.text()
		if r.failed {
			return
		}
		if owned > 0 && g.members.noteOwnsSince(id, now.Add(-time.Duration(min(owned-1, 1<<32))*time.Second)) {
			sleep.Wake(g.membersChanged)
		}
		if len(report) > 0 {
			g.receiveReport(id, report)
		}
	}
}
