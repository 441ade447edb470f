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
	"sync"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestStreamedBytes downloads files of many sizes, from two data centres of the fake Telegram, and
// checks their bytes.
func TestStreamedBytes(t *testing.T) {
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
