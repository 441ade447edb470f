// Package seekable lets the node itself read a file of the library at any offset, for example its
// tags or its tracks. Where the bytes come from depends on who waits for them:
//
//   - Streamed: a person waits. The bytes come through the cache, as urgently as those of a player.
//   - node.Engine.Background: nobody waits. The bytes come through the cache, behind all players.
//   - node.Engine.Skim: nobody waits, and nobody may ever need the file. Cached chunks are used, but
//     of the others only small blocks are downloaded, and the cache does not get them.
//   - node.Engine.Cached: the bytes are not worth a download. Only cached chunks can be read.
package seekable

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// ErrNotCached is the error of node.Engine.Cached for a chunk that no cache has.
var ErrNotCached = errors.New("not in a cache")

// File is a file of the library. Only one goroutine at a time may use it, and it need not be closed.
type File struct {
	*io.SectionReader
	file teleplay.File
	load Load
	err  error
}

// Load copies the bytes at an offset of a file to p, and returns their number: at least one, unless it
// fails. p does not reach beyond the end of the file.
type Load func(p []byte, offset int64) (int, error)

// New returns the file f, whose bytes come from load.
func New(f teleplay.File, load Load) *File {
	file := &File{file: f, load: load}
	file.SectionReader = io.NewSectionReader(loader{file}, 0, f.Size)
	return file
}

// Err returns the error of the first failed download; nothing is downloaded after it. Many parsers
// do not tell such an error from a damaged file.
func (f *File) Err() error { return f.err }

type loader struct{ *File }

func (l loader) ReadAt(p []byte, offset int64) (n int, _ error) {
	for n < len(p) && l.err == nil {
		more, err := l.load(p[n:], offset+int64(n))
		n += more
		if err == io.EOF {
			return n, err
		} else if err != nil {
			l.err = fmt.Errorf("read file %d: %w", l.file.ID, err)
		}
	}
	return n, l.err
}

// Stream reads a range of a file; node.Reader implements it.
type Stream interface {
	io.ReadCloser
	Ready(ctx context.Context) error
}

// Streamed returns a file that opens a stream for each read. A read waits for Telegram as a request for bytes does.
// open is node.Engine.View or api.Options.Open.
func Streamed[S Stream](ctx context.Context, f teleplay.File, open func(client string, f teleplay.File, r teleplay.Range) S) *File {
	return New(f, func(p []byte, offset int64) (n int, err error) {
		s := open("", f, teleplay.Range{Start: offset, Length: int64(len(p))})
		defer s.Close()
		defer context.AfterFunc(ctx, func() { _ = s.Close() })()
		for n < len(p) && err == nil {
			if err = s.Ready(ctx); err == nil { // Read alone would wait out an outage
				var more int
				more, err = io.ReadAtLeast(s, p[n:], 1)
				n += more
			}
		}
		if err != nil && ctx.Err() != nil {
			err = context.Cause(ctx)
		}
		return n, err
	})
}
