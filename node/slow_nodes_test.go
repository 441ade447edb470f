package node_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// play reads a file at rate bytes per second, like a player. It returns for how long the playback
// was interrupted in total.
func play(t *testing.T, e *node.Engine, f teleplay.File, rate int) (stalled time.Duration) {
	r := e.Open(f, whole(f))
	defer r.Close()
	b := make([]byte, 64<<10)
	due := time.Now().Add(time.Second) // the playback starts after one second
	for at := 0; at < int(f.Size); {
		n, err := r.Read(b)
		if err != nil {
			t.Fatalf("the film could not be read from byte %d on: %v", at, err)
		}
		at += n
		if late := time.Since(due); late > 0 {
			stalled += late
			due = due.Add(late)
		}
		due = due.Add(time.Duration(n) * time.Second / time.Duration(rate))
		if ahead := time.Until(due) - time.Second; ahead > 0 {
			time.Sleep(ahead)
		}
	}
	return stalled
}

// TestSlowNodeGetsFewerRequests: a node whose connection has only 1 MB/s soon gets less than a
// fifth of its usual requests, whether it has the chunks or not. No film of 8 Mbit/s is
// interrupted. When the connection is fast again, the node gets its usual share again.
func TestSlowNodeGetsFewerRequests(t *testing.T) {
	for _, warm := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			s := newTestCluster(t, 3)
			here, slow := s.nodes[0], s.nodes[1]
			film := int32(0)
			share := func(seconds int, rate int) float64 {
				film++
				f := teleplay.File{Message: film, Size: int64(seconds) * mib, Duration: float64(seconds)}
				if warm {
					play(t, slow.Engine, f, 100*mib)
				}
				s.limitRate(slow.name, rate)
				before := slow.served.Load()
				if stalled := play(t, here.Engine, f, mib); stalled > 0 {
					t.Errorf("the slow node has the chunks: %v; the playback of film %d was interrupted for %v", warm, film, stalled)
				}
				return float64(slow.served.Load()-before) / float64(seconds/3)
			}
			const fastRate, slowRate = 100_000_000, 1_000_000
			if p := share(12, fastRate); p < 0.9 {
				t.Errorf("the other node has the chunks: %v; a fast node delivers %.2f of its share, want at least 0.9", warm, p)
			}
			share(10, slowRate)
			if p := share(36, slowRate); p >= 0.2 {
				t.Errorf("the slow node has the chunks: %v; a slow node delivers %.2f of its share, want less than 0.2", warm, p)
			}
			share(24, fastRate)
			if p := share(12, fastRate); p < 0.9 {
				t.Errorf("the other node has the chunks: %v; a node that is fast again delivers %.2f of its share, want at least 0.9", warm, p)
			}
			if here.cluster.Slow(slow.name) {
				t.Errorf("the other node has the chunks: %v; a fast node still counts as slow", warm)
			}
		})
	}
}
