package library

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// TrackChange has the tracks that a person chooses for an episode. nil and 0 leave a choice as it is.
type TrackChange struct {
	Forget          bool // the earlier choices are forgotten first
	Audio, Subtitle *int // numbers of tracks; Subtitle may be playback.None
	SubtitleFile    int32
}

var errNoTrack = teleplay.Fail(teleplay.ErrNotFound, "", "This episode has no such track. Load it again.")

// seriesOf returns the id of a file's series, or 0.
func seriesOf(f teleplay.File) int32 {
	if f.Work == nil || f.Work.Kind != teleplay.WorkSeries {
		return 0
	}
	return f.Work.ID
}

// ChooseForSeries remembers tracks of an episode for its whole series, on all devices of the viewer. For other files it
// does nothing, because a file may have left its series while it played.
func (l *Library) ChooseForSeries(ctx context.Context, v access.Viewer, id int32, change TrackChange) error {
	episode, err := l.File(ctx, v, id)
	if err != nil || seriesOf(episode) == 0 {
		return err
	}
	chosen, err := l.nameTracks(ctx, v, episode, change)
	if err != nil {
		return err
	}
	return l.o.Catalog.Languages.ChangeSeries(ctx, v.Watcher(), seriesOf(episode), func(c *playback.SeriesChoice) {
		if change.Forget {
			*c = playback.SeriesChoice{}
		}
		if change.Audio != nil {
			c.Audio = chosen.Audio
		}
		if change.Subtitle != nil || change.SubtitleFile != 0 {
			c.Subtitle, c.SubtitlesOff = chosen.Subtitle, chosen.SubtitlesOff
		}
	})
}

func (l *Library) nameTracks(ctx context.Context, v access.Viewer, episode teleplay.File, change TrackChange) (c playback.SeriesChoice, _ error) {
	c.SubtitlesOff = change.Subtitle != nil && *change.Subtitle == playback.None
	if inside := change.Subtitle != nil && !c.SubtitlesOff; inside || change.Audio != nil {
		f, err := l.Facts(ctx, v, episode.ID)
		if err == nil {
			f, _, err = l.withTracksBeside(ctx, v, episode, f)
		}
		switch {
		case err != nil:
			return c, err
		case inside && *change.Subtitle >= len(f.Subtitles), change.Audio != nil && *change.Audio >= len(f.Audio):
			return c, errNoTrack
		case inside:
			c.Subtitle = playback.NameOf(f.Subtitles[*change.Subtitle])
		}
		if change.Audio != nil {
			c.Audio = playback.NameOf(f.Audio[*change.Audio])
		}
	}
	if change.SubtitleFile == 0 {
		return c, nil
	}
	ids, described, err := l.subtitleFiles(ctx, v, episode)
	if i := slices.Index(ids, change.SubtitleFile); i >= 0 {
		c.Subtitle, c.SubtitlesOff = playback.NameOf(described[i]), false
	} else if err == nil {
		err = errNoTrack
	}
	return c, err
}
