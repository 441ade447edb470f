package apps_test

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestStreamedBytes downloads files of many sizes, from two data centres of the fake Telegram, and
// checks their bytes.
func TestStreamedBytes(t *testing.T) {
	t.Parallel()
	f := proctest.NewFixture(t)
	sizes := []int64{0, 1, 1<<20 - 1, 1 << 20, 1<<20 + 1, 20_000_000, 4<<30 - 1}
	if !needs.LongVariant() {
		sizes = sizes[:len(sizes)-1] // download the largest file only in a soak test; TestRangesOfTheLargestFile always reads parts of such a file
	}
	for i, size := range sizes {
		seed := uint32(100 + i)
		id := f.SendSynthetic(seed, size, []int{2, 4}[i%2])
		got := sha256.New()
		status, header, err := f.Get(id, "", got)
		if err != nil || status != http.StatusOK {
			t.Fatalf("a file of %d bytes returned HTTP status %d and the error %v", size, status, err)
		}
		if l := header.Get("Content-Length"); l != fmt.Sprint(size) {
			t.Errorf("a file of %d bytes has the Content-Length %s", size, l)
		}
		if want := proctest.SHA256Of(&proctest.SyntheticReader{Seed: seed, End: size}); !bytes.Equal(got.Sum(nil), want.Sum(nil)) {
			t.Errorf("a file of %d bytes was streamed with wrong bytes", size)
		}
	}
}

// TestRangesOfTheLargestFile downloads 200 ranges of a file of 4 GiB − 1 byte and checks their
// bytes.
func TestRangesOfTheLargestFile(t *testing.T) {
	t.Parallel()
	const size, seed = 4<<30 - 1, 42
	f := proctest.NewFixture(t)
	id := f.SendSynthetic(seed, size, 4)
	random := rand.New(rand.NewPCG(1, 2))
	edges := []int64{0, 1<<31 - 1, 1 << 31, 1<<20 - 1, size - 1, size - 1<<20}
	for i := range 200 {
		start, length := random.Int64N(size), 1+random.Int64N(64<<10)
		if i%20 == 0 {
			length = 1 + random.Int64N(3<<20)
		}
		if i < len(edges) {
			start = edges[i]
		}
		last := min(start+length, size) - 1
		var got bytes.Buffer
		status, header, err := f.Get(id, fmt.Sprintf("bytes=%d-%d", start, last), &got)
		if err != nil || status != http.StatusPartialContent {
			t.Fatalf("the range %d-%d returned HTTP status %d and the error %v", start, last, status, err)
		}
		if want := fmt.Sprintf("bytes %d-%d/%d", start, last, int64(size)); header.Get("Content-Range") != want {
			t.Fatalf("the response has the Content-Range %q, want %q", header.Get("Content-Range"), want)
		}
		want, _ := io.ReadAll(&proctest.SyntheticReader{Seed: seed, At: start, End: last + 1})
		if !bytes.Equal(got.Bytes(), want) {
			t.Fatalf("the range %d-%d has wrong bytes", start, last)
		}
	}
}

// TestEightReadersFetchOnce lets eight clients read one uncached file at the same time. Bytes may be
// downloaded twice only because a response was late, as happens on a busy machine. TestEightReadersOnTestClock allows none.
func TestEightReadersFetchOnce(t *testing.T) {
	const size, seed, readers = 20_000_000, 9, 8
	private := fmt.Sprint("127.0.0.1:", freeport.For(t))
	f := proctest.NewFixtureUnder(t, ":", []string{"PRIVATE_BIND=" + private})
	id := f.SendSynthetic(seed, size, 0)
	want := proctest.SHA256Of(&proctest.SyntheticReader{Seed: seed, End: size}).Sum(nil)
	var all sync.WaitGroup
	for range readers {
		all.Go(func() {
			got := sha256.New()
			if status, _, err := f.Get(id, "", got); err != nil || status != http.StatusOK || !bytes.Equal(got.Sum(nil), want) {
				t.Errorf("a client got HTTP status %d and the error %v, or wrong bytes", status, err)
			}
		})
	}
	all.Wait()
	ranges := f.Fetched(t.Context())
	slices.SortFunc(ranges, func(a, b proctest.FetchedRange) int { return cmp.Compare(a.Limit, b.Limit) }) // a second request may repeat two halves
	repeated := 0
	for i, r := range ranges {
		if slices.ContainsFunc(ranges[:i], func(other proctest.FetchedRange) bool {
			return r.Offset < other.Offset+other.Limit && other.Offset < r.Offset+r.Limit
		}) {
			repeated++
		}
	}
	hedges, _ := proctest.MetricAt(http.DefaultClient, private, "teleplay_telegram_hedges_total")
	late, ok := proctest.MetricAt(http.DefaultClient, private, "teleplay_telegram_late_total")
	if !ok || len(ranges) < size>>20 || repeated > int(hedges+late) {
		t.Errorf("%d of %d download requests repeat others, but only %v responses were late", repeated, len(ranges), hedges+late)
	}
}

// TestFloodOverHTTP checks the node's HTTP responses while Telegram rate-limits all bots.
func TestFloodOverHTTP(t *testing.T) {
	f := proctest.NewFixture(t, "--bots=3")
	cached, newFilm := f.SendSynthetic(1, 3<<20, 2), f.SendSynthetic(2, 3<<20, 2)
	if status, _, err := f.Get(cached, "", io.Discard); status != http.StatusOK || err != nil {
		t.Fatalf("before the rate limit, the film has the HTTP status %d and the error %v", status, err)
	}
	for _, b := range f.Telegram.Bots {
		fault := map[string]any{
			"method": "upload.getFile", "account": b.ID, "do": map[string]any{"error": map[string]any{"code": 420, "message": "FLOOD_WAIT_90"}},
			"count": 0, // all calls, because a bot asks for several parts at once
		}
		if err := f.Telegram.Control.Do(t.Context(), http.MethodPost, "/faults", fault, nil); err != nil {
			t.Fatal(err)
		}
	}
	var b bytes.Buffer
	// after the upload the node has already downloaded the beginning of the film, so this range begins after it
	status, header, err := f.Get(newFilm, "bytes=2097152-", &b)
	wait, _ := strconv.Atoi(header.Get("Retry-After"))
	if status != http.StatusServiceUnavailable || err != nil || wait < 80 || wait > 99 || !strings.Contains(b.String(), "upstream_busy") {
		t.Errorf("while all bots are rate-limited, a new film returned HTTP status %d, Retry-After %d, %.200q, %v", status, wait, b.String(), err)
	}
	b.Reset()
	want, _ := io.ReadAll(&proctest.SyntheticReader{Seed: 1, End: 3 << 20})
	if status, _, err = f.Get(cached, "", &b); status != http.StatusOK || err != nil || !bytes.Equal(b.Bytes(), want) {
		t.Errorf("while all bots are rate-limited, a cached film returned HTTP status %d, %d bytes, %v", status, b.Len(), err)
	}
}
