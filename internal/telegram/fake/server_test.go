package fake

import (
	"context"
	"errors"
	"net"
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

// startWithWorld starts a server with a world (users, bots, a channel) and with the port of the
// control API.
func startWithWorld(t testing.TB) *testServer { t.Helper(); return startWithOptions(t, Options{}) }

func startWithOptions(t testing.TB, o Options) *testServer {
	t.Helper()
	o.Listen, o.Control = "127.0.0.1:0", "127.0.0.1:0"
	s, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- s.Run(ctx) }()
	t.Cleanup(func() {
		cancel()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	select {
	case <-s.Ready():
	case err := <-ended:
		ended <- nil
		t.Fatal(err)
	}
	return &testServer{s, t}
}

// clientAt returns a client that is connected to the address a and logged in as account. It needs
// no key exchange, because clientAt also gives the server its auth key.
func (w *testServer) clientAt(a dcEndpoint, account int64) *client {
	w.t.Helper()
	k, err := w.keyring.newLoggedIn(a.DC, account)
	if err != nil {
		w.t.Fatal(err)
	}
	raw, err := net.Dial("tcp", a.Addr)
	if err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(func() { raw.Close() })
	if err := (gotdcodec.Intermediate{}).WriteHeader(raw); err != nil {
		w.t.Fatal(err)
	}
	return newClient(w.t, &testTransport{rw: raw, codec: gotdcodec.Intermediate{}}, k.key, k.salt(time.Now()))
}

// expectNoUpdate sends the query and fails the test if the client gets an update before the
// response.
func (c *client) expectNoUpdate(query bin.Encoder) {
	c.t.Helper()
	c.send(query)
	for {
		_, b, err := c.recv()
		if err != nil {
			c.t.Fatal(err)
		}
		switch id, _ := b.PeekID(); id {
		case tg.UpdatesTypeID:
			c.t.Fatal("the client got an update, but must not get any")
		case proto.ResultTypeID:
			return
		}
	}
}

func TestRevokedToken(t *testing.T) {
	w := startWithWorld(t)
	c := w.client(mainBot)
	c.response(c.send(layered(tg.Layer, &tg.UpdatesGetStateRequest{})))
	if _, err := w.world.changeBot(mainBot, []byte(`{"revoked":true}`)); err != nil {
		t.Fatal(err)
	}
	if _, err := w.world.sendToBot(testUser, mainBot, userMessage{Text: "secret"}); err != nil {
		t.Fatal(err)
	}
	if _, err := w.world.post(channelID, []item{{Media: film(1, 10)}}); err != nil {
		t.Fatal(err)
	}
	c.expectNoUpdate(nearest)
	if _, err := w.world.changeBot(mainBot, []byte(`{"revoked":false}`)); err != nil {
		t.Fatal(err)
	}
	if text := c.failure(c.send(&tg.UpdatesGetStateRequest{})); text != "AUTH_KEY_UNREGISTERED" {
		t.Errorf("after the bot's token was revoked and became valid again, a call with the old login returned %q, want AUTH_KEY_UNREGISTERED", text)
	}
}

// startWithoutControl starts a server with a world (users, bots, a channel), but without the port
// of the control API.
func startWithoutControl(t *testing.T) *testServer {
	t.Helper()
	s, err := New(Options{Listen: "127.0.0.1:0"})
	if err != nil {
		t.Fatal(err)
	}
	return openPorts(t, s)
}

// TestAckWhileWorldIsBusy: the server acknowledges a call after the time of the setting ack_after,
// even while another goroutine holds the lock of the users, bots and messages. A change of the
// setting applies at once.
func TestAckWhileWorldIsBusy(t *testing.T) {
	w := startWithoutControl(t)
	c := w.client(mainBot)
	c.response(c.send(layered(tg.Layer, nearest)))
	if _, err := w.world.changeSettings([]byte(`{"ack_after":"30ms"}`)); err != nil {
		t.Fatal(err)
	}
	w.world.mu.Lock()
	// Release the lock in the end, because otherwise a failed test would never end.
	release := time.AfterFunc(wait.Limit, w.world.mu.Unlock)
	id := c.send(&tg.UpdatesGetStateRequest{})
	var a mt.MsgsAck
	c.expect(&a)
	if len(a.MsgIDs) != 1 || a.MsgIDs[0] != id {
		t.Errorf("the server acknowledged the messages %v, want %d", a.MsgIDs, id)
	}
	if release.Stop() {
		w.world.mu.Unlock()
	} else {
		t.Error("the server acknowledged a call only after the lock that the call waited for was released, want an earlier acknowledgment")
	}
	c.response(id)
	must(w.world.changeSettings([]byte(`{"ack_after":null}`)))(t)
	if got, want := w.ackAfter(), time.Duration(defaultSettings().AckAfter); got != want {
		t.Errorf("the setting ack_after is %v after null, want %v", got, want)
	}
}

// panicsInEncode is a response that panics when the server encodes it.
type panicsInEncode struct{}

func (panicsInEncode) Encode(*bin.Buffer) error { panic("oops") }

// TestPanics: the server continues to work after a panic while it encodes a response, and after one
// while it handles a client's message.
func TestPanics(t *testing.T) {
	var ill atomic.Bool
	methods := minimalMethods()
	methods[tg.HelpGetConfigRequestTypeID] = func(*call, *bin.Buffer) (bin.Encoder, error) { return panicsInEncode{}, nil }
	w := startServer(t, Options{Now: func() time.Time {
		if ill.Swap(false) {
			panic("oops")
		}
		return time.Now()
	}}, methods)
	c := w.client(0)
	c.nearestDC(c.send(layered(tg.Layer, nearest)))
	if got := c.failure(c.send(config)); got != "INTERNAL" {
		t.Errorf("a call whose response panics returned %s, want INTERNAL", got)
	}
	ill.Store(true)
	c.send(nearest)
	if _, _, err := c.recv(); err == nil {
		t.Error("the server left the connection open after a panic while it handled a message, want it closed")
	}
	if ill.Load() {
		t.Fatal("the server has not called the clock that panics, so this test has checked nothing")
	}
	d := w.client(0)
	d.nearestDC(d.send(layered(tg.Layer, nearest)))

	var p *panicError
	if err := catchPanic(func() error { panic(1) }); !errors.As(err, &p) {
		t.Errorf("catchPanic returned %v for a function that panics, want a panicError", err)
	}
	if err := catchPanic(func() error { return context.Canceled }); err != context.Canceled {
		t.Errorf("catchPanic returned %v for a function that returns context.Canceled, want the same error", err)
	}
}
