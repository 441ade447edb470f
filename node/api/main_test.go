package api_test

import (
	"io"
	"testing"

	"github.com/valyala/fasthttp"
	"go.uber.org/goleak"

	"github.com/teleplay/teleplay/node/api"
)

func TestMain(m *testing.M) { runTests(m) }

// runTests is the TestMain of a package that starts servers. It fails if goroutines are left.
func runTests(m *testing.M) {
	// fasthttp starts a goroutine for the current date that never ends. It is started here, because
	// a synctest bubble in which it started would wait for it forever. The goroutine that cleans
	// fasthttp's worker pool sleeps for a while after a shutdown. goleak ignores both goroutines.
	_, _ = new(fasthttp.Response).WriteTo(io.Discard)
	goleak.VerifyTestMain(m,
		goleak.IgnoreAnyFunction("github.com/valyala/fasthttp.updateServerDate.func1"),
		goleak.IgnoreAnyFunction("github.com/valyala/fasthttp.(*workerPool).Start.func2"))
}

// nodeRole is the role of the servers that newTestServer starts, so that one test can repeat others on a follower.
var nodeRole = singleNode

func newTestServer(t *testing.T, change ...func(*options)) *testServer {
	t.Helper()
	return newTestServerWithDB(t, "", change...)
}

// newTestServerWithDB starts a server whose catalog uses the database with this URL.
func newTestServerWithDB(t *testing.T, database string, change ...func(*options)) *testServer {
	t.Helper()
	patient := func(a *api.API) {
		api.WaitForSlowClients(a)
		api.SendNoBeats(a)
	}
	return setup{database: database, role: nodeRole, adjust: patient}.start(t, change...)
}
