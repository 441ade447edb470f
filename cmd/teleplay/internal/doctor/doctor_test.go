package doctor

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/health"
	api "github.com/teleplay/teleplay/node/api"
)

// With CLIENT_IP_HEADER the node ignores X-Forwarded-For, so sending that header would not help.
func TestRouteFindingNamesClientIPHeader(t *testing.T) {
	f := routeFinding("https://films.example", api.ProxyReport{Peer: "172.18.0.3:4000", Trusted: true}, false, false, "X-Real-IP")
	if text := fmt.Sprint(f); f.State != StateFault || !strings.Contains(text, "does not send X-Real-IP") ||
		!strings.Contains(f.Cure, "remove CLIENT_IP_HEADER") {
		t.Errorf("routeFinding returned %+v, want the missing header and the setting that names it", f)
	}
}

func TestRouteFinding(t *testing.T) {
	for _, c := range []struct {
		seen   api.ProxyReport
		direct bool
		https  bool
		state  findingState
		cure   string
	}{
		{api.ProxyReport{Peer: "192.168.1.5:4000"}, true, false, StateOK, ""},
		{api.ProxyReport{Peer: "172.18.0.3:4000"}, false, false, StateFault, "send X-Forwarded-For"},
		{api.ProxyReport{Peer: "172.18.0.3:4000", Forwarded: true}, false, false, StateFault, "TRUSTED_PROXIES=172.18.0.3/32"},
		{api.ProxyReport{Peer: "[fd00::3]:4000", Forwarded: true}, false, false, StateFault, "TRUSTED_PROXIES=fd00::3/128"},
		{api.ProxyReport{Peer: "172.18.0.3:4000", Forwarded: true, Trusted: true}, false, true, StateFault, "X-Forwarded-Proto"},
		{api.ProxyReport{Peer: "172.18.0.3:4000", Forwarded: true, Trusted: true, HTTPS: true, Origin: "https://films.example"}, false, true, StateOK, ""},
		{api.ProxyReport{Peer: "172.18.0.3:4000", Forwarded: true, Trusted: true, HTTPS: true, Origin: "https://node:9000"},
			false, true, StateWarning, "Host $http_host"},
	} {
		if f := routeFinding("https://films.example", c.seen, c.direct, c.https, ""); f.State != c.state || !strings.Contains(f.Cure, c.cure) {
			t.Errorf("for %+v routeFinding returned %+v", c, f)
		}
	}
}

// TestDoctorReportsAlarms checks that the command teleplay doctor shows the alarms of the running
// node.
func TestDoctorReportsAlarms(t *testing.T) {
	s, _, _ := config.Read(nil, t.TempDir())
	alarms := []api.Alarm{{Kind: "renewals", Text: "The database took 3.0 s."}, {Kind: health.AlarmChannel, Text: "doctor checks this itself"}}
	status := health.Status{DataDir: config.RealPath(s.DataDir), Status: api.Status{Nodes: []api.NodeStatus{{Node: &api.Node{Alarms: alarms}}}}}
	status.Problems = health.Problems(status.Status)
	mux := http.NewServeMux()
	mux.HandleFunc("GET /status", func(w http.ResponseWriter, _ *http.Request) { _ = json.NewEncoder(w).Encode(status) })
	node := httptest.NewServer(mux)
	defer node.Close()
	if err := s.MetricsBind.UnmarshalText([]byte(node.Listener.Addr().String())); err != nil {
		t.Fatal(err)
	}
	var problems []string
	d := &doctor{settings: s, report: func(f Finding) {
		if f.State == StateFault {
			problems = append(problems, f.Text)
		}
	}}
	d.askNode(t.Context())
	if len(problems) != 1 || !strings.Contains(problems[0], "3.0 s") || d.node == nil {
		t.Errorf("teleplay doctor reports the faults %q, want only the slow renewal of the lease", problems)
	}
}
