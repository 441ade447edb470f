package store

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// IsOtherVersion is an SQL condition: the file o is another version of the video v, and not in the trash.
const IsOtherVersion = `o.work_id = v.work_id AND o.id <> v.id AND o.deleted_at IS NULL AND o.role = v.role AND o.part = v.part
	AND o.work_order >= CASE WHEN v.` + IsFilmRole + ` THEN -9223372036854775807 ELSE v.work_order END
	AND o.work_order <= CASE WHEN v.` + IsFilmRole + ` THEN 9223372036854775807 ELSE v.work_order END
	AND v.role IN ('version', 'part', 'episode', 'special')`

// tracksOf returns the subtitle and sound files of some videos, in the order of their ids. A video also gets the subtitles of
// its other versions with the same cut, unless it has some with the same tags.
func (t *Tx) tracksOf(videos []int32) (tracks []companion, err error) {
	equal, err := t.equalCuts(videos)
	if err != nil {
		return nil, err
	}
	wanted := slices.Clone(videos)
	for _, others := range equal {
		wanted = append(wanted, others...)
	}
	all, err := t.companionsOf(wanted)
	byVideo := map[int32][]companion{}
	for _, c := range all {
		if isTrack(c.role) {
			byVideo[c.video] = append(byVideo[c.video], c)
		}
	}
	for _, video := range videos {
		found := slices.Clone(byVideo[video])
		for _, other := range equal[video] {
			earlier := found
			for _, c := range byVideo[other] {
				isLike := func(e companion) bool { return e.role == c.role && e.label == c.label }
				if c.role == teleplay.RoleSubtitle && !slices.ContainsFunc(earlier, isLike) {
					c.video = video
					found = append(found, c)
				}
			}
		}
		tracks = append(tracks, found...)
	}
	slices.SortFunc(tracks, func(a, b companion) int { return cmp.Compare(a.id, b.id) })
	return tracks, err
}

// equalCuts returns for each video its other versions with the same cut.
func (t *Tx) equalCuts(videos []int32) (map[int32][]int32, error) {
	d, equal := t.DB.Dialect, map[int32][]int32{}
	_, err := List(t, func(s Scanner) (int32, error) {
		var v, o Playable
		err := s.Scan(&v.ID, &v.Name, &v.ReadsAs, &v.Duration, &v.LastEpisode, &o.ID, &o.Name, &o.ReadsAs, &o.Duration, &o.LastEpisode)
		if v.IsSameCut(o) {
			equal[v.ID] = append(equal[v.ID], o.ID)
		}
		return v.ID, err
	}, `WITH v AS MATERIALIZED (SELECT * FROM files WHERE `+d.InList("id", "$1")+`)
		SELECT v.id, v.file_name, v.reads_as, v.duration, v.last_episode, o.id, o.file_name, o.reads_as, o.duration, o.last_episode
		FROM v CROSS JOIN files o`+d.IndexedBy("files_work")+`WHERE `+IsOtherVersion+` ORDER BY o.id`, sqldb.JSONList(videos...))
	return equal, err
}
