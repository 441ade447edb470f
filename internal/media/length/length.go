// Package length finds out how long a film or a song is. It also finds the type of a file, which says where its
// header has the length, and the track of a song, which the same header describes.
package length

import (
	"cmp"
	"io"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Found is the result of Find.
type Found struct {
	teleplay.Detected
	// Facts and FactsErr are the results of readFacts. A damaged film may have a length and no facts.
	Facts    facts.Facts
	FactsErr error
}

// Find returns the length and the type of the file f, whose bytes r reads. There are two sources:
//
//  1. The header, which takes only a few reads. Find skips it if f has a length already.
//  2. The facts of a film, unless readFacts is nil. They may need megabytes, or ffprobe. Their length is preferred,
//     because it is compared with the tracks (internal/media/facts/duration.go).
//
// Find fails only if a read of the header fails.
func Find(r io.ReaderAt, f teleplay.File, readFacts func() (facts.Facts, error)) (found Found, err error) {
	if f.Duration == 0 {
		if found.Detected, err = fromHeader(r, f.Size); err != nil {
			return found, err
		}
	}
	if readFacts != nil && f.Kind == teleplay.Video {
		found.Facts, found.FactsErr = readFacts()
		found.Duration = cmp.Or(found.Facts.Duration, found.Duration)
	}
	return found, nil
}
