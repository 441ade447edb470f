package main

import (
	"bytes"
	"crypto/sha256"
	"io"
	"net/http"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestRestartServesFromDisk checks that a node that was killed plays a film from its disk cache,
// without a download from Telegram.
func TestRestartServesFromDisk(t *testing.T) {
	t.Parallel()
	const seed, size, chunks = 5, 9<<20 + 77, 10
	f := newFixture(t)
	id := f.sendSynthetic(seed, size, 0)
	want, err := io.ReadAll(&syntheticReader{seed: seed, end: size})
	if err != nil {
		t.Fatal(err)
	}
	play := func() {
		t.Helper()
		var got bytes.Buffer
		if status, _, err := f.get(id, "", &got); status != http.StatusOK || err != nil || !bytes.Equal(got.Bytes(), want) {
			t.Fatalf("the film returned HTTP status %d, the error %v and %d bytes, or wrong bytes", status, err, got.Len())
		}
	}
	f.node.kill()
	f.start("CACHE_DISK_SIZE=1GiB")
	play()
	wait.Until(t, "all chunks of the film are in the disk cache", func() bool {
		files, err := filepath.Glob(filepath.Join(f.data, "cache", "*", "??", "????????????????"))
		return err == nil && len(files) == chunks
	})
	before := len(f.fetched(t.Context()))
	f.node.kill()
	f.start("CACHE_DISK_SIZE=1GiB")
	play()
	if n := len(f.fetched(t.Context())) - before; before == 0 || n != 0 {
		t.Errorf("%d download requests before the restart, %d after it, want 0", before, n)
	}
}

// stopDuringStream starts to play a film and sends SIGTERM to the node. The returned function plays
// the film to its end and checks that the node then ends.
func (f *fixture) stopDuringStream(id string, seed uint32, size int64) (rest func()) {
	f.t.Helper()
	return f.endDuringStream(id, seed, size, func() error { return f.node.cmd.Process.Signal(syscall.SIGTERM) })
}

// endDuringStream does what stopDuringStream does, but stops the node by a call of the function
// tell instead of SIGTERM.
func (f *fixture) endDuringStream(id string, seed uint32, size int64, tell func() error) (rest func()) {
	f.t.Helper()
	film, err := f.startStream(id, 0)
	if err != nil {
		f.t.Fatal(err)
	}
	want := &syntheticReader{seed: seed, end: size}
	read := func(n int64) {
		f.t.Helper()
		a, b := sha256.New(), sha256.New()
		if m, err := io.CopyN(a, film, n); err != nil {
			f.t.Fatalf("the film stopped with the error %v after %d more bytes", err, m)
		}
		if _, err := io.CopyN(b, want, n); err != nil || !bytes.Equal(a.Sum(nil), b.Sum(nil)) {
			f.t.Errorf("the film has wrong bytes, or the test cannot compute the right ones: %v", err)
		}
	}
	read(1_000_000)
	if err := tell(); err != nil {
		f.t.Fatal(err)
	}
	return func() {
		read(size - 1_000_000)
		if code := f.node.waitExit(); code != 0 {
			f.t.Errorf("the node that was asked to stop ended with exit code %d", code)
		}
	}
}

// TestStreamContinuesDuringShutdown checks that a node that was asked to stop plays a film to its
// end, including the part that it has not downloaded yet.
func TestStreamContinuesDuringShutdown(t *testing.T) {
	f := newFixture(t)
	const seed, size = 3, 40_000_000
	f.stopDuringStream(f.sendSynthetic(seed, size, 0), seed, size)()
}
