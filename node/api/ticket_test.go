package api_test

import (
	"bytes"
	"fmt"
	"net/http"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

// Everybody who has a URL with a ticket can play the ticket's file, on any node and without the
// catalog. The response has the same bytes, and the same headers about the file, as for a user who
// is logged in.
func TestTicketPlaysWithoutCatalog(t *testing.T) {
	srv := newTestServer(t, sameMachine)
	offline := dbtest.FailWhile(t, srv.DB, "read file", "read user")
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Name: "Größe 100%/ja & nein?.mp4", Size: 3 << 20, MIME: "video/mp4", Duration: 60})
	part := http.Header{"Range": {"bytes=1048570-1048589"}}
	logged := srv.WantStatus(206, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: token, Header: part})
	urls := map[string]string{}
	for _, purpose := range []string{"", "play", "download", "cast"} {
		urls[purpose] = srv.Ticket(token, f.ID, purpose).URLs[0]
	}
	if !strings.Contains(urls["cast"], ".mp4?ticket=") {
		t.Errorf("the URL for the purpose cast does not end with the name of the file: %s", urls["cast"])
	}

	offline.Store(true)
	other := srv.AnotherNode()
	for purpose, url := range urls {
		path, ours := strings.CutPrefix(url, "http://"+srv.Addr)
		if !ours {
			t.Fatalf("the URL %s does not lead to %s", url, srv.Addr)
		}
		for _, node := range []*apitest.Server{srv, other} {
			for _, path := range []string{path, strings.Replace(path, "?ticket=", "?token=", 1)} {
				a := node.WantStatus(206, apitest.Call{Method: "GET", Path: path, Header: part})
				if !bytes.Equal(a.Bytes, logged.Bytes) || !bytes.Equal(a.Bytes, apitest.FileBytes(f.Message, 1048570, 20)) {
					t.Errorf("URL for the purpose %q: the response has wrong bytes of the file", purpose)
				}
				for _, name := range []string{
					"ETag", "Last-Modified", "Content-Type", "Content-Range", "Content-Disposition", "Cache-Control", "Content-Security-Policy",
				} {
					if got, want := a.Header.Get(name), logged.Header.Get(name); got != want && (name != "Content-Disposition" || purpose != "download") {
						t.Errorf("URL for the purpose %q: header %s is %q, but with a login it is %q", purpose, name, got, want)
					}
				}
				if got := a.Header.Get("Cross-Origin-Resource-Policy"); got != "cross-origin" {
					t.Errorf("pages of other nodes cannot play the file: Cross-Origin-Resource-Policy is %q", got)
				}
				node.WantStatus(200, apitest.Call{Method: "HEAD", Path: path})
			}
		}
	}
}

// A ticket opens only the bytes and the thumbnail of its file.
func TestTicketOpensOneFile(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.Limits.Misses = 1000 })
	l := srv.Login(srv.Ada)
	f, other := srv.Add(srv.Ada, teleplay.File{Size: 10}), srv.Add(srv.Ada, teleplay.File{Size: 10})
	for _, id := range []int32{f.ID, other.ID} {
		check.OK(t, srv.DB.SetThumb(t.Context(), id, teleplay.Thumb{ETag: "a", Bytes: []byte("x")}))
	}
	sealed := srv.Ticket(l.AccessToken, f.ID, "").Ticket
	for _, path := range []string{"/api/stream/%d", "/api/stream/%d/x.mp4", "/api/download/%d", "/api/thumbnail/%d", "/api/stream/%d/thumbnail"} {
		srv.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf(path, f.ID) + "?ticket=" + sealed})
		for _, id := range []int32{other.ID, 2147483000} {
			srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: fmt.Sprintf(path, id) + "?ticket=" + sealed})
		}
	}
	file := fmt.Sprintf("/api/files/%d", f.ID)
	for _, c := range []apitest.Call{
		{Method: "GET", Path: file}, {Method: "DELETE", Path: file}, {Method: "POST", Path: file + "/ticket"},
		{Method: "GET", Path: "/api/auth/me"}, {Method: "GET", Path: "/api/events"},
	} {
		c.Path += "?ticket=" + sealed + "&token=" + sealed
		srv.WantError(401, "unauthenticated", c)
	}
	stream := fmt.Sprintf("/api/stream/%d", f.ID)
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: stream, Token: sealed})
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: stream, Header: http.Header{"Cookie": {"tp=" + sealed}}})

	// A request for a stream needs only one valid credential, because old apps send an expired one
	// in addition.
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: stream + "?token=stale", Token: l.AccessToken})
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: stream + "?token=stale&ticket=" + sealed, Token: "dead.dead.dead"})

	part := strings.Split(sealed, ".")
	changed := []byte(part[2])
	changed[len(changed)/2] ^= 1
	for name, bad := range map[string]string{
		"changed": part[0] + "." + part[1] + "." + string(changed), "cut": sealed[:len(sealed)-4], "empty": part[0] + "." + part[1] + ".",
		"unknown key": part[0] + ".AAAAAAAA." + part[2], "another token type": "tpr1." + part[1] + "." + part[2], "refresh token": l.RefreshToken,
		"access token": l.AccessToken, "not base64": part[0] + "." + part[1] + ".%25", "nothing": "",
	} {
		if a := srv.Do(apitest.Call{Method: "GET", Path: stream + "?ticket=" + bad}); a.StatusCode != 401 {
			t.Errorf("invalid ticket (%s): got status %d, want 401", name, a.StatusCode)
		}
	}
	srv.WantError(422, "invalid", apitest.Call{Method: "POST", Path: file + "/ticket", Body: `{"purpose":"keep"}`, Token: l.AccessToken})
}

func TestTicketExpires(t *testing.T) {
	srv := newTestServer(t)
	for length, life := range map[float64]time.Duration{0: 24 * time.Hour, 7200: 4 * time.Hour, 10800: 6 * time.Hour, 1e6: 24 * time.Hour} {
		l := srv.Login(srv.Ada)
		f := srv.Add(srv.Ada, teleplay.File{Size: 10, Duration: length})
		given := srv.Ticket(l.AccessToken, f.ID, "")
		if off := given.ExpiresAt.Sub(srv.Clock.Now().Add(life)).Abs(); off > time.Minute {
			t.Errorf("the ticket for a film of %v s has the wrong expiry time %v", length, given.ExpiresAt)
		}
		play := apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?ticket=%s", f.ID, given.Ticket)}
		srv.Clock.Advance(life - time.Minute)
		srv.WantStatus(200, play)
		srv.Clock.Advance(time.Minute + time.Second)
		srv.WantError(401, "token_expired", play)
	}

	// A browser can continue a download the next day.
	day := srv.Ticket(srv.Login(srv.Ada).AccessToken, srv.Add(srv.Ada, teleplay.File{Size: 10}).ID, "download")
	if got := day.ExpiresAt.Sub(srv.Clock.Now()).Round(time.Minute); got != 24*time.Hour {
		t.Errorf("the ticket for a download expires after %v, want 24h", got)
	}

	// A ticket ends with the login session in which it was created. It also ends when its user is
	// removed from AUTH_USERS.
	l := srv.Login(srv.Ada)
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	play := apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?ticket=%s", f.ID, srv.Ticket(l.AccessToken, f.ID, "").Ticket)}
	srv.WantStatus(200, play)
	srv.AnotherNode(func(o *apitest.Options) { o.AuthUsers = []int64{srv.Bob.TelegramID} }).WantError(403, "forbidden", play)
	srv.AnotherNode(func(o *apitest.Options) { o.JWTSecret = []byte("another secret of thirty-two bytes") }).WantError(401, "unauthenticated", play)
	srv.AnotherNode(func(o *apitest.Options) {
		o.JWTSecret, o.JWTSecretPrevious = []byte("another secret of thirty-two bytes"), o.JWTSecret
	}).WantStatus(200, play)
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout", Token: l.AccessToken})
	srv.WantError(401, "session_revoked", play)
}

// Old apps put their access token into the URL. If LEGACY_APPS allows this, it works only for
// streams, downloads and thumbnails.
func TestAccessTokenInURL(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.URLTokens = true })
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?token=%s", f.ID, token)})
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: "/api/auth/me?token=" + token})
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/files/%d?token=%s", f.ID, token)})
	// the old downloader sends an invalid token in the URL and a valid one in the header
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?token=dead.dead.dead", f.ID), Token: token})
	// The token of another user in the URL does not block a valid login in the header.
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?token=%s", f.ID, srv.Login(srv.Bob).AccessToken), Token: token})
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?token=%s", f.ID, token), Token: "dead.dead.dead"})
	srv.WantError(404, "not_found",
		apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?token=%s", srv.Add(srv.Bob, teleplay.File{Size: 10}).ID, token)})
}

// The response with a new ticket has one URL for each node that accepts new streams. The first URL
// is that of the node that was asked. A client that uses HTTPS gets only HTTPS URLs.
func TestTicketListsAllNodes(t *testing.T) {
	defer func() { nodeRole = apitest.SingleNode }()
	for _, nodeRole = range []string{apitest.SingleNode, apitest.FollowerNode} {
		srv := newTestServer(t, func(o *apitest.Options) {
			o.TrustedProxies = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}
			o.Members = func() []api.Member {
				return []api.Member{
					{URL: "http://10.0.0.1", State: "alive"}, {URL: "https://10.0.0.2", State: "warming"}, {URL: "http://10.0.0.3", State: "suspect"},
					{URL: "http://10.0.0.4", State: "draining"}, {URL: "http://10.0.0.5", State: "gone"},
				}
			}
		})
		f := srv.Add(srv.Ada, teleplay.File{Size: 10})
		token := srv.Login(srv.Ada).AccessToken
		for scheme, others := range map[string][]string{"http": {"https://10.0.0.2", "http://10.0.0.3"}, "https": {"https://10.0.0.2"}} {
			given := apitest.Decode[apitest.CreatedTicket](t, srv.WantStatus(200, apitest.Call{
				Method: "POST", Path: fmt.Sprintf("/api/files/%d/ticket", f.ID), Token: token, Host: "tv.test",
				Header: http.Header{"X-Forwarded-Proto": {scheme}, "Origin": {scheme + "://tv.test"}},
			}))
			var want []string
			for _, node := range append([]string{scheme + "://tv.test"}, others...) {
				want = append(want, fmt.Sprintf("%s/api/stream/%d?ticket=%s", node, f.ID, given.Ticket))
			}
			if diff := cmp.Diff(want, given.URLs); diff != "" {
				t.Errorf("%s request for a ticket to %s: wrong URLs in the response: %s", scheme, nodeRole, diff)
			}
		}
	}
}
