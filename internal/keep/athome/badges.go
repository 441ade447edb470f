package athome

import (
	"context"

	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Badges says what a person keeps, and which files are at home: all their bytes are on the disks of the
// person's site. For the zero value, nothing is kept or at home.
type Badges struct {
	keeper  *Keeper
	site    string
	covered Covered
	where   whereabouts.Map
}

// Badges returns the badges for one response; k may be nil. If the catalog fails, nothing counts as
// kept, because a badge is no reason to refuse a list or to report a stored change as failed.
func (k *Keeper) Badges(ctx context.Context, p Person) Badges {
	if k == nil {
		return Badges{}
	}
	covered, err := k.o.Catalog.Covered(ctx, p.User)
	if err != nil && ctx.Err() == nil {
		k.o.Log.Warn("reading a user's keeps failed, so one response does not show them", "user", p.User, "err", err)
	}
	return Badges{k, p.Site, covered.At(k.siteOf(p)), k.whereabouts(ctx)}
}

// whereabouts returns a map that knows of no refusal if the catalog fails, for the same reason.
func (k *Keeper) whereabouts(ctx context.Context) whereabouts.Map {
	m, err := k.o.Whereabouts(ctx)
	if err != nil {
		return whereabouts.Map{}
	}
	return m
}

// Where returns where a file is.
func (b Badges) Where(f teleplay.File) whereabouts.Answer { return b.where.Of(f) }

// IsLastCopy reports whether only the disks at home have a file, also those of machines that are off.
func (b Badges) IsLastCopy(f teleplay.File) bool { return b.where.Lasting().Of(f).IsLastCopy() }

// KeepsFile reports whether one of the person's keeps covers a file.
func (b Badges) KeepsFile(f teleplay.File) bool { return b.covered.Has(f) }

// KeepsFolder reports whether the person keeps a folder or one above it.
func (b Badges) KeepsFolder(id int32) bool { return b.covered.Folders[id] }

// KeepsSeries reports whether the person keeps a whole series.
func (b Badges) KeepsSeries(key string) bool { return b.covered.Series[key] }

// AtHome reports whether a file can be read without Telegram.
func (b Badges) AtHome(f teleplay.File) bool {
	return b.keeper != nil && f.Size > 0 && b.keeper.o.Inventory.HasAll(b.site, f)
}

// EpisodesAtHome returns how many episodes of each series are at home.
func (b Badges) EpisodesAtHome(ctx context.Context, series ...teleplay.Series) ([]int, error) {
	if b.keeper == nil || len(series) == 0 {
		return make([]int, len(series)), nil
	}
	return b.keeper.o.Catalog.CountEpisodes(ctx, series, b.Filter())
}

// Filter returns a filter for the files that are at home.
func (b Badges) Filter() *teleplay.PostFilter {
	filter := &teleplay.PostFilter{Matches: b.AtHome}
	if b.keeper != nil {
		filter.Posts = b.keeper.o.Inventory.Posts(b.site)
	}
	return filter
}
