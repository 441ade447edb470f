package filmindex

import (
	"errors"
	"io"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Contents has the tracks and the chapters of a film.
type Contents struct {
	Tracks   []Track   // the pictures, and then the sounds
	Chapters []Chapter // sorted by their start
}

// Track is the picture or one sound of a film.
type Track struct {
	Kind     teleplay.FileKind // Video or Audio
	Codec    string            // a name such as "h264" or "ac3", or else the film's own name for it
	Language string            // as the film has it, such as "ger"; "" = unknown
	Title    string
	Purpose  facts.Purpose
}

// Chapter is a named part of a film.
type Chapter struct {
	Start float64 // in seconds
	Title string
}

// ReadContents returns the tracks and chapters of an MP4, Matroska or WebM file. It returns none for other
// files, and an error only if a read fails.
func ReadContents(r io.ReaderAt, size int64) (Contents, error) {
	f, err := facts.Read(r, size)
	if errors.Is(err, facts.ErrDamaged) {
		err = nil
	}
	return ContentsOf(f), err
}

// ContentsOf returns the tracks and chapters among the facts of a film.
func ContentsOf(f facts.Facts) (c Contents) {
	for _, t := range f.Video {
		c.Tracks = append(c.Tracks, Track{teleplay.Video, t.Codec, t.Language, t.Title, t.Purpose})
	}
	for _, t := range f.Audio {
		c.Tracks = append(c.Tracks, Track{teleplay.Audio, t.Codec, t.Language, t.Title, t.Purpose})
	}
	for _, chapter := range f.Chapters {
		c.Chapters = append(c.Chapters, Chapter(chapter))
	}
	return c
}
