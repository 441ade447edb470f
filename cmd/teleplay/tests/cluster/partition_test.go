package cluster_test

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestNetworkPartition cuts the network between the leader and the two other nodes, for so long
// that the nodes regard each other as dead. The leader can still reach the database, but the other
// nodes cannot. At the other nodes, running films must continue, new films must start, and changes
// of the library must fail at once. No second node may lead. When the network works again, all
// nodes must find each other.
func TestNetworkPartition(t *testing.T) {
	needs.Soak(t)
	if !proctest.Isolated(t) {
		return
	}
	c := newTestCluster(t, "--bots=3", "--account-rate=2000000")
	c.recordLeaders()
	cut := 45 * time.Second
	if needs.LongVariant() {
		cut = 2 * time.Minute
	}
	leader, epoch := c.leaseHolder()
	if leader != c.nodes[0] {
		t.Fatalf("the test needs the first node as leader, but %s leads", leader.name)
	}
	others := c.nodes[1:]
	films := []*filmViewer{c.startViewer(others[0], 1), c.startViewer(others[1], 2)}
	var ticket struct{ Ticket string }
	newFilm := (&proctest.Fixture{T: t, Telegram: c.tg, Client: c.Client}).SendSynthetic(3, 1<<20, 0)
	if err := c.API(t.Context(), http.MethodPost, "/api/files/"+newFilm+"/ticket", nil, &ticket); err != nil {
		t.Fatal(err)
	}

	c.cut([]string{leader.address, databaseAddress}, []string{others[0].address, others[1].address})
	cutAt := time.Now()
	var before []int64
	for _, f := range films {
		before = append(before, f.bytes())
	}
	folder := func(at *testNode) error {
		return httpcall.JSON(t.Context(), http.MethodPost, at.url()+"/api/folders", c.Token, map[string]any{"name": fmt.Sprint(time.Since(cutAt))}, nil)
	}
	var slowest time.Duration
	for time.Since(cutAt) < cut {
		requested := time.Now()
		if err := folder(leader); err != nil {
			t.Errorf("%v after the start of the cut, a write at the leader failed: %v", time.Since(cutAt), err)
		}
		// leaderTime is how long a write request at the leader takes on this machine now.
		leaderTime := time.Since(requested)
		for _, n := range others {
			requested := time.Now()
			err := folder(n)
			took := time.Since(requested)
			slowest = max(slowest, took)
			var response *httpcall.StatusError
			if !errors.As(err, &response) || response.StatusCode != http.StatusServiceUnavailable || took-leaderTime > time.Second {
				t.Errorf("%v after the start of the cut, a write at %s returned %v after %v, want HTTP status 503 at once; the leader took %v for a write",
					time.Since(cutAt), n.name, err, took, leaderTime)
			}
		}
		time.Sleep(time.Second / 2)
	}
	t.Logf("the slowest error for a write came after %v", slowest)
	res, err := http.Get(others[0].url() + "/api/stream/" + newFilm + "?ticket=" + ticket.Ticket)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	if got := proctest.SHA256Of(res.Body).Sum(nil); res.StatusCode != http.StatusOK ||
		!bytes.Equal(got, proctest.SHA256Of(&proctest.SyntheticReader{Seed: 3, End: 1 << 20}).Sum(nil)) {
		t.Errorf("during the cut, a new film with a ticket returned HTTP status %s, or wrong bytes", res.Status)
	}
	for i, f := range films {
		if gap := f.longestGap(cutAt); gap > 3*time.Second || f.bytes() == before[i] {
			t.Errorf("the film at %s got no data for %v", others[i].name, gap)
		}
	}
	if now, e := c.leaseHolder(); now != leader || e != epoch {
		t.Errorf("%v leads in epoch %d, but %s led in epoch %d before the cut", now, e, leader.name, epoch)
	}
	c.heal()
	took := c.waitOneRing(3)
	t.Logf("all nodes agreed on one ring %v after the end of the cut", took)
	if took > 20*time.Second {
		t.Errorf("all nodes agreed on one ring only %v after the end of the cut, want at most 20 s", took)
	}
	for _, n := range others {
		wait.Until(t, "after the cut, the library can be written at all nodes", func() bool { return folder(n) == nil })
	}
	for _, f := range films {
		f.stop(t)
	}
	c.checkOneLeader()
}
