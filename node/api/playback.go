package api

import (
	"cmp"
	"context"

	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

type playbackPlanJSON struct {
	Probe          string              `json:"probe"`
	Duration       *float64            `json:"duration"`
	Container      *string             `json:"container"`
	Video          *videoTrackJSON     `json:"video"`
	Audio          []audioTrackJSON    `json:"audio"`
	Subtitles      []subtitleTrackJSON `json:"subtitles"`
	ChosenAudio    *int                `json:"chosen_audio"`
	ChosenSubtitle *int                `json:"chosen_subtitle"`
	ChosenFile     *int32              `json:"chosen_subtitle_file"`
	Qualities      []qualityJSON       `json:"qualities"`
	Steps          []stepJSON          `json:"steps"`
	Advice         *string             `json:"advice"`
	AdviceText     texts.Message       `json:"advice_text,omitzero"`
	Skips          []skips.Skip        `json:"skips"`

	Remembered    []string                `json:"remembered,omitempty"`
	Delays        []library.SubtitleDelay `json:"delays,omitempty"`
	OfferedDelays []library.SubtitleDelay `json:"offered_delays,omitempty"`
	CanAdd        bool                    `json:"can_add_subtitles,omitempty"`
}

type videoTrackJSON struct {
	Codec     string  `json:"codec"`
	Width     int     `json:"width"`
	Height    int     `json:"height"`
	BitDepth  int     `json:"bit_depth"`
	FrameRate float64 `json:"frame_rate"`
	HDR       *string `json:"hdr"`
}

type audioTrackJSON struct {
	trackJSON
	Channels int  `json:"channels"`
	Default  bool `json:"default"`
	External bool `json:"external"`
}

type subtitleTrackJSON struct {
	trackJSON
	Kind     string `json:"kind"`
	Default  bool   `json:"default"`
	Forced   bool   `json:"forced"`
	External bool   `json:"external"`
}

type qualityJSON struct {
	Height  int   `json:"height"`
	Bitrate int64 `json:"bitrate"`
}

type stepJSON struct {
	Kind       playback.Kind     `json:"kind"`
	Reason     string            `json:"reason"`
	ReasonText texts.Message     `json:"reason_text,omitzero"`
	Version    *playback.Version `json:"version"`
	Flawed     bool              `json:"flawed"`
	Silent     bool              `json:"silent,omitempty"`
	Bitrate    int64             `json:"bitrate,omitempty"`
}

const (
	maxTrack = 99   // the highest number of a track that a version can name
	maxCan   = 1000 // in bytes
)

// getPlan handles GET /api/files/{id}/playback-plan.
func (rt convertedRoutes) getPlan(ctx context.Context, q *request, id int32) error {
	can := q.queryText("can")
	if len([]rune(can)) > maxCan {
		q.refuse(invalidField("can", "can must have at most 1000 characters"))
	}
	choice := library.Choice{Audio: q.queryInt("audio", library.Preferred, 0, maxTrack), Subtitle: playback.None, Quality: q.queryInt("quality", 0, 0, 4320)}
	if q.queryText("subtitle") != "-1" {
		choice.Subtitle = q.queryInt("subtitle", library.Preferred, 0, maxTrack)
	}
	if q.invalid != nil {
		return q.invalid
	}
	film, err := q.library().FileToSend(ctx, q.viewer, id)
	if err != nil {
		return err
	}
	q.library().HeadStart(film, nil)
	p, err := q.library().Plan(ctx, q.viewer, id, playback.ParseClient(can), choice, rt.converter.Converters(q.site()))
	out := playbackPlan(p)
	if err == nil && film.Kind == teleplay.Video {
		out.CanAdd = q.library().CheckAddingSubtitles(ctx, q.viewer, film) == nil
		out.Delays, out.OfferedDelays, err = q.library().Delays(ctx, q.viewer, film, p.Facts)
	}
	return q.respond(200, out, err)
}

func playbackPlan(p library.Playback) playbackPlanJSON {
	number := func(track int) *int {
		if track == playback.None {
			return nil
		}
		return &track
	}
	track := func(t facts.Track) trackJSON {
		return trackJSON{
			Codec:        t.Codec,
			Language:     shapes.NullIfEmpty(playback.LanguageCode(t.Language)),
			LanguageName: shapes.NullIfEmpty(playback.LanguageName(t.Language)),
			Title:        shapes.NullIfEmpty(t.Title),
			Purpose:      playback.PurposeOf(t),
		}
	}
	f := p.Facts
	out := playbackPlanJSON{
		Probe:          "done",
		Container:      shapes.NullIfEmpty(f.Container),
		Audio:          []audioTrackJSON{},
		Subtitles:      []subtitleTrackJSON{},
		ChosenAudio:    number(p.Wish.Audio),
		ChosenSubtitle: number(p.Wish.Subtitle),
		ChosenFile:     shapes.NullIfZero(p.SubtitleFile),
		Qualities:      []qualityJSON{},
		Advice:         shapes.NullIfEmpty(p.Advice.String()),
		AdviceText:     p.Advice,
		Skips:          append([]skips.Skip{}, p.Skips...),
	}
	if p.Remembered.Audio != nil {
		out.Remembered = []string{"audio"}
	}
	if p.Remembered.Subtitle != nil || p.Remembered.SubtitlesOff {
		out.Remembered = append(out.Remembered, "subtitle")
	}
	if p.Damaged {
		out.Probe = "damaged"
	} else if f.Container == "" {
		out.Probe = "pending"
	}
	if f.Duration > 0 {
		out.Duration = &f.Duration
	}
	if len(f.Video) > 0 {
		v := f.Video[0]
		out.Video = &videoTrackJSON{v.Codec, v.Width, v.Height, v.BitDepth, v.FrameRate, shapes.NullIfEmpty(v.HDR)}
	}
	for _, t := range f.Audio {
		out.Audio = append(out.Audio, audioTrackJSON{track(t), t.Channels, t.Default, t.File != 0})
	}
	for _, t := range f.Subtitles {
		out.Subtitles = append(out.Subtitles, subtitleTrackJSON{track(t), cmp.Or(playback.SubtitleKind(f, t), "other"), t.Default, t.Forced, t.File != 0})
	}
	for _, quality := range p.Qualities {
		out.Qualities = append(out.Qualities, qualityJSON(quality))
	}
	for _, s := range p.Steps {
		bitrate := cmp.Or(s.Version, &playback.Version{}).Bitrate()
		out.Steps = append(out.Steps, stepJSON{s.Kind, s.Reason.String(), s.Reason, s.Version, s.Flawed, s.Silent, bitrate})
	}
	return out
}
