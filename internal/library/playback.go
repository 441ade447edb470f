package library

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Preferred is the number of a track that the viewer's languages choose.
const Preferred = -2

// Choice has a viewer's choices for one film. A track that the film does not have counts as Preferred.
type Choice playback.Wish

// Playback says what a film contains, which of its tracks a viewer gets, and how the viewer's client plays it.
type Playback struct {
	playback.Plan
	Facts        facts.Facts
	Wish         playback.Wish
	SubtitleFile int32 // the subtitle file beside the film that the viewer gets instead of a track; 0 = none
	Skips        []skips.Skip
	Damaged      bool
	Remembered   playback.SeriesChoice
}

// Plan returns the playback of a file that the viewer may open.
func (l *Library) Plan(
	ctx context.Context, v access.Viewer, id int32, client playback.Client, choice Choice, converters playback.Converters,
) (Playback, error) {
	f, err := l.Facts(ctx, v, id)
	if errors.Is(err, facts.ErrDamaged) {
		return Playback{Plan: playback.DamagedPlan(), Wish: playback.Wish{Audio: playback.None, Subtitle: playback.None}, Damaged: true}, nil
	} else if err != nil {
		return Playback{}, err
	}
	film, err := l.File(ctx, v, id)
	if err != nil {
		return Playback{}, err
	}
	if film.Kind == teleplay.Audio {
		w := playback.Wish{Audio: playback.None, Subtitle: playback.None}
		if len(f.Audio) > 0 {
			w.Audio = 0
		}
		return Playback{Plan: playback.SongPlan(f, client, converters), Facts: f, Wish: w}, nil
	}
	if f.Outdated() || f.Incomplete { // only here, so that the positions of the tracks do not change while the film plays
		f = l.completed(ctx, v, film, f)
	}
	languages, err := l.LanguagesFor(ctx, v, film)
	if err != nil {
		return Playback{}, err
	}
	if v.Link != nil {
		converters.MaxHeight = playback.GuestHeight
	}
	inside := l.withDecoders(ctx, film, f)
	f, cutOff, err := l.withTracksBeside(ctx, v, film, inside)
	if err != nil {
		return Playback{}, err
	}
	w, subtitleFile := playback.Wish(choice), int32(0)
	if w.Audio < 0 || w.Audio >= len(f.Audio) {
		w.Audio, _ = playback.ChooseTracks(f, languages)
		if w.Audio != playback.None && slices.Contains(cutOff, f.Audio[w.Audio].File) {
			w.Audio, _ = playback.ChooseTracks(inside, languages)
		}
	}
	if w.Audio >= len(inside.Audio) && !playback.NewPlan(f, client, playback.Wish{Audio: w.Audio, Subtitle: playback.None}, converters).Converts() {
		w.Audio, _ = playback.ChooseTracks(inside, languages)
	}
	if w.Subtitle < playback.None || w.Subtitle >= len(f.Subtitles) {
		if w.Subtitle, subtitleFile, err = l.chooseSubtitle(ctx, v, film, f, languages, w.Audio); err != nil {
			return Playback{}, err
		}
		if w.Subtitle != playback.None && slices.Contains(cutOff, f.Subtitles[w.Subtitle].File) {
			w.Subtitle = playback.None
		}
	}
	plan := playback.NewPlan(f, client, w, converters)
	return Playback{Plan: plan, Facts: f, Wish: w, SubtitleFile: subtitleFile, Skips: l.skipsOf(ctx, film, f), Remembered: languages.Series}, nil
}

// HeadStart reads ahead of a player that is starting a file from FileToSend. The position is that of Prepare.
func (l *Library) HeadStart(f teleplay.File, position *float64) {
	l.o.HeadStart(f, *cmp.Or(position, new(ResumePosition(f))))
}
