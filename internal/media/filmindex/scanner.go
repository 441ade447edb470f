package filmindex

import (
	"io"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// scanner reads a film and collects the ranges of its index.
type scanner struct {
	*container.Scanner

	ranges []teleplay.Range
	total  int64
}

func newScanner(r io.ReaderAt, size int64) *scanner {
	return &scanner{Scanner: container.NewScanner(r, size, MaxReads)}
}

// addRange adds the bytes from start to end to the index of the film, unless the index would become
// larger than MaxIndex.
func (s *scanner) addRange(start, end int64) {
	if length := end - start; length > 0 && length <= MaxIndex-s.total {
		s.ranges = append(s.ranges, teleplay.Range{Start: start, Length: length})
		s.total += length
	}
}
