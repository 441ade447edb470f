package api_test

import (
	"context"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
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
	*apitest.Server
	follower *apitest.Server
	token    string // access token of a login of Ada
	film     teleplay.File
	rest     chan struct{}
}

func newViewing(t *testing.T) *viewing {
	v := &viewing{rest: make(chan struct{})}
	paced := func(o *apitest.Options) {
		open := o.Open
		o.Open = func(client string, f teleplay.File, r teleplay.Range) api.Stream {
			if client == "" { // the node itself looks into the file
				return open(client, f, r)
			}
			s := &pacedStream{size: r.Length, rest: v.rest}
			s.closed, s.close = context.WithCancel(context.Background())
			return s
		}
		o.Converter = &apitest.MemoryConverter{Before: func(ctx context.Context, r convert.Request) error {
			if r.Number == 1 {
				select {
				case <-v.rest:
				case <-ctx.Done():
				}
			}
			return ctx.Err()
		}}
	}
	v.Server = newTestServer(t, paced, func(o *apitest.Options) {
		o.AdminUsers, o.Peers = []int64{700000002}, leaderOf(func() *api.API { return v.follower.API })
	})
	v.follower = v.AnotherNode(paced, func(o *apitest.Options) { o.Catalog, o.Peers = nil, apitest.ConnectToLeader(t, v.API) })
	v.follower.WantStatus(200, apitest.Call{Method: "GET", Path: "/ready"})
	v.token, v.film = v.Login(v.Ada).AccessToken, v.Add(v.Ada, teleplay.File{Folder: v.ShareWithBob(), Size: 256 << 10})
	return v
}

// byLogin returns all requests with which a login reads the film.
func (v *viewing) byLogin(token string) []apitest.Call {
	id := v.film.ID
	ticket := v.Ticket(token, id, "").Ticket
	return []apitest.Call{
		apitest.GetWith(token, "/api/stream/%d", id), apitest.GetWith(token, "/api/download/%d", id), apitest.GetWith(token, "/api/archive?file_ids=%d", id),
		apitest.GetWith("", "/api/stream/%d?ticket=%s", id, ticket),
		apitest.GetWith(token, "%sstream.mp4", convertedPath(id)), apitest.GetWith("", "%sstream.mp4?ticket=%s", convertedPath(id), ticket),
	}
}

// byAppPassword makes an app password, and returns its ID and the request for the film in its playlist.
func (v *viewing) byAppPassword() (int32, []apitest.Call) {
	p := apitest.Decode[struct {
		ID       int32
		Password string
	}](v.T, v.WantStatus(201, apitest.Call{Method: "POST", Path: "/api/auth/app-passwords", Body: map[string]any{"name": "Kodi"}, Token: v.token}))
	list := v.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/files/%d/playlist.m3u8", v.film.ID), Header: apitest.BasicAuth(p.Password)})
	_, path, _ := strings.Cut(strings.TrimSpace(string(list.Bytes)), "/api/stream/")
	return p.ID, []apitest.Call{{Method: "GET", Path: "/api/stream/" + path}}
}

// byLink makes a public link to the film or its folder. It returns the path at which the owner changes
// the link, and the requests of a guest who knows the password.
func (v *viewing) byLink(link map[string]any) (string, []apitest.Call) {
	if link["folder_id"] == nil {
		link["file_id"] = v.film.ID
	}
	l, path := v.AddLink(v.token, link)
	proof := apitest.Decode[apitest.CreatedTicket](v.T, v.WantStatus(200, apitest.Call{Method: "POST", Path: path + "/unlock", Body: link})).Ticket
	film := fmt.Sprintf("%s/files/%d?ticket=%s", path, v.film.ID, proof)
	converted := apitest.GetWith("", "%s/files/%d/converted/360/stream.mp4?ticket=%s", path, v.film.ID, proof)
	return fmt.Sprint("/api/links/", l.ID), []apitest.Call{{Method: "GET", Path: film}, {Method: "GET", Path: film + "&download=1"}, converted}
}

func (v *viewing) asAda(status int, method, path string, body any) func() {
	return func() { v.WantStatus(status, apitest.Call{Method: method, Path: path, Body: body, Token: v.token}) }
}

// logOutAda returns a function with which Bob, the administrator, logs Ada out.
func (v *viewing) logOutAda(body any) func() {
	return func() {
		v.WantStatus(200,
			apitest.Call{Method: "POST", Path: fmt.Sprintf("/api/admin/users/%d/logout", v.Ada.ID), Body: body, Token: v.Login(v.Bob).AccessToken})
	}
}

// across opens the requests at both nodes, calls change, lets both nodes update their access lists, and
// lets the film continue. The responses to ends must break off, and those to stays must be complete.
func (v *viewing) across(change func(), ends, stays []apitest.Call) {
	v.T.Helper()
	var checks []func()
	for name, node := range map[string]*apitest.Server{"leader": v.Server, "follower": v.follower} {
		for i, c := range append(ends[:len(ends):len(ends)], stays...) {
			a := node.Raw(c)
			defer a.Body.Close()
			if a.StatusCode != 200 {
				v.T.Fatalf("%.40s does not start at the %s: status %d", c.Path, name, a.StatusCode)
			}
			checks = append(checks, func() {
				if _, err := io.Copy(io.Discard, a.Body); (err != nil) != (i < len(ends)) {
					v.T.Errorf("%.40s at the %s ended with the error %v; must it break off? %t", c.Path, name, err, i < len(ends))
				}
				if i < len(ends) {
					if status := node.Do(c).StatusCode; status != 401 && status != 404 {
						v.T.Errorf("%.40s at the %s got status %d when the player tried again, want 401 or 404", c.Path, name, status)
					}
				}
			})
		}
	}
	change()
	refreshLists(v.Server)
	refreshLists(v.follower)
	close(v.rest)
	for _, check := range checks {
		check()
	}
}

// Each revocation closes the streams, downloads and ZIP files that depend on it, and no others.
func TestRevocationsCloseStreams(t *testing.T) {
	for name, test := range map[string]func(*viewing){
		"one login ends": func(v *viewing) {
			lost := v.Login(v.Ada)
			v.across(v.asAda(204, "DELETE", fmt.Sprint("/api/auth/sessions/", lost.SessionID), nil), v.byLogin(lost.AccessToken), v.byLogin(v.token))
		},
		"all logins end": func(v *viewing) {
			_, player := v.byAppPassword()
			_, guest := v.byLink(map[string]any{})
			v.across(v.asAda(200, "POST", "/api/auth/logout-all", nil), v.byLogin(v.Login(v.Ada).AccessToken), append(player, guest...))
		},
		"all logins and app passwords end": func(v *viewing) {
			_, first := v.byAppPassword()
			_, second := v.byAppPassword()
			v.across(v.asAda(200, "POST", "/api/auth/logout-all", map[string]any{"app_passwords": true}),
				append(first, second...), v.byLogin(v.Login(v.Bob).AccessToken))
		},
		"an administrator ends all logins": func(v *viewing) {
			_, player := v.byAppPassword()
			v.across(v.logOutAda(nil), v.byLogin(v.token), player)
		},
		"an administrator ends all logins and app passwords": func(v *viewing) {
			_, player := v.byAppPassword()
			v.across(v.logOutAda(map[string]any{"app_passwords": true}), append(player, v.byLogin(v.token)...), v.byLogin(v.Login(v.Bob).AccessToken))
		},
		"an app password is deleted": func(v *viewing) {
			id, player := v.byAppPassword()
			_, other := v.byAppPassword()
			v.across(v.asAda(204, "DELETE", fmt.Sprint("/api/auth/app-passwords/", id), nil), player, other)
		},
		"a share ends": func(v *viewing) {
			v.across(func() { check.OK(v.T, v.DB.SetShares(v.T.Context(), v.Ada.ID, v.film.Folder, nil)) },
				v.byLogin(v.Login(v.Bob).AccessToken), v.byLogin(v.token))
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
				v.Clock.Advance(601 * time.Second)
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
			l := v.Login(v.Ada)
			_, guest := v.byLink(map[string]any{"password": "old"})
			v.across(func() {
				v.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/refresh", Body: map[string]any{"refresh_token": l.RefreshToken}})
				v.Clock.Advance(25 * time.Hour)
			}, nil, append(v.byLogin(l.AccessToken), guest...))
		},
	} {
		t.Run(name, func(t *testing.T) { test(newViewing(t)) })
	}
}
