package api_test

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/attach"
)

// firstChannel is the ID of the first attached channel. It has as many digits as unknownID.
const firstChannel = 3_000_001

// memoryChannels attaches each channel without asking Telegram. Package follow tests the real service.
type memoryChannels struct {
	db         *catalog.DB
	candidates []attach.Candidate
	refusals   map[int64]error

	mu       sync.Mutex
	channels []attach.Channel // by ID, from firstChannel on; a detached one has no User
}

func (m *memoryChannels) List(_ context.Context, user teleplay.User) ([]attach.Channel, []attach.Candidate, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(m.channels), func(c attach.Channel) bool { return c.User != user.ID }), m.candidates, nil
}

func (m *memoryChannels) Attach(ctx context.Context, user teleplay.User, r attach.Request) (attach.Channel, error) {
	if err := m.refusals[r.TelegramID]; err != nil {
		return attach.Channel{}, err
	}
	if r.Parent != 0 {
		parent, err := m.db.Folder(ctx, user.ID, r.Parent)
		if err != nil {
			return attach.Channel{}, err
		}
		if parent.User != user.ID {
			return attach.Channel{}, teleplay.ErrDenied
		}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	c := attach.Channel{ID: firstChannel + int32(len(m.channels)), User: user.ID, TelegramID: r.TelegramID, Title: r.Name, State: attach.Ready}
	c.Folder = max(r.Parent, 1)
	m.channels = append(m.channels, c)
	return c, nil
}

func (m *memoryChannels) with(user teleplay.User, id int32, f func(*attach.Channel)) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	i := slices.IndexFunc(m.channels, func(c attach.Channel) bool { return c.ID == id && c.User == user.ID })
	if i < 0 {
		return teleplay.ErrNotFound
	}
	f(&m.channels[i])
	return nil
}

func (m *memoryChannels) Channel(_ context.Context, user teleplay.User, id int32) (found attach.Channel, err error) {
	err = m.with(user, id, func(c *attach.Channel) { found = *c })
	return found, err
}

func (m *memoryChannels) Scan(_ context.Context, user teleplay.User, id int32) error {
	return m.with(user, id, func(c *attach.Channel) { c.State, c.Scanned, c.ScanEnd = attach.Scanning, 200, 900 })
}

func (m *memoryChannels) Detach(_ context.Context, user teleplay.User, id int32) error {
	return m.with(user, id, func(c *attach.Channel) { c.User = 0 })
}

func TestChannelRoutes(t *testing.T) {
	srv := newTestServer(t)
	token, parent := srv.login(srv.ada).AccessToken, srv.newObject(srv.ada, "folder")
	const form = `{"id":3000001,"channel_id":-1002000000001,"title":"Films","folder_id":%d,"state":%q,"files":0,"bots_without_access":[],"scanned":%d,"scan_end":%d}`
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
		{"POST", "/3000001/scan", nil, 202, scanning},
		{"GET", "/3000001", nil, 200, scanning},
		{"DELETE", "/3000001", nil, 204, ""},
		{"GET", "", nil, 200, `{"channels":[],"candidates":[]}`},
	} {
		// A route that honoured the key would call Telegram inside a transaction, and refuse the key's second use.
		c := call{method: step.method, path: "/api/channels" + step.path, token: token, body: step.body, header: http.Header{"Idempotency-Key": {"k"}}}
		if got := string(srv.wantStatus(step.status, c).body); got != step.want {
			t.Errorf("%s %s returned %s, want %s", c.method, c.path, got, step.want)
		}
	}
}

func TestChannelCandidatesAndRefusals(t *testing.T) {
	refusals := []struct {
		status int
		code   string
	}{{403, "not_channel_admin"}, {409, "bot_not_in_channel"}, {409, "already_attached"}, {422, "channel_protected"}, {422, "not_a_channel"}}
	channels := &memoryChannels{
		candidates: []attach.Candidate{{TelegramID: -1002000000001, Title: "Films"}, {TelegramID: channel, Title: "Storage", Storage: true}},
		refusals:   map[int64]error{},
	}
	for i, r := range refusals {
		channels.refusals[int64(i)] = teleplay.Fail(teleplay.ErrConflict, r.code, "No.")
	}
	srv := newTestServer(t, func(o *options) { o.Channels = channels })
	token := srv.login(srv.ada).AccessToken

	const want = `{"channels":[],"candidates":[{"channel_id":-1002000000001,"title":"Films"},{"channel_id":-1001234567890,"title":"Storage","storage":true}]}`
	if got := string(srv.wantStatus(200, call{method: "GET", path: "/api/channels", token: token}).body); got != want {
		t.Errorf("the list is %s, want %s", got, want)
	}
	for i, r := range refusals {
		srv.wantError(r.status, r.code, call{method: "POST", path: "/api/channels", token: token, body: map[string]any{"channel_id": i}})
	}
	for _, body := range []string{`{}`, `{"channel_id":"@films"}`, `{"channel_id":-1002000000001,"parent_id":-1}`} {
		srv.wantError(422, "invalid", call{method: "POST", path: "/api/channels", token: token, body: body})
	}
}
