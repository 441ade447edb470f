package works

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// runningNumber is a number that may count episodes in a name that otherwise is that of a film, as in
// "01. Harbour (2023) WEB-DL". Only the neighbours can show that.
type runningNumber struct {
	*video
	list        runningList
	first, last int
	padded      bool   // it has a leading zero
	bracketed   bool   // browsers number copies in this way
	frame       string // the name without the number and without the title of the episode
	episode     title.Title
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
		isSeries[f.runningList] = isSeries[f.runningList] || countEpisodes(numbers)
	}
	for _, n := range all {
		if !isSeries[n.list] || n.isCounted {
			continue
		}
		n.isCounted = true
		if n.Episode.Episode != n.first || Key(n.Episode.Series) != n.list.key {
			n.Form, n.Episode, n.LastEpisode, n.YearIsLast = title.PlainNumber, n.episode, n.last, false
		}
	}
}

// countEpisodes reports whether the numbers of otherwise equal names are those of episodes.
func countEpisodes(numbers []runningNumber) bool {
	has := map[int]bool{}
	var padded, bracketed, adjacent, short, long bool
	for _, n := range numbers {
		has[n.first] = true
		padded, bracketed, adjacent = padded || n.padded, bracketed || n.bracketed, adjacent || has[n.first-1] || has[n.first+1]
		short, long = short || n.lastsLikeEpisode(), long || n.Duration >= filmLength
	}
	switch l := numbers[0].list; {
	case padded:
		return len(has) > 1 || l.folder.promisesEpisodes() && l.key == l.folder.home.asShow.Key
	case !adjacent: // "13 Days (2000)" and "28 Days (2000)" are two films
		return false
	case l.position == beforeTitle:
		return true
	case bracketed:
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
	if v.Form > title.PlainNumber || v.Form == title.PlainNumber && v.Group || v.part > 0 || v.Date != "" || v.Film.Year == 0 && !v.Release {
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
	return v.folder.mayHaveWorks() && !v.isRecording() && (v.Release || !v.seemsHomeMade() &&
		(v.namesWork() || v.folder.home.Release || v.folder.promisesEpisodes() || v.extension == ".avi" || slices.Contains(filmExtensions, v.extension)))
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
	n = runningNumber{video: v, padded: first[0] == '0', bracketed: strings.HasSuffix(before, "("), frame: Key(rest)}
	n.first, _ = strconv.Atoi(first)
	n.last, _ = strconv.Atoi(last)
	n.episode = title.Title{Series: r.Film.Title, Year: r.Film.Year, Episode: n.first}
	if t, ok := title.SeasonOfFolder(rest); ok && t.Series != "" {
		n.episode.Series, n.episode.Season = t.Series, t.Season
	} else if r.Film.Rest != "" && !namesVersion(r.Film.Rest) {
		n.episode.Title, n.frame = r.Film.Rest, strings.Replace(n.frame, Key(r.Film.Rest), "", 1)
	}
	n.list = runningList{folder: v.folder, key: Key(n.episode.Series), year: r.Film.Year}
	switch {
	case n.first == 0 || last != "" && n.last <= n.first || r.Film.Year != v.Film.Year || (label{Readings: r}).isGeneric():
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
	return n, Key(head) == Key(r.Film.Title) && (!home.general && home.asShow.Key == n.list.key || home.collection == shows || v.Release && len(first) == 2)
}

// promisesEpisodes reports whether the folder is that of a series or a season, whatever its videos are called.
func (f *folder) promisesEpisodes() bool {
	season := f.nearest(ofSeason)
	return f.collection == shows || f.home.hasShowNFO || season != nil && (season.series.Key == "" || !season.YearInBrackets)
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
		e.isCounted = isSeries[runningList{folder: e.folder, key: e.series.Key}] || e.Total > maxParts && e.Duration < filmLength
	}
}

// readDoubtfulWords reads "Del 2" and "Episode Two" as an episode if the folder or the length of the video speaks for one.
// It reports whether it has changed the label.
func (v *video) readDoubtfulWords(l *label) bool {
	if l.Form > title.PlainNumber || v.isCounted || !title.MayHaveSeasonOrEpisode(l.text) {
		return false
	}
	r := title.ReadInSeries(l.text)
	if r.Form < title.EpisodeWord || l.Form == title.PlainNumber && l.Episode.Episode != r.Episode.Episode || l.Date != "" {
		return false
	}
	key := Key(r.Episode.Series)
	isOwn := key == "" || key == v.folder.home.asShow.Key
	if l.Form == title.PlainNumber && !isOwn && !strings.HasPrefix(Key(l.Episode.Series), key) {
		return false // the word is in the title of the episode, as in "02 - Storm del 2"
	}
	mayBeSeries := v.folder.collection != films && l.Film.Year == 0 && !v.seemsHomeMade()
	if !v.folder.promisesEpisodes() && !(mayBeSeries && (v.lastsLikeEpisode() || isOwn && v.Duration < filmLength && v.extension == ".mkv")) {
		return false
	}
	l.Readings = r
	return true
}
