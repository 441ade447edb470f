package api_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestChannelRoutes(t *testing.T) {
	srv := newTestServer(t)
	token, parent := srv.Login(srv.Ada).AccessToken, srv.NewObject(srv.Ada, "folder")
	const form = `{"id":3000001,"channel_id":-1002000000001,"title":"Films","folder_id":%d,"state":%q,"files":0,"bots_without_access":[],"scanned":%d,` +
		`"scan_end":%d,"found_content":"photos"}`
	ready, scanning := fmt.Sprintf(form, parent, "ready", 0, 0), fmt.Sprintf(form, parent, "scanning", 200, 900)
	for _, step := range []struct {
		method, path string
		body         any
		status       int
		want         string
	}{
		{"GET", "", nil, 200, `{"channels":[],"candidates":[]}`},
		{"POST", "", map[string]any{"channel_id": -1002000000001, "name": "Films", "parent_id": parent}, 201, ready},
		{"GET", "", nil, 200, `{"channels":[` + ready + `],"candidates":[]}`},
		{"PUT", "/3000001/content", `{"content":"films"}`, 204, ""},
		{"GET", "/3000001", nil, 200, strings.TrimSuffix(ready, "}") + `,"chosen_content":"films"}`},
		{"PUT", "/3000001/content", `{"content":"automatic"}`, 204, ""},
		{"POST", "/3000001/scan", nil, 202, scanning},
		{"GET", "/3000001", nil, 200, scanning},
		{"DELETE", "/3000001", nil, 204, ""},
		{"GET", "", nil, 200, `{"channels":[],"candidates":[]}`},
	} {
		// A route that honoured the key would call Telegram inside a transaction, and refuse the key's second use.
		c := apitest.Call{Method: step.method, Path: "/api/channels" + step.path, Token: token, Body: step.body, Header: http.Header{"Idempotency-Key": {"k"}}}
		if got := string(srv.WantStatus(step.status, c).Bytes); got != step.want {
			t.Errorf("%s %s returned %s, want %s", c.Method, c.Path, got, step.want)
		}
	}
}

func TestChannelCandidatesAndRefusals(t *testing.T) {
	refusals := []struct {
		status int
		code   string
	}{{403, "not_channel_admin"}, {409, "bot_not_in_channel"}, {409, "already_attached"}, {422, "channel_protected"}, {422, "not_a_channel"}}
	channels := &apitest.MemoryChannels{
		Candidates: []attach.Candidate{{TelegramID: -1002000000001, Title: "Films"}, {TelegramID: apitest.Channel, Title: "Storage", Storage: true}},
		Refusals:   map[int64]error{},
	}
	for i, r := range refusals {
		channels.Refusals[int64(i)] = teleplay.Fail(teleplay.ErrConflict, r.code, "No.")
	}
	srv := newTestServer(t, func(o *apitest.Options) { o.Channels = channels })
	token := srv.Login(srv.Ada).AccessToken

	const want = `{"channels":[],"candidates":[{"channel_id":-1002000000001,"title":"Films"},{"channel_id":-1001234567890,"title":"Storage","storage":true}]}`
	if got := string(srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/channels", Token: token}).Bytes); got != want {
		t.Errorf("the list is %s, want %s", got, want)
	}
	for i, r := range refusals {
		srv.WantError(r.status, r.code, apitest.Call{Method: "POST", Path: "/api/channels", Token: token, Body: map[string]any{"channel_id": i}})
	}
	for _, body := range []string{`{}`, `{"channel_id":"@films"}`, `{"channel_id":-1002000000001,"parent_id":-1}`} {
		srv.WantError(422, "invalid", apitest.Call{Method: "POST", Path: "/api/channels", Token: token, Body: body})
	}
}
