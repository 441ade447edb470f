package plays

import (
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/progress"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/works"
)

// Scope selects files, and all files of some works.
type Scope struct {
	Files, Works []int32
	// OneEpisode says that the first of Files is an episode, and leaves out the other episodes of Works. So a player's report
	// is fast also in a long series.
	OneEpisode bool
}

// everybody stands for all users.
const everybody = 0

// shownRow is a row of watch_progress.
type shownRow struct {
	id int32
	progress.State
}

// contents are the rows of a scope. The keys of the maps are users, and then files.
type contents struct {
	files  []progress.File
	plays  map[int32][]progress.Play
	shown  map[int32]map[int32]shownRow
	lastID int64
}

// Change lets change edit a user's history, and stores the result. change also gets the scope's Files, in the order of their works.
func (t Tables) Change(user int32, s Scope, change func(h *progress.History, files []int32)) error {
	c, err := t.load(user, s)
	if err != nil {
		return err
	}
	return t.save(user, c, c.changed(user, s, change))
}

// Try is Change without storing anything.
func (t Tables) Try(user int32, s Scope, change func(h *progress.History, files []int32)) error {
	c, err := t.load(user, s)
	if err == nil {
		c.changed(user, s, change)
	}
	return err
}

func (c contents) changed(user int32, s Scope, change func(h *progress.History, files []int32)) *progress.History {
	var ids []int32
	wanted := slices.Sorted(slices.Values(s.Files))
	for _, f := range c.files {
		if _, ok := slices.BinarySearch(wanted, f.ID); ok {
			ids = append(ids, f.ID)
		}
	}
	h := progress.NewHistory(c.files, c.plays[user], c.lastID)
	change(h, ids)
	return h
}

// share updates everybody's progress in a scope.
func (t Tables) share(s Scope) error {
	c, err := t.load(everybody, s)
	if err != nil {
		return err
	}
	users := slices.AppendSeq(slices.Collect(maps.Keys(c.plays)), maps.Keys(c.shown))
	slices.Sort(users)
	for _, user := range slices.Compact(users) {
		if err := t.save(user, c, progress.NewHistory(c.files, c.plays[user], c.lastID)); err != nil {
			return err
		}
	}
	return nil
}

// filesOf returns the files of a scope. Those that wait for grouping count only if a user asks for them.
func (t Tables) filesOf(user int32, s Scope) (files []progress.File, err error) {
	in := t.Dialect.InList
	ofWorks := `SELECT v.id FROM files v WHERE ` + in("v.work_id", "$2") + ` AND v.deleted_at IS NULL
		AND v.role IN ('version', 'part', 'episode', 'special', 'song')`
	args := []any{sqldb.JSONList(s.Files...), sqldb.JSONList(s.Works...), user != everybody}
	if s.OneEpisode {
		const lastEpisode = `coalesce(nullif(last_episode, 0), episode_number)`
		ofWorks += ` AND v.season = (SELECT season FROM files WHERE id = $4) AND v.episode_number <= (SELECT ` + lastEpisode + ` FROM files WHERE id = $4)
			AND ` + lastEpisode + ` >= (SELECT episode_number FROM files WHERE id = $4)`
		args = append(args, s.Files[0])
	}
	var (
		p      works.Place
		work   sqldb.NullID
		name   string
		length float64
		size   int64
	)
	err = t.each([]any{&p.File, &work, &p.Role, &p.Season, &p.Episode, &p.LastEpisode, &p.Part, &p.Order, &p.Label, &name, &length, &size},
		func() { files = append(files, progress.NewFile(int32(work), p, name, length, size)) },
		`SELECT id, work_id, role, season, episode_number, last_episode, part, work_order, label, file_name, duration, file_size FROM files
		WHERE id IN (SELECT id FROM files WHERE `+in("id", "$1")+` UNION ALL `+ofWorks+`) AND deleted_at IS NULL AND (role <> '' OR $3)
		ORDER BY role <> 'special', work_order, part, name_sort, id`, args...)
	return files, err
}

func (t Tables) load(user int32, s Scope) (c contents, err error) {
	if c.files, err = t.filesOf(user, s); err != nil {
		return c, err
	}
	var ids []int32
	first, last := math.MaxInt32, 0
	for _, f := range c.files {
		ids, first, last = append(ids, f.ID), min(first, f.First), max(last, f.Last)
	}
	in, files := t.Dialect.InList, sqldb.JSONList(ids...)
	// A play whose file has left the work counts there no more, even if that file was not grouped yet.
	c.plays, err = t.read(`p.id IN (SELECT id FROM plays WHERE `+in("file_id", "$2")+` UNION ALL
			SELECT id FROM plays WHERE `+in("work_id", "$3")+` AND $1 IN (0, user_id) AND (last_episode >= $4 AND episode <= $5 OR kind = 'chapter'))
		AND $1 IN (0, p.user_id) AND (f.id IS NULL OR f.work_id = p.work_id OR `+in("f.id", "$2")+`)`,
		user, files, sqldb.JSONList(s.Works...), first, last)
	if err != nil {
		return c, err
	}
	if err := t.each([]any{&c.lastID}, func() {}, `SELECT coalesce(max(id), 0) FROM plays`); err != nil {
		return c, err
	}
	var r shownRow
	var viewer, file int32
	c.shown = map[int32]map[int32]shownRow{}
	into := []any{&r.id, &viewer, &file, &r.Position, &r.Duration, &r.Completed, &r.Again, (*sqldb.Time)(&r.Reported), (*sqldb.Time)(&r.Updated)}
	return c, t.each(into, func() {
		if c.shown[viewer] == nil {
			c.shown[viewer] = map[int32]shownRow{}
		}
		c.shown[viewer][file] = r
	}, `SELECT `+shownColumns+` FROM watch_progress WHERE $1 IN (0, user_id) AND `+in("file_id", "$2"), user, files)
}

const shownColumns = `id, user_id, file_id, position, duration, completed, again, client_at, updated_at`

// save writes the rows in which a user's history differs from what was loaded.
func (t Tables) save(user int32, c contents, h *progress.History) error {
	outdated := map[progress.Play]bool{}
	for _, p := range c.plays[user] {
		outdated[p] = true
	}
	var added, removed [][]any
	for _, p := range h.Plays() {
		if !outdated[p] {
			added = append(added, append(fieldsOf(&p), user))
		}
		delete(outdated, p)
	}
	for p := range outdated {
		removed = append(removed, []any{p.ID})
	}
	if err := t.execRows(`DELETE FROM plays WHERE id IN (`, removed, `)`); err != nil {
		return err
	}
	if err := t.execRows(`INSERT INTO plays (`+strings.ReplaceAll(playColumns, "p.", "")+`, user_id) VALUES `, added, ``); err != nil {
		return err
	}
	return t.saveStates(user, c, h)
}

func (t Tables) saveStates(user int32, c contents, h *progress.History) error {
	var changed, removed []int32
	var rows, withoutID [][]any
	for _, f := range c.files {
		switch old, s := c.shown[user][f.ID], h.State(f.ID); s {
		case old.State:
		case progress.State{}:
			removed = append(removed, f.ID)
		default:
			row := []any{old.id, user, f.ID, s.Position, s.Duration, s.Completed, s.Again, sqldb.Time(s.Reported), sqldb.Time(s.Updated)}
			changed, rows = append(changed, f.ID), append(rows, row)
			if old.id == 0 {
				withoutID = append(withoutID, row)
			}
		}
	}
	if len(withoutID) > 0 {
		ids, err := t.NewIDs("watch_progress", len(withoutID))
		if err != nil {
			return err
		}
		for i, row := range withoutID {
			row[0] = ids[i]
		}
	}
	if err := t.execRows(`INSERT INTO watch_progress (`+shownColumns+`) VALUES `, rows, ` ON CONFLICT (user_id, file_id) DO UPDATE SET
		position = excluded.position, duration = excluded.duration, completed = excluded.completed, again = excluded.again,
		client_at = excluded.client_at, updated_at = excluded.updated_at`); err != nil {
		return err
	}
	if err := t.AnnounceProgress(user, "changed", changed); err != nil || len(removed) == 0 {
		return err
	}
	if _, err := t.Exec(`DELETE FROM watch_progress WHERE user_id = $1 AND `+t.Dialect.InList("file_id", "$2"), user, sqldb.JSONList(removed...)); err != nil {
		return err
	}
	return t.AnnounceProgress(user, "removed", removed)
}
