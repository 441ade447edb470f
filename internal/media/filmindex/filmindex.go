// Package filmindex finds the index of a film: the bytes that players read before they can seek. It also
// finds out the type and the length of a file. It does not use a parser library, because a hostile
// file could make such a library read the whole file. This package reads only a few parts of each
// file, because they come from Telegram.
package filmindex

import (
	"cmp"
	"io"
	"slices"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// MaxReads is how many reads Index makes in one file at most. Each read gets at most 16 KiB
	// (teleplay.PartSize) from one chunk, so Index reads at most 192 KiB from 12 chunks. Common
	// files need 2 or 3 reads. The worst valid file needs 9: a fragmented MP4 with headers that
	// cross the border between two parts.
	MaxReads = 12
	// MaxIndex is the maximum total size of the ranges that Index returns, in bytes. The moov box
	// of a film of two hours has 3.6 MB, so there is room for a film four times as long or with
	// many languages. A range that does not fit is left out completely, because a player cannot
	// seek with a part of an index.
	MaxIndex = 16 << 20
)

// Index returns the ranges of a file that players read before they can seek, sorted and not
// overlapping: moov, sidx and mfra of an MP4, SeekHead and Cues of a Matroska or WebM. For other
// files it returns none, and for damaged files only the intact elements. It returns an error only
// if a read fails.
func Index(r io.ReaderAt, size int64) ([]teleplay.Range, error) {
	s := newScanner(r, size)
	var head [8]byte
	s.ReadFull(head[:], 0)
	if container.IsMP4(string(head[4:])) {
		s.mp4()
	} else if string(head[:4]) == container.EBMLHeader {
		s.matroska()
	}
	if s.Err != nil {
		return nil, s.Err
	}
	return merge(s.ranges), nil
}

// merge sorts ranges of a file and joins those that overlap or touch.
func merge(ranges []teleplay.Range) []teleplay.Range {
	slices.SortFunc(ranges, func(a, b teleplay.Range) int { return cmp.Compare(a.Start, b.Start) })
	merged := ranges[:0]
	for _, r := range ranges {
		if n := len(merged); n > 0 && r.Start <= merged[n-1].End() {
			last := &merged[n-1]
			last.Length = max(last.End(), r.End()) - last.Start
			continue
		}
		merged = append(merged, r)
	}
	return merged
}
