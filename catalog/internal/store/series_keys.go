package store

import (
	"encoding/base64"
	"strconv"
)

// MaxEpisodes is how many episodes of one owner one query reads.
const MaxEpisodes = 50_000

// SeriesKey returns Series.Key for a value of the column series.
func SeriesKey(series string) string { return base64.RawURLEncoding.EncodeToString([]byte(series)) }

// WorkSeriesKey returns Series.Key for a work. Earlier keys have only the letters and digits of a name.
func WorkSeriesKey(id int32) string { return SeriesKey("#" + strconv.Itoa(int(id))) }

// SeriesWorkOf returns the series that a key stands for, or 0 if the user sees none. For a key from before
// there were works, it is the series with most of the episodes whose file names have that key.
func (t *Tx) SeriesWorkOf(v *View, key string) (int32, error) {
	name, err := base64.RawURLEncoding.DecodeString(key)
	if err != nil || len(name) == 0 || SeriesKey(string(name)) != key {
		return 0, nil
	}
	var ids []int32
	if id, err := strconv.ParseInt(string(name[1:]), 10, 32); err == nil && key == WorkSeriesKey(int32(id)) {
		if ids, err = List(t, ScanID, `SELECT id FROM works WHERE id = $1 AND kind = 'series'`, id); err != nil {
			return 0, err
		}
	} else {
		for _, p := range v.AllParts() {
			s := t.FilesIn(v.User, p, false).And(`f.is_episode AND f.series = $%d AND `+IsEpisode, string(name))
			found, err := List(t, ScanID, `SELECT f.work_id FROM files f`+t.DB.Dialect.IndexedBy("files_episodes")+s.Where+`
				GROUP BY 1 ORDER BY count(*) DESC, 1`, s.Args...)
			if err != nil {
				return 0, err
			}
			ids = append(ids, found...)
		}
	}
	if len(ids) == 0 {
		return 0, nil
	}
	if seen, err := v.SeesWork(t, ids[0]); !seen {
		return 0, err
	}
	return ids[0], nil
}

// IsEpisode is an SQL condition: the file f is a playable file of a series.
const IsEpisode = `f.role IN ('episode', 'special')`
