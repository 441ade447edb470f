package node_test

import (
	"context"
	"maps"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

// recordingSource is a source that delivers only the first chunk of a file. For other chunks it
// records each change of From and Urgency in the Want.
type recordingSource struct {
	fetched   chan teleplay.ChunkID
	mu        sync.Mutex
	changes   []wantChange
	abandoned []teleplay.ChunkID
	requested func(teleplay.ChunkID) bool // returns the result of HasRequested for a chunk; nil means always true
}

type wantChange struct {
	ID      teleplay.ChunkID
	From    int
	Urgency teleplay.Urgency
}

func (s *recordingSource) Fetch(ctx context.Context, w teleplay.Want, sink teleplay.Sink) error {
	if w.ID.Index == 0 {
		sink.Put(0, make([]byte, w.Size))
		return nil
	}
	s.fetched <- w.ID
	for _, changed := w.Now(); ; {
		select {
		case <-changed:
			w, changed = w.Now()
			s.mu.Lock()
			s.changes = append(s.changes, wantChange{w.ID, w.From, w.Urgency})
			s.mu.Unlock()
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (s *recordingSource) HasRequested(id teleplay.ChunkID, _ teleplay.Sink) bool {
	s.abandoned = append(s.abandoned, id)
	return s.requested == nil || s.requested(id)
}

// TestSeekMakesRunningReadAheadUrgent: if a client seeks to a chunk that is being read ahead, the
// source is told once that the chunk is urgent, and which byte is needed first.
func TestSeekMakesRunningReadAheadUrgent(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		s := &recordingSource{fetched: make(chan teleplay.ChunkID, 8)}
		e := engine(t, s)
		f := file(4 * teleplay.ChunkSize)
		ahead := e.Open(f, whole(f))
		defer ahead.Close()
		if _, err := ahead.Read(make([]byte, 10)); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		if n := len(s.fetched); n != 2 {
			t.Fatalf("%d chunks are being read ahead, want 2", n)
		}
		at := teleplay.ChunkSize + int64(teleplay.PartSize)
		for range 2 {
			seek := e.Open(f, teleplay.Range{Start: at, Length: 10})
			defer seek.Close()
			go seek.Read(make([]byte, 1))
			synctest.Wait()
		}
		want := []wantChange{{teleplay.ChunkID{Message: f.Message, Index: 1}, teleplay.PartSize, teleplay.Urgent}}
		if diff := cmp.Diff(want, s.changes); diff != "" {
			t.Errorf("the source was told wrong changes of a fetch (-want +got):\n%s", diff)
		}
		e.Close()
	})
}

// TestUnstartedReadAheadIsAbandoned: when the only reader closes, read-ahead continues only for
// chunks of which the source has already requested data. A later reader starts the other fetches
// again.
func TestUnstartedReadAheadIsAbandoned(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &recordingSource{fetched: make(chan teleplay.ChunkID, 8), requested: func(id teleplay.ChunkID) bool { return id.Index == 1 }}
		e := engine(t, s)
		f := file(4 * teleplay.ChunkSize)
		open := func() *node.Reader {
			r := e.Open(f, whole(f))
			if _, err := r.Read(make([]byte, 10)); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
			return r
		}
		open().Close()
		synctest.Wait()
		id := func(i uint16) teleplay.ChunkID { return teleplay.ChunkID{Message: f.Message, Index: i} }
		if diff := cmp.Diff([]teleplay.ChunkID{id(1), id(2)}, s.abandoned); diff != "" {
			t.Errorf("wrong abandoned chunks (-want +got):\n%s", diff)
		}
		if n := e.Stats(); n.Running != 1 || n.Failed != 0 {
			t.Errorf("after the only reader has closed, want 1 running fetch and no failed one: %+v", n)
		}
		defer open().Close()
		asked := []teleplay.ChunkID{<-s.fetched, <-s.fetched, <-s.fetched}
		slices.SortFunc(asked[:2], func(a, b teleplay.ChunkID) int { return int(a.Index) - int(b.Index) })
		if diff := cmp.Diff([]teleplay.ChunkID{id(1), id(2), id(2)}, asked); diff != "" || len(s.fetched) != 0 {
			t.Errorf("the source got %d more than three fetches, want only those of the chunks 1, 2 and again 2 (-want +got):\n%s", len(s.fetched), diff)
		}
		e.Close()
	})
}

// TestSourceSeesAnEarlierChangeOfUrgency: a client seeks to a chunk after the engine has called
// Fetch for it, but before the source calls Want.Now. Then Now returns the new urgency of this
// chunk. Other chunks keep their urgency.
func TestSourceSeesAnEarlierChangeOfUrgency(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		type wanted struct {
			Urgency teleplay.Urgency
			From    int
		}
		proceed := make(chan struct{})
		atStart := map[uint16]teleplay.Urgency{}
		got := make(chan map[uint16]wanted, 2)
		s := &source{fetch: func(ctx context.Context, c call) error {
			if c.id.Index == 0 {
				c.putAll()
				return nil
			}
			select {
			case <-proceed:
			case <-ctx.Done():
				return ctx.Err()
			}
			w, _ := c.want.Now()
			got <- map[uint16]wanted{c.id.Index: {w.Urgency, w.From}}
			c.putAll()
			return nil
		}}
		e := engine(t, s)
		f := file(3 * mib)
		ahead := e.Open(f, whole(f))
		defer ahead.Close()
		readBytes(t, ahead, 1)
		synctest.Wait()
		seek := e.Open(f, teleplay.Range{Start: mib + 5*part + 7, Length: 10})
		defer seek.Close()
		ready := make(chan error, 1)
		go func() { ready <- seek.Ready(t.Context()) }()
		synctest.Wait()
		close(proceed)
		if err := <-ready; err != nil {
			t.Error(err)
		}
		synctest.Wait()
		for _, c := range s.all() {
			atStart[c.id.Index] = c.urgency
		}
		if diff := cmp.Diff(map[uint16]teleplay.Urgency{0: teleplay.Urgent, 1: teleplay.FirstWindow, 2: teleplay.FirstWindow}, atStart); diff != "" {
			t.Errorf("wrong urgencies of the fetched chunks (-want +got):\n%s", diff)
		}
		later := map[uint16]wanted{}
		for range 2 {
			maps.Copy(later, <-got)
		}
		if diff := cmp.Diff(map[uint16]wanted{1: {teleplay.Urgent, 5*part + 7}, 2: {teleplay.FirstWindow, 0}}, later); diff != "" {
			t.Errorf("wrong urgencies and positions after the seek (-want +got):\n%s", diff)
		}
	})
}

// TestClusterFollowsChangesOfTheWant: a chunk is being read ahead from another node that does not
// answer. When a player starts to wait for the chunk, Telegram is asked 0.8 s later. When a third
// node wants the chunk from this node, Telegram is asked at once.
func TestClusterFollowsChangesOfTheWant(t *testing.T) {
	needs.RaceDetector(t)
	for name, c := range map[string]struct {
		now   teleplay.Want
		after time.Duration
	}{
		"a player waits":               {teleplay.Want{From: 5 * part}, 800 * time.Millisecond},
		"another node wants the chunk": {teleplay.Want{Urgency: teleplay.ReadAhead, Shared: true}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := new(source)
				cluster := &node.ClusterSource{
					Self: "here", Peers: silentPeer{}, TelegramSource: s,
					Owners: func(teleplay.ChunkID) node.Owners { return node.Owners{Owner: "there"} },
				}
				w, change := teleplay.Want{ID: teleplay.ChunkID{Message: 7}, Size: mib, Urgency: teleplay.ReadAhead}.Changeable()
				done := make(chan error, 1)
				go func() { done <- cluster.Fetch(t.Context(), w, new(doneSink)) }()
				time.Sleep(5 * time.Second)
				if n := len(s.all()); n > 0 {
					t.Fatalf("Telegram was asked %d times although no player waits", n)
				}
				changed := time.Now()
				change(c.now)
				if err := <-done; err != nil || time.Since(changed) != c.after || s.all()[0].from != c.now.From {
					t.Errorf("Fetch returned the error %v %v after the change, and Telegram was asked from byte %d of the chunk; at least one of them is wrong",
						err, time.Since(changed), s.all()[0].from)
				}
			})
		})
	}
}
