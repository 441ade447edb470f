package filmindex_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/media/filmindex"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// FuzzIndex tests Index and Detect with files that start with the bytes head and end with the bytes tail. gap
// is the number of zeros between them. It may be very large, so that 64-bit lengths and positions
// can point into the file.
func FuzzIndex(f *testing.F) {
	for _, c := range brokenFiles {
		f.Add([]byte(c.file), []byte{}, int64(0))
	}
	for _, c := range longFilms {
		head, tail := make([]byte, 4<<10), make([]byte, 32<<10)
		gap := c.film.size - int64(len(head)+len(tail))
		c.film.ReadAt(head, 0)
		c.film.ReadAt(tail, int64(len(head))+gap)
		f.Add(head, tail, gap)
	}
	f.Fuzz(func(t *testing.T, head, tail []byte, gap int64) {
		gap = max(gap, 0) % (1 << 62)
		file := &film{size: int64(len(head)) + gap + int64(len(tail)), pieces: map[int64]string{0: string(head), int64(len(head)) + gap: string(tail)}}
		ranges, err := filmindex.Index(file, file.size)
		if err != nil {
			t.Fatalf("Index returned an error although no read failed: %v", err)
		}
		if file.reads > filmindex.MaxReads || file.bytes > filmindex.MaxReads*teleplay.PartSize || len(file.chunks) > filmindex.MaxReads {
			t.Fatalf("Index made %d reads with %d bytes in total from %d chunks, which is more than allowed", file.reads, file.bytes, len(file.chunks))
		}
		patches, _ := filmindex.ChooseAudio(file, file.size, 0)
		for _, p := range patches {
			if p.At < 0 || p.At+int64(len(p.Bytes)) > file.size {
				t.Fatalf("ChooseAudio changes %d bytes at %d in a file of %d bytes", len(p.Bytes), p.At, file.size)
			}
		}
		end, sum := int64(-1), int64(0)
		for _, r := range ranges {
			if r.Start <= end || r.Length < 1 || r.Length > file.size-r.Start {
				t.Fatalf("ranges %v in a file of %d bytes are not sorted, separate and inside the file", ranges, file.size)
			}
			end, sum = r.End(), sum+r.Length
		}
		if sum > filmindex.MaxIndex {
			t.Fatalf("the ranges %v have %d bytes in total, more than MaxIndex", ranges, sum)
		}
		file.reads = 0
		if d, err := detect(file, file.size); err != nil || file.reads > filmindex.MaxReads || !(d.Duration >= 0 && d.Duration < 1e9) {
			t.Fatalf("Detect returned %+v and the error %v after %d reads", d, err, file.reads)
		}
	})
}
