package athome

import (
	"cmp"
	"context"
	"log/slog"
	"slices"

	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// Catalog stores the keeps; catalog/internal/keeps describes the methods.
type Catalog interface {
	List(ctx context.Context, user int32, everybody bool) ([]Keep, error)
	Find(ctx context.Context, user int32, t Target) (Keep, error)
	Add(ctx context.Context, user int32, t Target) (Keep, error)
	Remove(ctx context.Context, user, id int32, everybody bool) error
	SetLimit(ctx context.Context, bytes int64) error
	Covered(ctx context.Context, user int32) (Covered, error)
	CountEpisodes(ctx context.Context, series []teleplay.Series, filter *teleplay.PostFilter) ([]int, error)
	Targets(f teleplay.File) []Target
}

// Planner fetches the kept files.
type Planner interface {
	// For Limit and Fit, the site "" is the one with most room.
	Limit(ctx context.Context, site string) (Limit, error)
	// Fit fails with the code no_room if the files do not fit beside those that the catalog keeps now.
	Fit(ctx context.Context, site string, files []teleplay.File) error
	Progress(site string, files []teleplay.File) Progress
}

// Inventory knows which chunks the disks of each site have. Its methods call no other node.
type Inventory interface {
	HasAll(site string, f teleplay.File) bool
	Posts(site string) []int32 // Posts returns the posts of which the site has any chunk
	HasAllAnywhere(f teleplay.File) bool
	PostsAnywhere() []int32
}

// Options configure a Keeper. Only Log, Site and Sites are optional.
type Options struct {
	Catalog   Catalog
	Planner   Planner
	Inventory Inventory
	Safety    func(ctx context.Context, user int32, atHome *teleplay.PostFilter) (move.Safety, error) // of the catalog
	Log       *slog.Logger

	Whereabouts func(context.Context) (whereabouts.Map, error)

	Site  string          // of the leader
	Sites func() []string // returns all sites that have a known node; nil = there is one
}

// Keeper adds, lists and removes keeps. The leader has one Keeper.
type Keeper struct {
	o Options
	// adding has a value from the check of a new keep until the keep is stored. Otherwise two keeps
	// could both pass the check, and exceed the limit together.
	adding chan struct{}
}

// New returns a Keeper.
func New(o Options) *Keeper {
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	if o.Sites == nil {
		o.Sites = func() []string { return []string{o.Site} }
	}
	return &Keeper{o, make(chan struct{}, 1)}
}

// Person is the user who sends a request. The caller has checked the login and its scope.
type Person struct {
	User  int32
	Admin bool
	Site  string // the site of the node that the person uses; "" = the leader's
}

func (k *Keeper) siteOf(p Person) string { return cmp.Or(p.Site, k.o.Site) }

// OwnSite returns the person's site if there are several, and otherwise "".
func (k *Keeper) OwnSite(p Person) string {
	if len(k.o.Sites()) < 2 {
		return ""
	}
	return k.siteOf(p)
}

// Status is a keep with its progress: at its site, or at the person's if it is for all sites.
type Status struct {
	Keep
	Progress
	LastCopies int  // how many of its files only the disks at home have or may have, also those of a node that is switched off
	Elsewhere  bool // it is only for another site than the person's
}

func (k *Keeper) status(ctx context.Context, p Person, keep Keep) Status {
	where := k.whereabouts(ctx).Lasting()
	atHome := slices.DeleteFunc(slices.Clone(keep.Gone), func(f teleplay.File) bool { return !where.Of(f).AtHome })
	if len(atHome) > 0 {
		keep.Files = slices.Concat(keep.Files, atHome)
	}
	s := Status{Keep: keep, Progress: k.o.Planner.Progress(cmp.Or(keep.Target.Site, p.Site), keep.Files), Elsewhere: !keep.Target.IsFor(k.siteOf(p))}
	s.LastCopies = slicesx.Count(keep.Files, func(f teleplay.File) bool { return where.Of(f).IsLastCopy() })
	if s.LastCopies > 0 {
		s.Problem = wording.Sentences(s.Problem, texts.New(
			"Files that are gone from Telegram and have their last copy at home: {number}. Send them again before you stop keeping them.",
			texts.Values{"number": s.LastCopies}))
	}
	unsure := slices.DeleteFunc(slices.Concat(keep.Files, keep.Gone), func(f teleplay.File) bool {
		a := where.Of(f)
		return a.Reach != whereabouts.Gone || !a.Unsure
	})
	if len(unsure) > 0 {
		s.LastCopies += len(unsure)
		s.Problem = wording.Sentences(s.Problem, texts.New(
			"Files that are gone from Telegram and may have their last copy on a machine that has not answered yet: {number}.",
			texts.Values{"number": len(unsure)}))
	}
	if n := keep.Missing - len(atHome) - len(unsure); n > 0 {
		s.Problem = wording.Sentences(s.Problem, texts.New(
			"Files that are missing in the storage channel cannot be kept: {number}.",
			texts.Values{"number": n}))
	}
	return s
}

// List returns the person's keeps, the oldest first. An administrator gets everybody's.
func (k *Keeper) List(ctx context.Context, p Person) (list []Status, err error) {
	keeps, err := k.o.Catalog.List(ctx, p.User, p.Admin)
	for _, keep := range keeps {
		list = append(list, k.status(ctx, p, keep))
	}
	return list, err
}

// Add keeps something that the person sees. If the person already keeps it, Add returns that keep.
// It fails with the code no_room if the files do not fit.
func (k *Keeper) Add(ctx context.Context, p Person, t Target) (Status, error) {
	if t.Site != "" && !slices.Contains(k.o.Sites(), t.Site) {
		return Status{}, teleplay.Fail(teleplay.ErrNotFound, "", "There is no such house.")
	}
	select {
	case k.adding <- struct{}{}:
		defer func() { <-k.adding }()
	case <-ctx.Done():
		return Status{}, ctx.Err()
	}
	keep, err := k.o.Catalog.Find(ctx, p.User, t)
	if err == nil && keep.ID == 0 {
		if err = k.o.Planner.Fit(ctx, t.Site, keep.Files); err == nil {
			keep, err = k.o.Catalog.Add(ctx, p.User, t)
		}
	}
	if err != nil {
		return Status{}, err
	}
	return k.status(ctx, p, keep), nil
}

// Remove ends a keep of the person. An administrator may end anybody's. Only a file's owner releases its last copy.
func (k *Keeper) Remove(ctx context.Context, p Person, id int32) error {
	return k.o.Catalog.Remove(ctx, p.User, id, p.Admin)
}

// Targets returns the ways to keep a file: alone and, for an episode, with its season and with its series.
func (k *Keeper) Targets(f teleplay.File) []Target { return k.o.Catalog.Targets(f) }

// Limit returns the limit that everybody's keeps share, at the site with most room.
func (k *Keeper) Limit(ctx context.Context) (Limit, error) { return k.o.Planner.Limit(ctx, "") }

// LimitAt is Limit for the person's site, unless that has no room at all. Max stays the highest value for SetLimit.
func (k *Keeper) LimitAt(ctx context.Context, p Person) (Limit, error) {
	best, err := k.Limit(ctx)
	site := k.OwnSite(p)
	if err != nil || site == "" {
		return best, err
	}
	own, err := k.o.Planner.Limit(ctx, site)
	if own.Max == 0 {
		return best, err
	}
	own.Max = best.Max
	return own, err
}

// SetLimit changes the limit for an administrator; 0 = the default. It ends no keep: with a limit
// below what is kept, the sites store the last copies of missing files, and then the oldest keeps.
func (k *Keeper) SetLimit(ctx context.Context, p Person, bytes int64) error {
	switch limit, err := k.Limit(ctx); {
	case !p.Admin:
		return teleplay.ErrNotFound
	case bytes < 0:
		return teleplay.Fail(teleplay.ErrInvalid, "", "The limit must be a number of bytes, or 0 for the default.")
	case err != nil:
		return err
	case bytes > limit.Max:
		return teleplay.Fail(teleplay.ErrConflict, "no_room", wording.Untranslated(
			"The disks have room for at most %s of kept files. Choose a lower limit, or free some disk space.", teleplay.FormatSize(limit.Max)))
	}
	return k.o.Catalog.SetLimit(ctx, bytes)
}

// Safety says how much of the library is on the disks of any site, and which folders a user should keep.
func (k *Keeper) Safety(ctx context.Context, user int32) (move.Safety, error) {
	return k.o.Safety(ctx, user, &teleplay.PostFilter{Matches: k.o.Inventory.HasAllAnywhere, Posts: k.o.Inventory.PostsAnywhere()})
}
