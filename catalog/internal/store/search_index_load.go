package store

import (
	"hash/maphash"
	"time"

	"github.com/bits-and-blooms/bitset"
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/fulltext"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// nameRow has the columns of a file that the search index needs.
type nameRow struct {
	id, folder       int32
	created, watched time.Time
	size             int64
	duration         float64
	kind             teleplay.FileKind
	text, name       string // the stored keys for searching and for sorting
	fileName         string
	tags             teleplay.Tags
	titles           string // of its work and its episode, if they do not come from the names of files
}

// searchText returns the words by which the file is found, in the form that fulltext.Text returns.
func (k nameRow) searchText() string {
	if more := IndexTexts(k.tags.Title, k.tags.Artist, k.tags.AlbumArtist, k.tags.Album, k.titles); more != "" {
		return k.text + " " + more
	}
	return k.text
}

var hashSeed = maphash.MakeSeed()

// hash returns a number that changes when a column changes, except for the times. The search index
// does not keep all columns, so it compares this number.
func (k nameRow) hash() uint64 {
	k.created, k.watched = time.Time{}, time.Time{}
	return maphash.Comparable(hashSeed, k)
}

const selectNameRow = `SELECT id, coalesce(folder_id, 0), created_at, name_key, name_sort, file_name, file_size, duration, file_type, tags,
	coalesce(CASE WHEN role IN ('version', 'part', 'episode', 'special') THEN (
		SELECT w.title || ' ' || coalesce(d.original_title, '') || ' ' ||
			coalesce((SELECT e.title FROM work_episodes e WHERE e.file_id = files.id AND e.work_id = w.id), '')
		FROM works w LEFT JOIN work_details d ON d.work_id = w.id
		WHERE w.id = files.work_id AND (w.has_details OR d.provider <> '' OR files.correction IS NOT NULL)) END, ''),
	(SELECT p.updated_at FROM watch_progress p WHERE p.user_id = files.user_id AND p.file_id = files.id)
	FROM files WHERE user_id = $1 AND deleted_at IS NULL `

func scanNameRow(s Scanner) (k nameRow, err error) {
	err = s.Scan(&k.id, &k.folder, (*sqldb.Time)(&k.created), &k.text, &k.name, &k.fileName, &k.size,
		&k.duration, &k.kind, sqldb.AsJSON(&k.tags), &k.titles, (*sqldb.Time)(&k.watched))
	return k, err
}

// Load reads all names of a user, perQuery at a time. It calls read for each query, which may use another
// transaction each time. The next update then repeats the changes from the time of loading.
func (n *searchIndex) Load(user int32, perQuery int, read func(func(*Tx) error) error) error {
	if err := read(func(t *Tx) (err error) {
		if n.rev, err = t.Rev(user); err != nil {
			return err
		}
		return n.loadFolders(t, user)
	}); err != nil {
		return err
	}
	n.IDs, n.created, n.watched, n.inFolder, n.sizes, n.durations, n.nameRanks, n.names = []int32{}, nil, nil, nil, nil, nil, nil, nil
	n.words, n.current, n.ofKind, n.byName, n.hashes = fulltext.Index{}, bitset.BitSet{}, map[teleplay.FileKind]*bitset.BitSet{}, nil, nil
	last := nameRow{created: time.UnixMilli(-1 << 40)}
	for {
		var rows []nameRow
		if err := read(func(t *Tx) (err error) {
			if n.changed, err = t.Rev(user); err != nil {
				return err
			}
			rows, err = List(t, scanNameRow, selectNameRow+`AND (created_at, id) > ($2, $3)
				ORDER BY created_at, id LIMIT $4`, user, sqldb.Time(last.created), last.id, perQuery)
			return err
		}); err != nil {
			n.IDs = nil
			return err
		}
		for _, k := range rows {
			n.add(k)
		}
		if len(rows) < perQuery {
			n.rankNames()
			return nil
		}
		last = rows[len(rows)-1]
	}
}

// loadFolders reads the names of the user's folders. A folder that is already in the search index
// keeps its place in n.folders, because the files refer to it.
func (n *searchIndex) loadFolders(t *Tx, user int32) error {
	folders, err := List(t, ScanFolder, SelectFolder+`WHERE user_id = $1 AND deleted_at IS NULL`, user)
	if err != nil {
		return err
	}
	if n.folderAt == nil {
		n.folderAt, n.folders = map[int32]int32{0: 0}, []searchFolder{{}}
	}
	for _, f := range folders {
		at, parent := n.folderIndex(f.ID), n.folderIndex(f.Parent)
		n.folders[at] = searchFolder{parent, fulltext.Text(f.Name)}
	}
	return nil
}

// folderIndex returns the index of a folder in n.folders. It adds a folder that is not there, without a
// name.
func (n *searchIndex) folderIndex(id int32) int32 {
	if _, known := n.folderAt[id]; !known {
		n.folderAt[id] = int32(len(n.folders))
		n.folders = append(n.folders, searchFolder{})
	}
	return n.folderAt[id]
}
