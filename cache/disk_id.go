package cache

import (
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

const idFile = "id"

// ID tells this cache from one that takes its place, such as the empty directory of a disk that is not mounted. It changes
// before the cache discards the chunks of a directory that has vanished. So read the chunks first, and then their ID.
func (d *Disk) ID() string { return *d.id.Load() }

// loadID gives a new directory its id. An id that cannot be read or stored is replaced by one for this run.
func (d *Disk) loadID() {
	name := filepath.Join(d.dir, idFile)
	stored, err := os.ReadFile(name)
	id := string(stored)
	if len(id) != len(rand.Text()) {
		id = rand.Text()
		if err == nil || errors.Is(err, fs.ErrNotExist) {
			_ = writeFile(name, true, func(f *os.File) error { _, err := f.WriteString(id); return err })
		}
	}
	d.id.Store(&id)
}

// checkID is called before chunks are discarded. If the disk was unplugged, they still exist, and this is another cache.
func (d *Disk) checkID() {
	if stored, _ := os.ReadFile(filepath.Join(d.dir, idFile)); string(stored) != d.ID() && !d.replaced.Swap(true) {
		d.id.Store(new(rand.Text()))
	}
}
