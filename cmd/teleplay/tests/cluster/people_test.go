package cluster_test

import (
	"fmt"
	"io"
	"net/http"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
)

// TestPersonJoinsAndIsRemoved lets a stranger ask the bot for access. The administrator allows the
// person in the chat, and the person plays a film at a follower. After a removal with /people, the
// follower ends the film and refuses the person's ticket. The first administrator has never written
// to the bot, so the bot cannot ask that one. When the operator adds the person to AUTH_USERS, the
// stored request is deleted.
func TestPersonJoinsAndIsRemoved(t *testing.T) {
	t.Parallel()
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	settings := proctest.ClusterSettings(seed, "ADMIN_USERS=1,777000001")
	f := proctest.NewFixtureUnder(t, ":", append(settings, "AUTH_USERS=1,777000001"), "--bots=2")
	f.Seed = seed
	_, follower := f.JoinNode(fmt.Sprintf("127.0.0.2:%d", freeport.For(t)))
	carol := f.AllowStranger("Carol")
	ticket := follower + carol.TicketPath(carol.SendSynthetic(1, 200_000_000, 0)) // the film is larger than what the node and the client can hold in memory
	film := proctest.OpenURL(t, ticket)
	if _, err := io.CopyN(io.Discard, film.Body, 1<<20); err != nil || film.StatusCode != http.StatusOK {
		t.Fatalf("the follower does not play the film of the allowed person: HTTP status %d, %v", film.StatusCode, err)
	}

	f.SayToBot("/people")
	f.PressButton("1. allowed: Carol", "1. Carol")
	f.PressButton("Remove ends", "Remove")
	carol.WaitForBot("you may not use this library")
	if len(f.StatusNodes(follower)) == 0 { // for this request the follower updates its list of people at once, so the test need not wait for 20 s
		t.Fatal("the follower does not report its status")
	}
	if n, err := io.Copy(io.Discard, film.Body); err == nil {
		t.Errorf("the film of the removed person continued for %d bytes to its end", n)
	}
	if status := proctest.OpenURL(t, ticket).StatusCode; status != http.StatusForbidden {
		t.Errorf("the follower answers the ticket of the removed person with HTTP status %d, want 403", status)
	}

	f.Node.Kill()
	f.Start(append(settings, fmt.Sprint("AUTH_USERS=1,777000001,", carol.User))...)
	f.SayToBot("/people")
	f.WaitForBot("Nobody has asked to join")
}
