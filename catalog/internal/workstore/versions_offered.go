package workstore

import (
	"cmp"
	"context"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// Offers returns the versions that the user sees of a film, or of the episodes in some files. The first one is what Play takes, and
// each further one what it would take without those before it. Parts follow one another, from the first.
func (sq Sequences) Offers(ctx context.Context, user, work int32, episodes []int32) (all []works.FileVersion, err error) {
	err = Lists(sq).read(ctx, "list offered versions", user, func(r workReader) error {
		all = nil
		byWork, err := r.filesOf(work)
		files := byWork[work]
		if err != nil || len(files) == 0 {
			return cmp.Or[error](err, errUnknownWork)
		}
		latest, err := r.t.Plays().Latest(r.view.User, work)
		if err != nil {
			return err
		}
		wanted := stepsOfFilm(offerOf(files, latest[work]).play.Role, files)
		if episodes != nil {
			isWanted := func(f store.Playable) bool { return store.IsEpisodeRole(f.Role) && slices.Contains(episodes, f.ID) }
			wanted = slices.DeleteFunc(allSteps(files), func(s step) bool { return !slices.ContainsFunc(s, isWanted) })
		}
		var ordered step
		for _, s := range wanted {
			ordered = append(ordered, s.inChosenOrder(playedFile(files, latest[work]))...)
		}
		described, err := r.filesInOrder(store.PlayableIDs(ordered))
		for i, f := range described {
			ordered[i].Lines = linesOf(ordered[i]) // a file without other versions lacks them
			all = append(all, describeVersion(f, ordered[i], ordered[0]))
		}
		return err
	})
	return all, err
}

// stepsOfFilm returns the whole film and its parts, beginning with the form that has this role.
func stepsOfFilm(first teleplay.Role, files []store.Playable) steps {
	whole, parts := stepsOf(teleplay.RoleVersion, files), stepsOf(teleplay.RolePart, files)
	if first == teleplay.RolePart {
		return append(parts, whole...)
	}
	return append(whole, parts...)
}

// inChosenOrder returns the versions in the order in which choose takes them.
func (s step) inChosenOrder(last store.Playable) (ordered step) {
	for rest := slices.Clone(s); len(rest) > 0; {
		next := rest.choose(last)
		ordered, rest = append(ordered, next), slices.DeleteFunc(rest, func(f store.Playable) bool { return f.ID == next.ID })
	}
	return ordered
}
