package workstore

import (
	"cmp"
	"context"
	"path"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/browse"
	"github.com/teleplay/teleplay/catalog/internal/fulltext"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// workText has titles by which a work is found.
type workText struct {
	work   int32
	titles []string
}

// selectWorkTitles is an SQL expression: the titles and the artist of the work w, whose details are d.
const selectWorkTitles = `w.title, w.name, coalesce(d.original_title, ''), w.artist`

// readWithIndex is read for functions that search.
func (l Lists) readWithIndex(ctx context.Context, what string, user int32, f func(workReader) error) error {
	l.DB.CatchUp(ctx)
	return browse.ReadWithIndex(ctx, l.DB, what, user, store.WithView(user, func(t *store.Tx, v *store.View) error {
		return f(workReader{t: t, view: v})
	}))
}

// needsForgiving reports whether a search must be repeated with one wrong letter in each word. It must not if the user
// sees a matching work that only a filter has left out.
func (r workReader) needsForgiving(search string) (bool, error) {
	if !fulltext.MayHaveTypo(search) {
		return false, nil
	}
	exact, err := r.page(works.Query{Search: search, Limit: 1}, workCursor{Sort: "title"})
	return err == nil && len(exact.Works) == 0, err
}

// workSieve rules out most works that a search cannot find, without reading them.
type workSieve struct {
	words     fulltext.Sieve
	byContent map[int32]bool // the works that the search finds by a song or an episode
}

// sketchedWork has what a workSieve needs. These lie side by side, because following a pointer for each work is many times slower.
type sketchedWork struct {
	sketch fulltext.Sketch
	id     int32
}

// sift returns the works that may match, in the same order. The zero value keeps all.
func (s workSieve) sift(list *sortedWorks) (left []*indexedWork) {
	if s.words == nil {
		return list.works
	}
	list.sketchOnce.Do(func() {
		list.sketched = make([]sketchedWork, len(list.works))
		for i, w := range list.works {
			list.sketched[i] = sketchedWork{w.sketch, w.id}
		}
	})
	for i := range list.sketched {
		if w := &list.sketched[i]; s.words.Passes(&w.sketch) || (len(s.byContent) > 0 && s.byContent[w.id]) {
			left = append(left, list.works[i])
		}
	}
	return left
}

// searchMatcher returns a function that reports whether a work has all words of a search in its titles and artist, or
// in these and the title or artist of one song or episode that the user sees. The last word may be its year. Unless the search is "",
// the transaction must be one of ReadWithIndex. It also sets r.sieve.
func (r *workReader) searchMatcher(search string, forgiving bool) (func(*indexedWork) bool, error) {
	if search == "" {
		return func(*indexedWork) bool { return true }, nil
	}
	_, files, err := browse.SearchAll(r.t, r.view, search, forgiving, true)
	if err != nil {
		return nil, err
	}
	return r.contentMatcher(search, forgiving, files)
}

// contentMatcher is searchMatcher for a caller that has the contents from SearchAll.
func (r *workReader) contentMatcher(search string, forgiving bool, files []int32) (func(*indexedWork) bool, error) {
	contents, err := r.contentTitles(files)
	matches, byContent := fulltext.Matcher(search, forgiving), map[int32]bool{}
	for _, w := range contents {
		byContent[w.work] = byContent[w.work] || matches(fulltext.Texts(w.titles...))
	}
	title, year := works.CutYear(search)
	hasTitle := fulltext.Matcher(title, forgiving)
	r.sieve = workSieve{fulltext.SieveOf(title, forgiving), byContent}
	return func(w *indexedWork) bool {
		return matches(w.text) || byContent[w.id] || (year != 0 && w.year == year && hasTitle(w.text))
	}, err
}

// FoundAsWhole returns the works whose cards stand for their files in a search: the films that it finds, and the series and albums
// that it finds by their own titles. A search for a mark gets only the films, because episodes and songs have their own marks.
func (l Lists) FoundAsWhole(ctx context.Context, user int32, q teleplay.FileQuery) (found map[int32]bool, err error) {
	onlyFilms := (q.Favorite != nil && *q.Favorite) || (q.Watched != nil && *q.Watched)
	err = l.readWithIndex(ctx, "find works", user, func(r workReader) error {
		if found, err = r.foundAsWhole(q.Search, false, onlyFilms); err != nil || len(found) > 0 {
			return err
		}
		forgiving, err := r.needsForgiving(q.Search)
		if forgiving {
			found, err = r.foundAsWhole(q.Search, true, onlyFilms)
		}
		return err
	})
	return found, err
}

func (r workReader) foundAsWhole(search string, forgiving, onlyFilms bool) (map[int32]bool, error) {
	hasTitle, _ := r.contentMatcher(search, forgiving, nil) // without files, it cannot fail
	hasName := nameMatcher(search, forgiving)
	all, err := r.sortedAfter("", workCursor{Sort: "title"}, func(w *indexedWork) bool {
		return (w.kind == teleplay.WorkFilm && (hasTitle(w) || hasName(w))) || (w.kind != teleplay.WorkFilm && !onlyFilms && hasTitle(w))
	})
	if err != nil {
		return nil, err
	}
	found := map[int32]bool{}
	for w := range all {
		found[w.id] = true
	}
	return found, nil
}

// contentTitles returns the titles of each song and episode among some files. The search index also finds them by
// extensions and folders such as "Music", which must not find their works.
func (r workReader) contentTitles(files []int32) ([]workText, error) {
	if len(files) == 0 {
		return nil, nil
	}
	var ids []int32
	all, err := store.List(r.t, func(s store.Scanner) (w workText, err error) {
		var name, episode, label string
		var tags teleplay.Tags
		var role teleplay.Role
		titles := make([]string, 4)
		err = s.Scan(&w.work, &titles[0], &titles[1], &titles[2], &titles[3], &role, &name, sqldb.AsJSON(&tags), &episode, &label)
		ids, titles = append(ids, w.work), append(titles, episode, label)
		if role == teleplay.RoleSong {
			titles = append(titles, cmp.Or(tags.Title, strings.TrimSuffix(name, path.Ext(name))), tags.Artist)
		}
		w.titles = titles
		return w, err
	}, `SELECT w.id, `+selectWorkTitles+`, f.role, f.file_name, f.tags, coalesce(e.title, ''), `+store.ShownLabel+`
		FROM files f JOIN works w ON w.id = f.work_id LEFT JOIN work_details d ON d.work_id = w.id
		LEFT JOIN work_episodes e ON e.file_id = f.id AND e.work_id = w.id
		WHERE `+r.t.DB.Dialect.InList("f.id", "$1")+` AND f.deleted_at IS NULL AND f.role IN ('episode', 'special', 'song')`, sqldb.JSONList(files...))
	if err != nil {
		return nil, err
	}
	names, err := r.view.PrivateNames(r.t, ids...)
	for _, w := range all {
		if n, private := names[w.work]; private {
			copy(w.titles, []string{n.Title, "", "", n.Artist, ""})
		}
	}
	return all, err
}
