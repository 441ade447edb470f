package fake

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
	"github.com/gotd/td/tgerr"
)

func TestWaitRefused(t *testing.T) {
	methods, _, let := blockingMethods()
	methods[tg.UpdatesGetStateRequestTypeID] = func(*call, *bin.Buffer) (bin.Encoder, error) {
		<-let
		return nil, tgerr.New(400, "OOPS")
	}
	w := startServer(t, Options{}, methods)
	c := w.client(0)
	c.nearestDC(c.send(layered(tg.Layer, nearest)))
	after := func(id int64) bin.Encoder { return &tg.InvokeAfterMsgRequest{MsgID: id, Query: object{nearest}} }

	self := c.id()
	c.sendAs(self, after(self))
	if got := c.failure(self); got != "MSG_WAIT_FAILED" {
		t.Errorf("a query that must run after itself returned %s, want MSG_WAIT_FAILED", got)
	}
	if got := c.failure(c.send(after(4))); got != "MSG_WAIT_FAILED" {
		t.Errorf("a query that must run after an unknown one returned %s, want MSG_WAIT_FAILED", got)
	}
	// A query cannot wait for a newer one, because the two could then wait for each other.
	early, seq := c.id(), c.next(true)
	late := c.send(config)
	c.sendWith(early, seq, after(late))
	if got := c.failure(early); got != "MSG_WAIT_FAILED" {
		t.Errorf("a query that must run after a newer one returned %s, want MSG_WAIT_FAILED", got)
	}
	bad := c.send(&tg.UpdatesGetStateRequest{})
	behind := c.send(after(bad))
	close(let)
	if got := c.failure(behind); got != "MSG_WAIT_FAILED" {
		t.Errorf("a query that must run after one that failed returned %s, want MSG_WAIT_FAILED", got)
	}
}

// TestQueryWaitLimit: a query with invokeAfterMsg waits at most maxQueryWait for the earlier query.
func TestQueryWaitLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &mtprotoSession{queries: map[int64]*rpc{4: {done: make(chan struct{})}}}
		begun := time.Now()
		if err := s.waitFor(context.Background(), 8, []int64{4}); err != errWaitTimeout {
			t.Errorf("waiting for a query that never ends returned %v, want MSG_WAIT_TIMEOUT", err)
		}
		if took := time.Since(begun); took != maxQueryWait {
			t.Errorf("waiting for a query that never ends took %v, want maxQueryWait", took)
		}
	})
}

// TestEndedQueries: a session remembers the latest keptQueries finished queries, even while an
// older query is still running.
func TestEndedQueries(t *testing.T) {
	methods, _, let := blockingMethods()
	w := startServer(t, Options{}, methods)
	c := w.client(0)
	long := c.send(layered(tg.Layer, config))
	for range keptQueries + 100 {
		c.response(c.send(nearest))
	}
	s := w.keyring.find(2, c.key.ID).session(c.session, w.Server)
	s.mu.Lock()
	n := len(s.queries)
	s.mu.Unlock()
	if n != keptQueries+1 {
		t.Errorf("the session remembers %d queries, want %d finished ones and the running one", n, keptQueries)
	}
	close(let)
	c.response(long)
}
