// Package atomicfile replaces a file completely or not at all. The packages renameio and
// natefinch/atomic cannot replace this one, because they do not sync the directory: after a power
// cut the old file could come back.
package atomicfile

import (
	"errors"
	"io"
	"os"
	"path/filepath"

	"github.com/teleplay/teleplay/internal/config/system"
)

// Write replaces the content of the file at path with b, or creates the file. In both cases the
// file's mode is then 0600. After a crash or a power cut the file has either the old or the new
// content, never a part of it. When Write has returned nil, the new content is safely on the disk.
// After an error the file may have either content.
func Write(path string, b []byte) error {
	return WriteWith(path, func(w io.Writer) error {
		_, err := w.Write(b)
		return err
	})
}

// WriteWith is like Write for a content that the function write produces. If write fails, the file stays as it was.
func WriteWith(path string, write func(io.Writer) error) error {
	dir := filepath.Dir(path)
	// os.CreateTemp gives the new file the mode 0600, so that only its owner can read it
	f, err := os.CreateTemp(dir, filepath.Base(path)+".*")
	if err != nil {
		return err
	}
	if err = write(f); err == nil {
		err = f.Sync()
	}
	err = errors.Join(err, f.Close())
	if err == nil {
		err = system.Rename(f.Name(), path)
	}
	if err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	return system.SyncDir(dir) // without this sync, the old file could come back after a power cut
}
