package fake

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/proto"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// maxPendingParts is how many responses of 1 MiB the server creates at most for a client that reads
// nothing. With the last one, the responses exceed maxPendingBytes.
const maxPendingParts = maxPendingBytes>>20 + 1

// TestMaxRunningCalls: the server runs at most 100 calls of one connection at the same time
// (maxRunningCalls), even if all calls come in one message.
func TestMaxRunningCalls(t *testing.T) {
	methods, runs, release := blockingMethods()
	w := startServer(t, Options{}, methods)
	c := w.client(0)
	c.nearestDC(c.send(layered(tg.Layer, nearest)))
	list := make([]bin.Encoder, 3*maxRunningCalls)
	for i := range list {
		list[i] = config
	}
	c.send(c.container(list...))
	wait.Until(w.t, "maxRunningCalls calls run", func() bool { return runs.Load() >= maxRunningCalls })
	if n := runs.Load(); n != maxRunningCalls {
		t.Errorf("%d calls of one connection run at the same time, want %d", n, maxRunningCalls)
	}
	close(release)
	wait.Until(w.t, "all calls have run", func() bool { return runs.Load() == int64(len(list)) })
}

// TestDelayedCalls: calls that a fault delays do not block other calls of the same connection,
// however many they are. The server creates only so many of their responses at once that these have
// about maxPendingBytes.
func TestDelayedCalls(t *testing.T) {
	withServer(t, Options{}, func(t *testing.T, w *testServer) {
		c := w.readyClient(mainBot)
		f := w.postFile(mainBot, 2, 1000<<20)
		f.Limit = 1 << 20
		w.orderFault(`{"method":"upload.getFile","count":0,"do":{"delay":"4s"}}`)
		const queries = maxRunningCalls + 20
		begun := time.Now()
		for range queries {
			c.send(f)
		}
		c.nearestDC(c.send(nearest))
		if took := time.Since(begun); took != 0 {
			t.Errorf("a call took %v while a fault delayed other calls of the same connection, want no time", took)
		}
		conn := w.openConns()[0]
		time.Sleep(10 * time.Second)
		synctest.Wait()
		conn.mu.Lock()
		owed := conn.pendingBytes
		conn.mu.Unlock()
		if owed <= maxPendingBytes || owed > maxPendingBytes+2<<20 {
			t.Errorf("the server has created %d bytes of responses that the client has not read, want maxPendingBytes and at most 2 MiB more", owed)
		}
		for results := 0; results < queries; {
			_, b, err := c.recv()
			if err != nil {
				t.Fatal(err)
			}
			if kind, _ := b.PeekID(); kind == proto.ResultTypeID && b.Len() > 1<<20 {
				results++
			}
		}
		synctest.Wait()
		conn.mu.Lock()
		defer conn.mu.Unlock()
		if conn.pendingBytes != 0 || conn.runningCalls != 0 {
			t.Errorf("after the client has read all responses, %d bytes of responses and %d calls are left, want none", conn.pendingBytes, conn.runningCalls)
		}
	})
}
