package api_test

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

// The API ignores addresses in X-Forwarded-For that a client could have invented.
func TestClientAddress(t *testing.T) {
	srv := newTestServer(t, behindProxy(func(*api.Limits) {}))
	for forwarded, want := range map[string]string{
		"203.0.113.7":                         "203.0.113.7",
		"198.51.100.1, 203.0.113.7":           "203.0.113.7",
		"198.51.100.1, 203.0.113.7, 10.0.0.1": "203.0.113.7",
		"203.0.113.7, garbage":                "127.0.0.1",
		"garbage, 203.0.113.7":                "203.0.113.7",
		"10.0.0.5, 10.0.0.6":                  "10.0.0.5",
		"::ffff:203.0.113.7":                  "203.0.113.7",
		"2001:db8:1:2:3:4:5:6":                "2001:db8:1:2::/64",
		"":                                    "127.0.0.1",
	} {
		a := srv.WantStatus(200,
			apitest.Call{Method: "POST", Path: "/api/auth/web-link", Body: map[string]any{"key": srv.Key(srv.Ada)}, Header: forwardedFor(forwarded)})
		s, err := srv.DB.Session(t.Context(), apitest.Decode[apitest.Login](t, a).SessionID)
		check.OK(t, err)
		if s.Address != want {
			t.Errorf("X-Forwarded-For %q: the client address is %s, want %s", forwarded, s.Address, want)
		}
	}
	untrusted := srv.AnotherNode()
	a := untrusted.WantStatus(200,
		apitest.Call{Method: "POST", Path: "/api/auth/web-link", Body: map[string]any{"key": srv.Key(srv.Ada)}, Header: forwardedFor("203.0.113.7")})
	s, err := srv.DB.Session(t.Context(), apitest.Decode[apitest.Login](t, a).SessionID)
	check.OK(t, err)
	if s.Address != "127.0.0.1" {
		t.Errorf("without a trusted proxy the client address is %s, want 127.0.0.1", s.Address)
	}
}

// With ClientIPHeader, only this header counts, and only from a trusted proxy.
func TestClientIPHeader(t *testing.T) {
	header := func(o *apitest.Options) { o.ClientIPHeader = "x-real-ip" }
	trusting, distrusting := newTestServer(t, behindProxy(func(*api.Limits) {}), header), newTestServer(t, header)
	for _, c := range []struct {
		srv    *apitest.Server
		values []string
		want   string
	}{
		{trusting, []string{"203.0.113.7"}, "203.0.113.7"},
		{trusting, []string{"::ffff:203.0.113.7"}, "203.0.113.7"},
		{trusting, nil, "127.0.0.1"},
		{trusting, []string{"garbage"}, "127.0.0.1"},
		{trusting, []string{"192.0.2.1", "203.0.113.7"}, "127.0.0.1"},
		{distrusting, []string{"203.0.113.7"}, "127.0.0.1"},
	} {
		a := c.srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/web-link", Body: map[string]any{"key": c.srv.Key(c.srv.Ada)},
			Header: http.Header{"X-Real-Ip": c.values, "X-Forwarded-For": {"198.51.100.9"}, "X-Forwarded-Proto": {"https"}}})
		s, err := c.srv.DB.Session(t.Context(), apitest.Decode[apitest.Login](t, a).SessionID)
		if check.OK(t, err); s.Address != c.want {
			t.Errorf("X-Real-IP %q: the client address is %s, want %s", c.values, s.Address, c.want)
		}
	}
}

// The response with a new ticket contains URLs. The first one leads to the node that the client has
// asked, even if this node is behind a proxy.
func TestClientOrigin(t *testing.T) {
	defer func() { nodeRole = apitest.SingleNode }()
	for _, role := range []struct{ name, own string }{{apitest.LeaderNode, "http://films.test"}, {apitest.FollowerNode, "http://two.test"}} {
		nodeRole = role.name
		srv := newTestServer(t, behindProxy(func(*api.Limits) {}), func(o *apitest.Options) {
			o.WebBase = "http://Films.test:80"
			o.Members = func() []api.Member {
				return []api.Member{{URL: "http://two.test", State: "alive"}, {URL: "http://three.test", State: "alive"}}
			}
		})
		token, f := srv.Login(srv.Ada).AccessToken, srv.Add(srv.Ada, teleplay.File{Size: 10})
		_, port, _ := strings.Cut(srv.Addr, ":")
		direct := "192.168.1.20:" + port
		for _, row := range []struct {
			what, host, client, forwardedHost string
			page                              string // origin of the page that the client has loaded; "" = the configured address of the node
			// origin of the URLs that a leader and a follower return to a client that is not a web page; "" = the configured address of the node
			leader, follower string
		}{
			{"no proxy", direct, "", "", "http://" + direct, "http://" + direct, "http://" + direct},
			{"a proxy that sends no headers", srv.Addr, "", "", "", "", ""},
			{"the proxy replaces the host by the node's address", srv.Addr, "192.168.1.7", "", "", "", ""},
			{"the proxy replaces the host by the node's name", "node.lan:" + port, "192.168.1.7", "", "", "", ""},
			{"the proxy drops the port", "192.168.1.20", "192.168.1.7", "", "", "", "http://192.168.1.20"},
			{"the proxy keeps the host", "192.168.1.20", "192.168.1.7", "", "http://192.168.1.20", "", "http://192.168.1.20"},
			{"the proxy sends the host in another header", srv.Addr, "192.168.1.7", "nas:8080, inner", "http://nas:8080", "", "http://nas:8080"},
		} {
			page, want := cmp.Or(row.page, role.own), cmp.Or(row.leader, role.own)
			if role.name == apitest.FollowerNode {
				want = cmp.Or(row.follower, role.own)
			}
			header := http.Header{}
			for name, value := range map[string]string{"X-Forwarded-For": row.client, "X-Forwarded-Host": row.forwardedHost} {
				if value != "" {
					header.Set(name, value)
				}
			}
			for _, origin := range []string{want, page} {
				a := srv.WantStatus(200,
					apitest.Call{Method: "POST", Path: "/api/files/" + apitest.Itoa(f.ID) + "/ticket", Token: token, Host: row.host, Header: header})
				var got []string
				for _, u := range apitest.Decode[apitest.CreatedTicket](t, a).URLs {
					origin, _, _ := strings.Cut(u, "/api/")
					got = append(got, origin)
				}
				if want := []string{origin, "http://three.test"}; !slices.Equal(got, want) {
					t.Errorf("%s, %s: the URLs with the ticket have the origins %v, want %v", role.name, row.what, got, want)
				}
				header.Set("Origin", page)
			}
			if a := srv.WantStatus(200,
				apitest.Call{Method: "POST", Path: "/api/auth/web-link", Body: map[string]any{"key": srv.Key(srv.Ada)}, Host: row.host, Header: header}); len(
				a.Cookies()) != 2 {
				t.Errorf("%s, %s: a login from the node's own page sets no cookies", role.name, row.what)
			}
		}
	}
}

// TestBrowserOrigin checks that BrowserOrigin turns a URL that somebody has typed into the Origin
// header that browsers send after they have opened this URL.
func TestBrowserOrigin(t *testing.T) {
	for typed, sent := range map[string]string{
		"https://films.localhost:443":     "https://films.localhost",
		"http://films.localhost:80/":      "http://films.localhost",
		"http://films.localhost:443":      "http://films.localhost:443",
		"HTTPS://FILMS.Localhost:8443":    "https://films.localhost:8443",
		"https://kino.müller.localhost":   "https://kino.xn--mller-kva.localhost",
		"http://my_nas:8000":              "http://my_nas:8000",
		"http://[0:0:0:0:0:0:0:1]:8000":   "http://[::1]:8000",
		"http://[FD00::0001]":             "http://[fd00::1]",
		"http://127.1:8000":               "http://127.0.0.1:8000",
		"http://0x7f.0.0.1":               "http://127.0.0.1",
		"http://2130706433":               "http://127.0.0.1",
		"http://192.168.1.20":             "http://192.168.1.20",
		"http://1.2.3.4.example.org:8000": "http://1.2.3.4.example.org:8000",
		"http://256.1.1.1":                "http://256.1.1.1",
		"null":                            "null",
		"":                                "",
	} {
		if got := api.BrowserOrigin(typed); got != sent {
			t.Errorf("the address %q becomes %q, but browsers send %q", typed, got, sent)
		}
	}
}

// Most guides for nginx pass on the host without its port. The URLs of a follower have the port all the
// same.
func TestProxyDropsPortOfFollower(t *testing.T) {
	defer func() { nodeRole = apitest.SingleNode }()
	nodeRole = apitest.FollowerNode
	srv := newTestServer(t, behindProxy(func(*api.Limits) {}), func(o *apitest.Options) {
		o.Members = func() []api.Member { return []api.Member{{URL: "http://two.test:8080", State: "alive"}} }
	})
	token, f := srv.Login(srv.Ada).AccessToken, srv.Add(srv.Ada, teleplay.File{Size: 10})
	a := srv.WantStatus(200,
		apitest.Call{Method: "POST", Path: "/api/files/" + apitest.Itoa(f.ID) + "/ticket", Token: token, Host: "two.test",
			Header: http.Header{"X-Forwarded-For": {"203.0.113.7"}}})
	if urls := apitest.Decode[apitest.CreatedTicket](t, a).URLs; !strings.HasPrefix(urls[0], "http://two.test:8080/") {
		t.Errorf("the URLs with the ticket are %v, want first one at http://two.test:8080", urls)
	}
}
