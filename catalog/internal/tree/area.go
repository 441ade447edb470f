package tree

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/slicesx"
)

// Area is a part of a tree. It ignores folders that the tree lacks.
type Area struct {
	Tops []int32
	Flat bool // true = without the folders below Tops
}

// walk visits the folders of an area. If visit returns false, it skips those below this one.
func (tr *Tree) walk(a Area, visit func(*Folder) bool) {
	var enter func(*Folder)
	enter = func(f *Folder) {
		if f != nil && visit(f) && !a.Flat {
			for _, child := range f.Children {
				enter(child)
			}
		}
	}
	for _, id := range a.Tops {
		enter(tr.Folder(id))
	}
}

func (s *Sums) count(filter Filter) (n int) {
	for class := range s.counts {
		n += int(s.counts[class]) * int(filter>>class&1)
	}
	return n
}

// Count returns the number of files in an area.
func (tr *Tree) Count(a Area, filter Filter) (n int) {
	tr.walk(a, func(f *Folder) bool {
		if !a.Flat || f.Count == f.Total {
			n += f.count(filter)
			return false
		}
		for _, file := range f.files {
			if file.In(filter) {
				n++
			}
		}
		return false
	})
	return n
}

// Files returns the files in an area, in any order.
func (tr *Tree) Files(a Area, filter Filter) (all []File) {
	tr.walk(a, func(f *Folder) bool {
		for _, file := range f.files {
			if file.In(filter) {
				all = append(all, file)
			}
		}
		return f.count(filter) > 0
	})
	return all
}

// Position is the place of a file or folder in an order by time.
type Position struct {
	Time int64
	ID   int32
}

func (p Position) Compare(q Position) int {
	return cmp.Or(cmp.Compare(p.Time, q.Time), cmp.Compare(p.ID, q.ID))
}

// ranking keeps the size latest of the positions that it gets.
type ranking struct {
	size  int
	floor int64 // no earlier time can be among them
	best  []Position
}

func (r *ranking) add(p Position) {
	if p.Time >= r.floor {
		r.best = append(r.best, p)
	}
	if len(r.best) > 2*r.size {
		r.cut()
	}
}

// cut returns them, the latest first.
func (r *ranking) cut() []Position {
	slices.SortFunc(r.best, func(a, b Position) int { return b.Compare(a) })
	if len(r.best) > r.size {
		r.floor, r.best = r.best[r.size].Time, r.best[:r.size]
	}
	return r.best
}

// Page selects the newest files.
type Page struct {
	Filter  Filter
	ByTaken bool      // false = by File.Added
	Before  *Position // nil = from the newest file on
	Size    int
}

// Newest returns a page of the files in an area, the newest first.
func (tr *Tree) Newest(a Area, p Page) []Position {
	r := ranking{size: p.Size, floor: Never}
	var enter func([]*Folder)
	enter = func(folders []*Folder) {
		for _, f := range folders {
			if !p.ByTaken && f.LastAdded < r.floor {
				return
			}
			if (p.ByTaken && f.lastTaken < r.floor) || f.count(p.Filter) == 0 {
				continue
			}
			p.rank(f.files, &r)
			if !a.Flat {
				enter(f.Children)
			}
		}
	}
	for _, id := range a.Tops {
		if f := tr.Folder(id); f != nil {
			enter([]*Folder{f})
		}
	}
	return r.cut()
}

func (p Page) rank(files []File, r *ranking) {
	for _, f := range slices.Backward(files) {
		at := Position{f.Added, f.ID}
		if p.ByTaken {
			at.Time = f.Taken
		} else if at.Time < r.floor {
			return
		}
		if f.In(p.Filter) && (p.Before == nil || at.Compare(*p.Before) < 0) {
			r.add(at)
		}
	}
}

// NewestFolders returns the n folders with the newest files, among f and those below it. The n newest files are in these
// folders, and none of them was added before since. The tree needs no files for that.
func (f *Folder) NewestFolders(n int) (ids []int32, since int64) {
	r := ranking{size: n, floor: Never}
	var enter func(*Folder)
	enter = func(f *Folder) {
		if f.Count > 0 {
			r.add(Position{f.Newest, f.ID})
		}
		for _, child := range f.Children {
			if child.Total == 0 || child.LastAdded < r.floor {
				return
			}
			enter(child)
		}
	}
	enter(f)
	newest := r.cut()
	if len(newest) < max(n, 1) {
		return IDs(newest), Never
	}
	return IDs(newest), newest[n-1].Time
}

func IDs(positions []Position) []int32 {
	return slicesx.Map(positions, func(p Position) int32 { return p.ID })
}
