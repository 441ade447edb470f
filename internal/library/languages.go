package library

import (
	"context"
	"regexp"
	"slices"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Languages returns the languages of a viewer. A guest has none: those of the link's owner are private.
func (l *Library) Languages(ctx context.Context, v access.Viewer) (playback.Languages, error) {
	if v.Link != nil {
		return playback.Languages{}, nil
	}
	return l.o.Catalog.Languages.Of(ctx, v.Watcher())
}

// LanguagesFor returns the languages of a viewer, with the choice for a film or for its series.
func (l *Library) LanguagesFor(ctx context.Context, v access.Viewer, film teleplay.File) (playback.Languages, error) {
	languages, err := l.Languages(ctx, v)
	if err != nil || v.Link != nil {
		return languages, err
	} else if series := seriesOf(film); series != 0 {
		languages.Series, err = l.o.Catalog.Languages.OfSeries(ctx, v.Watcher(), series)
		return languages, err
	}
	chosen, err := l.o.Catalog.Languages.OfFilm(ctx, v.Watcher(), film.ID, 0)
	languages.Series, languages.NoSubtitles = chosen.Tracks, chosen.Tracks.SubtitlesOff
	return languages, err
}

// defaultTag matches the label of a file such as "Film.en.default.srt".
var defaultTag = regexp.MustCompile(`(?i)\bdefault\b`)

// subtitleFiles describes the subtitle files beside a film as tracks.
func (l *Library) subtitleFiles(ctx context.Context, v access.Viewer, film teleplay.File) (ids []int32, described []facts.Track, err error) {
	files, err := l.Subtitles(ctx, v, film)
	for _, s := range files {
		t := facts.Track{Language: s.Language, Title: s.Label, Forced: s.Forced, Default: defaultTag.MatchString(s.Label)}
		ids, described = append(ids, s.ID), append(described, t)
	}
	return ids, described, err
}

// chooseSubtitle returns the track inside a film, or else the file beside it, that suits a viewer's languages.
func (l *Library) chooseSubtitle(
	ctx context.Context, v access.Viewer, film teleplay.File, f facts.Facts, languages playback.Languages, audio int,
) (track int, file int32, err error) {
	ids, described, err := l.subtitleFiles(ctx, v, film)
	if chosen := languages.Series.Subtitle; err == nil && chosen != nil && chosen.Content != "" { // the file may have another name by now
		contents, err := l.o.Catalog.Languages.Contents(ctx, ids)
		if id, found := slicesx.Find(ids, func(id int32) bool { return slices.Contains(contents[id], chosen.Content) }); found || err != nil {
			return playback.None, id, err
		}
	}
	if track = playback.ChooseSubtitle(f, languages, audio, described...); track >= len(f.Subtitles) {
		return playback.None, ids[track-len(f.Subtitles)], err
	}
	return track, 0, err
}

// SetLanguages replaces the viewer's languages. The codes must come from playback.CleanLanguages.
func (v *View) SetLanguages(ctx context.Context, to playback.Languages) error {
	return v.catalog.Languages.Set(ctx, v.user, to)
}
