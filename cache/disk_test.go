package cache_test

import (
	"context"
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/cache/sum"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// testChunk returns a chunk whose content depends only on its id. The content repeats after a prime
// number of bytes, so no two parts are equal.
func testChunk(id teleplay.ChunkID, length int) *teleplay.Chunk {
	var seed [32]byte
	binary.BigEndian.PutUint64(seed[:], id.Uint64())
	b := make([]byte, length)
	n := min(length, 997)
	rand.NewChaCha8(seed).Read(b[:n])
	for n < length {
		n += copy(b[n:], b[:n])
	}
	return &teleplay.Chunk{ID: id, Bytes: b, Sums: sums(id, b)}
}

// sums returns the checksums of the parts of a chunk.
func sums(id teleplay.ChunkID, b []byte) []byte {
	s := make([]byte, teleplay.Parts(len(b))*sum.Size)
	for part := range teleplay.Parts(len(b)) {
		sum.Put(s, id, part, b[part*teleplay.PartSize:min((part+1)*teleplay.PartSize, len(b))])
	}
	return s
}

// checkingSink is a Sink that compares the parts that it receives with the expected chunk.
type checkingSink struct {
	t    testing.TB
	want *teleplay.Chunk

	mu      sync.Mutex
	missing uint64
	runs    [][2]int // for each call of Put, the index of the first part and the index after the last part
}

func newSink(t testing.TB, want *teleplay.Chunk) *checkingSink {
	return &checkingSink{t: t, want: want, missing: 1<<teleplay.Parts(len(want.Bytes)) - 1}
}

func (s *checkingSink) Missing() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.missing
}

func (s *checkingSink) Put(part int, b []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	at, end := part*teleplay.PartSize, part*teleplay.PartSize+len(b)
	if len(b) == 0 || end > len(s.want.Bytes) || (end%teleplay.PartSize != 0 && end != len(s.want.Bytes)) {
		s.t.Errorf("chunk %v: %d bytes at part %d are not a run of whole parts", s.want.ID, len(b), part)
		return
	}
	if string(b) != string(s.want.Bytes[at:end]) {
		s.t.Errorf("chunk %v: wrong bytes in the parts from part %d on", s.want.ID, part)
	}
	parts := teleplay.Parts(len(b))
	s.missing &^= (1<<parts - 1) << part
	s.runs = append(s.runs, [2]int{part, part + parts})
}

// openDisk opens a disk cache and closes it at the end of the test. If o.Free is 0, the cache
// leaves only 1 byte of the disk free, so that the tests pass on a machine with a full disk.
func openDisk(t testing.TB, o cache.DiskOptions) *cache.Disk {
	t.Helper()
	if o.Free == 0 {
		o.Free = 1
	}
	d, err := cache.OpenDisk(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := d.Close(); err != nil {
			t.Error(err)
		}
	})
	return d
}

// canRead returns whether the whole chunk can be read from the disk cache.
func canRead(t testing.TB, d *cache.Disk, ch *teleplay.Chunk) bool {
	t.Helper()
	s := newSink(t, ch)
	err := d.Read(context.Background(), ch.ID, len(ch.Bytes), 0, s)
	if (err == nil) != (s.missing == 0) {
		t.Errorf(
			"Read of chunk %v must return an error exactly when parts are missing; it returned the error %v, and the missing parts are %x (hexadecimal, one bit for each part)",
			ch.ID, err, s.missing)
	}
	return err == nil
}

func TestDiskReturnsWrittenChunks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := openDisk(t, cache.DiskOptions{Dir: t.TempDir(), Size: 64 * mib})
		for i, length := range []int{1, teleplay.PartSize, teleplay.PartSize + 1, mib - 1, mib} {
			ch := testChunk(id(7, i), length)
			if d.Has(ch.ID) || canRead(t, d, ch) {
				t.Fatalf("chunk %v is on the disk before Put", ch.ID)
			}
			d.Put(ch)
			synctest.Wait()
			if !d.Has(ch.ID) || !canRead(t, d, ch) {
				t.Errorf("a chunk of %d bytes cannot be read after Put", length)
			}
		}
		if s := d.Stats(); s.Chunks != 5 || s.Written != 5 || s.Read != 5 || s.Dropped+s.Damaged+s.Evicted != 0 {
			t.Errorf("each of 5 chunks must have been written and read once, and none dropped, damaged or evicted; statistics: %+v", s)
		}
	})
}

// TestDiskReadStartsAtTheWantedByte: Read first returns the part with the wanted byte, and skips
// pieces of the chunk that the Sink does not need.
func TestDiskReadStartsAtTheWantedByte(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := openDisk(t, cache.DiskOptions{Dir: t.TempDir(), Size: 64 * mib})
		ch := testChunk(id(7, 0), mib-5)
		d.Put(ch)
		synctest.Wait()
		for part := range teleplay.PartsPerChunk {
			s := newSink(t, ch)
			if err := d.Read(t.Context(), ch.ID, len(ch.Bytes), part*teleplay.PartSize+7, s); err != nil || s.missing != 0 {
				t.Fatalf(
					"a read that starts at part %d returned the error %v; the parts that Read did not return are %x, want none (hexadecimal, one bit for each part)",
					part, err, s.missing)
			}
			if s.runs[0][0] != part || s.runs[0][1]-s.runs[0][0] > 16 {
				t.Errorf(
					"a read that starts at part %d must first return this part and at most 15 that follow, but it first returned the parts from and up to %v",
					part, s.runs[0])
			}
		}
		s := newSink(t, ch)
		s.missing = 1 << 40
		if err := d.Read(t.Context(), ch.ID, len(ch.Bytes), 0, s); err != nil || s.missing != 0 || len(s.runs) != 1 {
			t.Errorf(
				"Read for a Sink that lacks only part 40 must call Put once, with parts that include part 40; Read returned the error %v and called Put with these runs of parts: %v",
				err, s.runs)
		}
	})
}

func TestOpenDiskInAnUnusableDirectory(t *testing.T) {
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, []byte("somebody's"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, dir := range []string{"", file, filepath.Join(file, "below"), "/proc/self"} {
		if _, err := cache.OpenDisk(cache.DiskOptions{Dir: dir}); err == nil {
			t.Errorf("OpenDisk accepts the unusable directory %q", dir)
		}
	}
	if b, err := os.ReadFile(file); err != nil || string(b) != "somebody's" {
		t.Errorf("OpenDisk changed an existing file; it now contains %q, error %v", b, err)
	}
}

func TestDiskAfterClose(t *testing.T) {
	d := openDisk(t, cache.DiskOptions{Dir: t.TempDir(), Size: 64 * mib})
	ch := testChunk(id(7, 0), mib)
	d.Put(ch)
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
	if s := d.Stats(); s.Written != 1 {
		t.Errorf("Close did not write a queued chunk: %+v", s)
	}
	if err := d.Read(t.Context(), ch.ID, mib, 0, newSink(t, ch)); !errors.Is(err, teleplay.ErrUnavailable) {
		t.Errorf("a read after Close returned %v, want ErrUnavailable", err)
	}
	d.Put(testChunk(id(7, 1), mib))
	if s := d.Stats(); s.Dropped != 1 {
		t.Errorf("a Put after Close must drop its chunk: %+v", s)
	}
}

// TestDiskDropsChunksWithoutSums: Put does not write a chunk to the disk if the chunk has no
// checksums. If the disk cache calculated them itself, wrong bytes would look correct.
func TestDiskDropsChunksWithoutSums(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := openDisk(t, cache.DiskOptions{Dir: t.TempDir(), Size: 64 * mib})
		ch := testChunk(id(7, 0), mib)
		d.Put(&teleplay.Chunk{ID: ch.ID, Bytes: ch.Bytes})
		d.Put(&teleplay.Chunk{ID: ch.ID, Bytes: ch.Bytes, Sums: ch.Sums[8:]})
		synctest.Wait()
		if s := d.Stats(); s.Written != 0 || s.Dropped != 2 || d.Has(ch.ID) {
			t.Errorf("two chunks without all their checksums must be dropped and not written; statistics: %+v", s)
		}
	})
}
