package api

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// languageRoutes read and change the languages that a person prefers for sound and subtitles.
type languageRoutes struct{}

type languagesJSON struct {
	Audio     []string              `json:"audio"`
	Subtitles []string              `json:"subtitles"`
	Mode      playback.SubtitleMode `json:"subtitle_mode"`
	Defaults  bool                  `json:"default_subtitles"`
	Narration bool                  `json:"narration"`
	Deaf      bool                  `json:"deaf_subtitles"`
	Offered   []languageJSON        `json:"offered"`
}

type languageJSON struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

func newLanguagesJSON(l playback.Languages) languagesJSON {
	offered := slicesx.Map(l.Offered(), func(code string) languageJSON { return languageJSON{code, playback.LanguageName(code)} })
	mode := cmp.Or(l.Mode, playback.OnlyForced) // older apps know only three modes
	return languagesJSON{append([]string{}, l.Audio...), append([]string{}, l.Subtitles...), mode, l.Mode == playback.AsMarked, l.Narration, l.Deaf, offered}
}

// getLanguages handles GET /api/languages.
func (languageRoutes) getLanguages(ctx context.Context, q *request) error {
	l, err := q.library().Languages(ctx, q.viewer)
	return q.respond(200, newLanguagesJSON(l), err)
}

// setLanguages handles PUT /api/languages.
func (languageRoutes) setLanguages(ctx context.Context, q *request) error {
	old, err := q.library().Languages(ctx, q.viewer)
	if err != nil {
		return err
	}
	in := struct {
		Audio     []string              `json:"audio"`
		Subtitles []string              `json:"subtitles"`
		Mode      playback.SubtitleMode `json:"subtitle_mode"`
		Defaults  bool                  `json:"default_subtitles"`
		Narration bool                  `json:"narration"`
		Deaf      bool                  `json:"deaf_subtitles"`
	}{Narration: old.Narration, Deaf: old.Deaf}
	if err := q.readBody(&in); err != nil {
		return err
	}
	list := func(field string, codes []string) []string {
		clean, err := playback.CleanLanguages(codes)
		if codes == nil {
			q.refuse(invalidField(field, field+" is required; the list may be empty"))
		} else if err != nil {
			q.refuse(invalidInput(field, wording.OfError(err)))
		}
		return clean
	}
	l := playback.Languages{Audio: list("audio", in.Audio), Subtitles: list("subtitles", in.Subtitles), Mode: in.Mode, Narration: in.Narration, Deaf: in.Deaf}
	if !slices.Contains([]playback.SubtitleMode{playback.OnlyForced, playback.ForeignSound, playback.Always}, in.Mode) {
		q.refuse(invalidField("subtitle_mode", "subtitle_mode must be one of forced, foreign, always"))
	}
	if q.invalid != nil {
		return q.invalid
	}
	if in.Defaults && l.Mode == playback.OnlyForced {
		l.Mode = playback.AsMarked
	}
	return q.respond(200, newLanguagesJSON(l), q.view().SetLanguages(ctx, l))
}

// chooseTracks handles PATCH /api/files/{id}/tracks.
func (languageRoutes) chooseTracks(ctx context.Context, q *request, id int32) error {
	var in struct {
		Forget   bool   `json:"forget"`
		Audio    *int   `json:"audio"`
		Subtitle *int   `json:"subtitle"`
		File     *int32 `json:"subtitle_file"`
		Delay    *struct {
			library.SubtitleDelay
			Seconds *float64 `json:"seconds"`
			File    *int32   `json:"subtitle_file"`
		} `json:"delay"`
	}
	change := library.TrackChange{}
	switch err := q.readBody(&in); {
	case err != nil:
		return err
	case in.Audio != nil && (*in.Audio < 0 || *in.Audio > maxTrack):
		return invalidField("audio", "audio must be a number from 0 to 99")
	case in.Subtitle != nil && (*in.Subtitle < playback.None || *in.Subtitle > maxTrack):
		return invalidField("subtitle", "subtitle must be a number from -1 to 99")
	case in.File != nil && *in.File < 1:
		return invalidField("subtitle_file", "subtitle_file must be the id of a file")
	case in.File != nil:
		change.SubtitleFile = *in.File
	}
	if d := in.Delay; d != nil {
		switch {
		case d.Seconds == nil || math.Abs(*d.Seconds) > 3600:
			return invalidField("delay", "seconds must be a number from -3600 to 3600")
		case (d.Track == nil) == (d.File == nil), d.Track != nil && (*d.Track < 0 || *d.Track > maxTrack), d.File != nil && *d.File < 1:
			return invalidField("delay", "a delay must have either a subtitle from 0 to 99, or a subtitle_file")
		case len([]rune(d.Timing)) > 64:
			return invalidField("delay", "timing must have at most 64 characters")
		}
		change.Delay = &d.SubtitleDelay
		change.Delay.Seconds, change.Delay.File = *d.Seconds, *cmp.Or(d.File, new(int32))
	}
	change.Forget, change.Audio, change.Subtitle = in.Forget, in.Audio, in.Subtitle
	return q.respondEmpty(q.library().ChooseTracks(ctx, q.viewer, id, change))
}
