package fake

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// callControl calls the control API and returns the status and the response body.
func callControl(t *testing.T, s *Server, method, path, body string) (int, string) {
	t.Helper()
	a := httptest.NewRecorder()
	s.Handler().ServeHTTP(a, httptest.NewRequestWithContext(t.Context(), method, "http://127.0.0.1/v1"+path, strings.NewReader(body)))
	return a.Code, strings.TrimSpace(a.Body.String())
}

func patchNetwork(t *testing.T, s *Server, body string) string {
	t.Helper()
	status, answer := callControl(t, s, http.MethodPatch, "/network", body)
	if status != http.StatusOK {
		t.Fatalf("PATCH /network with %s returned status %d: %s", body, status, answer)
	}
	return answer
}

// TestNetworkSettings: PATCH /network changes only the fields that it contains, at every depth, and
// null restores the value of the start.
func TestNetworkSettings(t *testing.T) {
	s, err := New(Options{Memory: true, Network: Shape{RTT: 40 * time.Millisecond, Rate: 1_000_000}})
	if err != nil {
		t.Fatal(err)
	}
	const standard = `{"default":{"rtt":"40ms","jitter":"0s","rate":1000000,"account_rate":0,"uplink":0,"downlink":0,` +
		`"queue":"0s","foreign_up":"0s","foreign_down":"0s","slow_start":false,"think":"0s"}}`
	if _, got := callControl(t, s, http.MethodGet, "/network", ""); got != standard {
		t.Errorf("GET /network of a new server returned %s, want the network shape of its options", got)
	}
	for _, step := range []struct{ patch, want string }{
		{`{"default":{"rtt":"80ms","rate":7000}}`, strings.NewReplacer("40ms", "80ms", "1000000", "7000").Replace(standard)},
		{`{"default":{"rate":null,"think":"1ms"}}`, strings.NewReplacer("40ms", "80ms", `"think":"0s"`, `"think":"1ms"`).Replace(standard)},
		{`{"default":null}`, standard},
	} {
		if got := patchNetwork(t, s, step.patch); got != step.want {
			t.Errorf("PATCH /network with %s returned\n     %s\nwant %s", step.patch, got, step.want)
		}
	}
	for _, wrong := range []string{
		``, `[]`, `{} {}`, `{"rtt":"1ms"}`, `{"default":{"rtt":"-1ms"}}`, `{"default":{"rtt":"2m"}}`, `{"default":{"rate":-1}}`,
		`{"default":{"rate":99}}`, `{"default":{"account_rate":1}}`, `{"default":{"uplink":1}}`,
		`{"default":{"downlink":1}}`, `{"default":{"speed":1}}`, `{"default":{"rtt":5}}`, `{"default":7}`,
		`{"default":{"RTT":"1s"}}`, `{"default":{"Rtt":null}}`, `{"Default":{}}`, `{"default":{"jitter":"1h"}}`,
	} {
		if status, body := callControl(t, s, http.MethodPatch, "/network", wrong); status != http.StatusBadRequest || !strings.Contains(body, `"bad_request"`) {
			t.Errorf("PATCH /network with the invalid body %s returned status %d: %s, want status 400 and bad_request", wrong, status, body)
		}
	}
	if _, got := callControl(t, s, http.MethodGet, "/network", ""); got != standard {
		t.Errorf("invalid patches have changed the network settings to %s", got)
	}
	patchNetwork(t, s, `{"default":{"rtt":"1s","jitter":"2s","rate":300,"account_rate":400,"uplink":500,"downlink":600,`+
		`"queue":"7s","foreign_up":"8s","foreign_down":"9s","slow_start":true,"think":"10s"}}`)
	want := Shape{RTT: time.Second, Jitter: 2 * time.Second, Rate: 300, AccountRate: 400, Uplink: 500, Downlink: 600,
		Queue: 7 * time.Second, ForeignUp: 8 * time.Second, ForeignDown: 9 * time.Second, SlowStart: true, Think: 10 * time.Second}
	if got := s.network.shape(); got != want || got.settings().Default.shape() != want {
		t.Errorf("the network shape is %+v, want %+v", got, want)
	}
	if _, err := New(Options{Network: Shape{Rate: 5}}); err == nil {
		t.Error("New accepted a network shape with an invalid rate, want an error")
	}
}

// TestNetworkOfOpenConnections: a change of the network settings applies to open connections at
// once, even if bytes are queued.
func TestNetworkOfOpenConnections(t *testing.T) {
	inBubble(t, Shape{}, func(t *testing.T, w *testServer) {
		c := w.reader(7)
		if took, _ := c.part(1 << 20); took != 0 {
			t.Errorf("a download without simulated network took %v, want 0s", took)
		}
		time.Sleep(time.Second)
		for range 2 {
			patchNetwork(t, w.Server, `{"default":{"rtt":"50ms","rate":5000000}}`)
			for range 2 {
				took, n := c.part(128 << 10)
				sameDuration(t, "download with 50 ms RTT and 5 MB/s", took, expected(Shape{RTT: 50 * time.Millisecond, Rate: 5_000_000}, n, false))
			}
			patchNetwork(t, w.Server, `{"default":null}`)
			if took, _ := c.part(1 << 20); took != 0 {
				t.Errorf("a download took %v after the network settings were removed, want 0s", took)
			}
		}
		// Remove a low rate limit while most of a response is still queued.
		patchNetwork(t, w.Server, `{"default":{"rate":1000}}`)
		begun := time.Now()
		id := c.ask(1 << 20)
		synctest.Wait()
		time.Sleep(time.Second)
		patchNetwork(t, w.Server, `{"default":{"rate":null}}`)
		c.response(id)
		if took := time.Since(begun); took > time.Second+pieceMin*time.Millisecond {
			t.Errorf("the response arrived %v after the request, but the rate limit was removed after 1s", took)
		}
		// The network settings apply to a new connection from its first byte.
		patchNetwork(t, w.Server, `{"default":{"rtt":"100ms"}}`)
		c = w.reader(7)
		took, _ := c.part(1 << 10)
		sameDuration(t, "download on a new connection with 100 ms RTT", took, 100*time.Millisecond)
	})
}

// TestAccountRate: all connections of an account share the bandwidth of the account evenly. Other
// accounts are not affected.
func TestAccountRate(t *testing.T) {
	const size, rate, n = 1 << 20, 8_000_000, 4
	inBubble(t, Shape{RTT: 50 * time.Millisecond, Rate: 5_000_000, AccountRate: rate}, func(t *testing.T, w *testServer) {
		var all []*reader
		for range n {
			all = append(all, w.reader(7))
		}
		other := w.reader(8)
		time.Sleep(time.Second)
		var wg sync.WaitGroup
		var bytes atomic.Int64
		var last atomic.Int64
		for _, c := range all {
			wg.Go(func() {
				took, came := c.part(size)
				bytes.Add(came)
				last.Store(max(last.Load(), int64(took)))
				share := 50*time.Millisecond + transferTime(n*size, rate)
				if took < share-20*time.Millisecond {
					t.Errorf("one of 4 connections needed only %v for its download, want about %v, as all share the account's bandwidth", took, share)
				}
			})
		}
		wg.Go(func() {
			took, n := other.part(size)
			sameDuration(t, "download of another account", took, 50*time.Millisecond+transferTime(int(n), 5_000_000))
		})
		wg.Wait()
		// The slowest connection ends when the account's bandwidth has transferred the bytes of all
		// connections.
		took, least := time.Duration(last.Load()), 50*time.Millisecond+transferTime(int(bytes.Load()), rate)
		if took < least || took > least+n*pieceTime {
			t.Errorf("the downloads of all connections took %v, want %v", took, least)
		}
	})
}

// TestDownlink: the connections of all accounts share the downlink equally, and a small answer
// waits in its queue.
func TestDownlink(t *testing.T) {
	const size, rate = 1 << 19, 500_000
	inBubble(t, Shape{RTT: 50 * time.Millisecond, Rate: 5_000_000, Downlink: rate}, func(t *testing.T, w *testServer) {
		large, small := []*reader{w.reader(7), w.reader(8)}, w.reader(9)
		took, n := small.part(1 << 16)
		sameDuration(t, "download on the idle line", took, 50*time.Millisecond+transferTime(int(n), rate))
		var wg sync.WaitGroup
		for _, c := range large {
			wg.Go(func() {
				want := 50*time.Millisecond + transferTime(2*size, rate)
				if took, _ := c.part(size); (took - want).Abs() > 2*defaultQueue {
					t.Errorf("one of two downloads took %v, want about %v", took, want)
				}
			})
		}
		time.Sleep(time.Second)
		if took, _ := small.part(1024); took < 50*time.Millisecond+defaultQueue || took > 65*time.Millisecond+defaultQueue {
			t.Errorf("a small download beside them took %v, want a little more than a round trip and %v", took, defaultQueue)
		}
		wg.Wait()
	})
}

// TestJitter: jitter delays the bytes in each direction by a random time.
func TestJitter(t *testing.T) {
	s := Shape{RTT: 20 * time.Millisecond, Jitter: 10 * time.Millisecond}
	inBubble(t, s, func(t *testing.T, w *testServer) {
		c := w.reader(7)
		seen := map[time.Duration]bool{}
		for range 50 {
			took, _ := c.part(1 << 10)
			if took < s.RTT || took > s.RTT+2*s.Jitter {
				t.Errorf("a call took %v, want 20 to 40 ms with 20 ms RTT and 10 ms jitter", took)
			}
			seen[took.Round(time.Millisecond)] = true
		}
		if len(seen) < 10 {
			t.Errorf("50 calls with jitter had only %d different durations, want at least 10: %v", len(seen), seen)
		}
	})
}

// TestBytesFlow: the bytes of a large response arrive continuously at the connection's rate, not
// all at its end.
func TestBytesFlow(t *testing.T) {
	s := Shape{RTT: 50 * time.Millisecond, Rate: 5_000_000}
	inBubble(t, s, func(t *testing.T, w *testServer) {
		c := w.reader(7)
		time.Sleep(time.Second)
		begun, before := time.Now(), c.in.read.Load()
		id := c.ask(1 << 20)
		got := make(chan struct{})
		go func() {
			c.response(id)
			close(got)
		}()
		for at := time.Duration(0); at < 200*time.Millisecond; at += 10 * time.Millisecond {
			time.Sleep(time.Until(begun.Add(at)))
			synctest.Wait()
			want := int64(max(0, bytesIn(at-s.RTT, s.Rate)))
			if n := c.in.read.Load() - before; n > want+1 || n < want-int64(bytesIn(pieceTime, s.Rate)) {
				t.Errorf("the client has received %d bytes of the response after %v, want about %d", at, n, want)
			}
		}
		<-got
	})
}

// TestSlowReaderWithShape: if a client does not read, the server stops creating responses, even if
// the connection has a limited rate. When the client reads again, the rate still applies.
func TestSlowReaderWithShape(t *testing.T) {
	var made atomic.Int64
	methods := minimalMethods()
	methods[tg.UploadGetFileRequestTypeID] = func(*call, *bin.Buffer) (bin.Encoder, error) {
		made.Add(1)
		return &tg.UploadFile{Type: &tg.StorageFileUnknown{}, Bytes: make([]byte, 1<<20)}, nil
	}
	synctest.Test(t, func(t *testing.T) {
		w := startServer(t, Options{Memory: true, Network: Shape{RTT: 50 * time.Millisecond, Rate: 20_000_000}}, methods)
		c := w.reader(7)
		for range 200 {
			c.ask(1 << 20)
		}
		time.Sleep(20 * time.Second)
		// The server may create one response less, because each response is a little larger than 1
		// MiB.
		if n := made.Load(); n != maxPendingParts && n != maxPendingParts-1 {
			t.Errorf("the server created %d responses of 1 MiB for a client that does not read, want maxPendingParts or one less", n)
		}
		begun, before := time.Now(), c.in.read.Load()
		for c.in.read.Load()-before < 10<<20 {
			if _, _, err := c.recv(); err != nil {
				t.Fatal(err)
			}
		}
		// The bytes that the server had already sent before the client read again arrive at once.
		if took, least := time.Since(begun), transferTime(10<<20-1<<20-pipeBytes-pieceMax, 20_000_000); took < least-time.Millisecond {
			t.Errorf("10 MiB arrived within %v after the client read again, want at least %v at the connection's rate", took, least)
		}
	})
}
