// Package tags reads what songs and photos say about themselves: the tags and the cover of a song, and
// when a photo was taken. It reads only the parts of a file that contain them.
package tags

import (
	"context"
	"io"
	"log/slog"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/media/seekable"
)

// Source downloads parts of chunks; telegram.Pool implements it.
type Source interface {
	Fetch(ctx context.Context, w teleplay.Want, sink teleplay.Sink) error
}

// Catalog says which files must be read, and stores the results; catalog.DB implements it.
type Catalog interface {
	TagsDue(ctx context.Context, after int32, limit int) ([]teleplay.File, error)
	SetTags(ctx context.Context, file int32, found teleplay.FileTags) error
	Changed() <-chan struct{}
}

// Job reads the tags of all new songs and photos, one file at a time. All its fields are required.
type Job struct {
	Catalog Catalog
	Source  Source
	Log     *slog.Logger
}

// Run reads tags until ctx ends. A node does not use it, but runs the same job in its ingest queue.
func (j Job) Run(ctx context.Context) error {
	due := func(ctx context.Context, limit int) ([]teleplay.File, error) { return j.Catalog.TagsDue(ctx, 0, limit) }
	skim := func(ctx context.Context, f teleplay.File, limit int) *seekable.File {
		return seekable.New(f, seekable.Blocks(ctx, f, j.Source, limit))
	}
	ingest.Run(ctx, &ingest.Listed{Due: due, Changes: j.Catalog.Changed}, j.Log, ingest.Tags{Skim: skim, Read: Read, Store: j.Catalog.SetTags}.Job())
	return nil
}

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
