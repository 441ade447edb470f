package access

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
)

// Besides the users in AUTH_USERS, those people may use the library whom an administrator has
// allowed in the chat with the bot. The library stores them. Each node has a list of their Telegram
// IDs, which it updates together with its list of ended login sessions. It also stores the list in
// an encrypted file, so that it can check their tickets after a start while no node leads.

const (
	joinedFile = "people" // name of the file with the list, in the directory of Options.EndedSessionsFile
	joinedAAD  = "people/1"
)

// joinedPeople is this node's list of the people whom administrators have allowed.
type joinedPeople struct {
	ids   atomic.Pointer[[]int64]
	reads atomic.Int64 // number of reads of the list from the library or the leader that have begun

	mu        sync.Mutex
	lastRead  int64  // number of the read that has returned ids; 0 = none; guarded by mu
	savedWith string // ID of the keys with which ids is stored in the file; "" = the file is not up to date; guarded by mu
}

func (j *joinedPeople) list() []int64 {
	if ids := j.ids.Load(); ids != nil {
		return *ids
	}
	return nil
}

// updateJoinedPeople replaces the list of allowed people by the result of read, and closes the
// streams of people who are no longer allowed. If several calls overlap, the one that began last
// counts.
func (c *Checker) updateJoinedPeople(ctx context.Context, read func(context.Context) ([]int64, error)) error {
	j := &c.joined
	number := j.reads.Add(1)
	ids, err := read(ctx)
	if err != nil {
		return fmt.Errorf("read the list of allowed people: %w", err)
	}
	j.mu.Lock()
	changed := false
	if number > j.lastRead {
		if changed = !slices.Equal(ids, j.list()); changed {
			j.ids.Store(&ids)
			j.savedWith = ""
		}
		j.lastRead = number
		c.saveJoinedPeople()
	}
	j.mu.Unlock()
	if changed {
		c.stopRefused()
	}
	return nil
}

func (c *Checker) joinedPath() string {
	return filepath.Join(filepath.Dir(c.o.EndedSessionsFile), joinedFile)
}

// saveJoinedPeople writes the list of allowed people to its file if the file is not up to date. If
// this fails, the next update of the list tries again. The caller must hold c.joined.mu.
func (c *Checker) saveJoinedPeople() {
	keys := c.Keys()
	if c.o.EndedSessionsFile == "" || len(keys) == 0 || c.joined.savedWith == keys[0].id {
		return
	}
	if err := keys.writeFile(c.joinedPath(), joinedAAD, c.joined.list()); err != nil {
		c.o.Log.Warn("saving the list of allowed people failed, retrying", slog.Any("err", err))
		return
	}
	c.joined.savedWith = keys[0].id
}

// loadJoinedPeople reads the list of allowed people from its file, unless this node already has a
// newer list. It ignores a file that is damaged or was encrypted with an unknown JWT_SECRET.
func (c *Checker) loadJoinedPeople() {
	c.joined.mu.Lock()
	defer c.joined.mu.Unlock()
	if c.o.EndedSessionsFile == "" || c.joined.lastRead > 0 {
		return
	}
	var ids []int64
	if err := c.Keys().readFile(c.joinedPath(), joinedAAD, &ids); err == nil {
		c.joined.ids.Store(&ids)
	} else if !errors.Is(err, fs.ErrNotExist) {
		c.o.Log.Warn("saved list of allowed people cannot be read, ignoring it", slog.Any("err", err))
	}
}
