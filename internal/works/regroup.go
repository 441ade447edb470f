package works

import (
	"errors"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// A large unit is not grouped as a whole after each change. Its files influence each other in only two ways:
//
//   - Relatives find each other by a name or a title (ties.go).
//   - All files depend on a few facts about their folder, such as "it has several works" (facts.go). A few files, the
//     witnesses, are enough to give the same facts.
//
// Regroup applies the usual rules to the changed files, the witnesses, and all old and new relatives of both. If that gives
// the same facts as before, these files have the places that Group would give them, and no other place has changed.

// Summary stands for the files of a unit that Regroup does not read.
type Summary struct {
	Facts     string  // a digest; "" = the unit can only be grouped as a whole
	Witnesses []int32 // all files in subfolders are among them
}

// Grouping has the places of some files, and what must be stored for the next call of Regroup.
type Grouping struct {
	Places  []Place
	Ties    map[int32][]Tie // by the ids of the files, in ascending order; a file that was read and is not here has none
	Summary Summary
}

// Unit reads a stored unit.
type Unit interface {
	// Files returns those of the files that are in the unit now.
	Files(ids []int32) ([]File, error)
	// Ties returns the stored ties of files, also of those that have left the unit.
	Ties(ids []int32) ([]Tie, error)
	// Tied returns the ids of the files for which one of these ties is stored.
	Tied(ties []Tie) ([]int32, error)
}

// ErrWholeUnit means that a change may affect too many files for Regroup. Call GroupWhole instead.
var ErrWholeUnit = errors.New("the whole unit must be grouped")

// GroupWhole does what Group does, for a unit whose top folder has this path.
func GroupWhole(top []string, files []File) Grouping {
	root := newRoot()
	t, f := root.trace, root.at(top)
	if f.within != named { // in "Extras/Old", files also look into the folders above
		return Grouping{Places: group(root, files)}
	}
	t.top, t.ties, t.facts = f, map[int32][]Tie{}, map[factName]*fact{}
	places := group(root, files)
	s := t.summary(top, places)
	for _, f := range files {
		if len(f.Path) > len(top) {
			s.Witnesses = append(s.Witnesses, f.ID)
		}
		t.ties[f.ID] = sortedSet(t.ties[f.ID])
	}
	s.Witnesses = sortedSet(s.Witnesses)
	return Grouping{places, t.ties, s}
}

func sortedSet(numbers []int32) []int32 {
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// Regroup groups the files whose places may have changed, in the order in which the unit has returned them. changed has
// the files that were added, changed or removed since the summary was made. It reads at most limit files.
func Regroup(top []string, unit Unit, old Summary, changed []int32, limit int) (Grouping, error) {
	if old.Facts == "" {
		return Grouping{}, ErrWholeUnit
	}
	r := relatives{unit: unit, limit: limit, known: map[int32]bool{}, asked: map[Tie]bool{}}
	if err := r.add(slices.Concat(changed, old.Witnesses)); err != nil {
		return Grouping{}, err
	}
	// Most videos have the same ties alone as among others. So the loop usually needs one round.
	isChanged := map[int32]bool{}
	takeNew(isChanged, changed)
	videos := slices.DeleteFunc(slices.Clone(r.files), func(f File) bool { return f.Kind != teleplay.Video || !isChanged[f.ID] })
	g := GroupWhole(top, videos)
	for {
		more, err := r.tiedTo(slices.Concat(slices.Collect(maps.Values(g.Ties))...))
		if err == nil {
			err = r.add(more)
		}
		if err != nil {
			return Grouping{}, err
		}
		if len(g.Places) == len(r.files) {
			break
		}
		g = GroupWhole(top, r.files)
	}
	if g.Summary.Facts != old.Facts {
		return Grouping{}, ErrWholeUnit
	}
	return g, nil
}

// relatives collects files together with all their relatives.
type relatives struct {
	unit  Unit
	limit int
	files []File
	known map[int32]bool // the ids of files, also of those that have left the unit
	asked map[Tie]bool
}

// add reads files, their relatives by the stored ties, the relatives of these, and so on.
func (r *relatives) add(ids []int32) error {
	var added []int32
	for ids = takeNew(r.known, ids); len(ids) > 0; ids = takeNew(r.known, ids) {
		if len(r.known) > r.limit {
			return ErrWholeUnit
		}
		added = append(added, ids...)
		ties, err := r.unit.Ties(ids)
		if err == nil {
			ids, err = r.tiedTo(ties)
		}
		if err != nil {
			return err
		}
	}
	files, err := r.unit.Files(added)
	r.files = append(r.files, files...)
	return err
}

// tiedTo returns the files at the other ends of those ties that it has not followed before.
func (r *relatives) tiedTo(ties []Tie) ([]int32, error) {
	ends := takeNew(r.asked, ties)
	for i := range ends {
		ends[i] = -ends[i]
	}
	return r.unit.Tied(ends)
}

// takeNew adds numbers to a set, and returns those that it lacked.
func takeNew(set map[int32]bool, numbers []int32) (added []int32) {
	for _, n := range numbers {
		if !set[n] {
			added, set[n] = append(added, n), true
		}
	}
	return added
}
