package cache_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// copySink is a Sink that always wants all parts of a chunk and copies them.
type copySink struct{ b [mib]byte }

func (v *copySink) Missing() uint64        { return 1<<64 - 1 }
func (v *copySink) Put(part int, b []byte) { copy(v.b[part*teleplay.PartSize:], b) }

// diskWithChunks returns a disk cache with the first n chunks of film 7, each 1 MiB long.
func diskWithChunks(b testing.TB, n int) *cache.Disk {
	o := cache.DiskOptions{Dir: b.TempDir(), Size: 512 * mib}
	d := openDisk(b, o)
	for i := range n {
		d.Put(testChunk(id(7, i), mib))
	}
	if err := d.Close(); err != nil {
		b.Fatal(err)
	}
	return openDisk(b, o)
}

func BenchmarkDiskHas(b *testing.B) {
	d := diskWithChunks(b, 32)
	b.ReportAllocs()
	for i := 0; b.Loop(); i++ {
		d.Has(id(7, i%64))
	}
}

// BenchmarkDiskRead reads chunk files that are in the operating system's page cache. So it measures
// the checksums and the copying, not the disk.
func BenchmarkDiskRead(b *testing.B) {
	d := diskWithChunks(b, 32)
	s := new(copySink)
	b.SetBytes(mib)
	b.ReportAllocs()
	for i := 0; b.Loop(); i++ {
		if err := d.Read(b.Context(), id(7, i%32), mib, 0, s); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkDiskFirstByte measures how long a disk read takes if the Sink needs only the first piece
// that it gets.
func BenchmarkDiskFirstByte(b *testing.B) {
	d := diskWithChunks(b, 32)
	b.ReportAllocs()
	for i := 0; b.Loop(); i++ {
		first := &firstPartSink{got: make(chan struct{})}
		if err := d.Read(b.Context(), id(7, i%32), mib, i%64*teleplay.PartSize, first); err != nil {
			b.Fatal(err)
		}
	}
}

// firstPartSink is a Sink that wants no more parts of a chunk after the first Put.
type firstPartSink struct {
	got chan struct{}
}

func (s *firstPartSink) Missing() uint64 {
	select {
	case <-s.got:
		return 0
	default:
		return 1<<64 - 1
	}
}

func (s *firstPartSink) Put(int, []byte) { close(s.got) }

// BenchmarkDiskPut measures how long Put delays its caller. The disk is slower than the calls, so
// the disk cache drops most chunks.
func BenchmarkDiskPut(b *testing.B) {
	d := diskWithChunks(b, 0)
	ch := testChunk(id(7, 0), mib)
	b.ReportAllocs()
	for i := 0; b.Loop(); i++ {
		d.Put(&teleplay.Chunk{ID: id(8+i>>12, i&0xfff), Bytes: ch.Bytes, Sums: ch.Sums})
	}
}

// BenchmarkDiskWrite measures how long it takes to open a disk cache, write 32 chunks and close it.
func BenchmarkDiskWrite(b *testing.B) {
	o := cache.DiskOptions{Dir: b.TempDir(), Size: 64 * mib, Free: 1}
	ch := testChunk(id(7, 0), mib)
	b.SetBytes(32 * mib)
	b.ReportAllocs()
	for film := 1; b.Loop(); film++ {
		d, err := cache.OpenDisk(o)
		if err != nil {
			b.Fatal(err)
		}
		for i := range 32 {
			d.Put(&teleplay.Chunk{ID: id(film, i), Bytes: ch.Bytes, Sums: ch.Sums})
		}
		if err := d.Close(); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkDiskOpen measures how long it takes to open and close a disk cache with 30,000 chunks.
func BenchmarkDiskOpen(b *testing.B) {
	o := cache.DiskOptions{Dir: b.TempDir(), Size: 64 << 30}
	for i := range 30_000 {
		file := cache.ChunkFile(o.Dir, id(7+i>>12, i&0xfff))
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, nil, 0o600)); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportAllocs()
	for b.Loop() {
		d, err := cache.OpenDisk(o)
		if err != nil || d.Stats().Chunks != 30_000 {
			b.Fatalf("OpenDisk returned error %v and a cache with the statistics %+v, want 30,000 chunks", err, d.Stats())
		}
		if err := d.Close(); err != nil {
			b.Fatal(err)
		}
	}
}
