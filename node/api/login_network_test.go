package api_test

import (
	"net/http"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

func onLeaderAndFollower(t *testing.T, test func(*testing.T)) {
	defer func() { nodeRole = apitest.SingleNode }()
	for _, nodeRole = range []string{apitest.SingleNode, apitest.FollowerNode} {
		t.Run(nodeRole, test)
	}
}

func TestNewLoginsFromTheInternetNeedHTTPS(t *testing.T) {
	onLeaderAndFollower(t, func(t *testing.T) {
		srv := newTestServer(t, behindProxy(func(*api.Limits) {}), func(o *apitest.Options) { o.WebBase = "https://films.test" })
		old, key := srv.Login(srv.Ada), map[string]any{"key": srv.Key(srv.Ada)}
		plain := http.Header{"X-Forwarded-For": {"203.0.113.7"}, "Tp-Network": {"false,"}}
		for path, body := range map[string]map[string]any{
			"code/generate": {"device_name": "TV"}, "generate-code": {}, "code/verify": {"device_code": "a"}, "verify-code": {"code": "123456"},
			"code": {"code": "123456"}, "web-link": key, "telegram": {"init_data": "a"},
		} {
			srv.WantError(403, "https_required", apitest.Call{Method: "POST", Path: "/api/auth/" + path, Body: body, Header: plain, Host: "films.test"})
		}
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/web-link", Body: key, Header: forwardedFor("203.0.113.7")})
		for _, home := range []string{"192.168.1.5", "100.101.1.2"} {
			srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Header: http.Header{"X-Forwarded-For": {home}}})
		}
		srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/files", Token: old.AccessToken, Header: plain})
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/refresh", Body: map[string]any{"refresh_token": old.RefreshToken}, Header: plain})
	})
}

func TestPublicHTTPLoginsCanBeAllowed(t *testing.T) {
	srv := newTestServer(t, behindProxy(func(*api.Limits) {}), func(o *apitest.Options) { o.PublicHTTPLogins = true })
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Header: http.Header{"X-Forwarded-For": {"203.0.113.7"}}})
}

func TestCodesKnowTheirNetwork(t *testing.T) {
	onLeaderAndFollower(t, func(t *testing.T) {
		trusting, distrusting := newTestServer(t, behindProxy(func(*api.Limits) {})), newTestServer(t)
		for _, c := range []struct {
			srv    *apitest.Server
			header http.Header
			want   teleplay.Network
		}{
			{distrusting, nil, teleplay.HomeNetwork},
			{distrusting, forwardedFor("192.168.1.5"), teleplay.UnknownNetwork},
			{trusting, forwardedFor("192.168.1.5"), teleplay.HomeNetwork},
			{trusting, forwardedFor("203.0.113.7, 10.0.0.1"), teleplay.PublicNetwork},
			{trusting, forwardedFor("203.0.113.7, 172.16.80.1"), teleplay.UnknownNetwork}, // a tunnel in front of the trusted proxy
			{trusting, http.Header{"X-Forwarded-Proto": {"https"}}, teleplay.UnknownNetwork},
		} {
			made := apitest.Decode[apitest.LoginCode](t, c.srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Header: c.header}))
			code, err := c.srv.DB.ClaimCode(t.Context(), made.Code, c.srv.Ada.ID)
			if check.OK(t, err); code.Network != c.want {
				t.Errorf("with the headers %v, the network is %q, want %q", c.header, code.Network, c.want)
			}
		}
	})
}
