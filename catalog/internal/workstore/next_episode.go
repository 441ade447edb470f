package workstore

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/letters"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// maxQualities is how many files of the same numbered video Next compares.
const maxQualities = 20

// nearFiles is how many files of a series Next looks at before it reads all of them.
const nearFiles = 8

// Next returns the file to play after the file id, or nil if there is none. After an episode or a part of
// a film, it is the next one of its work that the user sees. After a song, it is the next song of its
// album or, in a folder with several albums, the next song by name. Other videos with a number in their
// name follow each other in their folder: after "Toy Story" comes "Toy Story 2", and then "Toy Story 3".
func (sq Sequences) Next(ctx context.Context, user, id int32) (next *teleplay.File, err error) {
	err = Lists(sq).read(ctx, "find the file to play next", user, func(r workReader) error {
		f, err := r.t.File(user, id)
		if err == nil {
			next, err = r.next(f)
		}
		return err
	})
	return next, err
}

func (r workReader) next(f teleplay.File) (*teleplay.File, error) {
	if inWork, err := r.continuesInWork(f); err != nil {
		return nil, err
	} else if !inWork {
		next, err := nextFile(r.t, r.view.User, f)
		if err == nil && next != nil && next.Work != nil && (f.Work == nil || f.Work.ID != next.Work.ID) {
			*next, err = r.chosenVersion(*next)
		}
		return next, err
	}
	near, err := r.filesNear(f)
	if err != nil {
		return nil, err
	}
	played, rest := stepsAfter(f, near)
	if !slices.ContainsFunc(rest, func(s step) bool { return s[0].Role == teleplay.RoleEpisode }) {
		all, err := r.filesOf(f.Work.ID)
		if err != nil {
			return nil, err
		}
		played, rest = stepsAfter(f, all[f.Work.ID])
	}
	if len(rest) == 0 {
		return nil, nil
	}
	if shown, err := r.tasteOnPlaying(f); err != nil { // players ask before they save a position
		return nil, err
	} else if shown != nil {
		shown.rank(rest[0])
	}
	next, err := r.t.File(r.view.User, rest[0].choose(played).ID)
	return &next, err
}

// stepsAfter returns the entry of f among some files of its work, and the steps that follow it.
func stepsAfter(f teleplay.File, files []store.Playable) (played store.Playable, rest steps) {
	all, at := stepsAround(f.ID, f.Work.Role, files)
	if at < 0 {
		return played, nil
	}
	played = all[at].file(f.ID)
	return played, all[all.after(at, played.LastEpisode):]
}

// filesNear returns the files of an episode, of the next few episodes and of all specials, because a series can have
// thousands. For another file it returns nothing.
func (r workReader) filesNear(f teleplay.File) ([]store.Playable, error) {
	if f.Work.Role != teleplay.RoleEpisode {
		return nil, nil
	}
	ids, err := idsNear(r.t, f)
	if err != nil {
		return nil, err
	}
	files, err := r.t.PlayableFiles(r.view, store.Selection{
		Where: `WHERE f.deleted_at IS NULL AND ` + r.t.DB.Dialect.InList("f.id", "$2"),
		Args:  []any{r.view.User, sqldb.JSONList(ids...)},
		ByID:  true,
	})
	if err != nil {
		return nil, err
	}
	return files[f.Work.ID], r.sortVersions(files)
}

func idsNear(t *store.Tx, f teleplay.File) ([]int32, error) {
	const ofWork = ` FROM files WHERE work_id = $1 AND `
	const fromHere = ofWork + `work_order >= (SELECT work_order FROM files WHERE id = $2)`
	last := `SELECT max(work_order) FROM (SELECT work_order` + fromHere + ` ORDER BY work_order` + store.Limit(0, nearFiles) + `) near`
	specials := `SELECT id` + ofWork + `role = 'special' AND deleted_at IS NULL`
	return store.List(t, store.ScanID, `SELECT id`+fromHere+` AND work_order <= (`+last+`) UNION ALL `+specials, f.Work.ID, f.ID)
}

// continuesInWork reports whether the work of a file decides what comes after it.
func (r workReader) continuesInWork(f teleplay.File) (bool, error) {
	switch {
	case f.Work == nil:
		return false, nil
	case f.Work.Book:
		return true, nil
	case f.Work.Role != teleplay.RoleSong:
		return f.Work.Role == teleplay.RolePart || f.Work.IsEpisode(), nil
	case f.Folder == 0: // all new files arrive there, so only their tags connect songs
		return f.Work.Title != "", nil
	}
	// A channel has all its albums in one folder, where the names would mix them.
	mixed, err := r.t.Exists(`SELECT 1 FROM files WHERE user_id = $1 AND folder_id = $2
		AND deleted_at IS NULL AND role = 'song' AND work_id <> $3
		AND NOT (SELECT attached FROM files WHERE id = $4) LIMIT 1`, f.User, f.Folder, f.Work.ID, f.ID)
	return !mixed, err
}

// ChosenVersion returns the version of a file in which the user would play it.
func (sq Sequences) ChosenVersion(ctx context.Context, user, id int32) (f teleplay.File, err error) {
	err = Lists(sq).read(ctx, "find the version to play", user, func(r workReader) error {
		if f, err = r.t.File(user, id); err == nil {
			f, err = r.chosenVersion(f)
		}
		return err
	})
	return f, err
}

func (r workReader) chosenVersion(f teleplay.File) (teleplay.File, error) {
	s, offered, err := r.stepOf(f)
	if err != nil || s == nil {
		return f, err
	}
	return r.t.File(r.view.User, offered.ID)
}

// nextFile returns the file that follows f by its name alone, or nil.
func nextFile(t *store.Tx, user int32, f teleplay.File) (*teleplay.File, error) {
	var id int32
	name, err := t.ReadName(f)
	if err != nil {
		return nil, err
	}
	parsed := title.Parse(name)
	series, episode, ok := store.EpisodeOf(parsed)
	switch {
	case f.Kind == teleplay.Video && ok && (series != "" || parsed.IsEpisode()):
		id, err = nextEpisode(t, f, series, episode)
	case f.Kind == teleplay.Video && ok: // after "1_Intro" comes "2_Setup", but after "12 Monkeys" not "21 Grams"
		id, err = firstEpisode(t, f, f.Folder, series, `episode = $4`, episode+store.EpisodeStep)
	case f.Kind == teleplay.Video && parsed.Title != "" && parsed.Rest == "":
		id, err = firstEpisode(t, f, f.Folder, letters.Compact(parsed.Title), `episode = $4`, 2*store.EpisodeStep)
	case f.Kind == teleplay.Audio && f.Folder != 0:
		id, err = nextTrack(t, f)
	}
	if err != nil || id == 0 {
		return nil, err
	}
	next, err := t.File(user, id)
	if errors.Is(err, teleplay.ErrNotFound) { // the folder of the next season is not shared with the user
		return nil, nil
	}
	return &next, err
}

func nextTrack(t *store.Tx, f teleplay.File) (int32, error) {
	ids, err := store.List(t, store.ScanID, `SELECT id FROM files WHERE user_id = $1 AND coalesce(folder_id, 0) = $2
		AND deleted_at IS NULL AND file_type = $3 AND (name_sort, id) > ($4, $5)
		ORDER BY name_sort, id LIMIT 1`, f.User, f.Folder, f.Kind, store.FileSortKey(f.Name), f.ID)
	if len(ids) == 0 {
		return 0, err
	}
	return ids[0], err
}

// nextEpisode returns the id of the video that follows the given place of a series, or 0.
func nextEpisode(t *store.Tx, f teleplay.File, series string, episode int64) (int32, error) {
	id, err := firstEpisode(t, f, f.Folder, series, `episode > $4`, episode)
	if id != 0 || err != nil || f.Folder == 0 {
		return id, err
	}
	folder, err := nextSeason(t, f)
	if err != nil || folder == 0 {
		return 0, err
	}
	return firstEpisode(t, f, folder, series, fmt.Sprintf(`(episode < %d OR episode >= $4)`, int64(store.SeasonStep)),
		(episode/store.SeasonStep+1)*store.SeasonStep)
}

// firstEpisode returns the id of the first video of a series in a folder that meets the condition,
// or 0. If this episode exists in several qualities, the file whose size is closest to that of the
// file f wins. An extra never follows a film.
func firstEpisode(t *store.Tx, f teleplay.File, folder int32, series, condition string, value int64) (id int32, err error) {
	if f.Work != nil && f.Work.Role != teleplay.RoleExtra {
		condition += ` AND role <> 'extra'`
	}
	type candidate struct {
		id            int32
		size, episode int64
	}
	found, err := store.List(t, func(s store.Scanner) (c candidate, err error) {
		err = s.Scan(&c.id, &c.size, &c.episode)
		return c, err
	}, `SELECT id, file_size, episode FROM files WHERE user_id = $1 AND coalesce(folder_id, 0) = $2 AND deleted_at IS NULL AND series = $3 AND `+condition+`
		ORDER BY episode, id LIMIT $5`, f.User, folder, series, value, maxQualities)
	best := math.Inf(1)
	for _, c := range found {
		if distance := math.Abs(math.Log(float64(c.size+1) / float64(f.Size+1))); c.episode == found[0].episode && distance < best {
			id, best = c.id, distance
		}
	}
	return id, err
}

// nextSeason returns the folder that follows the folder of the file f by name, if both names begin
// with the same text and a number, and the second number is higher, as in "Season 1" and "Season
// 2". Otherwise it returns 0.
func nextSeason(t *store.Tx, f teleplay.File) (int32, error) {
	here, err := store.ScanFolder(t.Row(store.SelectFolder+`WHERE user_id = $1 AND id = $2`, f.User, f.Folder))
	if err != nil {
		return 0, err
	}
	folders, err := store.List(t, store.ScanFolder, store.SelectFolder+`WHERE user_id = $1 AND coalesce(parent_id, 0) = $2
		AND deleted_at IS NULL AND name_sort > $3
		ORDER BY name_sort, id LIMIT 1`, f.User, here.Parent, store.SortKey(here.Name))
	if err != nil || len(folders) == 0 {
		return 0, err
	}
	before, n := store.FirstNumber(store.WithDigits(here.Name))
	if after, m := store.FirstNumber(store.WithDigits(folders[0].Name)); n == 0 || m <= n || letters.Compact(after) != letters.Compact(before) {
		return 0, nil
	}
	return folders[0].ID, nil
}
