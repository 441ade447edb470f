package keep

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// watchTime is how long a player must have shown signs before its film is fetched. Two pauses of 10 s between
	// progress reports are enough, also if the first report was late.
	watchTime = 18 * time.Second
	// minPlayed is by how many seconds the reported position must have changed. It is short, because a film on a slow
	// line stops early, and then needs filling most.
	minPlayed = 3
	// leaveTime is how long after the last sign a viewer counts as gone.
	leaveTime = 2 * time.Minute
	// rereadTime is how often the files of a viewer are read again: the next episode may have arrived, or the viewer
	// may have lost access. retryTime replaces it after an error.
	rereadTime, retryTime = 30 * time.Second, 5 * time.Second
	// maxWatchers limits the viewers of a cluster, and maxUserWatchers those of one user.
	maxWatchers, maxUserWatchers = 256, 32
	// readTimeout limits the catalog's time for the files of all viewers.
	readTimeout = 5 * time.Second
)

// Films is the part of the catalog that finds what a user will watch.
type Films interface {
	File(ctx context.Context, user, id int32) (teleplay.File, error)
	Next(ctx context.Context, user, id int32) (*teleplay.File, error)
	Subtitles(ctx context.Context, user, id int32) ([]teleplay.File, error)
}

// Viewer is one player with one file. Nodes send it to each other as JSON.
type Viewer struct {
	Client string `json:"client"` // the same for all requests of the player
	User   int32  `json:"user"`
	File   int32  `json:"file"`
	Guest  bool   `json:"guest"` // true = the player has a public link of the user, and cannot go on to the next episode
}

// Watchers knows on the leader who watches which film, from progress reports and from the Readings of all nodes. A
// player that shows both signs has two wishes, which name the same chunks. Any goroutine may use it.
type Watchers struct {
	films Films
	log   *slog.Logger

	mu       sync.Mutex
	watchers map[watcherKey]*watcher
	count    int // of all watchers that there have been
}

type watcherKey struct {
	Viewer
	site    string
	reports bool // true = the signs are progress reports
}

type watcher struct {
	watcherKey
	number      int // orders the watchers by their first sign
	began, seen time.Time
	watching    bool
	first, at   position // first is the lowest position so far

	film, next film // film has the size 0 while it is unknown, or not one to fetch
	rereadAt   time.Time
}

// position is a place in a film: in seconds for progress reports, else in bytes.
type position struct {
	seconds, length float64 // length is that of the film as the player knows it; 0 = unknown
	offset          int64
}

func (p position) in(f teleplay.File) int64 {
	f.Duration = cmp.Or(p.length, f.Duration)
	return p.offset + bytesIn(f, p.seconds)
}

// NewWatchers returns Watchers that know no viewer yet.
func NewWatchers(films Films, log *slog.Logger) *Watchers {
	return &Watchers{films: films, log: log, watchers: map[watcherKey]*watcher{}}
}

// Progress takes a progress report. One that repeats the last position shows that the player is still open.
func (w *Watchers) Progress(site string, v Viewer, u teleplay.ProgressUpdate) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if one := w.sign(watcherKey{v, site, true}, position{seconds: u.Position, length: u.Duration}); one != nil && !one.watching {
		one.watching = time.Since(one.began) >= watchTime && math.Abs(one.at.seconds-one.first.seconds) >= minPlayed
	}
}

// Read takes the players that read steadily at a node of this site.
func (w *Watchers) Read(site string, readings []Reading) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, r := range readings {
		if one := w.sign(watcherKey{r.Viewer, site, false}, position{offset: max(r.Offset, 0)}); one != nil {
			one.watching = true
		}
	}
}

// sign notes that a player is at a position. It returns nil if there are too many. The caller holds w.mu.
func (w *Watchers) sign(key watcherKey, at position) *watcher {
	w.dropGone()
	one := w.watchers[key]
	if one == nil {
		if !w.makeRoom(key.User) {
			return nil
		}
		w.count++
		one = &watcher{watcherKey: key, number: w.count, began: time.Now(), first: at}
		w.watchers[key] = one
	}
	if one.watching && (at.seconds < one.first.seconds || at.offset < one.first.offset) {
		one.first = at
	}
	one.at, one.seen = at, time.Now()
	return one
}

func (w *Watchers) dropGone() {
	maps.DeleteFunc(w.watchers, func(_ watcherKey, one *watcher) bool { return time.Since(one.seen) >= leaveTime })
}

// makeRoom reports whether a user may have a further watcher. At the user's limit, the one with the oldest sign goes.
func (w *Watchers) makeRoom(user int32) bool {
	own := slices.DeleteFunc(slices.Collect(maps.Values(w.watchers)), func(one *watcher) bool { return one.User != user })
	if len(own) >= maxUserWatchers {
		delete(w.watchers, slices.MinFunc(own, func(a, b *watcher) int { return cmp.Or(a.seen.Compare(b.seen), a.number-b.number) }).watcherKey)
	}
	return len(w.watchers) < maxWatchers
}

// Wishes returns what the viewers will need, the earliest viewer first. Only one goroutine may call it at a time.
func (w *Watchers) Wishes(ctx context.Context) (wishes []Wish) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	for _, one := range w.watching() {
		if !time.Now().Before(one.rereadAt) {
			w.readFilms(ctx, one)
		}
		w.mu.Lock()
		first, at := one.first.in(one.film.File), one.at.in(one.film.File)
		w.mu.Unlock()
		if one.film.Size > 0 {
			wishes = append(wishes, viewerWish(one.site, one.film, one.next, first, at))
		}
	}
	return wishes
}

func (w *Watchers) watching() []*watcher {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.dropGone()
	list := slices.DeleteFunc(slices.Collect(maps.Values(w.watchers)), func(one *watcher) bool { return !one.watching })
	slices.SortFunc(list, func(a, b *watcher) int { return a.number - b.number })
	return list
}

// readFilms reads the film of a watcher and the next episode. If the catalog fails, the earlier result stays.
func (w *Watchers) readFilms(ctx context.Context, one *watcher) {
	var playing, next film
	f, err := w.films.File(ctx, one.User, one.File)
	if err == nil && f.Kind == teleplay.Video {
		if playing, err = withSubtitles(ctx, w.films, one.User, f); err == nil && !one.Guest {
			next, err = nextFilm(ctx, w.films, one.User, f.ID)
		}
	}
	if err != nil && !errors.Is(err, teleplay.ErrNotFound) {
		w.log.Debug("cannot read which files a viewer will need", "file", one.File, "err", err)
		one.rereadAt = time.Now().Add(retryTime)
		return
	}
	one.film, one.next, one.rereadAt = playing, next, time.Now().Add(rereadTime)
}

func withSubtitles(ctx context.Context, films Films, user int32, f teleplay.File) (film, error) {
	subtitles, err := films.Subtitles(ctx, user, f.ID)
	return film{f, subtitles}, err
}

// nextFilm returns the episode after a file. It has the size 0 if there is none.
func nextFilm(ctx context.Context, films Films, user, id int32) (film, error) {
	next, err := films.Next(ctx, user, id)
	if err != nil || next == nil {
		return film{}, err
	}
	return withSubtitles(ctx, films, user, *next)
}
