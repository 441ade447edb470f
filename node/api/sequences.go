package api

import (
	"context"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

type nextFileJSON struct {
	shapes.File
	MissingBefore *episodeNumberJSON `json:"missing_before,omitempty"`
}

type episodeNumberJSON struct {
	Season  *int `json:"season"`
	Episode int  `json:"episode"`
}

// nextFile handles GET /api/files/{id}/next: it returns the next episode or music track after a
// file, or null.
func (rt browseRoutes) nextFile(ctx context.Context, q *request, id int32) error {
	f, err := q.view().Next(ctx, id)
	if err != nil {
		return err
	}
	if f == nil {
		return q.respond(200, nil, nil)
	}
	out := nextFileJSON{File: rt.forViewer(ctx, q).File(f.File)}
	if f.MissingEpisode > 0 {
		out.MissingBefore = &episodeNumberJSON{shapes.NullIfZero(f.MissingSeason), f.MissingEpisode}
	}
	return q.respond(200, out, nil)
}

type fileVersionListJSON struct {
	Versions []fileVersionJSON `json:"versions"`
}

type fileVersionJSON struct {
	File       shapes.File `json:"file"`
	Name       *string     `json:"name"`
	Resolution *string     `json:"resolution"`
	Languages  []string    `json:"languages"`
	SameCut    bool        `json:"same_cut"`
	Smaller    bool        `json:"smaller"`
}

// listVersions handles GET /api/files/{id}/versions.
func (rt browseRoutes) listVersions(ctx context.Context, q *request, id int32) error {
	all, err := q.view().Versions(ctx, id)
	if err != nil {
		return err
	}
	c := rt.forViewer(ctx, q)
	return q.respond(200, fileVersionListJSON{slicesx.Map(all, func(v works.FileVersion) fileVersionJSON {
		return fileVersionJSON{
			File: c.File(v.File), Name: shapes.NullIfEmpty(v.Name), Resolution: shapes.NullIfEmpty(v.Resolution),
			Languages: append([]string{}, v.Languages...), SameCut: v.SameCut, Smaller: v.Smaller,
		}
	})}, nil)
}
