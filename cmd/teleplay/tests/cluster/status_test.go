package cluster_test

import (
	"fmt"
	"io"
	"net/http"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	api "github.com/teleplay/teleplay/node/api"
)

// TestAdminStatusShowsRateLimit checks that the status for administrators shows which bot is
// rate-limited by Telegram, and until when.
func TestAdminStatusShowsRateLimit(t *testing.T) {
	f := proctest.NewFixtureUnder(t, ":", []string{"AUTH_USERS=777000001"}, "--bots=3")
	film, flooded := f.SendSynthetic(1, 8<<20, 2), f.Telegram.Bots[1].ID
	flood := map[string]any{"code": 420, "message": "FLOOD_WAIT_900"}
	fault := map[string]any{"method": "upload.getFile", "account": flooded, "do": map[string]any{"error": flood}}
	earliestEnd := time.Now().Add(899 * time.Second)
	if err := f.Telegram.Control.Do(t.Context(), http.MethodPost, "/faults", fault, nil); err != nil {
		t.Fatal(err)
	}
	if status, _, err := f.Get(film, "", io.Discard); status != http.StatusOK || err != nil {
		t.Fatalf("the film returned HTTP status %d and the error %v", status, err)
	}
	var got struct {
		Nodes []struct {
			Memory struct{ Bytes, Size int64 }
			Bots   []struct {
				ID    int64
				Main  bool
				State string
				Until *time.Time `json:"resting_until"`
				Lanes int
			}
		}
		Checks map[string]struct{ OK bool }
		Jobs   *struct{ Replies int }
	}
	wait.Until(t, "the status shows the rate limit and the cached film", func() bool {
		if err := f.API(t.Context(), http.MethodGet, "/api/admin/status", nil, &got); err != nil {
			t.Fatal(err)
		}
		return got.Nodes[0].Bots[1].State == "resting" && got.Nodes[0].Memory.Bytes >= 8<<20 // the node caches a chunk after it has sent its bytes
	})
	n := got.Nodes[0]
	if n.Memory.Size != 64<<20 || len(n.Bots) != 3 || len(got.Checks) != 6 || got.Jobs == nil {
		t.Errorf("the status for administrators has wrong values: %+v", got)
	}
	for i, b := range n.Bots {
		rests := b.ID == flooded
		if b.ID != f.Telegram.Bots[i].ID || b.Main != (i == 0) || b.Lanes == 0 || rests != (b.Until != nil) || (!rests && b.State != "ready") {
			t.Errorf("the status shows bot %d with wrong values: %+v", i, b)
		}
		if b.Until != nil && (b.Until.Before(earliestEnd) || time.Until(*b.Until) > 1000*time.Second) {
			t.Errorf("the status says that the rate limit ends at %v, want in about 900 s", b.Until)
		}
	}
}

// TestStatusOfThreeNodes requests the status of a cluster from one of its three nodes. When the two
// others are killed, the status must first have no data about them, and later say that they are
// gone, although no node leads.
func TestStatusOfThreeNodes(t *testing.T) {
	t.Parallel()
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	f := proctest.NewFixtureUnder(t, ":",
		[]string{"AUTH_USERS=777000001", "CLUSTER_SECRET=" + proctest.ClusterSecret, "CLUSTER_BIND=" + seed, "CLUSTER_ADVERTISE=127.0.0.1"}, "--bots=3")
	f.Seed = seed
	other, _ := f.JoinNode(fmt.Sprintf("127.0.0.2:%d", freeport.For(t)))
	_, last := f.JoinNode(fmt.Sprintf("127.0.0.3:%d", freeport.For(t)))
	f.Client.Node = last
	status := func() (s api.Status) {
		if err := f.API(t.Context(), http.MethodGet, "/api/admin/status", nil, &s); err != nil {
			t.Fatal(err)
		}
		return s
	}
	var s api.Status
	wait.Until(t, "the status says that all three nodes are connected and agree", func() bool {
		s = status()
		allOwnChunks := len(s.Nodes) == 3 && s.Nodes[0].OwnedFraction > 0 && s.Nodes[1].OwnedFraction > 0 && s.Nodes[2].OwnedFraction > 0
		return allOwnChunks && s.Cluster.Agree && s.Cluster.Here == 3 && s.Cluster.Known == 3 && s.Ready
	})
	if s.Nodes[0].URL != last || s.Cluster.Epoch == 0 || s.Database == "" || s.Jobs == nil {
		t.Errorf("the status of three nodes has wrong values: %+v", s)
	}
	leaders := 0
	for _, n := range s.Nodes {
		if n.Node == nil || n.Memory.Size != 64<<20 || len(n.Bots) == 0 || n.Version != proctest.Version || n.URL == "" {
			t.Errorf("the status has wrong values for a node: %+v", n)
		}
		if n.Leads {
			leaders++
		}
	}
	if leaders != 1 {
		t.Errorf("%d nodes lead, want 1", leaders)
	}
	f.Node.Kill()
	other.Kill()
	if s = status(); len(s.Nodes) != 3 || s.Nodes[0].Node == nil || s.Nodes[1].Node != nil || s.Nodes[2].Node != nil || s.Database != "" {
		t.Errorf("just after two nodes were killed, the status must have no data about them: %+v", s)
	}
	wait.Until(t, "the status shows 1 of 3 nodes", func() bool {
		s = status()
		return s.Cluster.Here == 1 && s.Cluster.Known == 3 && s.Nodes[1].State == "gone" && s.Nodes[2].State == "gone"
	})
	var nodes []api.Member
	if err := f.API(t.Context(), http.MethodGet, "/api/cluster", nil, &nodes); err != nil || len(nodes) != 1 || nodes[0].URL != last {
		t.Errorf("clients must see only the node that is left, but see %+v, error %v", nodes, err)
	}
}
