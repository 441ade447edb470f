package cluster_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	api "github.com/teleplay/teleplay/node/api"
)

// TestDrainLeader asks the other node to stop the leader. The other node must take over the lead
// and the most useful chunks. A film that plays at the stopping node must play to its end. The
// stopping node must accept no new connections.
func TestDrainLeader(t *testing.T) {
	timed := needs.IdleMachine(t)
	t.Parallel()
	f, other, start := newTwoNodes(t)
	start[1]()
	const seed, size = 9, 60_000_000
	first, id := f.URL, sendPrepared(f, seed, size)
	var s api.Status
	status := func() api.Status {
		t.Helper()
		s = api.Status{}
		if err := httpcall.JSON(t.Context(), http.MethodGet, other+"/api/admin/status", f.Token, nil, &s); err != nil {
			t.Fatal(err)
		}
		return s
	}
	wait.Until(t, "the other node reports the leader and the most read extents", func() bool {
		s := status()
		return len(s.Nodes) == 2 && s.Nodes[1].Leads &&
			len(s.Cluster.Hottest) > 0 && s.Cluster.Hottest[0].Copies > 0 && s.Cluster.Expires != nil
	})
	if remaining := time.Until(s.Cluster.Expires.Time); remaining <= 0 || remaining > 8*time.Second {
		t.Errorf("the status says that the leader's lease lasts for another %v, want at most 8 s", remaining)
	}
	drain := func(node string) error {
		return httpcall.JSON(t.Context(), http.MethodPost, other+"/api/admin/nodes/"+node+"/drain", f.Token, nil, nil)
	}
	if err := drain("nobody"); err == nil || !strings.Contains(err.Error(), "404") {
		t.Errorf("the request to stop an unknown node returned %v, want HTTP status 404", err)
	}
	finish := f.EndDuringStream(id, seed, size, func() error { return drain(s.Nodes[1].ID) })
	d := waitNewLeader(f, other, id)
	t.Logf("the other node led after %v", d)
	if timed && d > 5*time.Second {
		t.Errorf("no node led for %v after the leader was asked to stop, want at most 5 s", d)
	}
	wait.Until(t, "the stopping node accepts no new connections", func() bool {
		return httpcall.JSON(t.Context(), http.MethodGet, first+"/health", "", nil, nil) != nil
	})
	finish()
	if !regexp.MustCompile(`offered the most useful chunks in memory to other nodes" chunks=\d+ taken=[1-9]`).MatchString(f.Node.Log()) {
		t.Error("the leader stopped and other nodes took over no chunks from it, want that they take some")
	}
	wait.Until(t, "the other node reports the incidents", func() bool {
		texts := ""
		for _, e := range status().Cluster.Incidents {
			texts += e.Text
		}
		return s.Nodes[0].Leads && strings.Contains(texts, " is gone.") && strings.Contains(texts,
			"Nodes that store files") && strings.Contains(texts, s.Nodes[0].Name+" leads now.")
	})
}
