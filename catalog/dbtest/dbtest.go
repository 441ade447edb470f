// Package dbtest is for the tests of packages that use the catalog. They run with a real one. Before and After let them count,
// delay and fail its transactions, which they name by the description that the catalog passes to Read or Write.
package dbtest

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// Open returns an empty catalog in SQLite, which is closed at the end of the test.
func Open(t testing.TB) *catalog.DB {
	t.Helper()
	db := check.Must(catalog.Open(t.Context(), catalog.Options{URL: check.Must(sqlitetest.Create(t.TempDir()))(t)}))(t)
	t.Cleanup(func() { db.Close() })
	return db
}

// ErrDown is the error of a catalog whose database does not respond.
var ErrDown = teleplay.Fail(teleplay.ErrUnavailable, "catalog_down", "The library is not available right now. Try again in a few seconds.")

// ErrSkip from the function of Before makes a transaction succeed without running.
var ErrSkip = store.ErrSkip

// Watch calls f before each transaction, and again after it has succeeded. The caller of the transaction gets f's error.
func Watch(db *catalog.DB, f store.Hook) {
	earlier, later := db.Hook.Load(), f
	if earlier != nil {
		f = func(ctx context.Context, what string, succeeded bool) error {
			if err := (*earlier)(ctx, what, succeeded); err != nil {
				return err
			}
			return later(ctx, what, succeeded)
		}
	}
	db.Hook.Store(&f)
}

// Before calls f before each transaction with this description. If f fails, the transaction does not run. The test fails if
// there was no such transaction, so a changed description cannot go unnoticed.
func Before(t testing.TB, db *catalog.DB, what string, f func(context.Context) error) {
	watchOne(t, db, what, false, f)
}

// After is like Before, but calls f when the transaction has succeeded.
func After(t testing.TB, db *catalog.DB, what string, f func(context.Context) error) {
	watchOne(t, db, what, true, f)
}

// Fail makes each transaction with this description fail from now on.
func Fail(t testing.TB, db *catalog.DB, what string, err error) {
	Before(t, db, what, func(context.Context) error { return err })
}

// FailWhile makes the transactions with these descriptions fail with ErrDown while the result is true.
func FailWhile(t testing.TB, db *catalog.DB, descriptions ...string) *atomic.Bool {
	var fails atomic.Bool
	for _, what := range descriptions {
		Before(t, db, what, func(context.Context) error {
			if fails.Load() {
				return ErrDown
			}
			return nil
		})
	}
	return &fails
}

// Count counts the transactions with this description from now on.
func Count(t testing.TB, db *catalog.DB, what string) *atomic.Int32 {
	var n atomic.Int32
	Before(t, db, what, func(context.Context) error { n.Add(1); return nil })
	return &n
}

func watchOne(t testing.TB, db *catalog.DB, wanted string, after bool, f func(context.Context) error) {
	var seen atomic.Bool
	t.Cleanup(func() {
		if !seen.Load() && !t.Skipped() {
			t.Errorf("the catalog has had no transaction %q", wanted)
		}
	})
	Watch(db, func(ctx context.Context, what string, succeeded bool) error {
		if what != wanted || succeeded != after {
			return nil
		}
		seen.Store(true)
		return f(ctx)
	})
}

// ForgetDate makes a file look like one that has just been imported.
func ForgetDate(t testing.TB, db *catalog.DB, f teleplay.File) {
	t.Helper()
	exec(t, db, `UPDATE files SET message_date = NULL WHERE id = $1`, f.ID)
}

// Attach makes the only post of a file a post in an attached channel, and returns the file.
func Attach(t testing.TB, db *catalog.DB, f teleplay.File, channel int64) teleplay.File {
	t.Helper()
	exec(t, db, `INSERT INTO post_addresses (number, tag, channel, message, document, attached) VALUES ($1, 0, $2, $1, $3, true)`,
		f.Message, channel, f.Document)
	exec(t, db, `UPDATE files SET addressed = true, attached = true WHERE id = $1`, f.ID)
	return check.Must(db.File(t.Context(), f.User, f.ID))(t)
}

// LoseChannel makes an attached channel count as lost.
func LoseChannel(t testing.TB, db *catalog.DB, channel int64, forbidsSaving bool) {
	t.Helper()
	exec(t, db, `INSERT INTO detached_channels (channel, detached_at, forbids_saving) VALUES ($1, $2, $3)`, channel, sqldb.Time(time.Unix(1, 0)), forbidsSaving)
}

// AddStorageChannel makes a channel the current storage channel of a library that has had another one.
func AddStorageChannel(t testing.TB, db *catalog.DB, channel int64) {
	t.Helper()
	exec(t, db, `INSERT INTO later_channels (id, channel) SELECT count(*) + 1, $1 FROM later_channels`, channel)
}

func exec(t testing.TB, db *catalog.DB, query string, args ...any) {
	t.Helper()
	check.OK(t, db.Write(t.Context(), "prepare a test", func(tx *store.Tx) error {
		_, err := tx.Exec(query, args...)
		return err
	}))
}
