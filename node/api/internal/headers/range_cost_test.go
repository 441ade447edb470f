package headers_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api/internal/headers"
)

func TestParseRangeCost(t *testing.T) {
	needs.NoRaceDetector(t)
	long := []byte("bytes=" + strings.Repeat("0-0,", 2046))
	for _, header := range [][]byte{[]byte("bytes=5242880-"), []byte("bytes=0-1"), []byte("bytes=-500"), []byte("items=0-4"), long} {
		if n := testing.AllocsPerRun(100, func() { headers.ParseRange(header, 1<<30) }); n != 0 {
			t.Errorf("parsing the Range header %.20q allocates %v times, want 0", header, n)
		}
	}
}

func BenchmarkParseLongRange(b *testing.B) {
	header := []byte("bytes=" + strings.Repeat("0-0,", 2046))
	for b.Loop() {
		headers.ParseRange(header, 1<<30)
	}
}

func BenchmarkRange(b *testing.B) {
	for name, header := range map[string]string{
		"open":   "bytes=5242880-",
		"closed": "bytes=5242880-6291455",
		"8KB":    "bytes=" + strings.Repeat("0-0,", 2046),
	} {
		b.Run(name, func(b *testing.B) {
			h := []byte(header)
			b.ReportAllocs()
			b.SetBytes(int64(len(h)))
			for b.Loop() {
				headers.ParseRange(h, 1<<30)
			}
		})
	}
}
