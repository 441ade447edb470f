package workstore

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// A version helps on a slow line if it has at most this part of the size.
const smallerPart = 0.8

// Versions returns all versions of a video that the user sees, the best first, or nothing if there is only one.
func (sq Sequences) Versions(ctx context.Context, user, id int32) (all []works.FileVersion, err error) {
	err = Lists(sq).read(ctx, "list versions", user, func(r workReader) error {
		all = nil
		asked, err := r.t.File(user, id)
		if err != nil {
			return err
		}
		s, _, err := r.stepOf(asked)
		if err != nil || len(s) < 2 {
			return err
		}
		files, err := r.filesInOrder(store.PlayableIDs(s))
		for i, f := range files {
			all = append(all, describeVersion(f, s[i], s.file(id)))
		}
		return err
	})
	return all, err
}

func describeVersion(file teleplay.File, f, asked store.Playable) works.FileVersion {
	v := works.FileVersion{File: file, SameCut: f.IsSameCut(asked)}
	v.Languages, _ = languagesOf(f)
	if f.Lines > 0 {
		v.Resolution = strconv.Itoa(f.Lines) + "p"
	}
	if file.Work.Kind == teleplay.WorkFilm { // the label of an episode is its title
		isShown := func(word string) bool {
			return strings.EqualFold(word, v.Resolution) || playback.IsAmong(word, v.Languages...)
		}
		v.Name = strings.Join(slices.DeleteFunc(strings.Fields(file.Work.Label), isShown), " ")
	}
	soundsAlike := f.SoundRank <= asked.SoundRank && soundDistance(f.Languages, asked.Languages) == sameSound
	v.Smaller = v.SameCut && soundsAlike && f.Where >= asked.Where && float64(f.Size) <= smallerPart*float64(asked.Size)
	return v
}

// stepOf returns the versions of a video, and the one of them that the user is offered. It returns nil for other files.
func (r workReader) stepOf(f teleplay.File) (_ step, offered store.Playable, _ error) {
	if f.Work == nil || f.Work.Role == teleplay.RoleSong {
		return nil, offered, nil
	}
	work := f.Work.ID
	files, err := r.filesOf(work)
	all, at := stepsAround(f.ID, f.Work.Role, files[work])
	if err != nil || at < 0 {
		return nil, offered, err
	}
	latest, err := r.t.Plays().Latest(r.view.User, work)
	return all[at], all[at].choose(playedFile(files[work], latest[work])), err
}

// offeredInstead returns for each version among the files of a work that the user is not offered the id of the one that is.
func (r workReader) offeredInstead(work int32, files []store.Playable) (map[int32]int32, error) {
	latest, err := r.t.Plays().Latest(r.view.User, work)
	played, instead := playedFile(files, latest[work]), map[int32]int32{}
	for _, s := range allSteps(files) {
		offered := s.choose(played)
		for _, f := range s {
			if f.ID != offered.ID && f.LastEpisode <= offered.LastEpisode { // a file with a further episode keeps its card
				instead[f.ID] = offered.ID
			}
		}
	}
	return instead, err
}
