package api_test

import (
	"encoding/json"
	"net/http"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

// Only a client that knows JWT_SECRET learns how its request reached the node, for example through
// a proxy.
func TestProxyCheck(t *testing.T) {
	change := func(o *apitest.Options) { o.TrustedProxies = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")} }
	srv := newTestServer(t, change)
	key, now := []byte("a secret of at least thirty-two bytes"), srv.Clock.Now()
	ask := func(probe string, header http.Header) string {
		t.Helper()
		if header == nil {
			header = http.Header{}
		}
		header.Set(api.ProxyCheckHeader, probe)
		return srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/health", Header: header}).Header.Get(api.ProxyReportHeader)
	}
	for _, row := range []struct {
		header http.Header
		want   api.ProxyReport
	}{
		{nil, api.ProxyReport{Trusted: true, Origin: "http://films.test", Client: "127.0.0.1"}},
		{http.Header{"X-Forwarded-For": {"203.0.113.7"}, "X-Forwarded-Proto": {"https"}},
			api.ProxyReport{Trusted: true, Forwarded: true, HTTPS: true, Origin: "http://films.test", Client: "203.0.113.7"}},
	} {
		var got api.ProxyReport
		check.OK(t, json.Unmarshal([]byte(ask(api.ProxyCheck(key, now), row.header)), &got))
		if diff := cmp.Diff(row.want, got, cmpopts.IgnoreFields(got, "Peer")); diff != "" || !strings.HasPrefix(got.Peer, "127.0.0.1:") {
			t.Errorf("wrong report about the proxy: %s, or wrong address of the peer: %s", diff, got.Peer)
		}
	}
	for name, probe := range map[string]string{
		"nothing": "", "invalid value": "hello", "another secret": api.ProxyCheck([]byte("another secret of that length ..."), now),
		"expired": api.ProxyCheck(key, now.Add(-6*time.Minute)), "changed date": "9" + api.ProxyCheck(key, now),
	} {
		if seen := ask(probe, nil); seen != "" {
			t.Errorf("proxy check with %s: the response must contain no report, but contains %s", name, seen)
		}
	}
}
