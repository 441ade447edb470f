// Package finder finds the intros and credits of the episodes whose bytes are at home. It runs on the leader, and downloads nothing.
//
// A series becomes due when chunks of it arrive on any disk, when it is regrouped, or when a player asks for its skips. So the
// work does not grow with the library. Due series take turns. A turn reads the sound of one file (reading.go), and compares
// the files whose neighbours have changed (comparing.go). The catalog has all results, so a new leader continues.
package finder

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// interval is how often the finder looks for changes.
	interval = 2 * time.Second
	// A scan of the inventory reads all posts at home, so the pause after it grows with their number.
	scanPausePerPost, maxScanPause = 20 * time.Millisecond, 20 * time.Second
	// retryTime is the pause of a series after a failure.
	retryTime = time.Minute
	// turnTimeout ends a turn whose node has frozen.
	turnTimeout = 10 * time.Minute
	// maxAsked limits the series for which requests of players are remembered.
	maxAsked = 256
)

// Catalog is the catalog's part Sounds.
type Catalog interface {
	SeriesOf(ctx context.Context, posts []int32) ([]int32, error)
	Regrouped(ctx context.Context, seen map[int32]int64) (series []int32, now map[int32]int64, err error)
	Episodes(ctx context.Context, series int32) ([]skips.File, error)
	Sound(context.Context, teleplay.File) (*skips.Sound, error)
	SetSound(context.Context, teleplay.File, *skips.Sound) error
	Skips(context.Context, teleplay.File) ([]skips.Skip, error)
	SetResult(context.Context, teleplay.File, skips.Result) error
}

// Decoder is convert.Service.
type Decoder interface {
	CanProbe() bool
	HomeFacts(context.Context, teleplay.File) (facts.Facts, error)
	HomeSound(ctx context.Context, f teleplay.File, track int, span skips.Span) ([]int16, error)
}

// Options configures a Finder.
type Options struct {
	Catalog   Catalog
	Changed   func() <-chan struct{} // of the catalog
	Inventory *inventory.Index
	Decoder   Decoder
	Log       *slog.Logger // nil = silent
}

// Finder finds skips while Run runs. Any goroutine may call Skips.
type Finder struct {
	o Options

	mu    sync.Mutex
	asked map[int32]int32 // for a series: the file for which a player has asked since the last look

	// Run owns the rest.
	looked         time.Time
	nextScan       time.Time
	disks, catalog <-chan struct{} // closed if they have changed since; nil before the first look
	home           map[posts.Key]inventory.Amount
	regrouped      map[int32]int64
	due            []*dueSeries        // in the order of their turns
	paused         map[int32]time.Time // files that are not read before a time
	failures       map[int32]int       // how often in a row the reading of a file has failed
	comparer       skips.Comparer
}

type dueSeries struct {
	id      int32
	playing int32 // the file for which a player has asked last; 0 = none
	asked   bool  // whether it has asked since the last turn
	after   time.Time
}

// New returns a Finder.
func New(o Options) *Finder {
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	return &Finder{o: o, asked: map[int32]int32{}, paused: map[int32]time.Time{}, failures: map[int32]int{}}
}

// Skips returns what was found in a file so far, and lets its series go first. A file that is no episode has none.
func (f *Finder) Skips(ctx context.Context, file teleplay.File) ([]skips.Skip, error) {
	if file.Work == nil || !file.Work.IsEpisode() {
		return nil, nil
	}
	f.mu.Lock()
	if len(f.asked) < maxAsked {
		f.asked[file.Work.ID] = file.ID
	}
	f.mu.Unlock()
	return f.o.Catalog.Skips(ctx, file)
}

// Run works until ctx ends. It waits while no node has ffmpeg.
func (f *Finder) Run(ctx context.Context) {
	for ctx.Err() == nil {
		if !f.o.Decoder.CanProbe() || !f.step(ctx) {
			_ = sleep.For(ctx, interval)
		}
	}
}

// step gives the next series its turn, and reports whether there was one.
func (f *Finder) step(ctx context.Context) bool {
	if time.Since(f.looked) >= interval {
		f.looked = time.Now()
		if err := f.look(ctx); err != nil {
			f.o.Log.Debug("cannot find out which series are at home", "err", err)
		}
	}
	i := slices.IndexFunc(f.due, func(s *dueSeries) bool { return !s.after.After(time.Now()) })
	if i < 0 {
		return false
	}
	series := f.due[i]
	f.due = slices.Delete(f.due, i, i+1)
	again, err := f.turn(ctx, series)
	if err != nil && ctx.Err() == nil {
		f.o.Log.Warn("finding intros failed, retrying", "series", series.id, "retry_in", retryTime, "err", err)
		again = time.Now().Add(retryTime)
	}
	series.after, series.asked = again, false
	if !again.IsZero() {
		f.due = append(f.due, series)
	}
	return true
}

// turn returns when the series needs its next turn; zero = never.
func (f *Finder) turn(ctx context.Context, series *dueSeries) (again time.Time, err error) {
	ctx, cancel := context.WithTimeout(ctx, turnTimeout)
	defer cancel()
	files, err := f.o.Catalog.Episodes(ctx, series.id)
	if err != nil {
		return again, err
	}
	e := episodes{Finder: f, files: files, sounds: map[int32]*skips.Sound{}}
	e.playing = max(0, slices.IndexFunc(files, func(file skips.File) bool { return file.ID == series.playing }))
	again = e.readNext(ctx, series.asked)
	more, err := e.compareChanged(ctx)
	if more {
		again = time.Now()
	}
	return again, err
}

// look makes the series due that have changed. A new file that is not grouped when its chunks arrive counts as regrouped later.
func (f *Finder) look(ctx context.Context) error {
	maps.DeleteFunc(f.paused, func(_ int32, until time.Time) bool { return !until.After(time.Now()) })
	if hasChanged(f.catalog) {
		changed := f.o.Changed()
		series, now, err := f.o.Catalog.Regrouped(ctx, f.regrouped)
		if err != nil {
			return err
		}
		f.catalog, f.regrouped = changed, now
		f.putFirst(series...)
	}
	if hasChanged(f.disks) && !f.looked.Before(f.nextScan) {
		changed, home := f.o.Inventory.Changed(), f.o.Inventory.Amounts()
		var numbers []int32
		for key, amount := range home {
			if amount != f.home[key] {
				numbers = append(numbers, key.Number)
			}
		}
		series, err := f.o.Catalog.SeriesOf(ctx, numbers)
		if err != nil {
			return err
		}
		f.disks, f.home = changed, home
		f.nextScan = f.looked.Add(min(time.Duration(len(home))*scanPausePerPost, maxScanPause))
		f.putFirst(series...)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	for series, file := range f.asked {
		f.putFirst(series)
		f.due[0].playing, f.due[0].asked = file, true
	}
	clear(f.asked)
	return nil
}

func hasChanged(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return c == nil
	}
}

// putFirst gives the next turns to some series, because new bytes matter more than the backlog after an upgrade.
func (f *Finder) putFirst(series ...int32) {
	for _, id := range series {
		s := &dueSeries{id: id}
		if i := slices.IndexFunc(f.due, func(s *dueSeries) bool { return s.id == id }); i >= 0 {
			s.playing, s.asked = f.due[i].playing, f.due[i].asked
			f.due = slices.Delete(f.due, i, i+1)
		}
		f.due = slices.Insert(f.due, 0, s)
	}
}
