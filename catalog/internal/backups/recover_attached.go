package backups

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/chat"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tasks"
)

// compareAttached is the part of ComparePosts for people's own posts in the storage channel. It returns the ids of all
// that the library has ever had, so that a purged or detached one stays away, and none becomes a stored file.
func compareAttached(t *store.Tx, first, last int32, files []teleplay.Post) (known []int32, err error) {
	var numbered []teleplay.Post
	numbers, err := store.List(t, func(s store.Scanner) (number int32, err error) {
		var id int32
		err = s.Scan(&number, &id)
		known = append(known, id)
		if i := slices.IndexFunc(files, func(p teleplay.Post) bool { return p.Message == id }); i >= 0 {
			numbered = append(numbered, teleplay.Post{Update: teleplay.Update{Message: number, Media: files[i].Media}})
		}
		return number, err
	}, `SELECT number, message`+chat.AttachedInStorage+` AND message BETWEEN $1 AND $2`, first, last)
	if err != nil || len(numbers) == 0 {
		return nil, err
	}
	return known, tasks.MarkMissing(t, numbered, t.DB.Dialect.InList("channel_message_id", "$1"), sqldb.JSONList(numbers...))
}

// addAttached adds the file of a person's own post to the folder for recovered files, unless the storage channel is
// attached: then its scan will add the file. The post repairs no missing file, because purging that file would delete it.
func addAttached(t *store.Tx, r teleplay.Recovered, admin int64) (added bool, err error) {
	address, scanned := r.File.Address, false
	const query = `SELECT channel, channel IN (SELECT channel FROM attached_channels WHERE NOT detached AND folder_id IS NOT NULL) FROM bound_to`
	if err := t.Row(query).Scan(&address.Channel, &scanned); err != nil || scanned {
		return false, err
	}
	post, err := t.NumberPost(address, r.Document)
	if err != nil {
		return false, err
	}
	post.Size = r.File.Size
	f := store.SanitizeFile(r.File).WithSegments([]teleplay.Segment{post})
	f.Created, f.Updated = f.Date, t.Now
	if f.User, f.Folder, err = recoveredFolder(t, cmp.Or(r.Owner, admin)); err != nil {
		return false, err
	}
	if f.ID, err = t.NewID("files"); err != nil {
		return false, err
	}
	if added, err := t.InsertFile(f, r.Upload); err != nil || !added {
		return false, err
	}
	if err := t.AgesOf(f.User).InheritByName(f); err != nil {
		return false, err
	}
	if f, err = chat.AddPiece(t, f, r.Upload); err != nil {
		return false, err
	}
	return true, t.Announce(f.User, "file", "added", f.ID)
}
