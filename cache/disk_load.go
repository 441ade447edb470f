package cache

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// loadIndex finds the chunk files that earlier runs have left in the disk cache, and deletes files
// that were not completely written.
func (d *Disk) loadIndex() error {
	if err := d.checkWritable(); err != nil {
		return fmt.Errorf("open disk cache: %w", err)
	}
	d.loadID()
	d.index.entries = map[uint64]*diskEntry{}
	d.index.maxPinned = 1<<63 - 1 // pinned chunks have no limit until the size of the disk cache is known
	found, err := d.findChunks()
	if err != nil {
		return fmt.Errorf("open disk cache: %w", err)
	}
	order, err := d.readOrder()
	if err != nil {
		d.log.Warn("cannot read the order file of the disk cache; it is no longer known which chunks were used last and which are pinned", "err", err)
	}
	for ; len(order) > 0; order = order[16:] {
		key, size := binary.BigEndian.Uint64(order), binary.BigEndian.Uint64(order[8:])
		e, ok := found[key]
		switch {
		case !ok:
		case e.class == teleplay.ClassRead:
			d.index.add(e.id, int64(size&^pinnedBit), e.class, size&pinnedBit != 0)
		default:
			d.index.add(e.id, e.size(), e.class, false)
		}
		delete(found, key)
	}
	for _, e := range found { // these chunks are not in the order file
		d.index.add(e.id, e.size(), e.class, false)
	}
	return d.setSize()
}

// findChunks adds the kept chunks to the index, and returns the other chunks that have a file. It
// deletes chunk files that were not completely written. It ignores files that do not belong to the
// disk cache, because the directory may have other uses.
func (d *Disk) findChunks() (found map[uint64]diskEntry, err error) {
	found = map[uint64]diskEntry{}
	for folder := range 256 {
		path := chunkFolder(d.dir, uint8(folder))
		d.folders.modified[folder] = folderTime(path)
		files, err := fileNames(path)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		inFolder := make(map[uint64]diskEntry, len(files))
		for _, name := range files {
			name, temp := strings.CutSuffix(name, tempSuffix)
			e, ok := parseChunkFile(uint8(folder), name)
			other, twice := inFolder[e.id.Uint64()]
			// A file that cannot be deleted now is deleted at the next start.
			switch {
			case !ok:
			case temp:
				os.Remove(filepath.Join(path, name+tempSuffix))
			case twice && other.class == teleplay.ClassKept: // an older version has stored the chunk again
				os.Remove(e.file(d.dir))
			case twice:
				os.Remove(other.file(d.dir))
				fallthrough
			default:
				inFolder[e.id.Uint64()] = e
			}
		}
		for key, e := range inFolder {
			if e.class == teleplay.ClassKept {
				d.index.add(e.id, e.size(), e.class, false)
			} else {
				found[key] = e
			}
		}
	}
	return found, nil
}

// fileNames returns the names of the files in a directory without reading their attributes.
func fileNames(dir string) ([]string, error) {
	f, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return f.Readdirnames(-1)
}
