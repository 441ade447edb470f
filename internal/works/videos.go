package works

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/works/title"
)

// video is a video file with what its name says.
type video struct {
	*entry
	label
	realKey   string // of the title in its real name, if that has a year and is not the name that counts
	isCounted bool   // its neighbours show that the number in its name is that of an episode
	isExtra   bool   // its name or its folder says so; it is one only if a work is there
	extraOf   string // its name without a suffix such as "-trailer"
	extraName string // what its name says behind the title and the year; "" = its suffix or its folder decides
}

// extraSuffix matches the end of the name of an extra, as in "Film-trailer".
var extraSuffix = regexp.MustCompile(`(?i)(?:(?:^|[ ._-]+)(trailer|sample)` +
	`|-(scene|clip|interview|behindthescenes|deleted|deletedscene|featurette|short|other|extra|teaser))[ _-]?\d{0,2}$` +
	`|^(sample)[._-]`)

func newVideo(e *entry) *video {
	v := &video{entry: e, label: readLabel(e.stem), realKey: e.readRealKey(), isExtra: e.folder.within == ofExtras}
	// "The Long Trailer" is a film in a folder of that name, and "Show S01E01 - The Sample" an episode.
	m := extraSuffix.FindStringSubmatchIndex(title.WithoutLanguages(e.stem))
	if m != nil && (v.key != e.folder.key || v.Film.Year > 0 || v.Resolution > 0 || v.Release) {
		isTitle := v.Episode.IsEpisode() && e.stem[m[0]] == ' ' && v.Episode.Title != "" &&
			!strings.EqualFold(v.Episode.Title, strings.Trim(e.stem[m[0]:], " -"))
		if !isTitle {
			v.isExtra, v.extraOf = true, e.stem[:m[0]]
		}
	}
	if v.extraOf == "" {
		v.readExtraAfterYear()
	}
	if disc := e.folder.nearest(ofDisc); disc != nil && v.part == 0 {
		v.part = disc.part
	}
	return v
}

var extraWords = regexp.MustCompile(`(?i)(?:^|[^\pL])` +
	`(trailer|teaser|sample|featurette|making.of|behind.the.scenes|deleted.scenes?|interviews?|bloopers|outtakes|gag.reel)` +
	`(?:$|[^\pL])`)

// readExtraAfterYear reads names such as "Heat (1995) - Deleted Scenes". Words behind the year are not part of the title.
func (v *video) readExtraAfterYear() {
	year := strconv.Itoa(v.Film.Year)
	at := strings.LastIndex(v.stem, year)
	if at < 0 {
		return
	}
	before, after := v.stem[:at], v.stem[at+len(year):]
	if m := extraWords.FindStringSubmatch(after); m != nil && v.Film.Year > 0 && v.Form == title.NoNumber && v.Date == "" && !yearFirst.MatchString(v.stem) {
		v.isExtra, v.extraOf = true, before+year+after[:len(after)-len(strings.TrimLeft(after, ")]"))]
		if v.extraName = strings.Trim(v.Film.Rest, " -[]()"); !extraWords.MatchString(v.extraName) {
			v.extraName = m[1]
		}
	}
}

// isRecording reports whether a camera or a phone has named the video.
func (v *video) isRecording() bool {
	return (title.IsAutomatic(v.stem) || (v.folder.collection != shows && timeInName.MatchString(v.stem))) && !v.namesWork() && !v.isOnDisc()
}

func (v *video) isShort() bool { return v.Duration > 0 && v.Duration < episodeLength }

// numberAndResolution matches the end of "Tram - 35 1080p".
var numberAndResolution = regexp.MustCompile(`-[ _]?\d{2,4}[ _(\[-]+\d{3,4}p`)

// isNumberedLikeRelease reports whether a plain number is that of an episode even without neighbours.
func (v *video) isNumberedLikeRelease() bool {
	return v.Resolution > 0 && !v.isShort() && numberAndResolution.MatchString(v.text)
}

func (v *video) isOnDisc() bool {
	return (v.folder.within == ofDiscFiles && v.extension != ".mts") || dvdFile.MatchString(v.Name) // camcorders write .mts
}

// seemsHomeMade reports whether the place or the format of the video is typical of a household's own videos.
func (v *video) seemsHomeMade() bool {
	home := v.folder.home
	seemsPhotoFolder := (home.photos > 0 || v.folder.photos >= manyPhotos || home.Date != "") && !home.general
	hasCameraFormat := slices.Contains([]string{".mov", ".mts", ".3gp", ".mod", ".dv"}, v.extension)
	return v.folder.collection == homeVideos ||
		(seemsPhotoFolder && v.extension != ".mkv") ||
		(hasCameraFormat && v.folder.collection != films && v.folder.collection != shows)
}

var dvdFile = regexp.MustCompile(`(?i)^(?:video_ts|vts_(\d\d)_(\d))\.vob$`)

// readDiscs finds the film on each copy of a DVD or a Blu-ray: the longest title, or the one with the most
// files if lengths are unknown. The other titles are extras. It returns the videos without the menus.
func readDiscs(videos []*video) []*video {
	type discTitle struct {
		folder *folder
		name   string
	}
	type size struct {
		seconds float64
		files   int
	}
	titles, sizes := map[*video]discTitle{}, map[discTitle]size{}
	videos = slices.DeleteFunc(videos, func(v *video) bool {
		if !v.isOnDisc() {
			return false
		}
		v.share(discTie, "")
		t := discTitle{v.folder, v.stem}
		v.label = label{part: v.part}
		if m := dvdFile.FindStringSubmatch(v.Name); m != nil {
			piece, _ := strconv.Atoi(m[2])
			if piece == 0 {
				return true
			}
			t.name, v.part = m[1], max(v.part-1, 0)*10+piece
		}
		titles[v], sizes[t] = t, size{sizes[t].seconds + v.Duration, sizes[t].files + 1}
		return false
	})
	longest := map[*folder]discTitle{}
	for t, s := range sizes {
		old, ok := longest[t.folder]
		if !ok || cmp.Or(cmp.Compare(s.seconds, sizes[old].seconds), s.files-sizes[old].files, strings.Compare(old.name, t.name)) > 0 {
			longest[t.folder] = t
		}
	}
	for v, t := range titles {
		v.isExtra = v.isExtra || t != longest[t.folder]
	}
	return videos
}

// placeVideos gives each video its work and its role.
func placeVideos(t *trace, videos []*video) {
	var main, extras, alone []*video
	videos = readDiscs(videos)
	keepEpisodesNamedLikeExtras(videos)
	for _, v := range videos {
		if v.isExtra {
			extras = append(extras, v)
		} else {
			main = append(main, v)
		}
	}
	placeMainVideos(t, main)
	for _, v := range extras {
		v.beginSearch()
		if work := v.workOfExtra(); work.Kind != "" {
			*v.place = Place{File: v.ID, Work: work, Role: teleplay.RoleExtra, Label: v.extraLabel(work)}
		} else if v.isOnDisc() || (v.extraOf != "" && (v.ReadsAs != "" || readLabel(v.extraOf).namesWork())) {
			v.place.Role = teleplay.RoleOther // as the trailer of a film that is not there
		} else {
			alone = append(alone, v)
		}
	}
	placeMainVideos(t, alone)
	extras = slices.DeleteFunc(extras, func(v *video) bool { return v.place.Role != teleplay.RoleExtra })
	for _, v := range extras {
		v.folder.addName(fold(v.stem), v)
	}
	addRealNames(extras)
}

func placeMainVideos(t *trace, videos []*video) {
	t.round++
	placeFilms(placeEpisodes(t, videos))
	for _, v := range videos {
		v.tieToWork()
	}
	joinSeasons(videos)
	joinVideos(videos)
	numberEpisodes(videos)
	for _, v := range videos {
		v.folder.addName(fold(v.stem), v)
		v.offerToCompanions()
		for f := v.folder; f != nil; f = f.parent {
			f.videos, f.cached = append(f.videos, v), nil
		}
	}
	addRealNames(videos)
	t.noteContent()
}

// workOfExtra returns the work whose name an extra has, or else the one in whose folder it is.
func (v *video) workOfExtra() Name {
	if found := v.folder.base().videosNamed(v.extraOf); len(found) > 0 {
		return found[0].place.Work
	}
	f := v.folder.withVideos()
	work := f.content().work
	if f.isOwnFolderOf(work) || (!f.general && !v.isRecording() && !v.namesWork() && v.ReadsAs == "") {
		return work
	}
	return Name{}
}

var extraKinds = map[string]string{"behindthescenes": "Behind the scenes", "deleted": "Deleted scene", "deletedscene": "Deleted scene"}

// extraLabel returns the name of an extra without its suffix, or the suffix if the rest only names the work.
func (v *video) extraLabel(work Name) string {
	m := extraSuffix.FindStringSubmatch(v.stem)
	switch {
	case m == nil:
		return cmp.Or(v.extraName, v.stem)
	case v.extraOf != "" && len(v.folder.base().videosNamed(v.extraOf)) == 0 && readLabel(v.extraOf).key != work.Key:
		if m[0][0] == ' ' {
			return v.stem // as in "Teaser Trailer"
		}
		return v.extraOf
	}
	kind := strings.ToLower(m[1] + m[2] + m[3])
	number := v.stem[len(strings.TrimRight(v.stem, "0123456789")):]
	return strings.TrimSpace(cmp.Or(extraKinds[kind], strings.ToUpper(kind[:1])+kind[1:]) + " " + number)
}

var extraKindTexts = map[string]texts.Message{
	"Behind the scenes": texts.NewIn("extra of a film", "Behind the scenes"),
	"Clip":              texts.NewIn("extra of a film", "Clip"),
	"Deleted scene":     texts.NewIn("extra of a film", "Deleted scene"),
	"Extra":             texts.NewIn("extra of a film", "Extra"),
	"Featurette":        texts.NewIn("extra of a film", "Featurette"),
	"Interview":         texts.NewIn("extra of a film", "Interview"),
	"Other":             texts.NewIn("extra of a film", "Other"),
	"Sample":            texts.NewIn("extra of a film", "Sample"),
	"Scene":             texts.NewIn("extra of a film", "Scene"),
	"Short":             texts.NewIn("extra of a film", "Short"),
	"Teaser":            texts.NewIn("extra of a film", "Teaser"),
	"Trailer":           texts.NewIn("extra of a film", "Trailer"),
}

// ExtraLabelText returns the message for a label that only names the kind of an extra, such as "Trailer 2". It is zero for other labels.
func ExtraLabelText(label string) texts.Message {
	words := strings.TrimRight(label, "0123456789")
	name, numbered := strings.CutSuffix(words, " ")
	kind := extraKindTexts[name]
	if !numbered || kind.IsZero() {
		return extraKindTexts[label]
	}
	// Translators: Such as "Trailer 2".
	return texts.NewIn("extra of a film", "{title} {number}", texts.Values{"title": kind, "number": label[len(words):]})
}
