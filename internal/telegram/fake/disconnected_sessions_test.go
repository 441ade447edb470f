package fake

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/proto"
	gotdcodec "github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tg"
)

// TestResponsesWithoutConnection: for sessions without a connection, the server stores at most
// disconnectedBytes (32 MiB) of responses that were not acknowledged, those of the sessions that
// were disconnected last. When such a session is connected again, it gets its responses again.
func TestResponsesWithoutConnection(t *testing.T) {
	withServer(t, Options{}, func(t *testing.T, w *testServer) {
		f := w.postFile(mainBot, 2, 100<<20)
		f.Limit = 1 << 20
		k := must(w.keyring.newLoggedIn(2, mainBot))(t)
		hello := newClient(t, w.framed(2, gotdcodec.Intermediate{}), k.key, k.salt(time.Now()))
		hello.nearestDC(hello.send(layered(tg.Layer, nearest)))
		const sessions, each = 30, 3
		var list []*client
		for range sessions {
			c := newClient(t, w.framed(2, gotdcodec.Intermediate{}), k.key, k.salt(time.Now()))
			for range each {
				c.response(c.send(f))
			}
			c.c.Close()
			synctest.Wait()
			list = append(list, c)
		}
		kept, bytes := 0, 0
		k.mu.Lock()
		for _, s := range k.sessions {
			if n := s.bytesWithoutConn(); n >= 1<<20 {
				kept, bytes = kept+1, bytes+n
			}
		}
		k.mu.Unlock()
		if want := (disconnectedBytes - 1) / (each << 20); kept != want || bytes > disconnectedBytes {
			t.Errorf("the server stores %d bytes of responses for %d disconnected sessions, want %d sessions and at most %d bytes",
				bytes, kept, want, disconnectedBytes)
		}
		for i, want := range map[int]int{0: 0, sessions - 1: each} {
			c := list[i]
			c.c = w.framed(2, gotdcodec.Intermediate{})
			again := 0
			for query := c.send(nearest); ; {
				_, b, err := c.recv()
				if err != nil {
					t.Fatal(err)
				}
				var r proto.Result
				if r.Decode(b) != nil {
					continue
				}
				if r.RequestMessageID == query {
					break
				}
				again++
			}
			if again != want {
				t.Errorf("after a new connection, session %d got %d stored responses again, want %d", i, again, want)
			}
		}
	})
}
