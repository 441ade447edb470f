package simulated_test

import (
	"bytes"
	"io"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestEightReadersOnTestClock checks that eight readers of one uncached file cause each byte to be
// downloaded only once. With a fake clock, downloads never look slow on a busy machine, so none is
// repeated.
func TestEightReadersOnTestClock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const seed, size = 9, 20_000_000
		b := newClockFixture(t, fake.Options{Bots: 3}, 2)
		f := b.addFilm(seed, size)
		want := make([]byte, size)
		proctest.FillSynthetic(want, seed, 0)
		done := make(chan bool)
		for range 8 {
			go func() {
				defer func() { done <- true }()
				r := b.engine.Open(f, teleplay.Range{Length: size})
				defer r.Close()
				if got, err := io.ReadAll(r); err != nil || !bytes.Equal(got, want) {
					t.Errorf("a reader got %d bytes and the error %v, or wrong bytes", len(got), err)
				}
			}()
		}
		for range 8 {
			<-done
		}
		covered := make([]int, (size+4095)/4096)
		calls := b.fetchedRanges()
		for _, r := range calls {
			for o := r.Offset; o < min(r.Offset+r.Limit, size); o += 4096 {
				covered[o/4096]++
			}
		}
		for i, n := range covered {
			if n != 1 {
				t.Fatalf("the bytes at %d were downloaded %d times, want once; the bots sent %d download requests", i*4096, n, len(calls))
			}
		}
	})
}
