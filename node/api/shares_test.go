package api_test

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// shareWithBob creates a folder of Ada that Bob may view, and returns its ID.
func (srv *testServer) shareWithBob() int32 {
	srv.t.Helper()
	folder := srv.newObject(srv.ada, "folder")
	must(srv.t, srv.db.SetShares(srv.t.Context(), srv.ada.ID, folder, []teleplay.Share{{Member: srv.bob.ID}}))
	return folder
}

func TestSetShares(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	ada, bob, folder := srv.login(srv.ada).AccessToken, srv.login(srv.bob).AccessToken, srv.newObject(srv.ada, "folder")
	path, shares := fmt.Sprintf("/api/folders/%d/shares", folder), fmt.Sprintf(`[{"user_id":null,"can_add":false},{"user_id":%d,"can_add":true}]`, srv.bob.ID)
	for _, bad := range []string{`{}`, `{"shares":[{"can_add":true}]}`, `{"shares":[{"user_id":0}]}`, `{"shares":[{"user_id":"1"}]}`, `{"shares":[{"user_id":77}]}`, `{"shares":[null]}`} {
		srv.wantError(422, "invalid", call{method: "PUT", path: path, token: ada, body: bad})
	}
	events := srv.openEvents(bob, "")
	for _, c := range []call{{method: "PUT", path: path, token: ada, body: `{"shares":` + shares + `}`}, {method: "GET", path: path, token: ada}} {
		if got := string(srv.wantStatus(200, c).body); got != shares {
			t.Errorf("%s returns the shares %s, want %s", c.method, got, shares)
		}
	}
	e := events.next()
	if e.name == "" { // the first event only has the revision
		e = events.next()
	}
	if e.name != "folder" || !strings.Contains(e.data, `"access":"add","owner_name":"Ada","shared":true`) {
		t.Errorf("the new member gets the event %+v, want the shared folder", e)
	}
	srv.wantStatus(200, call{method: "DELETE", path: fmt.Sprintf("/api/folders/%d", folder), token: bob})
	if trash := srv.wantStatus(200, call{method: "GET", path: "/api/trash", token: bob}).body; !strings.Contains(string(trash), `"owner_name":"Ada"`) {
		t.Errorf("the member's trash does not list the folder that he has left: %s", trash)
	}
	srv.wantStatus(200, call{method: "GET", path: fmt.Sprintf("/api/folders/%d", folder), token: ada})
}

func TestPeopleAreThoseWhoAreAllowed(t *testing.T) {
	srv := newTestServer(t, onlyAda)
	for state, want := range map[teleplay.JoinState]string{teleplay.JoinAllowed: fmt.Sprintf(`[{"id":%d,"name":"Bob"}]`, srv.bob.ID), teleplay.JoinRefused: `[]`} {
		srv.decideAboutBob(state)
		srv.refreshLists()
		if got := string(srv.wantStatus(200, call{method: "GET", path: "/api/people", token: srv.login(srv.ada).AccessToken}).body); got != want {
			t.Errorf("while Bob is %s, the people are %s, want %s", state, got, want)
		}
	}
}

// The end of a share closes its open streams and ends its tickets on the leader and on a follower. Streams
// of other shares continue.
func TestEndedShareEndsStreams(t *testing.T) {
	srv := newTestServer(t)
	follower := srv.anotherNode(func(o *options) { o.Catalog, o.Peers = nil, connectToLeader(t, srv.api) })
	follower.wantStatus(200, call{method: "GET", path: "/ready"})
	token, ends, stays := srv.login(srv.bob).AccessToken, srv.shareWithBob(), srv.shareWithBob()
	ways := func(folder int32) []call {
		f := srv.add(srv.ada, teleplay.File{Folder: folder, Size: 24 << 20}) // larger than the buffers between a node and the client
		path := fmt.Sprintf("/api/stream/%d", f.ID)
		return []call{{method: "GET", path: path + "?ticket=" + srv.ticket(token, f.ID, "").Ticket}, {method: "GET", path: path, token: token}}
	}
	open := func(node *testServer, c call) io.Reader {
		a := node.raw(c)
		t.Cleanup(func() { _ = a.Body.Close() })
		if a.StatusCode != 200 {
			t.Fatalf("the member's stream does not start: status %d", a.StatusCode)
		}
		return a.Body
	}
	ended, other := ways(ends), open(follower, ways(stays)[0])
	streams := []io.Reader{open(srv, ended[0]), open(srv, ended[1]), open(follower, ended[0]), open(follower, ended[1])}
	must(t, srv.db.SetShares(t.Context(), srv.ada.ID, ends, nil))
	must(t, srv.db.SetShares(t.Context(), srv.ada.ID, stays, []teleplay.Share{{}, {Member: srv.bob.ID, CanAdd: true}}))
	srv.refreshLists()
	follower.refreshLists()
	for i, stream := range streams {
		if n, err := io.Copy(io.Discard, stream); err == nil {
			t.Errorf("stream %d of the ended share continued for %d bytes to its end", i, n)
		}
	}
	for _, c := range ended {
		srv.wantError(404, "not_found", c)
		follower.wantError(404, "not_found", c)
	}
	if _, err := io.Copy(io.Discard, other); err != nil {
		t.Errorf("the stream of the share that stays has ended: %v", err)
	}
}

func TestLeaderRefusesTicketOfFileThatLeftItsShare(t *testing.T) {
	srv := newTestServer(t)
	f := srv.add(srv.ada, teleplay.File{Folder: srv.shareWithBob(), Size: 10})
	c := call{method: "GET", path: fmt.Sprintf("/api/stream/%d?ticket=%s", f.ID, srv.ticket(srv.login(srv.bob).AccessToken, f.ID, "").Ticket)}
	srv.wantStatus(200, c)
	srv.wantStatus(401, call{method: "GET", path: strings.Replace(c.path, "tpt2.", "tpt1.", 1)}) // a node of the first release must not accept it either
	_, err := srv.db.ChangeFile(t.Context(), srv.ada.ID, f.ID, teleplay.FileChange{Folder: new(int32)})
	must(t, err)
	srv.wantError(404, "not_found", c)
}
