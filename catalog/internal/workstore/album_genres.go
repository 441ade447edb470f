package workstore

import (
	"maps"
	"slices"
	"strings"
	"unique"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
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
			if name = strings.TrimSpace(name); name != "" && !w.hasGenre(name) {
				w.genres = append(w.genres, unique.Make(name).Value())
			}
		}
	}
	return err
}

// hasGenre ignores case, in which the tags of songs often differ.
func (w *indexedWork) hasGenre(name string) bool {
	return slices.ContainsFunc(w.genres, func(own string) bool { return strings.EqualFold(own, name) })
}

// addAlbumGenres gives listed albums the genres by which filters find them.
func addAlbumGenres(t *store.Tx, byID map[int32]*works.Work, private map[int32]bool) error {
	byOwner := map[int32][]int32{}
	for id, w := range byID {
		if w.Kind == teleplay.WorkAlbum && len(w.Genres) == 0 && !private[id] {
			byOwner[w.User] = append(byOwner[w.User], id)
		}
	}
	for owner, ids := range byOwner {
		albums, err := fewIndexedWorks(t, owner, ids)
		if err != nil {
			return err
		}
		for _, w := range albums {
			byID[w.id].Genres = slices.Clone(w.genres)
		}
	}
	return nil
}

// fewIndexedWorks avoids the index in a write transaction, which would have to read all of it.
func fewIndexedWorks(t *store.Tx, owner int32, ids []int32) ([]*indexedWork, error) {
	if t.Writes {
		return readIndexedWorks(t, owner, ids)
	}
	found, err := indexedWorks(t, owner, ids)
	return slices.Collect(maps.Values(found)), err
}
