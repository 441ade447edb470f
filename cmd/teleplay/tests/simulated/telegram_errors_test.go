package simulated_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/telegram/fake"
)

// TestStreamWithTelegramErrors plays a film while two errors happen: the references that bots need
// to download a file expire after 20 s, and the busiest bot is rate-limited for 5 s. The viewer
// must not notice either.
func TestStreamWithTelegramErrors(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const seed, size = 3, 1200 << 20
		b := newClockFixture(t, fake.Options{Bots: 5, ReferenceTTL: 20 * time.Second,
			Network: fake.Shape{RTT: 50 * time.Millisecond, Rate: 5e6, SlowStart: true}}, 2)
		f := b.addFilm(seed, size)
		time.Sleep(5 * time.Second)
		b.pool.PrefetchReferences([]int32{f.Message})
		time.Sleep(14 * time.Second) // most of the lifetime of a file reference
		var busiest int64
		time.AfterFunc(time.Second, func() {
			stats := b.getFileCounts()
			for _, bot := range b.bots[1:] {
				if busiest == 0 || stats[bot].Calls > stats[busiest].Calls {
					busiest = bot
				}
			}
			b.control("POST", "/faults", map[string]any{"method": "upload.getFile", "account": busiest,
				"do": map[string]any{"error": map[string]any{"code": 420, "message": "FLOOD_WAIT_5"}}}, nil)
		})
		first, gap, n := b.readFor(f, seed, 7*time.Second)
		stats := b.getFileCounts()
		t.Logf("the first byte came after %v, the longest wait for data was %v, the rate was %.1f MB/s; calls of each bot: %v",
			first, gap, float64(n)/7e6, stats)
		const wholeChunk = 210 * time.Millisecond // on one connection; at this rate each chunk is one response
		if gap > 200*time.Millisecond+wholeChunk {
			t.Errorf("the viewer got no data for %v, want at most 0.2 s more than a chunk takes", gap)
		}
		flooded, dead := int64(0), int64(0)
		for _, s := range stats {
			flooded += s.Errors["FLOOD_WAIT"]
			dead += s.Errors["FILE_REFERENCE_EXPIRED"]
		}
		if flooded == 0 || dead == 0 {
			t.Errorf("there were %d rate limits and %d expired file references, but this test needs both errors", flooded, dead)
		}
	})
}
