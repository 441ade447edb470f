package api_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/node/api"
)

// otherProtocol mounts routes that list with PROPFIND, write with GET, and have a file's ID in the query or the body.
// They check no access themselves.
func otherProtocol(o *options) {
	play := func(ctx context.Context, c api.Call) error {
		id, _ := strconv.ParseInt(string(c.QueryArgs().Peek("item"))+string(c.PostBody()), 10, 32)
		return c.ServeFile(ctx, int32(id), false)
	}
	list := func(ctx context.Context, c api.Call) error {
		list, err := c.View.Files(ctx, teleplay.FileQuery{PerPage: 10})
		for _, f := range list.Files {
			fmt.Fprintln(c, f.Name)
		}
		return err
	}
	addFolder := func(ctx context.Context, c api.Call) error {
		_, err := c.Editor.AddFolder(ctx, "New", 0)
		return err
	}
	o.Protocols = []api.Protocol{{
		Prefix: "/other", WriteError: func(c api.Call, detail string) { c.SetBodyString("<error>" + detail) },
		Mounts: []api.Mount{
			{Method: "PROPFIND", Path: "/list", Effect: api.Reads, Handle: list},
			{Method: "GET", Path: "/new-folder", Effect: api.Writes, Handle: addFolder},
			{Method: "GET", Path: "/play", Effect: api.Streams, Handle: play},
			{Method: "POST", Path: "/play", Effect: api.Streams, Handle: play},
			{Method: "GET", Path: "/look", Effect: api.Reads, Handle: play},
		},
	}}
}

// wantRaw does what wantStatus does for a route that openapi.json does not describe, and returns the body.
func (srv *testServer) wantRaw(status int, c call) []byte {
	srv.t.Helper()
	a := srv.raw(c)
	defer a.Body.Close()
	body, err := io.ReadAll(a.Body)
	if err != nil || a.StatusCode != status {
		srv.t.Fatalf("%s %s: got status %d and error %v, want status %d: %s", c.method, c.path, a.StatusCode, err, status, body)
	}
	return body
}

func TestMountedRoutesGetTheRulesOfAccess(t *testing.T) {
	srv := newTestServer(t, otherProtocol)
	token := srv.login(srv.ada).AccessToken
	own, other := srv.add(srv.ada, teleplay.File{Name: "Own.mp4", Size: 100}), srv.add(srv.ada, teleplay.File{Name: "Other.mp4", Size: 5})
	bobs := srv.add(srv.bob, teleplay.File{Name: "Private.mp4", Size: 5})
	player := basicAuth(decode[struct{ Password string }](t, srv.wantStatus(201, call{method: "POST", path: "/api/auth/app-passwords", body: map[string]any{"name": "Kodi", "scope": "watch"}, token: token})).Password)
	ticket := "&ticket=" + srv.ticket(token, own.ID, "play").Ticket
	play := func(f teleplay.File) string { return "/other/play?item=" + itoa(f.ID) }
	for _, node := range []*testServer{srv, srv.followerOverNetwork(otherProtocol)} {
		if list := node.wantRaw(200, call{method: "PROPFIND", path: "/other/list", header: player}); string(list) != "Other.mp4\nOwn.mp4\n" {
			t.Errorf("the list is %q, want only Ada's files", list)
		}
		if problem := node.wantRaw(401, call{method: "PROPFIND", path: "/other/list?" + ticket}); string(problem) != "<error>Log in first." {
			t.Errorf("the error is %q, want the format of the route", problem)
		}
		for _, c := range []call{{path: play(own), header: player}, {path: play(own), token: token}} {
			if c.method = "GET"; !bytes.Equal(node.wantRaw(200, c), fileBytes(own.Message, 0, 100)) {
				t.Errorf("%s sends wrong bytes", c.path)
			}
		}
		for _, f := range []teleplay.File{own, other} {
			if got := node.wantRaw(200, call{method: "POST", path: "/other/play", body: itoa(f.ID), token: token}); len(got) != int(f.Size) {
				t.Errorf("the request for %s in the body got %d bytes, want %d", f.Name, len(got), f.Size)
			}
		}
		node.wantRaw(401, call{method: "GET", path: "/other/look?item=" + itoa(own.ID) + ticket})
		node.wantRaw(200, call{method: "GET", path: "/other/look?item=" + itoa(own.ID), token: token, header: http.Header{"Tp-Grant": {"x"}}}) // a grant would have status 204
		node.wantRaw(404, call{method: "GET", path: play(bobs), header: player})
		node.wantRaw(401, call{method: "GET", path: play(other) + ticket})
		node.wantRaw(401, call{method: "GET", path: "/other/new-folder", header: player})
		node.wantRaw(404, call{method: "GET", path: "/Other/unknown", header: player})
		node.wantRaw(403, call{method: "GET", path: "/other/new-folder", header: http.Header{"Cookie": {"tp=" + token}}}) // another website may have sent it
	}
	srv.wantRaw(200, call{method: "GET", path: "/other/new-folder", token: token})
}

// When the leader's response is lost, the effect of a route decides whether a follower asks again.
func TestOnlyReadingRoutesAreRepeated(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	var sent []string
	follower := srv.anotherNode(otherProtocol, func(o *options) {
		o.Catalog, o.Peers = nil, &api.Peers{
			Leader: func() (string, bool) { return "leader", true },
			Call:   srv.callLeader,
			Forward: func(_ context.Context, _, _ string, req *fasthttp.Request, _ *fasthttp.Response) error {
				if sent = append(sent, string(req.Header.Method())+string(req.Header.Peek("Tp-Writes"))); len(sent) == 2 {
					return nil
				}
				return teleplay.Fail(teleplay.ErrUnavailable, "unanswered", "No response.")
			},
		}
	})
	follower.wantRaw(200, call{method: "PROPFIND", path: "/other/list", token: token})
	follower.wantRaw(503, call{method: "GET", path: "/other/new-folder", token: token})
	must(t, follower.stop())
	if got := strings.Join(sent, " "); got != "PROPFIND PROPFIND GET1" {
		t.Errorf("the follower has sent %q, want the list twice, and the change once and marked", got)
	}
}
