package node_test

import (
	"bytes"
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

// TestCloseFailsQueuedFetches: when the engine closes, readers that wait for a queued fetch get an
// error at once.
func TestCloseFailsQueuedFetches(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		fetch, _ := gate()
		s := &source{fetch: fetch}
		e := engine(t, s, func(o *node.Options) { o.MemoryBudget = mib })
		begin := time.Now()
		failed := make(chan error, 2)
		for i := range 2 {
			r := e.Open(teleplay.File{Message: int32(1 + i), Size: mib}, teleplay.Range{Length: mib})
			defer r.Close()
			go func() { failed <- r.Ready(context.Background()) }()
			synctest.Wait()
		}
		if q := e.Stats(); q.Running != 1 || q.Queued != 1 {
			t.Fatalf("the engine has the statistics %+v, want 1 running and 1 queued fetch", q)
		}
		e.Close()
		for range 2 {
			if err := <-failed; !draining(err) || time.Since(begin) != 0 {
				t.Errorf("after %v a waiting reader got the error %v, want an error with the code \"draining\" at once", time.Since(begin), err)
			}
		}
		time.Sleep(time.Minute)
		if q := e.Stats(); q != (node.Stats{Readers: 2, Failed: 2}) {
			t.Errorf("a minute after Close, want 2 failed fetches and no running or queued ones, got %+v", q)
		}
		if len(s.all()) != 1 {
			t.Errorf("the source was asked for %d chunks, want only the one that was running", len(s.all()))
		}
	})
}

// TestCloseEndsRunningStreams: when the engine closes, a stream returns the parts that have arrived
// and ends at once, without retries.
func TestCloseEndsRunningStreams(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		s := &source{fetch: func(ctx context.Context, c call) error {
			if c.id.Index == 0 {
				c.putAll()
				return nil
			}
			c.put(0, 1)
			<-ctx.Done()
			return ctx.Err()
		}}
		e := engine(t, s)
		f := file(2 * mib)
		r := e.Open(f, whole(f))
		defer r.Close()
		begin := time.Now()
		var got bytes.Buffer
		failed := make(chan error)
		go func() {
			_, err := r.WriteTo(&got)
			failed <- err
		}()
		synctest.Wait()
		e.Close()
		if err := <-failed; !draining(err) || time.Since(begin) != 0 {
			t.Errorf("after %v the stream ended with the error %v, want an error with the code \"draining\" at once", time.Since(begin), err)
		}
		if !bytes.Equal(got.Bytes(), slice(7, 0, mib+part)) {
			t.Errorf("the client got %d bytes, want exactly the bytes that had arrived before Close", got.Len())
		}
	})
}
