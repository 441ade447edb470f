package fake

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/gotd/td/tgerr"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// testLimiter is a limiter with a clock that the test controls.
type testLimiter struct {
	*limiter
	t   *testing.T
	now time.Time
}

func newLimiting(t *testing.T, seed uint64, l Limits) *testLimiter {
	x := &testLimiter{t: t, now: time.Unix(1_800_000_000, 0)}
	x.limiter = newLimiter(Options{Seed: seed, Limits: l.withDefaults(), Now: func() time.Time { return x.now }})
	return x
}

func resultText(e *tgerr.Error) string {
	if e == nil {
		return "ok"
	}
	return e.Message
}

// call returns "ok" if the limiter admits the call. Otherwise it returns the error of the flood
// wait that the call starts, or "still" and the error of one that started earlier.
func (x *testLimiter) call(account, conn int64, method string, a *callArgs) string {
	e, given := x.admit(account, conn, method, a, func() bool { return true })
	if e == nil || given {
		return resultText(e)
	}
	return "still " + e.Message
}

// file advances the test's clock by d and then calls upload.getFile for limit bytes. It returns
// what call returns.
func (x *testLimiter) file(d time.Duration, account, conn int64, limit int) string {
	x.now = x.now.Add(d)
	return x.call(account, conn, "upload.getFile", &callArgs{Limit: limit})
}

func (x *testLimiter) want(want string, d time.Duration, account, conn int64, limit int) {
	x.t.Helper()
	if got := x.file(d, account, conn, limit); got != want {
		x.t.Errorf("upload.getFile returned %s, want %s", got, want)
	}
}

// TestFlood: a flood wait refuses one method of one account, and its error contains the remaining
// time, rounded up to whole seconds. Changed limits do not end it.
func TestFlood(t *testing.T) {
	x := newLimiting(t, 1, Limits{GetFile: GetFileLimits{Probability: 1, Error: floodWait, Seconds: Seconds{3, 3}}})
	x.want("FLOOD_WAIT_3", 0, 1, 1, 4096)
	x.want("still FLOOD_WAIT_3", 0, 1, 2, 4096)
	x.want("still FLOOD_WAIT_2", 1500*time.Millisecond, 1, 1, 4096)
	must(x.patch([]byte(`{"get_file":{"probability":0}}`)))(t)
	x.want("still FLOOD_WAIT_1", 1499*time.Millisecond, 1, 1, 4096)
	x.want("ok", 0, 2, 1, 4096)
	if e := x.currentFlood(1, "messages.sendMessage"); e != nil {
		t.Error("the flood wait of upload.getFile also refuses messages.sendMessage, want that it does not")
	}
	x.want("ok", time.Millisecond, 1, 1, 4096)
	must(x.patch([]byte(`{"get_file":{"probability":null}}`)))(t)
	x.want("FLOOD_WAIT_3", 0, 1, 1, 4096)
}

// TestRandomFloods: with a probability for flood waits, the seed alone determines which calls start
// one. Both kinds of flood waits and all lengths occur.
func TestRandomFloods(t *testing.T) {
	draw := func(seed uint64) (list []string) {
		x := newLimiting(t, seed, Limits{GetFile: GetFileLimits{Probability: .25}})
		for account := range int64(2000) {
			list = append(list, x.file(0, account+1, 1, 4096))
		}
		return list
	}
	one, again, other := draw(1), draw(1), draw(2)
	if fmt.Sprint(one) != fmt.Sprint(again) || fmt.Sprint(one) == fmt.Sprint(other) {
		t.Error(
			"two limiters with the same seed started different flood waits, or two with different seeds the same ones, want flood waits that depend on the seed")
	}
	count := map[string]int{}
	for _, s := range one {
		count[s]++
	}
	if ok := count["ok"]; ok < 1400 || ok > 1600 {
		t.Errorf("%d of 2000 calls were admitted with a flood probability of 0.25, want about 1500", ok)
	}
	delete(count, "ok")
	if len(count) != 6 {
		t.Errorf("the limiter started the flood waits %v, want two kinds with three lengths each", count)
	}
}

// TestCallRate: with a limit of three calls per second, an account can make three calls at once,
// and then one call after each third of a second. Refused calls do not count.
func TestCallRate(t *testing.T) {
	x := newLimiting(t, 1, Limits{GetFile: GetFileLimits{Error: floodPremium, Seconds: Seconds{1, 1}, Account: Rate{Calls: 3}}})
	for range 3 {
		x.want("ok", 0, 1, 1, 1<<20)
	}
	x.want("FLOOD_PREMIUM_WAIT_1", 0, 1, 2, 1<<20)
	x.want("ok", 0, 2, 2, 1<<20)    // account 2 has its own rate limit
	x.floods = map[floodKey]flood{} // end all flood waits, so that only the rate limit refuses calls
	for range 3 {
		x.want("ok", time.Second/3+1, 1, 1, 1<<20)
	}
	x.want("FLOOD_PREMIUM_WAIT_1", time.Second/3-time.Millisecond, 1, 1, 1<<20)
}

// TestByteRate: a call uses up as many bytes of the rate limit as it requests, which may be more
// than the limit allows in one second. The next call then has to wait longer.
func TestByteRate(t *testing.T) {
	x := newLimiting(t, 1, Limits{GetFile: GetFileLimits{Error: floodWait, Seconds: Seconds{1, 1}, Connection: Rate{Bytes: 256 << 10}}})
	x.want("ok", 0, 1, 1, 1<<20)
	x.want("ok", 0, 1, 2, 128<<10) // connection 2 has its own rate limit
	x.want("ok", 0, 1, 2, 128<<10)
	x.want("FLOOD_WAIT_1", 0, 1, 2, 128<<10)
	x.want("FLOOD_WAIT_3", time.Second, 1, 1, 1<<20)
	x.want("still FLOOD_WAIT_1", 3*time.Second-1, 1, 1, 1<<20)
	x.want("ok", 1, 1, 1, 1<<20)
}

func TestSendLimits(t *testing.T) {
	x := newLimiting(t, 1, Limits{Send: SendLimits{Chat: 1, Account: 3}})
	send := func(d time.Duration, method string, chat int64, n int) string {
		x.now = x.now.Add(d)
		x.floods = map[floodKey]flood{} // end all flood waits, so that only the rate limits refuse calls
		return x.call(1, 1, method, &callArgs{messages: n, chat: chat})
	}
	for i, step := range []struct {
		after time.Duration
		chat  int64
		n     int
		want  string
	}{
		// The bot may send one message per second to each chat, and three per second in total.
		{0, 5, 1, "ok"}, {0, 5, 1, "FLOOD_WAIT_1"}, {0, 6, 1, "ok"}, {0, 7, 1, "ok"}, {0, 8, 1, "FLOOD_WAIT_1"},
		{time.Second, -5, 3, "ok"}, {time.Second, -5, 1, "FLOOD_WAIT_2"}, {2 * time.Second, -5, 1, "ok"},
	} {
		if got := send(step.after, "messages.sendMessage", step.chat, step.n); got != step.want {
			t.Errorf("sending messages in step %d returned %s, want %s", i, got, step.want)
		}
	}
}

// TestRatesAreForgotten: the limiter forgets how much an account has used of its rate limit once
// the whole limit is available again.
func TestRatesAreForgotten(t *testing.T) {
	x := newLimiting(t, 1, Limits{GetFile: GetFileLimits{Account: Rate{Calls: 1}}})
	for account := range int64(maxIdleRates) {
		x.want("ok", 0, account+1, 1, 4096)
	}
	x.want("ok", time.Second, 5000, 1, 4096)
	if len(x.rates) != 1 {
		t.Errorf("the limiter remembers the use of %d rate limits, want 1", len(x.rates))
	}
}

func TestLimitsAreChecked(t *testing.T) {
	x := newLimiting(t, 1, Limits{})
	before := x.current()
	for _, bad := range []string{
		`{"get_file":{"probability":1.1}}`, `{"get_file":{"probability":-1}}`, `{"get_file":{"error":"FLOOD"}}`, `{"get_file":{"seconds":[1]}}`,
		`{"get_file":{"seconds":[3,1]}}`, `{"get_file":{"seconds":[0,1]}}`, `{"get_file":{"seconds":[1,2,3]}}`, `{"get_file":{"account":{"calls":-1}}}`,
		`{"get_file":{"account":{"calls":1e-9}}}`, `{"get_file":{"connection":{"packets":1}}}`,
		`{"connections_per_account":-1}`, `{"connect":{"connections":-1}}`,
		`{"connect":{"per":"0s"}}`, `{"send":{"user":1}}`, `{"sends":1}`, `{"send":1}`, `[]`, `{`,
	} {
		if _, err := x.patch([]byte(bad)); !errors.Is(err, teleplay.ErrInvalid) {
			t.Errorf("changing the limits with the invalid patch %s returned error %v, want ErrInvalid", bad, err)
		}
	}
	if x.current() != before {
		t.Error("the limits have changed after an invalid patch, want the old ones")
	}
	if _, err := New(Options{Limits: Limits{ConnectionsPerAccount: -1}}); !errors.Is(err, teleplay.ErrInvalid) {
		t.Errorf("New with a negative limit returned error %v, want ErrInvalid", err)
	}
}
