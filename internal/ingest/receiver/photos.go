package receiver

import (
	"context"
	"io"
	"os"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/media/thumbnail"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxCopy and maxCopies limit the bytes of one copy and of all copies.
	maxCopy, maxCopies = 100 << 20, 256 << 20
	// copyLife is how long the copy of an interrupted upload is kept.
	copyLife = 10 * time.Minute
	// thumbnailTimeout is how long a photo waits for its thumbnail, also behind other photos.
	thumbnailTimeout = 10 * time.Second
	// maxThumbnailBytes is the size of the largest thumbnail that a node downloads from Telegram.
	maxThumbnailBytes = 64 << 10
)

// photoCopies has a temporary copy of each photo that is being uploaded, for its thumbnail. A photo without a
// whole copy is posted without a thumbnail, and the ingest queue then downloads it.
type photoCopies struct {
	dir string

	mu       sync.Mutex
	byUpload map[sessionKey]*photoCopy
	size     int64
}

type photoCopy struct {
	file    *os.File // it also disappears after a crash
	size    int64
	parts   map[int64]bool // by their offsets
	written time.Time
}

// begin makes room for the copy of an upload, if there is any.
func (all *photoCopies) begin(key sessionKey, size int64) error {
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.byUpload[key] != nil || size > maxCopy || all.size+size > maxCopies {
		return nil
	}
	file, err := system.CreateScratch(all.dir, "photo")
	if err != nil {
		return err
	}
	all.byUpload[key], all.size = &photoCopy{file, size, map[int64]bool{}, time.Now()}, all.size+size
	return nil
}

// write adds a part to the copy of an upload, if it has one. A failed write leaves the copy incomplete.
func (all *photoCopies) write(key sessionKey, offset int64, part []byte) {
	all.mu.Lock()
	c := all.byUpload[key]
	all.mu.Unlock()
	if c == nil {
		return
	}
	if _, err := c.file.WriteAt(part, offset); err == nil {
		all.mu.Lock()
		defer all.mu.Unlock()
		c.parts[offset], c.written = true, time.Now()
	}
}

// whole returns the copy of an upload, or nil if that lacks a part. Reading fails after the copy was dropped.
func (all *photoCopies) whole(key sessionKey) *io.SectionReader {
	all.mu.Lock()
	defer all.mu.Unlock()
	c := all.byUpload[key]
	if c == nil || int64(len(c.parts))*partSize < c.size {
		return nil
	}
	return io.NewSectionReader(c.file, 0, c.size)
}

func (all *photoCopies) drop(key sessionKey) {
	all.dropIf(func(k sessionKey, _ *photoCopy) bool { return k == key })
}

// dropIdle drops the copies that have got no part for at least this time.
func (all *photoCopies) dropIdle(idle time.Duration) {
	all.dropIf(func(_ sessionKey, c *photoCopy) bool { return time.Since(c.written) >= idle })
}

func (all *photoCopies) dropIf(matches func(sessionKey, *photoCopy) bool) {
	all.mu.Lock()
	defer all.mu.Unlock()
	for key, c := range all.byUpload {
		if matches(key, c) {
			_ = c.file.Close()
			delete(all.byUpload, key)
			all.size -= c.size
		}
	}
}

// beginCopy begins the copy of a photo of which Telegram has no part yet. The caller holds s.mu.
func (s *session) beginCopy() {
	u := s.state
	if s.r.o.Thumbnail == nil || u.File != 0 || len(u.Segments) > 1 || len(u.Segments[0].Parts) > 0 || u.Segments[0].Document.ID != 0 ||
		postedFile(u).File.Kind != teleplay.Image {
		return
	}
	if err := s.r.copies.begin(s.key, u.Size); err != nil {
		s.r.o.Log.Warn("an uploaded photo cannot be copied, so it will be downloaded for its thumbnail", "err", err)
	}
}

// thumbnails has the two thumbnails of a photo, or none.
type thumbnails struct {
	own    teleplay.Thumb // for the catalog
	posted []byte         // a smaller one for Telegram, from which a restored library gets it
}

// makeThumbnails makes those of one photo at a time, because decoding needs much memory. It returns after
// thumbnailTimeout, also if a decoder does not stop.
func (s *session) makeThumbnails() thumbnails {
	content := s.r.copies.whole(s.key)
	if content == nil {
		return thumbnails{}
	}
	ctx, cancel := context.WithTimeout(s.ctx, thumbnailTimeout)
	defer cancel()
	select {
	case s.r.decoding <- struct{}{}:
	case <-ctx.Done():
		return thumbnails{}
	}
	s.mu.Lock()
	f := postedFile(s.state).File
	s.mu.Unlock()
	result := make(chan thumbnails, 1)
	s.r.posters.Go(func() {
		var made thumbnails
		defer func() {
			_ = recover() // decoders may panic on damaged files. The ingest queue tries again, and logs each failure
			<-s.r.decoding
			result <- made
		}()
		if own, err := s.r.o.Thumbnail(ctx, f, content); err == nil {
			made.own = own
			made.posted, _ = thumbnail.Scaled(ctx, own.Bytes, teleplay.MaxUploadThumbnailSide, maxThumbnailBytes)
		}
	})
	select {
	case made := <-result:
		return made
	case <-ctx.Done():
		return thumbnails{}
	}
}
