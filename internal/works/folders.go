package works

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/teleplay/teleplay/internal/works/title"
)

// folderKind says what the name of a folder means. All kinds but named only give structure, so such a
// folder belongs to the unit of its parent.
type folderKind uint8

const (
	named       folderKind = iota
	ofSeason               // "Season 1", "Specials", "Lake.S02.1080p"
	ofEpisode              // "River.S01E01.1080p"
	ofDisc                 // "CD1"
	ofDiscFiles            // "VIDEO_TS", "BDMV"
	ofVersions             // "Plex Versions", "1080p"
	ofSubtitles
	inSeason // any other folder in that of a season, such as "1080p" and "English"
	ofExtras
	ofArtwork
)

// collection says what the name of a folder such as "Movies" promises about everything below it.
type collection uint8

const (
	anything collection = iota + 1 // the name only says that this is not the folder of one work
	films
	shows
	music
	homeVideos
)

// The keys of these tables are results of Key.
var (
	// containers has the folders whose subfolders belong to the same unit, whatever their names are.
	containers = byWord(map[folderKind]string{
		ofDiscFiles: "videots audiots bdmv",
		ofVersions:  "plexversions",
		ofSubtitles: "subs sub subtitles subtitle untertitel soustitres subtitulos legendas sottotitoli субтитры 字幕",
		ofExtras: "extras extra featurettes behindthescenes deletedscenes bonus bonusfeatures " +
			"specialfeatures bonusdisc bonusdvd bonusmaterial makingof trailers",
	})
	leafFolders = byWord(map[folderKind]string{
		ofExtras:  "interviews scenes samples sample shorts clips other others trailer featurette thememusic backdrops nc ncop nced creditless",
		ofArtwork: "extrafanart extrathumbs actors metadata artwork scans covers screens proof",
	})
	collections = byWord(map[collection]string{
		anything: "media library video videos downloads download torrents incoming inbox new unsorted misc shared " +
			"telegram kids children anime cartoons documentaries collection",
		films: "movies movie films film filme filmes peliculas cinema kino kinderfilme spielfilme фильмы кино 电影 映画",
		shows: "tv tvshows tvseries shows series serien tvserien kinderserien seriale television сериалы 电视剧",
		music: "music musik musique musica albums musicvideos musikvideos музыка",
		homeVideos: "homevideos homevideo homemovies familyvideos dcim camera cameraroll camerauploads " +
			"photos fotos pictures bilder avchd whatsappvideo screenrecordings фото",
	})
	specialsFolders = strings.Fields("specials special seasonspecials especiales speciali ova ovas oad спецвыпуски")
)

func byWord[T comparable](lists map[T]string) map[string]T {
	values := map[string]T{}
	for value, list := range lists {
		for word := range strings.FieldsSeq(list) {
			values[word] = value
		}
	}
	return values
}

// qualifiers has words that leave the meaning of a folder such as "Movies" as it is.
var qualifiers = strings.Fields("my our all kids new old best classic animated anime meine unsere")

// collectionOf returns what the name of a folder promises, or 0.
func collectionOf(name string) collection {
	if c := collections[Key(name)]; c != 0 {
		return c
	}
	words := strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsNumber(r) })
	if slices.Contains(words, "photos") || slices.Contains(words, "fotos") { // as in "Photos from 2019"
		return homeVideos
	}
	if len(words) > 1 && len(words[0]) <= 2 && strings.Trim(words[0], "0123456789") == "" { // as in "01 Movies"
		words = words[1:]
	}
	words = slices.DeleteFunc(words, func(w string) bool { return slices.Contains(qualifiers, w) || title.DescribesFile(w) })
	key := Key(strings.Join(words, ""))
	if c := collections[key]; c != anything && key != "movie" && key != "film" { // "My Movie" is one video
		return c
	}
	return 0
}

var discName = regexp.MustCompile(`(?i)^(?:cd|dis[ck]|dvd|диск)[ ._-]*(\d{1,2})(?:$|[ ._:(\[-])`)

// discFolder returns the number in the name of a folder such as "CD1" or "Disc 2 - Live", or 0.
func discFolder(name string) (disc int) {
	if m := discName.FindStringSubmatch(name); m != nil {
		disc, _ = strconv.Atoi(m[1])
	}
	return disc
}

var numberedName = regexp.MustCompile(`(?i)^(?:(\d{1,2})$|(?:book|part|vol|volume|teil|st)[ ._-]*(\d{1,2})(?:$|[ :]))`)

// numberOfFolder returns the number in a name such as "3" or "Book 3", or 0. It is that of a season only if the
// folder has episodes.
func numberOfFolder(name string) (number int) {
	if m := numberedName.FindStringSubmatch(name); m != nil {
		number, _ = strconv.Atoi(m[1] + m[2])
	}
	return number
}

var shortSeason = regexp.MustCompile(`^[ ._-][sS](\d{1,2})$`)

// numberedFolder returns the season of a folder such as "Shows/Harbour/3" or "Harbour/Harbour S3", or 0.
func numberedFolder(path []string) (season int) {
	n := len(path)
	end := max(strings.LastIndexAny(path[n-1], " ._-"), 0)
	if m := shortSeason.FindStringSubmatch(path[n-1][end:]); m != nil && end > 0 && n >= 2 && Key(path[n-1][:end]) == readLabel(path[n-2]).key {
		season, _ = strconv.Atoi(m[1])
		return season
	}
	if season = numberOfFolder(path[n-1]); season > 0 && n >= 3 && collectionOf(path[n-3]) == shows && collectionOf(path[n-2]) == 0 {
		return season
	}
	return 0
}

// versionFolder matches the key of a folder such as "1080p" or "Director's Cut".
var versionFolder = regexp.MustCompile(`^(\d{3,4}p|4k|uhd|3d|(directors|final|extended|theatrical)cut)$`)

// kindOfFolder returns the kind of the last folder of a path.
func kindOfFolder(path []string) folderKind {
	name := path[len(path)-1]
	key := Key(name)
	if kind := max(containers[key], leafFolders[key]); kind != named {
		if kind >= ofExtras && (len(path) == 1 || collectionOf(path[len(path)-2]) != 0) {
			return named // "Movies/Shorts" has films, and "TV/Extras" is a series
		}
		return kind
	}
	switch {
	case slices.Contains(specialsFolders, key):
		return ofSeason
	case numberedFolder(path) > 0:
		return ofSeason
	case discFolder(name) > 0:
		return ofDisc
	case !slices.ContainsFunc(path[max(len(path)-2, 0):], title.MayHaveSeasonOrEpisode) && !versionFolder.MatchString(key):
		return named // the rest is slow, and a folder can have thousands of subfolders
	}
	r := title.Read(name)
	if r.Form == title.SeasonAndEpisode || (r.Form == title.EpisodeWord && r.Episode.Series == "") {
		return ofEpisode
	}
	switch _, isSeason := title.SeasonOfFolder(name); {
	case isSeason && len(path) > 1 && strings.HasSuffix(key, "extras") && !r.Release && !strings.Contains(name, "+"):
		return ofExtras
	case isSeason:
		return ofSeason
	case len(path) == 1 || r.Film.Year > 0:
		return named
	case versionFolder.MatchString(key) && title.Read(path[len(path)-2]).YearInBrackets:
		return ofVersions
	}
	switch t, _ := title.SeasonOfFolder(path[len(path)-2]); {
	case t.Season == 0 || t.Season >= 100 || (t.Series != "" && !title.Read(path[len(path)-2]).Release): // "Open Season 2" is a film
		return named
	case r.Form != title.NoNumber:
		return ofEpisode
	}
	return inSeason
}

// OwnDepth is like UnitDepth, but a folder for sound counts as a unit of its own, as it does for all files but the sound of videos.
func OwnDepth(path []string) int {
	depth := len(path)
	for i, name := range path {
		if containers[Key(name)] != named && kindOfFolder(path[:i+1]) != named {
			depth = i
			break
		}
	}
	for depth > 0 && kindOfFolder(path[:depth]) != named {
		depth--
	}
	return depth
}

// folder is a folder of a unit, or one above it.
type folder struct {
	label
	trace      *trace // the same for all folders
	name       string
	parent     *folder // nil for the root
	children   map[string]*folder
	kind       folderKind
	within     folderKind // the kind of the nearest folder from here upwards that is ofDiscFiles or later; named = none
	home       *folder    // the nearest folder from here upwards that can have the name of a work
	collection collection // of the nearest folder from here upwards that has one
	general    bool       // the root, or a folder such as "Movies"
	series     Name       // what the name of a season or an episode says about its series
	season     int
	asShow     Name // its name, read as that of a series

	// The following fields describe the content.
	photos     int // how many pictures are not named like artwork; one from a camera counts as manyPhotos
	hasShowNFO bool
	hasFilmNFO bool // or a poster
	hasSeasons bool // it is the home of a folder such as "Season 1"
	isShow     bool // it is the folder of one series, to which all episodes below it belong, whatever their names say
	videos     []*video
	byStem     map[string][]*video // the videos directly in it, by the results of fold
	byName     map[string]*video   // the first of them with each folded name, with its extension
	companions map[string]bool     // the folded names of the videos for which it has an NFO file or artwork
	numbered   map[string]int      // how many pictures such as "Film-1.jpg" it has, by their folded names without the number
	cached     *content            // nil until content is called
}

// manyPhotos is the number of pictures that show that a folder is a household's own, whatever its name is.
const manyPhotos = 3

// mayHaveWorks reports whether a video in the folder can be a film or an episode without a sure sign in its name.
func (f *folder) mayHaveWorks() bool { return f.collection != homeVideos && f.collection != music }

// mayBeShow reports whether the folder names its episodes, unless two series in it have the same numbers.
func (f *folder) mayBeShow() bool {
	return !f.general && (f.hasSeasons || (f.collection == shows && f.parent.general))
}

func newRoot() *folder {
	root := &folder{
		trace:      &trace{},
		general:    true,
		children:   map[string]*folder{},
		byStem:     map[string][]*video{},
		byName:     map[string]*video{},
		companions: map[string]bool{},
		numbered:   map[string]int{},
	}
	root.home = root
	return root
}

// at returns the folder with this path below the root, and creates it if necessary.
func (f *folder) at(path []string) *folder {
	for i, name := range path {
		if f.children[name] == nil {
			f.children[name] = f.newChild(path[:i+1])
		}
		f = f.children[name]
	}
	return f
}

func (f *folder) newChild(path []string) *folder {
	c, name, kind := newRoot(), path[len(path)-1], kindOfFolder(path)
	c.label, c.parent, c.kind, c.within, c.collection = readLabel(name), f, kind, f.within, f.collection
	c.name, c.asShow, c.trace = name, c.showName(), f.trace
	own := collectionOf(name)
	if own == homeVideos && collections[Key(name)] == 0 && f.collection > anything { // "Movies/Lost Photos (2019)" is a film
		own = 0
	}
	c.general = own != 0
	if own > anything && (own != music || (f.collection != films && f.collection != shows)) { // "Movies/Music" is a genre
		c.collection = own
	}
	if kind >= ofDiscFiles && f.within != ofExtras {
		c.within = kind
	}
	if kind != named || f.within == ofDiscFiles || f.within == ofVersions {
		c.home = f.home
	}
	switch kind {
	case ofSeason:
		text, year := c.cutYearOfSeason()
		t, numbered := title.SeasonOfFolder(text)
		c.Film.Year = cmp.Or(year, c.Film.Year)
		if n := numberedFolder(path); n > 0 {
			t.Season, numbered = n, true
		}
		c.series, c.season = c.seriesName(t), t.Season
		if c.series.Key == "" {
			c.series = f.series // as in "Lake S01-S04/Season 1"
		}
		f.home.hasSeasons = f.home.hasSeasons || (numbered && c.series.Key == "")
	case ofEpisode:
		c.series = c.seriesName(c.Episode)
	case ofDisc:
		c.part = discFolder(name)
	}
	return c
}

// addName lets companions find a video that is directly in the folder, by a folded name.
func (f *folder) addName(stem string, v *video) {
	f.byStem[stem], f.byName[stem+v.extension] = append(f.byStem[stem], v), cmp.Or(f.byName[stem+v.extension], v)
}

// nearest returns the first folder of a kind from f up to its home, or nil.
func (f *folder) nearest(kind folderKind) *folder {
	for ; f != f.home; f = f.parent {
		if f.kind == kind {
			return f
		}
	}
	return nil
}

// base returns the folder of the videos to which the files in f can belong: "Film" for "Film/Subs".
func (f *folder) base() *folder {
	for f.within >= ofSubtitles && len(f.byStem) == 0 {
		f = f.parent
	}
	return f
}
