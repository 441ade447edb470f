package works

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// textExtensions are those of files that show nothing of a film. A book can have an NFO file too, and no film will follow.
var textExtensions = strings.Fields(".nfo .txt .pdf .epub .mobi .azw3 .cbz .cbr")

// findAges sets Place.AgeOf. During an upload, a trailer or an archive can be there with the NFO file, but without the film.
func findAges(entries []*entry, videos []*video) {
	isExtra, hasMain := map[*entry]bool{}, map[*folder]bool{}
	for _, v := range videos {
		isExtra[v.entry] = v.isExtra
		if top := v.folder.trace.top; top != nil && !v.isExtra {
			top.noteAny("main videos", v.entry)
		}
		for f := v.folder; f != nil && !v.isExtra && !hasMain[f]; f = f.parent {
			hasMain[f] = true
		}
	}
	type name struct {
		folder *folder
		stem   string // "" = all files in and below the folder
	}
	early := map[name]int32{}
	for _, e := range entries {
		if stem, f := fold(e.stem), e.folder; e.extension == ".nfo" && e.place.Role == teleplay.RoleOther && len(f.byStem[stem]) == 0 {
			early[name{f, stem}] = e.ID
			e.offer(stemTie, stem)
			if !hasMain[f] && (stem == "movie" || stem == "tvshow" || (!f.general && readLabel(e.stem).key == f.key)) {
				early[name{f, ""}] = e.ID
			}
			if early[name{f, ""}] == e.ID {
				f.note("NFO files without videos", eachValue, e.position(), e)
			}
		}
	}
	for _, e := range entries {
		alone := e.place.Role == teleplay.RoleOther || e.place.Role == teleplay.RolePhoto
		e.beginSearch()
		if alone {
			e.findVideoOfAge()
		}
		if alone && e.place.AgeOf == 0 && e.stem != e.realStem {
			e.byRealName().findVideoOfAge()
		}
		if (len(early) == 0 && e.folder.trace.top == nil) ||
			slices.Contains(textExtensions, e.extension) || (!alone && (!isExtra[e] || e.place.Role == teleplay.RoleExtra)) {
			continue
		}
		for f := e.folder; f != nil && e.place.AgeOf == 0; f = f.parent {
			for stem := range e.beginnings {
				e.ask(stemTie, stem)
				e.place.AgeOf = cmp.Or(e.place.AgeOf, early[name{f, stem}])
			}
			e.place.AgeOf = cmp.Or(e.place.AgeOf, early[name{f, ""}])
		}
	}
}

// beginnings yields the folded name of the file, and then with one word less each time.
func (e *entry) beginnings(yield func(string) bool) {
	for end := len(e.stem); end > 0 && yield(fold(e.stem[:end])); {
		end = strings.LastIndexAny(e.stem[:end], ".-_ ([")
	}
}

// findVideoOfAge is for a file without a work that may show a film or an episode: a disc image, an archive, a sound
// track or a screenshot. The file takes the age of the video whose name it has, or in whose own folder it is.
func (e *entry) findVideoOfAge() {
	f := e.folder.withVideos()
	if len(f.videos) == 0 {
		return
	}
	var videos []*video
	for stem := range e.beginnings {
		if videos = f.withStem(stem); len(videos) > 0 {
			break
		}
	}
	if len(videos) == 0 && e.Kind != teleplay.Image { // reading the names of all photos would be slow
		videos = f.videosNamed(e.stem)
	}
	if len(videos) == 0 && f.isOwnFolderOf(f.content().work) {
		videos = f.videos
	}
	if i := slices.IndexFunc(videos, func(v *video) bool { return v.place.Work.Kind != "" }); i >= 0 {
		e.place.AgeOf = videos[i].ID
	}
}

// GuessesYear reports whether a file has the year of its work only from a file beside it, as "Heat.mkv" has from
// "Heat (1995).mkv". It may then be another film with the same title.
func GuessesYear(path []string, name string, work Name) bool {
	year := strconv.Itoa(work.Year)
	return work.Year != 0 && !strings.Contains(name, year) &&
		!slices.ContainsFunc(path, func(folder string) bool { return strings.Contains(folder, year) || readLabel(folder).key == work.Key })
}
