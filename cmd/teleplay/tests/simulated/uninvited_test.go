package simulated_test

import (
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestARemovedMachineNeedsAnInvitationUntilTheSecretChanges(t *testing.T) {
	inTwoHouses(t, func(h *twoHouses) {
		check.Equal(h.t, h.removeSecondNode(h.token, 0).State, machines.Done)
		h.cabin.stop()
		for range 2 { // the leader remembers it after a restart
			h.cabin.data = h.t.TempDir()
			h.must(h.cabin.tryStart(time.Minute))
			h.wantOnlyTheLeader()
			h.cabin.stop()
			check.Error(h.t, h.cabin.tryStart(time.Second), teleplay.ErrConflict, "removed")
			h.stop()
			h.start()
		}

		secret := "CLUSTER_SECRET=" + strings.Repeat("new", 12)
		h.stop()
		h.env, h.cabin.env, h.cabin.data = append(h.env, secret), append(h.cabin.env, secret), h.t.TempDir()
		h.start()
		h.cabin.start()
		h.wait(time.Minute)
		status, _ := h.cabin.request(h.token, "GET", "/api/files", nil)
		check.Equal(h.t, status, 200)
	})
}

func TestARemovedMachineLeadsWhenTheLibraryIsRestoredThere(t *testing.T) {
	inTwoGenerations(t, func(g *twoGenerations) {
		token, _ := g.logIn(0)
		check.Equal(g.t, g.removeSecondNode(token, 0).State, machines.Done)
		g.follower.stop()
		g.backUpNow(token)
		g.stop()
		g.restoreOn(g.follower)
		g.must(g.follower.tryStart(time.Minute))
		g.wantTapeAt(g.follower, g.rescueOn(g.follower))
	})
}
