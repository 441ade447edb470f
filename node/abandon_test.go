package node_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// firstPartSource delivers only the first part of each chunk.
type firstPartSource struct{}

func (firstPartSource) Fetch(ctx context.Context, _ teleplay.Want, s teleplay.Sink) error {
	s.Put(0, make([]byte, teleplay.PartSize))
	<-ctx.Done()
	return ctx.Err()
}

// TestManyAbandonedDownloadsAreCancelled: the downloads of a few clients that have left continue, and
// those of many do not. That never ends a download that a client still reads, or in which a range has ended.
func TestManyAbandonedDownloadsAreCancelled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := engine(t, firstPartSource{})
		defer e.Close()
		f, next := file(100*mib), int64(0)
		// read takes one byte of a range in a chunk that nobody has read.
		read := func(length int64) *node.Reader {
			r := e.Open(f, teleplay.Range{Start: next, Length: length})
			next += mib
			if _, err := r.Read(make([]byte, 1)); err != nil {
				t.Fatal(err)
			}
			return r
		}
		wantRunning := func(when string, want int) {
			t.Helper()
			synctest.Wait()
			if s := e.Stats(); s.Running != want || s.Failed != 0 {
				t.Errorf("%s: want %d running fetches and no failed one, got %+v", when, want, s)
			}
		}
		defer read(mib).Close()
		const finished = 10
		for range finished {
			read(1).Close()
		}
		for range 4 {
			read(mib).Close()
		}
		wantRunning("four clients have left", 1+finished+4)
		read(mib).Close()
		wantRunning("five have left", 1+finished)
		time.Sleep(900 * time.Millisecond)
		read(mib).Close()
		wantRunning("one more has left with them", 1+finished)
		time.Sleep(200 * time.Millisecond)
		read(mib).Close()
		wantRunning("one has left later", 1+finished+1)
	})
}

// TestLeftChunkIsAFillAgain: a chunk that was being filled must not stay ahead of the viewer's new place.
func TestLeftChunkIsAFillAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, f := &wantsSource{wants: make(chan teleplay.Want, 1)}, file(mib)
		chunks := cache.Open(cache.Options{})
		defer chunks.Close()
		e := node.New(node.Options{Source: s, Cache: chunks})
		defer e.Close()
		_, fill, err := e.ChunkForPeer(teleplay.Want{ID: f.ChunkAt(0).ID, Size: mib, Urgency: teleplay.Fill})
		if err != nil {
			t.Fatal(err)
		}
		defer fill.Leave()
		want, r := <-s.wants, e.Open(f, whole(f))
		go r.Ready(t.Context())
		synctest.Wait()
		waited, _ := want.Now()
		r.Close()
		if left, _ := want.Now(); waited.Urgency != teleplay.Urgent || left.Urgency != teleplay.Fill {
			t.Errorf("the chunk has the urgency %d while a player waits, and %d after it has left", waited.Urgency, left.Urgency)
		}
	})
}

// wantsSource passes each Want on, and delivers nothing.
type wantsSource struct{ wants chan teleplay.Want }

func (s *wantsSource) Fetch(ctx context.Context, w teleplay.Want, _ teleplay.Sink) error {
	s.wants <- w
	<-ctx.Done()
	return ctx.Err()
}
