package fake

import (
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/tg"
)

// TestConnectionsResetAtOnce: as soon as POST /connections/reset has returned, the connections that
// it has closed no longer count: not in the statistics, not in the list of open sessions, and not
// towards the limit of connections.
func TestConnectionsResetAtOnce(t *testing.T) {
	w := startWithOptions(t, Options{Limits: Limits{ConnectionsPerAccount: 4}})
	open := true
	for range 50 {
		for range 4 {
			w.readyClient(mainBot)
		}
		if got := w.control("POST", "/connections/reset", "{}", http.StatusOK); got != `{"closed":4}` {
			t.Fatalf("POST /connections/reset returned %s, want 4 closed connections", got)
		}
		v := w.stats.view()
		if v.Totals.Connections != 0 || v.Accounts[mainBot].Connections != 0 || len(w.sessionLog.list(0, &open)) != 0 {
			t.Fatalf("after all connections were reset, the server still counts %d connections, %d of the bot, and the open sessions %+v",
				v.Totals.Connections, v.Accounts[mainBot].Connections, w.sessionLog.list(0, &open))
		}
	}
}

// TestLoginAfterConnectionReset: the connection of a bot is reset while the server still works on
// the bot's login. The server's statistics then show one login of the bot, but no open connection.
func TestLoginAfterConnectionReset(t *testing.T) {
	withServer(t, Options{Network: Shape{Think: time.Second}}, func(t *testing.T, w *testServer) {
		c := w.client(0)
		c.send(layered(tg.Layer, w.login(0)))
		synctest.Wait()
		w.control("POST", "/connections/reset", "{}", http.StatusOK)
		time.Sleep(2 * time.Second)
		if n := w.stats.view().Accounts[mainBot].countView; n.Logins != 1 || n.Connections != 0 {
			t.Errorf("the bot's counters are %+v, want one login and no connection", n)
		}
	})
}
