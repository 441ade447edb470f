package cache_test

import (
	"context"
	"errors"
	"io/fs"
	"math/rand/v2"
	"os"
	"syscall"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// TestDamagedFile damages a chunk file in many ways. Read must return no wrong byte, and the file
// must be deleted.
func TestDamagedFile(t *testing.T) {
	const length = mib - 100
	end := length + len(cache.Trailer(testChunk(id(7, 0), length)))
	flip := func(at int) func([]byte) []byte {
		return func(b []byte) []byte { b[at] ^= 0x10; return b }
	}
	truncate := func(at int) func([]byte) []byte { return func(b []byte) []byte { return b[:at] } }
	for _, c := range []struct {
		name    string
		harm    func([]byte) []byte
		missing uint64
	}{
		{"a flipped bit in the first part", flip(0), 1},
		{"a flipped bit in the last part", flip(length - 1), 1 << 63},
		{"a flipped bit in part 9", flip(10*teleplay.PartSize - 1), 1 << 9},
		{"a flipped bit in the checksum of a part", flip(length + 8), 1<<64 - 1},
		{"a flipped bit in the checksum of the chunk", flip(length + 512), 1<<64 - 1},
		{"a flipped bit in the length", flip(length + 523), 1<<64 - 1},
		{"a flipped bit in the id", flip(length + 531), 1<<64 - 1},
		{"a flipped bit in the magic word", flip(end - 1), 1<<64 - 1},
		{"an empty file", truncate(0), 1<<64 - 1},
		{"a file that ends within the chunk", truncate(length / 2), 1<<64 - 1},
		{"a file without its last byte", truncate(end - 1), 1<<64 - 1},
		{"two parts swapped", func(b []byte) []byte {
			for i := range teleplay.PartSize {
				j := i + 5*teleplay.PartSize
				b[i], b[j] = b[j], b[i]
			}
			return b
		}, 1 | 1<<5},
		{"the file of another chunk", func([]byte) []byte {
			other := testChunk(id(7, 1), length)
			return append(other.Bytes, cache.Trailer(other)...)
		}, 1<<64 - 1},
		{"the file of another length", func([]byte) []byte {
			other := testChunk(id(7, 0), length-1)
			return append(other.Bytes, cache.Trailer(other)...)
		}, 1<<64 - 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				dir := t.TempDir()
				d := openDisk(t, cache.DiskOptions{Dir: dir, Size: 64 * mib})
				ch := testChunk(id(7, 0), length)
				file := cache.ChunkFile(dir, ch.ID)
				d.Put(ch)
				synctest.Wait()
				b, err := os.ReadFile(file)
				if err != nil || len(b) != end {
					t.Fatalf("the chunk file has a wrong length of %d bytes, or cannot be read: %v", len(b), err)
				}
				if err := os.WriteFile(file, c.harm(b), 0o600); err != nil {
					t.Fatal(err)
				}
				s := newSink(t, ch)
				if err := d.Read(t.Context(), ch.ID, length, 0, s); !errors.Is(err, teleplay.ErrNotFound) || s.missing != c.missing {
					t.Errorf("Read returned the error %v, want ErrNotFound; the parts that it left out are %x, want %x (hexadecimal, one bit for each part)",
						err, s.missing, c.missing)
				}
				checkDeleted(t, d, ch, file)
			})
		})
	}
}

// checkDeleted checks that the disk cache has deleted the damaged file of a chunk, and that the
// chunk can be written again.
func checkDeleted(t *testing.T, d *cache.Disk, ch *teleplay.Chunk, file string) {
	t.Helper()
	if d.Has(ch.ID) {
		t.Error("Has returned true for a chunk whose file is damaged, want false")
	}
	synctest.Wait()
	if _, err := os.Lstat(file); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the damaged chunk file must not exist any more, but Lstat returned the error %v", err)
	}
	if s := d.Stats(); s.Damaged != 1 || s.Chunks != 0 || s.Bytes != 0 || s.Evicted != 0 {
		t.Errorf("after a damaged file was deleted, want 1 damaged chunk and an empty disk cache: %+v", s)
	}
	d.Put(ch)
	synctest.Wait()
	if !canRead(t, d, ch) {
		t.Error("the disk cache cannot read a chunk that was written again after its file was damaged, want that it can")
	}
}

func TestUnreadableFile(t *testing.T) {
	for name, harm := range map[string]func(file string) error{
		"a directory":               func(file string) error { return os.Mkdir(file, 0o700) },
		"a symbolic link to itself": func(file string) error { return os.Symlink(file, file) },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				dir := t.TempDir()
				d := openDisk(t, cache.DiskOptions{Dir: dir, Size: 64 * mib})
				ch := testChunk(id(7, 0), mib)
				file := cache.ChunkFile(dir, ch.ID)
				d.Put(ch)
				synctest.Wait()
				if err := errors.Join(os.Remove(file), harm(file)); err != nil {
					t.Fatal(err)
				}
				if canRead(t, d, ch) {
					t.Error("the disk cache delivered a chunk whose file is a directory or a link to itself, want an error")
				}
				checkDeleted(t, d, ch, file)
			})
		})
	}
}

// TestChunkFilesRemovedByHand: if a user deletes the directory of the disk cache, its chunks are
// missing, but do not count as damaged. New chunks can still be written.
func TestChunkFilesRemovedByHand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		d := openDisk(t, cache.DiskOptions{Dir: dir, Size: 64 * mib})
		ch := testChunk(id(7, 0), mib)
		d.Put(ch)
		synctest.Wait()
		if err := os.RemoveAll(dir); err != nil {
			t.Fatal(err)
		}
		if canRead(t, d, ch) || d.Has(ch.ID) {
			t.Error("the disk cache still finds a chunk after its directory was deleted, want that it does not")
		}
		synctest.Wait()
		if s := d.Stats(); s.Damaged != 0 || s.Bytes != 0 || s.Chunks != 0 {
			t.Errorf("after the chunk file was deleted by hand, want an empty disk cache and no damaged chunk: %+v", s)
		}
		d.Put(ch)
		synctest.Wait()
		if !canRead(t, d, ch) {
			t.Errorf("after the directory was deleted by hand, the next chunk was not written: %+v", d.Stats())
		}
	})
}

// FuzzTrailer: if partSums accepts the trailer of a chunk file, it must refuse the same trailer
// with one flipped bit. Only bits of unused checksums do not matter.
func FuzzTrailer(f *testing.F) {
	for _, length := range []int{1, teleplay.PartSize, mib} {
		f.Add(cache.Trailer(testChunk(id(7, 0), length)), int32(7), uint16(0), length)
	}
	f.Add([]byte{}, int32(0), uint16(0), 0)
	f.Add(make([]byte, 536), int32(-1), uint16(9), -1)
	f.Fuzz(func(t *testing.T, b []byte, message int32, index uint16, length int) {
		ch := teleplay.ChunkID{Message: message, Index: index}
		sums, ok := cache.PartSums(b, ch, length)
		if !ok {
			return
		}
		if length <= 0 || length > mib || len(sums) != teleplay.Parts(length)*8 {
			t.Fatalf("partSums accepted a trailer and returned %d checksums for a chunk of %d bytes, which is wrong", len(sums)/8, length)
		}
		for at := len(sums); at < len(b); at++ {
			if at < 512 {
				continue // a chunk of this length does not use this checksum in its trailer, so partSums does not check it
			}
			b[at] ^= 1
			if _, ok := cache.PartSums(b, ch, length); ok {
				t.Fatalf("partSums accepts a trailer in which byte %d was changed", at)
			}
			b[at] ^= 1
		}
		b[rand.IntN(len(sums))] ^= 1
		if _, ok := cache.PartSums(b, ch, length); ok {
			t.Fatal("partSums accepts a trailer in which a checksum was changed")
		}
	})
}

// cancelingSink is a Sink that cancels the disk read when it has received the first parts of the
// chunk.
type cancelingSink struct {
	*checkingSink
	leave func()
}

func (s cancelingSink) Put(part int, b []byte) {
	s.checkingSink.Put(part, b)
	s.leave()
}

// TestFailedReadKeepsAnIntactFile: if a read of the disk cache fails although the chunk file is
// intact, the file must stay.
func TestFailedReadKeepsAnIntactFile(t *testing.T) {
	for name, read := range map[string]func(*testing.T, *cache.Disk, *teleplay.Chunk) error{
		"the read is canceled": func(t *testing.T, d *cache.Disk, ch *teleplay.Chunk) error {
			ctx, cancel := context.WithCancel(t.Context())
			return d.Read(ctx, ch.ID, mib, 0, cancelingSink{newSink(t, ch), cancel})
		},
		"too many files are open": func(t *testing.T, d *cache.Disk, ch *teleplay.Chunk) error {
			var limit syscall.Rlimit
			if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit); err != nil {
				t.Fatal(err)
			}
			none := limit
			none.Cur = 0
			if err := syscall.Setrlimit(syscall.RLIMIT_NOFILE, &none); err != nil {
				t.Fatal(err)
			}
			defer func() {
				if err := syscall.Setrlimit(syscall.RLIMIT_NOFILE, &limit); err != nil {
					t.Fatal(err)
				}
			}()
			return d.Read(t.Context(), ch.ID, mib, 0, newSink(t, ch))
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				d := openDisk(t, cache.DiskOptions{Dir: t.TempDir(), Size: 64 * mib})
				ch := testChunk(id(7, 0), mib)
				d.Put(ch)
				synctest.Wait()
				if err := read(t, d, ch); err == nil {
					t.Error("Read returned no error although it was canceled or could not open the chunk file, want an error")
				}
				synctest.Wait()
				if !canRead(t, d, ch) || d.Stats().Damaged != 0 {
					t.Errorf("after a failed read, the intact chunk file counts as damaged: %+v", d.Stats())
				}
			})
		})
	}
}
