package api_test

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node/api"
)

// decideAboutBob stores a join request of Bob if he has none, and gives it the state to.
func decideAboutBob(srv *apitest.Server, to teleplay.JoinState) {
	srv.T.Helper()
	ctx := srv.T.Context()
	check.OK(srv.T, srv.DB.AddJoinRequest(ctx, teleplay.Update{From: teleplay.Person{ID: srv.Bob.TelegramID}, Message: 9000}, nil))
	all, err := srv.DB.JoinRequests(ctx)
	check.OK(srv.T, err)
	_, _, err = srv.DB.DecideJoinRequest(ctx, teleplay.JoinDecision{Request: all[0].ID, From: all[0].State, To: to})
	check.OK(srv.T, err)
}

// refreshLists makes the node update its access lists now.
func refreshLists(srv *apitest.Server) {
	srv.T.Helper()
	check.OK(srv.T, api.RefreshAccessLists(srv.T.Context(), srv.API))
}

// bobsFilm adds a file to Bob's library and returns a request for it with a ticket.
func bobsFilm(srv *apitest.Server, size int64) apitest.Call {
	srv.T.Helper()
	f := srv.Add(srv.Bob, teleplay.File{Size: size})
	return apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?ticket=%s", f.ID, srv.Ticket(srv.Login(srv.Bob).AccessToken, f.ID, "").Ticket)}
}

// A person's login, ticket, app password and public link work only while the person's request is
// allowed, and again after a removal was undone. With AUTH_USERS=* they always work.
func TestAllowedPersonHasAccess(t *testing.T) {
	open := newTestServer(t)
	token, f := open.Login(open.Bob).AccessToken, open.Add(open.Bob, teleplay.File{Size: 10})
	password := apitest.Decode[struct{ Password string }](t,
		open.WantStatus(201, apitest.Call{Method: "POST", Path: "/api/auth/app-passwords", Body: map[string]any{"name": "Kodi"}, Token: token})).Password
	_, link := open.AddLink(token, map[string]any{"file_id": f.ID})
	ways := []struct {
		apitest.Call
		refusal int
	}{
		{apitest.Call{Method: "GET", Path: "/api/files", Token: token}, 403},
		{bobsFilm(open, 10), 403},
		{apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/files/%d/playlist.m3u8", f.ID), Header: apitest.BasicAuth(password)}, 403},
		{apitest.Call{Method: "GET", Path: link}, 404},
	}
	srv := open.AnotherNode(apitest.OnlyAda)
	for _, state := range []teleplay.JoinState{teleplay.JoinWaiting, teleplay.JoinAllowed, teleplay.JoinRefused, teleplay.JoinAllowed} {
		decideAboutBob(srv, state)
		refreshLists(srv)
		refreshLists(open)
		for _, way := range ways {
			if open.WantStatus(200, way.Call); state == teleplay.JoinAllowed {
				srv.WantStatus(200, way.Call)
			} else {
				srv.WantStatus(way.refusal, way.Call)
			}
		}
	}
	if srv.Login(srv.Bob).User.Admin {
		t.Error("a person whom an administrator has allowed is an administrator too")
	}
}

func TestLoginRightAfterThePermission(t *testing.T) {
	srv := newTestServer(t, apitest.OnlyAda)
	srv.Login(srv.Ada) // the node has started
	var held atomic.Bool
	dbtest.Before(t, srv.DB, "list join requests", func(ctx context.Context) error {
		if !held.Swap(true) { // the node no longer reads its access lists by itself
			<-ctx.Done()
		}
		return ctx.Err()
	})
	srv.DB.SignalChange()
	wait.Until(t, "the node reads its access lists", held.Load)
	decideAboutBob(srv, teleplay.JoinAllowed)
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/files", Token: srv.Login(srv.Bob).AccessToken})
}

// A follower plays the film of a person who was allowed a moment ago. A removal ends the person's
// streams: at the leader with the commit, and at the follower when it next updates its lists.
func TestRemovedPersonLosesStreams(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t, apitest.OnlyAda)
	follower := srv.AnotherNode(apitest.OnlyAda, func(o *apitest.Options) { o.Catalog, o.Peers = nil, apitest.ConnectToLeader(t, srv.API) })
	follower.WantStatus(200, apitest.Call{Method: "GET", Path: "/ready"}) // the follower has read its lists before Bob is allowed
	decideAboutBob(srv, teleplay.JoinAllowed)
	refreshLists(srv)
	film := bobsFilm(srv, 64<<20) // larger than the buffers between a node and the client
	var streams []apitest.Response
	for _, node := range []*apitest.Server{srv, follower} {
		a := node.Raw(film)
		t.Cleanup(func() { _ = a.Body.Close() })
		if a.StatusCode != 200 {
			t.Fatalf("the stream of the allowed person does not start: status %d", a.StatusCode)
		}
		streams = append(streams, a)
	}
	events := openEvents(srv, srv.Login(srv.Bob).AccessToken, "")
	decideAboutBob(srv, teleplay.JoinRefused)
	events.untilEnd() // the leader ends the event stream by itself
	refreshLists(follower)
	for i, a := range streams {
		if n, err := io.Copy(io.Discard, a.Body); err == nil {
			t.Errorf("stream %d of the removed person continued for %d bytes to its end", i, n)
		}
	}
	follower.WantError(403, "forbidden", film)
}

// A node that starts while no node leads knows the allowed people from its file, also after a
// change of JWT_SECRET. It does not accept a removed person, nor a changed file.
func TestAllowedPeopleWithoutLeader(t *testing.T) {
	dir := t.TempDir()
	first, second := []byte("a secret of at least thirty-two bytes"), []byte("another secret of at least 32 bytes")
	srv := newTestServer(t, apitest.OnlyAda)
	film := bobsFilm(srv.AnotherNode(func(o *apitest.Options) { o.JWTSecret = second }), 10)
	start := func(peers *api.Peers, secret []byte) *apitest.Server {
		node := srv.AnotherNode(apitest.OnlyAda, func(o *apitest.Options) {
			o.Catalog, o.Peers, o.EndedSessionsFile = nil, peers, filepath.Join(dir, "ended")
			o.JWTSecret = secret
		})
		api.ShortenWaits(node.API)
		return node
	}
	follow := func(state teleplay.JoinState) {
		decideAboutBob(srv, state)
		node := start(&api.Peers{Leader: func() (string, bool) { return "leader", true }, Call: srv.CallLeader}, first)
		node.WantStatus(200, apitest.Call{Method: "GET", Path: "/ready"})
		node.API.ChangeOptions(api.SharedOptions{
			JWTSecret: second, JWTSecretPrevious: first, WebBase: "http://films.test", AuthUsers: []int64{srv.Ada.TelegramID},
		})
		refreshLists(node)
		check.OK(t, node.Stop())
	}
	follow(teleplay.JoinRefused)
	start(nil, second).WantError(503, "no_leader", film)
	follow(teleplay.JoinAllowed)
	start(nil, second).WantStatus(200, film)

	file := filepath.Join(dir, "people")
	b, err := os.ReadFile(file)
	check.OK(t, err)
	if strings.Contains(string(b), fmt.Sprint(srv.Bob.TelegramID)) {
		t.Error("the file with the allowed people has a Telegram ID as plain text, want an encrypted list")
	}
	b[len(b)-1] ^= 1
	check.OK(t, os.WriteFile(file, b, 0o600))
	start(nil, second).WantError(503, "no_leader", film)
}

// A slow read of the list of allowed people does not undo a removal that a later read has found.
func TestOlderListOfPeopleIsIgnored(t *testing.T) {
	srv := newTestServer(t)
	film := bobsFilm(srv, 10)
	node := srv.AnotherNode(apitest.OnlyAda, func(o *apitest.Options) {
		o.Catalog, o.Peers = nil, apitest.ConnectToLeader(t, srv.AnotherNode(apitest.OnlyAda).API)
	})
	node.WantError(403, "forbidden", film)
	older := newTestServer(t)
	check.OK(t, older.Stop())
	decideAboutBob(older, teleplay.JoinAllowed)
	dbtest.After(t, older.DB, "list join requests", func(context.Context) error { refreshLists(node); return nil })
	check.OK(t, api.UpdateJoinedPeople(node.API, t.Context(), older.DB))
	node.WantError(403, "forbidden", film)
}

func TestCallForPeople(t *testing.T) {
	srv := newTestServer(t)
	for state, joined := range map[teleplay.JoinState]string{teleplay.JoinRefused: "null", teleplay.JoinAllowed: "[700000002]"} {
		want := `{"users":[-1],"admins":null,"joined":` + joined + `,"chosen":0}`
		decideAboutBob(srv, state)
		if b, err := srv.API.JoinedPeople(t.Context()); err != nil || string(b) != want {
			t.Errorf("the leader answers %s (error %v), want %s", b, err, want)
		}
	}
}
