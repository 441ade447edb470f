package receiver

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// quickPost is how long a request waits for a post that its client can also wait for later.
	quickPost = 5 * time.Second
	// longPost is how long a request waits for the last post. Many proxies and clients give up after 30 s.
	longPost = 20 * time.Second
	// postTimeout limits the wait of one post in the queue of posts.
	postTimeout = 15 * time.Minute
	// A call to Telegram is repeated up to maxRetries times if it must wait for at most shortWait. Some clients of
	// tus never repeat a request.
	maxRetries = 2
	shortWait  = 20 * time.Second
)

var errQueued = teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy",
	"Telegram has the whole file, and its post waits for its turn. Try again.",
).After(time.Second)

// Finish joins and posts the segments of an upload that are complete. Without an error, the file is in the library
// or parts are missing.
func (r *Receiver) Finish(ctx context.Context, user, id int32) (Status, error) {
	return r.serve(ctx, user, id, func(ctx context.Context, s *session) error {
		return s.awaitPosts(ctx, longPost)
	})
}

// posting is one run of the poster.
type posting struct {
	ended chan struct{} // closed when err is set
	err   error
}

// awaitPosts starts the poster if it has work, and waits until it has ended. After limit it returns errQueued,
// and the poster continues.
func (s *session) awaitPosts(ctx context.Context, limit time.Duration) error {
	s.mu.Lock()
	run := s.startPoster()
	s.mu.Unlock()
	if run == nil {
		return nil
	}
	select {
	case <-run.ended:
		return run.err
	case <-time.After(limit):
		return errQueued
	case <-ctx.Done():
		return ctx.Err()
	}
}

// startPoster starts the goroutine that joins and posts segments, unless it is running, and returns its run; nil =
// it has no work. The caller holds s.mu.
func (s *session) startPoster() *posting {
	if s.posting != nil || !s.state.hasWork() {
		return s.posting
	}
	s.r.mu.Lock()
	defer s.r.mu.Unlock()
	run := &posting{ended: make(chan struct{})}
	s.posting, s.failure = run, nil
	if s.ctx.Err() != nil {
		s.endPoster(s.ended())
		return run
	}
	s.users++
	s.r.posters.Go(func() {
		defer s.release()
		for s.continuePoster(s.postStep()) {
		}
	})
	return run
}

// continuePoster reports whether the poster has further work after a step, and else records its end.
func (s *session) continuePoster(err error) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.ctx.Err() != nil && s.state.File == 0 {
		err = s.ended()
	}
	if err == nil && s.state.hasWork() {
		return true
	}
	s.endPoster(err)
	return false
}

func (s *session) endPoster(err error) {
	s.posting.err = err
	close(s.posting.ended)
	s.posting, s.failure, s.retryAt = nil, err, time.Now().Add(max(retryAfter(err), quickPost))
}

// postStep joins a segment, posts one, or adds the file.
func (s *session) postStep() error {
	s.mu.Lock()
	i := s.state.next()
	joined := i >= 0 && s.state.Segments[i].Document.ID != 0
	s.mu.Unlock()
	var err error
	switch {
	case i < 0:
		return s.addFile()
	case joined:
		err = s.post(i)
	default:
		err = s.join(i)
	}
	if !errors.Is(err, teleplay.ErrPartsLost) {
		return err
	}
	s.change(func(u *state) {
		s.losses++
		if missing, ok := errors.AsType[teleplay.PartMissingError](err); ok {
			u.expire(i, missing.Part)
		} else {
			u.restart(i)
		}
	})
	return s.save()
}

func (s *session) segment(i int) teleplay.ResumableUpload {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.state.segment(i)
}

func (s *session) join(i int) error {
	made := s.makeThumbnails()
	return patiently(s.ctx, func() error {
		segment := s.segment(i)
		segment.Thumbnail = made.posted
		document, err := s.r.o.Channel.JoinParts(s.ctx, segment)
		if err == nil {
			s.r.copies.drop(s.key)
			s.change(func(u *state) {
				u.Segments[i], s.thumb = teleplay.UploadSegment{Random: u.Segments[i].Random, Document: document}, made.own
			})
		}
		return err
	})
}

func (s *session) post(i int) error {
	// The catalog must have the document before it has a post. Saving also gives the folders for the caption.
	s.change(func(*state) {})
	if err := s.save(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(s.ctx, postTimeout)
	defer cancel()
	var post teleplay.Stored
	err := patiently(ctx, func() (err error) {
		post, err = s.r.o.Channel.PostDocument(ctx, s.segment(i))
		return err
	})
	if err != nil && ctx.Err() != nil {
		return errQueued
	} else if err != nil {
		return err
	}
	last := false
	s.change(func(u *state) {
		u.Segments[i].Message, u.Segments[i].Date = post.Message, post.Date
		last = u.postsLeft() == 0
	})
	if last {
		return s.addFile()
	}
	return s.save()
}

// addFile adds the file of an upload whose segments are all posted.
func (s *session) addFile() error {
	return s.write(func(ctx context.Context, u teleplay.ResumableUpload) error {
		posted := postedFile(&state{u})
		if len(s.thumb.Bytes) > 0 {
			posted.Thumb, posted.OwnThumb = false, s.thumb
		}
		f, err := s.r.o.Catalog.FinishUpload(ctx, u, posted)
		if err == nil {
			s.change(func(u *state) { u.File = f.ID })
			s.r.o.Added(f)
		}
		return err
	}, true)
}

func postedFile(u *state) teleplay.Upload {
	first, split := u.Segments[0], len(u.Segments) > 1
	posted := ingest.NamedUpload(u.Name, &teleplay.Media{
		Kind:     teleplay.MediaDocument,
		FileName: u.Name,
		MIME:     u.MIME,
		Size:     u.Size,
		Document: first.Document.ID,
		DC:       first.Document.DC,
		Thumb:    first.Document.Thumb && !split,
	}, teleplay.Stored{Message: first.Message, Date: first.Date})
	for i, s := range u.Segments {
		if split {
			posted.File.Segments = append(posted.File.Segments, teleplay.Segment{Message: s.Message, Document: s.Document.ID, Size: u.segmentRange(i).Length})
		}
	}
	return posted
}

// patiently calls f, and again after a short wait that its error asks for.
func patiently(ctx context.Context, f func() error) error {
	for retries := 0; ; retries++ {
		err := f()
		if wait := retryAfter(err); wait == 0 || wait > shortWait || retries == maxRetries || sleep.For(ctx, wait) != nil {
			return err
		}
	}
}

// retryAfter returns the wait that an error asks for, or 0.
func retryAfter(err error) time.Duration {
	if e, ok := errors.AsType[*teleplay.Error](err); ok && errors.Is(e, teleplay.ErrUnavailable) {
		return e.Retry
	}
	return 0
}

// lasting returns err unless it passes by itself.
func lasting(err error) error {
	if errors.Is(err, teleplay.ErrUnavailable) {
		return nil
	}
	return err
}
