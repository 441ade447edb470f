package simulated_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestAFollowerNamesTheMachineThatIsOff(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newSimulatedNode(t)
		attic := n.addFollower("NODE_NAME=attic")
		n.env = append(n.env, "NODE_NAME=nas")
		n.restartAs(0)
		n.wait(joinTime)
		token, _ := n.logIn(0)
		attic.call(token, "GET", "/api/files", nil, nil)
		wantName := func() {
			t.Helper()
			for path, login := range map[string]string{"/api/files": token, "/api/auth/me": "", "/api/auth/bot/info": ""} {
				status, body := attic.request(login, "GET", path, nil)
				check.Equal(t, status, 503)
				proctest.WantText(t, string(body), `"no_leader"`, "The machine nas has the library, but is off or out of reach.")
			}
		}

		n.stop()
		n.wait(time.Minute)
		wantName()
		n.wait(11 * time.Minute) // gossip has forgotten the machine
		wantName()
		attic.restartAs(0)
		n.wait(time.Minute)
		wantName()

		n.start()
		n.wait(time.Minute)
		attic.call(token, "GET", "/api/files", nil, nil)
	})
}
