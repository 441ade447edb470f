package peer

import (
	"bytes"
	"net/url"
	"strings"
	"sync"
	"testing"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/cache/sum"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// FuzzParseQuery checks that the path and the query of a request for chunks are either refused or
// name chunks that a file can have. After encoding, they must be parsed to the same values again.
func FuzzParseQuery(f *testing.F) {
	f.Add("1000/3", "want=f&from=131072")
	f.Add("2147483647/1023", "want=8&size=1&peek=1")
	f.Add("-2147483647_65535/3", "want=1")
	f.Add("7_1/3", "want=1")
	f.Add("1/1024", "want=0")
	f.Add("-1/", "want=10&from=4194304&size=0")
	f.Fuzz(func(t *testing.T, path, query string) {
		var q fasthttp.Args
		q.Parse(query)
		a, ok := parseQuery([]byte(path), &q)
		if !ok {
			return
		}
		wantsChunks := a.wanted != 0 && a.wanted < 1<<extentChunks
		if !a.post.Valid() || !wantsChunks || a.size < 1 || a.size > teleplay.ChunkSize || a.from < 0 || a.extent >= maxExtents {
			t.Fatalf("path %s and query %s were parsed as the invalid query %+v", path, query, a)
		}
		if slot, from := a.start(); a.wanted>>slot&1 == 0 || from >= a.sizes()[slot] {
			t.Fatalf("query %+v starts at chunk %d, byte %d, which was not requested", a, slot, from)
		}
		u, err := url.Parse(string(a.append(nil)))
		if err != nil {
			t.Fatal(err)
		}
		q.Parse(u.RawQuery)
		if again, ok := parseQuery([]byte(strings.TrimPrefix(u.Path, chunksPath)), &q); !ok || again != a {
			t.Fatalf("the encoded query %+v was parsed as %+v", a, again)
		}
	})
}

// compareSink is a Sink that fails the test if it receives a part of the chunk with wrong bytes.
type compareSink struct {
	t    *testing.T
	want []byte
}

func (s compareSink) Missing() uint64 { return 0 }
func (s compareSink) Put(part int, b []byte) {
	if at := part * teleplay.PartSize; at+len(b) > len(s.want) || !bytes.Equal(b, s.want[at:at+len(b)]) {
		s.t.Fatalf("part %d has wrong bytes", part)
	}
}

// testChunk returns a chunk with two full parts and a short one.
func testChunk() *teleplay.Chunk {
	ch := &teleplay.Chunk{
		ID: teleplay.ChunkID{Message: 7, Index: 1}, Bytes: bytes.Repeat([]byte("film"), teleplay.PartSize/2+9), Sums: make([]byte, 3*sum.Size),
	}
	for i := range 3 {
		sum.Put(ch.Sums, ch.ID, i, ch.Bytes[i*teleplay.PartSize:min((i+1)*teleplay.PartSize, len(ch.Bytes))])
	}
	return ch
}

// encodeChunk returns the response body for a complete chunk. It begins with the part that has the
// number from.
func encodeChunk(ch *teleplay.Chunk, from int) []byte {
	a := &responseBody{firstSlot: 1}
	a.chunks[1] = responseChunk{wanted: true, chunk: ch, firstPart: from}
	var b bytes.Buffer
	if n, err := a.WriteTo(&b); err != nil || int(n) != b.Len() {
		panic(err)
	}
	return b.Bytes()
}

// FuzzFrames checks that no response of another node, whatever its bytes are, puts a wrong byte
// into a Sink, and that only a whole chunk counts as complete.
func FuzzFrames(f *testing.F) {
	ch := testChunk()
	right := encodeChunk(ch, 0)
	f.Add(right)
	f.Add(encodeChunk(ch, 2))
	f.Add(append(frame{kind: frameHeartbeat}.append(nil), right...))
	f.Add(append(frame{kind: frameError, slot: 1, length: errorSize + 4}.append(nil), 1, 0x94, 0, 0, 0, 9, 'h', 'e', 'r', 'e'))
	f.Add(bytes.Repeat([]byte{0xff}, 64))
	w := New(Options{})
	f.Fuzz(func(t *testing.T, b []byte) {
		a := &fetch{want: teleplay.Want{ID: ch.ID, Size: len(ch.Bytes)}, sink: compareSink{t, ch.Bytes}, done: make(chan error, 1)}
		r := &request{peer: &peer{wire: w}, key: extentKey{post: posts.Key{Number: 7}}, fetches: [extentChunks]*fetch{1: a}}
		r.startLateTimer()
		defer r.lateTimer.Stop()
		err := r.readFrames(new(receiveBuffer), r.query(), bytes.NewReader(b), false)
		select {
		case came := <-a.done:
			if came == nil && !bytes.Contains(b, ch.Bytes[teleplay.PartSize:]) {
				t.Fatal("a chunk counts as complete although its bytes did not arrive")
			}
		default:
			if err == nil {
				t.Fatal("the response ended without a result for the chunk")
			}
		}
		if len(b) == len(right) && bytes.Equal(b, right) && err != nil {
			t.Fatal(err)
		}
	})
}

// TestContentLength checks the Content-Length of a response with a complete chunk.
func TestContentLength(t *testing.T) {
	ch := testChunk()
	for from := range 3 {
		a := &responseBody{firstSlot: 1}
		a.chunks[1] = responseChunk{wanted: true, chunk: ch, firstPart: from}
		if length, ok := a.contentLength(); !ok || length != len(encodeChunk(ch, from)) {
			t.Errorf("the response that begins with part %d has the Content-Length %d but %d bytes", from, length, len(encodeChunk(ch, from)))
		}
	}
}

// TestLimiter checks that the limiter counts no request any more after many concurrent requests
// have ended.
func TestLimiter(t *testing.T) {
	needs.RaceDetector(t)
	l := limiter{perPeer: map[[32]byte]int{}}
	var all sync.WaitGroup
	for i := range 100 {
		all.Go(func() {
			from := [32]byte{byte(i % 7)}
			for range 100 {
				if l.acquire(from, teleplay.Urgency(i%6)) {
					l.release(from, teleplay.Urgency(i%6))
				}
			}
		})
	}
	all.Wait()
	if l.free() != maxRequests || len(l.perPeer) != 0 || l.fills != 0 {
		t.Errorf("after all requests have ended, the limiter accepts %d new ones, want 64; still counted for each node: %v", l.free(), l.perPeer)
	}
}
