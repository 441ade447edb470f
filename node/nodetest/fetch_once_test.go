package nodetest_test

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestAFilmIsFetchedOnce: the cluster fetches each byte from Telegram only once, however many
// clients play the film.
func TestAFilmIsFetchedOnce(t *testing.T) {
	for _, viewers := range []int{1, 3, 30} {
		t.Run(fmt.Sprint(viewers, " viewers"), func(t *testing.T) {
			t.Parallel()
			runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
				f := film(1, 40)
				for _, v := range c.playAtOnce(viewers, f) {
					if v.longestStall() > 0 {
						t.Errorf("%s: playback was interrupted for %v", v.name, v.longestStall())
					}
				}
				if given := c.telegram.sent(); given != f.Size {
					t.Errorf("Telegram sent %d bytes for a film of %d bytes, want each byte once", given, f.Size)
				}
			})
		})
	}
}

// TestDownloadsFetchAFilmOnce: one client at each node downloads a film as fast as possible, so
// clients wait for each chunk. Telegram must send each byte only once, even if it delays some
// chunks.
func TestDownloadsFetchAFilmOnce(t *testing.T) {
	needs.RaceDetector(t)
	runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
		f := film(1, 64)
		for id := range (teleplay.Range{Start: 48 * mib, Length: 8 * mib}).Chunks(f.Message) {
			c.telegram.delayFirst(id)
		}
		var all sync.WaitGroup
		for i, m := range c.members {
			m.open(f)
			r := m.engine.View(fmt.Sprint("viewer ", i), f, teleplay.Range{Length: f.Size})
			all.Go(func() {
				defer r.Close()
				v := &viewer{c: c, film: f}
				if _, err := r.WriteTo(&fastClient{v}); v.wrong || err != nil || v.at != f.Size {
					t.Errorf("viewer %d got %d bytes, wrong content: %v, error %v", i, v.at, v.wrong, err)
				}
			})
		}
		all.Wait()
		if given := c.telegram.sent(); given != f.Size {
			t.Errorf("Telegram sent %d bytes for a film of %d bytes, want each byte once", given, f.Size)
		}
	})
}

// TestManyClientsOfOneChunk: 200 clients request the same chunk, which no node has. Half of them
// may leave before it arrives. The others must get the chunk, and Telegram must send it only once.
func TestManyClientsOfOneChunk(t *testing.T) {
	needs.RaceDetector(t)
	runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
		f := film(1, 1)
		var all sync.WaitGroup
		for i := range 200 {
			m := c.members[i%3]
			m.open(f)
			r := m.engine.View(fmt.Sprint("viewer ", i), f, teleplay.Range{Length: f.Size})
			if i%2 == 1 {
				time.AfterFunc(time.Duration(i)*200*time.Microsecond, func() { r.Close() })
			}
			all.Go(func() {
				v := &viewer{c: c, film: f}
				_, err := r.WriteTo(&fastClient{v})
				if v.wrong || (i%2 == 0 && (err != nil || v.at != f.Size)) {
					t.Errorf("viewer %d got %d bytes, wrong content: %v, error %v", i, v.at, v.wrong, err)
				}
				r.Close()
			})
		}
		all.Wait()
		if given, times := c.telegram.sent(), c.telegram.fetchCounts(); given != f.Size || times[firstOf(f)] != 1 {
			t.Errorf("Telegram sent %d bytes for a chunk of %d bytes, want each byte once; number of fetches of each chunk: %v, want 1", given, f.Size, times)
		}
	})
}
