package catalog

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/teleplay/teleplay"
)

const (
	// maxSongs is how many songs of one owner are grouped into albums: the newest ones.
	maxSongs = 100_000
	// maxAlbumSongs is how many songs of an album are listed.
	maxAlbumSongs = 1000
)

// song has the fields of a file that decide its album.
type song struct {
	teleplay.Tags
	id, folder int32
	duration   float64
	hasThumb   bool
	nameSort   []byte
}

// albumKey returns the same text for all songs of an album. Albums of different artists may have the
// same name, and one album may have songs of different artists. If the tags do not decide that, the
// folder does. In the root folder, where all new files arrive, the artist decides.
func (s song) albumKey() string {
	group := nameKey(cmp.Or(s.AlbumArtist, s.Artist))
	switch {
	case s.Album == "" && s.Artist != "", s.AlbumArtist != "":
	case s.Compilation:
		group = nameKey(teleplay.VariousArtists)
	case s.folder != 0:
		group = fmt.Sprint("/", s.folder)
	}
	sum := sha256.Sum256([]byte(nameKey(s.Album) + "\n" + group))
	return hex.EncodeToString(sum[:8])
}

// songsByAlbum returns all songs that the user sees, by the keys of their albums and in their order there.
func (t *tx) songsByAlbum(user int32) (map[string][]song, error) {
	v, err := t.view(user)
	if err != nil {
		return nil, err
	}
	parts, err := t.parts(v, nil, false)
	if err != nil {
		return nil, err
	}
	albums := map[string][]song{}
	for _, p := range parts {
		in := t.filesIn(user, p, false).and(`f.file_type = $%d`, string(teleplay.Audio))
		songs, err := list(t, func(row scanner) (s song, err error) {
			err = row.Scan(&s.id, (*nullID)(&s.folder), &s.duration, &s.nameSort, asJSON[teleplay.Tags]{&s.Tags}, &s.hasThumb)
			return s, err
		}, `SELECT f.id, f.folder_id, f.duration, f.name_sort, f.tags, EXISTS (SELECT 1 FROM thumbs t WHERE t.file_id = f.id AND t.etag IS NOT NULL)
			FROM files f `+in.where+` ORDER BY f.created_at DESC`+limit(0, maxSongs), in.args...)
		if err != nil {
			return nil, err
		}
		for _, s := range songs {
			key := s.albumKey()
			albums[key] = append(albums[key], s)
		}
	}
	for _, songs := range albums {
		slices.SortFunc(songs, func(a, b song) int {
			return cmp.Or(max(a.Disc, 1)-max(b.Disc, 1), a.Track-b.Track, slices.Compare(a.nameSort, b.nameSort), cmp.Compare(a.id, b.id))
		})
	}
	return albums, nil
}

func albumOf(key string, songs []song) teleplay.Album {
	first := songs[0]
	a := teleplay.Album{Key: key, Name: first.Album, Artist: cmp.Or(first.AlbumArtist, first.Artist), Songs: len(songs)}
	for _, s := range songs {
		a.Year, a.Duration = max(a.Year, s.Year), a.Duration+s.duration
		if a.Cover == 0 && s.hasThumb {
			a.Cover = s.id
		}
		if first.AlbumArtist == "" && s.Artist != first.Artist && nameKey(s.Artist) != nameKey(first.Artist) {
			a.Artist = teleplay.VariousArtists
		}
	}
	return a
}

// Albums returns the albums of all songs that the user sees, sorted by artist, year and name.
func (d *DB) Albums(ctx context.Context, user int32) (albums []teleplay.Album, err error) {
	err = d.read(ctx, "list albums", func(t *tx) error {
		songs, err := t.songsByAlbum(user)
		byOrder := map[string]teleplay.Album{}
		for key := range songs {
			a := albumOf(key, songs[key])
			byOrder[fmt.Sprintf("%t %s\x00%t %04d %s\x00%s", a.Artist == "", sortKey(a.Artist), a.Name == "", a.Year, sortKey(a.Name), key)] = a
		}
		albums = nil
		for _, order := range slices.SortedFunc(maps.Keys(byOrder), strings.Compare) {
			albums = append(albums, byOrder[order])
		}
		return err
	})
	return albums, err
}

// AlbumSongs returns an album and its songs in their order.
func (d *DB) AlbumSongs(ctx context.Context, user int32, key string) (album teleplay.Album, files []teleplay.File, err error) {
	err = d.read(ctx, "read album", func(t *tx) error {
		all, err := t.songsByAlbum(user)
		songs := all[key]
		if err != nil || songs == nil {
			return cmp.Or[error](err, teleplay.Fail(teleplay.ErrNotFound, "", "There is no such album."))
		}
		var ids []int32
		for _, s := range songs[:min(len(songs), maxAlbumSongs)] {
			ids = append(ids, s.id)
		}
		byID, err := t.filesByID(user, ids)
		album, files = albumOf(key, songs), nil
		for _, id := range ids {
			files = append(files, byID[id])
		}
		return err
	})
	return album, files, err
}
