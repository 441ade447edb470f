package cache

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// ClearDisk deletes the files of a disk cache in the directory dir, also kept ones, and leaves all
// other files. The disk cache must be closed before this call.
func ClearDisk(dir string) error {
	var faults []error
	remove := func(path ...string) {
		// system.Remove would wait for each of thousands of files that this user may not delete.
		if err := os.Remove(filepath.Join(path...)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			faults = append(faults, err)
		}
	}
	for folder := range 256 {
		path := chunkFolder(dir, uint8(folder))
		files, err := fileNames(path)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			faults = append(faults, err)
		}
		ours := 0
		for _, name := range files {
			if _, ok := parseChunkFile(uint8(folder), strings.TrimSuffix(name, tempSuffix)); ok {
				remove(path, name)
				ours++
			}
		}
		if ours > 0 && ours == len(files) {
			remove(path)
		}
	}
	remove(dir, idFile)
	remove(dir, orderFile)
	remove(dir, orderFile+tempSuffix)
	if err := errors.Join(faults...); err != nil {
		return fmt.Errorf("clear disk cache: %w", err)
	}
	return nil
}
