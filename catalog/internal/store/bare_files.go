package store

import (
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// BareFile is a file with only what its own row and its segments say, which is enough to fetch it.
type BareFile struct {
	teleplay.File
	Series int32 // id of the work; 0 = the file is no episode
	Season int
	Order  int64 // the same for all versions of an episode
}

const SelectBareFile = `SELECT f.id, f.user_id, f.folder_id, f.channel_message_id,
	f.file_size, f.message_date, coalesce(f.document_id, 0), ` + SelectPosts + `,
	f.file_name, f.mime_type, f.file_type, f.duration, f.missing_at, CASE WHEN ` + IsEpisode + ` THEN f.work_id END, f.season, f.work_order FROM files f `

func ScanBareFile(s Scanner) (f BareFile, err error) {
	err = s.Scan(&f.ID, &f.User, (*sqldb.NullID)(&f.Folder), &f.Message, &f.Size, (*sqldb.Time)(&f.Date), &f.Document, (*FilePosts)(&f.File),
		&f.Name, &f.MIME, &f.Kind, &f.Duration, (*sqldb.Time)(&f.Missing), (*sqldb.NullID)(&f.Series), &f.Season, &f.Order)
	return f, err
}

// FilesPerQuery is for how many ids or posts one query of EachBareFile reads the files. It bounds the time
// and the memory of the query.
const FilesPerQuery = 5000

// EachBareFile calls visit for each file whose column has one of the values. The column must have an index.
func (t *Tx) EachBareFile(column string, values []int32, visit func(BareFile)) error {
	for batch := range slices.Chunk(values, FilesPerQuery) {
		files, err := List(t, ScanBareFile, SelectBareFile+`WHERE `+t.DB.Dialect.InList(column, "$1"), sqldb.JSONList(batch...))
		if err != nil {
			return err
		}
		for _, f := range files {
			visit(f)
		}
	}
	return nil
}

// MatchingPosts returns the ids of the files that a user sees and that match a filter, in ascending order.
// Its time depends on the number of posts in the filter, and not on the size of the library.
func (t *Tx) MatchingPosts(v *View, filter *teleplay.PostFilter) (ids []int32, err error) {
	err = t.EachBareFile("f.channel_message_id", filter.Posts, func(f BareFile) {
		if (v.Child != nil || v.Sees(f.File)) && filter.Matches(f.File) {
			ids = append(ids, f.ID)
		}
	})
	if v.Child != nil && err == nil {
		return v.SeenOf(t, ids)
	}
	slices.Sort(ids)
	return slices.Compact(ids), err
}
