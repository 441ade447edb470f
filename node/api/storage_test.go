package api_test

import (
	"context"
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/move"
)

// memoryMover only notes what it is asked for. Package mover tests the real one.
type memoryMover struct {
	channel atomic.Int64
	sent    atomic.Int32
}

func (m *memoryMover) Status(context.Context) (move.Status, error) {
	if m.channel.Load() == 0 {
		return move.Status{State: move.Idle, Channel: channel}, nil
	}
	return move.Status{State: move.Moving, Channel: m.channel.Load(), Moved: 1, Left: 2, Lost: 3, Problem: "Wait."}, nil
}

func (m *memoryMover) Preview(context.Context, int64) (move.Preview, error) {
	return move.Preview{Title: "New", FromHome: move.Amount{Files: 2, Bytes: 20}, Lost: move.Amount{Files: 3, Bytes: 30}}, nil
}

func (m *memoryMover) Start(_ context.Context, channel int64) error {
	m.channel.Store(channel)
	return nil
}

func (m *memoryMover) SendAgain(_ context.Context, f teleplay.File) error {
	if f.Name == "Nowhere" {
		return teleplay.Fail(teleplay.ErrConflict, "not_at_home", "No.")
	}
	m.sent.Store(f.ID)
	return nil
}

func (m *memoryMover) SendAll(ctx context.Context, files []teleplay.File) error {
	return m.SendAgain(ctx, files[0])
}

func (m *memoryMover) Lost(_ context.Context, user int32, page, perPage int) ([]move.LostFile, int, error) {
	return []move.LostFile{{ID: 1, Path: fmt.Sprint(user, page, perPage), Source: "/films/a.mkv", Size: 9}}, 3, nil
}

func fixedSafety(context.Context, int32) (move.Safety, error) {
	photos := move.Folder{ID: 1, Name: "Photos", Amount: move.Amount{Files: 1, Bytes: 10}}
	return move.Safety{All: move.Amount{Files: 5, Bytes: 50}, RoomNeeded: 40, Irreplaceable: []move.Folder{photos}}, nil
}

func adaIsAdmin(o *options) { o.AdminUsers = []int64{700000001} }

// addMissing adds a file whose post was deleted.
func (srv *testServer) addMissing(user teleplay.User, f teleplay.File) teleplay.File {
	srv.t.Helper()
	f = srv.add(user, f)
	must(srv.t, srv.db.Parts().MarkMissing(srv.t.Context(), []int32{f.Message}, nil))
	return f
}

func TestOnlyAdministratorsMoveTheLibrary(t *testing.T) {
	srv := newTestServer(t, adaIsAdmin)
	ada, bob := srv.login(srv.ada).AccessToken, srv.login(srv.bob).AccessToken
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
		{"POST", "channel/preview", target, 200, `{"title":"New","reposted":{"files":0,"bytes":0},"from_home":{"files":2,"bytes":20},"lost":{"files":3,"bytes":30}}`},
		{"GET", "channel", nil, 200, `{"state":"idle","moved":0,"left":0,"lost":0,"channel_id":-1001234567890,"problem":null}`},
		{"POST", "channel", target, 202, moving},
		{"GET", "channel", nil, 200, moving},
	} {
		// A route that honoured the key would call Telegram inside a transaction, and refuse the key's second use.
		c := call{method: step.method, path: "/api/admin/" + step.path, token: bob, body: step.body, header: http.Header{"Idempotency-Key": {"k"}}}
		srv.wantError(404, "not_found", c)
		c.token = ada
		if got := string(srv.wantStatus(step.status, c).body); got != step.want {
			t.Errorf("%s %s returned %s, want %s", c.method, c.path, got, step.want)
		}
	}
	srv.wantError(409, "unsuitable_channel", call{method: "POST", path: "/api/admin/channel/preview", token: ada, body: target})
	for _, body := range []string{`{}`, `{"channel_id":"@films"}`} {
		srv.wantError(422, "invalid", call{method: "POST", path: "/api/admin/channel", token: ada, body: body})
	}
}

func TestEachPersonLearnsOfALostChannelAndOfTheirOwnLostFiles(t *testing.T) {
	srv := newTestServer(t, adaIsAdmin, func(o *options) {
		o.ChannelRefused = func() (time.Time, bool) { return time.Unix(1, 0), true }
	})
	for _, user := range []teleplay.User{srv.ada, srv.bob} {
		token := srv.login(user).AccessToken
		for path, want := range map[string]string{
			"/api/storage-channel": `{"channel_lost":true}`,
			"/api/lost-files?page=2&per_page=1": `{"files":[{"id":1,"path":"` + itoa(user.ID) + ` 2 1","source":"/films/a.mkv","size":9}],` +
				`"total":3,"page":2,"per_page":1}`,
		} {
			if got := string(srv.wantStatus(200, call{method: "GET", path: path, token: token}).body); got != want {
				t.Errorf("GET %s gave %s the response %s, want %s", path, user.FirstName, got, want)
			}
		}
	}
}

func TestSendAgain(t *testing.T) {
	mover := &memoryMover{}
	srv := newTestServer(t, func(o *options) { o.Mover = mover })
	token, gone := srv.login(srv.ada).AccessToken, srv.addMissing(srv.ada, teleplay.File{})
	send := func(f teleplay.File) call {
		return call{method: "POST", path: "/api/files/" + itoa(f.ID) + "/send-again", token: token}
	}
	srv.wantStatus(202, send(gone))
	srv.wantError(409, "not_at_home", send(srv.add(srv.ada, teleplay.File{Name: "Nowhere"})))
	srv.wantError(409, "not_at_home", send(srv.addMissing(srv.ada, teleplay.File{Name: "Nowhere"})))
	if got := mover.sent.Load(); got != gone.ID {
		t.Errorf("file %d was sent, want %d", got, gone.ID)
	}
}
