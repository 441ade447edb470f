package simulated_test

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

func TestReportHasAllNodesAndNeedsNoLeader(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newSimulatedNode(t)
		follower := n.addFollower("SITE=Lakeside")
		token, _ := n.logIn(0)
		n.wait(joinTime)
		report := func() string {
			_, body := follower.request(token, "GET", "/api/admin/report", nil)
			text := strings.Join(strings.Fields(string(body)), " ")
			if strings.Contains(text, "Lakeside") || strings.Contains(text, "127.0.0") {
				t.Errorf("the report has a site, a name or an address:\n%s", body)
			}
			return text
		}
		proctest.WantText(t, report(), "leader at site 2, alive", "Last calls of node 2", "main bot 2 messages.sendMessage chat")
		n.stop()
		n.wait(time.Minute)
		proctest.WantText(t, report(), "its calls are missing", "at site 2, gone", "node 1 fault leader")
	})
}
