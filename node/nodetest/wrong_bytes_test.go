package nodetest_test

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestNodeThatSendsWrongBytes: a node sends wrong bytes for all chunks that it owns. No client may
// get these bytes. After three wrong chunks the node must get no requests for a minute.
func TestNodeThatSendsWrongBytes(t *testing.T) {
	runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
		l, reader, faulty := new(newFilms), c.members[0], c.members[1]
		next := l.ownedBy(faulty, reader.Snapshot())
		var wrong atomic.Int64
		f := corruption(func(ch *teleplay.Chunk) *teleplay.Chunk {
			return corruptions[int(wrong.Add(1))%len(corruptions)](ch)
		})
		faulty.corrupt.Store(&f)
		start := time.Now()
		chunks := 1500 // reading so many chunks takes more than a minute
		if needs.LongVariant() {
			chunks = 10_000
		}
		for range chunks {
			f := next()
			_, pending, err := faulty.engine.ChunkForPeer(teleplay.Want{ID: firstOf(f), Size: int(f.Size)})
			if err != nil {
				t.Fatal(err)
			}
			// Wait until the faulty node has the whole chunk, because it damages only complete
			// chunks.
			time.Sleep(60 * time.Millisecond)
			pending.Leave()
			reader.open(f)
			v := &viewer{c: c, film: f, openedAt: time.Now()}
			r := reader.engine.Open(f, teleplay.Range{Length: f.Size})
			begin := time.Now()
			if _, err := r.WriteTo(&fastClient{v}); err != nil || v.wrong || v.at != f.Size {
				t.Errorf("film %d: the client got %d bytes, wrong content: %v, error %v", f.Message, v.at, v.wrong, err)
			}
			if d := time.Since(begin); d > 200*time.Millisecond {
				t.Errorf("film %d took %v, want at most 0.2 s", f.Message, d)
			}
			r.Close()
		}
		count, minutes := wrong.Load(), int64(time.Since(start)/time.Minute)+1
		t.Logf("the faulty node sent %d wrong chunks in %v", count, time.Since(start))
		if count < 3 || count > 3*minutes {
			t.Errorf("%d wrong chunks were requested in %d minutes, want at most 3 a minute", count, minutes)
		}
		if links := reader.wire.Stats().Peers; links[0].WrongResponses+links[len(links)-1].WrongResponses != count {
			t.Errorf("the faulty node sent %d wrong chunks, but the reader's statistics count another number of wrong responses: %+v", count, links)
		}
	})
}

// fastClient is a viewer that reads as fast as possible.
type fastClient struct{ *viewer }

func (e *fastClient) Write(p []byte) (int, error) {
	e.wrong = e.wrong || !matches(e.film.Message, e.at, p)
	e.at += int64(len(p))
	return len(p), nil
}
