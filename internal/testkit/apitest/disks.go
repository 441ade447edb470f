package apitest

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// MemoryDisks is the planner and the inventory of a test server. It has the posts that the test has put
// there, and refuses a keep that is larger than the limit.
type MemoryDisks struct {
	db    *catalog.DB
	mu    sync.Mutex
	posts map[string][]int32 // by site
}

func (d *MemoryDisks) keeper() *athome.Keeper {
	return athome.New(athome.Options{Catalog: d.db.Keeps, Planner: d, Inventory: d, Whereabouts: d.db.Whereabouts, Site: "default", Sites: d.sites})
}

// sites returns the leader's site, and the others that have a file.
func (d *MemoryDisks) sites() []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return append(slices.DeleteFunc(slices.Sorted(maps.Keys(d.posts)), func(site string) bool { return site == "" }), "default")
}

func (d *MemoryDisks) Put(site string, files ...teleplay.File) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, f := range files {
		d.posts[site] = append(d.posts[site], f.Message)
	}
}

func (d *MemoryDisks) Posts(site string) []int32 {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.posts[site])
}

func (d *MemoryDisks) HasAll(site string, f teleplay.File) bool {
	return slices.Contains(d.Posts(site), f.Message)
}

func (d *MemoryDisks) HasAllAnywhere(f teleplay.File) bool { return d.HasAll("", f) }
func (d *MemoryDisks) PostsAnywhere() []int32              { return d.Posts("") }

func (d *MemoryDisks) CopyOf(f teleplay.File) whereabouts.Copy {
	if d.HasAllAnywhere(f) {
		return whereabouts.Kept
	}
	return whereabouts.Incomplete
}

func (d *MemoryDisks) CopiesBySite(f teleplay.File) map[string]whereabouts.Copy {
	return map[string]whereabouts.Copy{"default": d.CopyOf(f)}
}

func (d *MemoryDisks) Limit(ctx context.Context, _ string) (l athome.Limit, err error) {
	l.Default, l.Max = 1<<40, 2<<40
	if l.Bytes, err = d.db.Keeps.Limit(ctx); l.Bytes == 0 {
		l.Bytes = l.Default
	}
	return l, err
}

func (d *MemoryDisks) Fit(ctx context.Context, site string, files []teleplay.File) error {
	limit, err := d.Limit(ctx, site)
	if d.Progress("", files).Size > limit.Bytes {
		return teleplay.Fail(teleplay.ErrConflict, "no_room", "It does not fit.")
	}
	return err
}

func (d *MemoryDisks) Progress(site string, files []teleplay.File) (p athome.Progress) {
	for _, f := range files {
		p.Size += f.Size
		if d.HasAll(site, f) {
			p.Stored += f.Size
		} else {
			p.Left += 1500 * time.Millisecond
		}
	}
	return p
}
