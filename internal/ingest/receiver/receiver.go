// Package receiver passes the files that clients send to the node on to the storage channel, and adds them to
// the library.
//
//  1. A request's body is cut into parts, which are checked and go to Telegram while further ones arrive (pieces.go). All
//     uploads share a fixed number of buffers (buffers.go).
//  2. The catalog records which parts Telegram has, and their sums (state.go), at the end of each request and once a second
//     (session.go). So an upload continues after a crash, and with another leader.
//  3. When a segment is complete, Telegram joins its parts into a document, and the bot posts it (posts.go). This
//     continues after the request has ended. The document is recorded before its post, and posting it can be
//     repeated, so each segment gets exactly one post. Joining uses up the parts: after a crash in that step the
//     segment is sent again. A photo is joined with a thumbnail, so that nobody must download it for one (photos.go).
//  4. With the last post, the catalog adds the file, with the hash of these sums.
package receiver

import (
	"cmp"
	"context"
	"io"
	"log/slog"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// Channel is the storage channel. Each method gets one segment as an upload of its own.
type Channel interface {
	// SaveParts sends the part at the offset u.Received. It must not use data after it has returned.
	SaveParts(ctx context.Context, u teleplay.ResumableUpload, data []byte) error
	// JoinParts and PostDocument fail with ErrPartsLost if parts must be sent again.
	JoinParts(ctx context.Context, u teleplay.ResumableUpload) (teleplay.UploadedDocument, error)
	// PostDocument makes only one post for a segment, however often it is called.
	PostDocument(ctx context.Context, u teleplay.ResumableUpload) (teleplay.Stored, error)
}

// Catalog stores uploads; catalog.DB implements it.
type Catalog interface {
	Upload(ctx context.Context, user, id int32) (teleplay.ResumableUpload, error)
	SaveUpload(ctx context.Context, u teleplay.ResumableUpload) (teleplay.ResumableUpload, error)
	FinishUpload(ctx context.Context, u teleplay.ResumableUpload, posted teleplay.Upload) (teleplay.File, error)
}

// Abandoned has the documents of dropped uploads that may have a post; catalog.DB.AbandonedDocuments implements it.
type Abandoned interface {
	Due(ctx context.Context, limit int) ([]teleplay.UploadedDocument, error)
	Resolve(ctx context.Context, document int64, message int32) error
}

// Options configure a Receiver. Channel and Catalog are required.
type Options struct {
	Channel Channel
	Catalog Catalog
	// SegmentSize is a multiple of teleplay.UploadPartSize; larger files are split into segments of this size.
	// 0 = only files that are too large for one post are split, into segments of teleplay.SegmentSize.
	SegmentSize  int64
	InOrder      bool                 // true = a request sends a part only when Telegram has the one before it
	PostInterval func() time.Duration // returns the pause that Telegram wants between posts; nil = none
	Added        func(teleplay.File)  // called for each new file; may be nil
	// Thumbnail makes the thumbnail of a photo from its temporary copy in TempDir; nil = photos are not copied.
	Thumbnail func(ctx context.Context, f teleplay.File, content *io.SectionReader) (teleplay.Thumb, error)
	TempDir   string
	// Run uses FindPost to look for the posts of the documents in Abandoned. It returns 0 if there is none. Both
	// may be nil.
	Abandoned Abandoned
	FindPost  func(context.Context, teleplay.UploadedDocument) (message int32, err error)
	Log       *slog.Logger // nil = no log
}

// Receiver takes the bytes of uploads. Any goroutine may use it.
type Receiver struct {
	o        Options
	buffers  *buffers
	copies   photoCopies
	decoding chan struct{}   // has an element while a thumbnail is made
	life     context.Context // ends with Run
	stop     context.CancelFunc
	posters  sync.WaitGroup

	mu       sync.Mutex // taken after the mutex of a session, never before it
	sessions map[sessionKey]*session
}

// New returns a Receiver.
func New(o Options) *Receiver {
	if o.PostInterval == nil {
		o.PostInterval = func() time.Duration { return 0 }
	}
	if o.Added == nil {
		o.Added = func(teleplay.File) {}
	}
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	r := &Receiver{o: o, buffers: newBuffers(), decoding: make(chan struct{}, 1), sessions: map[sessionKey]*session{}}
	r.copies.dir, r.copies.byUpload = o.TempDir, map[sessionKey]*photoCopy{}
	r.life, r.stop = context.WithCancel(context.Background())
	return r
}

const (
	// cleanUpEvery is how often Run does its work.
	cleanUpEvery = time.Minute
	// maxSearches is how many posts Run looks for each time. A search takes some requests to Telegram.
	maxSearches = 10
)

// Run cleans up after uploads until ctx ends. Then it stops all joining and posting, and waits for that.
func (r *Receiver) Run(ctx context.Context) {
	for sleep.For(ctx, cleanUpEvery) == nil {
		r.buffers.dropOld()
		r.copies.dropIdle(copyLife)
		r.saveAll(ctx)
		if err := r.deleteAbandoned(ctx); err != nil && ctx.Err() == nil {
			r.o.Log.Warn("looking for the posts of cancelled uploads failed, retrying", "err", err, "retry_in", cleanUpEvery)
		}
	}
	r.mu.Lock()
	r.stop()
	r.mu.Unlock()
	r.posters.Wait()
	r.copies.dropIdle(0)
}

// deleteAbandoned has the posts deleted that Telegram made for dropped uploads without its response arriving.
func (r *Receiver) deleteAbandoned(ctx context.Context) error {
	if r.o.Abandoned == nil || r.o.FindPost == nil {
		return nil
	}
	documents, err := r.o.Abandoned.Due(ctx, maxSearches)
	for _, d := range documents {
		message, err := r.o.FindPost(ctx, d)
		if err == nil {
			err = r.o.Abandoned.Resolve(ctx, d.ID, message)
		}
		if err != nil {
			return err
		}
	}
	return err
}

// Sizes returns the size of the largest file of one post, and that of the segments of larger files.
func (r *Receiver) Sizes() Sizes {
	if size := r.o.SegmentSize; size != 0 {
		return Sizes{Post: size, Segment: size}
	}
	return Sizes{Post: teleplay.MaxUploadSize, Segment: teleplay.SegmentSize}
}

// Sizes says how new uploads are split.
type Sizes struct {
	Post    int64 // size of the largest file that becomes one post
	Segment int64 // size of the segments of larger files; 0 = there are no larger files
}

// Max returns the size of the largest file.
func (s Sizes) Max() int64 { return max(s.Post, teleplay.MaxSegments*s.Segment) }

// SegmentSize returns the SegmentSize for the upload of a file, or fails if the file is too large.
func (s Sizes) SegmentSize(file int64) (int64, error) {
	switch {
	case file > s.Max():
		return 0, wording.Fail(teleplay.ErrInvalid, "too_large",
			texts.New("This file is too large. A file can have at most {size}.", texts.Values{"size": binarySize(s.Max())}))
	case file > s.Post:
		return s.Segment, nil
	}
	return 0, nil
}

func binarySize(n int64) texts.Message {
	if n%(1<<30) == 0 {
		return texts.New("{number} GiB", texts.Values{"number": n >> 30})
	}
	return texts.New("{number} MiB", texts.Values{"number": n >> 20})
}
