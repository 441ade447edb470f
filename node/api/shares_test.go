package api_test

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestSetShares(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	ada, bob, folder := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Bob).AccessToken, srv.NewObject(srv.Ada, "folder")
	path, shares := fmt.Sprintf("/api/folders/%d/shares", folder), fmt.Sprintf(`[{"user_id":null,"can_add":false},{"user_id":%d,"can_add":true}]`, srv.Bob.ID)
	for _, bad := range []string{`{}`, `{"shares":[{"can_add":true}]}`, `{"shares":[{"user_id":0}]}`,
		`{"shares":[{"user_id":"1"}]}`, `{"shares":[{"user_id":77}]}`, `{"shares":[null]}`} {
		srv.WantError(422, "invalid", apitest.Call{Method: "PUT", Path: path, Token: ada, Body: bad})
	}
	events := openEvents(srv, bob, "")
	for _, c := range []apitest.Call{{Method: "PUT", Path: path, Token: ada, Body: `{"shares":` + shares + `}`}, {Method: "GET", Path: path, Token: ada}} {
		if got := string(srv.WantStatus(200, c).Bytes); got != shares {
			t.Errorf("%s returns the shares %s, want %s", c.Method, got, shares)
		}
	}
	e := events.next()
	if e.name == "" { // the first event only has the revision
		e = events.next()
	}
	if e.name != "folder" || !strings.Contains(e.data, `"access":"add","owner_name":"Ada","shared":true`) {
		t.Errorf("the new member gets the event %+v, want the shared folder", e)
	}
	srv.WantStatus(200, apitest.Call{Method: "DELETE", Path: fmt.Sprintf("/api/folders/%d", folder), Token: bob})
	if trash := srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/trash", Token: bob}).Bytes; !strings.Contains(string(trash), `"owner_name":"Ada"`) {
		t.Errorf("the member's trash does not list the folder that he has left: %s", trash)
	}
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/folders/%d", folder), Token: ada})
}

func TestPeopleAreThoseWhoAreAllowed(t *testing.T) {
	srv := newTestServer(t, apitest.OnlyAda)
	for state, want := range map[teleplay.JoinState]string{
		teleplay.JoinAllowed: fmt.Sprintf(`[{"id":%d,"name":"Bob"}]`, srv.Bob.ID), teleplay.JoinRefused: `[]`,
	} {
		decideAboutBob(srv, state)
		refreshLists(srv)
		if got := string(srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/people", Token: srv.Login(srv.Ada).AccessToken}).Bytes); got != want {
			t.Errorf("while Bob is %s, the people are %s, want %s", state, got, want)
		}
	}
}

// The end of a share closes its open streams and ends its tickets on the leader and on a follower. Streams
// of other shares continue.
func TestEndedShareEndsStreams(t *testing.T) {
	srv := newTestServer(t)
	follower := srv.AnotherNode(func(o *apitest.Options) { o.Catalog, o.Peers = nil, apitest.ConnectToLeader(t, srv.API) })
	follower.WantStatus(200, apitest.Call{Method: "GET", Path: "/ready"})
	token, ends, stays := srv.Login(srv.Bob).AccessToken, srv.ShareWithBob(), srv.ShareWithBob()
	ways := func(folder int32) []apitest.Call {
		f := srv.Add(srv.Ada, teleplay.File{Folder: folder, Size: 24 << 20}) // larger than the buffers between a node and the client
		path := fmt.Sprintf("/api/stream/%d", f.ID)
		return []apitest.Call{{Method: "GET", Path: path + "?ticket=" + srv.Ticket(token, f.ID, "").Ticket}, {Method: "GET", Path: path, Token: token}}
	}
	open := func(node *apitest.Server, c apitest.Call) io.Reader {
		a := node.Raw(c)
		t.Cleanup(func() { _ = a.Body.Close() })
		if a.StatusCode != 200 {
			t.Fatalf("the member's stream does not start: status %d", a.StatusCode)
		}
		return a.Body
	}
	ended, other := ways(ends), open(follower, ways(stays)[0])
	streams := []io.Reader{open(srv, ended[0]), open(srv, ended[1]), open(follower, ended[0]), open(follower, ended[1])}
	check.OK(t, srv.DB.SetShares(t.Context(), srv.Ada.ID, ends, nil))
	check.OK(t, srv.DB.SetShares(t.Context(), srv.Ada.ID, stays, []teleplay.Share{{}, {Member: srv.Bob.ID, CanAdd: true}}))
	refreshLists(srv)
	refreshLists(follower)
	for i, stream := range streams {
		if n, err := io.Copy(io.Discard, stream); err == nil {
			t.Errorf("stream %d of the ended share continued for %d bytes to its end", i, n)
		}
	}
	for _, c := range ended {
		srv.WantError(404, "not_found", c)
		follower.WantError(404, "not_found", c)
	}
	if _, err := io.Copy(io.Discard, other); err != nil {
		t.Errorf("the stream of the share that stays has ended: %v", err)
	}
}

func TestLeaderRefusesTicketOfFileThatLeftItsShare(t *testing.T) {
	srv := newTestServer(t)
	f := srv.Add(srv.Ada, teleplay.File{Folder: srv.ShareWithBob(), Size: 10})
	c := apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?ticket=%s", f.ID, srv.Ticket(srv.Login(srv.Bob).AccessToken, f.ID, "").Ticket)}
	srv.WantStatus(200, c)
	_, err := srv.DB.ChangeFile(t.Context(), srv.Ada.ID, f.ID, teleplay.FileChange{Folder: new(int32)})
	check.OK(t, err)
	srv.WantError(404, "not_found", c)
}
