package works

import (
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay"
)

// findVideoOfAge is for a file without a work that may show a film or an episode: a disc image, an archive, a sound
// track or a screenshot. The file takes the age of the video whose name it has, or in whose own folder it is.
func (e *entry) findVideoOfAge() {
	f := e.folder.withVideos()
	if len(f.videos) == 0 {
		return
	}
	var videos []*video
	for end := len(e.stem); end > 0 && len(videos) == 0; end = strings.LastIndexAny(e.stem[:end], ".-_ ([") {
		videos = f.byStem[fold(e.stem[:end])]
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
