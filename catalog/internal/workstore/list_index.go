package workstore

import (
	"bytes"
	"cmp"
	"slices"
	"time"
	"unique"

	"github.com/teleplay/teleplay/catalog/internal/fulltext"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// worksPerQuery is how many works one query reads into a workIndex.
const worksPerQuery = 1000

// workIndex has the works of one owner that have a playable file. It stays in memory
// while the owner's library is used, because no index of the database knows which works are below a shared
// folder. Before each use it reads the works that have changed. Triggers note them in the table work_changes.
type workIndex struct {
	mu     store.TxLock
	byID   map[int32]*indexedWork
	change int64 // see changedWorks
}

// indexedWork has the values by which lists select and sort a work.
type indexedWork struct {
	// A search reads these of each work, so they lie together.
	id, owner int32
	kind      teleplay.WorkKind
	year      int
	text      string          // its titles and its artist, in the form that fulltext.Text returns
	files     []store.FileRef // one playable file from each folder that has some, for each part
	lengths   []fileLengths   // of the files for which each of these stands

	sketch                fulltext.Sketch // of text and names
	title, artist         string
	rating                float64 // of the audience
	ageRating             string
	minAge                *int
	genres                []string
	names                 string // see readNames
	collection            string
	titleWords            works.Words
	titleSort, artistSort []byte
	added                 time.Time
	length                float64 // in seconds; only the copies that asSeen makes have it
	titleLetter           string
	artistLetter          string
	isBare                bool // see bare
}

// sortedTitle returns the title without a leading article.
func (w *indexedWork) sortedTitle() string { return works.SortTitle(w.title) }

// dropArticleFromKey corrects titleSort after it was read, because the column title_sort has the key of the whole title.
func (w *indexedWork) dropArticleFromKey() {
	if title := w.sortedTitle(); title != w.title {
		w.titleSort = store.TextSortKey(title)
	}
}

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
}

func (p workPosition) compare(q workPosition) int {
	if p.NoArtist != q.NoArtist {
		if p.NoArtist {
			return 1
		}
		return -1
	}
	if c := cmp.Or(bytes.Compare(p.Artist, q.Artist), cmp.Compare(p.Num, q.Num)); c != 0 {
		return c
	}
	return cmp.Or(bytes.Compare(p.Title, q.Title), cmp.Compare(p.ID, q.ID))
}

// workOrder returns the position of a work in one order.
type workOrder func(*indexedWork) workPosition

func (order workOrder) compare(a, b *indexedWork) int { return order(a).compare(order(b)) }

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

// changedWorks returns the works of an owner that have changed after the change with a number, and the number of the newest
// change that the transaction sees. After the number 0, these are all works.
func changedWorks(t *store.Tx, owner int32, after int64) (ids []int32, newest int64, err error) {
	err = t.Row(`SELECT coalesce(max(number), 0) FROM work_changes WHERE user_id = $1`, owner).Scan(&newest)
	if err == nil && newest > after {
		ids, err = store.List(t, store.ScanID, `SELECT work_id FROM work_changes WHERE user_id = $1 AND number > $2 ORDER BY number`, owner, after)
	}
	return ids, newest, err
}

// indexedWorks returns some works of an owner. They include all changes that the transaction sees, and maybe later ones.
func indexedWorks(t *store.Tx, owner int32, ids []int32) (map[int32]*indexedWork, error) {
	index := store.Cached[workIndex](t.DB, owner)
	if t.Writes { // a write transaction may be undone, so its works must not get into the shared index
		index = &workIndex{}
	}
	if err := index.mu.Lock(t); err != nil {
		return nil, err
	}
	defer index.mu.Unlock()
	changed, newest, err := changedWorks(t, owner, index.change)
	if err != nil {
		return nil, err
	}
	var current []*indexedWork
	slices.Sort(changed) // each query then reads neighbouring rows
	for some := range slices.Chunk(changed, worksPerQuery) {
		read, err := readIndexedWorks(t, owner, some)
		if err != nil {
			return nil, err
		}
		current = append(current, read...)
		t.ResetTimeout()
	}
	if index.byID == nil {
		index.byID = make(map[int32]*indexedWork, len(current))
	}
	for _, id := range changed {
		delete(index.byID, id)
	}
	for _, w := range current {
		index.byID[w.id] = w
	}
	index.change = max(index.change, newest)
	found := make(map[int32]*indexedWork, len(ids))
	for _, id := range ids {
		if w := index.byID[id]; w != nil {
			found[id] = w
		}
	}
	return found, nil
}

// readIndexedWorks reads those of the works that belong to the owner and have a playable file.
func readIndexedWorks(t *store.Tx, owner int32, ids []int32) ([]*indexedWork, error) {
	d, byID := t.DB.Dialect, map[int32]*indexedWork{}
	all, err := store.List(t, func(s store.Scanner) (*indexedWork, error) {
		w, name, original := &indexedWork{owner: owner}, "", ""
		err := s.Scan(&w.id, &w.kind, &w.title, &name, &original, &w.artist, &w.year, &w.minAge, &w.rating, &w.ageRating,
			&w.titleSort, &w.artistSort, (*sqldb.Time)(&w.added))
		w.text, byID[w.id] = fulltext.Texts(w.title, name, original, w.artist), w
		w.titleWords = works.WordsOf(w.title)
		w.dropArticleFromKey()
		w.titleLetter, w.artistLetter = indexLetter(w.sortedTitle(), w.titleSort), indexLetter(w.artist, w.artistSort)
		return w, err
	}, `SELECT w.id, w.kind, `+selectWorkTitles+`, w.year, w.min_age, w.audience_rating, coalesce(d.rating, ''), w.title_sort, w.artist_sort, w.added_at
		FROM works w LEFT JOIN work_details d ON d.work_id = w.id WHERE w.user_id + 0 = $1 AND `+d.InList("w.id", "$2"), owner, sqldb.JSONList(ids...))
	if err != nil {
		return nil, err
	}
	if _, err := store.List(t, func(s store.Scanner) (id int32, err error) {
		var genre string
		err = s.Scan(&id, &genre)
		if byID[id] != nil {
			byID[id].genres = append(byID[id].genres, unique.Make(genre).Value())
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
		err = s.Scan(&id, (*sqldb.NullID)(&f.Folder), &l.part, &f.ID, &l.count, &l.longest, &l.sum, &l.smallest, &l.largest)
		if byID[id] != nil {
			byID[id].files, byID[id].lengths = append(byID[id].files, f), append(byID[id].lengths, l)
		}
		return id, err
	}, `SELECT f.work_id, f.folder_id, f.part, min(f.id), count(nullif(f.duration, 0)), max(f.duration), sum(f.duration), min(f.file_size), max(f.file_size)
		FROM files f`+d.IndexedBy("files_work_roles")+`WHERE `+d.InList("f.work_id", "$1")+`
		AND f.deleted_at IS NULL AND `+store.IsPlayable+` GROUP BY 1, 2, 3`, sqldb.JSONList(ids...))
	if err == nil {
		err = readAlbumGenres(t, all)
	}
	return slices.DeleteFunc(all, func(w *indexedWork) bool { return len(w.files) == 0 }), err
}
