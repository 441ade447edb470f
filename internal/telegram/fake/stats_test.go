package fake

import (
	"bytes"
	"context"
	"encoding/json"
	"net"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/gotd/td/bin"
	gotdcodec "github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tg"
	"github.com/gotd/td/tgerr"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// countingConn is a client's socket that counts the bytes sent and received.
type countingConn struct {
	net.Conn
	in, out atomic.Int64
}

func (c *countingConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	c.in.Add(int64(n))
	return n, err
}

func (c *countingConn) Write(p []byte) (int, error) {
	n, err := c.Conn.Write(p)
	c.out.Add(int64(n))
	return n, err
}

// TestStats checks the counters of GET /stats after a fixed sequence of calls.
func TestStats(t *testing.T) {
	w := startWithOptions(t, Options{})
	near, far := w.postFile(mainBot, 2, 10_000), w.postFile(mainBot, 4, 10_000)
	raw := &countingConn{Conn: w.dial(2)}
	if err := (gotdcodec.Intermediate{}).WriteHeader(raw); err != nil {
		t.Fatal(err)
	}
	frames := &testTransport{rw: raw, codec: gotdcodec.Intermediate{}}
	key, salt := w.exchange(frames, 2)
	c := newClient(t, frames, key, salt)
	login := &tg.AuthImportBotAuthorizationRequest{APIID: 1, APIHash: "x", BotAuthToken: w.world.bots()[0].Token}
	stale := *near
	stale.Location = &tg.InputDocumentFileLocation{
		ID: near.Location.(*tg.InputDocumentFileLocation).ID, AccessHash: near.Location.(*tg.InputDocumentFileLocation).AccessHash,
	}
	for i, test := range []struct {
		query bin.Encoder
		want  string
	}{
		{layered(tg.Layer, getStateCall), "AUTH_KEY_UNREGISTERED"}, {login, "ok"}, {getStateCall, "ok"},
		{near, "ok"}, {near, "ok"}, {far, "FILE_MIGRATE_4"}, {&stale, "FILE_REFERENCE_EMPTY"},
	} {
		if got := c.result(c.send(test.query)); got != test.want {
			t.Errorf("call %d returned %s, want %s", i, got, test.want)
		}
	}
	wait.Until(w.t, "the statistics count all bytes of the connection", func() bool {
		v := w.stats.view().Totals
		return v.BytesSent == raw.in.Load() && v.BytesReceived == raw.out.Load()
	})
	other := w.readyClient(otherBot)
	_ = other.c.Close()
	wait.Until(w.t, "the server has noticed that the other bot closed its connection", func() bool { return w.stats.view().Totals.Connections == 1 })

	v := w.stats.view()
	bot := v.Accounts[mainBot]
	sent, received := bot.BytesSent, bot.BytesReceived // the bot's counters do not include the bytes from before its login
	if sent < 8192 || sent >= v.Totals.BytesSent || received < 400 || received >= v.Totals.BytesReceived {
		t.Errorf("the statistics of the bot have the wrong number of bytes: %+v", bot.countView)
	}
	bot.BytesSent, bot.BytesReceived, v.Totals.BytesSent, v.Totals.BytesReceived = 0, 0, 0, 0
	if d := cmp.Diff(countView{Connections: 1, ConnectionsMax: 1, Logins: 1, Migrations: 1, ReferenceErrors: 1}, bot.countView); d != "" {
		t.Errorf("wrong statistics of the bot (-want +got):\n%s", d)
	}
	if d := cmp.Diff(countView{Connections: 1, ConnectionsMax: 2, Exchanges: 1, Logins: 1, Migrations: 1, ReferenceErrors: 1}, v.Totals); d != "" {
		t.Errorf("wrong total statistics (-want +got):\n%s", d)
	}
	want := methodView{Calls: 4, OK: 2, Bytes: 8192, Errors: map[string]int64{"FILE_MIGRATE": 1, "FILE_REFERENCE_EMPTY": 1}}
	if d := cmp.Diff(want, bot.Methods["upload.getFile"]); d != "" {
		t.Errorf("wrong statistics of upload.getFile (-want +got):\n%s", d)
	}
	want = methodView{Calls: 1, Errors: map[string]int64{"AUTH_KEY_UNREGISTERED": 1}}
	if d := cmp.Diff(want, v.Accounts[0].Methods["updates.getState"]); d != "" {
		t.Errorf("wrong statistics of updates.getState (-want +got):\n%s", d)
	}
	if n := v.Accounts[0].Methods["auth.importBotAuthorization"]; n.Calls != 1 || n.OK != 1 {
		t.Errorf("the statistics of auth.importBotAuthorization are %+v, want 1 successful call", n)
	}
	if v.Process.CPUSeconds <= 0 {
		t.Errorf("the statistics of the server's process are %+v, want its CPU time", v.Process)
	}
}

// TestRunningCalls: after a reset the statistics still count the calls that are running.
func TestRunningCalls(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	st := newStats(func() time.Time { return now })
	for range 100 {
		st.begin(1, "m").end(nil, true, 10)
	}
	m := st.view().Accounts[1].Methods["m"]
	if m.Calls != 100 || m.OK != 100 || m.Bytes != 1000 {
		t.Errorf("the statistics after 100 calls one after another are %+v, want 100 successful calls with 1000 bytes", m)
	}
	var running []*runningCall
	for range 3 {
		running = append(running, st.begin(1, "m"))
	}
	running[0].end(nil, true, 0)
	if m = st.view().Accounts[1].Methods["m"]; m.Calls != 103 || m.OK != 101 {
		t.Errorf(
			"the statistics after three more simultaneous calls, two of which are still running, are %+v, want 103 calls, 101 of them successful",
			m)
	}
	now = now.Add(time.Minute)
	st.reset()
	if v := st.view(); !v.Since.Equal(now) || v.Accounts[1].Methods["m"].Calls != 2 {
		t.Errorf("the statistics after a reset are %+v, want only the two running calls", v)
	}
	running[1].end(tgerr.New(420, "FLOOD_WAIT_7"), true, 0)
	running[2].end(nil, false, 0)
	m = st.view().Accounts[1].Methods["m"]
	if m.Calls != 2 || m.OK != 0 || len(m.Errors) != 1 || m.Errors["FLOOD_WAIT"] != 1 {
		t.Errorf("after the running calls have ended, the statistics are %+v, want 2 calls, one of them with FLOOD_WAIT", m)
	}
	st.reset()
	if n := len(st.view().Accounts[1].Methods); n != 0 {
		t.Errorf("after a reset without running calls the statistics have %d methods, want none", n)
	}
}

// getCalls calls GET /calls with the query. It returns the seqs of the calls in the response, and
// its fields last_seq and lost.
func (w *testServer) getCalls(ctx context.Context, query string) (seqs []int64, last, lost int64) {
	w.t.Helper()
	answer := httptest.NewRecorder()
	w.Handler().ServeHTTP(answer, httptest.NewRequestWithContext(ctx, http.MethodGet, "http://127.0.0.1/v1/calls?"+query, nil))
	var v struct {
		Calls []callEntry
		Last  int64 `json:"last_seq"`
		Lost  int64
	}
	b := bytes.ReplaceAll(answer.Body.Bytes(), []byte(`"took"`), []byte(`"-"`))
	b = bytes.ReplaceAll(b, []byte(`"date"`), []byte(`"-"`))
	if err := json.Unmarshal(b, &v); err != nil {
		w.t.Fatal(err)
	}
	for _, c := range v.Calls {
		seqs = append(seqs, c.Seq)
	}
	return seqs, v.Last, v.Lost
}

// TestCallsWait: GET /calls with the parameter wait returns after the first call that matches the
// filter. The test also checks the other parameters.
func TestCallsWait(t *testing.T) {
	w := startWithoutControl(t)
	c := w.readyClient(mainBot)
	type page struct {
		seqs []int64
		last int64
	}
	got := make(chan page, 1)
	go func() {
		seqs, last, _ := w.getCalls(context.WithoutCancel(t.Context()), "after=1&method=updates.getState&wait=60s")
		got <- page{seqs, last}
	}()
	for range 3 {
		c.nearestDC(c.send(nearest))
	}
	select {
	case p := <-got:
		t.Fatalf("GET /calls returned %+v after calls that do not match its filter", p)
	default:
	}
	c.response(c.send(getStateCall))
	if d := cmp.Diff(page{[]int64{5}, 5}, <-got, cmp.AllowUnexported(page{})); d != "" {
		t.Errorf("GET /calls returned wrong calls (-want +got):\n%s", d)
	}
	for _, test := range []struct {
		query string
		want  []int64
		last  int64
	}{
		{"", []int64{1, 2, 3, 4, 5}, 5}, {"after=3", []int64{4, 5}, 5}, {"limit=2", []int64{1, 2}, 2}, {"after=5", nil, 5}, {"after=9", nil, 9},
		{"account=7000001&method=updates.getState", []int64{5}, 5}, {"account=7000002", nil, 5}, {"document_id=7", nil, 5},
	} {
		if seqs, last, lost := w.getCalls(t.Context(), test.query); !cmp.Equal(seqs, test.want) || last != test.last || lost != 0 {
			t.Errorf("GET /calls?%s returned wrong values: the calls %v, last_seq %d and lost %d", test.query, seqs, last, lost)
		}
	}
}

// TestCallsLost: the field lost of GET /calls says how many calls after the given seq the log has
// already forgotten.
func TestCallsLost(t *testing.T) {
	w := startWithoutControl(t)
	for range maxLoggedCalls + 5 {
		w.calls.add(callEntry{Method: "m"})
	}
	for _, test := range []struct {
		query string
		first int64
		lost  int64
	}{{"limit=1", 6, 5}, {"after=3&limit=1", 6, 2}, {"after=5&limit=1", 6, 0}, {"after=200004&limit=1", 200_005, 0}} {
		seqs, last, lost := w.getCalls(t.Context(), test.query)
		if len(seqs) != 1 || seqs[0] != test.first || last != test.first || lost != test.lost {
			t.Errorf("GET /calls?%s returned wrong values: the calls %v, last_seq %d and lost %d", test.query, seqs, last, lost)
		}
	}
}

// TestCallsShow: the log for GET /calls contains the method, account and result of each call, and
// the arguments of calls that download or forward.
func TestCallsShow(t *testing.T) {
	clock := newTestClock()
	w := startWithOptions(t, Options{Now: clock.now})
	file := w.postFile(mainBot, 2, 10_000)
	c := w.readyClient(mainBot)
	file.Offset = 8192
	c.response(c.send(file))
	must(w.world.sendToBot(testUser, mainBot, userMessage{Text: "hello"}))(t)
	c.response(c.send(&tg.MessagesForwardMessagesRequest{FromPeer: toPerson(), ID: []int{1}, RandomID: []int64{-5},
		ToPeer: &tg.InputPeerChannel{ChannelID: channelID, AccessHash: w.world.accessHash(mainBot, "channel", channelID)}}))
	list, _, _, _ := w.calls.list(callFilter{}, 1, maxLimit)
	offset := int64(8192)
	date := jsonTime{clock.now()}
	want := []callEntry{
		{Seq: 2, Date: date, Method: "upload.getFile", Account: mainBot, DC: 2, Connection: 1, Result: "ok", Bytes: 10_000 - 8192,
			Args: &callArgs{Document: file.Location.(*tg.InputDocumentFileLocation).ID, Channel: channelID, Offset: &offset, Limit: 4096}},
		{Seq: 3, Date: date, Method: "messages.forwardMessages", Account: mainBot, DC: 2, Connection: 1, Result: "ok",
			Args: &callArgs{Channel: channelID, IDs: []int{1}, RandomIDs: []string{"-5"}}},
	}
	for i := range list {
		if list[i].Took < 0 {
			t.Errorf("a call has the negative duration %v", list[i].Took)
		}
		list[i].Took = 0
		list[i].Args.messages, list[i].Args.chat = 0, 0
	}
	if d := cmp.Diff(want, list, cmp.AllowUnexported(callArgs{})); d != "" {
		t.Errorf("wrong list of calls (-want +got):\n%s", d)
	}
}
