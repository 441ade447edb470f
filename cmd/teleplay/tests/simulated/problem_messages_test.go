package simulated_test

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestTheBotTellsOfADeadNodeOnceAndOfItsReturn(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newSimulatedNode(t)
		attic := n.addFollower("NODE_NAME=attic")
		token, _ := n.logIn(0)
		chat := n.botTexts(0)
		want := func(message, inStatus string) {
			t.Helper()
			n.wait(6 * time.Minute)
			check.Equal(t, strings.TrimPrefix(n.botTexts(0), chat), message)
			chat += message
			_, status := n.request(token, "GET", "/api/admin/status", nil)
			proctest.WantText(t, string(status), `"problems":[`+inStatus)
		}
		n.wait(time.Minute)
		attic.stop()
		want("", `{"kind":"node_stopped","node":"attic"`)
		attic.start()
		n.wait(time.Minute)
		attic.crash()
		want("Problem on attic\nThe node does not answer. Check that it runs, and its VPN if it has one.\n", `{"kind":"node_silent","node":"attic"`)
		n.crash()
		n.start()
		want("", `{"kind":"node_missing"`)
		attic.start()
		want("Solved on attic\nThis is over: “The node does not answer.”\n", "]")
		check.Equal(t, n.botTexts(1), "")
	})
}
