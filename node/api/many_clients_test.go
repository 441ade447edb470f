package api_test

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node"
	"github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
)

// chunkBytes is the content of every chunk in the tests with many clients.
var chunkBytes = apitest.FileBytes(1, 0, teleplay.ChunkSize)

// manyClients is a server for tests with many clients. It is also the source of all chunks, and
// counts how many are fetched.
type manyClients struct {
	*apitest.Server
	engine       *node.Engine // engine that reads the films for the clients, instead of the engine of testServer
	chunks       *cache.Cache
	token        string
	fetches      atomic.Int64
	blockFetches atomic.Pointer[chan struct{}] // until this channel is closed, only the first chunk of each film is fetched; nil = all chunks are fetched
	paused       atomic.Int64
}

func newManyClients(t *testing.T) *manyClients {
	t.Helper()
	c := &manyClients{chunks: cache.Open(cache.Options{Memory: 16 << 20})}
	c.engine = node.New(node.Options{Source: c, Cache: c.chunks})
	t.Cleanup(func() { c.engine.Close(); c.chunks.Close() })
	c.Server = newTestServer(t, func(o *apitest.Options) {
		o.Limits.Off = true
		o.Open = func(client string, f teleplay.File, r teleplay.Range) api.Stream {
			return pauseCountingStream{c.engine.View(client, f, r), &c.paused}
		}
	})
	c.token = c.Login(c.Ada).AccessToken
	return c
}

func (c *manyClients) Fetch(ctx context.Context, w teleplay.Want, s teleplay.Sink) error {
	id, size := w.ID, w.Size
	c.fetches.Add(1)
	if hold := c.blockFetches.Load(); hold != nil && id.Index > 0 {
		select {
		case <-*hold:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	s.Put(0, chunkBytes[:size])
	return nil
}

// requestStream requests a film from a byte offset to its end. It does not read the response.
func (c *manyClients) requestStream(f teleplay.File, from int64) *net.TCPConn {
	c.T.Helper()
	conn, err := net.Dial("tcp", c.Addr)
	check.OK(c.T, err)
	c.T.Cleanup(func() { _ = conn.Close() })
	_, err = fmt.Fprintf(conn, "GET /api/stream/%d HTTP/1.1\r\nHost: x\r\nRange: bytes=%d-\r\nAuthorization: Bearer %s\r\n\r\n", f.ID, from, c.token)
	check.OK(c.T, err)
	return conn.(*net.TCPConn)
}

// pauseCountingStream is the stream of a film that counts in paused how many clients are paused.
type pauseCountingStream struct {
	api.Stream
	paused *atomic.Int64
}

func (s pauseCountingStream) WriteTo(w io.Writer) (int64, error) {
	if p, ok := w.(node.Pauser); ok {
		w = countingPauser{p, s.paused}
	}
	return s.Stream.WriteTo(w)
}

type countingPauser struct {
	node.Pauser
	paused *atomic.Int64
}

func (p countingPauser) Resume(b []byte) (int, error) {
	p.paused.Add(1)
	defer p.paused.Add(-1)
	return p.Pauser.Resume(b)
}

// usedMemory returns the size of this process's heap and stacks, in bytes.
func usedMemory() int64 {
	runtime.GC()
	runtime.GC() // the second run of the garbage collector also frees the contents of sync.Pools
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc + m.StackInuse)
}

// A thousand clients request films from different positions, but do not read the responses. The
// node fetches at most 9 chunks per client on average. A paused client occupies a connection, but
// no memory for a chunk. The clients can read on later.
func TestManyPausedClients(t *testing.T) {
	const apart = 10 << 20
	clients := 1000
	if needs.RaceEnabled {
		clients = 100 // fewer clients, because each chunk takes 10 ms with the race detector
	}
	c := newManyClients(t)
	api.SetPauseAfter(c.API, 100*time.Millisecond)
	films := []teleplay.File{}
	for range 3 {
		films = append(films, c.Add(c.Ada, teleplay.File{Size: 4 << 30}))
	}
	before := usedMemory()
	conns := []*net.TCPConn{}
	for i := range clients {
		conns = append(conns, c.requestStream(films[i%3], int64(i/3)*apart+1))
	}
	wait.Until(t, "all clients are paused", func() bool { return c.paused.Load() == int64(clients) && c.engine.Stats().Running == 0 })
	if n := c.fetches.Load(); n > int64(9*clients) {
		t.Errorf("%d chunks were fetched for %d clients, want at most 9 per client on average", n, clients)
	}
	if s := c.engine.Stats(); s.Held != 0 || s.Queued != 0 {
		t.Errorf("the engine holds data for paused clients: %+v", s)
	}
	perClient := (usedMemory() - before - c.chunks.Stats().Bytes) / int64(clients)
	t.Logf("a paused client needs %d bytes of memory; %d chunks were fetched", perClient, c.fetches.Load())
	if perClient > 100<<10 {
		t.Errorf("a paused client needs %d KiB, want at most 100", perClient>>10)
	}
	for i, conn := range conns[:20] {
		res, err := http.ReadResponse(bufio.NewReader(conn), nil)
		check.OK(t, err)
		got := make([]byte, 3<<20)
		_, err = io.ReadFull(res.Body, got)
		check.OK(t, err)
		if want := bytes.Repeat(chunkBytes, 4)[1:][:len(got)]; !bytes.Equal(got, want) {
			t.Errorf("client %d got wrong bytes after its pause", i)
		}
	}
}

// If 200 clients request the same chunk, which is not in the cache, the node fetches the chunk
// once. If the client that caused the fetch disconnects, the others still get the chunk.
func TestManyClientsReadOneChunk(t *testing.T) {
	needs.RaceDetector(t)
	const clients = 200
	c := newManyClients(t)
	release := make(chan struct{})
	c.blockFetches.Store(&release)
	f := c.Add(c.Ada, teleplay.File{Size: 2 * teleplay.ChunkSize})
	conns := []*net.TCPConn{}
	for range clients {
		conns = append(conns, c.requestStream(f, teleplay.ChunkSize))
	}
	wait.Until(t, "all clients wait for the chunk", func() bool { return c.engine.Stats().Readers == clients })
	_ = conns[0].Close() // the client whose request has caused the fetch of the chunk disconnects
	wait.Until(t, "one client has disconnected", func() bool { return c.engine.Stats().Readers == clients-1 })
	close(release)
	var all sync.WaitGroup
	for _, conn := range conns[1:] {
		all.Go(func() {
			res, err := http.ReadResponse(bufio.NewReader(conn), nil)
			if err != nil {
				t.Error(err)
				return
			}
			got := make([]byte, len(chunkBytes))
			if n, err := io.ReadFull(res.Body, got); err != nil || !bytes.Equal(got, chunkBytes) {
				t.Errorf("a client got wrong bytes or only %d bytes of the chunk (error: %v)", n, err)
			}
		})
	}
	all.Wait()
	if n := c.fetches.Load(); n != 1 {
		t.Errorf("the chunk was fetched %d times, want once", n)
	}
}

// If clients disconnect while they wait for chunks, before the first byte or in the middle of a
// film, the node soon drops the chunks that it has queued for them and ends their goroutines.
func TestManyClientsDisconnect(t *testing.T) {
	timed := needs.IdleMachine(t)
	c := newManyClients(t)
	c.Do(apitest.Call{Method: "GET", Path: "/health"})
	before := runtime.NumGoroutine()
	release := make(chan struct{})
	defer close(release)
	c.blockFetches.Store(&release)
	clients := map[*net.TCPConn]func(*net.TCPConn){}
	for _, disconnect := range disconnectMethods {
		for range 10 {
			f := c.Add(c.Ada, teleplay.File{Size: 100 << 20})
			playing := c.requestStream(f, 0)
			_, err := io.ReadFull(playing, make([]byte, teleplay.ChunkSize))
			check.OK(t, err)
			clients[playing], clients[c.requestStream(f, 50<<20)] = disconnect, disconnect
		}
	}
	wait.Until(t, "all clients wait for chunks", func() bool { s := c.engine.Stats(); return s.Readers == len(clients) && s.Queued > 0 })
	for conn, disconnect := range clients {
		disconnect(conn)
	}
	disconnected := time.Now()
	wait.Until(t, "all readers and queued chunks are gone", func() bool { s := c.engine.Stats(); return s.Readers == 0 && s.Queued == 0 })
	if took := time.Since(disconnected); (timed && took > 2*time.Second) || clientconn.DisconnectCheckInterval > 250*time.Millisecond {
		t.Errorf("readers of disconnected clients ended only after %v", took)
	}
	wait.Until(t, "the goroutines of disconnected clients have ended", func() bool { return runtime.NumGoroutine() <= before+c.engine.Stats().Running })
	if took := time.Since(disconnected); timed && took > 5*time.Second {
		t.Errorf("goroutines of disconnected clients ended only after %v", took)
	}
}

// An idle connection needs at most 25 KB of memory, including the client's end in the same process.
// So 10,000 idle connections need at most 250 MB. The server still responds to other clients.
func TestIdleConnectionsNeedLittleMemory(t *testing.T) {
	clients := 1000
	if needs.LongVariant() {
		clients = 9900 // each client needs two file descriptors, so 9,900 clients need a limit of 20,000 open files
	}
	srv := newTestServer(t)
	srv.Do(apitest.Call{Method: "GET", Path: "/health"})
	before := usedMemory()
	for range clients {
		c, err := net.Dial("tcp", srv.Addr)
		check.OK(t, err)
		t.Cleanup(func() { _ = c.Close() })
		check.OK(t, requestHealth(c))
	}
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/health"})
	perClient := (usedMemory() - before) / int64(clients)
	t.Logf("an idle connection needs %d bytes of memory", perClient)
	if perClient > 25_000 {
		t.Errorf("an idle connection needs %d bytes, want at most 25000", perClient)
	}
}
