package sources

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxEarlier is how many earlier sources a client gets for a file. A collection can have thousands of equal files.
const maxEarlier = 16

// MayBeMovedFrom reports whether the file may be a candidate that has its size and fingerprint.
// A file whose new name makes it another kind, such as a video, is sent again, because it keeps its kind in the library.
func (f File) MayBeMovedFrom(c Candidate) bool {
	before, _ := teleplay.KindByName(c.Source)
	now, _ := teleplay.KindByName(f.Source)
	return !c.Replaced && !f.IsOtherLogin(c) && before == now
}

// EarlierSources returns the sources of those candidates from which the file has most likely been moved.
func (f File) EarlierSources(candidates []Candidate) (earlier []Earlier) {
	candidates = slices.DeleteFunc(slices.Clone(candidates), func(c Candidate) bool { return c.Source == f.Source || !f.MayBeMovedFrom(c) })
	slices.SortStableFunc(candidates, func(a, b Candidate) int {
		return cmp.Or(slicesx.TrueFirst(f.hasDateOf(a), f.hasDateOf(b)), cmp.Compare(likeness(f.Source, b.Source), likeness(f.Source, a.Source)))
	})
	for _, c := range candidates[:min(len(candidates), maxEarlier)] {
		e := Earlier{Source: c.Source, Path: c.Path}
		if c.Visible {
			e.File = c.File
		}
		earlier = append(earlier, e)
	}
	return earlier
}

// likeness returns how many bytes are equal at the beginnings and at the ends of two texts.
func likeness(a, b string) int {
	first, last, shorter := 0, 0, min(len(a), len(b))
	for first < shorter && a[first] == b[first] {
		first++
	}
	for first+last < shorter && a[len(a)-1-last] == b[len(b)-1-last] {
		last++
	}
	return first + last
}
