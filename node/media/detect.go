package media

import (
	"io"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/media/length"
)

// Detect returns the type and the duration of a video, audio or image file, as its own bytes say them.
// What they do not say stays empty. It makes at most MaxReads reads, like Index, and returns an error
// only if a read fails.
func Detect(r io.ReaderAt, size int64) (d teleplay.Detected, err error) {
	found, err := length.Find(r, teleplay.File{Size: size}, nil)
	return found.Detected, err
}

// VBRIDuration returns the length in seconds that the VBRI header of an MP3 file states. It returns 0 for other
// files, and if a read fails.
func VBRIDuration(r io.ReaderAt, size int64) float64 { return length.FromVBRI(r, size) }
