package keep

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The catalog changes with each report of a player, so the planner reads the list at most once in
// listInterval. A read may take listTimeout.
const listInterval, listTimeout = 2 * time.Second, 10 * time.Second

// Keeps is the part of the catalog that says what to keep.
type Keeps interface {
	// FilesAndSites returns each file once, the most important first. sites has the ids of those that only some sites keep.
	FilesAndSites(context.Context) (files []teleplay.File, sites map[int32][]string, err error)
	Limit(context.Context) (int64, error) // the administrator's limit for a site in bytes; 0 = the default
}

// lists has the list of each site that a keep names, and under "" that of all others.
type lists map[string]*list

func (all lists) at(site string) *list { return cmp.Or(all[site], all[""]) }

// list has the files that a site must keep and their limit, from one read of Keeps. It never changes.
type list struct {
	files   [][]teleplay.Segment // the posts of each file
	posts   map[posts.Key]bool
	limit   int64
	anyKept bool // whether this or another site must keep a file

	lastCopies map[posts.Key]teleplay.Segment // the posts of all missing files
	keptGone   [][]teleplay.Segment           // the posts of each missing file that somebody keeps
}

// listReader reads the list again after the catalog has changed.
type listReader struct {
	keeps   Keeps
	gone    func(context.Context) (kept, others []teleplay.File, err error)
	changed func() <-chan struct{}
	// last is nil until a read has succeeded. Each list stays the same pointer while its content is the same.
	last     atomic.Pointer[lists]
	nextPoll time.Time // used only by poll

	turn     chan struct{}   // has a value while somebody reads, and so guards outdated
	outdated <-chan struct{} // closed when last may be outdated
}

// poll is read for the planner's passes. It reads a long list less often.
func (r *listReader) poll(ctx context.Context) error {
	if time.Now().Before(r.nextPoll) {
		return nil
	}
	all, err := r.read(ctx)
	if err != nil {
		r.nextPoll = time.Now().Add(listTimeout)
		return err
	}
	r.nextPoll = time.Now().Add(listInterval - passInterval/2)
	for _, l := range all {
		r.nextPoll = r.nextPoll.Add(l.cost())
	}
	return nil
}

// cost returns the pause that keeps reading the list, or planning for it, a small part of the node's work.
func (l *list) cost() time.Duration {
	return time.Duration(len(l.posts)+len(l.lastCopies)) * 200 * time.Microsecond
}

// read returns the current lists.
func (r *listReader) read(ctx context.Context) (lists, error) {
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
		return *last, nil
	}
	changed := r.changed()
	files, sites, err := r.keeps.FilesAndSites(ctx)
	if err != nil {
		return nil, fmt.Errorf("read the kept files: %w", err)
	}
	limit, err := r.keeps.Limit(ctx)
	if err != nil {
		return nil, fmt.Errorf("read the limit for kept files: %w", err)
	}
	kept, others, err := r.gone(ctx)
	if err != nil {
		return nil, fmt.Errorf("read the missing files: %w", err)
	}
	all := lists{"": nil}
	for _, names := range sites {
		for _, site := range names {
			all[site] = nil
		}
	}
	for site := range all {
		isHere := func(f teleplay.File) bool { return sites[f.ID] == nil || slices.Contains(sites[f.ID], site) }
		l := &list{posts: map[posts.Key]bool{}, limit: limit, anyKept: len(files)+len(kept) > 0}
		l.addGone(kept, others, isHere)
		l.addFiles(files, isHere)
		if last != nil && last.at(site).equal(l) {
			l = last.at(site)
		}
		all[site] = l
	}
	r.outdated = changed
	r.last.Store(&all)
	return all, nil
}

func (l *list) addFiles(files []teleplay.File, isHere func(teleplay.File) bool) {
	for _, f := range files {
		if isHere(f) && !l.posts[firstPost(f)] && !l.isLastCopy(firstPost(f)) && storable(f) {
			l.files = append(l.files, f.Posts())
			for _, post := range f.Posts() {
				l.posts[post.Key()] = true
			}
		}
	}
}

func (l *list) equal(o *list) bool {
	return l.limit == o.limit && l.anyKept == o.anyKept && slices.EqualFunc(l.files, o.files, slices.Equal) &&
		maps.Equal(l.lastCopies, o.lastCopies) && slices.EqualFunc(l.keptGone, o.keptGone, slices.Equal)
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
