package fake

import (
	"io"
	"net/http"
	"os"
	"time"

	"github.com/teleplay/teleplay/internal/config/system"
)

// partialUpload has the parts of a file that a bot has uploaded so far. Their bytes are in a temporary
// file, so they need no memory and are lost at a restart. The file has a name only in a data directory.
type partialUpload struct {
	file  *os.File          // part n begins at the offset n × maxPart
	parts map[int]savedPart // by their numbers
	total int               // how many parts the file has, as the client has told it; −1 = unknown
	last  time.Time
}

type savedPart struct {
	size  int
	saved time.Time
}

// partPrefix begins the names of the temporary files.
const partPrefix = ".parts-"

// write stores a part that has arrived at the time u.last.
func (u *partialUpload) write(n int, b []byte) error {
	delete(u.parts, n)
	if _, err := u.file.WriteAt(b, int64(n)*maxPart); err != nil {
		return err
	}
	u.parts[n] = savedPart{len(b), u.last}
	return nil
}

func (u *partialUpload) part(n int) io.Reader {
	return io.NewSectionReader(u.file, int64(n)*maxPart, int64(u.parts[n].size))
}

// openUpload returns an upload, and begins it if it is new. The caller must hold w.mu.
func (w *world) openUpload(k uploadKey) (*partialUpload, error) {
	if u := w.uploads[k]; u != nil {
		return u, nil
	}
	create := os.CreateTemp
	if w.blobs.dir == "" {
		create = system.CreateScratch
	}
	f, err := create(w.blobs.dir, partPrefix)
	if err != nil {
		return nil, err
	}
	w.uploads[k] = &partialUpload{file: f, parts: map[int]savedPart{}, total: -1}
	return w.uploads[k], nil
}

// dropUpload deletes the parts of an upload. The caller must hold w.mu.
func (w *world) dropUpload(k uploadKey) {
	if u := w.uploads[k]; u != nil {
		w.blobs.discard(u.file)
		delete(w.uploads, k)
	}
}

func (w *world) dropUploads() {
	for k := range w.uploads {
		w.dropUpload(k)
	}
}

// expirePart handles POST /uploads/expire, which deletes the part with one number from all unfinished uploads.
func (w *world) expirePart(r *http.Request) (any, error) {
	body, err := decodeBody[struct {
		Part *int `json:"part"`
	}](r)
	if err != nil {
		return nil, err
	}
	if body.Part == nil || *body.Part < 0 || *body.Part >= maxParts {
		return nil, invalid("part must be a number from 0 to %d", maxParts-1)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	expired := 0
	for _, u := range w.uploads {
		if _, ok := u.parts[*body.Part]; ok {
			delete(u.parts, *body.Part)
			expired++
		}
	}
	return map[string]int{"expired": expired}, nil
}
