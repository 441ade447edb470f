package fake

import (
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"os"
	"path/filepath"
	"sync"

	"github.com/teleplay/teleplay/internal/config/system"
)

// blob identifies the stored bytes of a file by their SHA-256 hash, or a large upload by a random name.
type blob struct {
	SHA256 string `json:"sha256"`
	Upload string `json:"upload,omitempty"`
	Size   int64  `json:"size"`
}

// putBlob stores bytes under a name, from which tests can then create files. If other bytes are
// stored under the same name later, existing files keep the old bytes.
func (w *world) putBlob(name string, r io.Reader) (blobView, error) {
	if !consistsOf(name, 100, letters+digits+"._-") {
		return blobView{}, invalid("a blob's name must have 1 to 100 letters, digits, dots, dashes or underscores")
	}
	stored, err := w.blobs.take(r)
	if err != nil {
		return blobView{}, err
	}
	err = w.change(func() error {
		w.db.names.put(name, stored)
		return nil
	})
	return blobView{Blob: name, Size: stored.Size, SHA256: stored.SHA256}, err
}

// blobs stores the bytes of files under their hash, in a directory or in memory. Stored bytes are
// never changed or deleted. blobs has its own lock, so other requests need not wait while files are
// read or written.
type blobs struct {
	dir string // directory that contains the stored bytes; "" = they are in memory

	mu   sync.RWMutex
	held map[string][]byte
	open map[string]*os.File // without a directory, the files of large uploads, which have no names
}

// take stores all bytes that the reader r returns. In a directory, the file with the bytes is named
// after their hash. take does not use atomicfile, which would need all bytes in memory.
func (s *blobs) take(r io.Reader) (blob, error) {
	sum := sha256.New()
	if s.dir == "" {
		b, err := io.ReadAll(io.TeeReader(r, sum))
		k := blob{SHA256: hex.EncodeToString(sum.Sum(nil)), Size: int64(len(b))}
		if err == nil {
			s.mu.Lock()
			s.held[k.SHA256] = b
			s.mu.Unlock()
		}
		return k, err
	}
	f, err := os.CreateTemp(s.dir, ".new-*")
	if err != nil {
		return blob{}, err
	}
	n, err := io.Copy(f, io.TeeReader(r, sum))
	k := blob{SHA256: hex.EncodeToString(sum.Sum(nil)), Size: n}
	if err = errors.Join(err, f.Close()); err == nil {
		err = system.Rename(f.Name(), s.path(k.SHA256))
	}
	if err != nil {
		return k, errors.Join(err, os.Remove(f.Name()))
	}
	return k, nil
}

// adopt stores the first size bytes of an upload's temporary file without reading them. Without a directory, it
// keeps the file open.
func (s *blobs) adopt(f *os.File, size int64) (blob, error) {
	k := blob{Upload: rand.Text(), Size: size}
	if s.dir != "" {
		return k, os.Link(f.Name(), s.path(k.Upload))
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, err := f.Stat(); err != nil {
		return k, err
	}
	s.open[k.Upload] = f
	return k, nil
}

// discard ends the temporary file of an upload. Bytes that adopt has stored stay.
func (s *blobs) discard(f *os.File) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, adopted := range s.open {
		if adopted == f {
			return
		}
	}
	_ = f.Close() // nobody needs the bytes any more
	if s.dir != "" {
		_ = os.Remove(f.Name())
	}
}

func (s *blobs) path(sum string) string { return filepath.Join(s.dir, sum) }

func (s *blobs) content(k blob) content {
	s.mu.RLock()
	b, ok := s.held[k.SHA256]
	f := s.open[k.Upload]
	s.mu.RUnlock()
	if f != nil {
		return content{size: k.Size, fill: func(p []byte, off int64) error {
			_, err := f.ReadAt(p, off)
			return err
		}}
	}
	if ok {
		return content{size: k.Size, fill: func(p []byte, off int64) error {
			copy(p, b[off:])
			return nil
		}}
	}
	path := s.path(cmp.Or(k.SHA256, k.Upload))
	return content{size: k.Size, fill: func(p []byte, off int64) error { return readAt(path, p, off) }}
}
