package node_test

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestSecondDownloadEndsWhenTheOwnerContinues: each node needs 16 s for a chunk, and the owner gets nothing for a while. The
// viewer's node asks Telegram after 0.8 s of that.
func TestSecondDownloadEndsWhenTheOwnerContinues(t *testing.T) {
	const partTime = 250 * time.Millisecond
	for name, c := range map[string]struct {
		silences         map[int]time.Duration // at the owner, before these parts
		downloads, parts int                   // of the viewer's node
	}{
		"a lost packet":           {map[int]time.Duration{0: 1200 * time.Millisecond}, 1, 3},
		"the owner is far behind": {map[int]time.Duration{0: 6 * time.Second}, 1, 64},
		"the owner stops again":   {map[int]time.Duration{0: 1200 * time.Millisecond, 8: time.Minute}, 2, 3 + 56},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var parts [2]atomic.Int64
				cluster := newTestCluster(t, 2)
				for i, silences := range []map[int]time.Duration{c.silences, nil} {
					cluster.nodes[i].source.fetch = func(ctx context.Context, call call) error {
						for part := range teleplay.PartsPerChunk {
							if call.sink.Missing()>>part&1 == 0 {
								continue
							}
							if err := sleep.For(ctx, silences[part]+partTime); err != nil {
								return err
							}
							parts[i].Add(1)
							call.put(part, part+1)
						}
						return nil
					}
				}
				began, f := time.Now(), file(mib)
				check(t, cluster.nodes[1].Engine, f, whole(f))
				downloads, got := len(cluster.nodes[1].source.all()), int(parts[1].Load())
				if took := time.Since(began); downloads != c.downloads || got != c.parts || took > 19*time.Second {
					t.Errorf("the viewer's node got %d parts in %d downloads, and the chunk after %v; want %d in %d, and at most 19 s",
						got, downloads, took, c.parts, c.downloads)
				}
			})
		})
	}
}
