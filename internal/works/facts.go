package works

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"math"
	"path"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// fact is something that the rules ask about a whole folder, such as which works it has. They tell only a few
// values apart: two works are as good as a thousand.
type fact struct {
	enough int // from this number of different values on, the values do not matter
	proofs []proof
}

type factName struct {
	name  string
	round int
}

// proof has the files that together give a fact one value.
type proof struct {
	value any
	files []*entry
}

const (
	// eachValue is fact.enough if the values always matter.
	eachValue = math.MaxInt
	// maxSpareFiles is how many files the work of a spare witness may have. With a spare one, the loss of a witness changes no fact.
	maxSpareFiles = 50
)

// note records a value of a fact. Only the top folder of a unit needs facts, because Regroup reads all files below it.
func (f *folder) note(name string, enough int, value any, files ...*entry) {
	if t := f.trace; f == t.top {
		n := factName{name, t.round}
		t.facts[n] = cmp.Or(t.facts[n], &fact{enough: enough})
		t.facts[n].proofs = append(t.facts[n].proofs, proof{value, files})
	}
}

// noteAny records a fact for which one file is enough.
func (f *folder) noteAny(name string, e *entry) { f.note(name, 1, e.ID, e) }

// position is the value for a file that counts because it is the first or the last of its kind.
func (e *entry) position() string { return fmt.Sprintf("%q %q %q %d", e.Path, e.ReadsAs, e.Name, e.ID) }

// summary returns the digest of the facts, and witnesses for them. It prefers the files of small works, which have few relatives.
func (t *trace) summary(top []string, places []Place) (s Summary) {
	sizes := map[string]int{}
	for _, p := range places {
		sizes[p.Work.Key]++
	}
	delete(sizes, "")
	lines := []string{fmt.Sprintf("%q %v", top, t.top.hasSeasons)}
	for name, f := range t.facts {
		slices.SortFunc(f.proofs, func(a, b proof) int {
			p, q := a.files[0].place, b.files[0].place
			return cmp.Or(sizes[p.Work.Key]-sizes[q.Work.Key], strings.Compare(p.Work.Key, q.Work.Key), cmp.Compare(p.File, q.File))
		})
		values := map[string]bool{}
		for _, p := range f.proofs {
			if len(values) > f.enough || (len(values) == f.enough && sizes[p.files[0].place.Work.Key] > maxSpareFiles) {
				break
			}
			if value := fmt.Sprint(p.value); !values[value] {
				values[value] = true
				for _, e := range p.files {
					s.Witnesses = append(s.Witnesses, e.ID)
				}
			}
		}
		if len(values) >= f.enough {
			clear(values)
		}
		lines = append(lines, fmt.Sprintf("%v %q", name, slices.Sorted(maps.Keys(values))))
	}
	slices.Sort(lines)
	s.Facts = fmt.Sprintf("%.16x", sha256.Sum256([]byte(strings.Join(lines, "\n"))))
	return s
}

// noteContent records what companions and extras can learn about the top folder without naming a video.
func (t *trace) noteContent() {
	f := t.top
	if f == nil {
		return
	}
	c := f.content()
	givesAge := f.isOwnFolderOf(c.work)
	for _, v := range f.videos {
		p := v.place
		switch p.Work.Kind {
		case "":
			f.note("titles", 2, v.ID, v.entry)
		case teleplay.WorkSeries:
			f.note("titles", 2, slot{p.Work, p.Order}, v.entry)
		default:
			f.note("titles", 2, p.Work, v.entry)
		}
		if c.oneTitle {
			f.note("files of the only title", eachValue, v.position(), v.entry)
		}
		if givesAge && p.Work.Kind != "" {
			f.note("first video", eachValue, v.position(), v.entry)
			givesAge = false
		}
		if IsMain(p.Role) {
			f.note("works", 2, p.Work, v.entry)
			if p.Work == c.work || (!f.general && p.Work.Key == f.asShow.Key) {
				f.note("own works", eachValue, fmt.Sprint(p.Work, v.ChosenWork), v.entry)
			}
		}
	}
}

// noteLastEpisode records what placeWithoutNumber learns from the episodes of the top folder.
func (t *trace) noteLastEpisode(found []*episode) {
	f := t.top
	if f == nil || f.general {
		return
	}
	var last, lastOwn *entry
	for _, e := range found {
		if e.folder.home != f || e.place.Work.Kind == "" {
			continue
		}
		if last = e.entry; last.place.Work.Key == f.asShow.Key {
			lastOwn = last
			e.share(titleTie, f.asShow.Key)
		}
		if f.hasShowNFO || f.collection == shows || len(f.children) > 0 {
			f.noteAny("episodes", last)
		}
	}
	switch lastOwn {
	case nil:
	case last:
		f.note("last episode", eachValue, fmt.Sprint(last.place.Work, last.position()), last)
	default:
		f.note("last episode", eachValue, "of another series", last, lastOwn)
	}
}

// noteAlbums records the ties and facts of groupSongs, which has given these places to some of the files.
func (t *trace) noteAlbums(files map[int32]*entry, places []Place) {
	const manyAlbums = 3 // with so many titles, the songs without one join no album, and "cover.jpg" is the cover of none
	if t.top == nil || len(places) == 0 {
		return
	}
	inRoot, titles := t.top.parent == nil, map[string]bool{}
	var songs []song
	for _, p := range places {
		if p.Role == teleplay.RoleSong {
			songs = append(songs, songOf(files[p.File].File))
		}
	}
	keepPostsTogether(songs)
	for _, s := range songs {
		titles[s.album] = true
		if s.isPosted() {
			files[s.ID].share(albumTie, "")
		}
	}
	for i, s := range songs {
		e, work := files[s.ID], places[i].Work
		if inRoot {
			e.share(albumTie, cmp.Or(s.album, "by "+cmp.Or(s.albumArtist, s.artist)))
			continue
		}
		e.share(albumTie, s.album)
		e.offer(coverTie, Key(work.Title))
		e.offer(coverTie, Key(work.Artist+work.Title))
		t.top.note("album titles", manyAlbums, s.album, e)
		if i == 0 || len(titles) < manyAlbums {
			t.top.note("first albums", eachValue, fmt.Sprint(work, s.album, work == places[0].Work), e)
		}
	}
	for _, e := range files {
		if e.Kind == teleplay.Image && !inRoot {
			e.ask(coverTie, Key(strings.TrimSuffix(e.Name, path.Ext(e.Name))))
		}
	}
}
