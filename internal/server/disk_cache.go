package server

import (
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strconv"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/config"
)

// OpenDiskCache is openDiskCache for a command. It evicts nothing, because only a running node knows whether that is safe.
func OpenDiskCache(s *config.Settings, log *slog.Logger) (*cache.Disk, error) {
	return openDiskCache(s, func() bool { return true }, log)
}

// CheckDiskCache fails if a node could not open the disk cache. If inUse is true, a running node may have it open, so only writing is tried.
func CheckDiskCache(s *config.Settings, inUse bool, log *slog.Logger) error {
	if inUse {
		return withCacheAdvice(config.TryWriting(channelCacheDir(s)))
	}
	disk, err := OpenDiskCache(s, log)
	if disk == nil {
		return err
	}
	return disk.Close()
}

// MayKeepFiles reports whether the disk cache of a stopped node has kept chunks, or cannot tell. If the node has run and
// its cache is missing, the disk may not be mounted.
func MayKeepFiles(s *config.Settings, hasRun bool) bool {
	if _, _, on := s.DiskCache(); !on {
		return false
	}
	if _, err := os.Stat(channelCacheDir(s)); err != nil {
		return hasRun
	}
	disk, err := OpenDiskCache(s, slog.New(slog.DiscardHandler))
	if err != nil {
		return true
	}
	defer disk.Close()
	return disk.Room().Kept > 0
}

// channelCacheDir returns the directory of the storage channel: the cache finds files by their message ids, and another channel
// has other files with the same ids.
func channelCacheDir(s *config.Settings) string {
	dir, _, _ := s.DiskCache()
	return filepath.Join(dir, strconv.FormatInt(-int64(s.Channel), 10))
}

// holdFunc is a function as cache.DiskOptions.Hold.
type holdFunc func() bool

func (f holdFunc) IsOn() bool { return f() }

// openDiskCache opens the disk cache. If the settings turn the disk cache off, openDiskCache
// deletes the chunks of an earlier run and returns nil.
func openDiskCache(s *config.Settings, hold holdFunc, log *slog.Logger) (*cache.Disk, error) {
	_, size, on := s.DiskCache()
	dir := channelCacheDir(s)
	if !on {
		if err := cache.ClearDisk(dir); err != nil {
			log.Warn("the disk cache is turned off, but its old files cannot be deleted: delete the directory yourself", "dir", dir, "err", err)
		}
		return nil, nil
	}
	d, err := cache.OpenDisk(cache.DiskOptions{
		Dir: dir, Size: size, Hold: hold, Log: log,
		// Queue limits the memory for chunks that wait to be written to the disk
		Queue: min(cache.DefaultDiskQueue, s.MemoryCacheSize()/4),
	})
	return d, withCacheAdvice(err)
}

func withCacheAdvice(err error) error {
	if err != nil {
		//lint:ignore ST1005 the error is a sentence for people
		return fmt.Errorf("%v. Set CACHE_DISK_DIR to a writable directory, or CACHE_DISK_SIZE=0 to turn the disk cache off.", err)
	}
	return nil
}
