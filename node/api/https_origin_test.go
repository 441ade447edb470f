package api_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/node/api"
)

func TestHTTPSOrigin(t *testing.T) {
	srv := newTestServer(t)
	for _, c := range []struct {
		name, webBase, want string
		other               api.Member
	}{
		{"no HTTPS", "http://films.test", `null`, api.Member{URL: "http://10.0.0.2:8000"}},
		{"a proxy", "https://films.test", `"https://films.test"`, api.Member{URL: "https://other.test"}},
		{"another node", "http://films.test", `"https://other.test:8443"`, api.Member{URL: "https://other.test:8443"}},
		{"a node in another house", "http://films.test", `null`, api.Member{URL: "https://other.test", Site: "cabin"}},
	} {
		node := srv.AnotherNode(func(o *apitest.Options) {
			o.WebBase, o.Members = c.webBase, func() []api.Member { return []api.Member{{URL: "http://10.0.0.1:8000"}, c.other} }
		})
		call := apitest.Call{Method: "GET", Path: "/api/https", Token: node.Login(srv.Bob).AccessToken, Host: "10.0.0.1:8000"}
		if got := string(node.WantStatus(200, call).Bytes); got != `{"origin":`+c.want+"}" {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}
