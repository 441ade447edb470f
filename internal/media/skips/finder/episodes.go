package finder

import (
	"context"
	"iter"
	"slices"

	"github.com/teleplay/teleplay/internal/media/skips"
)

// maxNeighbours still gives an episode two others with its theme if the theme changes beside it, and one episode has none.
const maxNeighbours = 6

// episodes is a series during its turn.
type episodes struct {
	*Finder
	files   []skips.File
	playing int                    // the index of the most urgent file
	sounds  map[int32]*skips.Sound // those that this turn has loaded
}

// nearest returns the indexes of all files by their distance from one, which is first.
func (e episodes) nearest(at int) iter.Seq[int] {
	return func(yield func(int) bool) {
		for d := range e.files {
			if (at+d < len(e.files) && !yield(at+d)) || (d > 0 && at-d >= 0 && !yield(at-d)) {
				return
			}
		}
	}
}

// neighbours returns the indexes of the nearest other episodes that meet a condition: the best known version of each.
func (e episodes) neighbours(at, most int, meets func(skips.File) bool) (list []int) {
	for i := range e.nearest(at) {
		f := e.files[i]
		if areVersions(f, e.files[at]) || !meets(f) {
			continue
		}
		switch other := slices.IndexFunc(list, func(j int) bool { return areVersions(f, e.files[j]) }); {
		case other < 0 && len(list) == most:
			return list
		case other < 0:
			list = append(list, i)
		case f.Known > e.files[list[other]].Known:
			list[other] = i
		}
	}
	return list
}

// areVersions reports whether two files have an episode in common.
func areVersions(a, b skips.File) bool {
	contains := func(a, b skips.File) bool { return a.Last > a.Number && a.Number <= b.Number && b.Number <= a.Last }
	return a.Order == b.Order || (a.Season == b.Season && (contains(a, b) || contains(b, a)))
}

func hasSound(f skips.File) bool { return f.Known > 0 }

// sound returns the stored sound of a file, or nil.
func (e episodes) sound(ctx context.Context, f skips.File) (_ *skips.Sound, err error) {
	if e.sounds[f.ID] == nil {
		e.sounds[f.ID], err = e.o.Catalog.Sound(ctx, f.File)
	}
	return e.sounds[f.ID], err
}
