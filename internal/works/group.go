package works

import (
	"cmp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// entry is a file while Group decides about it.
type entry struct {
	File
	folder          *folder
	stem, extension string
	realStem        string // of Name, while stem may be that of ReadsAs
	place           *Place
}

// Group returns the place of each file of a unit, in the order of the files.
func Group(unit []File) []Place { return group(newRoot(), unit) }

// groupOwn groups files that have the same OwnDepth.
func groupOwn(root *folder, unit []File) []Place {
	places := make([]Place, len(unit))
	entries := readEntries(root, unit, places)
	var videos []*video
	for _, e := range entries {
		if e.Kind == teleplay.Video {
			videos = append(videos, newVideo(e))
		}
	}
	noteCompanions(entries)
	placeVideos(root.trace, slices.Clone(videos))
	for _, v := range videos {
		v.folder.home.content() // before NFO files change the numbers, whichever file asks first
	}
	var rest []File
	unplaced := map[int32]*entry{}
	for _, e := range entries {
		e.beginSearch()
		if e.Kind != teleplay.Video && !e.placeByEitherName() {
			rest, unplaced[e.ID] = append(rest, e.File), e
			if e.Kind == teleplay.Image && !e.isStrayArtwork() {
				e.place.Role = teleplay.RolePhoto
			}
		}
	}
	renumberByNFOs(entries)
	inAlbums := groupSongs(rest)
	for _, p := range inAlbums {
		*unplaced[p.File].place = p
	}
	root.trace.noteAlbums(unplaced, inAlbums)
	findAges(entries, videos)
	return places
}

// readEntries sorts the files by path, so that no later step depends on their order. It leaves out the files
// that operating systems, media servers and release groups add.
func readEntries(root *folder, unit []File, places []Place) (entries []*entry) {
	for i, f := range unit {
		places[i] = Place{File: f.ID, Role: teleplay.RoleOther}
		if !isAddedFile(f.Name) && !slices.ContainsFunc(f.Path, isAddedFolder) {
			entries = append(entries, newEntry(f, root.at(f.Path), &places[i]))
		}
	}
	slices.SortFunc(entries, func(a, b *entry) int {
		return cmp.Or(slices.Compare(a.Path, b.Path), strings.Compare(cmp.Or(a.ReadsAs, a.Name), cmp.Or(b.ReadsAs, b.Name)), cmp.Compare(a.ID, b.ID))
	})
	return entries
}

func isAddedFile(name string) bool {
	return strings.HasPrefix(name, "._") || slices.Contains([]string{"RARBG.mp4", "RARBG.COM.mp4", "RARBG.com.mp4", "ETRG.mp4"}, name)
}

// addedFolders have previews, attributes or deleted files.
var addedFolders = strings.Fields("@eaDir .@__thumb .thumbnails .AppleDouble __MACOSX #recycle @Recycle $RECYCLE.BIN")

func isAddedFolder(name string) bool {
	return slices.Contains(addedFolders, name) || strings.HasPrefix(name, ".Trash") || strings.HasSuffix(name, ".trickplay")
}

// noteCompanions notes in each folder what its pictures and NFO files say about its videos.
func noteCompanions(entries []*entry) {
	videos := map[string]bool{}
	for _, e := range entries {
		if e.Kind == teleplay.Video {
			videos[fold(e.stem)], videos[fold(e.realStem)] = true, true
			e.offer(stemTie, fold(e.stem))
			e.offer(stemTie, fold(e.realStem))
		}
	}
	for _, e := range entries {
		f, name := e.folder, fold(e.stem)
		switch {
		case e.extension == ".nfo":
			f.hasShowNFO, f.hasFilmNFO, f.companions[name] = f.hasShowNFO || name == "tvshow", f.hasFilmNFO || name == "movie", true
			e.ask(stemTie, name)
			if name == "tvshow" || name == "movie" {
				f.noteAny(name+".nfo", e)
			}
		case e.Kind == teleplay.Image:
			e.ask(stemTie, name)
			e.notePicture(name, videos[name])
		}
	}
}

// notePicture does that for a picture with this folded name. ofVideo says that a video has the same name.
func (e *entry) notePicture(name string, ofVideo bool) {
	f := e.folder
	if base := numberedPicture.ReplaceAllString(name, ""); base != name {
		f.numbered[base]++
		e.ask(stemTie, base)
	}
	switch a := readArtwork(e.stem); {
	case a.word == "poster" || a.word == "fanart":
		f.hasFilmNFO, f.companions[a.of] = f.hasFilmNFO || a.of == "", true
		e.ask(stemTie, a.of)
		if a.of == "" {
			f.noteAny("movie.nfo", e)
		}
	case a.label != "" || e.Attached: // the adverts and stills of a channel do not make home videos of its films
	case title.IsAutomatic(name):
		f.photos += manyPhotos
		for i := range int32(manyPhotos) {
			f.note("photos", manyPhotos, [2]int32{e.ID, i}, e)
		}
	case !ofVideo:
		f.photos++
		f.note("photos", manyPhotos, e.ID, e)
	}
}

// placeCompanion places a file that is no video, and reports whether it belongs to one.
func (e *entry) placeCompanion() bool {
	switch {
	case filetype.IsSubtitle(e.Name):
		e.placeSubtitle()
	case e.extension == ".nfo":
		e.placeNFO()
	case e.Kind == teleplay.Image || e.extension == ".tbn":
		return e.placeArtwork()
	case e.Kind == teleplay.Audio:
		return e.placeSound()
	}
	return e.place.Role != teleplay.RoleOther
}
