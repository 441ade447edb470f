package api_test

import (
	"context"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/node/api"
)

// pacedStream is a file of zeros. It sends its first half at once, and the rest when rest is closed.
type pacedStream struct {
	size, sent int64
	rest       <-chan struct{}
	closed     context.Context
	close      func()
}

func (s *pacedStream) Ready(context.Context) error { return nil }
func (s *pacedStream) Close() error                { s.close(); return nil }
func (s *pacedStream) WriteTo(w io.Writer) (int64, error) {
	return io.Copy(w, struct{ io.Reader }{s})
}

func (s *pacedStream) Read(p []byte) (int, error) {
	end := s.size / 2
	if s.sent >= end {
		select {
		case <-s.rest:
			end = s.size
		case <-s.closed.Done():
			return 0, io.ErrClosedPipe
		}
	}
	if s.sent == s.size {
		return 0, io.EOF
	}
	n := min(int64(len(p)), end-s.sent)
	clear(p[:n])
	s.sent += n
	return int(n), nil
}

// viewing is a leader and a follower whose streams wait in the middle of Ada's film.
type viewing struct {
	*testServer
	follower *testServer
	token    string // access token of a login of Ada
	film     teleplay.File
	rest     chan struct{}
}

func newViewing(t *testing.T) *viewing {
	v := &viewing{rest: make(chan struct{})}
	paced := func(o *options) {
		o.Open = func(_ string, _ teleplay.File, r teleplay.Range) api.Stream {
			s := &pacedStream{size: r.Length, rest: v.rest}
			s.closed, s.close = context.WithCancel(context.Background())
			return s
		}
		o.Converter = &memoryConverter{before: func(ctx context.Context, r convert.Request) error {
			if r.Number == 1 {
				select {
				case <-v.rest:
				case <-ctx.Done():
				}
			}
			return ctx.Err()
		}}
	}
	v.testServer = newTestServer(t, paced, func(o *options) {
		o.AdminUsers, o.Peers = []int64{700000002}, leaderOf(func() *api.API { return v.follower.api })
	})
	v.follower = v.anotherNode(paced, func(o *options) { o.Catalog, o.Peers = nil, connectToLeader(t, v.api) })
	v.follower.wantStatus(200, call{method: "GET", path: "/ready"})
	v.token, v.film = v.login(v.ada).AccessToken, v.add(v.ada, teleplay.File{Folder: v.shareWithBob(), Size: 256 << 10})
	return v
}

func getWith(token, path string, args ...any) call {
	return call{method: "GET", path: fmt.Sprintf(path, args...), token: token}
}

// byLogin returns all requests with which a login reads the film.
func (v *viewing) byLogin(token string) []call {
	id := v.film.ID
	ticket := v.ticket(token, id, "").Ticket
	return []call{
		getWith(token, "/api/stream/%d", id), getWith(token, "/api/download/%d", id), getWith(token, "/api/archive?file_ids=%d", id),
		getWith("", "/api/stream/%d?ticket=%s", id, ticket),
		getWith(token, "%sstream.mp4", convertedPath(id)), getWith("", "%sstream.mp4?ticket=%s", convertedPath(id), ticket),
	}
}

// byAppPassword makes an app password, and returns its ID and the request for the film in its playlist.
func (v *viewing) byAppPassword() (int32, []call) {
	p := decode[struct {
		ID       int32
		Password string
	}](v.t, v.wantStatus(201, call{method: "POST", path: "/api/auth/app-passwords", body: map[string]any{"name": "Kodi"}, token: v.token}))
	list := v.wantStatus(200, call{method: "GET", path: fmt.Sprintf("/api/files/%d/playlist.m3u8", v.film.ID), header: basicAuth(p.Password)})
	_, path, _ := strings.Cut(strings.TrimSpace(string(list.body)), "/api/stream/")
	return p.ID, []call{{method: "GET", path: "/api/stream/" + path}}
}

// byLink makes a public link to the film or its folder. It returns the path at which the owner changes
// the link, and the requests of a guest who knows the password.
func (v *viewing) byLink(link map[string]any) (string, []call) {
	if link["folder_id"] == nil {
		link["file_id"] = v.film.ID
	}
	l, path := v.addLink(v.token, link)
	proof := decode[createdTicket](v.t, v.wantStatus(200, call{method: "POST", path: path + "/unlock", body: link})).Ticket
	film := fmt.Sprintf("%s/files/%d?ticket=%s", path, v.film.ID, proof)
	converted := getWith("", "%s/files/%d/converted/360/stream.mp4?ticket=%s", path, v.film.ID, proof)
	return fmt.Sprint("/api/links/", l.ID), []call{{method: "GET", path: film}, {method: "GET", path: film + "&download=1"}, converted}
}

func (v *viewing) asAda(status int, method, path string, body any) func() {
	return func() { v.wantStatus(status, call{method: method, path: path, body: body, token: v.token}) }
}

// logOutAda returns a function with which Bob, the administrator, logs Ada out.
func (v *viewing) logOutAda(body any) func() {
	return func() {
		v.wantStatus(200, call{method: "POST", path: fmt.Sprintf("/api/admin/users/%d/logout", v.ada.ID), body: body, token: v.login(v.bob).AccessToken})
	}
}

// across opens the requests at both nodes, calls change, lets both nodes update their access lists, and
// lets the film continue. The responses to ends must break off, and those to stays must be complete.
func (v *viewing) across(change func(), ends, stays []call) {
	v.t.Helper()
	var checks []func()
	for name, node := range map[string]*testServer{"leader": v.testServer, "follower": v.follower} {
		for i, c := range append(ends[:len(ends):len(ends)], stays...) {
			a := node.raw(c)
			defer a.Body.Close()
			if a.StatusCode != 200 {
				v.t.Fatalf("%.40s does not start at the %s: status %d", c.path, name, a.StatusCode)
			}
			checks = append(checks, func() {
				if _, err := io.Copy(io.Discard, a.Body); (err != nil) != (i < len(ends)) {
					v.t.Errorf("%.40s at the %s ended with the error %v; must it break off? %t", c.path, name, err, i < len(ends))
				}
				if i < len(ends) {
					if status := node.do(c).StatusCode; status != 401 && status != 404 {
						v.t.Errorf("%.40s at the %s got status %d when the player tried again, want 401 or 404", c.path, name, status)
					}
				}
			})
		}
	}
	change()
	v.refreshLists()
	v.follower.refreshLists()
	close(v.rest)
	for _, check := range checks {
		check()
	}
}

// Each revocation closes the streams, downloads and ZIP files that depend on it, and no others.
func TestRevocationsCloseStreams(t *testing.T) {
	for name, test := range map[string]func(*viewing){
		"one login ends": func(v *viewing) {
			lost := v.login(v.ada)
			v.across(v.asAda(204, "DELETE", fmt.Sprint("/api/auth/sessions/", lost.SessionID), nil), v.byLogin(lost.AccessToken), v.byLogin(v.token))
		},
		"all logins end": func(v *viewing) {
			_, player := v.byAppPassword()
			_, guest := v.byLink(map[string]any{})
			v.across(v.asAda(200, "POST", "/api/auth/logout-all", nil), v.byLogin(v.login(v.ada).AccessToken), append(player, guest...))
		},
		"all logins and app passwords end": func(v *viewing) {
			_, first := v.byAppPassword()
			_, second := v.byAppPassword()
			v.across(v.asAda(200, "POST", "/api/auth/logout-all", map[string]any{"app_passwords": true}), append(first, second...), v.byLogin(v.login(v.bob).AccessToken))
		},
		"an administrator ends all logins": func(v *viewing) {
			_, player := v.byAppPassword()
			v.across(v.logOutAda(nil), v.byLogin(v.token), player)
		},
		"an administrator ends all logins and app passwords": func(v *viewing) {
			_, player := v.byAppPassword()
			v.across(v.logOutAda(map[string]any{"app_passwords": true}), append(player, v.byLogin(v.token)...), v.byLogin(v.login(v.bob).AccessToken))
		},
		"an app password is deleted": func(v *viewing) {
			id, player := v.byAppPassword()
			_, other := v.byAppPassword()
			v.across(v.asAda(204, "DELETE", fmt.Sprint("/api/auth/app-passwords/", id), nil), player, other)
		},
		"a share ends": func(v *viewing) {
			v.across(func() { must(v.t, v.db.SetShares(v.t.Context(), v.ada.ID, v.film.Folder, nil)) }, v.byLogin(v.login(v.bob).AccessToken), v.byLogin(v.token))
		},
		"a link is deleted": func(v *viewing) {
			link, guest := v.byLink(map[string]any{})
			_, other := v.byLink(map[string]any{})
			v.across(v.asAda(204, "DELETE", link, nil), guest, other)
		},
		"a link expires, another was extended": func(v *viewing) {
			_, guest := v.byLink(map[string]any{"expires_in": 600})
			link, other := v.byLink(map[string]any{"expires_in": 600})
			v.across(func() {
				v.asAda(200, "PATCH", link, map[string]any{"expires_in": 6000})()
				v.clock.advance(601 * time.Second)
			}, guest, other)
		},
		"passwords of links are changed, added and removed": func(v *viewing) {
			changed, first := v.byLink(map[string]any{"password": "old"})
			added, second := v.byLink(map[string]any{})
			removed, third := v.byLink(map[string]any{"password": "old"})
			v.across(func() {
				for link, password := range map[string]string{changed: "new", added: "new", removed: ""} {
					v.asAda(200, "PATCH", link, map[string]any{"password": password})()
				}
			}, append(first, second...), third)
		},
		"a film leaves the folder of a link": func(v *viewing) {
			_, guest := v.byLink(map[string]any{"folder_id": v.film.Folder})
			_, other := v.byLink(map[string]any{})
			v.across(v.asAda(200, "PATCH", fmt.Sprint("/api/files/", v.film.ID), map[string]any{"folder_id": 0}), guest, other)
		},
		"tokens are refreshed and expire": func(v *viewing) {
			l := v.login(v.ada)
			_, guest := v.byLink(map[string]any{"password": "old"})
			v.across(func() {
				v.wantStatus(200, call{method: "POST", path: "/api/auth/refresh", body: map[string]any{"refresh_token": l.RefreshToken}})
				v.clock.advance(25 * time.Hour)
			}, nil, append(v.byLogin(l.AccessToken), guest...))
		},
	} {
		t.Run(name, func(t *testing.T) { test(newViewing(t)) })
	}
}
