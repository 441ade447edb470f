package fake

import (
	"bytes"
	"crypto/rand"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestAckTime: the server acknowledges a call once if it has no response after the time ackAfter.
// If it has responded before, it does not acknowledge the call.
func TestAckTime(t *testing.T) {
	const after = 300 * time.Millisecond
	synctest.Test(t, func(t *testing.T) {
		s := newWithoutWorld(Options{}.withDefaults())
		s.ackAfter = func() time.Duration { return after }
		k, err := s.keyring.newLoggedIn(2, 0)
		if err != nil {
			t.Fatal(err)
		}
		c := s.newConn(scriptedConn{bytes.NewReader(nil)}, dcEndpoint{DC: 2})
		ss := k.session(1, s)
		ss.conn = c
		pass := func(d time.Duration, want int) {
			t.Helper()
			<-time.After(d)
			synctest.Wait()
			if n := c.queuedFrames(); n != want {
				t.Errorf("the server has sent %d messages, want %d", n, want)
			}
		}
		release := make(chan struct{})
		ss.startQuery(c, 4, 0, func() (bin.Encoder, responseOptions) { <-release; return &tg.BoolTrue{}, responseOptions{} })
		pass(after-1, 0)
		pass(1, 1)
		m, err := crypto.NewClientCipher(rand.Reader).DecryptFromBuffer(k.key, &bin.Buffer{Buf: c.queue[0].buf[headRoom:]})
		if err != nil {
			t.Fatal(err)
		}
		var a mt.MsgsAck
		if err := a.Decode(&bin.Buffer{Buf: m.Data()}); err != nil || !slices.Equal(a.MsgIDs, []int64{4}) {
			t.Errorf("the server acknowledged the messages %v with error %v, want message 4", a.MsgIDs, err)
		}
		close(release)
		pass(0, 2)
		ss.startQuery(c, 8, 0, func() (bin.Encoder, responseOptions) { return &tg.BoolTrue{}, responseOptions{} })
		pass(0, 3)
		pass(time.Hour, 3)
	})
}

// TestResponseOrder: the server sends responses in the order in which the calls end. So a small
// response waits for a big one that was ready earlier.
func TestResponseOrder(t *testing.T) {
	const size = 4 << 20
	methods := minimalMethods()
	methods[tg.UploadGetFileRequestTypeID] = func(*call, *bin.Buffer) (bin.Encoder, error) {
		return &tg.UploadFile{Type: &tg.StorageFileUnknown{}, Bytes: make([]byte, size)}, nil
	}
	release := make(chan struct{})
	methods[tg.HelpGetConfigRequestTypeID] = func(c *call, _ *bin.Buffer) (bin.Encoder, error) {
		select {
		case <-release:
		case <-c.ctx.Done():
		}
		return &tg.BoolTrue{}, nil
	}
	w := startServer(t, Options{}, methods)
	w.ackAfter = func() time.Duration { return time.Hour }
	c := w.client(0)
	small := c.send(layered(tg.Layer, config))
	big := c.send(&tg.UploadGetFileRequest{Location: &tg.InputDocumentFileLocation{}, Limit: 4096})
	wait.Until(w.t, "the big response is being sent", func() bool {
		list := w.openConns()
		if len(list) == 0 {
			return false
		}
		conn := list[0]
		conn.mu.Lock()
		defer conn.mu.Unlock()
		return conn.pendingBytes > size || w.stats.view().Totals.BytesSent > size
	})
	close(release)
	for _, want := range []int64{big, small} {
		var r proto.Result
		for r.RequestMessageID == 0 {
			_, b, err := c.recv()
			if err != nil {
				t.Fatal(err)
			}
			// The first message is new_session_created, which cannot be decoded as the response.
			_ = r.Decode(b)
		}
		if r.RequestMessageID != want {
			t.Errorf("the next response is that to call %d, want that to call %d", r.RequestMessageID, want)
		}
	}
}
