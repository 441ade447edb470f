package workstore

import (
	"context"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// taste says which versions of one work a user prefers.
type taste playback.Languages

// tastes returns the user's taste for each of the works.
func (r workReader) tastes(ids ...int32) (map[int32]taste, error) {
	languages, err := preferredLanguages(r.t, r.view.User)
	if err != nil {
		return nil, err
	}
	choices, err := seriesChoices(r.t, r.view.User, ids...)
	all := map[int32]taste{}
	for _, id := range ids {
		all[id] = taste{Audio: languages.Audio, Series: choices[id]}
	}
	return all, err
}

// rank sets SoundRank and QualityRank of the versions, which are sorted by quality.
func (t taste) rank(s step) {
	order := slices.Clone(s)
	if c := t.Series; c.Lines > 0 || c.Smallest {
		slices.SortStableFunc(order, func(a, b store.Playable) int { return slices.Compare(t.qualityKey(a), t.qualityKey(b)) })
	}
	ids := store.PlayableIDs(order)
	for i, f := range s {
		s[i].SoundRank, s[i].QualityRank = t.soundRank(f.Languages), slices.Index(ids, f.ID)
	}
}

func (t taste) qualityKey(f store.Playable) []int64 {
	key := []int64{-int64(f.Lines), 0}
	if limit := t.Series.Lines; limit > 0 && f.Lines > limit {
		key[0] = int64(f.Lines)
	}
	if t.Series.Smallest {
		key[1] = f.Size
	}
	return key
}

// soundRank puts the language that was chosen for the series first, then the user's languages in their order, and then
// the one in which the series has begun. An unknown language goes before a wrong one.
func (t taste) soundRank(languages []string) int {
	if chosen := t.Series.Audio; chosen != nil {
		if d := soundDistance(strings.Fields(chosen.Language), languages); d == sameSound || len(languages) == 0 {
			return d - otherSound
		}
	}
	if i := t.firstIn(languages); i >= 0 {
		return i
	}
	if heard := t.Series.Heard; heard != nil {
		return len(t.Audio) + soundDistance(*heard, languages)
	}
	if len(t.Audio) > 0 && len(languages) > 0 {
		return len(t.Audio) + 1
	}
	return len(t.Audio)
}

// firstIn returns the position of the user's first language that a version has, or -1.
func (t taste) firstIn(languages []string) int {
	return slices.IndexFunc(t.Audio, func(code string) bool { return playback.IsAmong(code, languages...) })
}

// afterChoice returns the taste of a user who plays the version chosen of s, although another one was offered.
// Only that changes in which the user had a choice.
func (t taste) afterChoice(s step, chosen, offered store.Playable) taste {
	if chosen.SoundRank != offered.SoundRank || soundDistance(chosen.Languages, offered.Languages) != sameSound {
		t.Series.Audio = &playback.TrackName{}
		if i := t.firstIn(chosen.Languages); i >= 0 {
			t.Series.Audio.Language = t.Audio[i]
		} else if len(chosen.Languages) > 0 {
			t.Series.Audio.Language = chosen.Languages[0]
		}
	}
	alike := s.withLowest(func(f store.Playable) int { return t.soundRank(f.Languages) })
	switch {
	case slices.ContainsFunc(alike, func(f store.Playable) bool { return f.Lines > chosen.Lines }):
		t.Series.Lines = max(chosen.Lines, 1)
	case slices.ContainsFunc(alike, func(f store.Playable) bool { return f.Lines < chosen.Lines }):
		t.Series.Lines = 0
	}
	alike = slices.DeleteFunc(alike, func(f store.Playable) bool { return f.Lines != chosen.Lines })
	if len(alike) > 1 {
		t.Series.Smallest = chosen.Size < alike[0].Size
	}
	return t
}

// isNewWithVersions reports whether an episode has other versions, and is not what the user has played last of its series.
func isNewWithVersions(t *store.Tx, user, file int32) (bool, error) {
	series, err := store.List(t, store.ScanID, `SELECT v.work_id FROM files v CROSS JOIN files o`+t.DB.Dialect.IndexedBy("files_work")+`
		WHERE v.id = $1 AND `+store.IsOtherVersion+` LIMIT 1`, file)
	if len(series) == 0 {
		return false, err
	}
	latest, err := t.Plays().Latest(user, series[0])
	return latest[series[0]].Origin != file, err
}

// tasteOnPlaying returns the taste that the user shows by starting a file; nil = it stays. The version that Play offers is no
// choice, so neither an episode that exists only in English nor an outage changes the rest of a series.
func (r workReader) tasteOnPlaying(f teleplay.File) (*taste, error) {
	if f.Work == nil || !f.Work.IsEpisode() {
		return nil, nil
	}
	if isNew, err := isNewWithVersions(r.t, r.view.User, f.ID); !isNew {
		return nil, err
	}
	s, offered, err := r.stepOf(f)
	if err != nil || s == nil || isClip(s.file(f.ID)) {
		return nil, err
	}
	s = s.withoutClips()
	tastes, err := r.tastes(f.Work.ID)
	switch t := tastes[f.Work.ID]; {
	case offered.ID != f.ID:
		return new(t.afterChoice(s, s.file(f.ID), offered)), err
	case t.Series.Heard == nil && len(s.soundingLike(offered)) < len(s) && s[len(s)-1].Where == offered.Where:
		t.Series.Heard = new(append([]string{}, offered.Languages...))
		return &t, err
	}
	return nil, err
}

// RememberVersion lets a series continue in the language and the quality of an episode that the user has picked by hand.
// It must be called before the position in that file is saved.
func (sq Sequences) RememberVersion(ctx context.Context, user, id int32) error {
	var f teleplay.File
	var shown *taste
	err := sq.DB.Read(ctx, "compare a version with the offered one", store.WithView(user, func(t *store.Tx, v *store.View) (err error) {
		if f, err = t.File(user, id); err == nil {
			shown, err = workReader{t: t, view: v}.tasteOnPlaying(f)
		}
		return err
	}))
	if err != nil || shown == nil {
		return err
	}
	return Languages(sq).ChangeSeries(ctx, user, f.Work.ID, func(c *playback.SeriesChoice) {
		c.Audio, c.Heard, c.Lines, c.Smallest = shown.Series.Audio, shown.Series.Heard, shown.Series.Lines, shown.Series.Smallest
	})
}
