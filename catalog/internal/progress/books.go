package progress

import (
	"math"
	"slices"
)

// measureBook completes the extents of the files of a work, if it is a book. Each format counts as a copy of its own, because
// an M4B file can lie beside the MP3 files that it will replace.
func measureBook(files []*File) {
	copies := map[string][]*File{}
	for _, f := range files {
		if f.Kind == Chapter {
			copies[f.format()] = append(copies[f.format()], f)
		}
	}
	for _, chapters := range copies {
		start, whole := 0.0, lengthOf(chapters)
		for _, f := range chapters {
			f.Start, f.Whole = start, whole
			start += f.Length
		}
	}
}

// lengthOf returns the length of all files together; 0 = unknown.
func lengthOf(files []*File) (sum float64) {
	if slices.ContainsFunc(files, func(f *File) bool { return f.Length == 0 }) {
		return 0
	}
	for _, f := range files {
		sum += f.Length
	}
	return sum
}

// replacesBook reports whether files have the whole recording to which the deleted file of p belonged.
func replacesBook(files []*File, p *Play) bool {
	if !p.Gone || p.Kind != Chapter || p.Whole == 0 || len(files) == 0 || files[0].Kind != Chapter || files[0].First > 1 {
		return false
	}
	// Two encodings differ by some seconds. A book that only lacks the deleted file is no new copy.
	tolerance := min(max(10, 0.002*p.Whole), p.Length/2)
	return math.Abs(lengthOf(files)-p.Whole) <= tolerance
}

// moveInto moves a play to the same second in another copy of its book, however that is divided into files.
func (h *History) moveInto(book []*File, p *Play) {
	position, end, slack := p.Start+p.Position, p.Start+p.Length, 0.0
	if p.Ended {
		position, slack = end, chapterRest
	}
	for len(book) > 1 && position >= book[0].Length+slack {
		position, end, book = position-book[0].Length, end-book[0].Length, book[1:]
	}
	f := book[0]
	if !h.isEnd(f, end, f.Length) {
		p.Completed, p.Ended, p.Again = false, false, false
	}
	p.Origin, p.Extent, p.Position, p.Duration = f.ID, f.Extent, min(position, f.Length), f.Length
	p.follow(f)
}
