package api_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/node/api"
)

// sameMachine sets a WEB_BASE_URL that works only on this machine. Then the URLs in responses lead to
// the address that the test has asked.
func sameMachine(o *apitest.Options) { o.WebBase = "http://localhost" }

func TestMain(m *testing.M) { apitest.Main(m) }

func newTestServer(t *testing.T, change ...func(*apitest.Options)) *apitest.Server {
	t.Helper()
	return newTestServerWithDB(t, "", change...)
}

// nodeRole is the role of the servers that newTestServer starts, so that one test can repeat others on a follower.
var nodeRole = apitest.SingleNode

// newTestServerWithDB starts a server whose catalog uses the database with this URL.
func newTestServerWithDB(t *testing.T, database string, change ...func(*apitest.Options)) *apitest.Server {
	t.Helper()
	patient := func(a *api.API) {
		api.WaitForSlowClients(a)
		api.SendNoBeats(a)
	}
	return apitest.Setup{Database: database, Role: nodeRole, Adjust: patient}.Start(t, change...)
}
