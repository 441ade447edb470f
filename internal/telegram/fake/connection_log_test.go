package fake

import (
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestForgottenSession: after POST /sessions/forget the server no longer knows the client's
// session, but keeps its connection open. The client's next message starts a new session with the
// same id. The client gets updates again after its first query in the new session.
func TestForgottenSession(t *testing.T) {
	w := startWithWorld(t)
	c := w.readyClient(mainBot)
	if got := w.control("POST", "/sessions/forget", `{"account":7000001}`, http.StatusOK); got != `{"forgotten":1}` {
		t.Errorf("POST /sessions/forget returned %s, want one forgotten session", got)
	}
	must(w.world.sendToBot(testUser, mainBot, userMessage{Text: "lost"}))(t)
	c.send(&mt.PingRequest{PingID: 1})
	c.expect(&mt.NewSessionCreated{})
	c.expect(&mt.Pong{})
	c.response(c.send(getStateCall))
	must(w.world.sendToBot(testUser, mainBot, userMessage{Text: "received"}))(t)
	var u tg.Updates
	c.expect(&u)
	if m, ok := u.Updates[0].(*tg.UpdateNewMessage).Message.(*tg.Message); !ok || m.Message != "received" {
		t.Errorf("the client got the update %+v, want the message that was sent after its first query", u)
	}
}

// TestSessionsShow: the log for GET /sessions has an entry for each session and connection, which
// also says who closed the connection.
func TestSessionsShow(t *testing.T) {
	clock := newTestClock()
	w := startWithOptions(t, Options{Now: clock.now})
	begun := jsonTime{clock.now()}
	c := w.readyClient(mainBot)
	c.response(c.send(getStateCall))
	quiet := w.sameKeyClient(c)
	quiet.response(quiet.send(&tg.HelpGetConfigRequest{}))
	w.readyClient(otherBot)

	open := w.sessionLog.list(mainBot, nil)
	if len(open) != 2 || len(w.sessionLog.list(0, nil)) != 3 {
		t.Fatalf("the bot's entries in the session log are %+v, want 2, and 3 of all accounts", open)
	}
	for i := range open {
		if open[i].BytesSent < 100 || open[i].BytesReceived < 60 || open[i].Remote == "" {
			t.Errorf("an entry has too few bytes or no remote address: %+v", open[i])
		}
		open[i].BytesSent, open[i].BytesReceived, open[i].Remote = 0, 0, ""
	}
	key := hexID(c.key.IntID())
	want := []sessionView{
		{Session: hexID(c.session), Key: key, Account: mainBot, DC: 2, Connection: 1, Updates: true, Opened: begun, Calls: 2},
		{Session: hexID(quiet.session), Key: key, Account: mainBot, DC: 2, Connection: 2, Opened: begun, Calls: 1},
	}
	if d := cmp.Diff(want, open); d != "" {
		t.Errorf("wrong list of open sessions (-want +got):\n%s", d)
	}

	clock.add(time.Second)
	_ = c.c.Close()
	w.control("POST", "/connections/reset", `{"connection":2}`, http.StatusOK)
	closed, still := false, true
	wait.Until(w.t, "two of the bot's connections are closed", func() bool { return len(w.sessionLog.list(mainBot, &closed)) == 2 })
	for i, by := range []string{"client", "fault"} {
		if v := w.sessionLog.list(mainBot, &closed)[i]; v.ClosedBy != by || v.Closed == nil || !v.Closed.Equal(clock.now()) || v.Connection != int64(i+1) {
			t.Errorf("the entry of a closed connection is %+v, want that the client closed connection 1 and a fault connection 2", v)
		}
	}
	if list := w.sessionLog.list(0, &still); len(list) != 1 || list[0].Account != otherBot || list[0].Closed != nil {
		t.Errorf("the entries of open connections are %+v, want only that of the other bot", list)
	}

	// After its login was revoked, a session is still listed with its last account.
	w.control("POST", "/sessions/revoke", `{"account":7000002,"error":"SESSION_REVOKED"}`, http.StatusOK)
	if list := w.sessionLog.list(otherBot, &still); len(list) != 1 {
		t.Errorf("the entries of the bot whose login was revoked are %+v, want one", list)
	}
}

// TestSessionCountsSentBytes: the statistics and the session log count bytes when the server sends
// them, not when it queues them.
func TestSessionCountsSentBytes(t *testing.T) {
	withServer(t, Options{Network: Shape{Rate: 1000}}, func(t *testing.T, w *testServer) {
		c := w.readyClient(mainBot)
		f := w.postFile(mainBot, 2, 100<<20)
		f.Limit = 1 << 20
		time.Sleep(time.Second) // wait until all earlier responses have been sent
		synctest.Wait()
		before := w.stats.view().Totals.BytesSent
		go func() {
			for {
				if _, _, err := c.recv(); err != nil {
					return
				}
			}
		}()
		for range 8 {
			c.send(f)
		}
		time.Sleep(10 * time.Second)
		synctest.Wait()
		sent, session := w.stats.view().Totals.BytesSent, w.sessionLog.list(0, nil)[0].BytesSent
		if sent-before < 9_000 || sent-before > 10_000 || session != sent {
			t.Errorf("at 1000 bytes/s the statistics counted %d bytes in 10 s, want 9000 to 10000; they have %d bytes in total, but the session log has %d",
				sent-before, sent, session)
		}
		c.c.Close()
	})
}
