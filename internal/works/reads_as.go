package works

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// newEntry reads a file by its ReadsAs, if it has one. Only its real name says which format it has.
func newEntry(f File, in *folder, place *Place) *entry {
	e := &entry{File: f, folder: in, place: place}
	e.realStem, e.extension = splitExtension(f.Name)
	e.stem = cmp.Or(title.WithoutExtension(f.ReadsAs), e.realStem)
	return e
}

// readRealKey returns video.realKey. By it "Metel.2015.nfo" finds "Metel.2015.1080p.mkv", whose post has another title.
func (e *entry) readRealKey() string {
	if e.realStem != e.stem {
		if l := readLabel(e.realStem); l.Film.Year > 0 && l.Date == "" {
			return l.key
		}
	}
	return ""
}

// addRealNames lets companions find videos by their real names too. A name that several titles have, such as
// "video.mp4", finds none of them.
func addRealNames(videos []*video) {
	type name struct {
		folder *folder
		stem   string
	}
	named := map[name][]*video{}
	for _, v := range videos {
		if v.ReadsAs != "" && fold(v.realStem) != fold(v.stem) {
			n := name{v.folder, fold(v.realStem)}
			named[n] = append(named[n], v)
		}
	}
	for n, found := range named {
		if isOneTitle(slices.Concat(n.folder.byStem[n.stem], found)) {
			for _, v := range found {
				n.folder.addName(n.stem, v)
			}
		}
	}
}

// placeByEitherName does what placeCompanion does, and tries the real name of the file last.
func (e *entry) placeByEitherName() bool {
	if e.placePostedPoster() || e.placeCompanion() {
		return true
	}
	return e.stem != e.realStem && e.byRealName().placeCompanion()
}

// byRealName returns a copy that has the same place, and is read by its real name.
func (e entry) byRealName() *entry {
	e.stem = e.realStem
	return &e
}

// placePostedPoster places a picture that reads as "Heat (1995) 720p-poster.jpg" or "Harbour S01E01-poster.jpg". Its post
// announces the whole film or series, and not one file of it.
func (e *entry) placePostedPoster() (placed bool) {
	if e.ReadsAs == "" || e.Kind != teleplay.Image {
		return false
	}
	a, f := readArtwork(e.stem), e.folder.withVideos()
	if a.label != ArtworkPoster || a.of == "" {
		return false
	}
	var work Name
	if videos := e.videosMeant(f, a.of); len(videos) > 0 {
		work = videos[0].place.Work
	}
	if len(f.withStem(a.of)) == 0 {
		l := readLabel(a.of)
		if series := e.seriesNamed(f.content(), l); work.Kind == "" || (series.Kind != "" && work.Year != l.Film.Year) {
			work = series
		}
	}
	if work.Kind != "" {
		*e.place = Place{File: e.ID, Work: work, Role: teleplay.RoleArtwork, Label: ArtworkPoster, Order: a.rank}
	}
	return work.Kind != ""
}

// seriesNamed returns the one series that a label names, with or without an episode; empty = none.
func (e *entry) seriesNamed(c *content, l label) Name {
	for _, n := range []Name{l.showName(), l.seriesName(l.Episode)} {
		e.ask(titleTie, n.Key)
		found := slices.DeleteFunc(slices.Clone(c.series[n.Key]), func(s Name) bool { return !sameOrUnknown(s.Year, n.Year) })
		if len(found) == 1 {
			return found[0]
		}
	}
	return Name{}
}
