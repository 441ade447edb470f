//go:build linux

package node_test

import (
	"bytes"
	"io"
	"os"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// fileClient is a node.FileSender that collects what it gets.
type fileClient struct {
	bytes.Buffer
	fromFiles int64
	fault     error // if it is not nil, the next SendFile sends 1000 bytes and returns it
}

func (c *fileClient) Resume(b []byte) (int, error) { return c.Write(b) }

func (c *fileClient) SendFile(f *os.File, offset, n int) (int, error) {
	fault := c.fault
	if c.fault = nil; fault != nil {
		n = 1000
	}
	sent, err := io.Copy(c, io.NewSectionReader(f, int64(offset), int64(n)))
	c.fromFiles += sent
	if err != nil {
		return int(sent), err
	}
	return int(sent), fault
}

// send checks that a Reader that prefers files sends a range to the client, and returns how many bytes came from files.
func (c *fileClient) send(t *testing.T, e *node.Engine, f teleplay.File, span teleplay.Range) int64 {
	t.Helper()
	r := e.Open(f, span)
	defer r.Close()
	r.PreferFiles()
	if err := r.Ready(t.Context()); err != nil {
		t.Fatal(err)
	}
	if n, err := r.WriteTo(c); err != nil || n != span.Length || !bytes.Equal(c.Bytes(), slice(f.Message, span.Start, span.Length)) {
		t.Fatalf("the client got wrong bytes, or %d instead of %d (error: %v)", n, span.Length, err)
	}
	synctest.Wait()
	return c.fromFiles
}

// withFilmOnDisk calls use with a new engine whose disk cache has a film of 5 chunks. prepare may change their files before.
func withFilmOnDisk(t *testing.T, prepare func(files []string), use func(*testing.T, *node.Engine, *cache.Disk, *source, teleplay.File)) {
	t.Helper()
	dir, f := t.TempDir(), file(4*mib+777)
	runWithDisk(t, dir, new(source), func(e *node.Engine, _ *cache.Disk) { check(t, e, f, whole(f)) })
	if prepare != nil {
		prepare(chunkFiles(t, dir, 5))
	}
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		runWithDisk(t, dir, s, func(e *node.Engine, d *cache.Disk) { use(t, e, d, s, f) })
	})
}

func TestChunksOnDiskAreSentFromTheirFiles(t *testing.T) {
	withFilmOnDisk(t, nil, func(t *testing.T, e *node.Engine, d *cache.Disk, _ *source, f teleplay.File) {
		var total int64
		for _, span := range []teleplay.Range{whole(f), {Start: mib - 1, Length: 2}, {Start: 5, Length: 2 * mib}, {Start: 4 * mib, Length: 777}} {
			if n := new(fileClient).send(t, e, f, span); n != span.Length {
				t.Errorf("only %d bytes of %+v came from files", n, span)
			}
			total += span.Length
		}
		if s := e.Stats(); s.Loaded != 11 || s.SentFromCache != total || d.Stats().Read != 11 || d.Stats().Checked != 5 {
			t.Errorf("want 11 chunks and %d bytes from the disk after 5 checks, got %+v and %+v", total, s, d.Stats())
		}
	})
}

func TestFilesAreCheckedAhead(t *testing.T) {
	withFilmOnDisk(t, nil, func(t *testing.T, e *node.Engine, d *cache.Disk, _ *source, f teleplay.File) {
		r := e.Open(f, whole(f))
		defer r.Close()
		r.PreferFiles()
		if _, err := r.WriteTo(&fileClient{fault: io.ErrClosedPipe}); err != io.ErrClosedPipe {
			t.Fatalf("WriteTo returned %v, want the client's error", err)
		}
		if synctest.Wait(); d.Stats().Checked != 3 || d.Stats().Read != 1 {
			t.Errorf("after the first bytes, want 3 checked files and 1 chunk that was read: %+v", d.Stats())
		}
	})
}

func TestDamagedFilesAreNotSent(t *testing.T) {
	damage := func(files []string) {
		for _, name := range files[:2] {
			b, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			b[100]++
			if err := os.WriteFile(name, b, 0o600); err != nil {
				t.Fatal(err)
			}
		}
	}
	withFilmOnDisk(t, damage, func(t *testing.T, e *node.Engine, d *cache.Disk, s *source, f teleplay.File) {
		new(fileClient).send(t, e, f, whole(f))
		s.checkFetchedOnce(t, 2)
		if s := d.Stats(); s.Damaged != 2 || s.Chunks != 5 {
			t.Errorf("two damaged files must be replaced: %+v", s)
		}
	})
}

func TestSendingContinuesAfterAFileHasStopped(t *testing.T) {
	for fault, fromMemory := range map[error]int64{node.ErrPaused: 4 << 10, node.ErrFileNotSent: mib - 1000} {
		withFilmOnDisk(t, nil, func(t *testing.T, e *node.Engine, _ *cache.Disk, _ *source, f teleplay.File) {
			if n := (&fileClient{fault: fault}).send(t, e, f, whole(f)); n != f.Size-fromMemory {
				t.Errorf("after %q, %d bytes came from memory, want %d", fault, f.Size-n, fromMemory)
			}
		})
	}
}

func TestChunksInMemoryDoNotWaitForTheDisk(t *testing.T) {
	withFilmOnDisk(t, nil, func(t *testing.T, e *node.Engine, d *cache.Disk, _ *source, f teleplay.File) {
		check(t, e, f, whole(f))
		synctest.Wait() // until the chunks are cached
		for i, want := range []struct{ fromFiles, checks int64 }{{0, 0}, {0, 3}, {3 * mib, 3}} {
			if n := new(fileClient).send(t, e, f, teleplay.Range{Length: 3 * mib}); n != want.fromFiles ||
				d.Stats().Checked != want.checks || d.Stats().Read != 5 {
				t.Errorf("read %d: %d bytes came from files, want %+v and no further chunk from the disk: %+v", 1+i, n, want, d.Stats())
			}
		}
	})
}

func TestReaderThatPrefersFilesWorksWithoutAFileSender(t *testing.T) {
	for _, read := range []func(io.Reader) io.Reader{func(r io.Reader) io.Reader { return r }, func(r io.Reader) io.Reader { return struct{ io.Reader }{r} }} {
		withFilmOnDisk(t, nil, func(t *testing.T, e *node.Engine, _ *cache.Disk, _ *source, f teleplay.File) {
			r := e.Open(f, whole(f))
			defer r.Close()
			r.PreferFiles()
			var got bytes.Buffer
			if err := r.Ready(t.Context()); err != nil {
				t.Fatal(err)
			}
			if _, err := io.Copy(&got, read(r)); err != nil || !bytes.Equal(got.Bytes(), slice(f.Message, 0, f.Size)) {
				t.Errorf("the client got wrong bytes (error: %v)", err)
			}
		})
	}
}
