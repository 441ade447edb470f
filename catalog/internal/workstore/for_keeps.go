package workstore

import (
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Episode has the versions of an episode, or of one of its parts.
type Episode struct {
	Chosen   store.Playable // the one that Play starts
	Versions []store.Playable
}

// PartsWith returns the parts of the film or the episode that has one part, in the versions that play with it.
func PartsWith(t *store.Tx, v *store.View, work, id int32) (parts []int32, err error) {
	byWork, err := workReader{t: t, view: v, forKeeping: true}.filesOf(work)
	files := byWork[work]
	at := slices.IndexFunc(files, func(f store.Playable) bool { return f.ID == id })
	if err != nil || at < 0 {
		return []int32{id}, err
	}
	own := files[at]
	for _, s := range stepsOf(own.Role, files) {
		switch first := s[0]; {
		case areVersions(first, own):
			parts = append(parts, id)
		case first.Part > 0 && first.Season == own.Season && first.Episode == own.Episode:
			parts = append(parts, s.choose(own).ID)
		}
	}
	return parts, nil
}

// Episodes returns the episodes and then the specials that a user sees of a series. An outage of Telegram changes no choice.
func Episodes(t *store.Tx, v *store.View, series int32) (all []Episode, err error) {
	byWork, err := workReader{t: t, view: v, forKeeping: true}.filesOf(series)
	files := byWork[series]
	if err != nil || len(files) == 0 {
		return nil, err
	}
	latest, err := t.Plays().Latest(v.User, series)
	played := playedFile(files, latest[series])
	for _, s := range append(stepsOf(teleplay.RoleEpisode, files), stepsOf(teleplay.RoleSpecial, files)...) {
		all = append(all, Episode{s.choose(played), s})
	}
	return all, err
}
