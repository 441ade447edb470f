package skips_test

import (
	"bytes"
	"math/rand/v2"
	"testing"

	"github.com/teleplay/teleplay/internal/media/skips"
)

// FuzzPrint checks that each print that can be read is written again unchanged, and gives no skip outside its film.
func FuzzPrint(f *testing.F) {
	random := rand.New(rand.NewPCG(1, 1))
	for range 20 {
		var b []byte
		for range random.IntN(300) {
			peaks := random.IntN(14) - 1
			b = append(b, byte(1+peaks))
			for range 2 * peaks {
				b = append(b, byte(random.Uint32()))
			}
		}
		f.Add(b)
		f.Add(b[:len(b)/2])
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		var p skips.Print
		if p.UnmarshalBinary(b) != nil {
			return
		}
		if again, _ := p.MarshalBinary(); !bytes.Equal(again, b) {
			t.Fatalf("the print is written as %x", again)
		}
		e := skips.Episode{Sound: &skips.Sound{Duration: float64(len(p)) / 10, Tracks: []skips.Track{{Print: p}}}}
		for _, s := range new(skips.Comparer).Find([]skips.Episode{e, e}, 0) {
			if s.Start < 0 || s.End <= s.Start || s.End > e.Duration {
				t.Errorf("a film of %v s has the skip %v", e.Duration, s)
			}
		}
	})
}
