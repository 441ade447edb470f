package library

import (
	"context"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/playback"
)

// LanguageStore stores the languages that each user prefers; catalog.Languages implements it.
type LanguageStore interface {
	Of(ctx context.Context, user int32) (playback.Languages, error)
	Set(ctx context.Context, user int32, to playback.Languages) error
}

// Languages returns the languages of a viewer. A guest has none: those of the link's owner are private.
func (l *Library) Languages(ctx context.Context, v access.Viewer) (playback.Languages, error) {
	if l.o.Languages == nil || v.Link != nil {
		return playback.Languages{}, nil
	}
	return l.o.Languages.Of(ctx, v.User.ID)
}

// SetLanguages replaces the viewer's languages. The codes must come from playback.CleanLanguages.
func (v *View) SetLanguages(ctx context.Context, to playback.Languages) error {
	if v.library.o.Languages == nil {
		return teleplay.Fail(teleplay.ErrNotFound, "", "This server cannot store languages.")
	}
	return v.library.o.Languages.Set(ctx, v.user, to)
}
