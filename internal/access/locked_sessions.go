package access

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"path/filepath"
	"slices"
	"sync"
)

// A node answers some requests without the leader, such as those for its status. For these, each node has a list of the
// locked login sessions, also in an encrypted file. Only the leader locks a session, so a silent leader locks none.

const (
	lockedFile = "locked" // name of the file with the list, in the directory of Options.EndedSessionsFile
	lockedAAD  = "locked/1"
)

// lockedSessions is this node's list of the login sessions that were locked when it last heard of them.
type lockedSessions struct {
	mu        sync.Mutex
	ids       []int32 // in ascending order; guarded by mu
	known     bool    // true = ids is newer than the file; guarded by mu
	savedWith string  // ID of the keys with which the file has ids; "" = the file is not up to date; guarded by mu
}

// IsLocked reports whether a login session is locked.
func (c *Checker) IsLocked(session int32) bool {
	if accounts := c.leader.Load(); accounts != nil {
		return accounts.Locks.has(session)
	}
	c.locked.mu.Lock()
	defer c.locked.mu.Unlock()
	return slices.Contains(c.locked.ids, session)
}

// AnswerLocked answers the call "locked": the login sessions that are locked now.
func (a *Accounts) AnswerLocked() ([]byte, error) { return json.Marshal(a.Locks.all()) }

// updateLocked reads the locks from this node's library if this node leads, and otherwise from the leader.
func (c *Checker) updateLocked(ctx context.Context) error {
	if accounts := c.leader.Load(); accounts != nil {
		return accounts.Locks.update(ctx)
	}
	var locked map[int32]bool
	if err := c.o.CallLeader(ctx, "locked", nil, &locked); err != nil {
		return fmt.Errorf("read the list of locked login sessions: %w", err)
	}
	c.rememberLocked(locked)
	return nil
}

func (c *Checker) lockedPath() string {
	return filepath.Join(filepath.Dir(c.o.EndedSessionsFile), lockedFile)
}

// rememberLocked replaces the list by the keys of locked. If its file cannot be written, the next update tries again.
func (c *Checker) rememberLocked(locked map[int32]bool) {
	l, keys := &c.locked, c.Keys()
	l.mu.Lock()
	defer l.mu.Unlock()
	if ids := slices.Sorted(maps.Keys(locked)); !slices.Equal(ids, l.ids) {
		l.ids, l.savedWith = ids, ""
	}
	l.known = true
	if c.o.EndedSessionsFile == "" || len(keys) == 0 || l.savedWith == keys[0].id {
		return
	}
	if err := keys.writeFile(c.lockedPath(), lockedAAD, l.ids); err != nil {
		c.o.Log.Warn("saving the list of locked login sessions failed, retrying", slog.Any("err", err))
		return
	}
	l.savedWith = keys[0].id
}

// loadLocked reads the list from its file. It ignores a file that is damaged or was encrypted with an unknown JWT_SECRET.
func (c *Checker) loadLocked() {
	c.locked.mu.Lock()
	defer c.locked.mu.Unlock()
	if c.o.EndedSessionsFile == "" || c.locked.known {
		return
	}
	if err := c.Keys().readFile(c.lockedPath(), lockedAAD, &c.locked.ids); err != nil && !errors.Is(err, fs.ErrNotExist) {
		c.o.Log.Warn("saved list of locked login sessions cannot be read, ignoring it", slog.Any("err", err))
	}
}
