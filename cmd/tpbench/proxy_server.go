package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"path"
	"sync"
	"sync/atomic"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// proxyParallel is how many chunks the plain proxy fetches at a time for one request: one for each bot. So each seek uses
	// the same connections, and they do not fall back into TCP's slow start.
	proxyParallel = 3
	// proxyLanes is the most connections of each of its bots. A node has the same default.
	proxyLanes = 8
)

// plainProxy is the baseline of the benchmark proxy: an HTTP range server on gotd's own client, without a cache.
// It fetches each chunk of a range whole, with one upload.getFile call, and sends it on when the call has returned.
// It fetches proxyParallel chunks of a range at a time. The calls go to the bots in turn, and each has a connection for
// itself from gotd's pool, which stays open. The proxy checks no login, and knows each film's location before the first request.
type plainProxy struct {
	telegram *fakeTelegram
	clients  []*gotdClient // one for each bot
	calls    atomic.Int64
	films    sync.Map // proxyFilm by id
	server   *http.Server
	address  string
}

// startPlainProxy starts a plain proxy with all bots of the fake Telegram. The bots get auth keys of their own, so a node can use them too.
func (t *fakeTelegram) startPlainProxy(ctx context.Context) (*plainProxy, error) {
	p := &plainProxy{telegram: t}
	p.server = &http.Server{Handler: p}
	for _, b := range t.Bots {
		if err := t.addKey(ctx, b); err != nil {
			return nil, errors.Join(err, p.close())
		}
		client, err := t.connectGotd(ctx, b, proxyLanes)
		if err != nil {
			return nil, errors.Join(err, p.close())
		}
		p.clients = append(p.clients, client)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, errors.Join(err, p.close())
	}
	p.address = ln.Addr().String()
	go p.server.Serve(ln)
	return p, nil
}

func (p *plainProxy) close() error {
	err := p.server.Close()
	for _, c := range p.clients {
		err = errors.Join(err, c.close())
	}
	return err
}

// addFilm posts a synthetic film in the storage channel, and lets each bot look up its location.
func (p *plainProxy) addFilm(ctx context.Context, seed uint32, size int64) (*libraryFile, error) {
	message, err := p.telegram.postFile(ctx, seed, size)
	if err != nil {
		return nil, err
	}
	locations := make([]tg.InputFileLocationClass, len(p.clients))
	for i, c := range p.clients {
		if locations[i], err = c.locate(ctx, p.telegram.Channels[0].ID, message); err != nil {
			return nil, err
		}
	}
	id := fmt.Sprint(message)
	p.films.Store(id, proxyFilm{size, func(ctx context.Context, offset int64) ([]byte, error) {
		i := int(p.calls.Add(1)) % len(p.clients)
		return getFile(ctx, tg.NewClient(p.clients[i].pool), locations[i], offset, teleplay.ChunkSize, int(min(teleplay.ChunkSize, size-offset)))
	}})
	return &libraryFile{id, size, fileSeed(seed)}, nil
}

// ServeHTTP serves the film whose id ends the path.
func (p *plainProxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	f, ok := p.films.Load(path.Base(r.URL.Path))
	if !ok {
		http.NotFound(w, r)
		return
	}
	f.(proxyFilm).ServeHTTP(w, r)
}

// proxyFilm is a film that the plain proxy serves.
type proxyFilm struct {
	size  int64
	fetch func(ctx context.Context, offset int64) ([]byte, error) // returns the whole chunk that begins at offset
}

// ServeHTTP accepts only the ranges that tpbench's viewers request: "bytes=FROM-" and "bytes=FROM-LAST".
func (f proxyFilm) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	from, last := int64(-1), f.size-1
	fmt.Sscanf(r.Header.Get("Range"), "bytes=%d-%d", &from, &last) // a missing number keeps its value
	last = min(last, f.size-1)
	if from < 0 || from > last {
		w.WriteHeader(http.StatusRequestedRangeNotSatisfiable)
		return
	}
	w.Header().Set("Content-Range", fmt.Sprintf("bytes %d-%d/%d", from, last, f.size))
	w.Header().Set("Content-Length", fmt.Sprint(last+1-from))
	w.WriteHeader(http.StatusPartialContent)
	f.copyRange(r.Context(), w, from, last+1) // after an error the response is too short, which the viewer reports
}

// copyRange writes the bytes from the offset from up to the offset to. It starts another call whenever it has written a chunk.
// When the viewer leaves, the calls that have begun continue to their end, so that no later call waits behind their bytes.
func (f proxyFilm) copyRange(ctx context.Context, w io.Writer, from, to int64) error {
	type result struct {
		data []byte
		err  error
	}
	var pending []chan result
	for next := from - from%teleplay.ChunkSize; from < to && ctx.Err() == nil; pending = pending[1:] {
		for ; next < to && len(pending) < proxyParallel; next += teleplay.ChunkSize {
			done := make(chan result, 1)
			pending = append(pending, done)
			go func(offset int64) {
				data, err := f.fetch(context.WithoutCancel(ctx), offset)
				done <- result{data, err}
			}(next)
		}
		chunk := <-pending[0]
		if chunk.err != nil {
			return chunk.err
		}
		b := chunk.data[from%teleplay.ChunkSize:]
		n, err := w.Write(b[:min(int64(len(b)), to-from)])
		if err != nil {
			return err
		}
		from += int64(n)
	}
	return ctx.Err()
}
