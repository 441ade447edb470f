package fake

import (
	"net"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	gotdcodec "github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// sameKeyClient returns a client that uses the auth key of c on another connection, with a new
// session.
func (w *testServer) sameKeyClient(c *client) *client {
	w.t.Helper()
	return newClient(w.t, w.framed(2, gotdcodec.Intermediate{}), c.key, c.salt)
}

// transportError makes a call and returns the transport error that the client gets, without its
// minus sign, or 0 if the connection ends without one.
func (c *client) transportError() int32 {
	c.t.Helper()
	c.send(getStateCall)
	for {
		if _, _, err := c.recv(); err != nil {
			return protocolCode(err)
		}
	}
}

// ended reports whether the server has closed the connection instead of sending another message.
func (c *client) ended() bool {
	c.t.Helper()
	_, _, err := c.recv()
	return err != nil && protocolCode(err) == 0
}

// TestKeysByFilter: POST /keys/drop deletes exactly the auth keys that match the filter.
func TestKeysByFilter(t *testing.T) {
	for _, test := range []struct {
		filter string
		want   int
	}{
		{`{}`, 3}, {`{"account":7000001}`, 2}, {`{"account":7000001,"dc":4}`, 1}, {`{"dc":2}`, 2},
		{`{"auth_key_id":"KEY"}`, 1}, {`{"session_id":"SESSION"}`, 1}, {`{"connection":2}`, 1},
		{`{"connection":2,"account":7000001}`, 0}, {`{"account":7000003}`, 0},
	} {
		w := startWithoutControl(t)
		a, b := w.readyClient(mainBot), w.readyClient(otherBot) // client a has connection 1, client b has connection 2
		must(w.keyring.newLoggedIn(4, mainBot))(t)
		body := strings.NewReplacer("KEY", hexID(a.key.IntID()), "SESSION", hexID(b.session)).Replace(test.filter)
		if got := w.control("POST", "/keys/drop", body, http.StatusOK); got != `{"dropped":`+strconv.Itoa(test.want)+`}` ||
			len(w.keyring.all()) != 3-test.want {
			t.Errorf("POST /keys/drop with the filter %s returned %s and left %d of 3 auth keys, which is the wrong number",
				test.filter, got, len(w.keyring.all()))
		}
	}
}

// TestDroppedKey: after an auth key was dropped, each call with it gets the transport error −404,
// on every connection.
func TestDroppedKey(t *testing.T) {
	w := startWithOptions(t, Options{})
	c := w.readyClient(mainBot)
	d, other := w.sameKeyClient(c), w.readyClient(mainBot)
	d.nearestDC(d.send(nearest))
	w.control("POST", "/keys/drop", `{"auth_key_id":"`+hexID(c.key.IntID())+`"}`, http.StatusOK)
	for i, x := range []*client{c, c, d, w.sameKeyClient(c)} {
		if code := x.transportError(); code != 404 {
			t.Errorf("after its auth key was dropped, client %d got the transport error −%d, want −404", i, code)
		}
	}
	other.nearestDC(other.send(nearest))
	if _, err := w.world.sendToBot(testUser, mainBot, userMessage{Text: "secret"}); err != nil {
		t.Fatal(err)
	}
	if code := c.transportError(); code != 404 {
		t.Errorf("after the bot got a message, a call with the dropped auth key got the transport error −%d, want −404", code)
	}
}

// TestRevokedSessions: after POST /sessions/revoke the bot's calls fail with the given error and it
// gets no updates, until it logs in again. help.getConfig and a new login still succeed.
func TestRevokedSessions(t *testing.T) {
	w := startWithOptions(t, Options{})
	login := &tg.AuthImportBotAuthorizationRequest{APIID: 1, APIHash: "x", BotAuthToken: w.world.bots()[0].Token}
	other := w.readyClient(otherBot)
	for _, text := range revocationErrors {
		c := w.readyClient(mainBot)
		w.control("POST", "/sessions/revoke", `{"session_id":"`+hexID(c.session)+`","error":"`+text+`"}`, http.StatusOK)
		must(w.world.sendToBot(testUser, mainBot, userMessage{Text: "secret"}))(t)
		for range 2 {
			if got := c.result(c.send(getStateCall)); got != text {
				t.Errorf("a call after the login was revoked returned %s, want %s", got, text)
			}
		}
		c.expectNoUpdate(config)
		if got := c.result(c.send(login)); got != "ok" {
			t.Errorf("the login got the result %s, want ok", got)
		}
		if got := c.result(c.send(getStateCall)); got != "ok" {
			t.Errorf("a call after the new login returned %s, want ok", got)
		}
		if got := w.stats.view().Accounts[0].Methods["updates.getState"].Errors[text]; got != 2 {
			t.Errorf("the statistics count the error %s %d times, want 2", text, got)
		}
	}
	if got := other.result(other.send(getStateCall)); got != "ok" {
		t.Errorf("updates.getState of the other client got the result %s, want ok", got)
	}
	w.control("POST", "/sessions/revoke", `{"error":"AUTH_KEY_DUPLICATED"}`, http.StatusBadRequest)
	w.control("POST", "/sessions/revoke", `{}`, http.StatusBadRequest)
}

// TestDuplicatedKey: if an auth key ends as duplicated, each of its open connections gets
// AUTH_KEY_DUPLICATED at the next call, whatever the method, and is closed. On new connections the
// key is unknown.
func TestDuplicatedKey(t *testing.T) {
	for name, provoke := range map[string]func(w *testServer, c *client){
		"by the control API": func(w *testServer, c *client) {
			key := `{"auth_key_id":"` + hexID(c.key.IntID()) + `"}`
			for _, want := range []string{`{"duplicated":1}`, `{"duplicated":0}`} {
				if got := w.control("POST", "/keys/duplicate", key, http.StatusOK); got != want {
					t.Errorf("POST /keys/duplicate returned %s, want %s", got, want)
				}
			}
			if got := c.result(c.send(getStateCall)); got != "AUTH_KEY_DUPLICATED" {
				t.Errorf("updates.getState got the result %s, want AUTH_KEY_DUPLICATED", got)
			}
		},
		"by a fault": func(w *testServer, c *client) {
			w.orderFault(`{"method":"updates.getState","do":{"error":{"code":406,"message":"AUTH_KEY_DUPLICATED"}}}`)
			if got := c.result(c.send(getStateCall)); got != "AUTH_KEY_DUPLICATED" {
				t.Errorf("updates.getState got the result %s, want AUTH_KEY_DUPLICATED", got)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := startWithOptions(t, Options{})
			c := w.readyClient(mainBot)
			d, other := w.sameKeyClient(c), w.readyClient(mainBot)
			d.nearestDC(d.send(nearest))
			provoke(w, c)
			if got := d.result(d.send(config)); got != "AUTH_KEY_DUPLICATED" {
				t.Errorf("a call on the auth key's second connection returned %s, want AUTH_KEY_DUPLICATED", got)
			}
			if !c.ended() || !d.ended() {
				t.Error("the server left a connection with the duplicated auth key open, want all of them closed")
			}
			if code := w.sameKeyClient(c).transportError(); code != 404 {
				t.Errorf("a new connection with the duplicated auth key got the transport error −%d, want −404", code)
			}
			other.nearestDC(other.send(nearest))

			v := w.stats.view()
			if n := v.Accounts[mainBot].KeysDuplicated; n != 1 || v.Totals.KeysDuplicated != 1 {
				t.Errorf("the statistics count %d duplicated auth keys of the bot and %d in total, want 1 and 1", n, v.Totals.KeysDuplicated)
			}
			closed := false
			wait.Until(w.t, "both connections are closed", func() bool { return len(w.sessionLog.list(mainBot, &closed)) == 2 })
			for _, s := range w.sessionLog.list(mainBot, &closed) {
				if s.ClosedBy != "duplicate" {
					t.Errorf("the session log says that the connection was closed by %s, want duplicate", s.ClosedBy)
				}
			}
		})
	}
}

// TestLoginWithDroppedKey: a login has no effect if its auth key was dropped while the login was
// running.
func TestLoginWithDroppedKey(t *testing.T) {
	w := startWithOptions(t, Options{})
	k := must(w.keyring.newLoggedIn(2, 0))(t)
	w.keyring.drop(k)
	k.login(mainBot)
	if n := len(w.keyring.ofAccount(mainBot)); n != 0 || k.account() != 0 {
		t.Errorf("the bot has %d auth keys, and the dropped key belongs to account %d, want 0 and 0", n, k.account())
	}
}

// TestKeyUsedFromTwoIPs: with realistic addresses an auth key ends as duplicated when a client uses
// it over IPv4 and IPv6 at the same time. Connections to a media_only address do not count.
func TestKeyUsedFromTwoIPs(t *testing.T) {
	withServer(t, Options{RealisticAddresses: true}, func(t *testing.T, w *testServer) {
		k, err := w.keyring.newLoggedIn(4, mainBot)
		if err != nil {
			t.Fatal(err)
		}
		connect := func(ipv6, media bool) *client {
			for _, o := range w.addresses() {
				if o.ID != 4 || o.Ipv6 != ipv6 || o.MediaOnly != media {
					continue
				}
				raw, err := w.Dial(t.Context(), "tcp", net.JoinHostPort(o.IPAddress, strconv.Itoa(o.Port)))
				if err != nil {
					t.Fatal(err)
				}
				t.Cleanup(func() { _ = raw.Close() })
				if err := (gotdcodec.Intermediate{}).WriteHeader(raw); err != nil {
					t.Fatal(err)
				}
				return newClient(t, &testTransport{rw: raw, codec: gotdcodec.Intermediate{}}, k.key, k.salt(time.Now()))
			}
			t.Fatalf("DC 4 has no address with IPv6 %v and media_only %v", ipv6, media)
			return nil
		}
		for i, step := range []struct {
			ipv6, media bool
			want        string
		}{{false, false, "ok"}, {false, false, "ok"}, {true, true, "ok"}, {true, false, errDuplicated}} {
			c := connect(step.ipv6, step.media)
			if got := c.result(c.send(layered(tg.Layer, config))); got != step.want {
				t.Errorf("a call on connection %d returned %s, want %s", i, got, step.want)
			}
		}
	})
}
