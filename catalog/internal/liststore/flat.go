package liststore

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/workstore"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// flatContents is the flat form of a list's contents.
type flatContents struct {
	lists.Flat
	entries []lists.Unfolded
}

// PlaylistIDs returns the ids of the user's playlists. Watch later is the first, unless it is empty.
func (ls Lists) PlaylistIDs(ctx context.Context, user int32) (ids []int32, err error) {
	err = ls.read(ctx, "list playlists", user, func(t userTx) error {
		later, err := t.contents(lists.WatchLater)
		if err != nil {
			return err
		}
		ids, err = store.List(t.Tx, store.ScanID, `SELECT id FROM playlists WHERE user_id = $1 ORDER BY id`, user)
		if len(later.refs) > 0 {
			ids = slices.Insert(ids, 0, lists.WatchLater)
		}
		return err
	})
	return ids, err
}

// Flat returns those of the lists that the user has.
func (ls Lists) Flat(ctx context.Context, user int32, ids []int32) (all []lists.Flat, err error) {
	err = ls.read(ctx, "read the files of lists", user, func(t userTx) error {
		all = nil
		for _, id := range ids {
			if f, err := t.flat(id); err == nil {
				all = append(all, f.Flat)
			} else if !errors.Is(err, teleplay.ErrNotFound) {
				return err
			}
		}
		return nil
	})
	return all, err
}

func (t userTx) flat(id int32) (*flatContents, error) {
	c, err := t.contents(id)
	if err != nil {
		return nil, err
	} else if known := c.flat.Load(); known != nil {
		return known, nil
	}
	f, durations := &flatContents{Flat: lists.Flat{ID: id, Name: c.name}}, map[int32]float64{}
	for some := range slices.Chunk(c.refs, refsPerQuery) {
		workIDs, _ := idsOf(some)
		ofWorks, err := workstore.FirstVersions(t.Tx, t.view, workIDs)
		if err != nil {
			return nil, err
		}
		files, err := t.seen(slices.DeleteFunc(slices.Clone(some), func(ref lists.Ref) bool { return ref.Work != 0 }))
		if err != nil {
			return nil, err
		}
		for _, ref := range some {
			e := lists.Unfolded{Ref: ref}
			add := func(file int32, duration float64, isVideo bool) {
				e.Files, durations[file], f.HasVideo = append(e.Files, file), duration, f.HasVideo || isVideo
			}
			for _, p := range ofWorks[ref.Work] {
				add(p.ID, p.Duration, p.Role != teleplay.RoleSong)
			}
			if file := files[ref]; plays(file.kind) {
				add(file.ID, file.duration, file.kind == teleplay.Video)
			}
			f.entries = append(f.entries, e)
		}
		t.ResetTimeout()
	}
	f.Files = lists.FilesOf(f.entries)
	for _, file := range f.Files {
		f.Duration += durations[file]
	}
	c.flat.Store(f)
	return f, nil
}

// Arrange gives a list the files that change makes of those in its flat form; see lists.Fold. Hidden entries stay.
func (ls Lists) Arrange(ctx context.Context, user, id int32, change func(files []int32) []int32) error {
	if id == lists.Favorites {
		return teleplay.Fail(teleplay.ErrInvalid, "", "The favourites are not a playlist.")
	}
	return ls.write(ctx, "arrange list", user, func(t userTx) error {
		if err := t.requireOwn(id); err != nil {
			return err
		}
		f, err := t.flat(id)
		if err != nil {
			return err
		}
		files := change(slices.Clone(f.Files))
		if slices.Equal(files, f.Files) {
			return nil
		}
		if err := t.setEntries(id, f.entries, lists.Fold(f.entries, files)); err != nil {
			return err
		}
		return t.announce(id, nil)
	})
}

// setEntries removes, adds and moves rows until the user sees these entries.
func (t userTx) setEntries(id int32, old []lists.Unfolded, refs []lists.Ref) error {
	c, err := t.contents(id)
	if err != nil {
		return err
	}
	ranks, has := map[lists.Ref]int{}, map[lists.Ref]bool{}
	for i, ref := range refs {
		ranks[ref] = i + 2 // 0 is no rank, and keepHiddenSteps needs one before the first
	}
	var removed []int32
	for _, r := range c.rows {
		has[r.shown] = true
		if r.shown != (lists.Ref{}) && ranks[r.shown] == 0 {
			removed = append(removed, r.position)
		}
	}
	if err := t.deleteRows(id, removed); err != nil {
		return err
	}
	if err := t.add(id, slices.DeleteFunc(slices.Clone(refs), func(ref lists.Ref) bool { return has[ref] })); err != nil {
		return err
	}
	for _, e := range old {
		if e.Work != 0 && ranks[e.Ref] == 0 {
			if err := t.keepHiddenSteps(id, e, ranks); err != nil {
				return err
			}
		}
	}
	if c, err = t.readContents(id); err != nil {
		return err
	}
	return t.sortRows(id, c.rows, ranks)
}

func (t userTx) deleteRows(id int32, positions []int32) error {
	// Without the range, PostgreSQL may compare each entry with each position.
	remove := `DELETE FROM list_entries WHERE user_id = $1 AND list_id = $2 AND position BETWEEN $4 AND $5 AND ` + t.DB.Dialect.InList("position", "$3")
	for some := range slices.Chunk(positions, store.BatchSize) {
		if _, err := t.Exec(remove, t.view.User, id, sqldb.JSONList(some...), slices.Min(some), slices.Max(some)); err != nil {
			return err
		}
	}
	return nil
}

// sortRows puts the rows of a list in the order of their ranks. A hidden row without one stays behind the row before it.
func (t userTx) sortRows(id int32, rows []row, ranks map[lists.Ref]int) error {
	type ranked struct {
		position int32
		rank     int
	}
	sorted, rank := make([]ranked, len(rows)), 0
	for i, r := range rows {
		rank = cmp.Or(ranks[r.shown], ranks[r.stored], rank)
		sorted[i] = ranked{r.position, rank}
	}
	byRank := func(a, b ranked) int { return cmp.Compare(a.rank, b.rank) }
	if slices.IsSortedFunc(sorted, byRank) {
		return nil
	}
	slices.SortStableFunc(sorted, byRank)
	// Neighbours move with one statement. Moved rows get negative positions at first, so that no statement meets them again.
	const ofList = ` WHERE user_id = $1 AND list_id = $2 AND `
	for start, end := 0, 1; start < len(sorted); start, end = end, end+1 {
		for end < len(sorted) && sorted[end].position == sorted[end-1].position+1 {
			end++
		}
		first, last := sorted[start].position, sorted[end-1].position
		if shift := first - int32(start+1); shift != 0 {
			const move = `UPDATE list_entries SET position = $5 - position` + ofList + `position BETWEEN $3 AND $4`
			if _, err := t.Exec(move, t.view.User, id, first, last, shift); err != nil {
				return err
			}
			t.ResetTimeout()
		}
	}
	_, err := t.Exec(`UPDATE list_entries SET position = -position`+ofList+`position < 0`, t.view.User, id)
	return err
}
