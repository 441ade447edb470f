package apitest

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"io"
	"slices"
	"sync"
	"testing/iotest"

	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// MemoryConverter makes films of three fragments of four seconds each. Each fragment has a line of text.
type MemoryConverter struct {
	Before func(context.Context, convert.Request) error // may delay or refuse a request
	Broken int                                          // a fragment above 0 that fails after its first bytes
	Left   chan string                                  // gets the viewers of Leave

	mu       sync.Mutex
	requests []convert.Request
}

func mp4Box(kind string, content ...[]byte) []byte {
	all := slices.Concat(content...)
	return slices.Concat(binary.BigEndian.AppendUint32(nil, uint32(8+len(all))), []byte(kind), all)
}

// initSection has one track with 1000 ticks a second.
var initSection = append(mp4Box("ftyp", []byte("iso5")),
	mp4Box("moov", mp4Box("trak", mp4Box("mdia", mp4Box("mdhd", binary.BigEndian.AppendUint32(make([]byte, 12), 1000)))))...)

func TextFragment(n int) []byte {
	return append(mp4Box("moof"), mp4Box("mdat", fmt.Appendf(nil, "segment %d\n", n))...)
}

func (c *MemoryConverter) Get(ctx context.Context, r convert.Request) (convert.Response, error) {
	c.mu.Lock()
	c.requests = append(c.requests, r)
	c.mu.Unlock()
	if c.Before != nil {
		if err := c.Before(ctx, r); err != nil {
			return convert.Response{}, err
		}
	}
	out := convert.Response{Node: "Büro", Output: "o1", Number: min(int(r.Time/4), 2), Segments: 3}
	body := initSection
	switch r.Kind {
	case convert.Playlist:
		body = []byte("#EXTM3U\n1.m4s?" + r.Query + "&output=o1\n")
	case convert.Preview: // only the first minute is not in the cache
		body = []byte(map[bool]string{true: "jpeg"}[r.Time >= 60])
	case convert.Photo:
		body = []byte("photo")
	case convert.Fragment:
		out.Number, body = r.Number, TextFragment(r.Number)
		if r.Number >= out.Segments {
			return convert.Response{}, teleplay.ErrNotFound
		}
	}
	out.Start, out.Size, out.Body = float64(4*out.Number), int64(len(body)), io.NopCloser(iotest.DataErrReader(bytes.NewReader(body)))
	if r.Kind == convert.Fragment && r.Number > 0 && r.Number == c.Broken {
		out.Body = io.NopCloser(iotest.DataErrReader(io.MultiReader(bytes.NewReader(body[:3]), iotest.ErrReader(ErrOffline))))
	}
	return out, nil
}

func (c *MemoryConverter) Leave(viewer string) {
	if c.Left != nil {
		c.Left <- viewer
	}
}

func (c *MemoryConverter) Converters(string) playback.Converters {
	return playback.Converters{Sound: true, Picture: true}
}

func (c *MemoryConverter) Use(o *Options) { o.Converter = c }

// Take returns the requests since the last call.
func (c *MemoryConverter) Take() (list []convert.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	list, c.requests = c.requests, nil
	return list
}
