package works

import (
	"cmp"
	"context"
	"path"
	"strings"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/works"
)

// workText has words by which a work is found, in the form that indexText returns.
type workText struct {
	work int32
	text string
}

// selectWorkTitles is an SQL expression: the titles and the artist of the work w, whose details are d.
const selectWorkTitles = `w.title, w.name, coalesce(d.original_title, ''), w.artist`

// readWithIndex is read for functions that search.
func (l Lists) readWithIndex(ctx context.Context, what string, user int32, f func(workReader) error) error {
	l.DB.CatchUp(ctx)
	return l.DB.ReadWithIndex(ctx, what, user, func(t *store.Tx) error {
		v, err := t.View(user)
		if err != nil {
			return err
		}
		return f(workReader{t, v})
	})
}

// needsForgiving reports whether a search must be repeated with one wrong letter in each word. It must not if the user
// sees a matching work that only a filter has left out.
func (r workReader) needsForgiving(search string) (bool, error) {
	if !store.MayHaveTypo(search) {
		return false, nil
	}
	exact, err := r.page(works.Query{Search: search, Limit: 1}, workCursor{Sort: "title"})
	return err == nil && len(exact.Works) == 0, err
}

// searchMatcher returns a function that reports whether a work has all words of a search in its titles and artist, or
// in these and the title or artist of one song or episode that the user sees. Unless the search is "", the transaction
// must be one of ReadWithIndex.
func (r workReader) searchMatcher(search string, forgiving bool) (func(*indexedWork) bool, error) {
	if search == "" {
		return func(*indexedWork) bool { return true }, nil
	}
	matches, byContent := store.TextMatcher(search, forgiving), map[int32]bool{}
	request := store.FileRequest{FileQuery: teleplay.FileQuery{Search: search}, View: r.view, Forgiving: forgiving}
	private, err := r.privateWorks()
	if err != nil {
		return nil, err
	}
	for _, p := range r.view.AllParts() {
		if request.Named, err = r.view.Folders(r.t, p.Owner); err != nil {
			return nil, err
		}
		if request.IDs, err = r.view.SearchFilter(r.t, []store.Part{p}, store.IDFilter{}); err != nil {
			return nil, err
		}
		n, _, err := r.t.LockSearchIndex(p.Owner)
		if err != nil {
			return nil, err
		}
		files := n.NewestMedia(request, p)
		n.Mu.Unlock()
		contents, err := r.contentTitles(files, private)
		if err != nil {
			return nil, err
		}
		for _, w := range contents {
			byContent[w.work] = byContent[w.work] || matches(w.text)
		}
	}
	return func(w *indexedWork) bool { return byContent[w.id] || matches(w.text) }, nil
}

// contentTitles returns a text for each song and episode among some files. The search index also finds them by
// extensions and folders such as "Music", which must not find their works.
func (r workReader) contentTitles(files []int32, private map[int32]bool) ([]workText, error) {
	return store.List(r.t, func(s store.Scanner) (w workText, err error) {
		var name, episode string
		var tags teleplay.Tags
		var role teleplay.Role
		titles := make([]string, 4)
		err = s.Scan(&w.work, &titles[0], &titles[1], &titles[2], &titles[3], &role, &name, sqldb.AsJSON(&tags), &episode)
		if private[w.work] {
			titles[2] = "" // the original title
		}
		if role == teleplay.RoleSong {
			titles = append(titles, cmp.Or(tags.Title, strings.TrimSuffix(name, path.Ext(name))), tags.Artist)
		}
		w.text = store.IndexTexts(append(titles, episode)...)
		return w, err
	}, `SELECT w.id, `+selectWorkTitles+`, f.role, f.file_name, f.tags, coalesce(e.title || ' ', '') || `+store.ShownLabel+`
		FROM files f JOIN works w ON w.id = f.work_id LEFT JOIN work_details d ON d.work_id = w.id
		LEFT JOIN work_episodes e ON e.file_id = f.id AND e.work_id = w.id
		WHERE `+r.t.DB.Dialect.InList("f.id", "$1")+` AND f.deleted_at IS NULL AND f.role IN ('episode', 'special', 'song')`, sqldb.JSONList(files...))
}
