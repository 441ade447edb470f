package fake

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/bin"
	gotdcodec "github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tg"
)

// methodCounts returns the statistics of GET /stats for the calls of one RPC method by one account.
func (w *testServer) methodCounts(account int64, name string) methodView {
	synctest.Wait()
	return w.stats.view().Accounts[account].Methods[name]
}

// lastCall returns the newest entry of the server's log of RPC calls (GET /calls).
func (w *testServer) lastCall() callEntry {
	synctest.Wait()
	list, _, _, _ := w.calls.list(callFilter{}, 0, 1000)
	return list[len(list)-1]
}

// login returns the RPC request that logs in the bot with this index in the list of all bots.
func (w *testServer) login(bot int) *tg.AuthImportBotAuthorizationRequest {
	return &tg.AuthImportBotAuthorizationRequest{APIID: 1, APIHash: "x", BotAuthToken: w.world.bots()[bot].Token}
}

// TestDurationIncludesThinkTime: the simulated time that the server needs for a query (think) is
// part of the call's duration in the log. Several calls spend it at once.
func TestDurationIncludesThinkTime(t *testing.T) {
	withServer(t, Options{Network: Shape{Think: 300 * time.Millisecond}}, func(t *testing.T, w *testServer) {
		c := w.readyClient(mainBot)
		for range 8 {
			c.send(getStateCall)
		}
		time.Sleep(time.Second)
		if m := w.methodCounts(mainBot, "updates.getState"); m.OK != 8 {
			t.Errorf(
				"after 8 calls of 300 ms at the same time, the statistics of updates.getState are %+v, want 8 successful calls",
				m)
		}
		if took := time.Duration(w.lastCall().Took); took != 300*time.Millisecond {
			t.Errorf("the call log says that the latest call took %v, want 300 ms", took)
		}
	})
}

// TestCallAfterLogin: a call that waits for the end of a login (invokeAfterMsg) counts for the bot
// that has logged in, and not for account 0.
func TestCallAfterLogin(t *testing.T) {
	withServer(t, Options{}, func(t *testing.T, w *testServer) {
		c := w.client(0)
		w.orderFault(`{"method":"auth.importBotAuthorization","do":{"delay":"1s"}}`)
		first := c.send(layered(tg.Layer, w.login(0)))
		var b bin.Buffer
		b.PutID(tg.InvokeAfterMsgRequestTypeID)
		b.PutLong(first)
		c.response(c.send(append(encodedQuery(b.Buf), encoded(getStateCall)...)))
		if m := w.methodCounts(mainBot, "updates.getState"); m.Calls != 1 || m.OK != 1 {
			t.Errorf("the bot's statistics of the call that waited for the login are %+v, want one successful call", m)
		}
		if _, any := w.stats.view().Accounts[0].Methods["updates.getState"]; any {
			t.Error("the statistics also count the call that waited for the login for account 0, want it only for the bot")
		}
	})
}

// TestLoginWithFailedResponse: if a fault replaces the response to a login by an error, the bot is
// logged in nevertheless, and the statistics count the login.
func TestLoginWithFailedResponse(t *testing.T) {
	withServer(t, Options{}, func(t *testing.T, w *testServer) {
		c := w.client(0)
		w.orderFault(`{"method":"auth.importBotAuthorization","executed":true,"do":{"error":{"code":500,"message":"INTERNAL"}}}`)
		if got := c.result(c.send(layered(tg.Layer, w.login(0)))); got != "INTERNAL" {
			t.Errorf("the login got the result %s, want INTERNAL", got)
		}
		if got := c.result(c.send(getStateCall)); got != "ok" {
			t.Errorf("updates.getState got the result %s, want ok", got)
		}
		if v := w.stats.view(); v.Totals.Logins != 1 || v.Accounts[mainBot].Logins != 1 {
			t.Errorf("the server counted %d logins in total and %d of the bot, want one each", v.Totals.Logins, v.Accounts[mainBot].Logins)
		}
	})
}

// TestDroppedResponse: if a fault suppresses the response to an executed call, the call has the
// result "lost" in the log. It counts neither as successful nor as failed, and with no file bytes.
func TestDroppedResponse(t *testing.T) {
	withServer(t, Options{}, func(t *testing.T, w *testServer) {
		c := w.readyClient(mainBot)
		f := w.postFile(mainBot, 2, 100<<20)
		for _, do := range []string{`{"drop":true}`, `{"transport":-404}`} {
			w.control("POST", "/stats/reset", "", 200)
			w.orderFault(`{"method":"upload.getFile","executed":true,"do":` + do + `}`)
			c.send(f)
			if m := w.methodCounts(mainBot, fileMethod); m.Calls != 1 || m.OK != 0 || m.Bytes != 0 || len(m.Errors) != 0 {
				t.Errorf("fault %s: the statistics of upload.getFile are %+v, want one call without a result and without bytes", do, m)
			}
			if e := w.lastCall(); e.Method != fileMethod || e.Result != "lost" || e.Bytes != 0 {
				t.Errorf("fault %s: the newest entry of the call log is %+v, want the result lost and no bytes", do, e)
			}
		}
	})
}

// TestLoginAboveConnectionLimit: if a bot logs in and then has more connections than it may have,
// the new one gets the transport error −429 and is closed. The login stays valid, and its response
// arrives on the bot's next allowed connection.
func TestLoginAboveConnectionLimit(t *testing.T) {
	withServer(t, Options{Limits: Limits{ConnectionsPerAccount: 1}}, func(t *testing.T, w *testServer) {
		first := w.readyClient(mainBot)
		c := w.client(0)
		c.nearestDC(c.send(layered(tg.Layer, nearest)))
		query := c.send(w.login(0))
		if _, _, err := c.recv(); protocolCode(err) != 429 {
			t.Errorf("the connection above the account's limit got %v, want the transport error −429", err)
		}
		if _, _, err := c.recv(); err == nil {
			t.Error("the server left the connection above the account's limit open after its error, want it closed")
		}
		if n := w.stats.view().Accounts[mainBot].countView; n.Connections != 1 || n.ConnectionsMax != 1 || n.Logins != 1 {
			t.Errorf("the account's counters are %+v, want one connection and one login", n)
		}
		first.c.Close()
		synctest.Wait()
		c.c = w.framed(2, gotdcodec.Intermediate{})
		c.send(nearest)
		if got := c.result(query); got != "ok" {
			t.Errorf("the response to the login has the result %s on the next allowed connection, want ok", got)
		}
	})
}

// TestInvalidCallIsCounted: a call that the server cannot decode completely appears in the call log
// and in the statistics, under the name of its outermost method.
func TestInvalidCallIsCounted(t *testing.T) {
	withServer(t, Options{}, func(t *testing.T, w *testServer) {
		c := w.readyClient(mainBot)
		broken := layered(tg.Layer, nearest)[:8]
		if got := c.result(c.send(broken)); got != "INPUT_CONSTRUCTOR_INVALID" {
			t.Errorf("a broken request got the result %s, want INPUT_CONSTRUCTOR_INVALID", got)
		}
		if e := w.lastCall(); e.Method != "invokeWithLayer" || e.Result != "INPUT_CONSTRUCTOR_INVALID" || e.Account != mainBot {
			t.Errorf("the newest entry of the call log is %+v, want the call that cannot be decoded", e)
		}
		if m := w.methodCounts(mainBot, "invokeWithLayer"); m.Calls != 1 || m.Errors["INPUT_CONSTRUCTOR_INVALID"] != 1 {
			t.Errorf("the statistics of invokeWithLayer are %+v, want one call that cannot be decoded", m)
		}
	})
}
