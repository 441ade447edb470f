package guestcopy

import (
	"archive/zip"
	"errors"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/position"
)

// cameraExtensions has the formats in which phones and cameras save with a position.
var cameraExtensions = strings.Fields(".jpg .jpeg .heic .heif .dng .cr2 .cr3 .nef .arw .raf .orf .rw2 .mov .mp4 .mts")

// isArchiveOfPhotos reports whether a file is a ZIP archive with photos or clips, or a Live Photo that is packed as one. Their bytes
// cannot be overwritten in there. Books and office documents are such archives too, but have other extensions.
func (f *file) isArchiveOfPhotos() bool {
	if f.extension != ".zip" && f.extension != ".livp" {
		return false
	}
	archive, err := zip.NewReader(budget{f.r, map[int64]bool{}}, f.Size)
	switch {
	case archive != nil: // it may have names that would be unsafe to unpack
		return slices.ContainsFunc(archive.File, func(entry *zip.File) bool { return slices.Contains(cameraExtensions, extensionOf(entry.Name)) })
	case errors.Is(err, zip.ErrFormat):
		return false
	case !errors.Is(err, position.ErrDamaged):
		f.err = err
	}
	return true
}
