package catalog

import (
	"cmp"
	"context"
	"path"
	"slices"
	"strings"

	"github.com/bits-and-blooms/bitset"
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// maxSearchedContents is how many songs and episodes of one owner a search for works reads. If more files match,
// it reads the newest ones.
const maxSearchedContents = 1000

// workText has words by which a work is found, in the form that indexText returns.
type workText struct {
	work int32
	text string
}

// selectWorkTitles is an SQL expression: the titles and the artist of the work w, whose details are d.
const selectWorkTitles = `w.title, w.name, coalesce(d.original_title, ''), w.artist`

// readWithIndex is read for functions that search.
func (l WorkLists) readWithIndex(ctx context.Context, what string, user int32, f func(workReader) error) error {
	l.db.Works().CatchUp(ctx)
	return l.db.readWithIndex(ctx, what, user, func(t *tx) error {
		v, err := t.view(user)
		if err != nil {
			return err
		}
		return f(workReader{t, v})
	})
}

// needsForgiving reports whether a search must be repeated with one wrong letter in each word. It must not if the user
// sees a matching work that only a filter has left out.
func (r workReader) needsForgiving(search string) (bool, error) {
	if !mayHaveTypo(search) {
		return false, nil
	}
	exact, err := r.page(works.Query{Search: search, Limit: 1}, workCursor{Sort: "title"})
	return err == nil && len(exact.Works) == 0, err
}

// searchMatcher returns a function that reports whether a work has all words of a search in its titles and artist, or
// in these and the title or artist of one song or episode that the user sees. Unless the search is "", the transaction
// must be one of readWithIndex.
func (r workReader) searchMatcher(search string, forgiving bool) (func(*indexedWork) bool, error) {
	if search == "" {
		return func(*indexedWork) bool { return true }, nil
	}
	matches, byContent := textMatcher(search, forgiving), map[int32]bool{}
	request := fileRequest{FileQuery: teleplay.FileQuery{Search: search}, view: r.view, forgiving: forgiving}
	for _, p := range r.view.allParts() {
		var err error
		if request.named, err = r.view.folders(r.t, p.owner); err != nil {
			return nil, err
		}
		if request.ids, err = r.view.searchFilter(r.t, []part{p}, idFilter{}); err != nil {
			return nil, err
		}
		n, _, err := r.t.lockSearchIndex(p.owner)
		if err != nil {
			return nil, err
		}
		files := n.newestMedia(request, p)
		n.mu.Unlock()
		contents, err := r.contentTitles(files)
		if err != nil {
			return nil, err
		}
		for _, w := range contents {
			byContent[w.work] = byContent[w.work] || matches(w.text)
		}
	}
	return func(w *indexedWork) bool { return byContent[w.id] || matches(w.text) }, nil
}

// newestMedia returns the ids of the newest audio and video files that a search finds.
func (n *searchIndex) newestMedia(r fileRequest, p part) (ids []int32) {
	for _, r.Kind = range []teleplay.FileKind{teleplay.Audio, teleplay.Video} {
		n.find(r, p, &bitset.BitSet{})
		for _, at := range n.found[max(0, len(n.found)-maxSearchedContents):] {
			ids = append(ids, n.ids[at])
		}
	}
	return ids
}

// contentTitles returns a text for each song and episode among some files. The search index also finds them by
// extensions and folders such as "Music", which must not find their works.
func (r workReader) contentTitles(files []int32) ([]workText, error) {
	return list(r.t, func(s scanner) (w workText, err error) {
		var name, episode string
		var tags teleplay.Tags
		var role teleplay.Role
		titles := make([]string, 4)
		err = s.Scan(&w.work, &titles[0], &titles[1], &titles[2], &titles[3], &role, &name, asJSON[teleplay.Tags]{&tags}, &episode)
		if role == teleplay.RoleSong {
			titles = append(titles, cmp.Or(tags.Title, strings.TrimSuffix(name, path.Ext(name))), tags.Artist)
		}
		w.text = indexTexts(append(titles, episode)...)
		return w, err
	}, `SELECT w.id, `+selectWorkTitles+`, f.role, f.file_name, f.tags, coalesce(e.title || ' ', '') || f.label
		FROM files f JOIN works w ON w.id = f.work_id LEFT JOIN work_details d ON d.work_id = w.id
		LEFT JOIN work_episodes e ON e.file_id = f.id AND e.work_id = w.id
		WHERE `+r.t.db.dialect.inList("f.id", "$1")+` AND f.deleted_at IS NULL AND f.role IN ('episode', 'special', 'song')`, jsonList(files...))
}

// indexTexts joins the results of indexText for several texts.
func indexTexts(texts ...string) string {
	var all []string
	for _, text := range slices.Compact(texts) {
		if text != "" {
			all = append(all, indexText(text))
		}
	}
	return strings.Join(all, " ")
}
