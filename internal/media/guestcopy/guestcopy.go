// Package guestcopy decides what a guest gets of a file, if the link tells no positions: the exact bytes, a
// copy in which the positions are overwritten, or nothing.
//
// The bytes decide, because people rename files, and the catalog can take a phone's clip for a film. A name can only
// add a reason to refuse. All that is needed of a file is in its ticket, so each node decides alike.
package guestcopy

import (
	"bytes"
	"errors"
	"io"
	"path"
	"strings"

	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/media/position"
	"github.com/teleplay/teleplay/internal/teleplay"
)

var (
	// ErrNotCleanable is the error for a photo or a home video from which positions cannot be removed.
	ErrNotCleanable = teleplay.Fail(teleplay.ErrDenied, "location_not_removable",
		"This file may tell where it was made, and TelePlay cannot remove that. Ask its owner to turn on “With location” for this link.")
	// ErrSidecar is the error for a file that notes the positions of photos, videos or people.
	ErrSidecar = teleplay.Fail(teleplay.ErrNotFound, "not_found",
		"This file may list locations, so the link leaves it out. Ask its owner to turn on “With location” for this link.")
)

// IsRefusal reports whether an error of Check is its decision, and no failed read.
func IsRefusal(err error) bool { return errors.Is(err, ErrNotCleanable) || errors.Is(err, ErrSidecar) }

// headSize is how many bytes are searched at a place where a file describes itself.
const headSize = 64 << 10

// file is a file that is being checked.
type file struct {
	teleplay.File
	r         io.ReaderAt
	extension string
	head      []byte
	err       error // of the first failed read
}

// Check returns the changes that a guest's copy of f needs; none = the guest gets the exact bytes. It fails with
// ErrNotCleanable, with ErrSidecar, or with the error of r, which reads f.
func Check(r io.ReaderAt, f teleplay.File) (position.Patches, error) {
	if IsSidecarName(f.Name) {
		return nil, ErrSidecar
	} else if f.Size == 0 {
		return nil, nil
	}
	c := &file{File: f, r: r, extension: extensionOf(f.Name)}
	c.head = c.read(0, headSize)
	patches, err := c.check()
	if c.err != nil {
		return nil, c.err
	}
	return patches, err
}

func (f *file) check() (position.Patches, error) {
	if f.err != nil || f.isRawPhoto() {
		return nil, ErrNotCleanable
	}
	patches, err := position.Find(f.withinBudget(), f.Size)
	if errors.Is(err, position.ErrDamaged) && f.isMP4() && isText(f.head) { // "The free world" begins like an MP4
		err = position.ErrUnknownFormat
	}
	switch {
	case errors.Is(err, position.ErrDamaged):
		if !f.mayBeFilmOrSong() || f.isRecording() || f.hasTraceOfPosition() {
			return nil, ErrNotCleanable
		}
	case err == nil && f.isMP4() && f.hasPositionTrack(patches): // a dashcam writes between its pictures, where no table points
		return nil, ErrNotCleanable
	case !errors.Is(err, position.ErrUnknownFormat):
		return patches, err
	case f.isSidecar():
		return nil, ErrSidecar
	case f.isPhoto() || f.isHomeVideo() || f.isArchiveOfPhotos():
		return nil, ErrNotCleanable
	}
	return nil, nil
}

// read returns those of n bytes from an offset on that the file has.
func (f *file) read(at, n int64) []byte {
	from := min(max(at, 0), f.Size)
	b := make([]byte, max(min(at+n, f.Size)-from, 0))
	if f.err != nil {
		return nil
	}
	if got, err := f.r.ReadAt(b, from); got < len(b) {
		f.err = err
	}
	return b
}

func (f *file) tail() []byte { return f.read(f.Size-headSize, headSize) }

// startsWith reports whether the file has one of the texts at an offset.
func (f *file) startsWith(at int, texts ...string) bool {
	for _, text := range texts {
		if at < len(f.head) && bytes.HasPrefix(f.head[at:], []byte(text)) {
			return true
		}
	}
	return false
}

// isRawPhoto reports whether the file is a TIFF, as most raw photos are, or another raw photo. Some of them
// resemble a format that package position knows.
func (f *file) isRawPhoto() bool {
	return f.startsWith(0, "II*\x00", "MM\x00*", "II+\x00", "MM\x00+", "IIRO\x08", "IIRS\x08", "MMOR\x00", "IIU\x00", "II\xbc\x01", "\x00MRM", "FOVb") ||
		f.startsWith(0, "FUJIFILMCCD") || f.startsWith(4, "ftypcrx ") || f.startsWith(6, "HEAPCCDR")
}

// isPhoto reports whether a file in a format that package position does not know is a photo, which may be damaged.
// A drawing of Photoshop is a document, unless it has kept the position of a photo.
func (f *file) isPhoto() bool {
	byType := strings.HasPrefix(f.MIME, "image/") && filetype.Kind(f.Name) == "" && f.MIME != "image/svg+xml"
	return byType || filetype.Kind(f.Name) == "image" || f.startsWith(4, "JXL \r\n", "jP  \r\n") || f.startsWith(6, "Exif\x00\x00") ||
		(f.startsWith(0, "8BPS") && hasAny(f.head, "GPSLatitude"))
}

func hasAny(b []byte, texts ...string) bool {
	for _, text := range texts {
		if bytes.Contains(b, []byte(text)) {
			return true
		}
	}
	return false
}

func extensionOf(name string) string { return strings.ToLower(path.Ext(name)) }
