package cache

import (
	"fmt"

	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// DefaultDiskSize is how many bytes a disk cache uses at most if its size is not configured:
	// about ten films.
	DefaultDiskSize = 32 << 30
	// DefaultDiskFree is how many bytes of the file system the disk cache leaves free by default.
	DefaultDiskFree = 1 << 30
)

// setSize chooses the size of the disk cache if it is not configured. It also sets the limit for
// pinned chunks to a quarter of the size.
func (d *Disk) setSize() error {
	_, err := d.measureFree()
	if d.size <= 0 {
		if err != nil {
			return fmt.Errorf("open disk cache: %w", err)
		}
		d.size = min(d.space.Load()/10, DefaultDiskSize)
	}
	d.index.maxPinned = d.size / 4
	return nil
}

// measureFree returns the free bytes of the file system, and remembers them for Room.
func (d *Disk) measureFree() (int64, error) {
	free, err := FreeSpace(d.dir)
	if err == nil {
		has := d.index.usage()
		d.space.Store(free + has.cache + has.kept)
	}
	return free, err
}

// Room says how much a disk cache holds and can hold. All numbers are bytes of disk space: see
// SpaceFor. Nodes send it to each other as JSON, so the names in the field tags must not change.
type Room struct {
	Size        int64 `json:"size"`         // limit for read and filled chunks together
	FilledLimit int64 `json:"filled_limit"` // limit for filled chunks; lower than half of Size if the disk has no space for Size
	KeptLimit   int64 `json:"kept_limit"`   // what kept chunks can use while the others still get Size; at least Kept

	Read   int64 `json:"read"`
	Filled int64 `json:"filled"`
	Kept   int64 `json:"kept"`

	Free int64 `json:"free"` // free space of the file system
	Full bool  `json:"full"` // whether the file system is so full that no chunk of any class is written
}

// Room returns how much the disk cache holds and can hold. It does not access the disk: what other
// programs use was measured at the last write, or at most a minute ago.
func (d *Disk) Room() Room {
	has, space, paused := d.index.usage(), d.space.Load(), d.paused.Load()
	forCache := space - d.free - has.kept
	return Room{
		Size: d.size, FilledLimit: max(min(d.size, forCache), 0) / 2, KeptLimit: max(space-d.free-d.size, has.kept),
		Read: has.cache - has.filled, Filled: has.filled, Kept: has.kept,
		Free: max(space-has.cache-has.kept, 0), Full: forCache < SpaceFor(teleplay.ChunkSize) || (paused != nil && isFull(*paused)),
	}
}

// FreeSpace returns how many bytes are free for ordinary users in the file system that contains
// dir.
func FreeSpace(dir string) (int64, error) {
	free, err := system.FreeSpace(dir)
	if err != nil {
		return 0, fmt.Errorf("read the free disk space: %w", err)
	}
	return free, nil
}
