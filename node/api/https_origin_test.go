package api_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node/api"
)

const askedNode, otherNode = "http://10.0.0.1:8000", "http://10.0.0.2:8000"

// nodeNames has the origins of automatic HTTPS, by the URLs of their nodes.
type nodeNames struct {
	api.NoHTTPS
	byURL map[string]string
}

func (n nodeNames) Origin() string                { return n.byURL[askedNode] }
func (n nodeNames) OriginOf(_, url string) string { return n.byURL[url] }
func (n nodeNames) Origins() []string             { return slices.Collect(maps.Values(n.byURL)) }

func withNames(webBase string, other api.Member, names map[string]string) func(*apitest.Options) {
	return func(o *apitest.Options) {
		o.WebBase, o.HTTPS, other.State = webBase, nodeNames{byURL: names}, "alive"
		o.Members = func() []api.Member { return []api.Member{{URL: askedNode, State: "alive"}, other} }
	}
}

func TestHTTPSOrigin(t *testing.T) {
	srv, plain := newTestServer(t), api.Member{URL: otherNode}
	for want, change := range map[string]func(*apitest.Options){
		`"https://own.test:8443"`:   withNames("https://films.test", plain, map[string]string{askedNode: "https://own.test:8443"}),
		`"https://films.test"`:      withNames("https://films.test", api.Member{URL: "https://other.test"}, nil),
		`"https://other.test"`:      withNames(askedNode, api.Member{URL: "https://other.test"}, nil),
		`"https://other.test:8443"`: withNames(askedNode, plain, map[string]string{otherNode: "https://other.test:8443"}),
		`null`:                      withNames(askedNode, api.Member{URL: "https://other.test", Site: "cabin"}, nil),
	} {
		call := apitest.Call{Method: "GET", Path: "/api/https", Token: srv.Login(srv.Bob).AccessToken, Host: "10.0.0.1:8000"}
		check.Equal(t, string(srv.AnotherNode(change).WantStatus(200, call).Bytes), `{"origin":`+want+"}")
	}
}

// The name of a node leads to a private address, which a viewer who comes through a proxy may not reach.
func TestPagesBehindAProxyGetNoNamesOfNodes(t *testing.T) {
	srv := newTestServer(t, withNames("https://films.test", api.Member{URL: otherNode}, map[string]string{otherNode: "https://other.test:8443"}))
	nodes := srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/cluster", Token: srv.Login(srv.Bob).AccessToken, Host: "films.test"})
	if text := string(nodes.Bytes); !strings.Contains(text, "https://films.test") || strings.Contains(text, "other.test") {
		t.Errorf("the page gets the nodes %s", text)
	}
}
