package api

import (
	"context"
	"strconv"

	"github.com/teleplay/teleplay"
)

type albumJSON struct {
	Key          string  `json:"key"`
	Name         *string `json:"name"`
	Artist       *string `json:"artist"`
	Year         *int    `json:"year"`
	Songs        int     `json:"songs"`
	Duration     float64 `json:"duration"`
	ThumbnailURL *string `json:"thumbnail_url"`
}

func newAlbumJSON(a teleplay.Album) albumJSON {
	out := albumJSON{a.Key, nullIfEmpty(a.Name), nullIfEmpty(a.Artist), nullIfZero(a.Year), a.Songs, a.Duration, nil}
	if a.Cover != 0 {
		out.ThumbnailURL = new("/api/thumbnail/" + strconv.Itoa(int(a.Cover)))
	}
	return out
}

type albumViewJSON struct {
	Album albumJSON  `json:"album"`
	Files []fileJSON `json:"files"`
}

type songJSON struct {
	Title  *string `json:"title"`
	Artist *string `json:"artist"`
	Album  *string `json:"album"`
	Disc   *int    `json:"disc"`
	Track  *int    `json:"track"`
}

// newSongJSON returns nil for a file without tags.
func newSongJSON(t teleplay.Tags) *songJSON {
	if t == (teleplay.Tags{}) {
		return nil
	}
	return &songJSON{nullIfEmpty(t.Title), nullIfEmpty(t.Artist), nullIfEmpty(t.Album), nullIfZero(t.Disc), nullIfZero(t.Track)}
}

// listAlbums handles GET /api/albums.
func (a *API) listAlbums(ctx context.Context, q *request) error {
	albums, err := q.library.Albums(ctx, q.user.ID)
	if err != nil {
		return err
	}
	out := make([]albumJSON, 0, len(albums))
	for _, album := range albums {
		out = append(out, newAlbumJSON(album))
	}
	q.writeJSON(200, out)
	return nil
}

// getAlbum handles GET /api/albums/{album}: it returns an album with its songs.
func (a *API) getAlbum(ctx context.Context, q *request) error {
	album, files, err := q.library.AlbumSongs(ctx, q.user.ID, q.UserValue("album").(string))
	if err != nil {
		return err
	}
	q.library.notifyShown(files[:min(len(files), maxPrepared)]...)
	q.writeJSON(200, albumViewJSON{newAlbumJSON(album), a.filesJSON(files)})
	return nil
}
