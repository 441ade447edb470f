package fake

import (
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
	gotdcodec "github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// reconnect returns a client that continues the session of c on a new connection.
func (w *testServer) reconnect(c *client) *client {
	d := *c
	d.c = w.framed(2, gotdcodec.Intermediate{})
	return &d
}

// blockingMethods returns a method table in which each call of help.getConfig waits until the test
// closes the channel let. The counter runs has the number of these calls.
func blockingMethods() (methods map[uint32]handler, runs *atomic.Int64, let chan struct{}) {
	methods, runs, let = minimalMethods(), new(atomic.Int64), make(chan struct{})
	methods[tg.HelpGetConfigRequestTypeID] = func(c *call, b *bin.Buffer) (bin.Encoder, error) {
		runs.Add(1)
		select {
		case <-let:
		case <-c.ctx.Done():
		}
		return &tg.NearestDC{Country: "slow"}, nil
	}
	return methods, runs, let
}

var config = &tg.HelpGetConfigRequest{}

func TestNewSession(t *testing.T) {
	w := startServer(t, Options{}, minimalMethods())
	c := w.client(0)
	both := c.container(layered(tg.Layer, nearest), proto.GZIP{Data: encoded(nearest)})
	first := both.Messages[0].ID
	c.send(both)
	var created mt.NewSessionCreated
	c.expect(&created)
	if created.FirstMsgID != first {
		t.Errorf("new_session_created has the first_msg_id %d, want the lowest msg_id in the container, %d", created.FirstMsgID, first)
	}
	if created.ServerSalt != c.salt {
		t.Errorf("new_session_created has the salt %d, want %d", created.ServerSalt, c.salt)
	}
	// Only the first query in the container has an initConnection. The second one succeeds too,
	// even if the server executes it first.
	for range 2 {
		if _, b, err := c.recv(); err != nil {
			t.Fatal(err)
		} else if id, _ := b.PeekID(); id != proto.ResultTypeID {
			t.Errorf("the server sent a message of type %x, want rpc_result", id)
		}
	}
}

func TestBadSalt(t *testing.T) {
	w := startServer(t, Options{}, minimalMethods())
	c := w.client(0)
	good := c.salt
	c.salt = 0
	id := c.send(layered(tg.Layer, nearest))
	var bad mt.BadServerSalt
	c.expect(&bad)
	if bad.BadMsgID != id || bad.ErrorCode != 48 || bad.NewServerSalt != good {
		t.Errorf("after a message with a wrong salt the server sent bad_server_salt %+v, want error 48 for this message and the right salt", bad)
	}
	c.salt = bad.NewServerSalt
	c.nearestDC(c.send(layered(tg.Layer, nearest)))
}

func TestBadMessageID(t *testing.T) {
	w := startServer(t, Options{}, minimalMethods())
	now := time.Now()
	for _, test := range []struct {
		at   time.Time
		bits int64
		want int
	}{
		{now.Add(-310 * time.Second), 0, 16},
		{now.Add(40 * time.Second), 0, 17},
		{now, 1, 18},
	} {
		c := w.client(0)
		id := int64(proto.NewMessageID(test.at, proto.MessageFromClient)) + test.bits
		c.sendAs(id, layered(tg.Layer, nearest))
		var bad mt.BadMsgNotification
		c.expect(&bad)
		if bad.BadMsgID != id || bad.ErrorCode != test.want {
			t.Errorf("after a message with an invalid msg_id the server sent bad_msg_notification %+v, want error %d for this message", bad, test.want)
		}
	}
}

func TestRepeatedQuery(t *testing.T) {
	methods, runs, let := blockingMethods()
	w := startServer(t, Options{}, methods)
	w.ackAfter = func() time.Duration { return time.Hour }
	c := w.client(0)
	id := c.send(layered(tg.Layer, config))
	c.expect(&mt.NewSessionCreated{})
	c.sendAs(id, layered(tg.Layer, config))
	var a mt.MsgsAck
	c.expect(&a)
	if !slices.Equal(a.MsgIDs, []int64{id}) {
		t.Errorf("after a repeated query the server acknowledged the messages %v, want %d", a.MsgIDs, id)
	}
	close(let)
	c.response(id)
	c.sendAs(id, layered(tg.Layer, config))
	c.expect(&mt.MsgsAck{})
	if n := runs.Load(); n != 1 {
		t.Errorf("the server executed the repeated query %d times, want once", n)
	}
}

func TestInvokeAfter(t *testing.T) {
	methods, _, let := blockingMethods()
	w := startServer(t, Options{}, methods)
	c := w.client(0)
	first := c.send(layered(tg.Layer, config))
	second := c.send(&tg.InvokeAfterMsgRequest{MsgID: first, Query: object{nearest}})
	third := c.send(nearest)
	c.nearestDC(third)
	close(let)
	c.response(first)
	c.nearestDC(second)
}

// object is the request help.getNearestDc with a method Decode that does nothing. gotd's wrapper
// types, such as InvokeAfterMsgRequest, accept only requests that have this method.
type object struct {
	*tg.HelpGetNearestDCRequest
}

func (object) Decode(*bin.Buffer) error { return nil }

func TestAnswerOnNewConnection(t *testing.T) {
	methods, runs, let := blockingMethods()
	w := startServer(t, Options{}, methods)
	c := w.client(0)
	id := c.send(layered(tg.Layer, config))
	c.expect(&mt.NewSessionCreated{})
	_ = c.c.Close()
	wait.Until(w.t, "the server has noticed that the client closed its connection", func() bool { return w.stats.connections.Load() == 0 })

	c = w.reconnect(c)
	c.send(&mt.PingRequest{PingID: 7})
	c.expect(&mt.Pong{})
	close(let)
	answer, _ := c.response(id)

	// The client has not acknowledged the response, so the server sends it again on the next
	// connection, with the same msg_id.
	_ = c.c.Close()
	wait.Until(w.t, "the server has noticed that the client closed its connection", func() bool { return w.stats.connections.Load() == 0 })
	c = w.reconnect(c)
	c.send(&mt.PingRequest{PingID: 8})
	if same, _ := c.response(id); same != answer {
		t.Errorf("the server sent the response with msg_id %d and then again with msg_id %d, want the same one", answer, same)
	}
	c.send(&mt.MsgsAck{MsgIDs: []int64{answer}})
	c.send(&mt.PingRequest{PingID: 9})
	c.expect(&mt.Pong{})
	c.expect(&mt.Pong{})

	_ = c.c.Close()
	wait.Until(w.t, "the server has noticed that the client closed its connection", func() bool { return w.stats.connections.Load() == 0 })
	c = w.reconnect(c)
	c.send(&mt.PingRequest{PingID: 10})
	c.expect(&mt.Pong{})
	c.sendAs(id, layered(tg.Layer, config))
	c.expect(&mt.MsgsAck{})
	if n := runs.Load(); n != 1 {
		t.Errorf("the server executed the repeated query %d times, want once", n)
	}
}

func TestDropAnswer(t *testing.T) {
	methods, _, let := blockingMethods()
	w := startServer(t, Options{}, methods)
	c := w.client(0)
	id := c.send(layered(tg.Layer, config))
	for _, test := range []struct {
		id   int64
		want uint32
	}{{id, mt.RPCAnswerDroppedRunningTypeID}, {id + 4, mt.RPCAnswerUnknownTypeID}} {
		_, b := c.response(c.send(&mt.RPCDropAnswerRequest{ReqMsgID: test.id}))
		if got, _ := b.PeekID(); got != test.want {
			t.Errorf("rpc_drop_answer returned the type %x, want %x", got, test.want)
		}
	}
	close(let)
	done := c.send(nearest)
	c.nearestDC(done)
	_, b := c.response(c.send(&mt.RPCDropAnswerRequest{ReqMsgID: done}))
	var d mt.RPCAnswerDropped
	if err := d.Decode(b); err != nil {
		t.Error(err)
	}
	wait.Until(w.t, "the server has executed the query whose response was dropped", func() bool {
		return w.stats.view().Accounts[0].Methods["help.getConfig"].OK == 1
	})
	c.send(&mt.PingRequest{})
	c.expect(&mt.Pong{}) // the pong is the next message, so the server has not sent the dropped response
}

func TestServiceMessages(t *testing.T) {
	w := startServer(t, Options{}, minimalMethods())
	c := w.client(0)
	id := c.send(&mt.PingRequest{PingID: 42})
	c.expect(&mt.NewSessionCreated{})
	var pong mt.Pong
	c.expect(&pong)
	if pong.MsgID != id || pong.PingID != 42 {
		t.Errorf("the server responded to a ping with %+v, want the ping's msg_id and ping_id", pong)
	}

	id = c.send(&mt.GetFutureSaltsRequest{Num: 3})
	var salts mt.FutureSalts
	c.expect(&salts)
	if salts.ReqMsgID != id || len(salts.Salts) != 3 || salts.Salts[0].Salt != c.salt {
		t.Errorf("get_future_salts returned %+v, want 3 salts, the current one first", salts)
	}

	other := *c
	other.session++
	other.send(&mt.PingRequest{})
	other.expect(&mt.NewSessionCreated{})
	other.expect(&mt.Pong{})
	c.send(&mt.DestroySessionRequest{SessionID: other.session})
	c.expect(&mt.DestroySessionOk{})
	c.send(&mt.DestroySessionRequest{SessionID: other.session})
	c.expect(&mt.DestroySessionNone{})

	c.send(&mt.PingDelayDisconnectRequest{PingID: 1, DisconnectDelay: 60})
	c.expect(&mt.Pong{})
	c.send(&mt.PingDelayDisconnectRequest{PingID: 1, DisconnectDelay: 1})
	c.expect(&mt.Pong{})
	if _, _, err := c.recv(); err == nil {
		t.Error("the server left the connection open after the disconnect_delay of its last ping, want it closed")
	}
}

func TestSalts(t *testing.T) {
	var now atomic.Pointer[time.Time]
	begin := time.Date(2026, 1, 1, 12, 10, 0, 0, time.UTC)
	now.Store(&begin)
	r := newKeyring(Options{Now: func() time.Time { return *now.Load() }})
	k := r.add(2, [256]byte{1}, 77)
	salt := k.salt(begin)
	for _, test := range []struct {
		after       time.Duration
		first, used bool
	}{{0, true, true}, {29 * time.Minute, true, true}, {49 * time.Minute, true, true}, {50 * time.Minute, true, false}, {61 * time.Minute, false, false}} {
		at := begin.Add(test.after)
		if got := k.goodSalt(77, at); got != test.first {
			t.Errorf("the salt of the key exchange after %v: valid = %v, which is wrong", test.after, got)
		}
		if got := k.goodSalt(salt, at); got != test.used {
			t.Errorf("the salt of the first period after %v: valid = %v, which is wrong", test.after, got)
		}
		if !k.goodSalt(k.salt(at), at) {
			t.Errorf("the salt that is current after %v is invalid", test.after)
		}
	}
}

func TestRestart(t *testing.T) {
	o := Options{Data: t.TempDir(), Seed: 3}
	w := startServer(t, o, minimalMethods())
	if err := w.loadKeys(); err != nil {
		t.Fatal(err)
	}
	conn := w.framed(2, gotdcodec.Intermediate{})
	key, salt := w.exchange(conn, 2)
	c := newClient(t, conn, key, salt)
	c.nearestDC(c.send(layered(227, nearest)))
	w.keyring.find(2, key.ID).login(7000001)

	v := startServer(t, o, minimalMethods())
	if err := v.loadKeys(); err != nil {
		t.Fatal(err)
	}
	if !v.PublicKey().Equal(w.PublicKey()) {
		t.Error("the server's public key has changed with the restart, want the same key")
	}
	c = v.reconnect(c)
	id := c.send(nearest)
	c.expect(&mt.NewSessionCreated{})
	c.nearestDC(id)
	k := v.keyring.find(2, key.ID)
	if layer, inited := k.updateInit(0, false); layer != 227 || !inited || k.account() != 7000001 {
		t.Errorf("after a restart the auth key has layer %d, initConnection = %v and account %d, want 227, true and 7000001", layer, inited, k.account())
	}
	if v.keyring.find(4, key.ID) != nil {
		t.Error("after a restart, another DC knows the auth key, too, want that only the key's own DC does")
	}
}
