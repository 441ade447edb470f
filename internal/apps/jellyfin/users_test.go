package jellyfin_test

import (
	"net/http"
	"net/netip"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestNewLoginsFromTheInternetNeedHTTPS(t *testing.T) {
	srv := apitest.New(t, withJellyfin, func(o *apitest.Options) { o.TrustedProxies = []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")} })
	app, outside := quickConnect(srv, srv.Ada, 0, "tv"), http.Header{"X-Forwarded-For": {"203.0.113.7"}}
	for call, status := range map[string]int{
		"POST /QuickConnect/Initiate": 403, "GET /QuickConnect/Connect": 403, "POST /Users/AuthenticateWithQuickConnect": 403,
		"POST /Users/AuthenticateByName": 403, "GET /Branding/Configuration": 200,
	} {
		method, path, _ := strings.Cut(call, " ")
		if body := srv.WantRaw(status, apitest.Call{Method: method, Path: "/jellyfin" + path, Header: outside}); !strings.Contains(string(body), "https://") {
			t.Errorf("%s does not say what to do: %s", call, body)
		}
	}
	srv.WantRaw(200, apitest.Call{Method: "GET", Path: "/jellyfin/Users/Me?api_key=" + app.token, Header: outside})
	outside.Set("X-Forwarded-Proto", "https")
	srv.WantRaw(200, apitest.Call{Method: "POST", Path: "/jellyfin/QuickConnect/Initiate", Header: outside})
}
