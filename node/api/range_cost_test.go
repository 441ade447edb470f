package api_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api"
)

func TestParseRangeCost(t *testing.T) {
	needs.NoRaceDetector(t)
	long := []byte("bytes=" + strings.Repeat("0-0,", 2046))
	for _, header := range [][]byte{[]byte("bytes=5242880-"), []byte("bytes=0-1"), []byte("bytes=-500"), []byte("items=0-4"), long} {
		if n := testing.AllocsPerRun(100, func() { api.ParseRange(header, 1<<30) }); n != 0 {
			t.Errorf("parsing the Range header %.20q allocates %v times, want 0", header, n)
		}
	}
}

func BenchmarkParseLongRange(b *testing.B) {
	header := []byte("bytes=" + strings.Repeat("0-0,", 2046))
	for b.Loop() {
		api.ParseRange(header, 1<<30)
	}
}
