package leader

import (
	"context"
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// filePreparer returns a function that prefetches a file for a viewer, and detects its duration if the ingest queue has not done so
// yet. The function skips attached files that nobody has opened yet, because apps trigger it even for files that they only display.
func filePreparer(db *catalog.DB, engine *node.Engine) func(f teleplay.File, at int64) {
	return func(f teleplay.File, at int64) {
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
		engine.PrepareAndDetect(f, at, store)
	}
}

// openTimeout is how long a player waits at most while the catalog records that an attached file was opened.
const openTimeout = time.Second

// openedNoter returns a function that records that somebody plays or downloads an attached file, so that the ingest jobs read it.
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

// watchedFilms wraps the catalog for keep.Watchers, which looks up each file that is being played. The wrapper marks that file as
// opened. Otherwise the leader would miss files that are played from a playlist, because their tickets need no request to the leader.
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

// prepareNew prefetches the beginning and the index of a new file for its first viewer. It skips photos, because they arrive in
// thousands, and a viewer sees the thumbnail while a photo loads.
func prepareNew(engine *node.Engine, f teleplay.File) {
	if f.Kind != teleplay.Image {
		engine.Prepare(f, 0)
	}
}

// detailsTimeout is how long a player waits at most while the node loads the details of an imported
// file from Telegram. The file also plays without these details.
const detailsTimeout = 3 * time.Second

// detailsLoader returns a function that loads the details of an imported file from Telegram, such
// as its date, and stores them. The old library did not have these details. The API calls the
// function before it sends the file, until the details are stored.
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
