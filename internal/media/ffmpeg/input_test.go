package ffmpeg_test

import (
	"math/rand/v2"
	"testing"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A dropped request must have opened at most about twice what it was sent, and a long one few readers.
func TestPiecesGrowWithTheRequest(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 1000 {
		want := teleplay.Range{Start: random.Int64N(1 << 32), Length: 1 + random.Int64N(1<<random.IntN(34))}
		pieces := 0
		for at := want.Start; at < want.End(); pieces++ {
			piece, sent := ffmpeg.NextPiece(want, at), at-want.Start
			if piece.Start != at || piece.Length <= 0 || piece.End() > want.End() || (sent < 16<<20 && piece.Length > sent+teleplay.ChunkSize) {
				t.Fatalf("%v has the piece %v", want, piece)
			}
			at = piece.End()
		}
		if pieces > 7 {
			t.Fatalf("%v has %d pieces", want, pieces)
		}
	}
}

func FuzzParseRange(f *testing.F) {
	for _, header := range []string{"", "bytes=0-", "bytes=5-7", "bytes=-5", "bytes=1--2", "bytes=0-9223372036854775807"} {
		f.Add(header, uint32(10))
	}
	f.Fuzz(func(t *testing.T, header string, size uint32) {
		if r, ok := ffmpeg.ParseRange(header, int64(size)); ok && (r.Start < 0 || r.Length <= 0 || r.End() > int64(size)) {
			t.Errorf("%q gives %v of %d bytes", header, r, size)
		}
	})
}
