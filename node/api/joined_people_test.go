package api_test

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api"
)

// onlyAda puts only Ada into AUTH_USERS. So Bob needs the permission of an administrator.
func onlyAda(o *options) { o.AuthUsers = []int64{700000001} }

// decideAboutBob stores a join request of Bob if he has none, and gives it the state to.
func (srv *testServer) decideAboutBob(to teleplay.JoinState) {
	srv.t.Helper()
	ctx := srv.t.Context()
	must(srv.t, srv.db.AddJoinRequest(ctx, teleplay.Update{From: teleplay.Person{ID: srv.bob.TelegramID}, Message: 9000}, nil))
	all, err := srv.db.JoinRequests(ctx)
	must(srv.t, err)
	_, _, err = srv.db.DecideJoinRequest(ctx, teleplay.JoinDecision{Request: all[0].ID, From: all[0].State, To: to})
	must(srv.t, err)
}

// refreshLists makes the node update its access lists now.
func (srv *testServer) refreshLists() {
	srv.t.Helper()
	must(srv.t, api.RefreshAccessLists(srv.t.Context(), srv.api))
}

// bobsFilm adds a file to Bob's library and returns a request for it with a ticket.
func (srv *testServer) bobsFilm(size int64) call {
	srv.t.Helper()
	f := srv.add(srv.bob, teleplay.File{Size: size})
	return call{method: "GET", path: fmt.Sprintf("/api/stream/%d?ticket=%s", f.ID, srv.ticket(srv.login(srv.bob).AccessToken, f.ID, "").Ticket)}
}

// A person's login, ticket, app password and public link work only while the person's request is
// allowed, and again after a removal was undone. With an empty AUTH_USERS they always work.
func TestAllowedPersonHasAccess(t *testing.T) {
	open := newTestServer(t)
	token, f := open.login(open.bob).AccessToken, open.add(open.bob, teleplay.File{Size: 10})
	password := decode[struct{ Password string }](t, open.wantStatus(201, call{method: "POST", path: "/api/auth/app-passwords", body: map[string]any{"name": "Kodi"}, token: token})).Password
	_, link := open.addLink(token, map[string]any{"file_id": f.ID})
	ways := []struct {
		call
		refusal int
	}{
		{call{method: "GET", path: "/api/files", token: token}, 403},
		{open.bobsFilm(10), 403},
		{call{method: "GET", path: fmt.Sprintf("/api/files/%d/playlist.m3u8", f.ID), header: basicAuth(password)}, 403},
		{call{method: "GET", path: link}, 404},
	}
	srv := open.anotherNode(onlyAda)
	for _, state := range []teleplay.JoinState{teleplay.JoinWaiting, teleplay.JoinAllowed, teleplay.JoinRefused, teleplay.JoinAllowed} {
		srv.decideAboutBob(state)
		srv.refreshLists()
		open.refreshLists()
		for _, way := range ways {
			if open.wantStatus(200, way.call); state == teleplay.JoinAllowed {
				srv.wantStatus(200, way.call)
			} else {
				srv.wantStatus(way.refusal, way.call)
			}
		}
	}
	if srv.login(srv.bob).User.Admin {
		t.Error("a person whom an administrator has allowed is an administrator too")
	}
}

// unannouncedLibrary announces no commit, so a node does not read its access lists again by itself.
type unannouncedLibrary struct{ api.Library }

func (unannouncedLibrary) Changed() <-chan struct{} { return nil }

func TestLoginRightAfterThePermission(t *testing.T) {
	srv := newTestServer(t, onlyAda, func(o *options) { o.Catalog = unannouncedLibrary{o.Catalog} })
	srv.login(srv.ada) // the node has started
	srv.decideAboutBob(teleplay.JoinAllowed)
	srv.wantStatus(200, call{method: "GET", path: "/api/files", token: srv.login(srv.bob).AccessToken})
}

// A follower plays the film of a person who was allowed a moment ago. A removal ends the person's
// streams: at the leader with the commit, and at the follower when it next updates its lists.
func TestRemovedPersonLosesStreams(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t, onlyAda)
	follower := srv.anotherNode(onlyAda, func(o *options) { o.Catalog, o.Peers = nil, connectToLeader(t, srv.api) })
	follower.wantStatus(200, call{method: "GET", path: "/ready"}) // the follower has read its lists before Bob is allowed
	srv.decideAboutBob(teleplay.JoinAllowed)
	srv.refreshLists()
	film := srv.bobsFilm(64 << 20) // larger than the buffers between a node and the client
	var streams []response
	for _, node := range []*testServer{srv, follower} {
		a := node.raw(film)
		t.Cleanup(func() { _ = a.Body.Close() })
		if a.StatusCode != 200 {
			t.Fatalf("the stream of the allowed person does not start: status %d", a.StatusCode)
		}
		streams = append(streams, a)
	}
	events := srv.openEvents(srv.login(srv.bob).AccessToken, "")
	srv.decideAboutBob(teleplay.JoinRefused)
	events.untilEnd() // the leader ends the event stream by itself
	follower.refreshLists()
	for i, a := range streams {
		if n, err := io.Copy(io.Discard, a.Body); err == nil {
			t.Errorf("stream %d of the removed person continued for %d bytes to its end", i, n)
		}
	}
	follower.wantError(403, "forbidden", film)
}

// A node that starts while no node leads knows the allowed people from its file, also after a
// change of JWT_SECRET. It does not accept a removed person, nor a changed file.
func TestAllowedPeopleWithoutLeader(t *testing.T) {
	dir := t.TempDir()
	first, second := []byte("a secret of at least thirty-two bytes"), []byte("another secret of at least 32 bytes")
	srv := newTestServer(t)
	film := srv.anotherNode(func(o *options) { o.JWTSecret = second }).bobsFilm(10)
	start := func(peers *api.Peers, secret []byte) *testServer {
		node := srv.anotherNode(onlyAda, func(o *options) {
			o.Catalog, o.Peers, o.EndedSessionsFile = nil, peers, filepath.Join(dir, "ended")
			o.JWTSecret = secret
		})
		api.ShortenWaits(node.api)
		return node
	}
	follow := func(state teleplay.JoinState) {
		srv.decideAboutBob(state)
		node := start(&api.Peers{Leader: func() (string, bool) { return "leader", true }, Call: srv.callLeader}, first)
		node.wantStatus(200, call{method: "GET", path: "/ready"})
		node.api.ChangeOptions(api.SharedOptions{JWTSecret: second, JWTSecretPrevious: first, WebBase: "http://films.test"})
		node.refreshLists()
		must(t, node.stop())
	}
	follow(teleplay.JoinRefused)
	start(nil, second).wantError(503, "no_leader", film)
	follow(teleplay.JoinAllowed)
	start(nil, second).wantStatus(200, film)

	file := filepath.Join(dir, "people")
	b, err := os.ReadFile(file)
	must(t, err)
	if strings.Contains(string(b), fmt.Sprint(srv.bob.TelegramID)) {
		t.Error("the file with the allowed people has a Telegram ID as plain text, want an encrypted list")
	}
	b[len(b)-1] ^= 1
	must(t, os.WriteFile(file, b, 0o600))
	start(nil, second).wantError(503, "no_leader", film)
}

// A slow read of the list of allowed people does not undo a removal that a later read has found.
func TestOlderListOfPeopleIsIgnored(t *testing.T) {
	srv := newTestServer(t)
	film := srv.bobsFilm(10)
	node := srv.anotherNode(onlyAda, func(o *options) {
		o.Catalog, o.Peers = nil, connectToLeader(t, srv.anotherNode(onlyAda).api)
	})
	node.wantError(403, "forbidden", film)
	must(t, api.UpdateJoinedPeople(node.api, t.Context(), func(context.Context) ([]int64, error) {
		node.refreshLists()
		return []int64{srv.bob.TelegramID}, nil
	}))
	node.wantError(403, "forbidden", film)
}

// The call "people" has a fixed form, and a leader with an older version does not know it.
func TestCallForPeople(t *testing.T) {
	srv := newTestServer(t)
	for state, want := range map[teleplay.JoinState]string{teleplay.JoinRefused: "[]", teleplay.JoinAllowed: "[700000002]"} {
		srv.decideAboutBob(state)
		if b, err := srv.api.JoinedPeople(t.Context()); err != nil || string(b) != want {
			t.Errorf("the leader answers %s (error %v), want %s", b, err, want)
		}
	}
	srv.anotherNode(func(o *options) {
		o.Catalog, o.Peers = nil, &api.Peers{
			Leader: func() (string, bool) { return "leader", true },
			Call: func(ctx context.Context, node, name string, body []byte) ([]byte, error) {
				if name != "ended" {
					return nil, teleplay.ErrNotFound
				}
				return srv.callLeader(ctx, node, name, body)
			},
		}
	}).refreshLists()
}
