package library

import (
	"cmp"
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// TrackChange has the tracks that a person chooses for a video. nil and 0 leave a choice as it is.
type TrackChange struct {
	Forget          bool // the earlier choices of tracks are forgotten first
	Audio, Subtitle *int // numbers of tracks; Subtitle may be playback.None
	SubtitleFile    int32
	Delay           *SubtitleDelay
}

// SubtitleDelay is the delay of a track or of a subtitle file. The API sends its JSON.
type SubtitleDelay struct {
	Track *int  `json:"subtitle,omitempty"`
	File  int32 `json:"subtitle_file,omitempty"`
	playback.Delay
}

var errNoTrack = teleplay.Fail(teleplay.ErrNotFound, "", "This film has no such track. Load it again.")

// seriesOf returns the id of a file's series, or 0.
func seriesOf(f teleplay.File) int32 {
	if f.Work == nil || f.Work.Kind != teleplay.WorkSeries {
		return 0
	}
	return f.Work.ID
}

// subtitleNames has the names of a film's subtitles: first those of its tracks, then those of its files.
type subtitleNames struct {
	names    []playback.TrackName
	tracks   int
	files    []int32
	contents map[int32][]string // see Languages.Contents
}

func (l *Library) nameSubtitles(ctx context.Context, v access.Viewer, film teleplay.File, f facts.Facts) (s subtitleNames, err error) {
	files, described, err := l.subtitleFiles(ctx, v, film)
	s = subtitleNames{names: slices.Concat(playback.NamesOf(f.Subtitles), playback.NamesOf(described)), tracks: len(f.Subtitles), files: files}
	if err == nil && len(files) > 0 {
		s.contents, err = l.o.Catalog.Languages.Contents(ctx, files)
	}
	for i, id := range files {
		s.names[s.tracks+i].Content, _ = slicesx.Find(s.contents[id], func(string) bool { return true })
	}
	return s, err
}

// of returns the name of a file, or else of a track, or nil.
func (s subtitleNames) of(track *int, file int32) *playback.TrackName {
	if i := slices.Index(s.files, file); i >= 0 {
		return &s.names[s.tracks+i]
	} else if file == 0 && track != nil && *track >= 0 && *track < s.tracks {
		return &s.names[*track]
	}
	return nil
}

// ChooseTracks remembers tracks for a film or for the series of an episode, and a delay, on all devices of the viewer.
func (l *Library) ChooseTracks(ctx context.Context, v access.Viewer, id int32, change TrackChange) error {
	film, err := l.File(ctx, v, id)
	if err != nil || film.Kind != teleplay.Video {
		return err
	}
	f, delay := l.StoredFacts(ctx, v, film), cmp.Or(change.Delay, &SubtitleDelay{})
	isOff := change.Subtitle != nil && *change.Subtitle == playback.None && change.SubtitleFile == 0
	isOn := !isOff && (change.Subtitle != nil || change.SubtitleFile != 0)
	if change.Audio != nil || delay.Track != nil || (isOn && change.SubtitleFile == 0) {
		if f, err = l.Facts(ctx, v, id); err == nil {
			f, _, err = l.withTracksBeside(ctx, v, film, f)
		}
		if err != nil {
			return err
		}
	}
	all, err := l.nameSubtitles(ctx, v, film, f)
	chosen, delayed := all.of(change.Subtitle, change.SubtitleFile), all.of(delay.Track, delay.File)
	switch {
	case err != nil:
		return err
	case isOn && chosen == nil, change.Delay != nil && delayed == nil, change.Audio != nil && *change.Audio >= len(f.Audio):
		return errNoTrack
	case delayed != nil:
		err = l.o.Catalog.Languages.SetDelay(ctx, v.Watcher(), id, cmp.Or(f.Duration, film.Duration), playback.NamedDelay{Delay: delay.Delay, Of: *delayed})
	}
	if err != nil || !(change.Forget || change.Audio != nil || isOn || isOff) {
		return err
	}
	store := l.o.Catalog.Languages.ChangeFilm
	if series := seriesOf(film); series != 0 {
		store, id = l.o.Catalog.Languages.ChangeSeries, series
	}
	return store(ctx, v.Watcher(), id, func(c *playback.SeriesChoice) {
		if change.Forget {
			*c = playback.SeriesChoice{}
		}
		if change.Audio != nil {
			c.Audio = &playback.NamesOf(f.Audio)[*change.Audio]
		}
		if isOn || isOff {
			c.Subtitle, c.SubtitlesOff = chosen, isOff
		}
	})
}

// Delays returns the delays that a viewer has set for the subtitles of a film with the facts of its plan. For its other subtitles,
// offered has the last delay of the same kind of subtitle in another episode.
func (l *Library) Delays(ctx context.Context, v access.Viewer, film teleplay.File, f facts.Facts) (own, offered []SubtitleDelay, _ error) {
	c, err := l.o.Catalog.Languages.OfFilm(ctx, v.Watcher(), film.ID, cmp.Or(f.Duration, film.Duration))
	if err != nil || len(c.Delays)+len(c.OtherDelays) == 0 {
		return nil, nil, err
	}
	all, err := l.nameSubtitles(ctx, v, film, f)
	for i, name := range all.names {
		out := SubtitleDelay{Track: &i}
		if i >= all.tracks {
			out = SubtitleDelay{File: all.files[i-all.tracks]}
		}
		isSame := func(d playback.NamedDelay) bool {
			return d.Of == name || slices.Contains(all.contents[out.File], d.Of.Content)
		}
		if d, found := slicesx.Find(c.Delays, isSame); found {
			out.Delay = d.Delay
			own = append(own, out)
		} else if d, _ := slicesx.Find(c.OtherDelays, func(d playback.NamedDelay) bool { return d.Of.IsLike(name) }); d.Seconds != 0 && seriesOf(film) != 0 {
			out.Delay = d.Delay
			offered = append(offered, out)
		}
	}
	return own, offered, err
}
