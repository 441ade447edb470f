package catalog

import (
	"context"
	"errors"
	"fmt"
	"math"

	"github.com/teleplay/teleplay"
)

const (
	// maxQualities is how many files of the same episode Next compares.
	maxQualities = 20
	// recentFiles is how many files NextUp considers, beginning with the one that the user watched
	// last.
	recentFiles = 100
)

// Next returns the file to play after the file id, or nil if there is none. After an episode of a
// series, it is the next episode in the same folder, or else in the folder of the next season.
// Another video with a number in its name counts as an episode, too: after "Toy Story" comes "Toy
// Story 2", and then "Toy Story 3". After a music track, it is the next track by name in the same
// folder. For a music track in the root folder, Next returns nil.
func (d *DB) Next(ctx context.Context, user, id int32) (next *teleplay.File, err error) {
	err = d.read(ctx, "find the file to play next", func(t *tx) error {
		f, err := t.file(user, id)
		if err == nil {
			next, err = t.next(user, f)
		}
		return err
	})
	return next, err
}

// NextUp returns the next episode of each series whose last played episode the user has watched to
// its end. It leaves out episodes that the user has already begun. The parameter most is the
// maximum number of series to consider, beginning with the one that was played last.
func (d *DB) NextUp(ctx context.Context, user int32, most int) (files []teleplay.File, err error) {
	err = d.read(ctx, "find the episodes to play next", func(t *tx) error {
		v, err := t.view(user)
		if err != nil {
			return err
		}
		watched, err := list(t, scanFile, selectFile+`WHERE f.deleted_at IS NULL AND f.id IN (
			SELECT file_id FROM watch_progress WHERE user_id = $1 ORDER BY updated_at DESC, file_id DESC LIMIT $2) ORDER BY p.updated_at DESC, f.id DESC`, user, recentFiles)
		if err != nil {
			return err
		}
		known := map[string]bool{}
		for _, f := range watched {
			title := teleplay.ParseTitle(f.Name)
			series, _, ok := episodeOf(title)
			if !ok || f.Kind != teleplay.Video || !v.sees(f) {
				continue
			}
			if title.Series == "" { // as in "S01E02.mkv" and "Part 2.mp4": only their folders tell such series apart
				series = fmt.Sprint(f.Folder, "/", series)
			}
			if known[series] || len(known) == most {
				continue
			}
			if known[series] = true; !f.Progress.Completed {
				continue
			}
			next, err := t.next(user, f)
			if err != nil {
				return err
			}
			if next != nil && next.Progress == nil {
				files = append(files, *next)
			}
		}
		return nil
	})
	return files, err
}

func (t *tx) next(user int32, f teleplay.File) (*teleplay.File, error) {
	var id int32
	var err error
	title := teleplay.ParseTitle(f.Name)
	series, episode, ok := episodeOf(title)
	switch {
	case f.Kind == teleplay.Video && ok && (series != "" || title.IsEpisode()):
		id, err = t.nextEpisode(f, series, episode)
	case f.Kind == teleplay.Video && ok: // after "1_Intro" comes "2_Setup", but after "12 Monkeys" not "21 Grams"
		id, err = t.firstEpisode(f, f.Folder, series, `episode = $4`, episode+episodeStep)
	case f.Kind == teleplay.Video && title.Title != "" && title.Rest == "":
		id, err = t.firstEpisode(f, f.Folder, lettersOnly(title.Title), `episode = $4`, 2*episodeStep)
	case f.Kind == teleplay.Audio && f.Folder != 0:
		id, err = t.nextTrack(f)
	}
	if err != nil || id == 0 {
		return nil, err
	}
	next, err := t.file(user, id)
	if errors.Is(err, teleplay.ErrNotFound) { // the folder of the next season is not shared with the user
		return nil, nil
	}
	return &next, err
}

func (t *tx) nextTrack(f teleplay.File) (int32, error) {
	ids, err := list(t, scanID, `SELECT id FROM files WHERE user_id = $1 AND coalesce(folder_id, 0) = $2 AND deleted_at IS NULL AND file_type = $3 AND (name_sort, id) > ($4, $5)
		ORDER BY name_sort, id LIMIT 1`, f.User, f.Folder, f.Kind, fileSortKey(f.Name), f.ID)
	if len(ids) == 0 {
		return 0, err
	}
	return ids[0], err
}

// nextEpisode returns the id of the video that follows the given place of a series, or 0.
func (t *tx) nextEpisode(f teleplay.File, series string, episode int64) (int32, error) {
	id, err := t.firstEpisode(f, f.Folder, series, `episode > $4`, episode)
	if id != 0 || err != nil || f.Folder == 0 {
		return id, err
	}
	folder, err := t.nextSeason(f)
	if err != nil || folder == 0 {
		return 0, err
	}
	return t.firstEpisode(f, folder, series, fmt.Sprintf(`(episode < %d OR episode >= $4)`, seasonStep), (episode/seasonStep+1)*seasonStep)
}

// firstEpisode returns the id of the first video of a series in a folder that meets the condition,
// or 0. If this episode exists in several qualities, the file whose size is closest to that of the
// file f wins.
func (t *tx) firstEpisode(f teleplay.File, folder int32, series, condition string, value int64) (id int32, err error) {
	type candidate struct {
		id            int32
		size, episode int64
	}
	found, err := list(t, func(s scanner) (c candidate, err error) {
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
func (t *tx) nextSeason(f teleplay.File) (int32, error) {
	here, err := scanFolder(t.row(selectFolder+`WHERE user_id = $1 AND id = $2`, f.User, f.Folder))
	if err != nil {
		return 0, err
	}
	folders, err := list(t, scanFolder, selectFolder+`WHERE user_id = $1 AND coalesce(parent_id, 0) = $2 AND deleted_at IS NULL AND name_sort > $3
		ORDER BY name_sort, id LIMIT 1`, f.User, here.Parent, sortKey(here.Name))
	if err != nil || len(folders) == 0 {
		return 0, err
	}
	before, n := firstNumber(withDigits(here.Name))
	if after, m := firstNumber(withDigits(folders[0].Name)); n == 0 || m <= n || lettersOnly(after) != lettersOnly(before) {
		return 0, nil
	}
	return folders[0].ID, nil
}
