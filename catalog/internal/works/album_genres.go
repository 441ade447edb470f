package works

import (
	"slices"
	"strings"
	"unique"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
)

// readAlbumGenres gives albums the genres in the tags of their songs. It reads one song of each folder and disc. These must
// agree, because a viewer may see only one of the folders.
func readAlbumGenres(t *store.Tx, all []*indexedWork) error {
	albums := slices.DeleteFunc(slices.Clone(all), func(w *indexedWork) bool {
		return w.kind != teleplay.WorkAlbum || len(w.genres) > 0 || len(w.files) == 0
	})
	if len(albums) == 0 {
		return nil
	}
	var songs []int32
	for _, w := range albums {
		for _, f := range w.files {
			songs = append(songs, f.ID)
		}
	}
	tagged := map[int32]string{}
	_, err := store.List(t, func(s store.Scanner) (id int32, err error) {
		var tags teleplay.Tags
		err = s.Scan(&id, sqldb.AsJSON(&tags))
		tagged[id] = tags.Genre
		return id, err
	}, `SELECT id, tags FROM files WHERE `+t.DB.Dialect.InList("id", "$1"), sqldb.JSONList(songs...))
	for _, w := range albums {
		genres := tagged[w.files[0].ID]
		if slices.ContainsFunc(w.files, func(f store.FileRef) bool { return tagged[f.ID] != genres }) {
			continue
		}
		for name := range strings.SplitSeq(strings.ReplaceAll(genres, ",", ";"), ";") {
			if name = strings.TrimSpace(name); name != "" && !slices.Contains(w.genres, name) {
				w.genres = append(w.genres, unique.Make(name).Value())
			}
		}
	}
	return err
}
