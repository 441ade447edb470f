package access

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"path/filepath"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// The leader's settings and its library say who may use the library. Each node has a copy of the leader's
// answer, which it updates together with its list of ended login sessions. It also stores the answer in
// an encrypted file, so that it can check tickets after a start while no node leads.

const (
	joinedFile = "people" // name of the file with the list, in the directory of Options.EndedSessionsFile
	joinedAAD  = "people/1"
)

// joinedPeople is this node's list of the people who may use the library.
type joinedPeople struct {
	known atomic.Pointer[knownPeople]
	reads atomic.Int64 // number of reads of the list from the library or the leader that have begun

	mu        sync.Mutex
	lastRead  int64  // number of the read that has returned known; 0 = none; guarded by mu
	savedWith string // ID of the keys with which known is stored in the file; "" = the file is not up to date; guarded by mu
}

// knownPeople is an answer of the leader, with the settings that this node had when it asked.
type knownPeople struct {
	Leader teleplay.People  `json:"leader"`
	Own    *teleplay.People `json:"own"` // nil = the answer has no settings
}

// UnmarshalJSON also reads a file that has only the IDs of the people whom administrators have allowed.
func (k *knownPeople) UnmarshalJSON(b []byte) error {
	if json.Unmarshal(b, &k.Leader.Joined) == nil {
		return nil
	}
	type plain knownPeople
	return json.Unmarshal(b, (*plain)(k))
}

func (c *Checker) ownPeople() teleplay.People {
	s := c.settings.Load()
	return teleplay.People{Users: s.Users, Admins: s.Admins}
}

// people returns the leader's last answer. This node's own settings count only if they are newer.
func (c *Checker) people() teleplay.People {
	p, known := c.ownPeople(), c.joined.known.Load()
	if known == nil {
		return p
	}
	if known.Own != nil && slices.Equal(known.Own.Users, p.Users) && slices.Equal(known.Own.Admins, p.Admins) {
		return known.Leader
	}
	p.Joined, p.Chosen = known.Leader.Joined, known.Leader.Chosen
	return p
}

// updateJoinedPeople replaces the list of allowed people by the result of read, and closes the
// streams of people who are no longer allowed. If several calls overlap, the one that began last
// counts.
func (c *Checker) updateJoinedPeople(ctx context.Context, read func(context.Context) (teleplay.People, error)) error {
	j := &c.joined
	number := j.reads.Add(1)
	known := &knownPeople{Own: new(c.ownPeople())}
	var err error
	known.Leader, err = read(ctx)
	if err != nil {
		return fmt.Errorf("read the list of allowed people: %w", err)
	}
	j.mu.Lock()
	changed := false
	if number > j.lastRead {
		if changed = !reflect.DeepEqual(known, j.known.Load()); changed {
			j.known.Store(known)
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
	if err := keys.writeFile(c.joinedPath(), joinedAAD, c.joined.known.Load()); err != nil {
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
	var known knownPeople
	if err := c.Keys().readFile(c.joinedPath(), joinedAAD, &known); err == nil {
		c.joined.known.Store(&known)
	} else if !errors.Is(err, fs.ErrNotExist) {
		c.o.Log.Warn("saved list of allowed people cannot be read, ignoring it", slog.Any("err", err))
	}
}
