package progress

import (
	"cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// completedPart is the part of a film after which it counts as watched. The rest is mostly credits.
const completedPart = 0.9

// These limits are in seconds.
const (
	// A book is finished when at most bookRest is left. Each earlier file of it must be heard up to chapterRest.
	bookRest, chapterRest = 180, 5
	// Shorter files are clips and songs, which always start at their beginning.
	shortestResumedVideo, ShortestResumedAudio = 300, 600
	// A file that was left before onlyOpened starts at its beginning.
	onlyOpened = 10
	// shortLook is how far a person can play something that is watched, before a second viewing begins.
	shortLook = works.ShortLook
)

// Start returns the position at which apps start a file next. length is the file's duration; 0 = unknown.
func (s State) Start(kind teleplay.FileKind, book bool, length float64) float64 {
	length = cmp.Or(s.Duration, length)
	shortest := float64(shortestResumedVideo)
	if kind == teleplay.Audio {
		shortest = ShortestResumedAudio
	}
	if (s.Completed && !s.Again) || (!book && (s.Position < onlyOpened || (length > 0 && length < shortest))) {
		return 0
	}
	return s.Position
}

// isEnd reports whether a position counts as the end of a file with this duration.
func (h *History) isEnd(f *File, position, duration float64) bool {
	switch book := h.byWork[f.Work]; {
	case duration == 0 || position < completedPart*duration:
		return false
	case f.Kind != Chapter:
		return true
	case book[len(book)-1] == f:
		return duration-position <= bookRest
	}
	return duration-position <= chapterRest
}
