package main

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"hash"
	"io"
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
	"testing"

	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// fixture is a fake Telegram, a node that uses it, and a user who is logged in to the node.
type fixture struct {
	t      *testing.T
	tg     *telegramProcess
	node   *process
	url    string
	data   string // data directory of the node
	port   int
	seed   string // address of the fixture's node, which other nodes get in CLUSTER_SEEDS to join it
	before string // shell commands that run before the node starts
	secret string // JWT_SECRET of the node; "" = testSecret
	demoClient
}

const testSecret = "0123456789abcdef0123456789abcdef"

func newFixture(t *testing.T, telegramArgs ...string) *fixture {
	t.Helper()
	return newFixtureUnder(t, ":", nil, telegramArgs...)
}

// newFixtureUnder does what newFixture does. Before the node starts, it also runs the shell
// commands in the parameter before. The node gets the additional settings in the parameter
// settings.
func newFixtureUnder(t *testing.T, before string, settings []string, telegramArgs ...string) *fixture {
	t.Helper()
	f := &fixture{t: t, tg: startTelegram(t, telegramArgs...), data: t.TempDir(), port: freeport.For(t), before: before}
	if err := storeAuthKeys(t.Context(), f.tg.control, f.tg.fakeReady, f.data, testSecret); err != nil {
		t.Fatal(err)
	}
	f.startAndLogIn(settings...)
	return f
}

// startAndLogIn starts the node for the first time and logs in the user.
func (f *fixture) startAndLogIn(settings ...string) {
	f.t.Helper()
	f.start(settings...)
	f.url = fmt.Sprintf("http://127.0.0.1:%d", f.port)
	f.demoClient = demoClient{control: f.tg.control, node: f.url, user: f.tg.Users[0].ID, bot: f.tg.Bots[0].ID}
	if err := f.login(f.t.Context()); err != nil {
		f.t.Fatal(err)
	}
}

// start starts the node with additional settings. It can also start the node again after it was
// killed.
func (f *fixture) start(settings ...string) {
	f.t.Helper()
	f.node = startProcessUnder(f.t, f.before, append(f.tg.nodeSettings(f.data, f.port), settings...), "serve", "--no-limits")
	waitNode(f.t, f.node, f.port)
}

// sendSynthetic sends a file to the bot and returns the file's id in the library. The content of
// the file is computed from seed. dc is the file's data centre; 0 = the fake Telegram chooses it.
func (f *fixture) sendSynthetic(seed uint32, size int64, dc int) string {
	f.t.Helper()
	media := map[string]any{
		"kind": "document", "file_name": fmt.Sprintf("%d.bin", seed), "mime_type": "application/octet-stream",
		"source": map[string]any{"seed": seed, "size": size},
	}
	if dc != 0 {
		media["dc"] = dc
	}
	id, err := f.sendFile(f.t.Context(), map[string]any{"media": media})
	if err != nil {
		f.t.Fatal(err)
	}
	return id
}

// get downloads a file, or a range of it, and writes the bytes to w.
func (f *fixture) get(id, byteRange string, w io.Writer) (status int, header http.Header, err error) {
	req, err := http.NewRequestWithContext(f.t.Context(), http.MethodGet, f.url+"/api/stream/"+id, nil)
	if err != nil {
		return 0, nil, err
	}
	req.Header.Set("Authorization", "Bearer "+f.token)
	if byteRange != "" {
		req.Header.Set("Range", byteRange)
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return 0, nil, err
	}
	defer resp.Body.Close()
	_, err = io.Copy(w, resp.Body)
	return resp.StatusCode, resp.Header, err
}

// syntheticByte returns the byte at offset of the synthetic file that is computed from seed. It
// follows the formula in the README of the fake Telegram and does not use the fake's own code.
func syntheticByte(seed uint32, offset int64) byte {
	k := scramble(seed+0x9E3779B9) | 1
	return byte(scramble(uint32(offset/4+1)*k) >> (8 * (offset % 4)))
}

func scramble(x uint32) uint32 {
	x = (x ^ x>>16) * 0x7FEB352D
	x = (x ^ x>>15) * 0x846CA68B
	return x ^ x>>16
}

// syntheticReader reads the synthetic file that is computed from seed. The first byte that it
// returns is at the offset at, and the last one is just before the offset end.
type syntheticReader struct {
	seed    uint32
	at, end int64
}

func (r *syntheticReader) Read(p []byte) (int, error) {
	if r.at >= r.end {
		return 0, io.EOF
	}
	n := int(min(int64(len(p)), r.end-r.at))
	i := 0
	k := scramble(r.seed+0x9E3779B9) | 1
	for ; i+4 <= n && (r.at+int64(i))%4 == 0; i += 4 {
		binary.LittleEndian.PutUint32(p[i:], scramble(uint32((r.at+int64(i))/4+1)*k))
	}
	if i == 0 {
		for ; i < n && (i == 0 || (r.at+int64(i))%4 != 0); i++ {
			p[i] = syntheticByte(r.seed, r.at+int64(i))
		}
	}
	r.at += int64(i)
	return i, nil
}

func sha256Of(r io.Reader) (f hash.Hash) {
	f = sha256.New()
	io.Copy(f, r)
	return f
}

// TestStreamedBytes downloads files of many sizes, from two data centres of the fake Telegram, and
// checks their bytes.
func TestStreamedBytes(t *testing.T) {
	f := newFixture(t)
	sizes := []int64{0, 1, 1<<20 - 1, 1 << 20, 1<<20 + 1, 20_000_000, 4<<30 - 1}
	if !needs.LongVariant() {
		sizes = sizes[:len(sizes)-1] // download the largest file only in a soak test; TestRangesOfTheLargestFile always reads parts of such a file
	}
	for i, size := range sizes {
		seed := uint32(100 + i)
		id := f.sendSynthetic(seed, size, []int{2, 4}[i%2])
		got := sha256.New()
		status, header, err := f.get(id, "", got)
		if err != nil || status != http.StatusOK {
			t.Fatalf("a file of %d bytes returned HTTP status %d and the error %v", size, status, err)
		}
		if l := header.Get("Content-Length"); l != fmt.Sprint(size) {
			t.Errorf("a file of %d bytes has the Content-Length %s", size, l)
		}
		if want := sha256Of(&syntheticReader{seed: seed, end: size}); !bytes.Equal(got.Sum(nil), want.Sum(nil)) {
			t.Errorf("a file of %d bytes was streamed with wrong bytes", size)
		}
	}
}

// TestRangesOfTheLargestFile downloads 200 ranges of a file of 4 GiB − 1 byte and checks their
// bytes.
func TestRangesOfTheLargestFile(t *testing.T) {
	t.Parallel()
	const size, seed = 4<<30 - 1, 42
	f := newFixture(t)
	id := f.sendSynthetic(seed, size, 4)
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
		status, header, err := f.get(id, fmt.Sprintf("bytes=%d-%d", start, last), &got)
		if err != nil || status != http.StatusPartialContent {
			t.Fatalf("the range %d-%d returned HTTP status %d and the error %v", start, last, status, err)
		}
		if want := fmt.Sprintf("bytes %d-%d/%d", start, last, int64(size)); header.Get("Content-Range") != want {
			t.Fatalf("the response has the Content-Range %q, want %q", header.Get("Content-Range"), want)
		}
		want, _ := io.ReadAll(&syntheticReader{seed: seed, at: start, end: last + 1})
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
	f := newFixtureUnder(t, ":", []string{"PRIVATE_BIND=" + private})
	id := f.sendSynthetic(seed, size, 0)
	want := sha256Of(&syntheticReader{seed: seed, end: size}).Sum(nil)
	var all sync.WaitGroup
	for range readers {
		all.Go(func() {
			got := sha256.New()
			if status, _, err := f.get(id, "", got); err != nil || status != http.StatusOK || !bytes.Equal(got.Sum(nil), want) {
				t.Errorf("a client got HTTP status %d and the error %v, or wrong bytes", status, err)
			}
		})
	}
	all.Wait()
	ranges := f.fetched(t.Context())
	slices.SortFunc(ranges, func(a, b fetchedRange) int { return cmp.Compare(a.Limit, b.Limit) }) // a second request may repeat two halves
	repeated := 0
	for i, r := range ranges {
		if slices.ContainsFunc(ranges[:i], func(other fetchedRange) bool {
			return r.Offset < other.Offset+other.Limit && other.Offset < r.Offset+r.Limit
		}) {
			repeated++
		}
	}
	hedges, _ := metricAt(http.DefaultClient, private, "teleplay_telegram_hedges_total")
	late, ok := metricAt(http.DefaultClient, private, "teleplay_telegram_late_total")
	if !ok || len(ranges) < size>>20 || repeated > int(hedges+late) {
		t.Errorf("%d of %d download requests repeat others, but only %v responses were late", repeated, len(ranges), hedges+late)
	}
}

type fetchedRange struct {
	Document string `json:"document_id"`
	Offset   int64  `json:"offset"`
	Limit    int64  `json:"limit"`
}

// fetched returns the ranges of files that the bots have downloaded from the fake Telegram.
func (f *fixture) fetched(ctx context.Context) (list []fetchedRange) {
	f.t.Helper()
	after := int64(0)
	for {
		var out struct {
			Calls []struct {
				Seq    int64        `json:"seq"`
				Result string       `json:"result"`
				Args   fetchedRange `json:"args"`
			} `json:"calls"`
		}
		if err := f.tg.control.do(ctx, http.MethodGet, fmt.Sprintf("/calls?method=upload.getFile&after=%d", after), nil, &out); err != nil {
			f.t.Fatal(err)
		}
		if len(out.Calls) == 0 {
			return list
		}
		for _, c := range out.Calls {
			after = c.Seq
			if c.Result == "ok" {
				list = append(list, c.Args)
			}
		}
	}
}
