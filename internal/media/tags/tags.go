// Package tags reads what songs and photos say about themselves: the tags and the cover of a song, and
// when a photo was taken. It reads only the parts of a file that contain them.
package tags

import (
	"context"
	"io"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Read returns the tags of a song or photo. What cannot be read stays empty.
func Read(ctx context.Context, r *io.SectionReader, kind teleplay.FileKind) (found teleplay.FileTags) {
	defer func() { _ = recover() }() // the libraries may panic on damaged files
	head := make([]byte, 16)
	_, _ = r.ReadAt(head, 0)
	if kind == teleplay.Image {
		return teleplay.FileTags{Taken: readTaken(r, string(head))}
	}
	return readSong(ctx, r)
}
