package fake

import (
	"io"
	"os"
	"path/filepath"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// content gives access to the bytes of a file. The function fill copies bytes of the file, from the
// offset off on, into p until p is full. The caller must not ask for bytes after the end of the
// file. Several goroutines may call fill at once.
type content struct {
	size int64
	fill func(p []byte, off int64) error
}

// ReadAt implements io.ReaderAt for the bytes of a file.
func (c content) ReadAt(p []byte, off int64) (int, error) {
	if off >= c.size {
		return 0, io.EOF
	}
	n := int(min(int64(len(p)), c.size-off))
	if err := c.fill(p[:n], off); err != nil {
		return 0, err
	}
	if n < len(p) {
		return n, io.EOF
	}
	return n, nil
}

// readSource sets the document's size from the source of its bytes. For a blob it also stores the
// hash, so that the document keeps its bytes even if the blob's name gets other bytes. For a file
// on disk it stores the modification time, so that later changes are noticed.
func (w *world) readSource(d *document) error {
	s := d.Source
	given := countTrue(s.Path != "", s.Seed != nil, s.Blob != "")
	if given != 1 || (s.Seed == nil && s.Size != 0) {
		return invalid("a source must have exactly one of path, seed (with size), blob and document_id")
	}
	switch {
	case s.Path != "":
		st, err := os.Stat(s.Path)
		if err != nil || !st.Mode().IsRegular() || !filepath.IsAbs(s.Path) {
			return invalid("the source path %q must be the absolute path of an existing file", s.Path)
		}
		d.Size, d.Modified = st.Size(), st.ModTime().UnixNano()
		if d.FileName == "" && d.Kind != "photo" && d.Kind != "voice" && d.Kind != "video_note" {
			d.FileName = storedName(filepath.Base(s.Path))
		}
	case s.Blob != "":
		w.mu.Lock()
		k, ok := w.db.names.rows[s.Blob]
		w.mu.Unlock()
		if !ok {
			return notFound("blob")
		}
		d.Size, d.Blob = k.Size, k
	case s.Size < 0:
		return invalid("the source's size %d is negative", s.Size)
	default:
		d.Size = s.Size
	}
	if d.Size > maxFileSize {
		return refuse(400, "FILE_PARTS_INVALID")
	}
	return nil
}

// content returns access to the bytes of a document. It returns an ErrConflict if the bytes come
// from a file on disk that was changed or deleted after the document was created.
func (w *world) content(d document) (content, error) {
	switch {
	case d.Blob != blob{}:
		return w.blobs.content(d.Blob), nil
	case d.Source.Seed != nil:
		seed := *d.Source.Seed
		return content{size: d.Size, fill: func(p []byte, off int64) error {
			synthesize(seed, off, p)
			return nil
		}}, nil
	}
	path := d.Source.Path
	st, err := os.Stat(path)
	if err != nil || st.Size() != d.Size || st.ModTime().UnixNano() != d.Modified {
		return content{}, teleplay.Fail(teleplay.ErrConflict, "conflict", "the file "+path+" was changed or deleted after it was sent")
	}
	return content{size: d.Size, fill: func(p []byte, off int64) error { return readAt(path, p, off) }}, nil
}

func readAt(path string, p []byte, off int64) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	_, err = io.ReadFull(io.NewSectionReader(f, off, int64(len(p))), p)
	return err
}
