package workstore

import (
	"cmp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/progress"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// itemTypes has the types of a work, of its steps, and of all items that works of its kind form.
var itemTypes = map[teleplay.WorkKind]struct{ work, step, all items.Type }{
	teleplay.WorkFilm:   {items.Film, 0, items.Film},
	teleplay.WorkSeries: {items.Series, items.Episode, items.Series | items.Season | items.Episode},
	teleplay.WorkAlbum:  {items.Album, items.Song, items.Album | items.Artist | items.Song},
}

// workItems has the entries of a work. The fields after entry are set when a list needs the work's files.
type workItems struct {
	of             *indexedWork // nil = the index has dropped these entries
	next           *workItems   // those that followed in the last list; see itemsAfter
	entry          items.Entry
	steps, seasons []items.Entry
	duration       float64 // for a user who has not played it
	endings        [][]int // the work is watched if all steps of one of these lists are
}

// addLibrary offers the works by kind and title, each with its seasons and steps as they play.
func (r *itemReader) addLibrary() (err error) {
	var matches func(*indexedWork) bool
	if r.source.Search == "" || r.query.Types.Has(items.Film|items.Series|items.Album|items.Artist) {
		if matches, err = r.workMatcher(); err != nil {
			return err
		}
	}
	for _, kind := range []teleplay.WorkKind{teleplay.WorkFilm, teleplay.WorkSeries, teleplay.WorkAlbum} {
		if cmp.Or(r.source.Kind, kind) == kind {
			if err := r.addKind(kind, matches); err != nil {
				return err
			}
		}
	}
	if err := r.addGenres(); err != nil {
		return err
	}
	add := r.page.NextRun(items.ByPlace)
	for _, e := range r.source.Others {
		add(e)
	}
	if err := r.addPeople(); err != nil {
		return err
	}
	if r.source.Kind != "" || !r.query.Types.Has(items.Video|items.Photo) {
		return nil
	}
	return r.addFilesBelow(r.view.Person, 0, true)
}

// workMatcher does what searchMatcher does. If the list also has the found files, one search serves both.
func (r *itemReader) workMatcher() (func(*indexedWork) bool, error) {
	if r.source.Search == "" || r.source.Kind != "" || !r.query.Types.Has(items.Episode|items.Song|items.Video|items.Photo) {
		return r.searchMatcher(r.source.Search, false)
	}
	contents, err := r.search(false, true)
	if err != nil {
		return nil, err
	}
	return r.contentMatcher(r.source.Search, false, contents)
}

func (r *itemReader) addKind(kind teleplay.WorkKind, matches func(*indexedWork) bool) error {
	wanted, searched := r.query.Types&itemTypes[kind].all, items.Type(0)
	if r.source.Search != "" { // a search finds episodes and songs by their own words, and no seasons
		searched = wanted & itemTypes[kind].step
		wanted &^= searched | items.Season
	}
	if wanted != 0 {
		all, err := r.matchingWorks(kind, matches)
		if err != nil {
			return err
		}
		if err := r.addWorks(all, kind, wanted); err != nil {
			return err
		}
		artists := namedItems{}
		for _, w := range all {
			if wanted.Has(items.Artist) {
				artists.add(items.Artist, w.entry.Work.Artist, w.entry.Work.ID)
			}
		}
		r.addNamed(artists)
	}
	if searched == 0 {
		return nil
	}
	return r.addFoundSteps(searched)
}

// matchingWorks returns the works of a kind that can have an entry in the list, by title.
func (r *itemReader) matchingWorks(kind teleplay.WorkKind, matches func(*indexedWork) bool) (all []*workItems, err error) {
	sorted, err := r.sortedAfter(kind, workCursor{Sort: "title"}, matches)
	if err != nil {
		return nil, err
	}
	onlyMarked, known := r.wantsOnlyMarked(), &workItems{}
	for w := range sorted {
		if onlyMarked && !r.isMarked(w.id) {
			continue
		}
		known = r.itemsAfter(known, w)
		if len(r.query.WorkConditions) == 0 || r.page.Takes(known.entry.Work) {
			all = append(all, known)
		}
	}
	return all, nil
}

// itemsAfter is itemsOf for the next work of a list. The order seldom changes, and a link is several times faster than the map.
func (r *itemReader) itemsAfter(previous *workItems, w *indexedWork) *workItems {
	if previous.next == nil || previous.next.of != w {
		previous.next = r.itemsOf(w)
	}
	return previous.next
}

// itemsOf returns the entries of a work that the user sees.
func (r *itemReader) itemsOf(w *indexedWork) *workItems {
	known := r.index.works[w.id]
	if known != nil && known.of == w {
		return known
	}
	r.index.dropEntries(w.id)
	work := &items.Work{
		ID: w.id, Title: items.TitleOf(w.title), Artist: items.NameOf(w.artist), Year: w.year, Genres: w.genres,
		Kind: w.kind, Rating: w.ageRating, AudienceRating: w.rating,
	}
	if w.minAge != nil {
		work.MinAge, work.HasMinAge = *w.minAge, true
	}
	known = &workItems{of: w, entry: items.Entry{Type: itemTypes[w.kind].work, Work: work, Name: work.Title, Added: w.added.UnixMilli()}}
	if w.title == "" {
		known.entry.Name = items.NameOf(items.WorkName(w.title))
	}
	r.index.works[w.id] = known
	return known
}

// readSeenWorks prepares withWork, if the source has entries that lack the details of their works.
func (r *itemReader) readSeenWorks() error {
	if from := r.source; !r.query.NeedsWorks() || (from.Folder == nil && from.Search == "" && from.Only == nil && from.Files == nil) {
		return nil
	}
	r.seenWorks = map[int32]*indexedWork{}
	for _, owner := range r.view.Owners() {
		for kind := range itemTypes {
			all, err := r.seenInOrder(owner, kind, "title")
			if err != nil {
				return err
			}
			for _, w := range all {
				r.seenWorks[w.id] = w
			}
		}
	}
	return nil
}

// withWork returns a copy of an entry with the details of its work, or the entry itself if the query does not need them.
func (r *itemReader) withWork(e *items.Entry) *items.Entry {
	if r.seenWorks == nil || e.Work == nil || r.seenWorks[e.Work.ID] == nil {
		return e
	}
	whole := *e
	whole.Work = r.itemsOf(r.seenWorks[e.Work.ID]).entry.Work
	return &whole
}

func (r *itemReader) isMarked(work int32) bool {
	_, marked := r.markedWorks[work]
	return marked
}

func (r *itemReader) addWorks(all []*workItems, kind teleplay.WorkKind, wanted items.Type) error {
	wantsWork, wantsSteps := wanted.Has(itemTypes[kind].work), wanted.Has(itemTypes[kind].step)
	byDuration := wantsWork && r.query.SortsBy(items.ByDuration)
	isMarked := func(w *workItems) bool { return len(r.markedWorks) > 0 && r.isMarked(w.entry.Work.ID) }
	var unread []int32
	var played []works.Work
	for _, w := range all {
		if (byDuration || wantsSteps || wanted.Has(items.Season) || isMarked(w)) && w.steps == nil {
			unread = append(unread, w.entry.Work.ID)
		}
		if byDuration && isMarked(w) && kind != teleplay.WorkAlbum {
			played = append(played, works.Work{ID: w.entry.Work.ID, Kind: kind})
		}
	}
	if err := r.readSteps(kind, unread); err != nil {
		return err
	}
	summaries, err := r.summariesByID(played) // their duration is that of the version or episode which plays next
	for _, w := range all {
		if isMarked(w) && w.steps != nil {
			w = r.workWithMarks(w)
		}
		if byDuration {
			e := w.entry
			e.Duration = w.duration
			if summary, found := summaries[e.Work.ID]; found {
				e.Duration = summary.Duration
			}
			r.page.Add(&e)
		} else if wantsWork {
			r.page.Add(&w.entry)
		}
		for i := 0; wanted.Has(items.Season) && i < len(w.seasons); i++ {
			r.page.Add(&w.seasons[i])
		}
		if wantsSteps {
			r.page.AddSteps(w.steps)
		}
	}
	return err
}

// readSteps completes some works of the index.
func (r *itemReader) readSteps(kind teleplay.WorkKind, ids []int32) error {
	for some := range slices.Chunk(ids, outlinesPerRead) {
		files, err := r.filesOf(some...)
		if err != nil {
			return err
		}
		details, err := r.stepDetails(some)
		if err != nil {
			return err
		}
		for _, id := range some {
			if len(files[id]) > 0 {
				r.index.works[id].setSteps(kind, files[id], details)
			}
		}
		r.t.ResetTimeout()
	}
	return nil
}

func (w *workItems) setSteps(kind teleplay.WorkKind, files []store.Playable, details map[int32]stepDetail) {
	for i := range files {
		files[i].State, files[i].Start = progress.State{}, 0
	}
	summary, all := works.Work{Kind: kind}, allSteps(files)
	summarizeFiles(&summary, files, progress.Play{})
	w.duration, w.steps = summary.Duration, make([]items.Entry, len(all))
	var needed []int
	for i, s := range all {
		f := s[0]
		w.steps[i] = items.Entry{
			Type: itemTypes[kind].step, ID: f.ID, Work: w.entry.Work, Name: itemTypes[kind].step.Name(details[f.ID].title),
			Files: store.PlayableIDs(s.withoutClips()),
			Added: f.Added.UnixMilli(), Season: int32(f.Part), Number: int32(f.Episode), Duration: f.Duration, Book: f.Book,
		}
		if kind == teleplay.WorkSeries {
			w.steps[i].Season = int32(items.SeasonOf(f.Role, f.Season))
		}
		switch {
		case f.Role == teleplay.RoleVersion:
			w.endings = append(w.endings, []int{i})
		case files[0].Book:
			needed = []int{i}
		case f.Role != teleplay.RoleSpecial || f.AirsBefore != 0 || all[0][0].Role == f.Role: // see stepsFor
			needed = append(needed, i)
		}
	}
	if needed != nil {
		w.endings = append(w.endings, needed)
	}
	w.seasons = seasonsOf(w.steps)
}

// seasonsOf returns the seasons of the episodes among some steps. A season is a favourite if its first episode is.
func seasonsOf(steps []items.Entry) (all []items.Entry) {
	for _, s := range steps {
		if s.Type != items.Episode {
			continue
		}
		at := slices.IndexFunc(all, func(season items.Entry) bool { return season.Number == s.Season })
		if at < 0 {
			name := items.NameOf(items.SeasonName(uint16(s.Season)))
			at = len(all)
			all = append(all, items.Entry{Type: items.Season, Work: s.Work, Name: name, Number: s.Season, Favorite: s.Favorite, Watched: true})
		}
		season := &all[at]
		season.Watched, season.Added, season.Played = season.Watched && s.Watched, max(season.Added, s.Added), max(season.Played, s.Played)
	}
	return all
}

// workWithMarks returns a copy of a work with the user's marks. A film also gets its files.
func (r *itemReader) workWithMarks(plain *workItems) *workItems {
	w := &workItems{entry: plain.entry, duration: plain.duration, steps: make([]items.Entry, len(plain.steps))}
	e := &w.entry
	e.Favorite = r.markedWorks[e.Work.ID]
	for i := range w.steps {
		s := r.withMarks(&plain.steps[i])
		w.steps[i], e.Played = *s, max(e.Played, s.Played)
		e.Favorite = e.Favorite || (s.Favorite && e.Type == items.Film)
		if e.Type == items.Film {
			e.ID, e.Files = w.steps[0].ID, append(e.Files, s.Files...)
		}
	}
	for _, ending := range plain.endings {
		e.Watched = e.Watched || !slices.ContainsFunc(ending, func(i int) bool { return !w.steps[i].Watched })
	}
	if r.query.Types.Has(items.Season) {
		w.seasons = seasonsOf(w.steps)
	}
	return w
}

// namedItems has artists or genres, each by its name in lower case and by its other spellings.
type namedItems map[string]*items.Entry

func (all namedItems) add(t items.Type, name items.Name, album int32) {
	e := all[name.Text]
	if e == nil {
		lower := strings.ToLower(name.Text)
		e = cmp.Or(all[lower], &items.Entry{Type: t, ID: album, Name: name, Place: lower})
		all[name.Text], all[lower] = e, e
	}
	e.Albums++
}

// addGenres offers the genres of the matching works. A search is for the names of the genres, not for those of their works.
func (r *itemReader) addGenres() error {
	if !r.query.Types.Has(items.Genre) {
		return nil
	}
	r.sieve = workSieve{}
	all, err := r.matchingWorks(r.source.Kind, func(w *indexedWork) bool { return len(w.genres) > 0 })
	genres := namedItems{}
	for _, w := range all {
		for _, name := range w.entry.Work.Genres {
			if genres[name] == nil {
				genres.add(items.Genre, items.NameOf(name), 0)
			}
		}
	}
	r.addNamed(genres)
	return err
}

// addNamed offers the artists or genres whose names contain the search text.
func (r *itemReader) addNamed(all namedItems) {
	add, search := r.page.NextRun(items.ByPlace), works.Key(r.source.Search)
	for name, e := range all {
		if name == e.Place && name != "" && (search == "" || strings.Contains(works.Key(name), search)) {
			add(e)
		}
	}
}
