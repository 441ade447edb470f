package works

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// filmLength is the length in seconds from which a video counts as a film although only its title is known.
const filmLength = 60 * 60

// placeFilms decides which of the videos that are no episodes are films, and which are clips.
func placeFilms(videos []*video) {
	titles, filmIn := map[*folder]map[string]bool{}, map[*folder]*video{}
	for _, v := range videos {
		home := v.filmFolder()
		if rest, part, _ := cutPart(v.text); part > 0 && v.part == 0 && readLabel(rest).key == home.key {
			v.takePart(rest, part) // the folder shows that "Part 1" does not belong to the title
		}
		v.readPartBehindTitle()
		v.readNumber(home)
		if titles[home] == nil {
			titles[home] = map[string]bool{}
		}
		if !v.isGeneric() && !home.general {
			titles[home][v.key] = true
			home.note("film titles", 2, v.key, v.entry)
		}
	}
	for _, v := range videos {
		home := v.filmFolder()
		alone := len(titles[home]) <= 1
		name, edition := v.filmName(), cmp.Or(v.edition, v.Film.Rest)
		rest, byFolder := v.isNamedBy(home, alone)
		if byFolder {
			name = home.filmName()
			name.Year, name.IDs, name.Release = cmp.Or(name.Year, v.Film.Year), MergeIDs(v.ids, name.IDs), name.Release || v.filmName().Release
			edition = cmp.Or(v.edition, home.edition, rest, v.Film.Rest)
			v.part, v.Resolution = cmp.Or(v.part, home.part), cmp.Or(v.Resolution, home.Resolution)
		}
		if name.Key == "" || !v.isFilm(byFolder && home.namesWork(), (alone && home.hasFilmNFO && !home.general) || v.isDescribed(name)) {
			if v.folder.collection != music { // a music video is not the household's own
				v.place.Role = teleplay.RoleClip
			}
			continue
		}
		*v.place = Place{
			File:  v.ID,
			Work:  name,
			Role:  teleplay.RoleVersion,
			Part:  v.part,
			Label: versionLabel(edition, title.Languages(v.stem), v.Resolution),
			Order: versionOrder(edition, v.Resolution, v.part),
		}
		if v.part > 0 {
			v.place.Role = teleplay.RolePart
		}
		if byFolder && home.namesWork() {
			filmIn[home] = v
		}
	}
	own := map[*folder]Name{}
	for home, v := range filmIn {
		own[home] = v.place.Work
		home.note("own film", eachValue, v.place.Work, v.entry)
	}
	for _, v := range videos { // "Heat (1995)/Making of.mp4" is an extra, but "Heat (1995)/Heat 2.mp4" another film
		if film, ok := own[v.filmFolder()]; ok && v.place.Work.Key != film.Key && !v.namesWork() && !strings.HasPrefix(v.key, film.Key) && !v.isRecording() {
			*v.place = Place{File: v.ID, Work: film, Role: teleplay.RoleExtra, Label: v.stem}
		}
	}
}

// readNumber reads the numbers that only a folder of films explains: "Heat (1995)/1.mkv" and "Heat (1995)/CD1/ht-a.avi"
// are parts, and the number of "01. Iron Man.mkv" is its place in a set.
func (v *video) readNumber(home *folder) {
	if v.namesWork() || v.key == home.key || (home.collection != films && !home.Release) {
		return
	}
	if n, _ := strconv.Atoi(v.text); home.namesWork() && (v.part > 0 || (n > 0 && n <= maxParts)) {
		v.label = label{part: cmp.Or(v.part, n)}
	} else if t := v.Episode; v.Form == title.PlainNumber && t.Series == "" && t.Episode < 100 && Key(t.Title) != "" {
		v.Film.Title, v.key = t.Title, Key(t.Title)
	}
}

// filmFolder returns the folder that can have the name of the video's film.
func (v *video) filmFolder() *folder {
	if f := v.folder.nearest(ofSeason); f != nil && f.series.Key != "" {
		return f // "Open Season 2 (2008)" has no episodes
	}
	return v.folder.home
}

// isNamedBy reports whether the folder has the name of the video's film. alone says that the folder has no
// video with another title. rest is the video's name without the title.
func (v *video) isNamedBy(f *folder, alone bool) (rest string, ok bool) {
	if f.general || f.key == "" || Contradict(v.ids, f.ids) {
		return "", false
	}
	sameYear := v.Film.Year == 0 || f.Film.Year == 0 || v.Film.Year == f.Film.Year
	if v.key == f.key {
		return "", sameYear || (f.hasID() && alone)
	}
	if v.key+strconv.Itoa(v.Film.Year) == f.key { // as in "Summer 1993 (2017)/Summer 1993.mkv"
		return "", true
	}
	if v.isGeneric() {
		if v.Resolution > 0 || genericWord.MatchString(v.key) || strings.HasPrefix(v.key, "title") {
			return "", true
		}
		return v.Film.Title, true
	}
	if version, ok := v.versionIn(f); ok && sameYear {
		return version, true
	}
	isSequel := strings.HasPrefix(v.key, f.key) && !f.Release
	takesNameOfFolder := f.namesWork() && v.Film.Year == 0 && !isSequel
	return "", alone && (f.hasID() || (takesNameOfFolder && !v.seemsHomeMade() && !v.isRecording() && v.fitsFilmFolder(f)))
}

// fitsFilmFolder reports whether a video with a name of its own can be the film that its folder names.
// "Ronin (1998)/grp-rnn.mp4" can, but "Greece (2021)/Beach.mp4" is a home video.
func (v *video) fitsFilmFolder(f *folder) bool {
	isShortForm := strings.Contains(v.text, "-") && !strings.Contains(v.text, " ") && v.text == strings.ToLower(v.text)
	isFolderOfFilm := f.Release || f.collection == films || f.hasFilmNFO
	return isShortForm || v.Release || isFolderOfFilm || v.hasLengthOrFormatOfFilm()
}

func (v *video) hasLengthOrFormatOfFilm() bool {
	return v.Duration >= filmLength || slices.Contains(filmExtensions, v.extension)
}

// filmExtensions has formats that phones and cameras do not write.
var filmExtensions = []string{".mkv", ".mk3d", ".ts", ".divx", ".ogm", ".rmvb"}

// isFilm tells a film from a home video. "Halloween 2018.mp4" can be both, so a title and a year are not enough.
func (v *video) isFilm(inFilmFolder, described bool) bool {
	home := v.folder.home
	switch {
	case v.hasID() || (inFilmFolder && (home.hasID() || home.Release)):
		return true
	case v.isRecording():
		return false
	case v.Release || described:
		return true
	case v.Date != "" || !v.folder.mayHaveWorks():
		return false
	case v.folder.collection == films || v.Group || (home.photos < manyPhotos && (v.YearInBrackets || (inFilmFolder && v.key == home.key))):
		return true
	case v.ReadsAs != "" || (v.Attached && v.namesWork()): // the pictures between such posts are adverts and stills
		return true
	case v.seemsHomeMade():
		return false
	case v.Translated && !v.isShort():
		return true
	}
	hasDotsForSpaces := strings.Contains(v.text, ".") && !strings.Contains(v.text, " ")
	isRipWithYear := v.Film.Year > 0 && (v.extension == ".avi" || hasDotsForSpaces)
	return inFilmFolder || v.namesWork() || v.hasLengthOrFormatOfFilm() || v.isOnDisc() || isRipWithYear
}

func versionLabel(edition string, languages []string, resolution int) string {
	if strings.LastIndexByte(edition, '(') == 0 && strings.HasSuffix(edition, ")") {
		edition = edition[1 : len(edition)-1]
	}
	edition = strings.Trim(edition, " -[]")
	if languages != nil {
		edition = strings.TrimSpace(edition + " " + title.MissingLanguages(title.LanguagesInList(edition), languages))
	}
	if resolution == 0 || readLabel(edition).Resolution > 0 {
		return edition
	}
	return strings.TrimSpace(edition + " " + strconv.Itoa(resolution) + "p")
}

// versionOrder puts whole films before parts, the usual edition before others, and then the higher resolution
// first. The parts of one version follow one another.
func versionOrder(edition string, resolution, part int) int64 {
	const partsEnd, linesEnd = 1000, 10_000 // both numbers are smaller than these
	rank := 0
	if part > 0 {
		rank = 2
	}
	if edition != "" {
		rank++
	}
	return int64((rank*linesEnd+linesEnd-1-resolution)*partsEnd + part)
}
