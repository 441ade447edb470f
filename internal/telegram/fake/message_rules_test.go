package fake

import (
	"slices"
	"testing"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
	"github.com/gotd/td/tg"
)

// refusal reads until the server refuses a message of the client. It returns the msg_id of the
// refused message and the error code.
func (c *client) refusal() (id int64, code int) {
	c.t.Helper()
	for {
		_, b, err := c.recv()
		if err != nil {
			c.t.Fatal(err)
		}
		if kind, _ := b.PeekID(); kind != mt.BadMsgNotificationTypeID {
			continue
		}
		var bad mt.BadMsgNotification
		if err := bad.Decode(b); err != nil {
			c.t.Fatal(err)
		}
		return bad.BadMsgID, bad.ErrorCode
	}
}

func TestSeqnoRules(t *testing.T) {
	w := startServer(t, Options{}, minimalMethods())
	c := w.client(0)
	first := c.id()
	c.sendWith(first, 7777, layered(tg.Layer, nearest))
	c.nearestDC(first)
	for _, test := range []struct {
		seq  int32
		m    bin.Encoder
		want int
	}{
		{7777, nearest, 32}, {5, nearest, 32}, {-1, nearest, 32}, {7778, nearest, 35},
		{7779, &mt.MsgsAck{MsgIDs: []int64{1}}, 34}, {7779, c.container(nearest), 34},
	} {
		id := c.id()
		c.sendWith(id, test.seq, test.m)
		if got, code := c.refusal(); got != id || code != test.want {
			t.Errorf("after a message with seqno %d the server sent error %d for message %d, want error %d for message %d", test.seq, code, got, test.want, id)
		}
	}
	// A message may arrive after a newer one if its seqno is lower. If its seqno is higher, the
	// server refuses it.
	early, earlier, last := c.id(), c.id(), c.id()
	c.sendWith(last, 8001, nearest)
	c.nearestDC(last)
	c.sendWith(early, 7999, nearest)
	c.nearestDC(early)
	c.sendWith(earlier, 8003, nearest)
	if got, code := c.refusal(); got != earlier || code != 33 {
		t.Errorf("the server sent error %d for message %d, want error 33 for message %d, whose seqno is too high", code, got, earlier)
	}
	// The seqno of a ping may be even or odd.
	for _, seq := range []int32{8002, 8003} {
		id := c.id()
		c.sendWith(id, seq, &mt.PingRequest{PingID: id})
		c.expect(&mt.Pong{})
	}
}

func TestContainerRules(t *testing.T) {
	w := startServer(t, Options{}, minimalMethods())
	now := time.Now()
	at := func(d time.Duration) int64 { return int64(proto.NewMessageID(now.Add(d), proto.MessageFromClient)) }
	with := func(id int64, seq int) proto.Message {
		return proto.Message{ID: id, SeqNo: seq, Bytes: len(encoded(nearest)), Body: encoded(nearest)}
	}
	nested := encoded(&proto.MessageContainer{Messages: []proto.Message{with(at(-2*time.Second), 1)}})
	many := make([]proto.Message, 1021)
	for i := range many {
		many[i] = with(at(-time.Second)+int64(i)*4, 2*i+1)
	}
	for _, test := range []struct {
		name  string
		inner []proto.Message
		want  int
		whole bool // whether the server refuses the whole container, not only one message in it
	}{
		{"message that is a day old", []proto.Message{with(at(-24*time.Hour), 1)}, 16, false},
		{"msg_id that does not end in two zero bits", []proto.Message{with(at(-time.Second)|1, 1)}, 18, false},
		{"query with an even seqno", []proto.Message{with(at(-time.Second), 2)}, 35, false},
		{"two queries with the same seqno", []proto.Message{with(at(-2*time.Second), 1), with(at(-time.Second), 1)}, 32, false},
		{"msg_id above that of the container", []proto.Message{with(at(20*time.Second), 1)}, 64, true},
		{"msg_id a day ahead", []proto.Message{with(at(24*time.Hour), 1)}, 64, true},
		{"container in a container", []proto.Message{{ID: at(-time.Second), SeqNo: 0, Bytes: len(nested), Body: nested}}, 64, true},
		{"1021 messages", many, 64, true},
	} {
		c := w.client(0)
		outer := c.id()
		c.sendWith(outer, 4000, &proto.MessageContainer{Messages: test.inner})
		want := outer
		if !test.whole {
			want = test.inner[len(test.inner)-1].ID
		}
		if got, code := c.refusal(); got != want || code != test.want {
			t.Errorf("%s: the server sent error %d for message %d, want error %d for message %d", test.name, code, got, test.want, want)
		}
	}
}

// TestRepeatedMessages: the server handles a message only once, even if the client sends it again.
// This also applies to service messages and containers, and to another message with the same
// msg_id.
func TestRepeatedMessages(t *testing.T) {
	methods, runs, release := blockingMethods()
	close(release)
	w := startServer(t, Options{}, methods)
	c := w.client(0)
	first := c.send(layered(tg.Layer, config))
	c.response(first)

	ping := c.id()
	c.sendWith(ping, 2, &mt.PingRequest{PingID: 1})
	c.expect(&mt.Pong{})
	c.sendWith(ping, 2, &mt.PingRequest{PingID: 1})
	c.sendWith(ping, 3, config) // the server acknowledges this query, but does not execute it, because it has the msg_id of the ping
	var a mt.MsgsAck
	c.expect(&a)
	if !slices.Equal(a.MsgIDs, []int64{ping}) {
		t.Errorf("the server acknowledged the messages %v, want %d", a.MsgIDs, ping)
	}

	both := c.container(config, config)
	outer := c.send(both)
	for range both.Messages {
		if _, b, err := c.recv(); err != nil {
			t.Fatal(err)
		} else if kind, _ := b.PeekID(); kind != proto.ResultTypeID {
			t.Errorf("the server sent a message of type %x, want the result of a query in the container", kind)
		}
	}
	for _, id := range []int64{outer, first} {
		c.sendWith(id, 4, both)
		if got, code := c.refusal(); got != id || (code != 19 && id == outer) {
			t.Errorf(
				"after a container with a known msg_id the server sent error %d for message %d, want an error for message %d, and for a repeated container error 19",
				code, got, id)
		}
	}
	if n := runs.Load(); n != 3 {
		t.Errorf("the server executed %d queries, want 3: the first one and the two in the container", n)
	}
}

func TestDestroyedSession(t *testing.T) {
	methods, runs, release := blockingMethods()
	close(release)
	w := startServer(t, Options{}, methods)
	c := w.client(0)
	id := c.send(layered(tg.Layer, config))
	c.response(id)
	other := *c
	other.session++
	other.send(&mt.DestroySessionRequest{SessionID: c.session})
	other.expect(&mt.NewSessionCreated{})
	other.expect(&mt.DestroySessionOk{})
	c.sendWith(id, 1, layered(tg.Layer, config))
	if got, code := c.refusal(); got != id || code != 20 {
		t.Errorf("after a query from before the session was destroyed the server sent error %d for message %d, want error 20 for message %d", code, got, id)
	}
	c.response(c.send(config))
	if n := runs.Load(); n != 2 {
		t.Errorf("the server executed %d queries, want 2, because it must not execute the repeated one", n)
	}
}

// TestRefusedMessageCreatesNoSession: if the server refuses the first message of a session, it does
// not create the session.
func TestRefusedMessageCreatesNoSession(t *testing.T) {
	w := startServer(t, Options{}, minimalMethods())
	c := w.client(0)
	good := c.salt
	for range 200 {
		c.session++
		c.salt = 0
		c.send(nearest)
		c.expect(&mt.BadServerSalt{})
		c.salt = good
		c.sendWith(4, 1, nearest)
		c.refusal()
	}
	k := w.keyring.find(2, c.key.ID)
	count := func() int {
		k.mu.Lock()
		defer k.mu.Unlock()
		return len(k.sessions)
	}
	if n := count(); n != 0 || len(w.sessionLog.opened()) != 0 {
		t.Errorf("refused messages have created %d sessions and %d entries of the session log, want none", n, len(w.sessionLog.opened()))
	}
	c.nearestDC(c.send(layered(tg.Layer, nearest)))
	if n := count(); n != 1 {
		t.Errorf("the auth key has %d sessions after a valid message, want 1", n)
	}
}

// TestManySessions: an auth key remembers only its latest sessions, and a connection can have at
// most connSessions sessions.
func TestManySessions(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	s := newWithoutWorld(Options{Now: func() time.Time { return now }}.withDefaults())
	k, err := s.keyring.newLoggedIn(2, 0)
	if err != nil {
		t.Fatal(err)
	}
	for id := range int64(20_000) {
		ss := k.adopt(k.session(id, s), now)
		ss.history.add(int64(proto.NewMessageID(now, proto.MessageFromClient)), 1)
		now = now.Add(time.Second)
	}
	if n := len(k.sessions); n > 3*idleSessions {
		t.Errorf("the auth key remembers %d of 20000 sessions, want at most 3 × idleSessions", n)
	}
	if n := len(k.lastMsgIDs); n > 3*idleSessions {
		t.Errorf("the auth key remembers the last msg_ids of %d sessions, want at most 3 × idleSessions", n)
	}
	if k.sessions[19_999] == nil {
		t.Error("the auth key has forgotten its newest session, want that it remembers it")
	}

	w := startServer(t, Options{}, minimalMethods())
	c := w.client(0)
	for range connSessions {
		c.session++
		c.send(&mt.PingRequest{})
		c.expect(&mt.NewSessionCreated{})
		c.expect(&mt.Pong{})
	}
	c.session++
	c.send(&mt.PingRequest{})
	if _, _, err := c.recv(); err == nil {
		t.Error("the server accepted more than connSessions sessions on one connection, want that it closes the connection")
	}
}

func TestBytesAfterMessage(t *testing.T) {
	w := startServer(t, Options{}, minimalMethods())
	c := w.client(0)
	id := c.send(encoded(&mt.PingRequest{PingID: 1}, config))
	if got, code := c.refusal(); got != id || code != 64 {
		t.Errorf("after a ping with more bytes behind it the server sent error %d for message %d, want error 64 for message %d", code, got, id)
	}
	c.nearestDC(c.send(layered(tg.Layer, nearest)))
	for name, q := range map[string]encodedQuery{
		"plain": encoded(nearest, config), "layered": layered(228, encoded(nearest, config)), "packed": encoded(proto.GZIP{Data: encoded(nearest, config)}),
	} {
		if got := c.failure(c.send(q)); got != "INPUT_REQUEST_TOO_LONG" {
			t.Errorf("a %s query with more bytes behind it returned error %s, want INPUT_REQUEST_TOO_LONG", name, got)
		}
	}
}
