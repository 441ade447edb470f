package config

import (
	"cmp"
	"path/filepath"
)

// minMemory is the smallest default size of the memory cache, in bytes.
const minMemory = 64 << 20

// MemoryCacheSize returns the size limit of the memory cache in bytes. Chunks that are being loaded or
// read ahead may use the same amount of memory in addition. The default is a quarter of the memory that
// this process may use, but at least minMemory.
func (s *Settings) MemoryCacheSize() int64 {
	if s.CacheMemory > 0 {
		return int64(s.CacheMemory)
	}
	return max(MemoryLimit()/4, minMemory)
}

// UnreadMemory returns how many bytes of large responses may wait for their clients.
func UnreadMemory() int64 { return min(systemLimit(), MemoryLimit()) / 16 }

// ConverterMemory returns the bytes that remain for ffmpeg and vips: at least an eighth of all. The node itself takes the memory cache,
// usually a quarter of that for read-ahead, the unread responses, and 48 MiB for all else.
func (s *Settings) ConverterMemory() int64 {
	return max(systemLimit()-s.MemoryCacheSize()/4*5-UnreadMemory()-48<<20, systemLimit()/8)
}

// MostConverterMemory returns the bytes that one ffmpeg or vips can get while the memory cache has shrunk. The node then takes about 96 MiB.
func (s *Settings) MostConverterMemory() int64 { return max(systemLimit()-96<<20, s.ConverterMemory()) }

// DiskCache returns the directory and the size limit of the disk cache. size 0 means that package
// cache chooses the limit. on is false if CACHE_DISK_SIZE=0 turns the disk cache off.
func (s *Settings) DiskCache() (dir string, size int64, on bool) {
	dir = cmp.Or(string(s.DiskDir), filepath.Join(string(s.DataDir), "cache"))
	return dir, s.DiskSize.n, !s.DiskSize.off
}
