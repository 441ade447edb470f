package nodetest_test

import (
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestFilmOfSegments: at each node, a viewer plays a film whose segments have random sizes, and then random ranges
// of it. All bytes are right, nobody waits at a border, and Telegram sends each byte once.
func TestFilmOfSegments(t *testing.T) {
	seed := testSeed(t)
	runCluster(t, seed, 3, func(t *testing.T, c *cluster) {
		random := rand.New(rand.NewPCG(seed, 0))
		var segments []teleplay.Segment
		for i := range 12 {
			segments = append(segments, teleplay.Segment{Message: int32(100 - i), Size: 1 + random.Int64N([]int64{100, 2 * mib, 9 * mib}[i%3])})
		}
		f := teleplay.File{}.WithSegments(segments)
		f.Duration = float64(f.Size) / bitrate
		for _, v := range c.playAtOnce(3, f) {
			if v.longestStall() > 0 {
				t.Errorf("%s: playback was interrupted for %v", v.name, v.longestStall())
			}
		}
		if given := c.telegram.sent(); given != f.Size {
			t.Errorf("Telegram sent %d bytes for a film of %d bytes, want each byte once", given, f.Size)
		}
		var all sync.WaitGroup
		for i := range 30 {
			from, length := random.Int64N(f.Size), 1+random.Int64N(4*mib)
			all.Go(func() { c.play(c.members[i%3], fmt.Sprint("seeker ", i), f, from, length) })
		}
		all.Wait()
	})
}

// matchesFile returns whether b has the bytes of a file at an offset. It does not use File.ChunkAt.
func matchesFile(f teleplay.File, at int64, b []byte) bool {
	for _, s := range f.Posts() {
		n := max(0, min(int64(len(b)), s.Size-at))
		if !matches(s.Message, at, b[:n]) {
			return false
		}
		b, at = b[n:], max(0, at-s.Size)
	}
	return len(b) == 0
}
