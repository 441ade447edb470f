package main

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestProxyFetchesTheWholeChunksOfARange(t *testing.T) {
	const size, seed = 5*teleplay.ChunkSize + 100, fileSeed(7)
	for _, c := range []struct {
		header   string
		from, to int64
		chunks   []int64 // nil = the range is refused
	}{
		{"bytes=0-", 0, size, []int64{0, 1, 2, 3, 4, 5}},
		{"bytes=5-5", 5, 6, []int64{0}},
		{"bytes=1048575-1048576", 1048575, 1048577, []int64{0, 1}},
		{"bytes=1048576-2097151", 1048576, 2097152, []int64{1}},
		{"bytes=5242890-9999999", 5242890, size, []int64{5}},
		{header: "bytes=5242980-"},
		{header: "bytes=9-8"},
		{header: "bytes=-5"},
		{header: ""},
	} {
		var mu sync.Mutex
		var chunks []int64
		f := proxyFilm{size, func(_ context.Context, offset int64) ([]byte, error) {
			mu.Lock()
			defer mu.Unlock()
			chunks = append(chunks, offset/teleplay.ChunkSize)
			b := make([]byte, min(teleplay.ChunkSize, size-offset))
			seed.fill(offset, b)
			return b, nil
		}}
		w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/", nil)
		r.Header.Set("Range", c.header)
		f.ServeHTTP(w, r)
		status := http.StatusPartialContent
		if c.chunks == nil {
			status = http.StatusRequestedRangeNotSatisfiable
		}
		slices.Sort(chunks)
		if w.Code != status || int64(w.Body.Len()) != c.to-c.from || !slices.Equal(chunks, c.chunks) {
			t.Errorf("%q: got status %d and %d bytes of the chunks %v, want %d and %d of %v",
				c.header, w.Code, w.Body.Len(), chunks, status, c.to-c.from, c.chunks)
		}
		if err := seed.check(c.from, w.Body.Bytes()); err != nil {
			t.Errorf("%q: %v", c.header, err)
		}
	}
}

func TestProxyFetchesChunksInParallelUntilOneFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var calls atomic.Int64
		chunk := make([]byte, teleplay.ChunkSize)
		f := proxyFilm{largeFileSize, func(_ context.Context, offset int64) ([]byte, error) {
			calls.Add(1)
			time.Sleep(time.Second)
			if offset == 2*proxyParallel*teleplay.ChunkSize {
				return nil, io.ErrUnexpectedEOF
			}
			return chunk, nil
		}}
		began := time.Now()
		err := f.copyRange(t.Context(), io.Discard, 0, f.size)
		synctest.Wait()
		if took := time.Since(began); !errors.Is(err, io.ErrUnexpectedEOF) || took != 3*time.Second || calls.Load() != 3*proxyParallel {
			t.Errorf("got %v after %v and %d calls, want the call's error after 3s and %d calls", err, took, calls.Load(), 3*proxyParallel)
		}
	})
}
