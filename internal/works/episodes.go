package works

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// episodeLength is the length in seconds below which videos such as "Ski 01.mp4" and "Ski 02.mp4" are clips.
const episodeLength = 10 * 60

// episode is a video read as an episode, before it is known whether it is one.
type episode struct {
	*video
	series       Name // as the file or the folder of its season or episode names it
	form         title.Form
	dated        bool // it is named by its day
	season       int
	number, last int
	special      bool
	needsList    bool // its number only counts if a neighbour has the same name with another number
	title        string
}

// placeEpisodes places the videos that are episodes, and returns the others.
func placeEpisodes(t *trace, videos []*video) (others []*video) {
	readRunningNumbers(videos)
	var found []*episode
	var unnumbered []*video
	for _, v := range videos {
		if e := readEpisode(v); e != nil {
			found = append(found, e)
			e.share(titleTie, e.series.Key)
		} else {
			unnumbered = append(unnumbered, v)
		}
	}
	countWithinYears(found)
	cutSeasons(found)
	findShows(found)
	type list struct {
		home *folder
		key  string
	}
	firstNumber, isList := map[list]int{}, map[list]bool{}
	for _, e := range found {
		l := list{e.folder.home, e.series.Key}
		if n, ok := firstNumber[l]; ok && n != e.number {
			isList[l] = true
		}
		firstNumber[l] = e.number
	}
	countThroughSeasons(found)
	countThroughDiscs(found)
	seriesIn := map[*folder]Name{}
	for _, e := range found {
		name := e.seriesOfFolders()
		switch {
		case !e.isEpisode(isList[list{e.folder.home, e.series.Key}]) || (name.Key == "" && e.form != title.SeasonAndEpisode):
			others = append(others, e.video)
		case name.Key == "":
			e.place.Role = teleplay.RoleOther // nothing names its series, but it is no home video
		default:
			e.set(name)
			seriesIn[e.folder], seriesIn[e.folder.home] = name, name
		}
	}
	t.noteLastEpisode(found)
	for _, v := range unnumbered {
		if !v.placeWithoutNumber(seriesIn) {
			others = append(others, v)
		}
	}
	placeBonuses(videos)
	return slices.DeleteFunc(others, func(v *video) bool { return v.place.Work.Kind != "" })
}

// readEpisode returns nil if neither the video nor its folder has the number or the day of an episode.
func readEpisode(v *video) *episode {
	l, season := v.label, v.folder.nearest(ofSeason)
	release := v.folder.nearest(ofEpisode)
	if release != nil && l.Form < release.Form {
		l = v.labelIn(release)
	} else if (v.isRecording() && l.Form != title.SeasonAndEpisode) || (season == nil && v.hasSize()) {
		return nil
	}
	m := seasonFirst.FindStringSubmatch(l.text)
	namesItsSeason := m != nil && season != nil && strconv.Itoa(season.season) == m[2]
	beginsWithSeason := m != nil && season == nil && m[1] == "" && v.folder.collection == shows
	if l.Form < title.EpisodeWord && l.Date == "" && (namesItsSeason || beginsWithSeason) {
		l.Readings = read(m[1] + "S" + m[2] + "E" + m[3])
	}
	isDoubtful := v.readDoubtfulWords(&l)
	t := l.Episode
	if l.MayNameSeries && season == nil && v.folder.home.general {
		t.Series, t.Title = t.Title, ""
	}
	e := &episode{video: v, series: l.seriesName(t), form: l.Form, season: t.Season, number: t.Episode, last: l.LastEpisode, title: t.Title}
	e.series.IDs = teleplay.ProviderIDs{} // an id in the name of an episode can be that of the episode
	e.needsList = isDoubtful && !v.folder.promisesEpisodes()
	e.special = l.Form == title.SeasonAndEpisode && t.Season == 0
	if day, err := time.Parse(time.DateOnly, l.Date); err == nil && l.Form < title.EpisodeWord {
		e.dated, e.season, e.number = true, day.Year(), int(day.Month())*100+day.Day()
		e.series, e.title = l.seriesName(title.Title{Series: l.Film.Title}), strings.TrimSpace(strings.TrimPrefix(l.Film.Rest, l.Date))
		if l.text[0] >= '0' && l.text[0] <= '9' && e.title == "" && (season != nil || !l.Release) { // as in "2011-04-17 - Pilot"
			e.series, e.title = Name{}, l.Film.Title
		}
	} else if l.Form == title.NoNumber && !e.readWholeSeason() && !e.readBareNumber(season) {
		return nil
	} else if l.Form == title.PlainNumber && strconv.Itoa(t.Episode) == v.folder.home.asShow.Key && bareNumber.MatchString(t.Title) {
		e.readBareNumber(season) // as in "24/Season 2/24 - 02"
	}
	if season != nil && e.form != title.SeasonAndEpisode && !e.dated {
		e.season, e.special = season.season, season.season == 0
	}
	for _, f := range []*folder{release, season} {
		if f == nil || f.series.Key == "" {
			continue
		}
		namesOwnSeries := e.series.Key != "" && e.form == title.SeasonAndEpisode
		if !namesOwnSeries || f.Release || strings.Contains(e.series.Key, f.series.Key) {
			year := cmp.Or(f.series.Year, e.series.Year)
			e.series, e.series.Year = f.series, year
		}
	}
	return e
}

var (
	bareNumber  = regexp.MustCompile(`(?i)^[ ._#(-]*(?:(?:p(?:ar)?t|chapter|kapitel)[ ._-]?)?(\d{1,4})\)?(?:$|([ ._-].*))`)
	seasonFirst = regexp.MustCompile(`^(|.*[ ._-])([1-9])[.-](\d\d(?:$|[ ._-].*))`) // as in "2.01 Pilot"
	lastNumber  = regexp.MustCompile(`^(.+) (\d{1,4})(?:-(\d{3}))?$`)
	// releaseNumber matches "S01E02". Other forms, such as "1x02", also occur in the names of home videos.
	releaseNumber = regexp.MustCompile(`(?i)s\d{1,4}[ ._-]?ep?\d`)
	sizeInName    = regexp.MustCompile(`(?:^|[ ._(-])\d[xX]\d(?:$|[ ._)-])`)
	// absoluteNumber matches what Sonarr puts before the title of an episode of an anime.
	absoluteNumber = regexp.MustCompile(`^\d{3,4} - `)
)

// hasSize reports whether the numbers in a name such as "Truck 4x4 trip.mp4" are a size, and no episode.
func (v *video) hasSize() bool {
	isInSeries := v.folder.collection == shows || v.folder.home.hasShowNFO
	isRip := v.Release || v.extension == ".mkv" || v.extension == ".avi"
	return !isInSeries && !isRip && sizeInName.MatchString(v.text) && !releaseNumber.MatchString(v.text)
}

func (v *video) lastsLikeEpisode() bool {
	return v.Duration >= episodeLength && v.Duration < filmLength
}

// readBareNumber reads a number that only means an episode because of the folder or the neighbours, as in
// "Season 1/7.mkv" and "Harbour/Harbour 102.mkv".
func (e *episode) readBareNumber(season *folder) bool {
	home := e.folder.home
	text, show := strings.Map(teleplay.PlainDigit, e.text), home.asShow
	if season != nil && season.series.Key != "" {
		show = season.series
		if e.key == season.key {
			return false // "Open Season 2 (2008)" is a film
		}
	}
	e.form, e.needsList = title.PlainNumber, season == nil && !home.hasShowNFO && (home.collection != shows || home.general)
	isRip := e.Release || (e.extension == ".mkv" && e.needsList)
	m := lastNumber.FindStringSubmatch(e.Film.Title)
	hasLongNumber := m != nil && len(m[2]) > 2 && (isRip || Key(m[1]) == show.Key)
	isRipOfEpisode := m != nil && isRip && e.needsList && e.lastsLikeEpisode()
	if e.Film.Year == 0 && (hasLongNumber || isRipOfEpisode) {
		e.number, _ = strconv.Atoi(m[2])
		if last, _ := strconv.Atoi(m[3]); last > e.number && last-e.number < title.MaxEpisodesInFile {
			e.last = last
		}
		e.series = e.seriesName(title.Title{Series: m[1]})
		return true
	}
	if e.needsList { // small numbers behind a title are those of sequels
		e.number, _ = strconv.Atoi(text)
		return e.number > 0 && e.number < 1000 && (e.extension == ".mkv" || e.Duration >= episodeLength || (!home.general && Key(home.parent.name) == "anime"))
	}
	for i, r := range text {
		if strings.ContainsRune(" ._-0123456789", r) && Key(text[:i]) == show.Key {
			text = text[i:]
			break
		}
	}
	m = bareNumber.FindStringSubmatch(text)
	if m == nil {
		return false
	}
	e.number, _ = strconv.Atoi(m[1])
	e.title = title.Read("S01E01" + m[2]).Episode.Title
	return e.number < 1900 && !e.YearInBrackets
}

// cutSeasons reads 102 as episode 2 of season 1, if that fits all numbers of a series in a folder. Without a
// folder for the season, a first episode such as 101 must show that the episodes are not counted through.
func cutSeasons(found []*episode) {
	const mostEpisodes = 40 // of a season
	type list struct {
		folder *folder
		key    string
	}
	counted, hasFirst := map[list]bool{}, map[list]bool{}
	found = slices.DeleteFunc(slices.Clone(found), func(e *episode) bool {
		return e.form == title.SeasonAndEpisode || (e.form == title.EpisodeWord && e.season == 0) || e.dated
	})
	for _, e := range found {
		l, season, number := list{e.folder, e.series.Key}, e.number/100, e.number%100
		fits := season > 0 && (season == e.season || (e.season == 0 && !e.Group && number > 0 && number <= mostEpisodes))
		counted[l], hasFirst[l] = counted[l] || !fits, hasFirst[l] || number == 1 || e.season > 0
	}
	for _, e := range found {
		if l := (list{e.folder, e.series.Key}); !counted[l] && hasFirst[l] {
			e.season, e.number, e.last = e.number/100, e.number%100, e.last%100
		}
	}
}

// countThroughDiscs removes numbers that begin again on each disc. These episodes play in the order of their paths.
func countThroughDiscs(found []*episode) {
	type onDisc struct {
		discs  *folder
		number int
	}
	first, repeats := map[onDisc]*folder{}, map[*folder]bool{}
	found = slices.DeleteFunc(slices.Clone(found), func(e *episode) bool {
		return e.form == title.SeasonAndEpisode || e.dated || e.folder.kind != ofDisc
	})
	for _, e := range found {
		n := onDisc{e.folder.parent, e.number}
		first[n] = cmp.Or(first[n], e.folder)
		repeats[n.discs] = repeats[n.discs] || first[n] != e.folder
	}
	for _, e := range found {
		if repeats[e.folder.parent] {
			e.number, e.last, e.title = firstUnnumbered, 0, cmp.Or(e.title, e.folder.name+" - "+e.stem)
		}
	}
}

// findShows finds the folders of one series each. Their names count more than those of their files.
func findShows(found []*episode) {
	type slot struct {
		home           *folder
		season, number int
	}
	first, firstKey := map[slot]*episode{}, map[*folder]string{}
	mixed, varied := map[*folder]bool{}, map[*folder]bool{}
	for _, e := range found {
		if key := e.series.Key; key != "" && !e.folder.home.general {
			home := e.folder.home
			s := slot{home, e.season, e.number}
			first[s], firstKey[home] = cmp.Or(first[s], e), cmp.Or(firstKey[home], key)
			mixed[home], varied[home] = mixed[home] || first[s].series.Key != key, varied[home] || firstKey[home] != key
			if first[s].series.Key != key && home.mayBeShow() {
				home.note("mixed series", 1, e.ID, e.entry, first[s].entry)
			}
			if home.YearInBrackets {
				home.note("series", 2, key, e.entry)
			}
		}
	}
	for _, e := range found {
		f := e.folder.home
		if f.mayBeShow() && !mixed[f] {
			e.share(episodeTie, strconv.Itoa(e.season)+" "+strconv.Itoa(e.number))
		}
		hasSeasonsOfOneSeries := f.hasSeasons && !mixed[f]
		namesSeriesWithYear := f.YearInBrackets && !varied[f] && e.form == title.SeasonAndEpisode
		if !f.general && (f.hasID() || f.hasShowNFO || hasSeasonsOfOneSeries || namesSeriesWithYear) {
			f.isShow = true
			f.noteAny("show", e.entry)
		}
		if f.collection == shows && !f.general && f.parent.general && !mixed[f] && e.series.Title == strings.ToLower(e.series.Title) {
			e.series.Key = "" // the folder says more than a short form such as "grp-hbr"
			e.share(titleTie, "")
		}
	}
}

// seriesOfFolders returns the name of the episode's series, after the folder of the series had its say.
func (e *episode) seriesOfFolders() Name {
	name, home := e.series, e.folder.home
	n := numberOfFolder(home.name)
	isYear := e.form == title.SeasonAndEpisode && e.season >= 100 && home.name == strconv.Itoa(e.season) // as in "Shop/2023/s2023e01"
	mayBeSeason := (n > 0 || isYear) && !home.hasSeasons && !home.isShow
	isSeason := mayBeSeason && !home.parent.general && (name.Key == "" || name.Key == home.parent.asShow.Key)
	if isSeason {
		home = home.parent
		if e.season == 0 && !e.special { // as in "Avatar/Book 2/01 - Cave"
			e.season = n
		}
	}
	if !home.general {
		show := home.asShow
		if home.isShow || name.Key == "" || (name.Key == show.Key && (name.Year == 0 || show.Year == 0 || name.Year == show.Year)) {
			show.Year, show.IDs, show.Release = cmp.Or(show.Year, name.Year), MergeIDs(show.IDs, name.IDs), show.Release || name.Release
			name = show
		}
	}
	name.Release = name.Release || e.Release || (e.form == title.SeasonAndEpisode && releaseNumber.MatchString(e.text+" "+e.folder.name))
	return name
}

// isEpisode decides for numbers that also occur in the names of films and home videos. inList says that a
// neighbour has the same name with another number.
func (e *episode) isEpisode(inList bool) bool {
	home := e.folder.home
	switch {
	case e.form == title.SeasonAndEpisode || home.hasShowNFO:
		return true
	case !home.mayHaveWorks() || (e.needsList && !inList):
		return false
	case e.isCounted:
		return true
	case e.folder.nearest(ofSeason) != nil:
		return e.season > 0 || e.series.Key != "" || home.hasSeasons || home.collection == shows
	case e.dated:
		isInListOfRips := inList && e.extension == ".mkv" && e.series.Key != ""
		return e.Release || e.Group || home.collection == shows || home.hasSeasons || isInListOfRips
	case home.collection == shows || home.hasSeasons:
		return true
	case e.YearIsLast && !(inList && e.form == title.PlainNumber), e.key == home.key && !inList, home.hasFilmNFO && home.collection == films:
		return false // as in "Star Wars Episode 4 (1977)"
	case e.series.Key != "" && (e.Group || (e.ReadsAs != "" && e.form == title.EpisodeWord)):
		return true
	case home.collection == films: // "Rocky - 1" and "Rocky - 2" are films, unless they are too short
		return inList && ((e.form == title.EpisodeWord && (e.series.Key == "" || e.title == "")) || e.lastsLikeEpisode())
	case e.form == title.EpisodeWord:
		return true
	case e.seemsHomeMade():
		return false
	case e.Release || e.extension == ".mkv" || e.isNumberedLikeRelease():
		return e.series.Key != "" || inList
	}
	if e.title != "" || (e.series.Year == 0 && strings.Contains(e.text, "- ")) {
		return inList
	}
	return inList && e.series.Year == 0 && !e.isShort() // "Holiday 2023 01" is a home video
}

func (e *episode) set(series Name) {
	p := e.place
	*p = Place{
		File:        e.ID,
		Work:        series,
		Role:        teleplay.RoleEpisode,
		Season:      e.season,
		Episode:     e.number,
		LastEpisode: e.last,
		Label:       absoluteNumber.ReplaceAllString(e.title, ""),
	}
	p.Order = EpisodeOrder(e.season, e.number, e.special)
	if e.Episode.Between {
		p.Order += episodeStep / 2
	}
	if e.special {
		p.Role = teleplay.RoleSpecial
	}
}

// placeWithoutNumber places a video that has no number, but is in the folder of a season or of a series.
// seriesIn has the series of the numbered episodes in each folder, and in each home of such a folder.
func (v *video) placeWithoutNumber(seriesIn map[*folder]Name) bool {
	home, season := v.folder.home, v.folder.nearest(ofSeason)
	series, hasEpisodes := seriesIn[home]
	isInOrdinarySeason := season != nil && season.season > 0 && season.season < 100
	switch {
	case v.isRecording() || !home.mayHaveWorks():
		return false
	case (season == nil || (season.key == v.key && v.YearInBrackets)) && v.namesWork() && v.Film.Year > 0:
		return false // a film can lie in the folder of its series
	case season != nil && season.series.Key != "" && !home.isShow:
		series = seriesIn[v.folder]
	case home.general, season != nil && season.mayBeSet() && !hasEpisodes && !home.hasShowNFO && home.collection != shows:
		return false
	case hasEpisodes && series.Key == home.asShow.Key && !v.seemsHomeMade():
	case home.hasShowNFO || (home.collection == shows && !hasEpisodes) || (isInOrdinarySeason && !v.seemsHomeMade()):
		series = home.asShow
	default:
		return false
	}
	e := episode{video: v, number: firstUnnumbered, title: cmp.Or(v.Film.Title, v.stem), special: strings.HasSuffix(v.key, "special")}
	switch {
	case series.Key == "":
		return false
	case season != nil && (season.season == 0 || !hasEpisodes || !extraWords.MatchString(v.stem)):
		e.season, e.special = season.season, season.season == 0
	case hasEpisodes && !e.special:
		*v.place = Place{File: v.ID, Work: series, Role: teleplay.RoleExtra, Label: v.stem}
		return true
	}
	e.set(series)
	return true
}
