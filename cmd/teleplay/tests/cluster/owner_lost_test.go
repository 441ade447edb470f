package cluster_test

import (
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestOwnerLost plays a film in a cluster of three nodes. The viewer's node (entry) gets chunks of
// the film from another node (owner). The test cuts the owner off from the network, freezes it and
// kills it, one after the other. The viewer must wait only a little longer for data than before,
// and get no wrong byte.
func TestOwnerLost(t *testing.T) {
	needs.Soak(t)
	if !proctest.Isolated(t) {
		return
	}
	c := newTestCluster(t, "--bots=3", "--rtt=20ms", "--account-rate=10000000")
	owner, entry := c.nodes[1], c.nodes[2]
	times := 1
	if needs.LongVariant() {
		times = 5
	}
	var film *filmViewer
	films := uint32(0)
	causeFault := func(what string, limit time.Duration, fault func()) {
		t.Helper()
		// Each fault has a film of its own. A film plays for about two minutes, and a node that has
		// often left the cluster waits up to a minute until it is in the ring again.
		if film != nil {
			film.stop(t)
		}
		films++
		film = c.startViewer(entry, films)
		wait.Until(t, "the node that must store chunks of the film downloads them from Telegram", func() bool {
			before, _ := owner.teleplayMetric("telegram_parts_total")
			time.Sleep(500 * time.Millisecond)
			now, _ := owner.teleplayMetric("telegram_parts_total")
			return now > before
		})
		// First measure how long the viewer waits for data without a fault, because a busy machine
		// also causes such gaps.
		baseStart := time.Now()
		time.Sleep(3 * time.Second)
		usualGap, faultStart := film.longestGap(baseStart), time.Now()
		fault()
		time.Sleep(3 * time.Second)
		gap := film.longestGap(faultStart)
		t.Logf("when the node that sends chunks to the viewer's node %s, the viewer got no data for up to %v; before that, for up to %v", what, gap, usualGap)
		if gap-usualGap > limit {
			t.Errorf("when the node that sends chunks to the viewer's node %s, the viewer waits %v longer for data, which is too long", what, gap-usualGap)
		}
		if !needs.LongVariant() { // only the long variant plays the film while the node comes back
			film.stop(t)
		}
	}
	for range times {
		causeFault("is cut off", time.Second, func() {
			c.cut([]string{owner.address}, []string{c.nodes[0].address, entry.address, testAddress, telegramAddress, databaseAddress})
		})
		c.heal()
		c.waitOneRing(3)
		causeFault("freezes", time.Second, func() { owner.signal(syscall.SIGSTOP) })
		time.Sleep(7 * time.Second)
		owner.signal(syscall.SIGCONT)
		c.waitOneRing(3)
		causeFault("is killed", 400*time.Millisecond, func() { owner.node.Kill() })
		if took := c.waitOneRing(2); took > 10*time.Second {
			t.Errorf("the other nodes agreed on one ring only after %v", took)
		}
		owner.start()
		owner.waitReady()
		c.waitOneRing(3)
	}
	film.stop(t)
}
