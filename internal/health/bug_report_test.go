package health

import (
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/health/bugreport"
	"github.com/teleplay/teleplay/internal/health/calltrace"
	"github.com/teleplay/teleplay/node/api"
)

func TestBugReportTakesNoTextFromTheStatus(t *testing.T) {
	const planted = "PLANTED"
	at := api.Time{Time: time.Date(2026, 3, 1, 20, 41, 0, 0, time.UTC)}
	node := func(id, state string, n *api.Node) api.NodeStatus {
		member := api.Member{Name: planted, URL: planted, Site: planted + state, State: state}
		return api.NodeStatus{ID: planted + id, Member: member, Address: planted, Version: "v1", Node: n}
	}
	out := api.Bot{ID: 987654, Username: new(planted), State: "out"}
	s := api.Status{
		Nodes: []api.NodeStatus{
			node("a", "alive", &api.Node{Bots: []api.Bot{{Main: true, State: "ready"}, out}}),
			node("b", "alive", &api.Node{Bots: []api.Bot{out}, Alarms: []api.Alarm{{Kind: "settings", Text: planted + " JWT_SECRET", Since: at}}}),
			node("c", "gone", nil),
		},
		Cluster:  api.ClusterStatus{Missing: []api.MissingNode{{Address: planted, Why: planted}}, Incidents: []api.Incident{{Text: planted}}},
		Database: planted, Checks: map[string]api.Check{"database": {Detail: planted}},
	}
	text := bugReportOf(s, []bugreport.Process{{Trace: &calltrace.Snapshot{}}, {}, {}}).Text(at.Time)
	if strings.Contains(text, planted) || strings.Contains(text, "987654") {
		t.Errorf("the report has a private text:\n%s", text)
	}
	for _, want := range []string{
		"node 1 fault database", "node 1 not_ready check database", "node 1 bot_out helper bot 1", "node 2 bot_out helper bot 1",
		"node 2 settings about JWT_SECRET since 03-01 20:41:00", "node 3 node_silent", "node_missing", "main bot: ready",
		"About node 2 TelePlay v1 its calls are missing", "follower at site 2, gone",
	} {
		if !strings.Contains(strings.Join(strings.Fields(text), " "), want) {
			t.Errorf("the report lacks %q:\n%s", want, text)
		}
	}
}
