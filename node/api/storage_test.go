package api_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func adaIsAdmin(o *apitest.Options) { o.AdminUsers = []int64{700000001} }

func TestOnlyAdministratorsMoveTheLibrary(t *testing.T) {
	srv := newTestServer(t, adaIsAdmin)
	ada, bob := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Bob).AccessToken
	const (
		target = `{"channel_id":-1002000000001}`
		moving = `{"state":"moving","moved":1,"left":2,"lost":3,"channel_id":-1002000000001,"problem":"Wait."}`
	)
	for _, step := range []struct {
		method, path string
		body         any
		status       int
		want         string
	}{
		{"GET", "safety", nil, 200, `{"all":{"files":5,"bytes":50},"at_home":{"files":0,"bytes":0},"room_needed":40,` +
			`"suggested":[{"folder_id":1,"name":"Photos","files":1,"bytes":10}]}`},
		{"POST", "channel/preview", target, 200,
			`{"title":"New","reposted":{"files":0,"bytes":0},"from_home":{"files":2,"bytes":20},"lost":{"files":3,"bytes":30}}`},
		{"GET", "channel", nil, 200, `{"state":"idle","moved":0,"left":0,"lost":0,"channel_id":-1001234567890,"problem":null}`},
		{"POST", "channel", target, 202, moving},
		{"GET", "channel", nil, 200, moving},
	} {
		// A route that honoured the key would call Telegram inside a transaction, and refuse the key's second use.
		c := apitest.Call{Method: step.method, Path: "/api/admin/" + step.path, Token: bob, Body: step.body, Header: http.Header{"Idempotency-Key": {"k"}}}
		srv.WantError(404, "not_found", c)
		c.Token = ada
		if got := string(srv.WantStatus(step.status, c).Bytes); got != step.want {
			t.Errorf("%s %s returned %s, want %s", c.Method, c.Path, got, step.want)
		}
	}
	srv.WantError(409, "unsuitable_channel", apitest.Call{Method: "POST", Path: "/api/admin/channel/preview", Token: ada, Body: target})
	for _, body := range []string{`{}`, `{"channel_id":"@films"}`} {
		srv.WantError(422, "invalid", apitest.Call{Method: "POST", Path: "/api/admin/channel", Token: ada, Body: body})
	}
}

func TestEachPersonLearnsOfALostChannelAndOfTheirOwnLostFiles(t *testing.T) {
	srv := newTestServer(t, adaIsAdmin, func(o *apitest.Options) {
		o.ChannelRefused = func() (time.Time, bool) { return time.Unix(1, 0), true }
	})
	for _, user := range []teleplay.User{srv.Ada, srv.Bob} {
		token := srv.Login(user).AccessToken
		for path, want := range map[string]string{
			"/api/storage-channel": `{"channel_lost":true}`,
			"/api/lost-files?page=2&per_page=1": `{"files":[{"id":1,"path":"` + apitest.Itoa(user.ID) + ` 2 1","source":"/films/a.mkv","size":9}],` +
				`"total":3,"page":2,"per_page":1}`,
		} {
			if got := string(srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: token}).Bytes); got != want {
				t.Errorf("GET %s gave %s the response %s, want %s", path, user.FirstName, got, want)
			}
		}
	}
}

func TestSendAgain(t *testing.T) {
	mover := &apitest.MemoryMover{}
	srv := newTestServer(t, func(o *apitest.Options) { o.Mover = mover })
	token, gone := srv.Login(srv.Ada).AccessToken, srv.AddMissing(srv.Ada, teleplay.File{})
	send := func(f teleplay.File) apitest.Call {
		return apitest.Call{Method: "POST", Path: "/api/files/" + apitest.Itoa(f.ID) + "/send-again", Token: token}
	}
	srv.WantStatus(202, send(gone))
	srv.WantError(409, "not_at_home", send(srv.Add(srv.Ada, teleplay.File{Name: "Nowhere"})))
	srv.WantError(409, "not_at_home", send(srv.AddMissing(srv.Ada, teleplay.File{Name: "Nowhere"})))
	if got := mover.Sent.Load(); got != gone.ID {
		t.Errorf("file %d was sent, want %d", got, gone.ID)
	}
}
