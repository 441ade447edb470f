//go:build !linux

package ffmpeg

import (
	"cmp"
	"os"
)

// scratchFile returns an empty file in a directory, which disappears when it is closed; "" = the directory for
// temporary files.
func scratchFile(dir string) (*os.File, error) {
	dir = cmp.Or(dir, os.TempDir())
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	f, err := os.CreateTemp(dir, "teleplay-photo-")
	if err != nil {
		return nil, err
	}
	if err := os.Remove(f.Name()); err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}
