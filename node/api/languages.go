package api

import (
	"cmp"
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/playback"
)

// languageRoutes read and change the languages that a person prefers for sound and subtitles.
type languageRoutes struct{}

type languagesJSON struct {
	Audio     []string              `json:"audio"`
	Subtitles []string              `json:"subtitles"`
	Mode      playback.SubtitleMode `json:"subtitle_mode"`
	Offered   []languageJSON        `json:"offered"`
}

type languageJSON struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

func newLanguagesJSON(l playback.Languages) languagesJSON {
	offered := listJSON(l.Offered(), func(code string) languageJSON { return languageJSON{code, playback.LanguageName(code)} })
	return languagesJSON{append([]string{}, l.Audio...), append([]string{}, l.Subtitles...), cmp.Or(l.Mode, playback.OnlyForced), offered}
}

// getLanguages handles GET /api/languages.
func (languageRoutes) getLanguages(ctx context.Context, q *request) error {
	l, err := q.library().Languages(ctx, q.viewer)
	return q.respond(200, newLanguagesJSON(l), err)
}

// setLanguages handles PUT /api/languages.
func (languageRoutes) setLanguages(ctx context.Context, q *request) error {
	var in struct {
		Audio     []string              `json:"audio"`
		Subtitles []string              `json:"subtitles"`
		Mode      playback.SubtitleMode `json:"subtitle_mode"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	list := func(field string, codes []string) []string {
		clean, err := playback.CleanLanguages(codes)
		if codes == nil {
			q.refuse(invalidField(field, field+" is required; the list may be empty"))
		} else if err != nil {
			q.refuse(invalidField(field, err.Error()))
		}
		return clean
	}
	l := playback.Languages{Audio: list("audio", in.Audio), Subtitles: list("subtitles", in.Subtitles), Mode: in.Mode}
	if !slices.Contains([]playback.SubtitleMode{playback.OnlyForced, playback.ForeignSound, playback.Always}, in.Mode) {
		q.refuse(invalidField("subtitle_mode", "subtitle_mode must be one of forced, foreign, always"))
	}
	if q.invalid != nil {
		return q.invalid
	}
	return q.respond(200, newLanguagesJSON(l), q.view().SetLanguages(ctx, l))
}
