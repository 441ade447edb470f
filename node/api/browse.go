package api

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/headers"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// This file contains the lists of a home screen. Apps can request all of them at once. They can
// also request only the started or only the newest files, either in the format of GET /api/files
// or, for televisions, as an array.

// browseRoutes give the lists of a home screen, series and albums.
type browseRoutes struct{ converter }

// maxTVFiles is how many files GET /api/tv/recent and GET /api/tv/continue return at most.
const maxTVFiles = 50

type homeScreenJSON struct {
	Continue []shapes.File   `json:"continue_watching"`
	NextUp   []shapes.File   `json:"next_up"`
	Recent   []shapes.File   `json:"recent"`
	Folders  []shapes.Folder `json:"folders"`
	Rev      int64           `json:"rev"`
}

// homeScreen handles GET /api/tv/browse: it returns all lists of a home screen in one response.
func (rt browseRoutes) homeScreen(ctx context.Context, q *request) error {
	const limit = 20
	folderLimit := q.queryInt("folder_limit", 0, 1, 100)
	if q.invalid != nil {
		return q.invalid
	}
	rev, err := q.view().Rev(ctx) // the revision must be read before the lists, so that an event stream after this revision contains all later changes
	if err != nil {
		return err
	}
	started, err := q.view().Started(ctx, limit)
	if err != nil {
		return err
	}
	next, err := q.view().NextUp(ctx, limit)
	if err != nil {
		return err
	}
	recent, err := q.view().Recent(ctx, limit)
	if err != nil {
		return err
	}
	folders, err := q.view().TopFolders(ctx, folderLimit)
	c := rt.forViewer(ctx, q)
	return q.respond(200, homeScreenJSON{c.Files(started), c.Files(next), c.Files(recent), c.Folders(folders), rev}, err)
}

// listPicked returns the handler for GET /api/files/recent or /api/files/continue-watching. It
// responds with the files that pick returns.
func (rt browseRoutes) listPicked(pick filePicker) handler {
	return func(ctx context.Context, q *request) error {
		files, limit, err := pickFiles(ctx, q, pick, 100)
		if err != nil {
			return err
		}
		return q.respond(200, fileListJSON{rt.forViewer(ctx, q).Files(files), len(files), 1, limit, nil, nil}, nil)
	}
}

// listPickedForTV returns the handler for GET /api/tv/recent or /api/tv/continue. It responds with
// the files that pick returns, as an array for televisions.
func (rt browseRoutes) listPickedForTV(pick filePicker) handler {
	return func(ctx context.Context, q *request) error {
		files, _, err := pickFiles(ctx, q, pick, maxTVFiles)
		if err != nil {
			return err
		}
		return q.respond(200, rt.forViewer(ctx, q).Files(files), nil)
	}
}

// filePicker is a function that chooses at most limit files of the user for a list on the home
// screen.
type filePicker func(v *library.View, ctx context.Context, limit int) ([]teleplay.File, error)

func pickFiles(ctx context.Context, q *request, pick filePicker, maxLimit int) (files []teleplay.File, limit int, err error) {
	limit = q.queryInt("limit", 20, 1, maxLimit)
	if q.invalid != nil {
		return nil, 0, q.invalid
	}
	files, err = pick(q.view(), ctx, limit)
	return files, limit, err
}

type seriesViewJSON struct {
	Series shapes.Series `json:"series"`
	Files  []shapes.File `json:"files"`
}

// listSeries handles GET /api/series: it lists the series in one folder, or in all that the user may see.
func (rt browseRoutes) listSeries(ctx context.Context, q *request) (err error) {
	folder, atHome := q.queryFolder("folder_id"), q.queryFlag("at_home")
	offset, limit, paged := q.queryPart()
	if q.invalid != nil {
		return q.invalid
	}
	c := rt.forViewer(ctx, q)
	var list []teleplay.Series
	switch {
	case !paged:
		list, err = q.view().Series(ctx, folder)
	case folder != nil:
		list, err = q.view().SeriesIn(ctx, *folder, offset, limit)
	case atHome:
		list, err = q.view().SeriesWith(ctx, c.Badges.Filter(), offset, limit)
	default:
		list, err = q.view().SeriesWith(ctx, nil, offset, limit)
	}
	if err != nil {
		return err
	}
	out, err := c.Series(ctx, list...)
	return q.respond(200, slices.DeleteFunc(out, func(s shapes.Series) bool { return atHome && s.AtHomeEpisodes == 0 }), err)
}

// getSeries handles GET /api/series/{key}: it returns a series with its episodes.
func (rt browseRoutes) getSeries(ctx context.Context, q *request) error {
	key, _ := q.UserValue("key").(string)
	s, files, err := q.view().SeriesFiles(ctx, key)
	if err != nil {
		return err
	}
	c := rt.forViewer(ctx, q)
	out, err := c.Series(ctx, s)
	if err != nil {
		return err
	}
	return q.respond(200, seriesViewJSON{out[0], c.Files(files)}, nil)
}

type albumJSON struct {
	Key          string  `json:"key"`
	WorkID       int32   `json:"work_id"`
	Name         *string `json:"name"`
	Artist       *string `json:"artist"`
	Year         *int    `json:"year"`
	Songs        int     `json:"songs"`
	Duration     float64 `json:"duration"`
	ThumbnailURL *string `json:"thumbnail_url"`
}

func newAlbumJSON(a teleplay.Album) albumJSON {
	out := albumJSON{
		Key:          a.Key,
		WorkID:       a.Work,
		Name:         shapes.NullIfEmpty(a.Name),
		Artist:       shapes.NullIfEmpty(a.Artist),
		Year:         shapes.NullIfZero(a.Year),
		Songs:        a.Songs,
		Duration:     a.Duration,
		ThumbnailURL: shapes.WorkPicturePath(a.Work, "poster", a.Poster),
	}
	if a.Cover != 0 { // older apps know only this route
		out.ThumbnailURL = new("/api/thumbnail/" + strconv.Itoa(int(a.Cover)))
	}
	return out
}

type albumViewJSON struct {
	Album albumJSON     `json:"album"`
	Files []shapes.File `json:"files"`
}

// listAlbums handles GET /api/albums.
func (browseRoutes) listAlbums(ctx context.Context, q *request) error {
	albums, err := q.view().Albums(ctx)
	return q.respond(200, slicesx.Map(albums, newAlbumJSON), err)
}

// getAlbum handles GET /api/albums/{album}: it returns an album with its songs.
func (rt browseRoutes) getAlbum(ctx context.Context, q *request) error {
	album, files, err := q.view().AlbumSongs(ctx, q.UserValue("album").(string))
	return q.respond(200, albumViewJSON{newAlbumJSON(album), rt.forViewer(ctx, q).Files(files)}, err)
}

type revisionJSON struct {
	Rev              int64  `json:"rev"`
	FilesCreatedAt   string `json:"files_created_at"`
	FilesUpdatedAt   string `json:"files_updated_at"`
	FoldersUpdatedAt string `json:"folders_updated_at"`
}

// revision handles GET /api/tv/revision: apps without an event stream ask here whether anything in
// the library has changed.
func (browseRoutes) revision(ctx context.Context, q *request) error {
	r, err := q.view().Revision(ctx)
	if err != nil {
		return err
	}
	// The ETag contains not only the revision but also times: after a library was restored from a
	// backup, it may reach the same revision again with other contents.
	e := headers.Validators{ETag: fmt.Sprintf(`"%d-%x-%x-%x"`, r.Rev, r.FilesCreated.UnixMilli(), r.FilesUpdated.UnixMilli(), r.FoldersUpdated.UnixMilli())}
	if e.Evaluate(q.RequestCtx) == headers.NotModified {
		e.Set(q.RequestCtx, "no-store")
		q.SetStatusCode(304)
		return nil
	}
	q.writeJSON(200, revisionJSON{r.Rev, shapes.Timestamp(r.FilesCreated), shapes.Timestamp(r.FilesUpdated), shapes.Timestamp(r.FoldersUpdated)})
	e.Set(q.RequestCtx, "no-store")
	return nil
}
