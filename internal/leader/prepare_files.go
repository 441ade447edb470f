package leader

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// filePreparer returns a function that prefetches a file for a viewer, and detects the file's duration if it is still unknown. The function
// skips files of attached channels that nobody has played or downloaded yet, because apps trigger it even for files that they only list.
func filePreparer(db *catalog.DB, engine *node.Engine) func(f teleplay.File, second float64) {
	return func(f teleplay.File, second float64) {
		if unopened, err := db.Unopened.Has(context.Background(), f); unopened || err != nil {
			return
		}
		var store func(teleplay.Detected)
		if f.Duration == 0 {
			store = func(found teleplay.Detected) {
				// The catalog has its own timeout. If this fails, the ingest queue detects the duration later.
				_ = db.AddDetected(context.Background(), f, found)
			}
		}
		engine.PrepareAndDetect(f, second, store)
	}
}

const (
	// likelyRest is how long a film must stay the newest one, so that walking over cards reads nothing.
	likelyRest = time.Second
	// Somebody who rests on each card gets cardsAtOnce films prepared, and then one a minute.
	cardsAtOnce = 5
)

// likelyFilm is a film that a viewer will probably play from a second on.
type likelyFilm struct {
	teleplay.File
	second float64
	onPage bool // false = the viewer rests on its card
}

// noteLikely implements library.Services.PrepareLikely. For a card, it takes only the films that filePreparer skips.
func (l *Leader) noteLikely(f teleplay.File, second float64, onPage bool) {
	if f.Kind != teleplay.Video || f.Size <= 0 || l.o.Planning.NoFill {
		return
	}
	if unopened, _ := l.DB.Unopened.Has(context.Background(), f); onPage || unopened {
		select {
		case l.likely <- likelyFilm{f, second, onPage}:
		default:
		}
	}
}

// prepareLikelyFilms prepares the newest likely film until ctx ends. It reads when a scan could, and marks no film as opened.
func (l *Leader) prepareLikelyFilms(ctx context.Context) {
	var running sync.WaitGroup
	defer running.Wait()
	cards, stopPrevious := rate.NewLimiter(rate.Every(time.Minute), cardsAtOnce), func() {}
	for {
		select {
		case <-ctx.Done():
			return
		case f := <-l.likely:
			stopPrevious()
			running.Wait()
			ctx, stop := context.WithCancel(ctx)
			stopPrevious = stop
			running.Go(func() {
				wait := max(likelyRest, time.Until(l.Current().Bot.Channels().NextTurn().At))
				if sleep.For(ctx, wait) == nil && l.DB.Channels.Available(ctx, f.File) == nil && (f.onPage || cards.Allow()) {
					_ = l.o.Engine.PrepareLikely(ctx, f.File, f.second) // a player gets the same error when it reads
				}
			})
		}
	}
}

// openTimeout limits how long a player's request waits while the catalog marks a file of an attached channel as opened.
const openTimeout = time.Second

// openedNoter returns a function that marks a file of an attached channel as opened, that is, played or downloaded. The
// ingest jobs read such a file only after it has been opened.
func openedNoter(db *catalog.DB, log *slog.Logger) func(context.Context, teleplay.File) {
	return func(ctx context.Context, f teleplay.File) {
		if f.Message > 0 { // the file is not attached: the posts of attached files have negative numbers
			return
		}
		ctx, cancel := context.WithTimeout(ctx, openTimeout)
		defer cancel()
		if err := db.Unopened.Open(ctx, f); err != nil {
			log.Debug("cannot record that a file was opened, trying again at its next request", "file", f.ID, "err", err)
		}
	}
}

// watchedFilms wraps the catalog, and marks a file as opened when keep.Watchers looks it up, which happens for every file that is being played.
// Without this, files played from a playlist would never be marked, because a node streams them without sending a request to the leader.
type watchedFilms struct {
	keep.Films
	opened func(context.Context, teleplay.File)
}

func (w watchedFilms) File(ctx context.Context, user, id int32) (teleplay.File, error) {
	f, err := w.Films.File(ctx, user, id)
	if err == nil {
		w.opened(ctx, f)
	}
	return f, err
}

// fileReader returns a function that reads a whole file into memory.
func fileReader(engine *node.Engine) func(context.Context, teleplay.File) ([]byte, error) {
	return func(ctx context.Context, f teleplay.File) ([]byte, error) {
		b := make([]byte, f.Size)
		_, err := engine.Background(ctx, f).ReadAt(b, 0)
		return b, err
	}
}

// detailsTimeout limits how long a player waits while the node loads an imported file's details from Telegram. The file also plays without them.
const detailsTimeout = 3 * time.Second

// detailsLoader returns a function that loads a file's missing details, such as its date, from Telegram and stores them. Files from the
// command teleplay import lack these details. The API calls the function each time before it serves such a file, until the details are stored.
func detailsLoader(db *catalog.DB, pool *telegram.Pool, log *slog.Logger) func(context.Context, teleplay.File) teleplay.File {
	return func(ctx context.Context, f teleplay.File) teleplay.File {
		ctx, cancel := context.WithTimeout(ctx, detailsTimeout)
		defer cancel()
		m, sent, err := pool.Describe(ctx, f.Message)
		if err == nil {
			var whole teleplay.File
			if whole, err = db.Complete(ctx, f.User, f.ID, m, sent); err == nil {
				return whole
			}
		}
		log.Info("cannot load the details of an imported file from Telegram, trying again when the file is played next", "file", f.ID, "err", err)
		return f
	}
}
