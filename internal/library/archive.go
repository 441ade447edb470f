package library

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/teleplay/teleplay"
)

// WithSubtitles returns the files with these IDs, each followed by its subtitles, and none twice.
func (v *View) WithSubtitles(ctx context.Context, ids []int32) (files []teleplay.File, err error) {
	for _, id := range ids {
		f, err := v.File(ctx, id)
		if err != nil {
			return nil, err
		}
		subtitles, err := v.catalog.Subtitles(ctx, v.user, id)
		if err != nil {
			return nil, err
		}
		for _, f := range append([]teleplay.File{f}, subtitles...) {
			if !slices.ContainsFunc(files, func(other teleplay.File) bool { return other.ID == f.ID }) {
				files = append(files, f)
			}
		}
	}
	return files, nil
}

// Archive returns the transfer's files as one ZIP file, without compression. Files whose posts are gone are
// left out, and a text file in the archive names them. The caller must end ctx when it stops reading.
func (t *Transfer) Archive(ctx context.Context) io.Reader {
	b := &archive{transfer: t, ctx: ctx, files: t.files, names: map[string]bool{}}
	b.zip = zip.NewWriter(&b.ready)
	return b
}

// archive makes a ZIP file while it is read.
type archive struct {
	transfer *Transfer
	ctx      context.Context // ends when the client has disconnected or the body is closed
	files    []teleplay.File // the files that are not complete yet
	names    map[string]bool // the names in the archive, in lower case
	gone     []string        // the names of the files that were left out

	zip     *zip.Writer
	ready   bytes.Buffer // what zip has written and the client has not read yet
	source  Stream       // the bytes of files[0]; nil = not opened yet
	release func() bool  // stops the end of ctx from closing source
	entry   io.Writer
}

func (b *archive) Read(p []byte) (int, error) {
	for b.ready.Len() == 0 && len(b.files) > 0 {
		if err := b.advance(); err != nil {
			return 0, err
		}
	}
	return b.ready.Read(p)
}

// advance adds the next bytes of the current file to the archive.
func (b *archive) advance() (err error) {
	f := b.files[0]
	if b.source == nil {
		source := b.transfer.streams.open(b.transfer.viewer.Client, f, teleplay.Range{Length: f.Size})
		b.source, b.release = source, context.AfterFunc(b.ctx, func() { _ = source.Close() })
		if err = source.Ready(b.ctx); errors.Is(err, teleplay.ErrNotFound) {
			b.gone = append(b.gone, DownloadName(f))
			return b.nextFile()
		} else if err != nil {
			return err
		}
		if b.entry, err = b.zip.CreateHeader(&zip.FileHeader{Name: b.uniqueName(DownloadName(f)), Modified: f.Created}); err != nil {
			return err
		}
	}
	if _, err := io.CopyN(b.entry, b.source, 64<<10); err != io.EOF {
		return err
	}
	return b.nextFile()
}

// nextFile closes the current file. After the last one, it ends the archive.
func (b *archive) nextFile() error {
	b.release()
	_ = b.source.Close()
	last := b.files[0]
	if b.source, b.files = nil, b.files[1:]; len(b.files) > 0 {
		return nil
	}
	if len(b.gone) > 0 {
		list, err := b.zip.CreateHeader(&zip.FileHeader{Name: b.uniqueName("Missing files.txt"), Modified: last.Created})
		if err != nil {
			return err
		}
		fmt.Fprintf(list, "These files are no longer in Telegram:\n%s\n", strings.Join(b.gone, "\n"))
	}
	return b.zip.Close()
}

// uniqueName returns the name of a file, with a number if the archive has this name already.
func (b *archive) uniqueName(wanted string) string {
	first := SafeFileName(wanted)
	name, ext := first, path.Ext(first)
	for n := 2; b.names[strings.ToLower(name)]; n++ {
		name = fmt.Sprintf("%s (%d)%s", strings.TrimSuffix(first, ext), n, ext)
	}
	b.names[strings.ToLower(name)] = true
	return name
}
