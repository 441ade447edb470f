package node_test

import (
	"context"
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

// TestSeekRetriesFailedReadAhead: a client seeks to a chunk that is being read ahead, and the
// read-ahead hangs and then fails. The reader must request the chunk urgently before it returns an
// error.
func TestSeekRetriesFailedReadAhead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &source{fetch: func(ctx context.Context, c call) error {
			if c.urgency == teleplay.Urgent {
				c.putAll()
				return nil
			}
			select {
			case <-time.After(10 * time.Second):
				return teleplay.ErrUnavailable
			case <-ctx.Done():
				return ctx.Err()
			}
		}}
		e := engine(t, s)
		f := file(100 * mib)
		first := e.Open(f, whole(f))
		readBytes(t, first, 1)
		first.Close()
		time.Sleep(9900 * time.Millisecond)
		seek := e.Open(f, teleplay.Range{Start: 2*mib + 900<<10, Length: mib})
		defer seek.Close()
		if err := seek.Ready(t.Context()); err != nil {
			t.Errorf("the seek failed together with the read-ahead: %v", err)
		}
		calls := s.all()
		if last := calls[len(calls)-1]; last.id.Index != 2 || last.urgency != teleplay.Urgent || last.from != 900<<10 {
			t.Errorf("the last request is for chunk %v from byte %d with urgency %d, want chunk 2 from the wanted byte with urgency 0",
				last.id, last.from, last.urgency)
		}
	})
}

// blockedClient is a client that takes no bytes until open is closed.
type blockedClient struct{ open chan struct{} }

func (b blockedClient) Write(p []byte) (int, error) {
	<-b.open
	return 0, io.ErrClosedPipe
}

// TestBlockedClientHoldsNoMemory: a client that takes no bytes uses no part of the memory budget
// after some minutes, whether its current fetch succeeds or fails.
func TestBlockedClientHoldsNoMemory(t *testing.T) {
	needs.RaceDetector(t)
	for name, fetch := range map[string]func(context.Context, call) error{
		"the fetch succeeds late": func(_ context.Context, c call) error {
			c.put(0, 1)
			time.Sleep(12 * time.Second)
			c.putAll()
			return nil
		},
		"the fetch fails late": func(_ context.Context, c call) error {
			c.put(0, 1)
			time.Sleep(12 * time.Second)
			return errors.New("broken")
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				e := engine(t, &source{fetch: fetch})
				f := file(mib)
				r := e.Open(f, whole(f))
				client := blockedClient{make(chan struct{})}
				done := make(chan struct{})
				go func() {
					defer close(done)
					r.WriteTo(client)
				}()
				time.Sleep(4 * time.Minute)
				if held := e.Stats().Held; held != 0 {
					t.Errorf("after 4 minutes the client that takes no bytes still uses %d bytes of the memory budget", held)
				}
				close(client.open)
				<-done
				r.Close()
			})
		})
	}
}

// TestRetryDoesNotRepeatTheWindow: while a source fails, each new attempt requests only the chunk
// that the client needs, and not the chunks of the read-ahead window.
func TestRetryDoesNotRepeatTheWindow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &source{fetch: func(_ context.Context, c call) error {
			if c.id.Index >= 20 {
				return teleplay.ErrUnavailable
			}
			c.putAll()
			return nil
		}}
		e := engine(t, s)
		f := file(100 * mib)
		r := e.Open(f, whole(f))
		defer r.Close()
		readBytes(t, r, 20*mib)
		before := len(s.all())
		if _, err := r.Read(make([]byte, 1)); !errors.Is(err, teleplay.ErrUnavailable) {
			t.Fatalf("while the source fails, Read returned %v, want ErrUnavailable", err)
		}
		// In 30 s the reader tries again after 0.25, 0.5, 1, 2, 4, 4 … s. The 8 chunks of the
		// read-ahead window are requested only once.
		if n := len(s.all()) - before; n > 12+8 {
			t.Errorf("the source was asked %d times while it failed, want at most 20", n)
		}
	})
}

// TestSlowClientIsNotPaused: a client that takes few bytes, but continuously, keeps its read-ahead.
func TestSlowClientIsNotPaused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s, noCache)
		f := file(10 * mib)
		f.Duration = 600 // the file has the bitrate of a song, 140 kbit/s
		r := e.Open(f, whole(f))
		defer r.Close()
		if _, err := r.WriteTo(slowClient(18 << 10)); err != nil {
			t.Fatal(err)
		}
		s.checkFetchedOnce(t, 10)
	})
}

// slowClient is a client that takes as many bytes per second as its value says.
type slowClient int

func (w slowClient) Write(p []byte) (int, error) {
	time.Sleep(time.Duration(len(p)) * time.Second / time.Duration(w))
	return len(p), nil
}

// TestSmallerFetchStartsAfterATimeout: a fetch that a client waits for fails, because it has waited
// too long for free memory. Then a smaller fetch behind it in the queue must start.
func TestSmallerFetchStartsAfterATimeout(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		fetch, open := gate()
		defer open()
		s := &source{fetch: fetch}
		e := engine(t, s, func(o *node.Options) { o.MemoryBudget = 2 * mib })
		ready := func(message int32, size int64) (*node.Reader, chan error) {
			f := file(size)
			f.Message = message
			r, done := e.Open(f, whole(f)), make(chan error, 1)
			go func() { done <- r.Ready(t.Context()) }()
			synctest.Wait()
			return r, done
		}
		a, _ := ready(1, mib)
		b, _ := ready(2, mib/2)
		c, failed := ready(3, mib)
		time.Sleep(500 * time.Millisecond)
		d, loaded := ready(4, mib/2)
		if err := <-failed; !errors.Is(err, teleplay.ErrUnavailable) {
			t.Errorf("the large fetch returned %v, want ErrUnavailable, because there is too little memory", err)
		}
		synctest.Wait()
		if q := e.Stats(); q.Running != 3 || q.Queued != 0 {
			t.Errorf("the engine has the statistics %+v, want 3 running fetches, including the small one, and no queued one", q)
		}
		open()
		if err := <-loaded; err != nil {
			t.Errorf("the small fetch failed although there was enough memory for it: %v", err)
		}
		for _, r := range []*node.Reader{a, b, c, d} {
			r.Close()
		}
	})
}
