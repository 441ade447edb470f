package telegram_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

const mib = teleplay.ChunkSize

// hashFile downloads a synthetic file chunk by chunk. It returns the hash of the received bytes and
// the expected hash.
func hashFile(t *testing.T, p *telegram.Pool, message int32, seed uint32, size int64) (got, want string) {
	t.Helper()
	g, w := crc32.NewIEEE(), crc32.NewIEEE()
	for id := range (teleplay.Range{Length: size}).Chunks(message) {
		b, err := fetch(t.Context(), p, id, size, 0)
		if err != nil {
			t.Fatalf("fetching the chunk %v failed: %v", id, err)
		}
		g.Write(b)
		w.Write(syntheticBytes(seed, id.Offset(), id.Length(size)))
	}
	return fmt.Sprintf("%x", g.Sum(nil)), fmt.Sprintf("%x", w.Sum(nil))
}

// TestFilesOfAllSizes downloads small files completely, from both data centres. From files of about
// 2 and 4 GiB it downloads chunks at both ends and in between, because some of their offsets do not
// fit into a signed 32-bit number.
func TestFilesOfAllSizes(t *testing.T) {
	inBubble(t, fake.Options{Bots: 3}, func(t *testing.T, w *testTelegram) {
		p := w.runPool(2)
		for i, size := range []int64{0, 1, 16<<10 - 1, 16 << 10, mib - 1, mib, mib + 1, 5*mib + 70_000} {
			for dc := 2; dc <= 4; dc += 2 {
				seed := uint32(100*dc + i)
				m := syntheticFile(seed, size)
				m["dc"] = dc
				message := w.storeFiles(m)[0]
				if got, want := hashFile(t, p, message, seed, size); got != want {
					t.Errorf("file of %d bytes in DC %d has hash %s, want %s", size, dc, got, want)
				}
			}
		}
		r := rand.New(rand.NewPCG(1, 2))
		for i, size := range []int64{1<<31 - 1, 1 << 31, 1<<31 + 1, 1<<32 - 1} {
			seed := uint32(50 + i)
			message := w.storeFiles(syntheticFile(seed, size))[0]
			last := int((size - 1) / mib)
			for _, index := range []int{0, r.IntN(last), r.IntN(last), last - 1, last} {
				id := teleplay.ChunkID{Message: message, Index: uint16(index)}
				b, err := fetch(t.Context(), p, id, size, r.IntN(id.Length(size)))
				if err != nil || !bytes.Equal(b, syntheticBytes(seed, id.Offset(), id.Length(size))) {
					t.Errorf("chunk %d of a file of %d bytes is wrong: got %d bytes and error %v", index, size, len(b), err)
				}
			}
		}
		if n := w.totals(); n.Migrations != 0 || n.ReferenceErrors != 0 || n.Exchanges != 0 || n.Logins != 0 {
			t.Errorf("during downloads with valid auth keys and file references, the fake Telegram counted %+v, want only zeros", n)
		}
	})
}

// requestCounts returns, for each byte of a file, how often the fake Telegram has sent it in
// response to upload.getFile. The test may download only one file, because requestCounts does not
// distinguish files.
func (w *testTelegram) requestCounts(size int64) (counts []byte) {
	w.t.Helper()
	counts = make([]byte, size)
	for _, c := range w.calls("upload.getFile") {
		var args struct {
			Offset int64
			Limit  int64
		}
		if err := json.Unmarshal(c.Args, &args); err != nil {
			w.t.Fatalf("decoding the arguments of a logged upload.getFile call failed: %v in %s", err, c.Args)
		}
		if c.Result != "ok" {
			continue
		}
		for i := args.Offset; i < min(args.Offset+args.Limit, size); i++ {
			counts[i]++
		}
	}
	return counts
}

func TestEveryByteIsRequestedOnce(t *testing.T) {
	synctest.Test(t, everyByteIsRequestedOnce)
}

func everyByteIsRequestedOnce(t *testing.T) {
	const size, seed = 5*mib + 70_000, 3
	w := newMemoryTelegram(t, fake.Options{Bots: 4})
	p := w.runPool(3)
	message := w.storeFiles(syntheticFile(seed, size))[0]
	// Eight readers share chunks, as in package node: the first reader that wants a chunk fetches
	// it for all of them.
	type flight struct {
		done chan struct{} // this channel is closed when the chunk has been fetched; waiting for a mutex instead would stop the clock of the synctest bubble
		b    []byte
		err  error
	}
	var mu sync.Mutex
	flights := map[teleplay.ChunkID]*flight{}
	var all sync.WaitGroup
	for reader := range 8 {
		all.Go(func() {
			for id := range (teleplay.Range{Length: size}).Chunks(message) {
				mu.Lock()
				f, ok := flights[id]
				if !ok {
					f = &flight{done: make(chan struct{})}
					flights[id] = f
				}
				mu.Unlock()
				if !ok {
					f.b, f.err = fetch(t.Context(), p, id, size, (reader*300_000)%id.Length(size))
					close(f.done)
				}
				<-f.done
				if f.err != nil || !bytes.Equal(f.b, syntheticBytes(seed, id.Offset(), len(f.b))) {
					t.Errorf("fetching the chunk %v returned wrong bytes or the error %v", id, f.err)
				}
			}
		})
	}
	all.Wait()
	for i, n := range w.requestCounts(size) {
		if n != 1 {
			t.Fatalf("byte %d was requested %d times, want once", i, n)
		}
	}
	if n := len(w.calls("channels.getMessages")); n > 3 {
		t.Errorf("the 3 helper bots sent %d channels.getMessages requests for one storage message, want at most 3", n)
	}
}

func TestOnlyMissingPartsAreRequested(t *testing.T) {
	const size, seed = mib, 4
	w := newTestTelegram(t, fake.Options{Bots: 2})
	p := w.runPool(1)
	message := w.storeFiles(syntheticFile(seed, size))[0]
	f := newChunkSink(size)
	want := syntheticBytes(seed, 0, size)
	for _, part := range []int{1, 20, 21, 63} {
		f.Put(part, want[part*teleplay.PartSize:(part+1)*teleplay.PartSize])
	}
	f.first = -1
	id := teleplay.ChunkID{Message: message}
	if err := p.Fetch(t.Context(), teleplay.Want{ID: id, Size: size, From: 40*teleplay.PartSize + 5}, f); err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(f.bytes, want) {
		t.Error("the chunk has wrong bytes after Fetch has added its missing parts, want the bytes of the file")
	}
	if f.first < 40 || f.first > 48 {
		t.Errorf("part %d of the chunk arrived first, want part 40, for which the player waits, or one of the next 8", f.first)
	}
	counts := w.requestCounts(size)
	for part := range teleplay.PartsPerChunk {
		want := byte(1)
		if part == 1 || part == 20 || part == 21 || part == 63 {
			want = 0
		}
		if counts[part*teleplay.PartSize] != want {
			t.Errorf("part %d of the chunk was requested %d times, want %d", part, counts[part*teleplay.PartSize], want)
		}
	}
	calls := len(w.calls("upload.getFile"))
	if err := p.Fetch(t.Context(), teleplay.Want{ID: id, Size: size}, f); err != nil || len(w.calls("upload.getFile")) != calls {
		t.Errorf("fetching a complete chunk sent requests to Telegram or returned the error %v", err)
	}
}

func TestPhotoAndThumb(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 2})
	p := w.runPool(1)
	ids := w.storeFiles(
		jsonObject{"kind": "photo", "source": jsonObject{"seed": 9}, "width": 1280, "height": 720},
		jsonObject{"kind": "video", "source": jsonObject{"seed": 9, "size": 5000}, "thumb": jsonObject{"seed": 3}, "width": 640, "height": 360, "duration": 3},
		syntheticFile(1, 10),
	)
	for i, want := range []bool{true, true, false} {
		b, err := p.Thumb(t.Context(), ids[i])
		if err != nil {
			t.Fatal(err)
		}
		if got := bytes.HasPrefix(b, []byte{0xFF, 0xD8, 0xFF}); got != want || len(b) > 64<<10 {
			t.Errorf("thumbnail of message %d: is a JPEG: %v, with %d bytes; want a JPEG of at most 64 KiB: %v", ids[i], got, len(b), want)
		}
	}
	var page struct {
		Messages []struct {
			ID    int32
			Media struct {
				Document string `json:"document_id"`
				Size     int64
			}
		}
	}
	w.control("GET", fmt.Sprintf("/channels/%d/messages", w.info.Channels[0].ID), nil, &page)
	photo := page.Messages[0].Media
	b, err := fetch(t.Context(), p, teleplay.ChunkID{Message: ids[0]}, photo.Size, 0)
	if err != nil || !bytes.HasPrefix(b, []byte{0xFF, 0xD8, 0xFF}) || int64(len(b)) != photo.Size {
		t.Errorf("downloading a photo returned %d bytes, want a JPEG of %d bytes; error %v", len(b), photo.Size, err)
	}
}

// TestThumbErrors: Telegram refuses the request for a thumbnail, and the pool has only one bot. If
// the bot can get the thumbnail in another way, that takes one more request, or two if Telegram
// names the wrong data centre. Otherwise Thumb returns an error.
func TestThumbErrors(t *testing.T) {
	for name, c := range map[string]struct {
		path  string
		body  jsonObject
		calls int
		err   string
	}{
		"old reference": {"/references/expire", jsonObject{}, 2, ""},
		"elsewhere":     {"/faults", jsonObject{"method": "upload.getFile", "do": errorFault(303, "FILE_MIGRATE_2")}, 3, ""},
		"login missing": {"/sessions/revoke", jsonObject{"dc": 4, "error": "AUTH_KEY_UNREGISTERED"}, 2, ""},
		"flood":         {"/faults", jsonObject{"method": "upload.getFile", "do": errorFault(420, "FLOOD_WAIT_30")}, 1, "upstream_busy"},
		"no reference": {"/faults", jsonObject{"method": "upload.getFile", "count": 0, "do": errorFault(400, "FILE_REFERENCE_INVALID")},
			2, "upstream_timeout"},
		"always migrated": {"/faults", jsonObject{"method": "upload.getFile", "count": 0, "do": errorFault(303, "FILE_MIGRATE_2")}, 3, "upstream_timeout"},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(1, nil)
				film := w.storeFiles(jsonObject{"kind": "video", "source": jsonObject{"seed": 9, "size": 5000},
					"thumb": jsonObject{"seed": 3}, "width": 640, "height": 360, "duration": 3, "dc": 4})[0]
				want, err := p.Thumb(t.Context(), film)
				if err != nil || len(want) == 0 {
					t.Fatalf("fetching the thumbnail before the error returned %d bytes and error %v", len(want), err)
				}
				time.Sleep(time.Minute)
				w.control("POST", c.path, c.body, nil)
				got, err := p.Thumb(t.Context(), film)
				if (c.err == "" && (err != nil || !bytes.Equal(got, want))) || (c.err != "" && errorCode(err) != c.err) {
					t.Errorf("fetching the thumbnail after the error returned %d bytes and error %v", len(got), err)
				}
				if n := len(w.calls("upload.getFile")) - 1; n != c.calls {
					t.Errorf("%d upload.getFile requests were sent for the thumbnail after the error, want %d", n, c.calls)
				}
			})
		})
	}
}

// TestDescribe: Describe reads a storage message with one request. A download of the file does not
// read the message again.
func TestDescribe(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 2})
	p := w.runPool(1)
	film := w.storeFiles(jsonObject{
		"kind": "video", "source": jsonObject{"seed": 9, "size": 5000}, "thumb": jsonObject{"seed": 3}, "width": 640, "height": 360, "duration": 3, "dc": 2,
	})[0]
	m, sent, err := p.Describe(t.Context(), film)
	describesVideo := m.Width == 640 && m.Duration == 3 && m.Thumb
	if err != nil || m.Size != 5000 || m.DC != 2 || m.Document == 0 || !describesVideo || time.Since(sent).Abs() > time.Minute {
		t.Errorf("Describe returned the file %+v, sent at %v, and error %v", m, sent, err)
	}
	if got, want := hashFile(t, p, film, 9, 5000); got != want {
		t.Errorf("the downloaded file has hash %s, want %s", got, want)
	}
	if n := len(w.calls("channels.getMessages")); n != 1 {
		t.Errorf("the storage message was read %d times, want once", n)
	}
	if _, _, err := p.Describe(t.Context(), film+100); !errors.Is(err, teleplay.ErrNotFound) {
		t.Errorf("Describe returned error %v for a storage message that does not exist, want ErrNotFound", err)
	}
}

func TestFetchEndsWithContext(t *testing.T) {
	w := newTestTelegram(t, fake.Options{Bots: 2})
	p := telegram.NewPool(w.options(w.keys(2)), w.tokens(1, 2))
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := fetch(ctx, p, teleplay.ChunkID{Message: 1}, 10, 0); !errors.Is(err, context.Canceled) {
		t.Errorf("Fetch with a cancelled context returned error %v, want context.Canceled", err)
	}
	if p.Ready() {
		t.Error("a pool that is not running reports that it is ready, want that it is not")
	}
}

// TestLapse fetches 16 chunks and soon cancels each fetch for which HasRequested returns false, as
// a node does when the reader of a chunk has gone. After that the pool completes only the chunks of
// which it had already requested a part.
func TestLapse(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 2, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
		const chunks = 16
		p := w.connectedPool(1, withLanes(1))
		message := w.warmFilm(p)
		sinks := make([]*chunkSink, chunks)
		cancels := make([]context.CancelFunc, chunks)
		errs := make([]chan error, chunks)
		id := func(i int) teleplay.ChunkID { return teleplay.ChunkID{Message: message, Index: uint16(20 + i)} }
		for i := range chunks {
			ctx, end := context.WithCancel(t.Context())
			defer end()
			sinks[i], cancels[i], errs[i] = newChunkSink(mib), end, make(chan error, 1)
			go func() {
				errs[i] <- p.Fetch(ctx, teleplay.Want{ID: id(i), Size: mib, Urgency: teleplay.ReadAhead}, sinks[i])
			}()
			time.Sleep(time.Millisecond)
		}
		time.Sleep(100 * time.Millisecond)
		requested := 0
		for i := range chunks {
			if p.HasRequested(id(i), sinks[i]) {
				requested++
			} else {
				cancels[i]()
			}
		}
		if requested == 0 || requested > chunks/2 {
			t.Fatalf("HasRequested returned true for %d of %d chunks, want some but not more than half", requested, chunks)
		}
		for i := range chunks {
			err := <-errs[i]
			if whole := sinks[i].Missing() == 0; (i < requested && (err != nil || !whole)) || (i >= requested && !errors.Is(err, context.Canceled)) {
				t.Errorf("chunk %d, when %d chunks had been requested before the readers left: error %v, complete: %v", i, requested, err, whole)
			}
		}
		want := make([]byte, (20+chunks)*mib)
		copy(want[20*mib:], bytes.Repeat([]byte{1}, requested*mib))
		if got := w.requestCounts(int64(len(want))); !bytes.Equal(want[20*mib:], got[20*mib:]) {
			t.Errorf("%d chunks had been requested before the readers left, but Telegram has sent other bytes than exactly these chunks", requested)
		}
	})
}

// TestThumbRefusedDuringStream: Telegram sends a film, but refuses each file reference for the
// film's thumbnail. The bot fetches at most two new file references for the thumbnail.
func TestThumbRefusedDuringStream(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 2, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, nil)
		const chunks = 400
		film := w.storeFiles(jsonObject{"kind": "video", "source": jsonObject{"seed": 9, "size": chunks * mib},
			"thumb": jsonObject{"seed": 3}, "width": 640, "height": 360, "duration": 3})[0]
		// Telegram refuses each request for the thumbnail after 500 ms. In this time parts of the
		// film arrive with the same file reference, so the reference seems to work.
		refusal := errorFault(400, "FILE_ID_INVALID")
		refusal["delay"] = "500ms"
		w.addFault(jsonObject{"method": "upload.getFile", "offset": []int{0, 0}, "count": 0, "do": refusal})
		ctx, stop := context.WithCancel(t.Context())
		var stream sync.WaitGroup
		next := 1 // chunk 0 is left out, because the fake Telegram refuses all requests with offset 0
		stream.Go(func() {
			for ; next < chunks && ctx.Err() == nil; next++ {
				if err := readChunk(p, film, uint16(next), chunks*mib); err != nil {
					t.Errorf("fetching chunk %d of the film failed: %v", next, err)
				}
			}
		})
		time.Sleep(time.Second)
		before := time.Now()
		if _, err := p.Thumb(t.Context(), film); errorCode(err) != "upstream_timeout" {
			t.Errorf("Thumb returned error %v, want upstream_timeout", err)
		}
		stop()
		stream.Wait()
		if next == chunks {
			t.Error("the stream of the film ended before the request for the thumbnail, want that it lasts longer")
		}
		if n := len(w.callsSince("channels.getMessages", w.info.Bots[1].ID, before)); n > 2 {
			t.Errorf("the bot fetched %d new file references for the thumbnail, want at most 2", n)
		}
	})
}
