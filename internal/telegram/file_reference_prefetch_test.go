package telegram_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestPrefetch: for a page with up to 100 files that a user opens, each helper bot reads all their
// storage messages with one request. Calls of PrefetchReferences within a quarter of a second are
// combined. When the user then plays a file, no bot has to read its storage message.
func TestPrefetch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const size, files = mib, 130
		w := newMemoryTelegram(t, fake.Options{Bots: 3})
		var media []jsonObject
		for i := range files {
			media = append(media, syntheticFile(uint32(i), size))
		}
		ids := w.storeFiles(media...)
		p := w.runPool(2)
		synctest.Wait()
		if !p.Ready() {
			t.Fatal("the pool has no helper bot that is logged in")
		}
		p.PrefetchReferences(ids[:50])
		p.PrefetchReferences(ids[:90])
		time.Sleep(200 * time.Millisecond)
		if n := len(w.calls("channels.getMessages")); n != 0 {
			t.Errorf("%d channels.getMessages requests were sent within 200 ms, want none before 250 ms", n)
		}
		time.Sleep(100 * time.Millisecond)
		perBot := func() map[int64]int {
			requests := map[int64]int{}
			for _, c := range w.calls("channels.getMessages") {
				requests[c.Account]++
			}
			return requests
		}
		one, two := w.info.Bots[1].ID, w.info.Bots[2].ID
		if diff := cmp.Diff(map[int64]int{one: 1, two: 1}, perBot()); diff != "" {
			t.Errorf("wrong number of requests of each helper bot (-want +got):\n%s", diff)
		}
		p.PrefetchReferences(ids) // 40 of these messages are new to the pool
		time.Sleep(5 * time.Second)
		for _, i := range []int{0, 89, 90, files - 1} {
			if _, err := fetch(t.Context(), p, teleplay.ChunkID{Message: ids[i]}, size, 0); err != nil {
				t.Error(err)
			}
		}
		if diff := cmp.Diff(map[int64]int{one: 2, two: 2}, perBot()); diff != "" {
			t.Errorf("wrong number of requests of each helper bot (-want +got):\n%s", diff)
		}
	})
}
