// Package chapters reads the chapters of audio files from cue sheets and ID3 tags. Package facts reads those of MP4 and Matroska files.
package chapters

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/media/facts"
)

// cleaned sorts chapters, and removes those that begin together with another one.
func cleaned(list []facts.Chapter) []facts.Chapter {
	for i := range list {
		list[i].Title = container.CleanText(list[i].Title)
	}
	slices.SortStableFunc(list, func(a, b facts.Chapter) int { return cmp.Compare(a.Start, b.Start) })
	return slices.CompactFunc(list, func(a, b facts.Chapter) bool { return a.Start == b.Start })
}

// LongAudio is the length in seconds from which an audio file is searched for chapters before it is played.
const LongAudio = 10 * 60
