package fake

import (
	"bytes"
	"testing"
	"time"

	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestFaultDrop: a call that a fault with the action "drop" hits gets an acknowledgment, but no
// response, even if the client sends the same call again.
func TestFaultDrop(t *testing.T) {
	w := startWithoutControl(t)
	c := w.readyClient(mainBot)
	if _, err := w.world.changeSettings([]byte(`{"ack_after":"20ms"}`)); err != nil {
		t.Fatal(err)
	}
	for _, executed := range []string{"false", "true"} {
		fault := w.orderFault(`{"method":"updates.getState","executed":` + executed + `,"do":{"drop":true}}`)
		id := c.send(getStateCall)
		for range 2 {
			var a mt.MsgsAck
			c.expect(&a)
			if len(a.MsgIDs) != 1 || a.MsgIDs[0] != id {
				t.Fatalf("the server acknowledged the messages %v, want %d, the call whose response is dropped", a.MsgIDs, id)
			}
			c.sendWith(id, c.seq-1, getStateCall)
		}
		var a mt.MsgsAck
		c.expect(&a)
		c.nearestDC(c.send(nearest))
		list, _, _, _ := w.calls.list(callFilter{Method: "updates.getState"}, 0, maxLimit)
		if last := list[len(list)-1]; last.Fault != fault || last.Result != "lost" {
			t.Errorf("fault with executed=%s: the newest entry of the call log is %+v, want the fault and the result lost", executed, last)
		}
	}
	m := w.stats.view().Accounts[mainBot].Methods["updates.getState"]
	if m.Calls != 2 || m.OK != 0 || len(m.Errors) != 0 {
		t.Errorf("the statistics of two calls whose responses were dropped are %+v, want 2 calls, neither successful nor failed", m)
	}
}

// TestFaultTwice: with the fault action "twice", the server sends the result of a call twice, in
// two messages.
func TestFaultTwice(t *testing.T) {
	w := startWithoutControl(t)
	c := w.readyClient(mainBot)
	w.orderFault(`{"method":"updates.getState","do":{"twice":true}}`)
	id := c.send(getStateCall)
	first, a := c.response(id)
	second, b := c.response(id)
	if first == second || !bytes.Equal(a.Buf, b.Buf) {
		t.Errorf("the client got the messages %d and %d, want two different messages with the same result", first, second)
	}
	c.expectNoUpdate(getStateCall)
}

// TestConnectionFaults checks the fault actions that affect a connection: "reset" resets it,
// and "transport" sends a transport error.
func TestConnectionFaults(t *testing.T) {
	w := startWithOptions(t, Options{})
	for _, test := range []struct {
		do     string
		code   int32 // transport error that the client gets, without its minus sign; 0 = the connection is closed without a transport error
		closes bool
	}{{`{"reset":true}`, 0, true}, {`{"transport":-429}`, 429, true}, {`{"transport":-404}`, 404, false}} {
		c := w.readyClient(mainBot)
		w.orderFault(`{"method":"updates.getState","do":` + test.do + `}`)
		c.send(getStateCall)
		_, _, err := c.recv()
		if protocolCode(err) != test.code || err == nil {
			t.Errorf("fault action %s: the client got %v instead of the expected transport error or end of the connection", test.do, err)
		}
		if test.code != 0 && test.closes {
			if _, _, err = c.recv(); err == nil || protocolCode(err) != 0 {
				t.Errorf("fault action %s: after the transport error the client got %v, want a closed connection", test.do, err)
			}
		}
		if !test.closes {
			c.nearestDC(c.send(nearest))
		}
	}

	closed := false
	for _, s := range w.sessionLog.list(0, &closed) {
		if s.ClosedBy != "fault" && s.ClosedBy != "server" {
			t.Errorf("the session log says that a connection was closed by %s, want fault or server", s.ClosedBy)
		}
	}
}

// TestFaultResetExecuted: a fault resets the connection after the server has executed a call. When
// the client continues its session over a new connection, it gets the response to the call.
func TestFaultResetExecuted(t *testing.T) {
	w := startWithOptions(t, Options{})
	c := w.readyClient(mainBot)
	w.orderFault(`{"method":"updates.getState","executed":true,"do":{"reset":true}}`)
	id := c.send(getStateCall)
	if _, _, err := c.recv(); err == nil {
		t.Fatal("the fault did not reset the connection")
	}
	back := newClient(t, w.client(0).c, c.key, c.salt)
	back.session, back.seq = c.session, c.seq
	back.send(nearest)
	_, b := back.response(id)
	var s tg.UpdatesState
	if err := s.Decode(b); err != nil {
		t.Error(err)
	}
}

// TestFaultStall: the fault action "stall" stops all bytes of a connection for a time. After this
// time the client gets the response to the call if the server has executed it, and otherwise no
// response.
func TestFaultStall(t *testing.T) {
	w := startWithOptions(t, Options{})
	c := w.readyClient(mainBot)
	w.orderFault(`{"method":"updates.getState","executed":true,"do":{"stall":"100ms"}}`)
	begun := time.Now()
	c.response(c.send(getStateCall))
	if d := time.Since(begun); d < 100*time.Millisecond {
		t.Errorf("the response to the executed call came after %v, want at least the 100 ms of the stall", d)
	}
	w.orderFault(`{"method":"updates.getState","do":{"stall":"20ms"}}`)
	lost := c.send(getStateCall)
	wait.Until(w.t, "the call was lost", func() bool {
		list, _, _, _ := w.calls.list(callFilter{Method: "updates.getState"}, 0, maxLimit)
		return len(list) == 2 && list[1].Result == "lost"
	})
	c.send(nearest)
	for range 2 { // before the response to the next call, the client may get one other message
		_, b, err := c.recv()
		if err != nil {
			t.Fatal(err)
		}
		if kind, _ := b.PeekID(); kind != proto.ResultTypeID {
			continue
		}
		var r proto.Result
		if err := r.Decode(b); err != nil || r.RequestMessageID == lost {
			t.Errorf("the call that the server did not execute got a response, or an invalid one: %v", err)
		}
		return
	}
	t.Error("the server did not respond to a call after the stall of the previous one, want a response")
}

// TestFaultOnLogin: a fault for an account also affects the call that logs the account in, although
// the connection is not logged in yet.
func TestFaultOnLogin(t *testing.T) {
	clock := newTestClock()
	w := startWithOptions(t, Options{Now: clock.now})
	login := func(bot int) string {
		c := w.client(0)
		return c.result(c.send(layered(tg.Layer, &tg.AuthImportBotAuthorizationRequest{APIID: 1, APIHash: "x", BotAuthToken: w.world.bots()[bot].Token})))
	}
	id := w.orderFault(`{"method":"auth.importBotAuthorization","account":7000001,"do":{"error":{"code":420,"message":"FLOOD_WAIT_1000"}}}`)
	for i, want := range []string{"ok", "FLOOD_WAIT_1000", "FLOOD_WAIT_990"} {
		if got := login([]int{1, 0, 0}[i]); got != want {
			t.Errorf("login attempt %d returned %s, want %s", i, got, want)
		}
		clock.add(time.Duration(i*10) * time.Second)
	}
	if v := w.stats.view().Accounts[mainBot]; w.hits(id) != 1 || v.Floods != 1 || v.CallsWhileFlooded != 1 || v.Logins != 0 {
		t.Errorf("the fault has affected %d calls, want 1; the bot's counters are %+v, want one flood wait, one call during it and no login",
			w.hits(id), v.countView)
	}
}
