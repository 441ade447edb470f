package cache_test

import (
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestScanResistance: at least three quarters of the most read chunks must stay in the memory cache
// while three other films are played once.
func TestScanResistance(t *testing.T) {
	needs.NoRaceDetector(t)
	const memory, popular = 256, 48
	synctest.Test(t, func(t *testing.T) {
		c := open(t, memory)
		read := func(film, index int) {
			if _, ok := c.Get(id(film, index)); !ok {
				c.Put(chunk(film, index), true)
			}
			// Wait until ristretto has decided which chunks are popular. Real players leave it
			// enough time.
			cache.WaitForRistretto(c)
			synctest.Wait()
		}
		for range 5 {
			for i := range popular {
				read(1, i)
			}
		}
		for film := range 3 {
			for i := range 2 * memory {
				read(2+film, i)
			}
		}
		hits := 0
		for i := range popular {
			if _, ok := c.Peek(id(1, i)); ok {
				hits++
			}
		}

		if hits < popular*3/4 {
			t.Errorf("%d of %d popular chunks are left after three other films, want three quarters", hits, popular)
		}
	})
}
