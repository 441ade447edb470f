package operation_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
)

// TestClusterSecret checks that the command teleplay cluster secret prints a new secret each time,
// and that a node that joins the cluster needs only the printed settings.
func TestClusterSecret(t *testing.T) {
	seen := map[string]bool{}
	for bind, seed := range map[string]string{"0.0.0.0:7946": "192.168.1.20", "0.0.0.0:7000": "192.168.1.20:7000"} {
		code, out, errs := proctest.RunCommand(t, []string{"CLUSTER_ADVERTISE=192.168.1.20", "CLUSTER_BIND=" + bind}, "cluster", "secret")
		if code != 0 || !regexp.MustCompile(`^CLUSTER_SECRET=[0-9a-f]{64}\nCLUSTER_SEEDS=`+regexp.QuoteMeta(seed)+`\n$`).MatchString(out) || seen[out[:40]] {
			t.Fatalf("teleplay cluster secret has the exit code %d or prints wrong settings:\n%s", code, out)
		}
		seen[out[:40]] = true
		if strings.Contains(errs, "already") {
			t.Errorf("teleplay cluster secret says that a secret exists already: %s", errs)
		}
		if s, _, problems := config.Read(strings.Fields(out), t.TempDir()); len(problems) > 0 || !s.JoinsCluster() {
			t.Errorf("a node with only the printed settings has the problems %v", problems)
		}
	}
	if _, _, errs := proctest.RunCommand(t, []string{"CLUSTER_SECRET=" + proctest.ClusterSecret},
		"cluster", "secret"); !strings.Contains(errs, "has a CLUSTER_SECRET already") {
		t.Errorf("teleplay cluster secret does not say that CLUSTER_SECRET exists already: %s", errs)
	}
}
