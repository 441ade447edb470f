package catalog

import (
	"cmp"
	"slices"
	"sync/atomic"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/keep/athome"
)

// maxKeptFiles is how many files of a folder are kept at most, because they are all in memory.
const maxKeptFiles = 100_000

// keepRow is a row of the table keeps, or a wish for a new one.
type keepRow struct {
	id       int32
	position int64
	target   athome.Target // a stored row has no key of a series, because keys are computed from names
	series   string        // the last known name of the series
}

// activeKeep is an active keep as one revision of its user's library has it. After it is cached, only
// the field whole changes.
type activeKeep struct {
	athome.Keep // without its files
	position    int64
	places      []teleplay.File // the owners and folders of the target; a person who sees one of them sees the target

	ids       []int32 // the file or the episodes, and their subtitle files
	folders   part    // the folder and all folders below it
	inFolders int     // number of files in them

	series     string  // the present name of the series
	renamed    bool    // true = the row has another name
	unrecorded []int32 // the episodes that are not in the table keep_episodes

	whole atomic.Pointer[athome.Keep] // the keep with its files; nil = nobody has needed them yet
}

// userKeeps has the active keeps of one user, the oldest first. It is never modified, only replaced.
type userKeeps struct {
	rev     int64 // number of the user's newest event when the keeps were read
	grouped int64 // sum of the revisions of everybody's works at that time
	keeps   []*activeKeep
	covered athome.Covered
}

// activeKeeps returns the active keeps of a user or of everybody, the oldest first.
func (t *tx) activeKeeps(user int32, everybody bool) ([]*activeKeep, error) {
	if everybody {
		return t.everybodysKeeps()
	}
	own, err := t.keepsOfUser(user)
	if err != nil {
		return nil, err
	}
	return own.keeps, nil
}

// everybodysKeeps returns the active keeps of all users, the oldest first.
func (t *tx) everybodysKeeps() (all []*activeKeep, err error) {
	type keeper struct {
		id      int32
		account int64
		joined  bool
	}
	users, err := list(t, func(s scanner) (k keeper, err error) {
		err = s.Scan(&k.id, &k.account, &k.joined)
		return k, err
	}, `SELECT id, telegram_id, EXISTS (SELECT 1 FROM join_requests j WHERE j.telegram_id = u.telegram_id AND j.state = 'allowed')
		FROM users u WHERE id IN (SELECT user_id FROM keeps)`)
	if err != nil {
		return nil, err
	}
	for _, u := range users {
		if allowed := t.db.allowed; len(allowed) > 0 && !u.joined && !slices.Contains(allowed, u.account) {
			continue
		}
		own, err := t.keepsOfUser(u.id)
		if err != nil {
			return nil, err
		}
		all = append(all, own.keeps...)
		t.resetTimeout()
	}
	slices.SortFunc(all, func(a, b *activeKeep) int { return cmp.Compare(a.position, b.position) })
	return all, nil
}

// keepsOfUser returns the keeps of an allowed user. It reads them again only after an event about a file or a folder,
// or after files were grouped.
func (t *tx) keepsOfUser(user int32) (*userKeeps, error) {
	if has, err := t.exists(`SELECT 1 FROM keeps WHERE user_id = $1 LIMIT 1`, user); err != nil || !has {
		return &userKeeps{}, err
	}
	rev, err := t.rev(user)
	if err != nil {
		return nil, err
	}
	var grouped int64
	if err := t.row(`SELECT CAST(coalesce(sum(rev), 0) AS BIGINT) FROM work_revisions`).Scan(&grouped); err != nil {
		return nil, err
	}
	cache := &t.db.cacheOf(user).keeps
	cached := cache.Load()
	if cached != nil && cached.grouped == grouped && cached.rev <= rev && rev-cached.rev < maxEvents {
		if changed, err := t.exists(selectLibraryEvent, user, cached.rev); err != nil || !changed {
			return cached, err
		}
	}
	rows, err := list(t, func(s scanner) (k keepRow, err error) {
		err = s.Scan(&k.id, &k.position, (*nullID)(&k.target.File), (*nullID)(&k.target.Folder), &k.series, &k.target.Season)
		return k, err
	}, `SELECT id, position, file_id, folder_id, series, season FROM keeps WHERE user_id = $1 ORDER BY position`, user)
	if err != nil {
		return nil, err
	}
	keeps, err := t.activate(user, rows)
	if err != nil {
		return nil, err
	}
	own := &userKeeps{rev, grouped, keeps, coveredBy(keeps)}
	if !t.writes && (cached == nil || cached.rev < rev || cached.grouped < grouped) {
		cache.CompareAndSwap(cached, own)
	}
	return own, nil
}

func coveredBy(keeps []*activeKeep) athome.Covered {
	c := athome.Covered{Files: map[int32]bool{}, Folders: map[int32]bool{}, Series: map[string]bool{}}
	for _, k := range keeps {
		for _, id := range k.ids {
			c.Files[id] = true
		}
		for _, id := range k.folders.folders {
			c.Folders[id] = true
		}
		if k.Kind == athome.Series {
			c.Series[k.Target.Series] = true
		}
	}
	return c
}

// activate returns those of a user's keeps whose targets the user sees.
func (t *tx) activate(user int32, rows []keepRow) (keeps []*activeKeep, err error) {
	v, err := t.personView(user)
	if err != nil {
		return nil, err
	}
	series, err := readKeptSeries(t, v, rows)
	if err != nil {
		return nil, err
	}
	var ids []int32
	for _, row := range rows {
		ids = append(ids, row.target.File)
	}
	files, err := list(t, scanBareFile, selectBareFile+`WHERE f.deleted_at IS NULL
		AND `+t.db.dialect.inList("f.id", "$1")+` ORDER BY f.id`, jsonList(ids...))
	if err != nil {
		return nil, err
	}
	for _, row := range rows {
		k := &activeKeep{Keep: athome.Keep{ID: row.id, User: teleplay.User{ID: user}, Kind: row.target.Kind(), Target: row.target}, position: row.position}
		switch k.Kind {
		case athome.File:
			compareID := func(f bareFile, id int32) int { return cmp.Compare(f.ID, id) }
			if i, found := slices.BinarySearchFunc(files, row.target.File, compareID); found && v.sees(files[i].File) {
				k.Name, k.ids, k.places = files[i].Label(), []int32{files[i].ID}, []teleplay.File{files[i].File}
			}
		case athome.Folder:
			err = t.addKeptFolders(v, k)
		default:
			series.addEpisodes(row, k)
		}
		if err == nil && len(k.ids) > 0 {
			var subtitles []int32
			subtitles, err = t.subtitlesOf(k.ids)
			k.ids = append(subtitles, k.ids...)
		}
		if err != nil {
			return nil, err
		}
		if len(k.places) > 0 {
			keeps = append(keeps, k)
		}
		t.resetTimeout()
	}
	return keeps, nil
}

// addKeptFolders completes the keep of a folder if the user sees the folder.
func (t *tx) addKeptFolders(v *view, k *activeKeep) error {
	id, owner := k.Target.Folder, v.user
	if p, shared := v.shared(id); shared {
		owner = p.owner
	}
	tree, err := t.tree(owner)
	if err != nil || tree.folders[id] == nil {
		return err
	}
	k.folders, k.inFolders, k.places = v.part(owner, tree.subtree(id)...), tree.folders[id].total, []teleplay.File{{User: owner, Folder: id}}
	return t.row(`SELECT name FROM folders WHERE id = $1`, id).Scan(&k.Name)
}

// withFiles returns a keep with its user and its files.
func (t *tx) withFiles(k *activeKeep) (whole athome.Keep, err error) {
	if cached := k.whole.Load(); cached != nil {
		return *cached, nil
	}
	whole = k.Keep
	defer t.resetTimeout()
	if whole.User, err = scanUser(t.row(selectUser+`WHERE id = $1`, k.User.ID)); err != nil {
		return whole, err
	}
	s := selection{where: `WHERE true`}.and(t.db.dialect.inList("f.id", "$%d"), jsonList(k.ids...))
	if k.Kind == athome.Folder {
		s = t.filesIn(k.folders.owner, k.folders, false)
		if err := t.raiseTimeout(); err != nil {
			return whole, err
		}
	}
	files, err := list(t, scanBareFile, selectBareFile+s.where+
		` ORDER BY f.subtitle_key IS NULL, f.series IS NULL, f.series, f.episode, f.name_sort, f.id`+limit(0, maxKeptFiles), s.args...)
	for _, f := range files {
		if f.Missing.IsZero() {
			whole.Files = append(whole.Files, f.File)
		} else {
			whole.Gone = append(whole.Gone, f.File)
		}
	}
	whole.Missing = len(whole.Gone)
	if err == nil {
		k.whole.Store(new(whole))
	}
	return whole, err
}
