package fake

import (
	"encoding/json"
	"net/http"
	"testing"
	"time"

	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
	"github.com/gotd/td/tg"
)

// at makes the client compute its next msg_ids from a clock that is ahead of the test's clock by d,
// or behind it if d is negative. The client also starts a new session, because the new msg_ids may
// be lower than those of the old session.
func (c *client) at(clock *testClock, d time.Duration) {
	c.session++
	c.seq = 0
	c.ids = proto.NewMessageIDGen(func() time.Time { return clock.now().Add(d) })
}

// TestClock: after PUT /clock, clients see the server's new time in dates, msg_ids and salts, and
// the server checks their msg_ids by it. Logs have the true time.
func TestClock(t *testing.T) {
	clock := newTestClock()
	w := startWithOptions(t, Options{Now: clock.now})
	c := w.readyClient(mainBot)
	const skew = -5 * time.Hour
	want, _ := json.Marshal(clockView{jsonTime{clock.now().Add(skew)}, jsonDuration(skew)})
	if got := w.control("PUT", "/clock", `{"skew":"-5h"}`, http.StatusOK); got != string(want) {
		t.Errorf("PUT /clock returned the clock %s, want %s", got, want)
	}
	if got := w.control("GET", "/clock", "", http.StatusOK); got != string(want) {
		t.Errorf("GET /clock returned %s, want %s", got, want)
	}

	id := c.send(nearest)
	if got, code := c.refusal(); got != id || code != 17 {
		t.Errorf("a message whose msg_id has the true time got the error code %d (for message %d), want 17 from a server whose clock is 5 hours late",
			code, got)
	}
	c.at(clock, skew)
	c.send(nearest)
	var salt mt.BadServerSalt
	if m := proto.MessageID(c.expect(&salt)); m.Time().Sub(clock.now().Add(skew)).Abs() > time.Second {
		t.Errorf("the msg_id of the server's message has the time %v, want the time of its wrong clock", m.Time())
	}
	if salt.NewServerSalt == c.salt {
		t.Error("the server has the same salt after its clock was changed by 5 hours, want a new one")
	}
	c.salt = salt.NewServerSalt
	_, b := c.response(c.send(getStateCall))
	var s tg.UpdatesState
	if err := s.Decode(b); err != nil || int64(s.Date) != clock.now().Add(skew).Unix() {
		t.Errorf("updates.getState returned the date %d and error %v, want the time of the server's wrong clock", s.Date, err)
	}

	for skew, code := range map[time.Duration]int{-301 * time.Second: 16, -299 * time.Second: 0, 29 * time.Second: 0, 31 * time.Second: 17} {
		d := w.client(mainBot)
		d.at(clock, -5*time.Hour+skew)
		d.salt = w.keyring.find(2, d.key.ID).salt(w.clock.now())
		id := d.send(nearest)
		if code == 0 {
			d.failure(id) // any RPC error, here CONNECTION_NOT_INITED, means that the server accepted the msg_id
		} else if got, n := d.refusal(); got != id || n != code {
			t.Errorf("a client whose clock differs by %v from the server's got the error code %d, want %d", skew, n, code)
		}
	}
	list, _, _, _ := w.calls.list(callFilter{Method: "updates.getState"}, 0, maxLimit)
	if !list[0].Date.Equal(clock.now()) {
		t.Errorf("the call log has the time %v, want the true time", list[0].Date)
	}
	if open := w.sessionLog.list(mainBot, nil); !open[len(open)-1].Opened.Equal(clock.now()) {
		t.Errorf("the session log has the time %v, want the true time", open[len(open)-1].Opened)
	}
}

// TestClockOfReferences: file references expire after an hour by the server's clock, which PUT
// /clock can change, and not by the true time.
func TestClockOfReferences(t *testing.T) {
	clock := newTestClock()
	w := startWithOptions(t, Options{Now: clock.now})
	file := w.postFile(mainBot, 2, 5000)
	c := w.readyClient(mainBot)
	for _, step := range []struct{ skew, want string }{{"0s", "ok"}, {"59m", "ok"}, {"60m", "FILE_REFERENCE_EXPIRED"}, {"0s", "ok"}} {
		w.control("PUT", "/clock", `{"skew":"`+step.skew+`"}`, http.StatusOK)
		d, _ := time.ParseDuration(step.skew)
		c.at(clock, d)
		c.salt = w.keyring.find(2, c.key.ID).salt(w.clock.now())
		if got := c.result(c.send(file)); got != step.want {
			t.Errorf("with the server's clock %s ahead, getFile with a file reference from the start returned %s; the reference must expire after 60 minutes",
				step.skew, got)
		}
	}
	for _, bad := range []string{`{}`, `{"skew":"soon"}`, `{"skew":"9000h"}`, `{"skew":"-9000h"}`, `{"time":"1s"}`} {
		w.control("PUT", "/clock", bad, http.StatusBadRequest)
	}
}
