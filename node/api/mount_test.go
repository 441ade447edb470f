package api_test

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

// otherProtocol mounts routes that list with PROPFIND, write with GET, and have a file's ID in the query or the body.
// They check no access themselves.
func otherProtocol(o *apitest.Options) {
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

func TestMountedRoutesGetTheRulesOfAccess(t *testing.T) {
	srv := newTestServer(t, otherProtocol)
	token := srv.Login(srv.Ada).AccessToken
	own, other := srv.Add(srv.Ada, teleplay.File{Name: "Own.mp4", Size: 100}), srv.Add(srv.Ada, teleplay.File{Name: "Other.mp4", Size: 5})
	bobs := srv.Add(srv.Bob, teleplay.File{Name: "Private.mp4", Size: 5})
	player := apitest.BasicAuth(apitest.Decode[struct{ Password string }](t, srv.WantStatus(201,
		apitest.Call{Method: "POST", Path: "/api/auth/app-passwords", Body: map[string]any{"name": "Kodi", "scope": "watch"}, Token: token})).Password)
	ticket := "&ticket=" + srv.Ticket(token, own.ID, "play").Ticket
	play := func(f teleplay.File) string { return "/other/play?item=" + apitest.Itoa(f.ID) }
	for _, node := range []*apitest.Server{srv, srv.FollowerOverNetwork(otherProtocol)} {
		if list := node.WantRaw(200, apitest.Call{Method: "PROPFIND", Path: "/other/list", Header: player}); string(list) != "Other.mp4\nOwn.mp4\n" {
			t.Errorf("the list is %q, want only Ada's files", list)
		}
		if problem := node.WantRaw(401, apitest.Call{Method: "PROPFIND", Path: "/other/list?" + ticket}); string(problem) != "<error>Log in first." {
			t.Errorf("the error is %q, want the format of the route", problem)
		}
		for _, c := range []apitest.Call{{Path: play(own), Header: player}, {Path: play(own), Token: token}} {
			if c.Method = "GET"; !bytes.Equal(node.WantRaw(200, c), apitest.FileBytes(own.Message, 0, 100)) {
				t.Errorf("%s sends wrong bytes", c.Path)
			}
		}
		for _, f := range []teleplay.File{own, other} {
			if got := node.WantRaw(200, apitest.Call{Method: "POST", Path: "/other/play", Body: apitest.Itoa(f.ID), Token: token}); len(got) != int(f.Size) {
				t.Errorf("the request for %s in the body got %d bytes, want %d", f.Name, len(got), f.Size)
			}
		}
		node.WantRaw(401, apitest.Call{Method: "GET", Path: "/other/look?item=" + apitest.Itoa(own.ID) + ticket})
		// a grant would have status 204
		node.WantRaw(200, apitest.Call{Method: "GET", Path: "/other/look?item=" + apitest.Itoa(own.ID), Token: token, Header: http.Header{"Tp-Grant": {"x"}}})
		node.WantRaw(404, apitest.Call{Method: "GET", Path: play(bobs), Header: player})
		node.WantRaw(401, apitest.Call{Method: "GET", Path: play(other) + ticket})
		node.WantRaw(401, apitest.Call{Method: "GET", Path: "/other/new-folder", Header: player})
		node.WantRaw(404, apitest.Call{Method: "GET", Path: "/Other/unknown", Header: player})
		// another website may have sent it
		node.WantRaw(403, apitest.Call{Method: "GET", Path: "/other/new-folder", Header: http.Header{"Cookie": {"tp=" + token}}})
	}
	srv.WantRaw(200, apitest.Call{Method: "GET", Path: "/other/new-folder", Token: token})
}

// When the leader's response is lost, the effect of a route decides whether a follower asks again.
func TestOnlyReadingRoutesAreRepeated(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	var sent []string
	follower := srv.AnotherNode(otherProtocol, func(o *apitest.Options) {
		o.Catalog, o.Peers = nil, &api.Peers{
			Leader: func() (string, bool) { return "leader", true },
			Call:   srv.CallLeader,
			Forward: func(_ context.Context, _, _ string, req *fasthttp.Request, _ *fasthttp.Response) error {
				if sent = append(sent, string(req.Header.Method())+string(req.Header.Peek("Tp-Writes"))); len(sent) == 2 {
					return nil
				}
				return teleplay.Fail(teleplay.ErrUnavailable, "unanswered", "No response.")
			},
		}
	})
	follower.WantRaw(200, apitest.Call{Method: "PROPFIND", Path: "/other/list", Token: token})
	follower.WantRaw(503, apitest.Call{Method: "GET", Path: "/other/new-folder", Token: token})
	check.OK(t, follower.Stop())
	if got := strings.Join(sent, " "); got != "PROPFIND PROPFIND GET1" {
		t.Errorf("the follower has sent %q, want the list twice, and the change once and marked", got)
	}
}
