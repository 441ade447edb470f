package apitest

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// generatedSource is a source of chunks that computes the bytes of every file with FileBytes.
type generatedSource struct{}

func (generatedSource) Fetch(_ context.Context, w teleplay.Want, s teleplay.Sink) error {
	id, size := w.ID, w.Size
	s.Put(0, FileBytes(id.Message, id.Offset(), size))
	return nil
}

// FileBytes computes n bytes, starting at offset, of the test file with this storage message.
func FileBytes(message int32, offset int64, n int) []byte {
	b := make([]byte, n)
	for i := range b {
		at := uint64(offset+int64(i)) + uint64(message)<<40
		at = (at ^ at>>13) * 0x9e3779b97f4a7c15
		b[i] = byte(at >> 56)
	}
	return b
}

// MemoryChannel is a storage channel for uploads, and the source of their bytes. Other files have computed bytes.
type MemoryChannel struct {
	mu     sync.Mutex
	Files  map[int64][]byte        // by the random id of the upload
	saved  map[int64]map[int64]int // the lengths of their parts, by offset
	posted []int64
	Given  sync.Map // the bytes of other files that tests have filled, by their message
}

const firstPost = 500_000

// Receiver runs a receiver of uploads until the test ends.
func (srv *Server) Receiver(t testing.TB, segmentSize int64) *receiver.Receiver {
	r := receiver.New(receiver.Options{Channel: srv.Posts, Catalog: srv.DB, SegmentSize: segmentSize})
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { r.Run(ctx) })
	t.Cleanup(func() { stop(); running.Wait() })
	return r
}

func (c *MemoryChannel) SaveParts(_ context.Context, u teleplay.ResumableUpload, data []byte) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.Files[u.Random] == nil {
		c.Files[u.Random], c.saved[u.Random] = make([]byte, u.Size), map[int64]int{}
	}
	c.saved[u.Random][u.Received] = copy(c.Files[u.Random][u.Received:], data)
	return nil
}

// SavedBytes returns how many bytes of all uploads the channel has.
func (c *MemoryChannel) SavedBytes() (n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, parts := range c.saved {
		for _, length := range parts {
			n += length
		}
	}
	return n
}

func (c *MemoryChannel) JoinParts(_ context.Context, u teleplay.ResumableUpload) (teleplay.UploadedDocument, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if int64(len(c.saved[u.Random])) != (u.Size-1)/teleplay.UploadPartSize+1 {
		return teleplay.UploadedDocument{}, teleplay.ErrPartsLost
	}
	return teleplay.UploadedDocument{ID: u.Random, DC: 2}, nil
}

func (c *MemoryChannel) PostDocument(_ context.Context, u teleplay.ResumableUpload) (teleplay.Stored, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.posted = append(c.posted, u.Random)
	return teleplay.Stored{Message: int32(firstPost + len(c.posted) - 1), Date: time.Unix(1_800_000_000, 0)}, nil
}

func (c *MemoryChannel) Fetch(ctx context.Context, w teleplay.Want, s teleplay.Sink) error {
	if data, ok := c.Given.Load(w.ID.Message); ok {
		s.Put(0, data.([]byte)[w.ID.Offset():][:w.Size])
		return nil
	}
	if w.ID.Message < firstPost {
		return generatedSource{}.Fetch(ctx, w, s)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	s.Put(0, c.Files[c.posted[w.ID.Message-firstPost]][w.ID.Offset():][:w.Size])
	return nil
}
