package api_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/library"
)

// forgottenChoice checks a folder for the bot's files, and forgets it. So tests that call all routes in any order
// get their new files where they expect them.
type forgottenChoice struct{ library.BotFolders }

func (f forgottenChoice) Set(ctx context.Context, user, folder int32) error {
	if err := f.BotFolders.Set(ctx, user, folder); err != nil {
		return err
	}
	return f.BotFolders.Set(ctx, user, 0)
}

// askToJoin stores the request of a stranger, and returns its ID.
func (srv *testServer) askToJoin(name string) int32 {
	srv.t.Helper()
	srv.objects++
	p := teleplay.Person{ID: 900000000 + int64(srv.objects), FirstName: name}
	must(srv.t, srv.db.AddJoinRequest(srv.t.Context(), teleplay.Update{From: p, Message: 1 << 30}, nil))
	all, err := srv.db.JoinRequests(srv.t.Context())
	must(srv.t, err)
	return all[slices.IndexFunc(all, func(r teleplay.JoinRequest) bool { return r.Person == p })].ID
}

func (srv *testServer) wantBody(c call, want string) {
	srv.t.Helper()
	if got := string(srv.wantStatus(200, c).body); !strings.Contains(got, want) {
		srv.t.Errorf("%s %s: got %s, want %s in it", c.method, c.path, got, want)
	}
}

// An administrator allows a person with folders. The person then sends files to the bot into one of them.
func TestNewMemberStartsWithFolders(t *testing.T) {
	srv := newTestServer(t, func(o *options) {
		o.AuthUsers, o.BotFolders = []int64{700000001, 700000002}, o.BotFolders.(forgottenChoice).BotFolders
	})
	ada, bob := srv.login(srv.ada).AccessToken, srv.login(srv.bob).AccessToken
	films, photos, foreign := srv.newObject(srv.ada, "folder"), srv.newObject(srv.ada, "folder"), srv.newObject(srv.bob, "folder")
	request := "/api/admin/join-requests/" + itoa(srv.askToJoin("Carol\u202e"))
	type body = map[string]any
	answer := func(token string, b body) call { return call{method: "PUT", path: request, token: token, body: b} }
	waiting := call{method: "GET", path: "/api/admin/join-requests", token: ada}

	srv.wantStatus(404, answer(bob, body{"state": "allowed"}))
	srv.wantStatus(422, answer(ada, body{"state": "waiting"}))
	srv.wantStatus(422, answer(ada, body{"state": "allowed", "add_folder_ids": []int{0}}))
	srv.wantStatus(404, answer(ada, body{"state": "allowed", "view_folder_ids": []int32{films, foreign}}))
	srv.wantBody(waiting, `"name":"Carol","username":null`)

	srv.wantStatus(204, answer(ada, body{"state": "allowed", "view_folder_ids": []int32{photos}, "add_folder_ids": []int32{films}}))
	srv.wantStatus(409, answer(ada, body{"state": "refused"}))
	srv.wantBody(waiting, `[]`)
	srv.wantBody(call{method: "GET", path: "/api/people", token: bob}, "Carol")

	requests, err := srv.db.JoinRequests(t.Context())
	must(t, err)
	carol, err := srv.db.UserByTelegram(t.Context(), requests[0].Person.ID)
	must(t, err)
	token := srv.login(carol).AccessToken
	choose := func(b body) call { return call{method: "PUT", path: "/api/bot-folder", token: token, body: b} }
	chosen := call{method: "GET", path: "/api/bot-folder", token: token}
	srv.wantStatus(422, choose(body{}))
	srv.wantStatus(403, choose(body{"folder_id": photos}))
	srv.wantStatus(404, choose(body{"folder_id": foreign}))
	srv.wantBody(choose(body{"folder_id": films}), `"owner_name":"Ada","unavailable":false`)
	if f := srv.add(carol, teleplay.File{}); f.Folder != films {
		t.Errorf("Carol's file is in the folder %d, want %d", f.Folder, films)
	}
	must(t, srv.db.SetShares(t.Context(), srv.ada.ID, films, nil))
	srv.wantBody(chosen, `{"folder_id":null,"name":null,"owner_name":null,"unavailable":true}`)
	srv.wantBody(choose(body{"folder_id": nil}), `"unavailable":false`)
}
