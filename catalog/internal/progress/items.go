// Package progress has the rules for watched marks and playback positions. It uses no database.
//
// A Play records what a person has done with one file. The State that apps show for a file follows from the plays of all
// versions of its film or episode. So a new version has the mark at once, and files that only seemed to be versions keep
// only their own when they are separated. A play outlasts its file, and even its work.
package progress

import (
	"cmp"
	"math"
	"path"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/title"
)

// Kind is the kind of an Item. The catalog stores its values.
type Kind string

const (
	Film    Kind = "film"
	Episode Kind = "episode"
	Special Kind = "special"
	Chapter Kind = "chapter" // a file of an audiobook
)

// Item is a film, one or several episodes, or a chapter. Songs, clips and extras have the zero value.
type Item struct {
	Work        int32
	Kind        Kind
	Season      int    // or the disc of a chapter
	First, Last int    // the numbers of its episodes, or of its track
	Half        bool   // as in episode 12.5
	Name        string // of an item whose number does not identify it. It has no versions, but a new file can replace it
}

func (a Item) hasVersions() bool { return a.Work != 0 && a.Name == "" }

// maxEpisodes is how many episodes of one file count.
const maxEpisodes = 200

// episodes returns an item for each episode of a, or nothing if a has no versions.
func (a Item) episodes() (all []Item) {
	for n := a.First; a.hasVersions() && n <= a.Last && len(all) < maxEpisodes; n++ {
		one := a
		one.First, one.Last = n, n
		all = append(all, one)
	}
	return all
}

// Extent says how much of an item a file has. Lengths are in seconds; 0 = unknown.
type Extent struct {
	Part, Parts  int // 0 = the file has the whole item
	Length       float64
	Size         int64   // in bytes; 0 = unknown
	Start, Whole float64 // only for a part or a chapter: the length of those before it, and of all
}

// File is a file outside the trash.
type File struct {
	ID       int32
	FileName string
	Item
	Extent
}

// NewFile returns the file that grouping has given the place p in a work.
func NewFile(work int32, p works.Place, name string, length float64, size int64) File {
	f := File{ID: p.File, FileName: name, Extent: Extent{Length: length, Size: size}}
	switch {
	case work == 0:
	case p.Role == teleplay.RoleVersion, p.Role == teleplay.RolePart:
		f.Item, f.Part = Item{Work: work, Kind: Film}, p.Part
	case p.Role == teleplay.RoleEpisode, p.Role == teleplay.RoleSpecial:
		f.Item, f.Part = Item{Work: work, Kind: Kind(p.Role), Season: p.Season, First: p.Episode, Last: max(p.Episode, p.LastEpisode)}, p.Part
		step := works.EpisodeOrder(0, 1, false)
		f.Half = p.Order%step >= step/2
		if p.Episode == 0 && p.Order >= works.EpisodeOrder(p.Season, 1, f.Kind == Special) {
			f.Name = cmp.Or(p.Label, name)
		}
	case p.Role == teleplay.RoleSong && p.Label == works.LabelBook:
		f.Item = Item{Work: work, Kind: Chapter, Season: p.Part, First: p.Episode, Last: p.Episode, Name: strconv.Itoa(p.Episode)}
		if p.Episode == 0 {
			f.Name = cmp.Or(title.WithoutExtension(name), name)
		}
	}
	return f
}

func (f *File) format() string { return strings.ToLower(path.Ext(f.FileName)) }

// measureParts completes the extents of the parts among the files of one item.
func measureParts(files []*File) {
	lengths, last := map[int]float64{}, 2
	for _, f := range files {
		lengths[f.Part], last = max(lengths[f.Part], f.Length), max(last, f.Part)
	}
	for _, f := range files {
		if f.Part == 0 {
			continue
		}
		f.Parts, f.Start, f.Whole = last, 0, 0
		for part := 1; part <= last; part++ {
			if lengths[part] == 0 {
				f.Start, f.Whole = 0, 0
				break
			}
			if part == f.Part {
				f.Start = f.Whole
			}
			f.Whole += lengths[part]
		}
	}
}

// SameCut reports whether two lengths may be those of one cut. Releases differ by logos and recaps: by up to 5 %, but by
// no more than three minutes.
func SameCut(a, b float64) bool {
	return a == 0 || b == 0 || math.Abs(a-b) <= min(0.05*max(a, b), 180)
}
