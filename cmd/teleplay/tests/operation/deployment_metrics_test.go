package operation_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
)

// monitoringQueries returns the queries of the Grafana dashboard and of the Prometheus alerts.
func monitoringQueries(t *testing.T) (queries []string) {
	type query struct{ Expr string }
	var dashboard struct{ Panels []struct{ Targets []query } }
	if err := json.Unmarshal([]byte(proctest.ReadRepoFile(t, "deploy/grafana-dashboard.json")), &dashboard); err != nil {
		t.Fatal(err)
	}
	var alerts struct{ Groups []struct{ Rules []query } }
	if err := yaml.Unmarshal([]byte(proctest.ReadRepoFile(t, "deploy/alerts.yml")), &alerts); err != nil {
		t.Fatal(err)
	}
	var all []query
	for _, p := range dashboard.Panels {
		all = append(all, p.Targets...)
	}
	inDashboard := len(all)
	for _, g := range alerts.Groups {
		all = append(all, g.Rules...)
	}
	if inDashboard < 10 || len(all)-inDashboard < 5 {
		t.Fatalf("found only %d queries, %d of them in the dashboard: this test no longer finds all queries", len(all), inDashboard)
	}
	for _, q := range all {
		queries = append(queries, q.Expr)
	}
	return queries
}

// TestMonitoringUsesRealMetrics checks that a running node has each metric and label that the
// dashboard and the alerts use. Prometheus itself adds the metric up and the labels instance and job.
func TestMonitoringUsesRealMetrics(t *testing.T) {
	t.Parallel()
	private := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	f := proctest.NewFixtureUnder(t, ":", []string{
		"PRIVATE_BIND=" + private, "CACHE_DISK_SIZE=64MiB", "CLUSTER_SECRET=" + proctest.ClusterSecret,
		fmt.Sprintf("CLUSTER_BIND=127.0.0.1:%d", freeport.For(t)),
	}, "--bots=1")
	// The metric about errors of Telegram exists only after the first error.
	fault := map[string]any{"method": "upload.getFile", "do": map[string]any{"error": map[string]any{"code": 400, "message": "FILE_REFERENCE_EXPIRED"}}}
	if err := f.Control.Do(t.Context(), http.MethodPost, "/faults", fault, nil); err != nil {
		t.Fatal(err)
	}
	if status, _, err := f.Get(f.SendSynthetic(1, 1000, 0), "", io.Discard); err != nil || status != http.StatusOK {
		t.Fatalf("a file returned HTTP status %d and the error %v", status, err)
	}
	resp, err := http.Get("http://" + private + "/metrics")
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	metrics, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}

	grouping := regexp.MustCompile(`\bby \(([^)]*)\)`)
	selector := regexp.MustCompile(`\b([a-z][a-z_]*_[a-z_]+)(?:\{([^}]*)\})?`)
	matcher := regexp.MustCompile(`(\w+)(=~|!~|!=|=)"([^"]*)"`)
	for _, query := range monitoringQueries(t) {
		var groups []string
		for _, m := range grouping.FindAllStringSubmatch(query, -1) {
			groups = append(groups, strings.Split(m[1], ", ")...)
		}
		for _, s := range selector.FindAllStringSubmatch(query, -1) {
			series := strings.Join(regexp.MustCompile(`(?m)^`+s[1]+`[{ ].*`).FindAllString(string(metrics), -1), "\n")
			if series == "" {
				t.Errorf("the node has no metric %s, which this query uses: %s", s[1], query)
				continue
			}
			labels := slices.Clone(groups)
			for _, m := range matcher.FindAllStringSubmatch(s[2], -1) {
				labels = append(labels, m[1])
				if exact := !strings.Contains(m[2], "~"); exact && !strings.Contains(series, fmt.Sprintf("%s=%q", m[1], m[3])) {
					t.Errorf("the metric %s has no label %s with the value %q, which this query uses: %s", s[1], m[1], m[3], query)
				}
			}
			for _, label := range labels {
				if label != "instance" && label != "job" && !strings.Contains(series, label+`="`) {
					t.Errorf("the metric %s has no label %s, which this query uses: %s", s[1], label, query)
				}
			}
		}
	}
}
