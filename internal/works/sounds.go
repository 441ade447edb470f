package works

import (
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// RoleSound is the role of a file with further sound for a video, such as a dub. It has no work if the video is a clip.
const RoleSound teleplay.Role = "sound"

var (
	musicWord = regexp.MustCompile(`(?i)(^|\PL)(ost|sound.?tracks?|score|themes?|music|songs?|саундтрек|музыка)($|\PL)`)
	// freeTags matches the beginning of what follows the name of a video in "Film.Studio" or "Film [Studio]".
	freeTags  = regexp.MustCompile(`^([._]| ?[\[(]| - )`)
	otherYear = regexp.MustCompile(`(^|\D)(19|20)\d\d($|\D)`)
)

// hasFilmFormat reports whether the file has a format that is rarely used for music.
func (e *entry) hasFilmFormat() bool {
	return slices.Contains([]string{".ac3", ".eac3", ".dts", ".mka"}, e.extension)
}

// placeSound places the theme song of a work and the separate sound of a video, which are no songs of an album.
func (e *entry) placeSound() (placed bool) {
	f := e.folder.withVideos()
	if work := f.content().work; f.isOwnFolderOf(work) && (fold(e.stem) == "theme" || Key(e.folder.name) == "thememusic") {
		*e.place = Place{File: e.ID, Work: work, Role: teleplay.RoleExtra, Label: e.stem}
		return true
	}
	return e.placeTrack(nil) || e.lacksItsVideo()
}

// lacksItsVideo reports whether the file is the sound of a video that has not arrived yet, or that is in another unit.
func (e *entry) lacksItsVideo() bool {
	if !e.hasFilmFormat() || e.Tags.Album != "" || e.folder.collection == music || slices.ContainsFunc(e.Path, musicWord.MatchString) {
		return false
	}
	name, tags := subtitle.CutTags(e.stem)
	l, above := readLabel(name), e.folder.parent
	hasNameAbove := above != nil && !above.general && above.key != "" && (above.key == l.key || above.key == Key(l.Episode.Series))
	return l.Form == title.SeasonAndEpisode || hasNameAbove || subtitle.DescribeTags(tags).Language != ""
}

// placeTrack makes the file the sound of a video, if it is that. folders lie between e.folder and the file.
func (e *entry) placeTrack(folders []string) (placed bool) {
	e.beginSearch()
	for f := e.folder; f != e.folder.base(); f = f.parent {
		folders = append([]string{f.name}, folders...)
	}
	if slices.ContainsFunc(folders, musicWord.MatchString) {
		return false
	}
	inFolder := slices.ContainsFunc(folders, maySaySound)
	videos, tags := e.videosWithTags()
	hasName := len(videos) > 0
	if !hasName && e.Tags.Album == "" {
		videos, tags = e.videosOfSound(folders, inFolder)
	}
	if len(videos) == 0 || musicWord.MatchString(tags) {
		return false
	}
	v := videos[0]
	e.ask(stemTie, fold(v.stem))
	isWork, isMarked := v.place.Work.Kind != "", inFolder || subtitle.DescribeTags(tags).Language != ""
	isShort := e.Duration > 0 && e.Duration < v.Duration/2 // as the title song is
	isAsLong := e.Duration > 0 && math.Abs(e.Duration-v.Duration) < v.Duration/50
	switch {
	case !hasName:
		placed = isWork && !isShort && (e.hasFilmFormat() || isMarked || isAsLong)
	case e.Tags.Album != "":
		placed = isWork && !isShort && isMarked
	default:
		isSoundOfWork := isWork && (tags != "" || !isShort)
		isDubbing := isMarked && !isShort && e.folder.collection != music
		placed = e.hasFilmFormat() || isSoundOfWork || isDubbing
	}
	if placed {
		e.accompany(videos, RoleSound, soundLabel(tags, folders))
	}
	return placed
}

// videosOfSound finds the videos of a sound file whose name is not that of a video with known tags.
func (e *entry) videosOfSound(folders []string, inFolder bool) (videos []*video, tags string) {
	f := e.folder.base()
	for _, name := range folders { // as in "Sound/Season 2/01.mka"
		if t, ok := title.SeasonOfFolder(name); ok && f.content().seasons[t.Season] != nil {
			f = f.content().seasons[t.Season]
		}
	}
	for end := len(e.stem); end > 0; end = strings.LastIndexAny(e.stem[:end], ".-_ ([") {
		videos, tags = f.withStem(fold(e.stem[:end])), e.stem[end:]
		if len(videos) > 0 && (tags == "" || (freeTags.MatchString(tags) && !otherYear.MatchString(tags) && !videos[0].continuesAsSequel(tags))) {
			return videos, tags
		}
	}
	name, tags := subtitle.CutTags(e.stem)
	switch {
	case !e.hasFilmFormat() && !inFolder && tags == "": // reading the names of all songs would be slow
		return nil, ""
	case name == "" && !f.general && f.content().oneTitle: // as in "Film/French.ac3"
		return f.videos, tags
	}
	if videos = ofSameYear(name, f.videosNamed(name)); len(videos) > 0 {
		return videos, tags
	}
	if l := readLabel(name); inFolder && e.hasFilmFormat() && l.Form == title.NoNumber && !f.general && f.content().oneTitle { // as in "Film/Audio/Studio.ac3"
		return ofSameYear(name, f.videos), e.stem
	}
	return nil, ""
}

// soundLabel joins the tags of a sound file with the words of its folders that tell it from other ones, as in "RUS.Studio".
func soundLabel(tags string, folders []string) string {
	tags = strings.Trim(tags, ".-_ ")
	for _, name := range folders {
		if _, isSeason := title.SeasonOfFolder(name); isSeason {
			continue
		}
		for word := range strings.FieldsFuncSeq(name, isNoWordPart) {
			language := subtitle.DescribeTags(word).Language
			isKnown := (language != "" && subtitle.DescribeTags(tags).Language != "") || slices.Contains(strings.FieldsFunc(tags, isNoWordPart), word)
			if !isKnown && (!isSoundWord(word) || strings.HasPrefix(fold(word), "commentar")) {
				tags += "." + word
			}
		}
	}
	return strings.TrimPrefix(tags, ".")
}
