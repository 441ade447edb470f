package fake

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
	"github.com/gotd/td/tgerr"
)

// withServer runs the test f in a synctest bubble, with a complete fake Telegram that has no
// sockets.
func withServer(t *testing.T, o Options, f func(t *testing.T, w *testServer)) {
	t.Helper()
	o.Memory = true
	synctest.Test(t, func(t *testing.T) { f(t, startWithOptions(t, o)) })
}

// TestOverlappingFloods: an account has only one flood wait for a method at a time. If a fault
// causes another one during it, there is still one flood wait, which lasts until the later of both
// ends.
func TestOverlappingFloods(t *testing.T) {
	for _, test := range []struct {
		first, second string
		refusal       string
		ends          time.Duration
	}{
		{"FLOOD_WAIT_1", "FLOOD_WAIT_30", "FLOOD_WAIT_30", 30*time.Second + 100*time.Millisecond},
		{"FLOOD_WAIT_30", "FLOOD_WAIT_1", "FLOOD_WAIT_30", 30*time.Second + 400*time.Millisecond},
		{"FLOOD_WAIT", "FLOOD_WAIT_30", "FLOOD_WAIT_30", 30*time.Second + 100*time.Millisecond},
	} {
		withServer(t, Options{}, func(t *testing.T, w *testServer) {
			c := w.readyClient(mainBot)
			w.orderFault(`{"method":"updates.getState","nth":1,"do":{"delay":"400ms","error":{"code":420,"message":"` + test.first + `"}}}`)
			w.orderFault(`{"method":"updates.getState","nth":2,"do":{"error":{"code":420,"message":"` + test.second + `"}}}`)
			begun := time.Now()
			first := c.send(getStateCall)
			time.Sleep(100 * time.Millisecond)
			if got := c.result(c.send(getStateCall)); got != test.second {
				t.Errorf("case %+v: the second call got %s, want the error of its fault", test, got)
			}
			if got := c.result(first); got != test.refusal {
				t.Errorf("case %+v: the first call got %s, want the error of the flood wait that lasts longer", test, got)
			}
			time.Sleep(test.ends - 1 - time.Since(begun))
			if got := c.result(c.send(getStateCall)); got != "FLOOD_WAIT_1" {
				t.Errorf("case %+v: just before the end of the flood wait a call got %s, want FLOOD_WAIT_1", test, got)
			}
			time.Sleep(time.Nanosecond)
			if got := c.result(c.send(getStateCall)); got != "ok" {
				t.Errorf("case %+v: at the end of the flood wait a call got %s, want ok", test, got)
			}
			if n := w.stats.view().Accounts[mainBot].countView; n.Floods != 1 || n.CallsWhileFlooded != 2 {
				t.Errorf("case %+v: the server counted %d flood waits and %d calls that were refused during one, want 1 and 2",
					test, n.Floods, n.CallsWhileFlooded)
			}
		})
	}
}

// TestFloodOfParallelCalls: if a fault returns FLOOD_WAIT for ten calls that run at the same time,
// only the first call starts a flood wait. The other calls count as calls during this wait.
func TestFloodOfParallelCalls(t *testing.T) {
	withServer(t, Options{}, func(t *testing.T, w *testServer) {
		c := w.readyClient(mainBot)
		w.orderFault(`{"method":"updates.getState","count":0,"do":{"delay":"50ms","error":{"code":420,"message":"FLOOD_WAIT_5"}}}`)
		var ids []int64
		for range 10 {
			ids = append(ids, c.send(getStateCall))
		}
		for range ids {
			_, b, err := c.recv()
			if err != nil {
				t.Fatal(err)
			}
			var r proto.Result
			if err := r.Decode(b); err != nil {
				t.Fatal(err)
			}
			var e mt.RPCError
			if err := e.Decode(&bin.Buffer{Buf: r.Result}); err != nil || e.ErrorMessage != "FLOOD_WAIT_5" {
				t.Errorf("one of the calls at the same time got %v, %v, want FLOOD_WAIT_5", e, err)
			}
		}
		if n := w.stats.view().Accounts[mainBot].countView; n.Floods != 1 || n.CallsWhileFlooded != 9 {
			t.Errorf("the server counted %d flood waits and %d calls that were refused during one, want 1 and 9", n.Floods, n.CallsWhileFlooded)
		}
	})
}

// TestLimitOfParallelCalls: if several calls at the same time exceed a limit, exactly one of them
// starts a flood wait. All of them get the error of this flood wait.
func TestLimitOfParallelCalls(t *testing.T) {
	for seed := range uint64(20) {
		x := newLimiting(t, seed+1, Limits{GetFile: GetFileLimits{Probability: 1, Error: floodWait, Seconds: Seconds{1, 300}}})
		var wg sync.WaitGroup
		said, given := make([]*tgerr.Error, 8), make([]bool, 8)
		for i := range said {
			wg.Go(func() {
				said[i], given[i] = x.admit(7, 1, fileMethod, &callArgs{Limit: 4096}, func() bool { return true })
			})
		}
		wg.Wait()
		floods := 0
		for i, e := range said {
			if e == nil || e.Message != said[0].Message {
				t.Errorf("seed %d: calls at the same time got the different errors %v and %v", seed, e, said[0])
			}
			if given[i] {
				floods++
			}
		}
		if floods != 1 {
			t.Errorf("seed %d: calls at the same time started %d flood waits, want 1", seed, floods)
		}
	}
}

// TestChangedRate: when a rate limit is changed, it starts unused. What calls have used of other
// rate limits still counts.
func TestChangedRate(t *testing.T) {
	x := newLimiting(t, 1,
		Limits{GetFile: GetFileLimits{Error: floodWait, Seconds: Seconds{1, 1}, Account: Rate{Calls: .01}, Connection: Rate{Bytes: 1 << 20}}})
	x.want("ok", 0, 1, 1, 1<<20)
	must(x.patch([]byte(`{"get_file":{"account":{"calls":1000}}}`)))(t)
	x.want("ok", 0, 1, 2, 1<<20)
	x.want("FLOOD_WAIT_1", 0, 1, 1, 1<<20) // connection 1 has used up its own rate limit, which was not changed
	x = newLimiting(t, 1, x.initial)
	x.want("ok", 0, 1, 1, 1<<20)
	must(x.patch([]byte(`{"send":{"chat":1}}`)))(t)
	x.want("FLOOD_WAIT_100", 0, 1, 2, 1<<20)
}

// TestInvalidCallsUseNoRate: a getFile call with an invalid offset or limit does not count towards
// rate limits. A negative limit also gives nothing back.
func TestInvalidCallsUseNoRate(t *testing.T) {
	withServer(t, Options{Limits: Limits{GetFile: GetFileLimits{Error: floodWait, Seconds: Seconds{1, 1}, Account: Rate{Calls: 2, Bytes: 1 << 20}}}},
		func(t *testing.T, w *testServer) {
			c := w.readyClient(mainBot)
			f := w.postFile(mainBot, 2, 100<<20)
			ask := func(offset int64, limit int) string {
				r := *f
				r.Offset, r.Limit = offset, limit
				return c.result(c.send(&r))
			}
			for _, step := range []struct {
				offset int64
				limit  int
				want   string
			}{
				{0, 17, "LIMIT_INVALID"}, {-1, 1 << 20, "OFFSET_INVALID"}, {0, 1<<31 - 1, "LIMIT_INVALID"}, {0, 512 << 10, "ok"},
				{0, -1 << 31, "LIMIT_INVALID"}, {0, 512 << 10, "ok"}, {0, -1 << 31, "LIMIT_INVALID"}, {0, 512 << 10, "FLOOD_WAIT_1"},
			} {
				if got := ask(step.offset, step.limit); got != step.want {
					t.Errorf("the getFile call with the offset, limit and expected result %+v returned %s", step, got)
				}
			}
		})
}
