package catalog

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// The leader loads the trees and indexes for the people who were active last, before they ask, as far as memory
// allows. It keeps these, and updates them after large changes. All others are loaded by a request, and dropped when idle.

const (
	// preloadDelay leaves the processor to the rest of a starting node first.
	preloadDelay = time.Second
	// After each round, preloading pauses for preloadPause, or preloadRest times as long as it has worked.
	preloadPause, preloadRest = 5 * time.Second, 4
	// preloadChanges is after how many changes a user's indexes are updated. The next request reads fewer in a few milliseconds.
	preloadChanges = 200
	// With bulkChanges from one round to the next, as after an import, preloading waits. The next changes would outdate its work.
	bulkChanges = 1000
	// maxPreloaded is for how many people and profiles preloading works.
	maxPreloaded = 50
	// userCacheIdle is how long the cached data of other users is kept after its last use.
	userCacheIdle = 10 * time.Minute

	// Preloading fills at most a sixth of DB.ProcessMemory. Chunks take up to half of it.
	preloadShare, defaultProcessMemory = 6, 1 << 30
	// These are estimates in bytes: for the indexes of an owner, and for what each user of them adds.
	bytesPerFile, bytesPerFolder, bytesPerWork = 270, 700, 900
	userBytesPerWork                           = 60
	childBytesPerFile, childBytesPerFolder     = 60, 300
	extraBytesPerFile                          = 160 // for what a store.Shrinker keeps if there is room
)

// preloadedUser is a person or a profile whose indexes stay in memory.
type preloadedUser struct {
	id, person int32
	isChild    bool
	owners     []int32
	state      preloadState
	retention  store.Retention
	inBulk     bool // see bulkChanges
}

// preloadState shows when a user's indexes must be updated.
type preloadState struct {
	changes int64  // of the owners, when their libraries were last counted
	access  string // differs after a change of shares or of a child's limits
}

// librarySize describes the library of one owner.
type librarySize struct {
	files, folders, works, changes int64
	inBulk                         bool
}

// preloader has what preloading remembers from one round to the next.
type preloader struct {
	*DB
	sizes  map[int32]librarySize  // by owner
	loaded map[int32]preloadState // by user
}

func (d *DB) runPreloading(ctx context.Context) {
	l := preloader{DB: d}
	for pause := preloadDelay; sleep.For(ctx, pause) == nil; {
		changed, began := d.Changed(), time.Now()
		postponed, err := l.round(ctx)
		pause = max(preloadPause, preloadRest*time.Since(began))
		if err != nil && ctx.Err() == nil {
			pause = max(pause, sweepEvery)
			d.Log.Warn("loading the library into memory failed, retrying", "retry_in", pause, "err", err)
		}
		if err != nil || postponed {
			continue
		}
		select {
		case <-changed:
		case <-ctx.Done():
		}
	}
}

func (l *preloader) round(ctx context.Context) (postponed bool, _ error) {
	users, err := store.Read(ctx, l.DB.DB, "choose the libraries to load", l.choose)
	if err != nil {
		return false, err
	}
	kept, earlier := map[int32]store.Retention{}, l.loaded
	for _, u := range users {
		for _, id := range u.owners {
			kept[id] = max(kept[id], store.RetainUsual)
		}
		kept[u.id] = u.retention
	}
	l.preloaded.Store(&kept)
	l.loaded = map[int32]preloadState{}
	var errs []error
	for _, u := range users {
		if old, known := earlier[u.id]; known && old == u.state {
			l.loaded[u.id] = old
		} else if u.inBulk {
			postponed = true
		} else if err := l.load(ctx, u.id); err == nil {
			l.loaded[u.id] = u.state
		} else if !errors.Is(err, teleplay.ErrNotFound) { // a profile may have been deleted meanwhile
			errs = append(errs, err)
		}
	}
	return postponed, errors.Join(errs...)
}

// load reads what the home screen and a search read, and drops the results.
func (l *preloader) load(ctx context.Context, user int32) error {
	if _, err := l.FolderView(ctx, user, 0, teleplay.FolderQuery{PerPage: 1, OnlyFolders: true}); err != nil {
		return err
	}
	if _, err := l.Files(ctx, user, teleplay.FileQuery{PerPage: 1, HideCompanions: true}); err != nil {
		return err
	}
	for _, q := range []works.Query{
		{Kind: teleplay.WorkFilm, Sort: "added"}, {Kind: teleplay.WorkSeries, Sort: "added"}, {Kind: teleplay.WorkAlbum, Sort: "added"}, {Sort: "title"},
	} {
		q.Limit = 1
		if _, err := l.WorkLists.List(ctx, user, q); err != nil {
			return err
		}
	}
	return l.PreloadSearch(ctx, user)
}

// choose returns the users who were active last. It skips each one whose indexes do not fit into the remaining memory.
// What is left then goes to the lists of their other apps.
func (l *preloader) choose(t *store.Tx) (chosen []preloadedUser, err error) {
	users, err := recentUsers(t)
	if err == nil {
		err = l.updateSizes(t, users)
	}
	free, counted := cmp.Or(l.ProcessMemory, defaultProcessMemory)/preloadShare, map[int32]bool{}
	for _, u := range users {
		var needs int64
		for _, owner := range u.owners {
			s := l.sizes[owner]
			u.state.changes += s.changes
			u.inBulk = u.inBulk || s.inBulk
			needs += s.works * userBytesPerWork
			if u.isChild {
				needs += s.files*childBytesPerFile + s.folders*childBytesPerFolder
			}
			if !counted[owner] {
				needs += s.files*bytesPerFile + s.folders*bytesPerFolder + s.works*bytesPerWork
			}
		}
		if needs > free {
			continue
		}
		free, chosen = free-needs, append(chosen, u)
		for _, owner := range u.owners {
			counted[owner] = true
		}
	}
	for i, u := range chosen {
		for _, owner := range u.owners {
			free -= l.sizes[owner].files * extraBytesPerFile
		}
		chosen[i].retention = store.RetainAll
		if free < 0 {
			chosen[i].retention = store.RetainUsual
		}
	}
	return chosen, err
}

// recentUsers returns the people who were active last, each followed by their profiles. It uses no view, which would load trees.
func recentUsers(t *store.Tx) ([]preloadedUser, error) {
	users, err := store.List(t, func(s store.Scanner) (u preloadedUser, err error) {
		var age, folders int64
		err = s.Scan(&u.id, &u.person, &age, &folders)
		u.isChild, u.owners, u.state.access = age >= 0 || folders > 0, []int32{u.person}, fmt.Sprint(age, folders)
		return u, err
	}, `SELECT u.id, person.id, coalesce(p.max_age, -1), (SELECT coalesce(sum(folder_id), 0) FROM profile_folders WHERE profile_id = p.id)
		FROM users u LEFT JOIN profiles p ON p.id = u.id JOIN users person ON person.id = coalesce(p.user_id, u.id) WHERE NOT person.is_profile
		ORDER BY coalesce((SELECT max(last_seen) FROM sessions WHERE user_id = person.id AND last_seen > person.last_active), person.last_active) DESC,
		person.id, coalesce(p.position, -1)`+store.Limit(0, maxPreloaded))
	if err != nil {
		return nil, err
	}
	_, err = store.List(t, func(s store.Scanner) (owner int32, err error) {
		var member int32
		var shares int64
		err = s.Scan(&owner, (*sqldb.NullID)(&member), &shares)
		for i := range users {
			if u := &users[i]; owner != u.person && (member == 0 || member == u.person) {
				u.owners, u.state.access = slices.Compact(append(u.owners, owner)), fmt.Sprint(u.state.access, " ", shares)
			}
		}
		return owner, err
	}, `SELECT user_id, member_id, sum(id) FROM shares GROUP BY 1, 2 ORDER BY 1, 2`)
	return users, err
}

// updateSizes counts the rows of each owner of some users, unless the library has hardly changed since the last count.
func (l *preloader) updateSizes(t *store.Tx, users []preloadedUser) error {
	sizes := map[int32]librarySize{}
	for _, u := range users {
		for _, owner := range u.owners {
			sizes[owner] = librarySize{}
		}
	}
	owners, err := store.List(t, func(s store.Scanner) (owner int32, err error) {
		var changes int64
		err = s.Scan(&owner, &changes)
		sizes[owner] = librarySize{changes: changes}
		return owner, err
	}, `SELECT id, rev + coalesce((SELECT max(number) FROM library_changes WHERE user_id = users.id), 0)
		+ coalesce((SELECT max(number) FROM work_changes WHERE user_id = users.id), 0)
		FROM users WHERE `+t.DB.Dialect.InList("id", "$1"), sqldb.JSONList(slices.Collect(maps.Keys(sizes))...))
	if err != nil {
		return err
	}
	for _, owner := range owners {
		s := sizes[owner]
		old, known := l.sizes[owner]
		added := s.changes - old.changes
		if known && added < preloadChanges {
			s = old
		} else if err := t.Row(`SELECT (SELECT coalesce(sum(files), 0) FROM kinds WHERE user_id = $1 AND NOT trashed),
			(SELECT count(*) FROM folders WHERE user_id = $1), (SELECT count(*) FROM works WHERE user_id = $1)`, owner).
			Scan(&s.files, &s.folders, &s.works); err != nil {
			return err
		}
		s.inBulk = known && added >= bulkChanges
		sizes[owner] = s
	}
	l.sizes = sizes
	return nil
}

// dropIdleCaches drops the cached data that is neither preloaded nor in use.
func (d *DB) dropIdleCaches() {
	d.DropCaches(userCacheIdle, *cmp.Or(d.preloaded.Load(), new(map[int32]store.Retention)))
}
