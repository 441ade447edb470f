package store_test

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/pressly/goose/v3"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// waitingDialect lets a test choose how long each attempt waits for a connection.
type waitingDialect struct {
	sqldb.Dialect
	wait func() time.Duration
}

func (d waitingDialect) Timeouts() (wait, total time.Duration) { return d.wait(), time.Hour }

func TestPositionOutlastsALargeWrite(t *testing.T) {
	catalogtest.Run(t, testPositionOutlastsALargeWrite)
}

func testPositionOutlastsALargeWrite(t *testing.T, tc *catalogtest.Catalog) {
	const folder = 1_000_001
	ctx, film := t.Context(), tc.NewFile(t, tc.B, "film.mp4", 0).ID
	catalogtest.FillLibrary(t, tc.Database, tc.A, 1, 10_000, 11_000, 1)
	check.OK(t, catalogtest.RefreshKeys(ctx, tc.DB))

	// The first two attempts to save run out of time at once. The third one waits.
	var attemptsLeft atomic.Int32
	waiting := make(chan struct{}, 1)
	tc.Dialect = waitingDialect{tc.Dialect, func() time.Duration {
		left := attemptsLeft.Add(-1)
		if left > 0 {
			return 0
		} else if left == 0 {
			waiting <- struct{}{}
		}
		return time.Minute
	}}
	saveDuring := func(name string, position float64, job func(context.Context) error) {
		saved := make(chan error, 1)
		check.Must(tc.Once(ctx, tc.A, name, []byte(name), func(inside context.Context) ([]byte, error) { // Once keeps the transaction open
			check.OK(t, job(inside))
			waits := tc.Writer.Stats().WaitCount
			check.Must(tc.Progress(ctx, tc.B, film))(t)
			check.Equal(t, tc.Writer.Stats().WaitCount, waits)

			attemptsLeft.Store(3)
			go func() {
				_, err := tc.SaveProgress(ctx, tc.B, film, teleplay.ProgressUpdate{Position: position})
				saved <- err
			}()
			select {
			case <-waiting:
			case err := <-saved:
				t.Fatalf("saving a position has ended during the %s, with the error %v", name, err)
			}
			return []byte("done"), nil
		}))(t)
		check.OK(t, <-saved)
		check.Equal(t, check.Must(tc.Progress(ctx, tc.B, film))(t).Position, position)
		tc.Clock.Advance(time.Minute)
	}
	saveDuring("deletion", 20, func(ctx context.Context) error { return tc.TrashFolder(ctx, tc.A, folder, nil) })
	saveDuring("restore", 30, func(ctx context.Context) error {
		_, _, err := tc.Restore(ctx, tc.A, nil, []int32{folder})
		return err
	})

	attemptsLeft.Store(2) // without a large write, the usual limit holds
	_, err := tc.SaveProgress(ctx, tc.B, film, teleplay.ProgressUpdate{Position: 40})
	check.Equal(t, errors.Is(err, teleplay.ErrUnavailable), true)
}

// On PostgreSQL, each further update of a row in one transaction is slower than the one before.
func TestDeletingASeriesNotesItsWorkOnce(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		var paths []string
		for i := range 12 {
			paths = append(paths, fmt.Sprintf("Coast/Coast S01E%02d.mkv", i+1))
		}
		folder := tc.AddPaths(t, tc.A, paths...)["Coast"]
		const newest = `SELECT max(number) FROM work_changes`
		before := tc.StoredNumber(t, newest)
		check.OK(t, tc.TrashFolder(t.Context(), tc.A, folder, nil))
		updates := tc.StoredNumber(t, newest) - before
		if updates == 0 || (tc.Dialect.Goose() == goose.DialectPostgres && updates > 2) { // the second one makes the work due for grouping
			t.Errorf("the work's row was updated %d times", updates)
		}
	})
}
