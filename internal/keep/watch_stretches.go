package keep

import (
	"cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// soonSeconds is how much of a film after the viewer's position is fetched before everything else.
	soonSeconds = 5 * 60
	// startSeconds is how much of the next episode is fetched before the rest of the film.
	startSeconds = 2 * 60
	// backSeconds is how much before a position is fetched too. Offsets are computed from the average bitrate, and
	// a player begins at an earlier key frame.
	backSeconds = 15
	// usualSeconds is assumed for a film of unknown length.
	usualSeconds = 30 * 60
	// A player reads the index of a film first. It is at the beginning or at the end, and smaller than 1/indexShare
	// of the file or than minIndexSize.
	indexShare, minIndexSize = 200, 2 * teleplay.ChunkSize
	// maxSubtitleSize excludes files that are too large to be text.
	maxSubtitleSize = 64 << 20
)

// Step says how soon a viewer will need a stretch. A lower step is fetched first.
type Step uint8

const (
	Soon      Step = iota // the next minutes of the film
	NextStart             // the beginning of the next episode
	Rest                  // the rest of the film
	NextRest              // the rest of the next episode, and what the viewer has skipped
)

// Stretch is a range of a file that a site should have on its disks.
type Stretch struct {
	File  teleplay.File
	Range teleplay.Range
	Step  Step
}

// Wish lists the stretches that one viewer will need, the most urgent first. They may overlap.
type Wish struct {
	Site      string // "" = the leader's site
	Stretches []Stretch
}

// film is a video with its subtitle files.
type film struct {
	teleplay.File
	subtitles []teleplay.File
}

// bytesIn returns how many bytes of a film play in this time, on average.
func bytesIn(f teleplay.File, seconds float64) int64 {
	return int64(min(seconds/cmp.Or(f.Duration, usualSeconds), 1) * float64(f.Size))
}

// addRange adds the bytes of a file from start to end, as far as the file has them.
func (w *Wish) addRange(f teleplay.File, start, end int64, step Step) {
	if start, end = max(start, 0), min(end, f.Size); start < end && f.Missing.IsZero() {
		w.Stretches = append(w.Stretches, Stretch{f, teleplay.Range{Start: start, Length: end - start}, step})
	}
}

// addOpening adds what a player needs at any position: the index and the subtitles.
func (w *Wish) addOpening(f film, step Step) {
	index := max(f.Size/indexShare, minIndexSize)
	w.addRange(f.File, 0, index, step)
	w.addRange(f.File, max(index, f.Size-index), f.Size, step)
	for _, s := range f.subtitles {
		if s.Size <= maxSubtitleSize {
			w.addRange(s, 0, s.Size, step)
		}
	}
}

// viewerWish returns the wish of a viewer who began to watch a film at the offset first, and is at the offset at.
// next is the next episode; it has the size 0 if there is none.
func viewerWish(site string, f, next film, first, at int64) Wish {
	w := Wish{Site: site}
	soon, start, back := at+bytesIn(f.File, soonSeconds), bytesIn(next.File, startSeconds), bytesIn(f.File, backSeconds)
	w.addRange(f.File, at, soon, Soon)
	w.addRange(f.File, at-back, at, Soon)
	w.addOpening(f, Soon)
	w.addOpening(next, NextStart)
	w.addRange(next.File, 0, start, NextStart)
	w.addRange(f.File, soon, f.Size, Rest)
	w.addRange(next.File, start, next.Size, NextRest)
	w.addRange(f.File, first, at-back, NextRest)
	return w
}
