package workstore

import (
	"cmp"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/progress"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// step has the versions of a film, of an episode, or of one part of either, the best first. People watch one of them.
type step []store.Playable

// steps play one after the other.
type steps []step

// stepsFor returns the steps that a work consists of for a user who plays a file with this role. A film is played
// either whole or in parts. Specials count if they have a place between the episodes, or if the series has nothing else.
func stepsFor(role teleplay.Role, files []store.Playable) steps {
	if role == teleplay.RoleSpecial && slices.ContainsFunc(files, func(f store.Playable) bool { return f.Role == teleplay.RoleEpisode }) {
		role = teleplay.RoleEpisode
	}
	if role != teleplay.RoleEpisode {
		return stepsOf(role, files)
	}
	placed := slices.DeleteFunc(stepsOf(teleplay.RoleSpecial, files), func(s step) bool { return s[0].AirsBefore == 0 })
	all := append(placed, stepsOf(role, files)...)
	slices.SortStableFunc(all, func(a, b step) int {
		return cmp.Compare(cmp.Or(a[0].AirsBefore, a[0].Order), cmp.Or(b[0].AirsBefore, b[0].Order))
	})
	return all
}

// stepsAround returns the steps that a file plays among, and the position of its own; -1 = it is not among the files.
func stepsAround(id int32, role teleplay.Role, files []store.Playable) (steps, int) {
	all := stepsFor(role, files)
	if all.index(id) < 0 {
		all = stepsOf(role, files)
	}
	return all, all.index(id)
}

// stepsOf returns the steps that the files with one role form.
func stepsOf(role teleplay.Role, files []store.Playable) (all steps) {
	for _, f := range files {
		switch n := len(all) - 1; {
		case f.Role != role:
		case n >= 0 && areVersions(all[n][0], f):
			all[n] = append(all[n], f)
		default:
			all = append(all, step{f})
		}
	}
	return all
}

// allSteps returns the steps of a work in the order of works.Outline.
func allSteps(files []store.Playable) (all steps) {
	for _, role := range []teleplay.Role{teleplay.RoleVersion, teleplay.RolePart, teleplay.RoleEpisode, teleplay.RoleSpecial, teleplay.RoleSong} {
		all = append(all, stepsOf(role, files)...)
	}
	if len(all) > 0 && isClip(all[0][0]) { // the first step stands for a film, which is then in parts
		return slices.Concat(all[1:], all[:1])
	}
	return all
}

// available leaves out the versions that cannot play, are doubtful or are clips, unless there are no others.
func (s step) available() step {
	for s[len(s)-1].Where < s[0].Where {
		s = s[:len(s)-1]
	}
	return s
}

// index returns the position of the step with a file, or -1.
func (all steps) index(id int32) int {
	return slices.IndexFunc(all, func(s step) bool { return slices.ContainsFunc(s, func(f store.Playable) bool { return f.ID == id }) })
}

// find returns the position of the step of a play. If the user sees no version of it, find returns the position of
// the step after it, and false.
func (all steps) find(p progress.Play) (at int, found bool) {
	if at := all.index(p.File); at >= 0 {
		return at, true
	}
	for at, s := range all {
		f := s[0]
		order := cmp.Or(f.Season-p.Season, f.Episode-p.First)
		switch {
		case f.Book:
			order = cmp.Or(f.Part-p.Season, f.Episode-p.First)
		case (f.Role == teleplay.RoleSpecial) != (p.Kind == progress.Special):
			continue
		case f.Part > 0 && p.Part > 0:
			order = cmp.Or(order, f.Part-p.Part)
		}
		if order >= 0 {
			return at, order == 0 && p.Name == ""
		}
	}
	return len(all), false
}

// after returns the position of the step that follows a file of the step at. It skips the further episodes of that file.
func (all steps) after(at, lastEpisode int) int {
	played := all[at][0]
	for at++; at < len(all); at++ {
		f := all[at][0]
		if f.Role != played.Role || f.Season != played.Season || f.Episode <= played.Episode || f.Episode > lastEpisode {
			break
		}
	}
	return at
}

// firstUnfinished returns the position of the first unfinished step from a position on, or -1.
func (all steps) firstUnfinished(from int) int {
	if i := slices.IndexFunc(all[from:], func(s step) bool { return !s.completed() }); i >= 0 {
		return from + i
	}
	return -1
}

// playedLast returns the position of the step that was played last, apart from the step at except, or -1.
func (all steps) playedLast(except int) int {
	last := -1
	for at, s := range all {
		if at != except && !s.played().IsZero() && (last < 0 || !s.played().Before(all[last].played())) {
			last = at
		}
	}
	return last
}

func (s step) completed() bool {
	return slices.ContainsFunc(s.withoutClips(), func(f store.Playable) bool { return f.Completed })
}

// played returns when the user last played a version; zero = never.
func (s step) played() time.Time {
	return slices.MaxFunc(s, func(a, b store.Playable) int { return a.Updated.Compare(b.Updated) }).Updated
}

// file returns the version with this id, which must be one of s.
func (s step) file(id int32) store.Playable {
	return s[slices.IndexFunc(s, func(f store.Playable) bool { return f.ID == id })]
}

// withLowest returns a copy with only the versions that have the lowest value.
func (s step) withLowest(value func(store.Playable) int) (best step) {
	var lowest int
	for i, f := range s {
		if v := value(f); i == 0 || v < lowest {
			best, lowest = step{f}, v
		} else if v == lowest {
			best = append(best, f)
		}
	}
	return best
}

// preferred returns the version in the user's language, or else in that of the file played last, and then in the user's quality.
func (s step) preferred(last store.Playable) store.Playable {
	s = s.withLowest(func(f store.Playable) int { return f.SoundRank }).soundingLike(last)
	return s.withLowest(func(f store.Playable) int { return f.QualityRank })[0]
}

// choose returns the version that a user is offered: the preferred one of those that can play. A step that is begun continues
// in its cut, and in the very file that was played last, unless a better one in its language has arrived since. The parts
// of a film continue in the language and in about the size of that file.
func (s step) choose(last store.Playable) store.Playable {
	if s = s.available(); len(s) == 1 {
		return s[0]
	}
	if slices.ContainsFunc(s, isStarted) { // a short look at another cut does not count
		s = slices.DeleteFunc(slices.Clone(s), isBarelyBegun)
	}
	played := s.played()
	begun := slices.DeleteFunc(slices.Clone(s), func(f store.Playable) bool { return f.Start == 0 || f.Updated.Before(played) })
	own := slices.IndexFunc(begun, func(f store.Playable) bool { return f.ID == last.ID })
	switch {
	case own >= 0:
		if better := begun.soundingLike(last).preferred(last); better.Added.After(played) {
			return better
		}
		return begun[own]
	case len(begun) > 0:
		return begun.preferred(last)
	case last.Part > 0 && s[0].Part > 1:
		distance := func(f store.Playable) int64 { return max(f.Size-last.Size, last.Size-f.Size) }
		return slices.MinFunc(s.soundingLike(last), func(a, b store.Playable) int { return cmp.Compare(distance(a), distance(b)) })
	}
	return s.preferred(last)
}
