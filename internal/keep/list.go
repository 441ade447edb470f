package keep

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/posts"
)

// The catalog changes with each report of a player, so the planner reads the list at most once in
// listInterval. A read may take listTimeout.
const listInterval, listTimeout = 2 * time.Second, 10 * time.Second

// Keeps is the part of the catalog that says what to keep.
type Keeps interface {
	Files(context.Context) ([]teleplay.File, error) // each file once, the most important first
	Limit(context.Context) (int64, error)           // the administrator's limit for a site in bytes; 0 = the default
}

// list has the files to keep and their limit, from one read of Keeps. It never changes.
type list struct {
	files [][]teleplay.Segment // the posts of each file
	posts map[posts.Key]bool
	limit int64

	lastCopies map[posts.Key]teleplay.Segment // the posts of all missing files
	keptGone   [][]teleplay.Segment           // the posts of each missing file that somebody keeps
}

// listReader reads the list again after the catalog has changed.
type listReader struct {
	keeps   Keeps
	gone    func(context.Context) (kept, others []teleplay.File, err error)
	changed func() <-chan struct{}
	// last is nil until a read has succeeded, and stays the same pointer while the content is the same.
	last     atomic.Pointer[list]
	nextPoll time.Time // used only by poll

	turn     chan struct{}   // has a value while somebody reads, and so guards outdated
	outdated <-chan struct{} // closed when last may be outdated
}

// poll is read for the planner's passes. It reads a long list less often.
func (r *listReader) poll(ctx context.Context) error {
	if time.Now().Before(r.nextPoll) {
		return nil
	}
	l, err := r.read(ctx)
	if err != nil {
		r.nextPoll = time.Now().Add(listTimeout)
		return err
	}
	r.nextPoll = time.Now().Add(listInterval + l.cost() - passInterval/2)
	return nil
}

// cost returns the pause that keeps reading the list, or planning for it, a small part of the node's work.
func (l *list) cost() time.Duration {
	return time.Duration(len(l.posts)+len(l.lastCopies)) * 200 * time.Microsecond
}

// read returns the current list.
func (r *listReader) read(ctx context.Context) (*list, error) {
	ctx, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()
	select {
	case r.turn <- struct{}{}:
		defer func() { <-r.turn }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	last := r.last.Load()
	if !isClosed(r.outdated) {
		return last, nil
	}
	changed := r.changed()
	files, err := r.keeps.Files(ctx)
	if err != nil {
		return nil, fmt.Errorf("read the kept files: %w", err)
	}
	l := &list{posts: map[posts.Key]bool{}}
	if l.limit, err = r.keeps.Limit(ctx); err != nil {
		return nil, fmt.Errorf("read the limit for kept files: %w", err)
	}
	kept, others, err := r.gone(ctx)
	if err != nil {
		return nil, fmt.Errorf("read the missing files: %w", err)
	}
	l.addGone(kept, others)
	for _, f := range files {
		if !l.posts[firstPost(f)] && !l.isLastCopy(firstPost(f)) && storable(f) {
			l.files = append(l.files, f.Posts())
			for _, post := range f.Posts() {
				l.posts[post.Key()] = true
			}
		}
	}
	r.outdated = changed
	if last != nil && last.limit == l.limit && slices.EqualFunc(last.files, l.files, slices.Equal) &&
		maps.Equal(last.lastCopies, l.lastCopies) && slices.EqualFunc(last.keptGone, l.keptGone, slices.Equal) {
		return last, nil
	}
	r.last.Store(l)
	return l, nil
}

// storable reports whether a file has bytes, and posts that can have them.
func storable(f teleplay.File) bool {
	return firstPost(f).Valid() && f.Size > 0 && f.Has(teleplay.Range{})
}

func firstPost(f teleplay.File) posts.Key { return f.Posts()[0].Key() }

func sizeOf(file []teleplay.Segment) (n int64) {
	for _, post := range file {
		n += post.Size
	}
	return n
}
