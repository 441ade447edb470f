package receiver

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

var (
	errCancelled = teleplay.Fail(teleplay.ErrNotFound, "", "This upload was cancelled.")
	errStopped   = teleplay.Fail(teleplay.ErrUnavailable, "no_leader", "This node no longer has the library. Try again.")
)

type sessionKey struct{ user, id int32 }

// session is an upload while requests or its poster use it, or while it has changes that the catalog lacks. So a
// failure of the database loses nothing.
type session struct {
	r     *Receiver
	key   sessionKey
	ctx   context.Context // ends when the upload is dropped or the Receiver stops
	end   context.CancelCauseFunc
	users int // guarded by r.mu

	thumb teleplay.Thumb // of a photo that has been joined; only the poster uses it

	saving sync.Mutex // held while the catalog is written, so that no older state replaces a newer one

	mu      sync.Mutex
	state   *state // nil until the first user has read it from the catalog
	unsaved bool
	savedAt time.Time
	losses  int       // how often Telegram has lost parts
	posting *posting  // nil = no poster is running
	failure error     // why the last poster has ended; nil = it had no more work
	retryAt time.Time // when a new part may start the poster again after a temporary failure
}

// use returns the session of an upload. The caller must release it.
func (r *Receiver) use(key sessionKey) *session {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.sessions[key]
	if s == nil {
		s = &session{r: r, key: key, savedAt: time.Now()}
		s.ctx, s.end = context.WithCancelCause(r.life)
		r.sessions[key] = s
	}
	s.users++
	return s
}

func (s *session) release() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.r.mu.Lock()
	defer s.r.mu.Unlock()
	if s.users--; s.users == 0 && (!s.unsaved || s.state.File != 0) {
		delete(s.r.sessions, s.key)
		s.end(nil)
	}
}

// serve calls f with the session of an upload, saves the changes, and returns the new status. The context of f
// also ends when the upload is dropped.
func (r *Receiver) serve(ctx context.Context, user, id int32, f func(context.Context, *session) error) (Status, error) {
	s := r.use(sessionKey{user, id}) // before the catalog is read: a session that ends later would have newer changes
	defer s.release()
	stored, err := r.o.Catalog.Upload(ctx, user, id)
	if err != nil {
		return Status{}, err
	}
	s.mu.Lock()
	if s.state == nil {
		s.state = newState(stored)
	} else if stored.File != 0 { // a commit can succeed although it has reported an error
		s.state.File = stored.File
	}
	s.mu.Unlock()

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(s.ctx, cancel)()
	if err = f(ctx, s); err != nil && s.ctx.Err() != nil {
		err = s.ended()
	}
	unsaved := s.save()
	if err == nil {
		err = unsaved
	}
	status := s.status()
	if err == nil && status.File != 0 {
		if stored.File == 0 { // only the catalog knows the hash of the file, and whether it has replaced another
			stored, err = r.o.Catalog.Upload(ctx, user, id)
		}
		status.Original, status.Doubt = stored.Original, stored.Doubt
	}
	return status, err
}

// ended returns why the context of the session has ended.
func (s *session) ended() error {
	if err := context.Cause(s.ctx); errors.Is(err, teleplay.ErrNotFound) {
		return err
	}
	return errStopped
}

func (s *session) status() Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.r.status(s.state)
}

// change calls f, which changes the state.
func (s *session) change(f func(*state)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f(s.state)
	s.unsaved = true
}

// save writes the state to the catalog if it has changed. Requests that end at the same time share a commit.
func (s *session) save() error {
	return s.write(func(ctx context.Context, u teleplay.ResumableUpload) error {
		saved, err := s.r.o.Catalog.SaveUpload(ctx, u)
		if err == nil {
			s.mu.Lock()
			defer s.mu.Unlock()
			s.state.Parts = s.state.Parts[len(u.Parts):]
			u := s.state
			u.Expires, u.Idle, u.Owner, u.Folders, u.Shared = saved.Expires, 0, saved.Owner, saved.Folders, saved.Shared
			u.Replace, u.Confirmed, u.Original = saved.Replace, saved.Confirmed, saved.Original // a client that begins the upload again can change them
		}
		return err
	}, false)
}

// write calls store with a copy of the state, if that has changed or always is true. It does so also after the
// upload was dropped, because the catalog must then delete the posts. The catalog limits the time.
func (s *session) write(store func(context.Context, teleplay.ResumableUpload) error, always bool) error {
	s.saving.Lock()
	defer s.saving.Unlock()
	s.mu.Lock()
	if s.state == nil || s.state.File != 0 || (!s.unsaved && !always) {
		s.mu.Unlock()
		return nil
	}
	u := s.state.snapshot()
	s.unsaved, s.savedAt = false, time.Now()
	s.mu.Unlock()
	err := store(context.WithoutCancel(s.ctx), u)
	if errors.Is(err, teleplay.ErrNotFound) {
		s.end(err)
	} else if err != nil {
		s.change(func(*state) {})
	}
	return err
}

// saveAll saves the sessions whose last save has failed.
func (r *Receiver) saveAll(ctx context.Context) {
	r.mu.Lock()
	keys := slices.Collect(maps.Keys(r.sessions))
	r.mu.Unlock()
	for _, key := range keys {
		if ctx.Err() != nil {
			return
		}
		s := r.use(key)
		if err := s.save(); err != nil && !errors.Is(err, teleplay.ErrNotFound) {
			r.o.Log.Warn("saving the state of an upload failed, retrying", "user", key.user, "err", err, "retry_in", cleanUpEvery)
		}
		s.release()
	}
}

// Stop ends all work for an upload that the catalog has dropped.
func (r *Receiver) Stop(user, id int32) {
	s := r.use(sessionKey{user, id})
	defer s.release()
	s.end(errCancelled)
	r.copies.drop(s.key)
}
