package fake

import (
	"io"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// expected returns the time from a request until the last of the n bytes of its response arrives.
// On a connection at full speed that is RTT + n/rate. After an idle second, each window of slow
// start costs one more RTT, until a window is as large as what the rate allows in one RTT. The
// first window has 10 · 1460 bytes, and each further one twice as many as the one before.
func expected(s Shape, n int64, idle bool) time.Duration {
	took := s.RTT
	if idle && s.SlowStart {
		for window := int64(14600); n > window && (s.Rate == 0 || float64(window) < s.RTT.Seconds()*float64(s.Rate)); window *= 2 {
			n -= window
			took += s.RTT
		}
	}
	if s.Rate != 0 {
		took += time.Duration(float64(n) / float64(s.Rate) * 1e9)
	}
	return took
}

// countingStream is a stream that counts the bytes read from it.
type countingStream struct {
	io.ReadWriteCloser
	read atomic.Int64
}

func (m *countingStream) Read(b []byte) (int, error) {
	n, err := m.ReadWriteCloser.Read(b)
	m.read.Add(int64(n))
	return n, err
}

// getFileMethods returns a method table in which upload.getFile returns as many bytes as the call
// requests, all zero.
func getFileMethods() map[uint32]handler {
	methods := minimalMethods()
	methods[tg.UploadGetFileRequestTypeID] = withoutLogin(func(_ *call, r *tg.UploadGetFileRequest) (bin.Encoder, error) {
		return &tg.UploadFile{Type: &tg.StorageFileUnknown{}, Bytes: make([]byte, r.Limit)}, nil
	})
	return methods
}

// reader is a client that downloads files and counts the bytes that it receives.
type reader struct {
	*client
	in *countingStream
}

// reader returns a client that is logged in as account and has already called initConnection.
func (w *testServer) reader(account int64) *reader {
	w.t.Helper()
	c := w.client(account)
	f := c.c.(*testTransport)
	r := &reader{c, &countingStream{ReadWriteCloser: f.rw}}
	f.rw = r.in
	r.nearestDC(r.send(layered(228, nearest)))
	return r
}

// ask requests a part of a file and returns the msg_id of the request.
func (r *reader) ask(limit int) int64 {
	return r.send(&tg.UploadGetFileRequest{Location: &tg.InputDocumentFileLocation{}, Limit: limit})
}

// part downloads a part of a file and returns how long that took and how many bytes arrived.
func (r *reader) part(limit int) (took time.Duration, n int64) {
	r.t.Helper()
	begun, before := time.Now(), r.in.read.Load()
	r.response(r.ask(limit))
	return time.Since(begun), r.in.read.Load() - before
}

// sameDuration fails the test if two durations differ by more than a microsecond, which rounding
// can cause.
func sameDuration(t *testing.T, what string, got, want time.Duration) {
	t.Helper()
	if d := (got - want).Abs(); d > time.Microsecond {
		t.Errorf("%s took %v, want %v", what, got, want)
	}
}

func benchShape(t *testing.T) Shape {
	t.Helper()
	s, ok := Profile("bench")
	if !ok {
		t.Fatal("there is no network profile \"bench\"")
	}
	return s
}

// inBubble runs f in a synctest bubble with a server in memory that simulates the network s.
func inBubble(t *testing.T, s Shape, f func(t *testing.T, w *testServer)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) { f(t, startServer(t, Options{Memory: true, Network: s}, getFileMethods())) })
}

func TestTimesOfParts(t *testing.T) {
	for name, s := range map[string]Shape{
		"bench":         benchShape(t),
		"no slow start": {RTT: 50 * time.Millisecond, Rate: 5_000_000},
		"no rate":       {RTT: 80 * time.Millisecond, SlowStart: true},
		"far and fast":  {RTT: 200 * time.Millisecond, Rate: 40_000_000, SlowStart: true},
		"slow":          {RTT: 10 * time.Millisecond, Rate: 1_000_000, SlowStart: true},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, s, func(t *testing.T, w *testServer) {
				c := w.reader(7)
				for _, size := range []int{16 << 10, 128 << 10, 1 << 20} {
					time.Sleep(idleAfter)
					took, n := c.part(size)
					if int(n) < size || int(n) > size+128 {
						t.Fatalf("the client received %d bytes for a file part of %d bytes, want at most 128 more", n, size)
					}
					sameDuration(t, "download on an idle connection", took, expected(s, n, true))
					if s.Rate == 0 {
						continue // on a connection without a limited rate, slow start never ends
					}
					for range 6 { // after these downloads, slow start no longer delays a download of up to 1 MiB
						c.part(1 << 20)
					}
					// The server sends nothing for a little less than idleAfter, so slow start does
					// not begin again.
					time.Sleep(idleAfter - s.RTT - time.Millisecond)
					took, n = c.part(size)
					sameDuration(t, "download on a connection at full speed", took, expected(s, n, false))
				}
			})
		})
	}
}

// TestConnecting: connecting takes one RTT, so the first response on a connection arrives one RTT
// later than others.
func TestConnecting(t *testing.T) {
	s := benchShape(t)
	inBubble(t, s, func(t *testing.T, w *testServer) {
		begun := time.Now()
		c := w.client(7)
		c.nearestDC(c.send(layered(228, nearest)))
		synctest.Wait()
		var n int64
		for _, e := range w.sessionLog.opened() {
			n += e.sent.Load()
		}
		sameDuration(t, "connecting and the first call", time.Since(begun), s.RTT+expected(s, n, true))
		// This client waits one RTT before it sends its first bytes. By then the connection is
		// open, so connecting does not delay these bytes.
		begun = time.Now()
		c = w.client(7)
		time.Sleep(s.RTT)
		c.nearestDC(c.send(layered(228, nearest)))
		sameDuration(t, "connecting, a pause of one RTT and the first call", time.Since(begun), s.RTT+expected(s, n, true))
	})
}

// TestAnswersShareTheRate: a small response arrives after a large one that was ready earlier.
// Together they take as long as one response of their total size.
func TestAnswersShareTheRate(t *testing.T) {
	s := Shape{RTT: 50 * time.Millisecond, Rate: 5_000_000}
	inBubble(t, s, func(t *testing.T, w *testServer) {
		c := w.reader(7)
		begun := time.Now()
		big := c.ask(1 << 20)
		synctest.Wait()
		time.Sleep(time.Millisecond)
		small := c.ask(1 << 10)
		c.response(big)
		sameDuration(t, "the large response", time.Since(begun), expected(s, 1<<20+108, false))
		c.response(small)
		sameDuration(t, "the small response after it", time.Since(begun), expected(s, 1<<20+1<<10+108+108, false))
	})
}
