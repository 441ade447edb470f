package api

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// addSubtitle handles POST /api/files/{id}/subtitles.
func addSubtitle(ctx context.Context, q *request, id int32) error {
	name := q.queryText("name")
	if len([]rune(name)) > 1000 {
		return invalidField("name", "name must have at most 1000 characters")
	}
	film, err := q.library().File(ctx, q.viewer, id)
	if err != nil {
		return err
	}
	added, err := q.editor().AddSubtitle(ctx, film, name, q.queryText("language"), receiver.Piece{Length: q.body.Length(), Body: q.RequestBodyStream()})
	switch {
	case errors.Is(err, library.ErrNoSubtitleName):
		return invalidInput("name", wording.OfError(err))
	case errors.Is(err, library.ErrNoLanguage):
		return invalidInput("language", wording.OfError(err))
	case err != nil:
		return err
	}
	all, err := subtitlesOf(ctx, q, film, "/api")
	if i := slices.IndexFunc(all, func(s subtitleJSON) bool { return s.ID == added }); i >= 0 {
		return q.respond(201, all[i], err)
	}
	return cmp.Or(err, teleplay.ErrNotFound)
}
