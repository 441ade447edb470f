package works

import (
	"bytes"
	"cmp"
	"fmt"
	"iter"
	"regexp"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/fulltext"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/works"
)

// worksPerQuery is how many works one query reads into a workIndex.
const worksPerQuery = 1000

// workIndex has the works of one owner that have a playable file, in the usual orders. It stays in memory
// while the owner's library is used, because no index of the database knows which works are below a shared
// folder. Before each use it reads the works that have changed. Triggers note them in the table work_changes.
type workIndex struct {
	mu     sync.Mutex
	byID   map[int32]*indexedWork
	sorted *sortedWorks
}

// sortedWorks has the same works in each of indexedOrders. It is never modified, only replaced.
type sortedWorks struct {
	byOrder map[string][]*indexedWork
	change  int64    // number of the newest change that they include
	derived sync.Map // see fromSeenWorks
}

// indexedWork has the values by which lists select and sort a work.
type indexedWork struct {
	sketch fulltext.Sketch // of text and names

	id, owner             int32
	kind                  teleplay.WorkKind
	title, artist         string
	year                  int
	rating                float64 // of the audience
	minAge                *int
	genres                []string
	text                  string // its titles and its artist, in the form that indexText returns
	names                 string // see readNames
	titleSort, artistSort []byte
	added                 time.Time
	files                 []store.FileRef // one playable file from each folder that has some, for each part
	lengths               []fileLengths   // of the files for which each of these stands
	length                float64         // in seconds; only the copies that asSeen makes have it
	titleLetter           string
	artistLetter          string
}

// sortedTitle returns the title without a leading article.
func (w *indexedWork) sortedTitle() string { return w.title[len(leadingArticle.FindString(w.title)):] }

func (w *indexedWork) work() works.Work {
	return works.Work{ID: w.id, User: w.owner, Kind: w.kind, Title: w.title, Year: w.year, Artist: w.artist, MinAge: w.minAge}
}

// workPosition is the place of a work in an order. Its fields are compared one after the other.
type workPosition struct {
	NoArtist bool   `json:"u,omitempty"`
	Artist   []byte `json:"a,omitempty"`
	Num      int64  `json:"n,omitempty"`
	Title    []byte `json:"k,omitempty"`
	ID       int32  `json:"w"`

	Later bool `json:"l,omitempty"` // true = in the second list of titlesFirst; it is not compared
}

func (p workPosition) compare(q workPosition) int {
	if p.NoArtist != q.NoArtist {
		if p.NoArtist {
			return 1
		}
		return -1
	}
	return cmp.Or(bytes.Compare(p.Artist, q.Artist), cmp.Compare(p.Num, q.Num), bytes.Compare(p.Title, q.Title), cmp.Compare(p.ID, q.ID))
}

// workOrder returns the position of a work in one order.
type workOrder func(*indexedWork) workPosition

func (order workOrder) compare(a, b *indexedWork) int { return order(a).compare(order(b)) }

// indexedOrders are the orders that are the same for all users.
var indexedOrders = []string{"title", "year", "added", "artist"}

var workOrders = map[string]workOrder{
	"title": func(w *indexedWork) workPosition { return workPosition{Title: w.titleSort, ID: w.id} },
	"year": func(w *indexedWork) workPosition {
		return workPosition{Num: -int64(w.year), Title: w.titleSort, ID: w.id}
	},
	"added": func(w *indexedWork) workPosition {
		return workPosition{Num: -w.added.UnixMilli(), Title: w.titleSort, ID: w.id}
	},
	"rating": func(w *indexedWork) workPosition {
		return workPosition{Num: -int64(w.rating * 1000), Title: w.titleSort, ID: w.id}
	},
	"length": func(w *indexedWork) workPosition {
		return workPosition{Num: -int64(w.length * 1000), Title: w.titleSort, ID: w.id}
	},
	"artist": func(w *indexedWork) workPosition {
		p := workPosition{NoArtist: w.artist == "", Artist: w.artistSort, Num: int64(w.year), Title: w.titleSort, ID: w.id}
		if w.title == "" { // the songs that name no album follow the albums of their artist
			p.Num = 1 << 31
		}
		return p
	},
}

// indexedWorks returns the works of an owner. They include all changes that the transaction sees, and maybe
// later ones.
func indexedWorks(t *store.Tx, owner int32) (*sortedWorks, error) {
	index := store.Cached[workIndex](t.DB, owner)
	if t.Writes { // a write transaction may be undone, so its works must not get into the shared index
		index = &workIndex{}
	}
	index.mu.Lock()
	defer index.mu.Unlock()
	if index.sorted == nil {
		index.byID, index.sorted = map[int32]*indexedWork{}, &sortedWorks{}
	}
	newest := index.sorted.change
	changed, err := store.List(t, func(s store.Scanner) (id int32, err error) {
		err = s.Scan(&id, &newest)
		return id, err
	}, `SELECT work_id, number FROM work_changes WHERE user_id = $1 AND number > $2 ORDER BY number`, owner, index.sorted.change)
	if err != nil || len(changed) == 0 {
		return index.sorted, err
	}
	var outdated, current []*indexedWork
	for ids := range slices.Chunk(changed, worksPerQuery) {
		read, err := readIndexedWorks(t, owner, ids)
		if err != nil {
			return nil, err
		}
		current = append(current, read...)
		t.ResetTimeout()
	}
	for _, id := range changed {
		if w := index.byID[id]; w != nil {
			outdated = append(outdated, w)
			delete(index.byID, id)
		}
	}
	for _, w := range current {
		index.byID[w.id] = w
	}
	index.sorted = index.sorted.replaced(outdated, current, newest)
	return index.sorted, nil
}

// fromSeenWorks returns what compute makes of an owner's works that the user sees, of one kind ("" = of all kinds) and
// in one order. It keeps the result, under a name, until the works or the shared folders change.
func fromSeenWorks[T any](
	r workReader, name string, owner int32, kind teleplay.WorkKind, order string, compute func(iter.Seq[*indexedWork]) T,
) (result T, err error) {
	sorted, err := indexedWorks(r.t, owner)
	if err != nil {
		return result, err
	}
	seenWorks := func(sees func(*indexedWork) bool) (T, error) {
		all, err := r.withoutPrivateDetails(owner, sorted.byOrder[order], order)
		return compute(func(yield func(*indexedWork) bool) {
			for _, w := range all {
				if (kind == "" || w.kind == kind) && sees(w) && !yield(w) {
					return
				}
			}
		}), err
	}
	if r.view.Child != nil {
		seen, err := r.view.FileTree(r.t, owner)
		if err != nil {
			return result, err
		}
		return seenWorks(func(w *indexedWork) bool { return seen.HasWork(w.id) })
	}
	type entry struct {
		tree   *store.FolderTree // nil for the user's own works
		result T
	}
	key, tree := fmt.Sprint(name, kind, order, r.view.Person, r.view.Tops()), r.view.Trees[owner]
	if known, ok := sorted.derived.Load(key); ok && known.(entry).tree == tree {
		return known.(entry).result, nil
	}
	if result, err = seenWorks(func(w *indexedWork) bool { return r.view.SeesAny(w.files) }); err != nil {
		return result, err
	}
	// A transaction that is older than the index may not know all private works.
	current, err := r.t.Exists(`SELECT 1 FROM work_changes WHERE user_id = $1 AND number >= $2 LIMIT 1`, owner, sorted.change)
	if current {
		sorted.derived.Store(key, entry{tree, result})
	}
	return result, err
}

// replaced returns the works without the outdated ones, and with the added ones.
func (old *sortedWorks) replaced(outdated, added []*indexedWork, change int64) *sortedWorks {
	next := &sortedWorks{byOrder: map[string][]*indexedWork{}, change: change}
	for _, name := range indexedOrders {
		order, kept := workOrders[name], slices.Clone(old.byOrder[name])
		for _, w := range outdated {
			at, _ := slices.BinarySearchFunc(old.byOrder[name], w, order.compare)
			kept[at] = nil
		}
		kept = slices.DeleteFunc(kept, func(w *indexedWork) bool { return w == nil })
		all := make([]*indexedWork, 0, len(kept)+len(added))
		slices.SortFunc(added, order.compare)
		for _, w := range added {
			at, _ := slices.BinarySearchFunc(kept, w, order.compare)
			all, kept = append(append(all, kept[:at]...), w), kept[at:]
		}
		next.byOrder[name] = append(all, kept...)
	}
	return next
}

// leadingArticle matches what the order of titles ignores, as Jellyfin, Plex and Kodi do.
var leadingArticle = regexp.MustCompile(`^(?i:the|an?) `)

// readIndexedWorks reads those of the works that belong to the owner and have a playable file.
func readIndexedWorks(t *store.Tx, owner int32, ids []int32) ([]*indexedWork, error) {
	d, byID := t.DB.Dialect, map[int32]*indexedWork{}
	all, err := store.List(t, func(s store.Scanner) (*indexedWork, error) {
		w, name, original := &indexedWork{owner: owner}, "", ""
		err := s.Scan(&w.id, &w.kind, &w.title, &name, &original, &w.artist, &w.year, &w.minAge, &w.rating,
			&w.titleSort, &w.artistSort, (*sqldb.Time)(&w.added))
		w.text, byID[w.id] = store.IndexTexts(w.title, name, original, w.artist), w
		title := w.sortedTitle()
		if title != w.title {
			w.titleSort = store.TextSortKey(title)
		}
		w.titleLetter, w.artistLetter = indexLetter(title, w.titleSort), indexLetter(w.artist, w.artistSort)
		return w, err
	}, `SELECT w.id, w.kind, `+selectWorkTitles+`, w.year, w.min_age, w.audience_rating, w.title_sort, w.artist_sort, w.added_at
		FROM works w LEFT JOIN work_details d ON d.work_id = w.id WHERE w.user_id + 0 = $1 AND `+d.InList("w.id", "$2"), owner, sqldb.JSONList(ids...))
	if err != nil {
		return nil, err
	}
	if _, err := store.List(t, func(s store.Scanner) (id int32, err error) {
		var genre string
		err = s.Scan(&id, &genre)
		if byID[id] != nil {
			byID[id].genres = append(byID[id].genres, genre)
		}
		return id, err
	}, `SELECT work_id, genre FROM work_genres WHERE `+d.InList("work_id", "$1"), sqldb.JSONList(ids...)); err != nil {
		return nil, err
	}
	if err := readNames(t, ids, byID); err != nil {
		return nil, err
	}
	_, err = store.List(t, func(s store.Scanner) (id int32, err error) {
		f, l := store.FileRef{Owner: owner}, fileLengths{}
		err = s.Scan(&id, (*sqldb.NullID)(&f.Folder), &l.part, &f.ID, &l.count, &l.longest, &l.sum)
		if byID[id] != nil {
			byID[id].files, byID[id].lengths = append(byID[id].files, f), append(byID[id].lengths, l)
		}
		return id, err
	}, `SELECT f.work_id, f.folder_id, f.part, min(f.id), count(nullif(f.duration, 0)), max(f.duration), sum(f.duration)
		FROM files f`+d.IndexedBy("files_work_roles")+`WHERE `+d.InList("f.work_id", "$1")+`
		AND f.deleted_at IS NULL AND `+store.IsPlayable+` GROUP BY 1, 2, 3`, sqldb.JSONList(ids...))
	return slices.DeleteFunc(all, func(w *indexedWork) bool { return len(w.files) == 0 }), err
}
