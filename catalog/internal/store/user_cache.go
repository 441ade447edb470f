package store

import (
	"reflect"
	"sync"
	"time"
)

// userCache holds data of one user that is too slow to read for each request. The package comment says how it stays current.
type userCache struct {
	lastUsed time.Time // when the cached data was last used; guarded by DB.mu
	ofParts  sync.Map  // see Cached
}

// Cached returns what a part of the catalog caches about a user. There is one value of each type T. It begins as the
// zero value, and is dropped with the user's other cached data.
func Cached[T any](d *DB, user int32) *T {
	values, key := &d.cacheOf(user).ofParts, reflect.TypeFor[T]()
	value, found := values.Load(key)
	if !found {
		value, _ = values.LoadOrStore(key, new(T))
	}
	return value.(*T)
}

func (d *DB) cacheOf(user int32) *userCache {
	d.mu.Lock()
	defer d.mu.Unlock()
	c := d.userCaches[user]
	if c == nil {
		c = &userCache{}
		d.userCaches[user] = c
	}
	c.lastUsed = d.Now()
	return c
}

// Shrinker is a value of Cached that can free part of its memory, even for a user whose data is kept.
type Shrinker interface {
	// DropIdle drops data that was last used before a time, and all of it unless hasRoom is true. It must not wait.
	DropIdle(before time.Time, hasRoom bool)
}

// Retention says what stays of the cached data of an idle user.
type Retention int

const (
	RetainNothing Retention = iota
	RetainUsual             // all but the data of each Shrinker
	RetainAll
)

// DropCaches drops the cached data of each user that was not used for longer than idle, except for the users in kept.
func (d *DB) DropCaches(idle time.Duration, kept map[int32]Retention) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for user, c := range d.userCaches {
		if kept[user] == RetainNothing && d.Now().Sub(c.lastUsed) > idle {
			delete(d.userCaches, user)
		}
		for _, value := range c.ofParts.Range {
			if s, ok := value.(Shrinker); ok {
				s.DropIdle(d.Now().Add(-idle), kept[user] == RetainAll)
			}
		}
	}
}
