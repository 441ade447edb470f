package operation_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/health"
	api "github.com/teleplay/teleplay/node/api"
)

// TestStatusCommand checks the output and the exit code of the command teleplay status.
func TestStatusCommand(t *testing.T) {
	node := serveStatus(t, "")
	at := strings.TrimPrefix(node.URL, "http://")
	code, out, errs := proctest.RunCommand(t, nil, "status", at)
	if code != 1 || !strings.Contains(out, "This is the only node.") || !strings.Contains(errs, "not ready") {
		t.Errorf("teleplay status for a node that is not ready has the exit code %d and the output\n%s\n%s", code, out, errs)
	}
	code, out, _ = proctest.RunCommand(t, []string{"PRIVATE_BIND=" + at}, "status", "--json")
	var s health.Status
	if err := json.Unmarshal([]byte(out), &s); code != 1 || err != nil || len(s.Nodes) != 1 || strings.Count(out, "\n") != 1 {
		t.Errorf("teleplay status --json has the exit code %d, the error %v or a wrong output:\n%s", code, err, out)
	}
	node.Close()
	if code, _, errs := proctest.RunCommand(t, nil, "status", at); code != 1 || !strings.Contains(errs, "PRIVATE_BIND") {
		t.Errorf("teleplay status without a running node has the exit code %d and the message %s", code, errs)
	}
}

// serveStatus returns the metrics port of a single node that is not ready and has these alarms.
func serveStatus(t *testing.T, dataDir string, alarms ...api.Alarm) *httptest.Server {
	s := health.Status{
		DataDir: dataDir, Status: api.Status{Cluster: api.ClusterStatus{Known: 1, Here: 1}, Nodes: []api.NodeStatus{{Node: &api.Node{Alarms: alarms}}}},
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /status", func(w http.ResponseWriter, _ *http.Request) { _ = json.NewEncoder(w).Encode(s) })
	node := httptest.NewServer(mux)
	t.Cleanup(node.Close)
	return node
}
