package browse_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/browse"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

type extraCache struct{ filled bool }

func (c *extraCache) DropIdle(_ time.Time, hasRoom bool) { c.filled = c.filled && hasRoom }

func TestRunPreloadsTheLibrariesThatFit(t *testing.T) {
	database := catalogtest.SQLite(t, true)
	synctest.Test(t, func(t *testing.T) {
		tc := catalogtest.New(t, database)
		small := tc.NewFile(t, tc.A, "Heat (1995).mkv", 0)
		for i := range 30 {
			tc.NewFile(t, tc.B, fmt.Sprintf("Tide (%d).mkv", 1970+i), 0)
		}
		tc.ProcessMemory = 16_000 // enough for one film with extra caches, or for two without
		ctx, stop := context.WithCancel(t.Context())
		done := make(chan error)
		go func() { done <- tc.Run(ctx) }()
		defer func() {
			stop()
			check.OK(t, <-done)
		}()
		indexedAfter := func(wait time.Duration) [2]int {
			tc.Clock.Advance(wait)
			time.Sleep(wait) // on the simulated clock
			synctest.Wait()
			return [2]int{len(browse.IndexEntries(tc.DB.DB, tc.A)), len(browse.IndexEntries(tc.DB.DB, tc.B))}
		}
		check.Equal(t, indexedAfter(0), [2]int{0, 0})
		check.Equal(t, indexedAfter(10*time.Second), [2]int{1, 0})
		check.Equal(t, tc.Found(t, tc.B, "1971"), "Tide (1971).mkv")
		check.Equal(t, indexedAfter(5*time.Minute), [2]int{1, 30})
		extra := func() *extraCache { return store.Cached[extraCache](tc.DB.DB, tc.A) }
		extra().filled = true
		check.Equal(t, indexedAfter(time.Hour), [2]int{1, 0})
		check.Equal(t, extra().filled, true)

		// A few changes wait for the next search, and many do not.
		tc.NewFile(t, tc.A, "Ran (1985).mkv", 0)
		check.Equal(t, indexedAfter(10*time.Second), [2]int{1, 0})
		catalogtest.Exec(t, tc.OpenRaw(t), "BEGIN;"+strings.Repeat(fmt.Sprintf("UPDATE files SET width = width + 1 WHERE id = %d;", small.ID), 200)+"COMMIT")
		tc.SignalChange()
		check.Equal(t, indexedAfter(10*time.Second), [2]int{2, 0})
		check.Equal(t, indexedAfter(11*time.Minute), [2]int{2, 0})
		check.Equal(t, extra().filled, false)

		// Bulk work is loaded only after it has ended.
		tc.RenameTo(t, small, "Warm (1995).mkv")
		for range 3 {
			tc.InTransaction(t, func(tx *store.Tx) error { return tx.AddEvents(tc.A, "file", "changed", make([]int32, 1000)...) })
			check.Equal(t, indexedAfter(4*time.Second), [2]int{2, 0})
		}
		check.Equal(t, indexedAfter(20*time.Second), [2]int{3, 0})
	})
}
