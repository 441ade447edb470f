package fake

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gotd/td/mt"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// testClock is a clock that only the test advances.
type testClock struct {
	mu sync.Mutex
	at time.Time
}

func newTestClock() *testClock { return &testClock{at: time.Now()} }

func (s *testClock) now() time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.at
}

func (s *testClock) add(d time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.at = s.at.Add(d)
}

// control calls the control API, checks the status and returns the response body.
func (w *testServer) control(method, path, body string, status int) string {
	w.t.Helper()
	answer := httptest.NewRecorder()
	w.Handler().ServeHTTP(answer, httptest.NewRequest(method, "http://127.0.0.1/v1"+path, strings.NewReader(body)))
	if answer.Code != status {
		w.t.Fatalf("control request %s %s with the body %s: got status %d, want %d: %s", method, path, body, answer.Code, status, answer.Body)
	}
	return strings.TrimSpace(answer.Body.String())
}

// result waits for the response to a query and returns "ok" or the text of its error.
func (c *client) result(query int64) string {
	c.t.Helper()
	_, b := c.response(query)
	if id, _ := b.PeekID(); id != mt.RPCErrorTypeID {
		return "ok"
	}
	var e mt.RPCError
	if err := e.Decode(b); err != nil {
		c.t.Fatal(err)
	}
	return e.ErrorMessage
}

// postFile posts a file of the given size and data centre to the channel. It returns the request
// with which the bot whose id is account downloads the file's first 4096 bytes.
func (w *testServer) postFile(account int64, dc int, size int64) *tg.UploadGetFileRequest {
	w.t.Helper()
	m := film(7, size)
	m.DC = dc
	p := must(w.world.post(channelID, []item{{Media: m}}))(w.t)
	w.world.mu.Lock()
	defer w.world.mu.Unlock()
	id := p[0].Media.Document
	return &tg.UploadGetFileRequest{Precise: true, Limit: 4096, Location: &tg.InputDocumentFileLocation{
		ID: id, AccessHash: w.world.accessHash(account, "file", id), FileReference: w.world.newReference(account, id, channelID),
	}}
}

const noLimits = `{"get_file":{"probability":0,"error":"both","seconds":[1,3],"account":{"calls":0,"bytes":0},"connection":{"calls":0,"bytes":0}},` +
	`"save_part":{"bytes":0,"error":"both","seconds":[1,3]},` +
	`"send":{"chat":0,"account":0,"posts_per_minute":0},"read":{"ids_per_minute":0},` +
	`"connections_per_account":0,"connect":{"per":"10s","connections":0}}`

func TestLimitsOverControl(t *testing.T) {
	clock := newTestClock()
	w := startWithOptions(t, Options{Now: clock.now})
	if got := w.control("GET", "/limits", "", http.StatusOK); got != noLimits {
		t.Errorf("a new server without limits in its options has the limits %s", got)
	}
	file := w.postFile(mainBot, 2, 10_000)
	c := w.client(mainBot)
	if got := c.result(c.send(layered(tg.Layer, file))); got != "ok" {
		t.Fatalf("upload.getFile without limits returned %s, want ok", got)
	}
	want := strings.Replace(noLimits, `"probability":0,"error":"both","seconds":[1,3]`, `"probability":1,"error":"FLOOD_WAIT","seconds":[2,2]`, 1)
	if got := w.control("PATCH", "/limits", `{"get_file":{"probability":1,"error":"FLOOD_WAIT","seconds":[2,2]}}`, http.StatusOK); got != want {
		t.Errorf("PATCH /limits returned %s, want the changed limits", got)
	}
	if got := c.result(c.send(file)); got != "FLOOD_WAIT_2" {
		t.Errorf("upload.getFile with a flood probability of 1 returned %s, want FLOOD_WAIT_2", got)
	}
	w.control("PATCH", "/limits", `{"get_file":{"probability":0}}`, http.StatusOK)
	clock.add(time.Second)
	if got := c.result(c.send(file)); got != "FLOOD_WAIT_1" {
		t.Errorf("upload.getFile one second after the flood wait began returned %s, want FLOOD_WAIT_1", got)
	}
	if got := c.result(c.send(&tg.UpdatesGetStateRequest{})); got != "ok" {
		t.Errorf("updates.getState during the flood wait of upload.getFile returned %s, want ok", got)
	}
	clock.add(time.Second)
	if got := c.result(c.send(file)); got != "ok" {
		t.Errorf("upload.getFile after the flood wait returned %s, want ok", got)
	}
	v := w.stats.view()
	for who, n := range map[string]countView{"all accounts": v.Totals, "the bot": v.Accounts[mainBot].countView} {
		if n.Floods != 1 || n.CallsWhileFlooded != 1 {
			t.Errorf("the statistics of %s count %d flood waits and %d calls during one, want 1 and 1", who, n.Floods, n.CallsWhileFlooded)
		}
	}
	m := v.Accounts[mainBot].Methods["upload.getFile"]
	if m.Calls != 4 || m.OK != 2 || m.Bytes != 8192 || len(m.Errors) != 1 || m.Errors["FLOOD_WAIT"] != 2 {
		t.Errorf("the statistics of upload.getFile are %+v, want 4 calls: two with 4096 bytes each and two with FLOOD_WAIT", m)
	}

	w.control("PATCH", "/limits", `{"get_file":{"error":null,"seconds":null}}`, http.StatusOK)
	if got := w.control("GET", "/limits", "", http.StatusOK); got != noLimits {
		t.Errorf("the limits are %s after null has restored the start values, want those of the start", got)
	}
}

// TestNullRestoresOptions: null restores the limits and settings with which the server was started.
func TestNullRestoresOptions(t *testing.T) {
	w := startWithOptions(t, Options{Limits: Limits{Send: SendLimits{Chat: 1}}, ReferenceTTL: 3 * time.Second})
	first := w.control("GET", "/limits", "", http.StatusOK)
	w.control("PATCH", "/limits", `{"send":{"chat":0}}`, http.StatusOK)
	w.control("PATCH", "/limits", `{"send":null}`, http.StatusOK)
	if got := w.control("GET", "/limits", "", http.StatusOK); got != first || !strings.Contains(got, `"send":{"chat":1,"account":0,`) {
		t.Errorf("the limits are %s after null, want those of the start: %s", got, first)
	}
	for _, patch := range []string{"{}", `{"reference_ttl":"9s"}`, `{"reference_ttl":null}`} {
		want := `"reference_ttl":"3s"`
		if strings.Contains(patch, "9") {
			want = `"reference_ttl":"9s"`
		}
		if got := w.control("PATCH", "/settings", patch, http.StatusOK); !strings.Contains(got, want) {
			t.Errorf("PATCH /settings with %s returned the wrong reference_ttl: %s", patch, got)
		}
	}
}

// TestReferenceTTLOption: the option ReferenceTTL replaces the lifetime of file references that is
// stored in the data directory. Without the option, the stored lifetime applies.
func TestReferenceTTLOption(t *testing.T) {
	dir := t.TempDir()
	for _, run := range []struct{ option, want time.Duration }{{0, time.Hour}, {time.Minute, time.Minute}, {0, time.Minute}} {
		b := newTestWorld(t, Options{Data: dir, ReferenceTTL: run.option})
		if got := time.Duration(b.currentSettings().ReferenceTTL); got != run.want {
			t.Errorf("with the option ReferenceTTL = %v, file references have the wrong lifetime %v", run.option, got)
		}
		if err := b.close(); err != nil {
			t.Fatal(err)
		}
	}
}

// TestLoginFlood: a flood wait for logins applies to the bot, even if it uses a new auth key for each
// login. The statistics count the logins for the bot.
func TestLoginFlood(t *testing.T) {
	clock := newTestClock()
	w := startWithOptions(t, Options{Now: clock.now})
	w.orderFault(`{"method":"auth.importBotAuthorization","nth":2,"do":{"error":{"code":420,"message":"FLOOD_WAIT_60"}}}`)
	login := func(bot int) string {
		c := w.client(0)
		return c.result(c.send(layered(tg.Layer, &tg.AuthImportBotAuthorizationRequest{APIID: 1, APIHash: "x", BotAuthToken: w.world.bots()[bot].Token})))
	}
	for i, want := range []string{"ok", "FLOOD_WAIT_60", "FLOOD_WAIT_60"} {
		if got := login(0); got != want {
			t.Errorf("login %d of the same bot returned %s, want ok only for login 0 and then FLOOD_WAIT_60", i, got)
		}
	}
	if got := login(1); got != "ok" {
		t.Errorf("the login of another bot returned %s, want ok", got)
	}
	clock.add(20 * time.Second)
	if got := login(0); got != "FLOOD_WAIT_40" {
		t.Errorf("a login 20 seconds after the flood wait began returned %s, want FLOOD_WAIT_40", got)
	}
	v := w.stats.view().Accounts[mainBot]
	if v.Floods != 1 || v.CallsWhileFlooded != 2 || v.Logins != 1 {
		t.Errorf("the statistics of the bot are %+v, want 1 flood wait, 2 calls during it and 1 login", v.countView)
	}
}

func TestSendFlood(t *testing.T) {
	clock := newTestClock()
	w := startWithOptions(t, Options{Now: clock.now, Limits: Limits{Send: SendLimits{Chat: 1}}})
	must(w.world.sendToBot(testUser, mainBot, userMessage{Text: "hello"}))(t)
	c := w.client(mainBot)
	c.response(c.send(layered(tg.Layer, nearest)))
	random := int64(0)
	text := func(p tg.InputPeerClass) string {
		random++
		return c.result(c.send(&tg.MessagesSendMessageRequest{Peer: p, Message: "hi", RandomID: random}))
	}
	forward := func() string {
		random++
		return c.result(c.send(&tg.MessagesForwardMessagesRequest{FromPeer: toPerson(), ID: []int{1}, RandomID: []int64{random},
			ToPeer: &tg.InputPeerChannel{ChannelID: channelID, AccessHash: w.world.accessHash(mainBot, "channel", channelID)}}))
	}
	for i, got := range []string{text(toPerson()), forward(), forward(), text(toPerson())} {
		if want := []string{"ok", "ok", "FLOOD_WAIT_1", "FLOOD_WAIT_1"}[i]; got != want {
			t.Errorf("sending or forwarding message %d returned %s, want %s", i, got, want)
		}
	}
	clock.add(time.Second)
	if got := forward(); got != "ok" {
		t.Errorf("forwarding a message one second later returned %s, want ok", got)
	}
}

// TestConnectionsPerAccount: if an account opens more connections than the limit allows, the new
// one gets the transport error −429 and is closed. When another connection of the account closes,
// the account can open a new one.
func TestConnectionsPerAccount(t *testing.T) {
	w := startWithOptions(t, Options{Limits: Limits{ConnectionsPerAccount: 2}})
	var list []*client
	for range 2 {
		c := w.client(mainBot)
		c.nearestDC(c.send(layered(tg.Layer, nearest)))
		list = append(list, c)
	}
	over := w.client(mainBot)
	over.send(layered(tg.Layer, nearest))
	if _, _, err := over.recv(); protocolCode(err) != 429 {
		t.Errorf("the connection above the limit got %v, want the transport error −429", err)
	}
	if _, _, err := over.recv(); err == nil || protocolCode(err) != 0 {
		t.Errorf("the server has not closed the connection above the limit: %v", err)
	}
	other := w.client(otherBot)
	other.nearestDC(other.send(layered(tg.Layer, nearest)))
	list[0].nearestDC(list[0].send(nearest))
	v := w.stats.view()
	if n := v.Accounts[mainBot]; n.Connections != 2 || n.ConnectionsMax != 2 || n.Methods["help.getNearestDc"].Calls != 3 {
		t.Errorf("the statistics of the bot are %+v, want 2 connections and 3 calls of help.getNearestDc", n)
	}
	_ = list[1].c.Close()
	wait.Until(w.t, "the server has noticed that the client closed a connection", func() bool { return w.stats.view().Accounts[mainBot].Connections == 1 })
	again := w.client(mainBot)
	again.nearestDC(again.send(layered(tg.Layer, nearest)))
}

// TestConnectLimit: one address of the server accepts only a limited number of new connections
// within ten seconds, from all accounts together. A further connection gets the transport error
// −429.
func TestConnectLimit(t *testing.T) {
	clock := newTestClock()
	w := startWithOptions(t, Options{Now: clock.now, Limits: Limits{Connect: ConnectLimit{Connections: 2}}})
	connect := func(account int64) int32 {
		c := w.client(account)
		c.send(layered(tg.Layer, nearest))
		_, _, err := c.recv()
		defer c.c.Close()
		return protocolCode(err)
	}
	for i, step := range []struct {
		after   time.Duration
		account int64
		want    int32
	}{{0, mainBot, 0}, {4 * time.Second, otherBot, 0}, {4 * time.Second, mainBot, 429}, {2 * time.Second,
		mainBot, 0}, {3 * time.Second, otherBot, 429}, {time.Second, otherBot, 0}} {
		clock.add(step.after)
		if got := connect(step.account); got != step.want {
			t.Errorf("connection %d got the transport error −%d, want −%d (0 = none)", i, got, step.want)
		}
	}
}

// TestSendLimitsOfAlbumsAndEdits: for the limit of sent messages, an album counts as one message
// per file, and an edit as one message.
func TestSendLimitsOfAlbumsAndEdits(t *testing.T) {
	withServer(t, Options{Limits: Limits{Send: SendLimits{Chat: 1}}}, func(t *testing.T, w *testServer) {
		c := w.readyClient(mainBot)
		l := w.postFile(mainBot, 2, 5000).Location.(*tg.InputDocumentFileLocation)
		to := &tg.InputPeerChannel{ChannelID: channelID, AccessHash: w.world.accessHash(mainBot, "channel", channelID)}
		random := int64(0)
		album := func() string {
			r := &tg.MessagesSendMultiMediaRequest{Peer: to}
			for range 10 {
				random++
				r.MultiMedia = append(r.MultiMedia, tg.InputSingleMedia{
					RandomID: random, Media: &tg.InputMediaDocument{ID: &tg.InputDocument{ID: l.ID, AccessHash: l.AccessHash, FileReference: l.FileReference}},
				})
			}
			return c.result(c.send(r))
		}
		edit := func(text string) string {
			r := &tg.MessagesEditMessageRequest{Peer: to, ID: 1}
			r.SetMessage(text)
			return c.result(c.send(r))
		}
		if one, two := album(), album(); one != "ok" || two != "FLOOD_WAIT_10" {
			t.Errorf("sending two albums of 10 files at once returned %s and %s, want ok and FLOOD_WAIT_10", one, two)
		}
		time.Sleep(10 * time.Second)
		if got := album(); got != "ok" {
			t.Errorf("sending an album 10 s after another returned %s, want ok", got)
		}
		time.Sleep(10 * time.Second)
		random++
		if got := c.result(c.send(&tg.MessagesSendMessageRequest{Peer: to, Message: "one", RandomID: random})); got != "ok" {
			t.Errorf("sending a message 10 s after an album returned %s, want ok", got)
		}
		if got := edit("two"); got != "FLOOD_WAIT_1" {
			t.Errorf("an edit right after a sent message returned %s, want FLOOD_WAIT_1", got)
		}
	})
}
