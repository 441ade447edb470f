package main

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestPersonJoinsAndIsRemoved lets a stranger ask the bot for access. The administrator allows the
// person in the chat, and the person plays a film at a follower. After a removal with /people, the
// follower ends the film and refuses the person's ticket. The first administrator has never written
// to the bot, so the bot cannot ask that one. When the operator adds the person to AUTH_USERS, the
// stored request is deleted.
func TestPersonJoinsAndIsRemoved(t *testing.T) {
	t.Parallel()
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	settings := []string{"CLUSTER_SECRET=" + testClusterSecret, "CLUSTER_BIND=" + seed, "CLUSTER_ADVERTISE=127.0.0.1", "ADMIN_USERS=1,777000001"}
	f := newFixtureUnder(t, ":", append(settings, "AUTH_USERS=1,777000001"), "--bots=2")
	f.seed = seed
	_, follower := f.joinNode(fmt.Sprintf("127.0.0.2:%d", freeport.For(t)))
	carol := f.allowStranger("Carol")
	ticket := follower + carol.ticketPath(carol.sendSynthetic(1, 200_000_000, 0)) // the film is larger than what the node and the client can hold in memory
	film := openURL(t, ticket)
	if _, err := io.CopyN(io.Discard, film.Body, 1<<20); err != nil || film.StatusCode != http.StatusOK {
		t.Fatalf("the follower does not play the film of the allowed person: HTTP status %d, %v", film.StatusCode, err)
	}

	f.sayToBot("/people")
	f.pressButton("1. allowed: Carol", "1. Carol")
	f.pressButton("Remove ends", "Remove")
	carol.waitForBot("you may not use this library")
	if len(f.statusNodes(follower)) == 0 { // for this request the follower updates its list of people at once, so the test need not wait for 20 s
		t.Fatal("the follower does not report its status")
	}
	if n, err := io.Copy(io.Discard, film.Body); err == nil {
		t.Errorf("the film of the removed person continued for %d bytes to its end", n)
	}
	if status := openURL(t, ticket).StatusCode; status != http.StatusForbidden {
		t.Errorf("the follower answers the ticket of the removed person with HTTP status %d, want 403", status)
	}

	f.node.kill()
	f.start(append(settings, fmt.Sprint("AUTH_USERS=1,777000001,", carol.user))...)
	f.sayToBot("/people")
	f.waitForBot("Nobody has asked to join")
}

// allowStranger lets a new Telegram user send /start, and lets the fixture's user allow this person.
// It returns a fixture in which the new person is logged in.
func (f *fixture) allowStranger(name string) *fixture {
	f.t.Helper()
	var user struct{ ID int64 }
	if err := f.control.do(f.t.Context(), http.MethodPost, "/users", map[string]any{"first_name": name}, &user); err != nil {
		f.t.Fatal(err)
	}
	person := *f
	person.user = user.ID
	person.sayToBot("/start")
	person.waitForBot("passed on your request")
	f.pressButton(name+" wants to join", "Allow")
	person.waitForBot("You may now use this library")
	if err := person.login(f.t.Context()); err != nil {
		f.t.Fatal(err)
	}
	return &person
}

func (f *fixture) callChat(method, path string, in, out any) {
	f.t.Helper()
	if err := f.control.do(f.t.Context(), method, fmt.Sprintf("/users/%d/chats/%d%s", f.user, f.bot, path), in, out); err != nil {
		f.t.Fatal(err)
	}
}

func (f *fixture) sayToBot(text string) {
	f.t.Helper()
	f.callChat(http.MethodPost, "/messages", map[string]any{"text": text}, nil)
}

// waitForBot waits until the user's chat has a message that contains text, and returns its id.
func (f *fixture) waitForBot(text string) (id int64) {
	f.t.Helper()
	var chat struct {
		Messages []chatMessage
		Rev      int64
	}
	wait.Until(f.t, "the bot says: "+text, func() bool {
		f.callChat(http.MethodGet, fmt.Sprintf("?after_rev=%d&wait=5s", chat.Rev), nil, &chat)
		for _, m := range chat.Messages {
			if strings.Contains(m.Text, text) {
				id = m.ID
			}
		}
		return id != 0
	})
	return id
}

// pressButton waits for a message of the bot that contains text, and presses one of its buttons.
func (f *fixture) pressButton(text, button string) {
	f.t.Helper()
	f.callChat(http.MethodPost, "/press", map[string]any{"message_id": f.waitForBot(text), "text": button}, nil)
}

// ticketPath returns a path with a ticket at which every node plays a file of the user.
func (f *fixture) ticketPath(id string) string {
	f.t.Helper()
	var out struct{ Ticket string }
	if err := f.api(f.t.Context(), http.MethodPost, "/api/files/"+id+"/ticket", nil, &out); err != nil {
		f.t.Fatal(err)
	}
	return "/api/stream/" + id + "?ticket=" + out.Ticket
}

// openURL sends a GET request. The response's body is closed at the end of the test.
func openURL(t *testing.T, url string) *http.Response {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = res.Body.Close() })
	return res
}
