package simulated_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// restartAs restarts the node with a protocol that is so much higher than this version's.
func (n *simulatedNode) restartAs(laterProtocol int) {
	n.stop()
	n.laterProtocol = laterProtocol
	n.start()
}

func TestNodesWithDifferentProtocolsNameTheMachineToUpgrade(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ first, second string }{{"nas", "attic"}, {"attic", "nas"}} {
		t.Run(c.first+" is upgraded first", func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				n := newSimulatedNode(t)
				attic := n.addFollower("NODE_NAME=attic")
				n.env = append(n.env, "NODE_NAME=nas")
				nodes := map[string]*simulatedNode{"nas": n, "attic": attic}
				n.restartAs(0)
				n.wait(joinTime)
				token, _ := n.logIn(0)
				n.send(0, 1000, 0)
				n.wait(5 * time.Second)
				var list struct{ Files []struct{ ID int32 } }
				attic.call(token, "GET", "/api/files", nil, &list)
				film, chat := fmt.Sprint("/api/stream/", list.Files[0].ID), n.botTexts(0)

				nodes[c.first].restartAs(1)
				n.wait(6 * time.Minute)
				for _, path := range []string{"/", "/api/files", film, "/ready"} {
					status, body := attic.request(token, "GET", path, nil)
					check.Equal(t, status, 503)
					proctest.WantText(t, string(body), fmt.Sprintf("upgrade TelePlay on the machine %s, because %s has", c.second, c.first))
				}
				attic.call("", "GET", "/health", nil, nil)
				n.call(token, "GET", film, nil, nil)
				alarm := fmt.Sprintf("Upgrade TelePlay on %s to the version of %s. Until then, attic serves nothing", c.second, c.first)
				var status struct{ Problems []struct{ Kind, Text string } }
				n.call(token, "GET", "/api/admin/status", nil, &status)
				if p := status.Problems; len(p) != 1 || p[0].Kind != "other_version" || !strings.HasPrefix(p[0].Text, alarm) {
					t.Errorf("the leader lists the problems %+v, want only %q", p, alarm)
				}
				check.Equal(t, strings.Count(strings.TrimPrefix(n.botTexts(0), chat), alarm), 1)

				nodes[c.second].restartAs(1)
				n.wait(6 * time.Minute)
				attic.call(token, "GET", film, nil, nil)
				n.call(token, "GET", "/api/admin/status", nil, &status)
				check.Equal(t, len(status.Problems), 0)
			})
		})
	}
}
