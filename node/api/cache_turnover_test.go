package api_test

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
	"github.com/teleplay/teleplay/node/api"
)

// turnover is a film that is much larger than the caches of its node, and the clients that read it.
type turnover struct {
	film     []byte
	request  string // with the first and the last byte as parameters
	cacheDir string
	step     int // the clients move on by one chunk after this many responses

	mu        sync.Mutex
	advanced  *sync.Cond
	responses int // number of complete responses so far
	done      bool
	enough    func(responses int) bool

	fromFiles atomic.Int64
}

func (v *turnover) Fetch(_ context.Context, w teleplay.Want, s teleplay.Sink) error {
	s.Put(0, v.film[w.ID.Offset():][:w.Size])
	return nil
}

// add counts responses, and returns their number so far.
func (v *turnover) add(n int) int {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.responses += n
	v.done = v.done || v.enough(v.responses)
	v.advanced.Broadcast()
	return v.responses
}

// continues ends the test if err is not nil, and returns whether the clients must continue.
func (v *turnover) continues(err error) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	if err != nil {
		v.done = true
		v.advanced.Broadcast()
	}
	return !v.done
}

// waitFor returns when the other clients have got n more responses, or the test ends.
func (v *turnover) waitFor(n int) {
	v.mu.Lock()
	defer v.mu.Unlock()
	for until := v.responses + n; v.responses < until && !v.done; {
		v.advanced.Wait()
	}
}

// randomRange returns up to most bytes near a position that moves through the film.
func (v *turnover) randomRange(random *rand.Rand, most int) (from, to int) {
	from = (v.add(0)/v.step*teleplay.ChunkSize + random.IntN(2*teleplay.ChunkSize)) % len(v.film)
	return from, min(from+1+random.IntN(most), len(v.film))
}

// clientKind is how a client behaves on each of its connections.
type clientKind struct {
	pipelined, most int  // how many ranges it requests at once, and their greatest length
	waits           int  // after the first bytes of a response, it waits for this many responses to others
	leaves          bool // it closes the connection in the middle of a response
}

func (v *turnover) useConnection(conn net.Conn, kind clientKind, random *rand.Rand) error {
	defer conn.Close()
	buffer, got := bufio.NewReader(conn), make([]byte, kind.most)
	for round := 0; round < 100 && v.continues(nil); round++ {
		var requests []byte
		ranges := make([][2]int, kind.pipelined)
		for i := range ranges {
			ranges[i][0], ranges[i][1] = v.randomRange(random, kind.most)
			requests = fmt.Appendf(requests, v.request, ranges[i][0], ranges[i][1]-1)
		}
		if _, err := conn.Write(requests); err != nil {
			return err
		}
		for _, r := range ranges {
			res, err := http.ReadResponse(buffer, nil)
			if err != nil {
				return err
			}
			want := v.film[r[0]:r[1]]
			if res.StatusCode != http.StatusPartialContent || res.ContentLength != int64(len(want)) {
				return fmt.Errorf("the range %v got status %d and %d bytes", r, res.StatusCode, res.ContentLength)
			}
			if v.waitFor(kind.waits); kind.leaves {
				want = want[:len(want)/3]
			}
			if _, err := io.ReadFull(res.Body, got[:len(want)]); err != nil || !bytes.Equal(got[:len(want)], want) {
				return fmt.Errorf("the range %v got wrong bytes (error: %v)", r, err)
			}
			if kind.leaves {
				return nil
			}
			v.add(1)
		}
	}
	return nil
}

// damageFile replaces a chunk file by a copy in which each part has a wrong byte. No check has seen the copy.
func (v *turnover) damageFile(random *rand.Rand) {
	names, _ := filepath.Glob(filepath.Join(v.cacheDir, "??", "????????????????"))
	if len(names) == 0 {
		return
	}
	name, damaged := names[random.IntN(len(names))], filepath.Join(v.cacheDir, "copy")
	if b, err := os.ReadFile(name); err == nil { // otherwise the chunk was just evicted
		for i := 0; i < teleplay.ChunkSize; i += teleplay.PartSize {
			b[i]++
		}
		_ = os.WriteFile(damaged, b, 0o600)
		_ = os.Rename(damaged, name)
	}
}

// fileCountingStream counts the bytes that it sends from files.
type fileCountingStream struct {
	*node.Reader
	sent *atomic.Int64
}

func (s fileCountingStream) WriteTo(w io.Writer) (int64, error) {
	if sender, ok := w.(node.FileSender); ok {
		w = countingSender{sender, s.sent}
	}
	return s.Reader.WriteTo(w)
}

type countingSender struct {
	node.FileSender
	sent *atomic.Int64
}

func (s countingSender) SendFile(f *os.File, offset, n int) (int, error) {
	n, err := s.FileSender.SendFile(f, offset, n)
	s.sent.Add(int64(n))
	return n, err
}

// Slow, leaving and pipelining clients get no wrong byte, with and without TLS, while both caches replace their chunks
// and files are damaged. "make soak" compares a million responses.
func TestNoWrongBytesWhileTheCacheTurnsOver(t *testing.T) {
	needs.RaceDetector(t)
	v := &turnover{film: make([]byte, 24<<20), cacheDir: t.TempDir(), step: 50}
	v.advanced = sync.NewCond(&v.mu)
	wanted := 2000
	if needs.LongVariant() {
		wanted, v.step = 1_000_000, 250
	}
	_, _ = rand.NewChaCha8([32]byte{}).Read(v.film)
	disk, err := cache.OpenDisk(cache.DiskOptions{Dir: v.cacheDir, Size: 10 << 20, Free: 1})
	check.OK(t, err)
	memory := cache.Open(cache.Options{Memory: 3 << 20})
	engine := node.New(node.Options{Source: v, Cache: memory, Disk: disk})
	t.Cleanup(func() { engine.Close(); memory.Close(); _ = disk.Close() })
	exercised := func() bool {
		s := disk.Stats()
		return s.Evicted > 10 && s.Damaged > 0 && (v.fromFiles.Load() > 0 || runtime.GOOS != "linux")
	}
	v.enough = func(responses int) bool { return (responses >= wanted && exercised()) || responses >= wanted+200_000 } // a busy disk needs more responses
	open := func(o *apitest.Options) {
		o.Limits.Off = true
		o.Open = func(client string, f teleplay.File, r teleplay.Range) api.Stream {
			return fileCountingStream{engine.View(client, f, r), &v.fromFiles}
		}
	}
	config, client := testCertificate(t)
	plain := newTestServer(t, open)
	secure := plain.AnotherNode(open, func(o *apitest.Options) { o.TLS = config })
	api.SetPauseAfter(plain.API, 5*time.Millisecond)
	f := plain.Add(plain.Ada, teleplay.File{Size: int64(len(v.film))})
	v.request = fmt.Sprintf("GET /api/stream/%d HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\nRange: bytes=%%d-%%d\r\n\r\n",
		f.ID, plain.Login(plain.Ada).AccessToken)

	var clients errgroup.Group
	run := func(seed int, step func(*rand.Rand) error) {
		clients.Go(func() (err error) {
			for random := rand.New(rand.NewPCG(1, uint64(seed))); v.continues(err); {
				err = step(random)
			}
			return err
		})
	}
	for i, kind := range []clientKind{
		{pipelined: 1, most: 64 << 10}, {pipelined: 8, most: 32 << 10},
		{pipelined: 2, most: 3 << 20, waits: 12 * v.step}, // meanwhile the disk cache replaces all its chunks
		{pipelined: 1, most: 3 << 20, waits: v.step},
		{pipelined: 2, most: 2 << 20, waits: v.step, leaves: true},
	} {
		for j, dial := range []func() (net.Conn, error){
			func() (net.Conn, error) { return net.Dial("tcp", plain.Addr) },
			func() (net.Conn, error) {
				return tls.Dial("tcp", secure.Addr, client.Transport.(*http.Transport).TLSClientConfig)
			},
		} {
			run(2*i+j, func(random *rand.Rand) error {
				conn, err := dial()
				if err != nil {
					return err
				}
				return v.useConnection(conn, kind, random)
			})
		}
	}
	run(100, func(random *rand.Rand) error {
		v.waitFor(2 * v.step)
		v.damageFile(random)
		return nil
	})
	check.OK(t, clients.Wait())
	t.Logf("%d responses, %d MB, of which %d MB from files; disk cache: %+v", v.responses, engine.Stats().Sent/1e6, v.fromFiles.Load()/1e6, disk.Stats())
	if !exercised() {
		t.Error("the disk cache has evicted too little or found no damage, or nothing was sent from its files")
	}
}
