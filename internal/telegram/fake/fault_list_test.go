package fake

import (
	"bytes"
	"encoding/json"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/gotd/td/tg"
)

// orderFault adds a fault through the control API and returns its id.
func (w *testServer) orderFault(body string) int64 {
	w.t.Helper()
	var f struct{ ID int64 }
	if err := json.Unmarshal([]byte(w.control("POST", "/faults", body, http.StatusCreated)), &f); err != nil {
		w.t.Fatal(err)
	}
	return f.ID
}

// hits returns how many calls the fault with this id has affected.
func (w *testServer) hits(id int64) int64 {
	w.t.Helper()
	f, err := w.faults.get(id)
	if err != nil {
		w.t.Fatal(err)
	}
	return f.Hits
}

// bytes waits for the response to a getFile call and returns the bytes of the file in it.
func (c *client) bytes(query int64) []byte {
	c.t.Helper()
	_, b := c.response(query)
	var f tg.UploadFile
	if err := f.Decode(b); err != nil {
		c.t.Fatal(err)
	}
	return f.Bytes
}

// readyClient returns a client that is logged in as the account and has already called
// initConnection.
func (w *testServer) readyClient(account int64) *client {
	w.t.Helper()
	c := w.client(account)
	c.nearestDC(c.send(layered(tg.Layer, nearest)))
	return c
}

var getStateCall = &tg.UpdatesGetStateRequest{}

// TestFaultSelection checks which of ten equal calls a fault affects, depending on its fields. In
// the expected text, x stands for an affected call and a dot for a normal one.
func TestFaultSelection(t *testing.T) {
	w := startWithoutControl(t)
	c := w.readyClient(mainBot)
	for _, test := range []struct{ when, want string }{
		{`"count":1`, "x........."},
		{`"method":"*"`, "x........."},
		{`"count":3`, "xxx......."},
		{`"count":0`, "xxxxxxxxxx"},
		{`"nth":3`, "..x......."},
		{`"every":3`, "..x......."},
		{`"every":3,"count":0`, "..x..x..x."},
		{`"every":3,"count":2`, "..x..x...."},
		{`"account":7000002`, ".........."},
		{`"account":7000001,"dc":2,"count":0`, "xxxxxxxxxx"},
		{`"dc":4`, ".........."},
		{`"auth_key_id":"` + hexID(c.key.IntID()) + `","session_id":"` + hexID(c.session) + `"`, "x........."},
		{`"auth_key_id":"0000000000000001"`, ".........."},
		{`"session_id":"0000000000000001"`, ".........."},
		{`"connection":1`, "x........."},
		{`"connection":9`, ".........."},
		{`"method":"help.getConfig"`, ".........."},
	} {
		body := `{"method":"updates.getState",` + test.when + `,"do":{"error":{"code":500,"message":"RPC_CALL_FAIL"}}}`
		if strings.Contains(test.when, "method") {
			body = `{` + test.when + `,"do":{"error":{"code":500,"message":"RPC_CALL_FAIL"}}}`
		}
		id := w.orderFault(body)
		got := ""
		for range 10 {
			switch r := c.result(c.send(getStateCall)); r {
			case "ok":
				got += "."
			case "RPC_CALL_FAIL":
				got += "x"
			default:
				got += r
			}
		}
		if got != test.want {
			t.Errorf("a fault with the fields %s affected the calls %s, want %s", test.when, got, test.want)
		}
		if n := w.hits(id); n != int64(strings.Count(test.want, "x")) {
			t.Errorf("a fault with the fields %s counts a wrong number of affected calls: %d", test.when, n)
		}
		w.control("DELETE", "/faults/"+strconv.FormatInt(id, 10), "", http.StatusOK)
	}
}

// TestOldestFaultFirst: if several faults match a call, only the oldest one affects it. The others
// also count the call, for their fields nth and every.
func TestOldestFaultFirst(t *testing.T) {
	w := startWithoutControl(t)
	c := w.readyClient(mainBot)
	first := w.orderFault(`{"method":"updates.getState","nth":2,"do":{"error":{"code":500,"message":"FIRST"}}}`)
	second := w.orderFault(`{"method":"*","every":2,"count":0,"do":{"error":{"code":500,"message":"SECOND"}}}`)
	var got []string
	for range 4 {
		got = append(got, c.result(c.send(getStateCall)))
	}
	if s := strings.Join(got, " "); s != "ok FIRST ok SECOND" || w.hits(first) != 1 || w.hits(second) != 1 {
		t.Errorf("the four calls returned %s, want ok FIRST ok SECOND; the faults have affected %d and %d calls, want one each",
			s, w.hits(first), w.hits(second))
	}
	if w.orderFault(`{"method":"*","do":{}}`) <= second {
		t.Error("a new fault did not get a higher id than the previous one, want ids that increase")
	}
	w.control("DELETE", "/faults", "", http.StatusOK)
	if s := w.control("GET", "/faults", "", http.StatusOK); s != `{"faults":[]}` {
		t.Errorf("after DELETE /faults, GET /faults returned %s, want an empty list", s)
	}
}

// TestFaultDuration: a fault with a duration (the field for) affects no calls after this time.
func TestFaultDuration(t *testing.T) {
	clock := newTestClock()
	w := startWithOptions(t, Options{Now: clock.now})
	c := w.readyClient(mainBot)
	w.orderFault(`{"method":"*","count":0,"for":"5s","do":{"error":{"code":500,"message":"FAIL"}}}`)
	for _, want := range []string{"FAIL", "FAIL", "ok"} {
		if got := c.result(c.send(getStateCall)); got != want {
			t.Errorf("a call during or after a fault that lasts 5 s returned %s, want %s", got, want)
		}
		clock.add(2500 * time.Millisecond)
	}
}

// TestFileFaults: the fields document_id and offset of a fault select the getFile calls that it
// affects. The fault actions "short" and "long" remove or add bytes of the file in the response.
func TestFileFaults(t *testing.T) {
	w := startWithOptions(t, Options{})
	file, other := w.postFile(mainBot, 2, 100_000), w.postFile(mainBot, 2, 100_000)
	c := w.readyClient(mainBot)
	ask := func(r *tg.UploadGetFileRequest, offset int64) []byte {
		q := *r
		q.Offset = offset
		return c.bytes(c.send(&q))
	}
	right := ask(file, 4096)
	id := strconv.FormatInt(file.Location.(*tg.InputDocumentFileLocation).ID, 10)
	short := w.orderFault(`{"method":"upload.getFile","document_id":"` + id + `","offset":[4096,8192],"count":2,"do":{"short":1000}}`)
	if n := len(ask(file, 0)); n != 4096 {
		t.Errorf("a getFile call below the offsets of the fault returned %d bytes, want 4096", n)
	}
	if n := len(ask(other, 4096)); n != 4096 {
		t.Errorf("a getFile call for another file than the fault's returned %d bytes, want 4096", n)
	}
	if b := ask(file, 4096); len(b) != 3096 || !bytes.Equal(b, right[:3096]) {
		t.Errorf("a response that a fault makes 1000 bytes shorter has %d bytes or wrong ones, want the first 3096", len(b))
	}
	if n := len(ask(file, 8192)); n != 3096 {
		t.Errorf("a getFile call at the last offset of the fault returned %d bytes, want 3096", n)
	}
	w.orderFault(`{"method":"upload.getFile","do":{"short":5000}}`)
	if n := len(ask(file, 4096)); n != 0 {
		t.Errorf("a response of 4096 bytes that a fault makes 5000 bytes shorter has %d bytes, want 0", n)
	}
	w.orderFault(`{"method":"upload.getFile","do":{"long":513}}`)
	if b := ask(file, 4096); len(b) != 4096+513 || !bytes.Equal(b[:4096], right) {
		t.Errorf("a response that a fault makes 513 bytes longer has %d bytes or wrong ones, want 4609", len(b))
	}
	if v := w.stats.view().Accounts[mainBot].Methods["upload.getFile"]; v.OK != 7 || v.Bytes != 3*4096+2*3096+4096+513 {
		t.Errorf("the statistics of upload.getFile have a wrong number of calls or bytes: %+v", v)
	}
	if w.hits(short) != 2 {
		t.Errorf("the fault for one file has affected %d calls, want 2", w.hits(short))
	}

	w.orderFault(`{"method":"upload.getFile","do":{"cdn_redirect":true}}`)
	_, b := c.response(c.send(file))
	var r tg.UploadFileCDNRedirect
	if err := r.Decode(b); err != nil {
		t.Error(err)
	}
}

// TestFaultExecuted: if a fault has the field executed, the server executes the affected call and
// only changes its response. Without this field the call has no effect.
func TestFaultExecuted(t *testing.T) {
	w := startWithOptions(t, Options{})
	must(w.world.sendToBot(testUser, mainBot, userMessage{Text: "hello"}))(t)
	must(w.world.changeSettings([]byte(`{"random_id_duplicate":"error"}`)))(t)
	c := w.readyClient(mainBot)
	say := func(random int64) string {
		return c.result(c.send(&tg.MessagesSendMessageRequest{Peer: toPerson(), Message: "hi", RandomID: random}))
	}
	for i, test := range []struct{ executed, again string }{{"false", "ok"}, {"true", "RANDOM_ID_DUPLICATE"}} {
		id := w.orderFault(`{"method":"messages.sendMessage","executed":` + test.executed + `,"do":{"error":{"code":500,"message":"TIMEOUT"}}}`)
		before, _, _, _ := w.calls.list(callFilter{}, 0, maxLimit)
		if got := say(int64(i + 1)); got != "TIMEOUT" {
			t.Errorf("messages.sendMessage got the result %s, want TIMEOUT", got)
		}
		if got := say(int64(i + 1)); got != test.again {
			t.Errorf("after a fault with executed=%s, the same call returned %s", test.executed, got)
		}
		list, _, _, _ := w.calls.list(callFilter{}, int64(len(before)), maxLimit)
		if len(list) != 2 || list[0].Fault != id || list[0].Result != "TIMEOUT" || list[1].Fault != 0 || list[1].Result != test.again {
			t.Errorf("the call log has the entries %+v, want the call with the fault and the repeated one without", list)
		}
	}
	if got := w.stats.view().Accounts[mainBot].Methods["messages.sendMessage"]; got.Calls != 4 || got.OK != 1 || got.Errors["TIMEOUT"] != 2 {
		t.Errorf("the statistics of messages.sendMessage are %+v, want 4 calls, one successful and 2 with the fault's error", got)
	}
}

// TestFaultFlood: if a fault returns the error FLOOD_WAIT_n, the server refuses all calls of the
// same method by the same account for n seconds.
func TestFaultFlood(t *testing.T) {
	clock := newTestClock()
	w := startWithOptions(t, Options{Now: clock.now})
	c, d := w.readyClient(mainBot), w.readyClient(otherBot)
	fault := w.orderFault(`{"method":"updates.getState","account":7000001,"do":{"error":{"code":420,"message":"FLOOD_WAIT_30"}}}`)
	check := func(want string) {
		t.Helper()
		if got := c.result(c.send(getStateCall)); got != want {
			t.Errorf("updates.getState returned %s, want %s after the fault's flood wait of 30 s has begun", got, want)
		}
	}
	check("FLOOD_WAIT_30")
	clock.add(10 * time.Second)
	check("FLOOD_WAIT_20")
	c.nearestDC(c.send(nearest))
	if got := d.result(d.send(getStateCall)); got != "ok" {
		t.Errorf("updates.getState got the result %s, want ok", got)
	}
	w.control("DELETE", "/faults", "", http.StatusOK)
	check("FLOOD_WAIT_20")
	clock.add(20 * time.Second)
	check("ok")
	v := w.stats.view().Accounts[mainBot]
	if v.Floods != 1 || v.CallsWhileFlooded != 2 || v.Methods["updates.getState"].Errors["FLOOD_WAIT"] != 3 {
		t.Errorf("the bot's statistics are %+v, want one flood wait and 2 calls that were refused during it", v)
	}
	if list, _, _, _ := w.calls.list(callFilter{Account: mainBot, Method: "updates.getState"}, 0, maxLimit); list[0].Fault != fault || list[1].Fault != 0 {
		t.Errorf("the call log has the entries %+v, want only the first call with the fault", list)
	}
}

func TestInvalidFaults(t *testing.T) {
	w := startWithOptions(t, Options{})
	const e = `"do":{"error":{"code":500,"message":"FAIL"}}`
	for _, bad := range []string{
		`{}`, `{"method":"*"}`, `{` + e + `}`, `{"method":"upload.getfile",` + e + `}`,
		`{"method":"*","user":1,` + e + `}`, `{"method":"*","do":{"burn":true}}`,
		`{"method":"*","nth":1,"every":2,` + e + `}`,
		`{"method":"*","nth":-1,` + e + `}`, `{"method":"*","nth":2,"count":2,` + e + `}`, `{"method":"*","count":-1,` + e + `}`,
		`{"method":"*","for":"-1s",` + e + `}`,
		`{"method":"*","do":{"drop":true,"reset":true}}`, `{"method":"*","do":{"drop":false}}`, `{"method":"*","do":{"short":1}}`,
		`{"method":"updates.getState","do":{"long":1}}`, `{"method":"upload.getFile","do":{"short":0}}`,
		`{"method":"updates.getState","offset":[0,1],` + e + `}`,
		`{"method":"upload.getFile","offset":[1],` + e + `}`, `{"method":"upload.getFile","offset":[2,1],` + e + `}`,
		`{"method":"upload.getFile","document_id":5,` + e + `}`,
		`{"method":"*","do":{"error":{"code":0,"message":"FAIL"}}}`,
		`{"method":"*","do":{"error":{"code":500,"message":"fail"}}}`, `{"method":"*","do":{"stall":"0s"}}`,
		`{"method":"*","do":{"transport":429}}`, `{"method":"*","do":{"delay":"-1s"}}`,
	} {
		w.control("POST", "/faults", bad, http.StatusBadRequest)
	}
	if n := len(w.faults.all()); n != 0 {
		t.Errorf("the server accepted %d invalid faults", n)
	}
	const whole = `{"method":"*","account":7000001,"document_id":"5","offset":[0,9],"every":2,"count":1,"for":"2s","executed":true,` +
		`"do":{"error":{"code":500,"message":"FAIL"},"delay":"1s"}}`
	want := `{"id":1,"hits":0,` + whole[1:]
	if got := w.control("POST", "/faults", strings.Replace(whole, `"count":1,`, "", 1), http.StatusCreated); got != want {
		t.Errorf("POST /faults returned the fault\n%s\nwant\n%s", got, want)
	}
	if got := w.control("GET", "/faults/1", "", http.StatusOK); got != want {
		t.Errorf("GET /faults/1 returned %s, want %s", got, want)
	}
	if got := w.control("GET", "/faults", "", http.StatusOK); got != `{"faults":[`+want+`]}` {
		t.Errorf("GET /faults returned %s, want a list with only %s", got, want)
	}
	w.control("DELETE", "/faults/1", "", http.StatusOK)
	w.control("DELETE", "/faults/1", "", http.StatusNotFound)
	w.control("GET", "/faults/1", "", http.StatusNotFound)
	w.control("GET", "/faults/x", "", http.StatusNotFound)
	w.orderFault(`{"method":"*","do":{}}`)
	w.control("DELETE", "/faults", "", http.StatusOK)
	if n := len(w.faults.all()); n != 0 {
		t.Errorf("%d faults are left after DELETE /faults, want none", n)
	}
}
