package simulated_test

import (
	"bytes"
	"os"
	"slices"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

// These actions stop and start the nodes.

// joinTime is how long nodes need to find each other, and to notice that one is gone.
const joinTime = 12 * time.Second

func (h *household) nodes() []*simulatedNode {
	if h.follower == nil {
		return []*simulatedNode{h.simulatedNode}
	}
	return []*simulatedNode{h.simulatedNode, h.follower}
}

func (h *household) runningNodes() []*simulatedNode {
	return where(h.nodes(), func(n *simulatedNode) bool { return n != h.follower || !h.followerOff })
}

// awaitCluster gives the nodes the time to notice that one has started or ended.
func (h *household) awaitCluster() {
	if h.follower != nil {
		h.wait(joinTime)
	}
}

func (h *household) startLeader() {
	h.start()
	h.awaitCluster()
}

func (h *household) crashLeader() {
	h.closeDatabase()
	h.crash()
}

func restart(h *household, a *adult) bool {
	h.say(a, "restarts the leader")
	h.stop()
	h.startLeader()
	return true
}

func crash(h *household, a *adult) bool {
	h.wait(time.Duration(h.random.IntN(500)) * time.Millisecond)
	h.say(a, "starts the leader after a crash")
	h.crashLeader()
	h.startLeader()
	return true
}

func switchFollower(h *household, a *adult) bool {
	switch {
	case h.follower == nil:
		return false
	case h.followerOff:
		h.say(a, "starts the follower")
		h.follower.start()
		h.followerIsStale, h.unreported = false, nil
		clear(h.opened)
	case h.oneIn(2):
		h.say(a, "stops the follower")
		h.follower.stop()
	default:
		h.say(a, "pulls the follower's plug")
		h.follower.crash()
	}
	h.followerOff = !h.followerOff
	h.awaitCluster()
	return true
}

// switchLeaderOff: the follower says which machine people must look at.
func switchLeaderOff(h *household, a *adult) bool {
	if len(h.runningNodes()) < 2 || h.followerIsStale {
		return false
	}
	h.say(a, "switches the leader off for a minute")
	h.stop()
	h.wait(time.Minute)
	_, body := h.follower.request(a.token, "GET", "/api/files", nil)
	proctest.WantText(h.t, string(body), "The machine "+h.nodeName()+" has the library, but is off")
	h.startLeader()
	return true
}

func (n *simulatedNode) nodeName() string {
	s := n.connectedSettings()
	return s.Name()
}

// runOtherVersion: meanwhile the follower serves nothing, and it loses nothing.
func runOtherVersion(h *household, a *adult) bool {
	if len(h.runningNodes()) < 2 {
		return false
	}
	h.say(a, "runs another version on the follower for a minute")
	h.follower.restartAs(1)
	h.wait(time.Minute)
	if status, body := h.follower.request(a.token, "GET", "/api/files", nil); status != 503 || !bytes.Contains(body, []byte("must upgrade")) {
		h.t.Errorf("a follower with another version answers %d %.200s", status, body)
	}
	h.follower.restartAs(0)
	h.followerIsStale = false
	clear(h.opened)
	h.awaitCluster()
	return true
}

// evict does what other films do in time: it leaves only the kept chunks on the nodes.
func evict(h *household, a *adult) bool {
	h.say(a, "empties the caches but for kept files")
	for _, n := range slices.Backward(h.nodes()) {
		n.stop()
		_, others := n.chunkFiles()
		for _, name := range others {
			h.must(os.Remove(name))
		}
	}
	for _, n := range h.runningNodes() {
		n.start()
	}
	h.followerIsStale = false
	h.awaitCluster()
	clear(h.opened)
	return true
}

// followerGivesTheSameBytes: it may refuse only if it still runs with the settings of an earlier library.
func followerGivesTheSameBytes(h *household) {
	if len(h.runningNodes()) < 2 {
		return
	}
	for _, f := range where(h.liveFiles(), func(f *lifeFile) bool { return h.mustPlay(f) && h.isDue("the follower", f, true) }) {
		status, body := h.follower.request("", "GET", h.ticketFor(h.ownerOf(f).token, f), nil)
		if !bytes.Equal(body, f.bytes) && ((status != 401 && status != 503) || !h.followerIsStale) {
			h.t.Errorf("the follower does not send the %d bytes of %v: status %d, %d bytes: %.100q", len(f.bytes), f, status, len(body), body)
		}
	}
}
