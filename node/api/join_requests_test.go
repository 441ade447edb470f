package api_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// An administrator allows a person with folders. The person then sends files to the bot into one of them.
func TestNewMemberStartsWithFolders(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) {
		o.AuthUsers = []int64{700000001, 700000002}
	})
	ada, bob := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Bob).AccessToken
	films, photos, foreign := srv.NewObject(srv.Ada, "folder"), srv.NewObject(srv.Ada, "folder"), srv.NewObject(srv.Bob, "folder")
	request := "/api/admin/join-requests/" + apitest.Itoa(srv.AskToJoin("Carol\u202e"))
	type body = map[string]any
	answer := func(token string, b body) apitest.Call {
		return apitest.Call{Method: "PUT", Path: request, Token: token, Body: b}
	}
	waiting := apitest.Call{Method: "GET", Path: "/api/admin/join-requests", Token: ada}

	srv.WantStatus(404, answer(bob, body{"state": "allowed"}))
	srv.WantStatus(422, answer(ada, body{"state": "waiting"}))
	srv.WantStatus(422, answer(ada, body{"state": "allowed", "add_folder_ids": []int{0}}))
	srv.WantStatus(404, answer(ada, body{"state": "allowed", "view_folder_ids": []int32{films, foreign}}))
	srv.WantBody(waiting, `"name":"Carol","username":null`)

	srv.WantStatus(204, answer(ada, body{"state": "allowed", "view_folder_ids": []int32{photos}, "add_folder_ids": []int32{films}}))
	srv.WantStatus(409, answer(ada, body{"state": "refused"}))
	srv.WantBody(waiting, `[]`)
	srv.WantBody(apitest.Call{Method: "GET", Path: "/api/people", Token: bob}, "Carol")

	requests, err := srv.DB.JoinRequests(t.Context())
	check.OK(t, err)
	carol, err := srv.DB.UserByTelegram(t.Context(), requests[0].Person.ID)
	check.OK(t, err)
	token := srv.Login(carol).AccessToken
	choose := func(b body) apitest.Call {
		return apitest.Call{Method: "PUT", Path: "/api/bot-folder", Token: token, Body: b}
	}
	chosen := apitest.Call{Method: "GET", Path: "/api/bot-folder", Token: token}
	srv.WantStatus(422, choose(body{}))
	srv.WantStatus(403, choose(body{"folder_id": photos}))
	srv.WantStatus(404, choose(body{"folder_id": foreign}))
	srv.WantBody(choose(body{"folder_id": films}), `"owner_name":"Ada","unavailable":false`)
	if f := srv.SendToBot(carol, teleplay.File{}); f.Folder != films {
		t.Errorf("Carol's file is in the folder %d, want %d", f.Folder, films)
	}
	check.OK(t, srv.DB.SetShares(t.Context(), srv.Ada.ID, films, nil))
	srv.WantBody(chosen, `{"folder_id":null,"name":null,"owner_name":null,"unavailable":true}`)
	srv.WantBody(choose(body{"folder_id": nil}), `"unavailable":false`)
}
