package operation_test

import (
	"bytes"
	"io"
	"net/http"
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestRestartServesFromDisk checks that a node that was killed plays a film from its disk cache,
// without a download from Telegram.
func TestRestartServesFromDisk(t *testing.T) {
	t.Parallel()
	const seed, size, chunks = 5, 9<<20 + 77, 10
	f := proctest.NewFixture(t)
	id := f.SendSynthetic(seed, size, 0)
	want, err := io.ReadAll(&proctest.SyntheticReader{Seed: seed, End: size})
	if err != nil {
		t.Fatal(err)
	}
	play := func() {
		t.Helper()
		var got bytes.Buffer
		if status, _, err := f.Get(id, "", &got); status != http.StatusOK || err != nil || !bytes.Equal(got.Bytes(), want) {
			t.Fatalf("the film returned HTTP status %d, the error %v and %d bytes, or wrong bytes", status, err, got.Len())
		}
	}
	f.Node.Kill()
	f.Start("CACHE_DISK_SIZE=1GiB")
	play()
	wait.Until(t, "all chunks of the film are in the disk cache", func() bool {
		files, err := filepath.Glob(filepath.Join(f.Data, "cache", "*", "??", "????????????????"))
		return err == nil && len(files) == chunks
	})
	before := len(f.Fetched(t.Context()))
	f.Node.Kill()
	f.Start("CACHE_DISK_SIZE=1GiB")
	play()
	if n := len(f.Fetched(t.Context())) - before; before == 0 || n != 0 {
		t.Errorf("%d download requests before the restart, %d after it, want 0", before, n)
	}
}

// TestStreamContinuesDuringShutdown checks that a node that gets SIGTERM plays a film to its end, and then ends. The film
// is small, because the node has only five real seconds for it. TestStoppingNodeDownloadsTheRestOfAFilm has a larger one.
func TestStreamContinuesDuringShutdown(t *testing.T) {
	f := proctest.NewFixture(t)
	const seed, size = 3, 4_000_000
	f.StopDuringStream(f.SendSynthetic(seed, size, 0), seed, size)()
}
