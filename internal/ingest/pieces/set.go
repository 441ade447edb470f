package pieces

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// State says whether a set of pieces can be joined.
type State int

const (
	// Incomplete means that a piece is missing, or that there is only one.
	Incomplete State = iota
	// Unsure means that the pieces fit together, but only their owner knows whether they are one whole file.
	Unsure
	Complete
	Doubled  // two pieces have the same number
	Uneven   // the pieces before the last one differ in size, or one is empty
	TooLarge // there are more pieces or bytes than a file can have
)

// CanJoin reports whether the pieces are joined if their owner asks for it.
func (s State) CanJoin() bool { return s == Complete || s == Unsure }

// Set is the pieces of one file.
type Set struct {
	Whole string
	Files []teleplay.File // in the order of their numbers
	State State
}

// SetOf returns the set of the piece n. Its files are those whose names belong to it. The caller passes only
// files of one sender and one folder.
func SetOf(n Name, files []teleplay.File) Set {
	s, names := Set{Whole: n.Whole}, map[string]Name{}
	for _, f := range files {
		if other, ok := Parse(f.Name); ok && other.SameSet(n) {
			s.Files, names[f.Name] = append(s.Files, f), other
		}
	}
	if len(s.Files) < 2 {
		return s
	}
	slices.SortStableFunc(s.Files, func(a, b teleplay.File) int { return cmp.Compare(names[a.Name].Number, names[b.Name].Number) })
	first, last, total := s.Files[0], s.Files[len(s.Files)-1], int64(0)
	// "split -n" makes pieces of equal size, except that the first ones may be one byte longer.
	uneven, equal := false, true
	for i, f := range s.Files {
		if i > 0 && names[f.Name].Number == names[s.Files[i-1].Name].Number {
			s.State = Doubled
			return s
		}
		uneven = uneven || f.Size <= 0 || (i < len(s.Files)-1 && f.Size != first.Size)
		equal = equal && f.Size > 0 && (f.Size == first.Size || f.Size == first.Size-1)
		total += f.Size
	}
	start := names[first.Name]
	switch {
	case uneven && !equal:
		s.State = Uneven
	case len(s.Files) > teleplay.MaxSegments || total > teleplay.MaxSegmentedSize:
		s.State = TooLarge
	case start.Number > 1, start.Number == 1 && start.scheme == letters, names[last.Name].Number-start.Number >= len(s.Files):
		s.State = Incomplete
	case last.Size >= first.Size-1: // more may follow
		s.State = Unsure
	case start.Number == 1 && start.scheme == digits && len(start.Suffix) < len(".001"): // "split -d" begins with .00
		s.State = Unsure
	case !start.hasType():
		s.State = Unsure
	default:
		s.State = Complete
	}
	return s
}
