package jellyfin

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/access/limits"
	"github.com/teleplay/teleplay/internal/works"
)

// outlineCache has the outlines that the last long lists have needed, until the next commit of the catalog. So an app
// that pages through all songs reads them once. Only one such read runs at a time, which leaves the database to
// streams. The outlines only select and sort entries: describe reads again what the viewer sees.
type outlineCache struct {
	turn   limits.Slots
	recent []cachedOutlines // the newest first; guarded by turn
}

type cachedOutlines struct {
	watcher  int32
	ids      []int32
	changed  <-chan struct{}
	outlines map[int32]works.Outline // never modified
}

const (
	maxCachedLists = 6   // films, series and albums for two viewers
	longList       = 100 // works
)

func newOutlineCache() *outlineCache { return &outlineCache{turn: make(limits.Slots, 1)} }

func (c *outlineCache) outlines(ctx context.Context, r reader, ids []int32) (map[int32]works.Outline, error) {
	if len(ids) < longList {
		return r.view.Works().Outlines(ctx, ids...)
	}
	release, err := c.turn.Wait(ctx)
	if err != nil {
		return nil, err
	}
	defer release()
	wanted := cachedOutlines{watcher: r.viewer.Watcher(), ids: ids, changed: r.view.Changed()}
	c.recent = slices.DeleteFunc(c.recent, func(old cachedOutlines) bool { return old.changed != wanted.changed })
	for _, old := range c.recent {
		if old.watcher == wanted.watcher && slices.Equal(old.ids, ids) {
			return old.outlines, nil
		}
	}
	if wanted.outlines, err = r.view.Works().Outlines(ctx, ids...); err == nil {
		c.recent = slices.Insert(c.recent[:min(len(c.recent), maxCachedLists-1)], 0, wanted)
	}
	return wanted.outlines, err
}
