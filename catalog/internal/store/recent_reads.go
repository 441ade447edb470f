package store

import (
	"context"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/apps/paths"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// recentLife is how long the result of a read is reused at most. So a change by another program shows this much later.
	recentLife = time.Second
	maxRecent  = 1024 // results in one RecentReads
)

// StreamReads are the reads that a request for the bytes of a file may need.
type StreamReads struct {
	Files, FilesIn RecentReads[FileKey, teleplay.File]
	Paths          RecentReads[PathKey, paths.Entry]
	Links          RecentReads[string, teleplay.Link]        // by the hash of the token
	Passwords      RecentReads[string, teleplay.AppPassword] // by the hash of the password
	Tokens         RecentReads[string, teleplay.Session]     // by the hash of an app's token
	Devices        RecentReads[int32, teleplay.Session]
	Opened         RecentReads[OpenedKey, time.Time]
	Unopened       RecentReads[[2]int32, bool] // by the id of a file and the number of its post
	Whereabouts    RecentReads[struct{}, whereabouts.Map]
}

type PathKey struct {
	User int32
	Path string
}

type FileKey struct{ User, Folder, ID int32 }

// RecentReads reuses the results of one kind of read until the next commit. Players request one range of a
// file after the other, and each request asks the same. The zero value is ready to use.
type RecentReads[K comparable, V any] struct {
	mu      sync.Mutex
	results map[K]V
	changed <-chan struct{} // the result of DB.Changed before all results were read
	since   time.Time       // when the first of them was read
}

// Read returns the recent result for the key, or else runs f in a read transaction. It remembers no errors.
// Callers must not change what a result refers to.
func (r *RecentReads[K, V]) Read(ctx context.Context, d *DB, what string, key K, f func(*Tx) (V, error)) (v V, err error) {
	err = d.withHook(ctx, what, func() (err error) {
		v, err = r.read(ctx, d, what, key, f)
		return err
	})
	return v, err
}

func (r *RecentReads[K, V]) read(ctx context.Context, d *DB, what string, key K, f func(*Tx) (V, error)) (v V, err error) {
	var results map[K]V
	if d.outerTx(ctx) == nil { // a write transaction must see its own changes, and others must not
		var found bool
		if v, found, results = r.find(d, key); found {
			return v, nil
		}
	}
	err = d.read(ctx, what, func(t *Tx) (err error) {
		v, err = f(t)
		return err
	})
	r.mu.Lock()
	defer r.mu.Unlock()
	if err == nil && results != nil && len(results) < maxRecent {
		results[key] = v // after a commit meanwhile, nobody looks into this map any more
	}
	return v, err
}

// find returns the recent result for a key, and the map for the results of reads that begin now.
func (r *RecentReads[K, V]) find(d *DB, key K) (v V, found bool, results map[K]V) {
	r.mu.Lock()
	defer r.mu.Unlock()
	changed, now := d.Changed(), d.Now()
	if changed != r.changed || now.Sub(r.since).Abs() >= recentLife {
		r.results, r.changed, r.since = map[K]V{}, changed, now
	}
	v, found = r.results[key]
	return v, found, r.results
}

type OpenedKey struct{ Session, File int32 }
