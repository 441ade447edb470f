package workstore

import (
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/progress"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// homeRow is a list on the home screen.
type homeRow int

const (
	noRow homeRow = iota
	continueWatching
	nextUp
)

// offer is how a user continues a work.
type offer struct {
	play store.Playable
	row  homeRow
}

// offerOf decides for all apps which file of a work Play starts, and in which row of the home screen it stands.
// last is the user's newest play in the work, if there is one.
func offerOf(files []store.Playable, last progress.Play) offer {
	files = inFormThatPlays(files)
	if last.ID == 0 {
		return offer{play: stepsFor(files[0].Role, files)[0].choose(store.Playable{})}
	}
	played := playedFile(files, last)
	s, follows := nextStep(files, played, last)
	// Short looks at other episodes do not replace the one that the user is in the middle of.
	if !last.Ended && !last.Dismissed && last.Position < works.ShortLook && isBarelyBegun(s.choose(played)) {
		if begun := interrupted(withSpecials(played.Role, files), played); begun != nil {
			s, follows = begun, true
		}
	}
	// A series stays in Continue watching while one of its episodes is half watched.
	if store.IsEpisodeRole(played.Role) && !last.Dismissed && !isStarted(s.choose(played)) {
		begun := slices.DeleteFunc(withSpecials(played.Role, files), func(s step) bool { return s.completed() || !isStarted(s.choose(played)) })
		if at := begun.playedLast(-1); at >= 0 {
			s = begun[at]
		}
	}
	o := offer{play: s.choose(played)}
	switch {
	case last.Dismissed:
	case o.play.Book:
		if follows && (o.play.Start > 0 || o.play.ID != files[0].ID) {
			o.row = continueWatching
		}
	case isStarted(o.play) && (follows || !o.play.Completed):
		o.row = continueWatching
	case follows && (store.IsEpisodeRole(o.play.Role) || o.play.Part > 1):
		o.row = nextUp
	}
	return o
}

func withSpecials(role teleplay.Role, files []store.Playable) steps {
	return append(stepsOf(teleplay.RoleSpecial, files), stepsFor(role, files)...)
}

func isStarted(f store.Playable) bool {
	return teleplay.File{Duration: f.Duration, Progress: &teleplay.Progress{Start: f.Start, Duration: f.State.Duration, Completed: f.Completed}}.IsStarted()
}

// isBarelyBegun reports whether the user has had at most a short look at an unwatched video.
func isBarelyBegun(f store.Playable) bool {
	return !f.Book && !f.Completed && f.Position < works.ShortLook && !isStarted(f)
}

// interrupted returns the step that the user is in the middle of, if only short looks have followed it, or else nil.
func interrupted(all steps, played store.Playable) step {
	all = slices.DeleteFunc(slices.Clone(all), func(s step) bool { return isBarelyBegun(s.choose(played)) })
	if at := all.playedLast(-1); at >= 0 && isStarted(all[at].choose(played)) {
		return all[at]
	}
	return nil
}

// playedFile returns the file of a play. If that is gone, or is a part of a film that has arrived whole since, the result has only a role.
func playedFile(files []store.Playable, p progress.Play) store.Playable {
	best := files[0]
	arrivedWhole := p.Part > 0 && best.Role == teleplay.RoleVersion && best.Added.After(p.Updated) && !best.Updated.IsZero()
	if i := slices.IndexFunc(files, func(f store.Playable) bool { return f.ID == p.File }); i >= 0 && !arrivedWhole {
		return files[i]
	}
	return store.Playable{Role: best.Role}
}

// nextStep returns the step to play after the play last. follows is false if the user has reached the end of the work. The
// step is then the first one that the user has left in the middle, or else left out, or else the very first.
func nextStep(files []store.Playable, played store.Playable, last progress.Play) (_ step, follows bool) {
	isOpen := func(s step) bool { return !s.completed() || s.choose(played).Again }
	all := stepsFor(played.Role, files)
	at, found := all.find(last)
	if last.Kind == progress.Special && !found { // it stands outside the order of the episodes
		specials := stepsOf(teleplay.RoleSpecial, files)
		if at, found := specials.find(last); found && isOpen(specials[at]) && !last.Dismissed {
			return specials[at], true
		}
		at, last.Again = max(0, all.playedLast(-1)), false
	}
	if found && isOpen(all[at]) {
		return all[at], true
	}
	next := at
	if found {
		next = all.after(at, last.Last)
	}
	before, unfinished := all.playedLast(at), all.firstUnfinished(next)
	// A second viewing continues with watched episodes. While new ones wait, a single repeated episode does not begin one.
	repeats := last.Again && (unfinished < 0 || (before >= 0 && before == at-1))
	switch {
	case next < len(all) && (repeats || played.Book):
		return all[next], true
	case unfinished >= 0:
		return all[unfinished], true
	case files[0].Book:
		return all[0], false
	}
	if begun := slices.IndexFunc(all, func(s step) bool { return !s.completed() && isStarted(s.choose(played)) }); begun >= 0 {
		return all[begun], false
	}
	return all[max(0, all.firstUnfinished(0))], false
}
