package catalog_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/works"
)

type extraCache struct{ filled bool }

func (c *extraCache) DropIdle(_ time.Time, hasRoom bool) { c.filled = c.filled && hasRoom }

func TestRunPreloadsTheLibrariesThatFit(t *testing.T) {
	database := sqlite(t, false)
	synctest.Test(t, func(t *testing.T) {
		tc := newTestCatalog(t, database)
		small := tc.file(t, tc.a, "Heat (1995).mkv", 0)
		for i := range 30 {
			tc.file(t, tc.b, fmt.Sprintf("Tide (%d).mkv", 1970+i), 0)
		}
		tc.Parts().ProcessMemory = 16_000 // enough for one film with extra caches, or for two without
		ctx, stop := context.WithCancel(t.Context())
		done := make(chan error)
		go func() { done <- tc.Run(ctx) }()
		defer func() {
			stop()
			ok(t, <-done)
		}()
		indexedAfter := func(wait time.Duration) [2]int {
			tc.clock.advance(wait)
			time.Sleep(wait) // on the simulated clock
			synctest.Wait()
			return [2]int{len(tc.SearchEntries(tc.a)), len(tc.SearchEntries(tc.b))}
		}
		equal(t, indexedAfter(0), [2]int{0, 0})
		equal(t, indexedAfter(10*time.Second), [2]int{1, 0})
		equal(t, tc.found(t, tc.b, "1971"), "Tide (1971).mkv")
		equal(t, indexedAfter(5*time.Minute), [2]int{1, 30})
		extra := func() *extraCache { return store.Cached[extraCache](tc.Parts().DB, tc.a) }
		extra().filled = true
		equal(t, indexedAfter(time.Hour), [2]int{1, 0})
		equal(t, extra().filled, true)

		// A few changes wait for the next search, and many do not.
		tc.file(t, tc.a, "Ran (1985).mkv", 0)
		equal(t, indexedAfter(10*time.Second), [2]int{1, 0})
		execute(t, tc.openRaw(t), "BEGIN;"+strings.Repeat(fmt.Sprintf("UPDATE files SET width = width + 1 WHERE id = %d;", small.ID), 200)+"COMMIT")
		tc.Parts().SignalChange()
		equal(t, indexedAfter(10*time.Second), [2]int{2, 0})
		equal(t, indexedAfter(11*time.Minute), [2]int{2, 0})
		equal(t, extra().filled, false)
	})
}

// testSearchFollowsChanges compares the searches of an adult, a member and a child with their lists, and with a new index.
func testSearchFollowsChanges(t *testing.T, tc *testCatalog) {
	ctx, random := t.Context(), rand.New(rand.NewPCG(3, 4))
	shared, chosen := tc.folder(t, tc.a, "Shared", 0), tc.folder(t, tc.a, "Kids", 0)
	tc.share(t, tc.a, shared, teleplay.Share{})
	users := []int32{tc.a, tc.b, tc.profile(t, tc.a, nil, chosen)}
	folders, files := []int32{shared, chosen, tc.folder(t, tc.a, "Harbour", 0)}, []int32(nil)
	pick := func(ids []int32) int32 { return ids[random.IntN(len(ids))] }
	word := func() string { return []string{"Harbour", "Storm"}[random.IntN(2)] }
	name := func() string {
		return "Zed " + word() + []string{" (2001).mkv", " (2001).en.srt", " S01E01 - Thunder.mkv", ".jpg"}[random.IntN(4)]
	}
	results := func() (all []any) {
		for _, user := range users {
			q := teleplay.FileQuery{Sort: "name", HideCompanions: true, PerPage: 100}
			listed := must(tc.Files(ctx, user, q))(t)
			q.Search = "zed"
			equal(t, must(tc.Files(ctx, user, q))(t), listed)
			all = append(all, tc.found(t, user, "harbour"), tc.found(t, user, "strom"),
				folderNames(must(tc.FindFolders(ctx, user, "storm", 99))(t)), tc.listedWorks(t, user, works.Query{Search: "thunder"}))
		}
		return all
	}
	for step := range 80 {
		var err error
		switch action := random.IntN(10); {
		case action < 3 || files == nil:
			n := name()
			id := tc.addPaths(t, tc.a, n)[n]
			files = append(files, id)
			_, err = tc.ChangeFile(ctx, tc.a, id, teleplay.FileChange{Folder: new(pick(folders))})
		case action == 3:
			folders = append(folders, tc.folder(t, tc.a, fmt.Sprint(word(), step), 0))
		case action == 4:
			_, err = tc.ChangeFile(ctx, tc.a, pick(files), teleplay.FileChange{Name: new(name())})
		case action == 5:
			_, err = tc.ChangeFolder(ctx, tc.a, pick(folders), teleplay.FolderChange{Name: new(fmt.Sprint(word(), step))})
		case action < 8:
			_, err = tc.ChangeFolder(ctx, tc.a, pick(folders), teleplay.FolderChange{Parent: new(pick(folders))})
		case action == 8:
			err = tc.TrashFolder(ctx, tc.a, pick(folders), nil)
		default:
			_, _, err = tc.Restore(ctx, tc.a, nil, folders)
		}
		if _, refused := errors.AsType[*teleplay.Error](err); !refused {
			ok(t, err)
		}
		tc.found(t, tc.a, "zed") // updates the index
		if step%10 == 9 {
			updated := results()
			tc.DropCaches()
			equal(t, updated, results())
		}
	}
}
