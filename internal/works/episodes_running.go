package works

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// runningNumber is a number that may count episodes in a name that otherwise is that of a film, as in
// "01. Harbour (2023) WEB-DL". Only the neighbours can show that.
type runningNumber struct {
	*video
	list         runningList
	first, last  int
	padded       bool // it has a leading zero
	needsPadding bool // without leading zeros, such numbers count sequels or copies
	hasEdition   bool
	frame        string // the name without the number and without the title of the episode
	episode      title.Title
}

// runningList identifies the videos of one folder that have the same title and year, and their number at the same position.
type runningList struct {
	folder   *folder
	key      string
	year     int
	position numberPosition
}

type numberPosition uint8

const (
	beforeTitle numberPosition = iota
	beforeYear                 // sequels have their number here
	afterYear
)

var (
	digitRun = regexp.MustCompile(`\d+(?:-\d{2,3}\b)?`)
	// otherCount matches the text before a number that counts no episodes, as in "Vol. 2", "H.264" and "DD5.1".
	otherCount = regexp.MustCompile(`(?i)(?:(?:^|[ ._(\[-])(?:vol|volume|part|pt|teil|chapter|movie|film|version|cut|copy|[vhx])[ ._-]*|(?:^|\D)\d[.,-])$`)
	decimals   = regexp.MustCompile(`^[.,]\d(?:\D|$)`)
)

// readRunningNumbers gives the videos that differ only in a running number the labels of episodes. Other releases of
// the same title and year join them.
func readRunningNumbers(videos []*video) {
	type frame struct {
		runningList
		text string
	}
	var all []runningNumber
	frames := map[frame][]runningNumber{}
	for _, v := range videos {
		for _, n := range v.runningNumbers() {
			v.share(titleTie, n.list.key)
			f := frame{n.list, n.frame}
			all, frames[f] = append(all, n), append(frames[f], n)
		}
	}
	isSeries := map[runningList]bool{}
	for f, numbers := range frames {
		isSeries[f.runningList] = isSeries[f.runningList] || countEpisodes(numbers) || slices.ContainsFunc(numbers, runningNumber.staysEpisode)
	}
	findMixedLists(all, isSeries)
	lowest, highest := map[runningList]int{}, map[runningList]int{}
	for _, n := range all {
		lowest[n.list], highest[n.list] = min(cmp.Or(lowest[n.list], n.first), n.first), max(highest[n.list], n.first)
	}
	for _, n := range all {
		earlier := n.list
		earlier.year--
		if isSeries[earlier] && lowest[n.list] > highest[earlier] { // the season continues after New Year
			n.list, n.episode.Year = earlier, earlier.year
		}
		if !isSeries[n.list] || n.isCounted {
			continue
		}
		n.isCounted = true
		if n.Episode.Episode != n.first || Key(n.Episode.Series) != n.list.key {
			n.Form, n.Episode, n.LastEpisode, n.YearIsLast = title.PlainNumber, n.episode, n.last, false
		}
	}
}

// staysEpisode reports whether the video is already a later episode of the series that its name says.
func (n runningNumber) staysEpisode() bool {
	return n.first > 1 && n.ChosenWork == 0 && n.InSeries == n.list.key+" "+strconv.Itoa(n.list.year)
}

// findMixedLists adds the series whose episodes all come from different releases. Two such videos can also be numbered
// versions of a film, so their length decides.
func findMixedLists(all []runningNumber, isSeries map[runningList]bool) {
	numbers, short := map[runningList]map[int]bool{}, map[runningList]bool{}
	for _, n := range all {
		l := n.list
		if l.position != beforeTitle || !n.padded || n.hasEdition || n.Duration >= filmLength || l.folder.collection == films {
			continue
		}
		if numbers[l] == nil {
			numbers[l] = map[int]bool{}
		}
		numbers[l][n.first], short[l] = true, short[l] || n.lastsLikeEpisode()
		isSeries[l] = isSeries[l] || len(numbers[l]) > 2 || (len(numbers[l]) == 2 && short[l])
	}
}

// countEpisodes reports whether the numbers of otherwise equal names are those of episodes.
func countEpisodes(numbers []runningNumber) bool {
	has := map[int]bool{}
	var padded, needsPadding, adjacent, short, long bool
	for _, n := range numbers {
		has[n.first] = true
		padded, needsPadding, adjacent = padded || n.padded, needsPadding || n.needsPadding, adjacent || has[n.first-1] || has[n.first+1]
		short, long = short || n.lastsLikeEpisode(), long || n.Duration >= filmLength
	}
	switch l := numbers[0].list; {
	case padded:
		return len(has) > 1 || (l.folder.promisesEpisodes() && l.key == l.folder.home.asShow.Key)
	case !adjacent: // "13 Days (2000)" and "28 Days (2000)" are two films
		return false
	case l.position == beforeTitle:
		return true
	case needsPadding:
		return false
	case l.folder.promisesEpisodes():
		return true
	case l.folder.collection == films:
		return short && len(has) > maxParts
	case l.position == afterYear:
		return has[1] || short // the numbers of copies begin with 2
	}
	return !long && (short || len(has) > 2)
}

// runningNumbers returns the numbers in the video's name that can be running numbers.
func (v *video) runningNumbers() (found []runningNumber) {
	hasOtherNumber := v.Form > title.PlainNumber || (v.Form == title.PlainNumber && v.Group) || v.part > 0 || v.Date != ""
	if hasOtherNumber || (v.Film.Year == 0 && !v.Release) {
		return nil
	}
	text := strings.Map(teleplay.PlainDigit, v.text)
	for _, at := range digitRun.FindAllStringIndex(text, -1) {
		if n, ok := v.readRunningNumber(text[:at[0]], text[at[0]:at[1]], text[at[1]:]); ok && v.seemsPublished() {
			found = append(found, n)
		}
	}
	return found
}

// seemsPublished tells "01 Harbour 2023.mkv" from "01 Holiday 2023.mp4".
func (v *video) seemsPublished() bool {
	home := v.folder.home
	return v.folder.mayHaveWorks() && (v.isFilm(home.Release, false) || (v.folder.promisesEpisodes() && !v.isRecording() && !v.seemsHomeMade()))
}

// readRunningNumber reads the digits between two parts of the video's name.
func (v *video) readRunningNumber(before, digits, after string) (n runningNumber, ok bool) {
	first, last, _ := strings.Cut(digits, "-")
	head, tail := strings.TrimRight(before, " ._-–#№(["), strings.TrimLeft(after, " ._-–)]")
	standsAlone := (head != before || head == "") && (tail != after || tail == "" || tail[0] == '(')
	if len(first) > 3 || !standsAlone || otherCount.MatchString(before) || decimals.MatchString(after) {
		return n, false
	}
	rest := tail
	if head != "" {
		rest = head + strings.TrimLeft(after, ")]")
	}
	r := read(rest)
	n = runningNumber{video: v, padded: first[0] == '0', needsPadding: strings.HasSuffix(before, "("), frame: Key(rest)}
	n.first, _ = strconv.Atoi(first)
	n.last, _ = strconv.Atoi(last)
	n.episode = title.Title{Series: r.Film.Title, Year: r.Film.Year, Episode: n.first}
	if t, ok := title.SeasonOfFolder(rest); ok && t.Series != "" {
		n.episode.Series, n.episode.Season = t.Series, t.Season
	} else if r.Film.Rest != "" && !namesVersion(r.Film.Rest) {
		n.episode.Title, n.frame = r.Film.Rest, strings.Replace(n.frame, Key(r.Film.Rest), "", 1)
	}
	n.hasEdition = v.edition != "" || (n.episode.Title == "" && r.Film.Rest != "" && !read("x "+r.Film.Rest).Release)
	n.list = runningList{folder: v.folder, key: Key(n.episode.Series), year: r.Film.Year}
	switch {
	case n.first == 0 || (last != "" && n.last <= n.first) || r.Film.Year != v.Film.Year || (label{Readings: r}).isGeneric():
		return n, false
	case head == "":
		return n, true
	case r.Film.Year == 0:
		return n, false
	case strings.Contains(head, strconv.Itoa(r.Film.Year)):
		n.list.position = afterYear
		return n, true
	}
	n.list.position = beforeYear
	home := v.folder.home
	fitsFolder := (!home.general && home.asShow.Key == n.list.key) || home.collection == shows
	n.needsPadding = n.needsPadding || !fitsFolder
	isSet := (home.collection == films && !v.Release) || genericWord.MatchString(n.list.key) // as in "Film 01 (2001)"
	return n, Key(head) == Key(r.Film.Title) && (fitsFolder || (len(first) == 2 && !isSet))
}

// promisesEpisodes reports whether the folder is that of a series or a season, whatever its videos are called.
func (f *folder) promisesEpisodes() bool {
	season := f.nearest(ofSeason)
	return f.collection == shows || f.home.hasShowNFO || (season != nil && (season.series.Key == "" || !season.YearInBrackets))
}

// countWithinYears finds the series among names such as "Harbour Episode 1 (2018)": two of its episodes have the same
// year. "Star Wars Episode 4 (1977)" and its sequels do not.
func countWithinYears(found []*episode) {
	first, isSeries := map[runningList]int{}, map[runningList]bool{}
	found = slices.DeleteFunc(slices.Clone(found), func(e *episode) bool { return e.form != title.EpisodeWord || !e.YearIsLast })
	for _, e := range found {
		if e.title != "" && (e.Duration >= filmLength || e.folder.collection == films) {
			continue
		}
		l := runningList{folder: e.folder, key: e.series.Key, year: e.Episode.Year}
		first[l] = cmp.Or(first[l], e.number)
		if first[l] != e.number {
			isSeries[runningList{folder: l.folder, key: l.key}] = true
		}
	}
	for _, e := range found {
		e.isCounted = isSeries[runningList{folder: e.folder, key: e.series.Key}] || (e.Total > maxParts && e.Duration < filmLength)
	}
}
