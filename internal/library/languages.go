package library

import (
	"context"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/facts"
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

// chooseSubtitle returns the track inside a film, or else the file beside it, that suits a viewer's languages.
func (l *Library) chooseSubtitle(ctx context.Context, v access.Viewer, id int32, f facts.Facts, languages playback.Languages, audio int) (track int, file int32, err error) {
	film, err := l.File(ctx, v, id)
	if err != nil {
		return 0, 0, err
	}
	files, err := l.Subtitles(ctx, v, film)
	var described []facts.Track
	for _, s := range files {
		described = append(described, facts.Track{Language: s.Language, Title: s.Label, Forced: s.Forced})
	}
	if track = playback.ChooseSubtitle(f, languages, audio, described...); track >= len(f.Subtitles) {
		return playback.None, files[track-len(f.Subtitles)].ID, err
	}
	return track, 0, err
}

// SetLanguages replaces the viewer's languages. The codes must come from playback.CleanLanguages.
func (v *View) SetLanguages(ctx context.Context, to playback.Languages) error {
	if v.library.o.Languages == nil {
		return teleplay.Fail(teleplay.ErrNotFound, "", "This server cannot store languages.")
	}
	return v.library.o.Languages.Set(ctx, v.user, to)
}
