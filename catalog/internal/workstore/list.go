// Package workstore lists the films, series and albums that a user sees, and finds what plays next. It stores their details, look-ups,
// corrections and chosen languages. Package store groups the files into works, by the rules in internal/works.
package workstore

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"iter"
	"slices"
	"sort"

	"github.com/teleplay/teleplay/catalog/internal/browse"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/internal/works"
)

const defaultWorksPage = 50

// Lists is the part of the catalog that reads the films, series and albums that a user sees.
type Lists struct{ DB *store.DB }

// workReader reads works for one user.
type workReader struct {
	t     *store.Tx
	view  *store.View
	sieve workSieve // of the search that this reader serves; sortedAfter applies it

	forKeeping bool // see RunOptions
}

// read groups the latest changes, so that callers see their own, and then runs f in a read transaction.
func (l Lists) read(ctx context.Context, what string, user int32, f func(workReader) error) error {
	l.DB.CatchUp(ctx)
	return l.DB.Read(ctx, what, store.WithView(user, func(t *store.Tx, v *store.View) error {
		return f(workReader{t: t, view: v})
	}))
}

// workCursor is a position in a list of works. Without an ID, it is the start of the list.
type workCursor struct {
	Sort      string `json:"s"`
	Forgiving bool   `json:"f,omitempty"` // true = each search word may have one wrong letter
	Ranked    bool   `json:"r,omitempty"` // true = the query names no order, so selected chooses one
	workPosition
}

func (c workCursor) String() string {
	b, _ := json.Marshal(c)
	return base64.RawURLEncoding.EncodeToString(b)
}

// startOf returns the position after which the page of a query begins.
func startOf(q works.Query) (c workCursor, err error) {
	if q.Offset < 0 || (q.Cursor != "" && (q.Offset > 0 || q.Sections)) {
		return c, teleplay.Fail(teleplay.ErrInvalid, "", "An offset and sections count from the start of a list. Ask for them without a cursor.")
	}
	if q.Cursor == "" {
		if c.Sort = cmp.Or(q.Sort, "title"); workOrders[c.Sort] == nil {
			err = teleplay.Fail(teleplay.ErrInvalid, "", "Works can be sorted by title, added, year, artist, rating or length.")
		} else if q.OnePerArtist {
			c.Sort = "artist"
		}
		c.Ranked = q.Sort == "" && !q.OnePerArtist
		return c, err
	}
	b, err := base64.RawURLEncoding.DecodeString(q.Cursor)
	if err != nil || json.Unmarshal(b, &c) != nil || workOrders[c.Sort] == nil || c.ID < 1 || (q.OnePerArtist && c.Sort != "artist") {
		return c, browse.ErrBadCursor
	}
	return c, nil
}

const workColumns = `w.id, w.user_id, w.kind, w.title, w.year, w.artist, w.min_age`

func scanListedWork(s store.Scanner) (w works.Work, err error) {
	err = s.Scan(&w.ID, &w.User, &w.Kind, &w.Title, &w.Year, &w.Artist, &w.MinAge)
	return w, err
}

// List returns the page that q selects from the works that the user sees.
func (l Lists) List(ctx context.Context, user int32, q works.Query) (page works.Page, err error) {
	if q.Limit = cmp.Or(q.Limit, defaultWorksPage); q.Limit < 1 || q.Limit > browse.MaxPageSize {
		return page, teleplay.Fail(teleplay.ErrInvalid, "", wording.Untranslated("A page can have from 1 to %d works.", browse.MaxPageSize))
	}
	from, err := startOf(q)
	if err != nil {
		return page, err
	}
	read := l.read
	if q.Search != "" {
		read = l.readWithIndex
	}
	err = read(ctx, "list works", user, func(r workReader) error {
		if page, err = r.page(q, from); err != nil || len(page.Works) > 0 || q.Cursor != "" {
			return err
		}
		forgiving, err := r.needsForgiving(q.Search)
		if forgiving {
			page, err = r.page(q, workCursor{Sort: from.Sort, Ranked: from.Ranked, Forgiving: true})
		}
		return err
	})
	return page, err
}

// page returns the works of a query that follow a position.
func (r workReader) page(q works.Query, from workCursor) (page works.Page, err error) {
	matches, err := r.matcher(q, from.Forgiving)
	if err != nil {
		return page, err
	}
	all, order, err := r.selected(q, from, matches)
	if err != nil {
		return page, err
	}
	groups, watched := groupsOf(all, q.OnePerArtist), q.Filter.Watched
	if q.Sections || (watched != nil && (*watched || q.Offset > 0)) {
		whole, err := r.wholeList(groups, watched)
		if err != nil {
			return page, err
		}
		if q.Sections {
			page.Total = len(whole)
			if hasOwnOrder := from.Ranked && (isRelated(q) || q.Search != ""); !hasOwnOrder {
				page.Sections = sectionsOf(whole, from.Sort)
			}
		}
		groups = slices.Values(whole)
	}
	// Only its files tell whether the user has watched a work, so the works are summarized a page at a time.
	var found, waiting []works.Work
	summarize := func() error {
		seen, err := r.summarize(waiting)
		found, waiting = append(found, slices.DeleteFunc(seen, func(w works.Work) bool { return watched != nil && w.Watched != *watched })...), nil
		return err
	}
	ends, skipped := map[int32]*indexedWork{}, 0
	for group := range groups {
		if skipped < q.Offset {
			skipped++
			continue
		}
		w := group.first.work()
		w.ByTitle = q.Search != "" && from.Ranked && !from.Forgiving && order(group.first).Num <= int64(works.NoBeginning)
		if q.OnePerArtist {
			w.ArtistAlbums = group.size
		}
		waiting, ends[w.ID] = append(waiting, w), group.last
		if len(waiting) > q.Limit {
			if err := summarize(); err != nil {
				return page, err
			} else if len(found) > q.Limit {
				break
			}
		}
	}
	if err := summarize(); err != nil {
		return page, err
	}
	if len(found) > q.Limit {
		found = found[:q.Limit]
		from.workPosition = order(ends[found[q.Limit-1].ID])
		page.NextCursor = from.String()
	}
	page.Works, err = r.complete(found)
	return page, err
}

// matcher returns a function that reports whether a work meets all conditions of a query except Kind, Filter.Watched and those of isRelated.
func (r *workReader) matcher(q works.Query, forgiving bool) (func(*indexedWork) bool, error) {
	var withPosts []int32
	if q.Filter.Posts != nil {
		files, err := r.t.MatchingPosts(r.view, q.Filter.Posts)
		if err != nil {
			return nil, err
		}
		query := `SELECT DISTINCT f.work_id FROM files f
			WHERE ` + r.t.DB.Dialect.InList("f.id", "$1") + ` AND ` + store.IsPlayable + ` ORDER BY 1`
		if withPosts, err = store.List(r.t, store.ScanID, query, sqldb.JSONList(files...)); err != nil {
			return nil, err
		}
	}
	var artist []byte
	if q.Artist != nil {
		artist = store.TextSortKey(*q.Artist)
	}
	passes, err := r.filterMatcher(q.Filter)
	if err != nil {
		return nil, err
	}
	hasWords, err := r.wordMatcher(q.Search, forgiving)
	return func(w *indexedWork) bool {
		_, hasPosts := slices.BinarySearch(withPosts, w.id)
		isInYears := (q.YearFrom == 0 && q.YearTo == 0) || (w.year >= max(q.YearFrom, 1) && w.year <= cmp.Or(q.YearTo, w.year))
		isInPosts := q.Filter.Posts == nil || hasPosts
		isOfArtist, isOfGenre := q.Artist == nil || bytes.Equal(w.artistSort, artist), q.Genre == "" || w.hasGenre(q.Genre)
		return isInYears && isInPosts && isOfArtist && isOfGenre && passes(w) && hasWords(w)
	}, err
}

// sortedAfter returns the matching works of a kind that the user sees and that follow a position, in its order.
func (r workReader) sortedAfter(kind teleplay.WorkKind, from workCursor, matches func(*indexedWork) bool) (iter.Seq[*indexedWork], error) {
	order := workOrders[from.Sort]
	var lists [][]*indexedWork
	for _, owner := range r.view.Owners() {
		seen, err := r.seenList(owner, listKey{kind, from.Sort})
		if err != nil {
			return nil, err
		}
		list := r.sieve.sift(seen)
		if from.ID != 0 {
			list = list[sort.Search(len(list), func(i int) bool { return order(list[i]).compare(from.workPosition) > 0 }):]
		}
		if len(list) > 0 {
			lists = append(lists, list)
		}
	}
	return func(yield func(*indexedWork) bool) {
		if len(lists) == 1 {
			for _, w := range lists[0] {
				if matches(w) && !yield(w) {
					break
				}
			}
			return
		}
		for {
			first := -1
			for i, list := range lists {
				at := slices.IndexFunc(list, matches)
				if at < 0 {
					lists[i] = nil
					continue
				}
				lists[i] = list[at:]
				if first < 0 || order.compare(list[at], lists[first][0]) < 0 {
					first = i
				}
			}
			if first < 0 || !yield(lists[first][0]) {
				return
			}
			lists[first] = lists[first][1:]
		}
	}, nil
}

// workGroup is one entry of a list: a work, or the works of an artist.
type workGroup struct {
	first, last *indexedWork
	size        int
}

// groupsOf returns each work alone or, if byArtist is true, together with the following works of its artist.
func groupsOf(all iter.Seq[*indexedWork], byArtist bool) iter.Seq[workGroup] {
	return func(yield func(workGroup) bool) {
		var group workGroup
		for w := range all {
			if group.size > 0 && (!byArtist || !bytes.Equal(w.artistSort, group.first.artistSort)) {
				if !yield(group) {
					return
				}
				group = workGroup{}
			}
			group = workGroup{cmp.Or(group.first, w), w, group.size + 1}
		}
		if group.size > 0 {
			yield(group)
		}
	}
}
