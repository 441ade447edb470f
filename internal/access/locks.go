package access

import (
	"context"
	"crypto/hmac"
	"encoding/base64"
	"fmt"
	"maps"
	"sync"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/access/limits"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A login session is open or locked. The access tokens of a locked one work only for choosing a profile, which opens it
// again. A lock is no end of access: running streams and earlier tickets continue.
//
// A session locks by itself if its app has asked for that, and has reported no open page for lockAfter. The catalog
// stores the lock. The times of the reports are only in the leader's memory, so a new leader counts from its start. But it
// locks at once the sessions that have long fetched no access token, which an open page needs.
//
// Reports are lost while the leader is silent or out of reach, and it cannot tell that from a closed page. So an open
// page gets a key, which it keeps only in its memory. A report with this key opens the session again.

// lockAfter is how long a login session stays open without an open page. Pages report once a minute.
const lockAfter = 5 * time.Minute

var ErrLocked = teleplay.Fail(teleplay.ErrDenied, "login_locked", "This login is locked. Open TelePlay, and choose who is watching.")

// Locks locks and opens login sessions. Only the leader has it.
type Locks struct {
	accounts *Accounts
	catalog  *catalog.DB
	since    time.Time    // when this node began to lead
	turn     limits.Slots // held while stored is read from the catalog or changed there, so that an older state never replaces a newer one

	mu       sync.Mutex
	stored   map[int32]bool      // true = locked, false = locks by itself; guarded by mu
	lastPage map[int32]time.Time // when each login session last had an open page; guarded by mu
}

func newLocks(a *Accounts) *Locks {
	return &Locks{accounts: a, catalog: a.catalog, since: a.checker.o.Now(), turn: make(limits.Slots, 1), lastPage: map[int32]time.Time{}}
}

// begin reads the locks for a new leader. The machine may have been off since the last page was closed.
func (l *Locks) begin(ctx context.Context) error {
	stored, err := l.catalog.Profiles.Locks(ctx)
	if err != nil {
		return fmt.Errorf("read the locks of login sessions: %w", err)
	}
	for id, locked := range stored {
		s, err := l.catalog.Session(ctx, id)
		if err == nil && !locked && l.since.Sub(s.LastSeen) > l.accounts.checker.o.AccessLife+lockAfter {
			err = l.catalog.Profiles.SetLocked(ctx, id, true)
		}
		if err != nil {
			return fmt.Errorf("lock an unused login session: %w", err)
		}
	}
	return l.update(ctx)
}

// PageReport is what an app says about itself.
type PageReport struct {
	AutoLock bool   // true = the app asks "Who is watching?" when it is opened
	Open     bool   // true = somebody has chosen a profile on this page; false = it still asks
	Key      string // from the page's last report; "" = it has none
}

// Report notes a report of the viewer's app, and returns whether the login session is locked. If not, an open page gets its key.
func (l *Locks) Report(ctx context.Context, v Viewer, r PageReport) (key string, locked bool, err error) {
	c := l.accounts.checker
	if locked = l.has(v.Session); r.Open && !locked { // this must also work while the catalog does not answer
		l.notePage(v.Session, c.o.Now())
	}
	s, err := l.accounts.sessionOf(ctx, v)
	if err != nil {
		return "", false, err
	}
	if r.Open {
		key = base64.RawURLEncoding.EncodeToString(hmacSHA256(s.Salt, fmt.Append(nil, "page ", tokenIDOf(s))))
	}
	if locked {
		if !r.Open || !hmac.Equal([]byte(r.Key), []byte(key)) {
			return "", true, nil
		}
		if err := l.open(ctx, s.ID); err != nil {
			return "", false, err
		}
	}
	wanted := teleplay.AutoLockOff
	if r.AutoLock {
		wanted = teleplay.AutoLockOn
	}
	if s.AutoLock != wanted {
		l.notePage(s.ID, s.Created)
		if err := l.catalog.Profiles.SetAutoLock(ctx, s.ID, wanted); err != nil {
			return "", false, err
		}
		err = l.update(ctx)
	}
	return key, l.has(s.ID), err
}

// has reports whether a login session is locked, also if the catalog does not say so yet.
func (l *Locks) has(session int32) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	locked, locks := l.stored[session]
	if locked || !locks {
		return locked
	}
	now := l.accounts.checker.o.Now()
	return now.Sub(l.since) >= lockAfter && now.Sub(l.lastPage[session]) >= lockAfter
}

// all returns the locked login sessions, each with whether the catalog has its lock.
func (l *Locks) all() map[int32]bool {
	l.mu.Lock()
	all := maps.Clone(l.stored)
	l.mu.Unlock()
	maps.DeleteFunc(all, func(session int32, _ bool) bool { return !l.has(session) })
	return all
}

func (l *Locks) notePage(session int32, at time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if at.After(l.lastPage[session]) {
		l.lastPage[session] = at
	}
}

// open unlocks a login session, as a page that is open now.
func (l *Locks) open(ctx context.Context, session int32) error {
	release, err := l.turn.Wait(ctx)
	if err != nil {
		return ctx.Err()
	}
	defer release()
	if l.has(session) {
		if err := l.catalog.Profiles.SetLocked(ctx, session, false); err != nil {
			return err
		}
	}
	l.notePage(session, l.accounts.checker.o.Now())
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.stored[session] {
		l.stored[session] = false
	}
	return nil
}

// update reads the locks from the catalog, and stores those that have become due.
func (l *Locks) update(ctx context.Context) error {
	release, err := l.turn.Wait(ctx)
	if err != nil {
		return ctx.Err()
	}
	defer release()
	stored, err := l.catalog.Profiles.Locks(ctx)
	if err != nil {
		return fmt.Errorf("read the locks of login sessions: %w", err)
	}
	c := l.accounts.checker
	old := c.o.Now().Add(-lockAfter)
	l.mu.Lock()
	l.stored = stored
	maps.DeleteFunc(l.lastPage, func(_ int32, at time.Time) bool { return at.Before(old) })
	l.mu.Unlock()
	locked := l.all()
	c.rememberLocked(locked)
	for session, isStored := range locked {
		if isStored {
			continue
		}
		if err := l.catalog.Profiles.SetLocked(ctx, session, true); err != nil {
			return err
		}
	}
	return nil
}
