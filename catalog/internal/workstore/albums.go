package workstore

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"strconv"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

var errNoAlbum = teleplay.Fail(teleplay.ErrNotFound, "", "There is no such album.")

// albumsOf describes summarized works as albums.
func (r workReader) albumsOf(rows ...works.Work) (albums []teleplay.Album, err error) {
	posters := map[int32]string{}
	_, err = store.List(r.t, func(s store.Scanner) (id int32, err error) {
		var etag string
		err = s.Scan(&id, &etag)
		posters[id] = etag
		return id, err
	}, `SELECT work_id, etag FROM work_pictures WHERE name = 'poster' AND `+r.t.DB.Dialect.InList("work_id", "$1"), sqldb.JSONList(workIDs(rows)...))
	for _, w := range rows {
		albums = append(albums, teleplay.Album{
			Key:      strconv.Itoa(int(w.ID)),
			Work:     w.ID,
			Name:     w.Title,
			Artist:   w.Artist,
			Year:     w.Year,
			Songs:    w.Songs,
			Duration: w.Duration,
			Cover:    w.Cover,
			Poster:   posters[w.ID],
		})
	}
	return albums, err
}

// Albums returns all albums that the user sees, sorted by artist, year and name. Lists.List has pages,
// and is faster.
func (sq Sequences) Albums(ctx context.Context, user int32) (albums []teleplay.Album, err error) {
	err = Lists(sq).read(ctx, "list albums", user, func(r workReader) error {
		songs, err := r.t.PlayableIn(r.view, nil, `f.file_type = 'audio' AND f.role = 'song'`)
		if err != nil {
			return err
		}
		rows, err := r.rowsOf(songs, workOrders["artist"].compare)
		if err == nil {
			albums, err = r.albumsOf(rows...)
		}
		return err
	})
	return albums, err
}

// AlbumSongs returns an album and its first maxWorkFiles songs in their order.
func (sq Sequences) AlbumSongs(ctx context.Context, user int32, key string) (album teleplay.Album, files []teleplay.File, err error) {
	err = Lists(sq).read(ctx, "read album", user, func(r workReader) error {
		id, err := r.albumWorkOf(key)
		if err != nil {
			return err
		}
		w, songs, err := r.work(id)
		if errors.Is(err, teleplay.ErrNotFound) || (err == nil && w.Kind != teleplay.WorkAlbum) {
			return errNoAlbum
		} else if err != nil {
			return err
		}
		albums, err := r.albumsOf(w)
		if err != nil {
			return err
		}
		album = albums[0]
		files, err = r.filesInOrder(store.PlayableIDs(songs))
		return err
	})
	return album, files, err
}

// albumWorkOf returns the id of the work that an album's key stands for, or 0. For a key from before there
// were works, it reads the tags of all songs.
func (r workReader) albumWorkOf(key string) (work int32, err error) {
	if len(key) != 2*oldAlbumKeyBytes {
		if id, err := strconv.ParseInt(key, 10, 32); err == nil {
			return int32(id), nil
		}
		return 0, nil
	}
	for _, p := range r.view.AllParts() {
		s := r.t.FilesIn(r.view.User, p, false)
		_, err = store.List(r.t, func(row store.Scanner) (id int32, err error) {
			var folder int32
			var tags teleplay.Tags
			err = row.Scan(&id, (*sqldb.NullID)(&folder), sqldb.AsJSON(&tags))
			if work == 0 && oldAlbumKey(tags, folder) == key {
				work = id
			}
			return id, err
		}, `SELECT f.work_id, f.folder_id, f.tags FROM files f `+s.Where+`
			AND f.file_type = 'audio' AND `+store.IsPlayable+` ORDER BY f.created_at, f.id`, s.Args...)
		if err != nil || work != 0 {
			break
		}
	}
	return work, err
}

const oldAlbumKeyBytes = 8

// oldAlbumKey returns the key that the album of a song had before there were works. Bookmarks still have
// such keys.
func oldAlbumKey(s teleplay.Tags, folder int32) string {
	group := store.NameKey(cmp.Or(s.AlbumArtist, s.Artist))
	switch {
	case s.Album == "" && s.Artist != "", s.AlbumArtist != "":
	case s.Compilation:
		group = store.NameKey(teleplay.VariousArtists)
	case folder != 0:
		group = fmt.Sprint("/", folder)
	}
	sum := sha256.Sum256([]byte(store.NameKey(s.Album) + "\n" + group))
	return hex.EncodeToString(sum[:oldAlbumKeyBytes])
}
