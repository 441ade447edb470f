package access

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// An ended login session stays in the list for endedRetention. After that time, all its access
// tokens and tickets have expired.
const endedRetention = maxAccessLife + 2*clockLeeway

// endedSessions is this node's list of the login sessions, app passwords and shares that have ended in
// the last day. So the node can refuse their tokens and tickets without a query to the library.
type endedSessions struct {
	now      func() time.Time
	log      *slog.Logger
	filePath string
	keys     func() Keyring

	fileMu sync.Mutex

	mu sync.Mutex
	// loaded is true if this node has read the list of ended login sessions at least once, from its file, its library
	// or the leader. It is guarded by mu.
	loaded bool
	// endedAt says when each login session ended, by its token ID. The key for an app password or a share is the
	// negative of its ID. It is guarded by mu.
	endedAt map[int32]time.Time
	saved   bool
}

// update adds the login sessions that listEnded returns to the list of ended sessions. It
// removes sessions that ended so long ago that all their access tokens and tickets have expired.
func (s *endedSessions) update(ctx context.Context, listEnded func(context.Context, time.Time) ([]teleplay.Session, error)) error {
	since := s.now().Add(-endedRetention)
	ended, err := listEnded(ctx, since)
	if err != nil {
		return fmt.Errorf("read the list of ended login sessions: %w", err)
	}
	s.mu.Lock()
	for id, at := range s.endedAt {
		if at.Before(since) {
			delete(s.endedAt, id)
			s.saved = false
		}
	}
	for _, e := range ended {
		if _, known := s.endedAt[e.ID]; !known {
			s.saved = false
		}
		s.endedAt[e.ID] = e.Revoked
	}
	s.loaded = true
	s.mu.Unlock()
	return nil
}

// add makes this node refuse the tokens and tickets of a login session from now on. Other
// nodes learn from the leader that the session has ended, usually within 20 s.
func (s *endedSessions) add(session int32) {
	s.mu.Lock()
	s.endedAt[session], s.saved = s.now(), false
	s.mu.Unlock()
	s.save()
}

func (s *endedSessions) markUnsaved() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.saved = false
}

// has reports whether a login session is in this node's list of ended sessions.
func (s *endedSessions) has(session int32) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, dead := s.endedAt[session]
	return dead
}

// shareEnd returns when a share has ended, if it is in this node's list; 0 = no share.
func (s *endedSessions) shareEnd(share int32) (at time.Time, ended bool) {
	if share == 0 {
		return at, false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	at, ended = s.endedAt[-share]
	return at, ended
}

// CheckLoaded returns an error until this node has read the list of ended login sessions
// for the first time. Without AUTH_USERS it also needs the list of people, or it would refuse everybody.
func (c *Checker) CheckLoaded(context.Context) error {
	if c.joined.known.Load() == nil && len(c.ownPeople().Users) == 0 {
		return ErrNotLoaded
	}
	s := &c.ended
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.loaded {
		return ErrNotLoaded
	}
	return nil
}

// HasEnded reports whether this node knows that the login session of a viewer has ended, or has got another profile.
func (c *Checker) HasEnded(v Viewer) bool { return c.ended.has(v.tokenID()) }

// The list of ended login sessions is also stored in a file, so that a node that starts while no
// node leads can check tickets. The file is encrypted and authenticated: somebody who can write to
// the file must not be able to remove a session from the list.

const endedAAD = "ended/1"

// save writes the list of ended login sessions to its file if the file is not up to
// date. If this fails, the next update of the list tries again.
func (s *endedSessions) save() {
	s.mu.Lock()
	saved := s.saved
	s.mu.Unlock()
	if saved { // if the list of ended login sessions has not changed, save does not wait for another call that is writing the file
		return
	}
	s.fileMu.Lock() // only one call writes to the file at a time, so that an older list of ended login sessions never replaces a newer one
	defer s.fileMu.Unlock()
	s.mu.Lock()
	ended := maps.Clone(s.endedAt)
	saved, s.saved = s.saved, true
	s.mu.Unlock()
	if saved || s.filePath == "" || len(s.keys()) == 0 {
		return
	}
	if err := s.keys().writeFile(s.filePath, endedAAD, ended); err != nil {
		s.log.Warn("saving the list of ended login sessions failed, retrying", slog.Any("err", err))
		s.markUnsaved()
	}
}

// load reads the list of ended login sessions from its file. It ignores a file that is
// damaged or was encrypted with an unknown JWT_SECRET.
func (s *endedSessions) load() {
	if s.filePath == "" {
		return
	}
	ended := map[int32]time.Time{}
	err := s.keys().readFile(s.filePath, endedAAD, &ended)
	if errors.Is(err, fs.ErrNotExist) {
		return
	}
	if err != nil {
		s.log.Warn("saved list of ended login sessions cannot be read, ignoring it", slog.Any("err", err))
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.endedAt, s.loaded = ended, true
}
