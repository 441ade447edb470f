package api_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"

	"pgregory.net/rapid"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
	"github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/node/api/internal/headers"
)

// For any Range header and any file size, the response contains the requested bytes or the whole
// file, or has status 416 if the file has none of the requested bytes.
func TestRandomRangesOverHTTP(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	rapid.Check(t, func(t *rapid.T) {
		size := rapid.OneOf(rapid.Int64Range(0, 3000), rapid.Int64Range(teleplay.ChunkSize-2, teleplay.ChunkSize+2),
			rapid.Int64Range(0, 3*teleplay.ChunkSize/2)).Draw(t, "size")
		f := srv.Add(srv.Ada, teleplay.File{Size: size})
		for range 3 {
			header := randomRangeHeader(size).Draw(t, "header")
			a := srv.Do(apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: token, Header: http.Header{"Range": {header}}})
			want, answer := expectedRange(header, size)
			if status := map[any]int{headers.WholeFile: 200, headers.PartOfFile: 206, headers.BeyondTheFile: 416}[answer]; a.StatusCode != status {
				t.Fatalf("Range %q of a file with %d bytes: got status %d, want %d", header, size, a.StatusCode, status)
			}
			checkBytes(t, f, a, want.Start, want.End()-1)
		}
	})
}

// memorySource is a source of chunks that has all films in memory. It counts the fetched chunks.
type memorySource struct {
	content map[int32][]byte
	fetched atomic.Int64
}

func (s *memorySource) Fetch(_ context.Context, w teleplay.Want, out teleplay.Sink) error {
	id, size := w.ID, w.Size
	s.fetched.Add(1)
	out.Put(0, s.content[id.Message][id.Offset():][:size])
	return nil
}

// Clients that read slowly, disconnect, send several requests at once, and read films at random
// positions get correct bytes, although the node's cache is much smaller than the films.
func TestRandomClientsGetCorrectBytes(t *testing.T) {
	needs.RaceDetector(t)
	const clients, turns = 12, 15
	source := &memorySource{content: map[int32][]byte{}}
	chunks := cache.Open(cache.Options{Memory: 4 << 20})
	engine := node.New(node.Options{Source: source, Cache: chunks})
	t.Cleanup(func() { engine.Close(); chunks.Close() })
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Open = func(client string, f teleplay.File, r teleplay.Range) api.Stream { return engine.View(client, f, r) }
		o.Limits.Off = true
	})
	token := srv.Login(srv.Ada).AccessToken
	var films []teleplay.File
	distinct := 0
	for i := range 4 {
		f := srv.Add(srv.Ada, teleplay.File{Size: 5*teleplay.ChunkSize + int64(i)})
		source.content[f.Message] = make([]byte, f.Size)
		_, _ = rand.NewChaCha8([32]byte{byte(i)}).Read(source.content[f.Message])
		films = append(films, f)
		distinct += int(f.Size/teleplay.ChunkSize) + 1
	}
	var all sync.WaitGroup
	var checked atomic.Int64
	for i := range clients {
		all.Go(func() {
			c := &randomClient{Rand: rand.New(rand.NewPCG(15, uint64(i))), addr: srv.Addr, token: token, films: films, content: source.content}
			if err := c.run(turns); err != nil {
				t.Errorf("random client %d: %v", i, err)
			}
			checked.Add(c.checked)
		})
	}
	all.Wait()
	if n := checked.Load(); n < clients*turns*100<<10 {
		t.Errorf("the clients checked only %d bytes", n)
	}
	if n := source.fetched.Load(); n < int64(2*distinct) {
		t.Errorf("%d chunks were fetched for films with %d chunks, so none was evicted and fetched again", n, distinct)
	}
}
