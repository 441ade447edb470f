package peer_test

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/peer"
)

// TestFillsTakeNoPlaceOfViewers: 32 requests with the urgency Fill wait for minutes, and a viewer's
// request is still answered. A further fill is refused.
func TestFillsTakeNoPlaceOfViewers(t *testing.T) {
	needs.RaceDetector(t)
	withFakeClock(t, func(t *testing.T) {
		_, a, b := twoNodes(t, func(o *peer.Options) { o.NodeID = func([32]byte) string { return "asker" } })
		fill := func(ch *teleplay.Chunk) error {
			return a.Fetch(t.Context(), "bravo", teleplay.Want{ID: ch.ID, Size: len(ch.Bytes), Urgency: teleplay.Fill}, newSink(t, ch), nil)
		}
		var all sync.WaitGroup
		for i := range 32 {
			ch := chunk(id(4*i), part)
			loading := b.startLoad(ch)
			time.AfterFunc(2*time.Minute, func() { loading.arrive(0, 1, nil) })
			all.Go(func() {
				if err := fill(ch); err != nil {
					t.Error("a fill that took two minutes failed:", err)
				}
			})
		}
		time.Sleep(time.Second)
		ch := chunk(id(999), part)
		b.store(ch)
		if err := a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil); err != nil {
			t.Error("a viewer's request failed:", err)
		}
		if fill(ch) == nil {
			t.Error("the node has accepted a 33rd fill")
		}
		all.Wait()
		synctest.Wait()
		if err := fill(ch); err != nil {
			t.Error("a fill after the others failed:", err)
		}
		if w := b.wanted()[0]; w.Urgency != teleplay.Fill || w.Asker != "asker" {
			t.Errorf("the request arrived as %+v, want the urgency Fill and the asker", w)
		}
	})
}
