package backups

import (
	"cmp"
	"context"

	"github.com/teleplay/teleplay/catalog/internal/chat"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// addAttached adds the file of a person's own post to the folder for recovered files, unless the storage channel is
// attached: then its scan will add the file. The post repairs no missing file, because purging that file would delete it.
func addAttached(t *store.Tx, r teleplay.Recovered, admin int64) (added bool, err error) {
	address, scanned := r.File.Address, false
	const query = `SELECT channel, channel IN (SELECT channel FROM attached_channels WHERE NOT detached AND folder_id IS NOT NULL)
		FROM (SELECT ` + store.CurrentChannel + ` AS channel) storage`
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
	if err := t.Announce(f.User, "file", "added", f.ID); err != nil {
		return false, err
	}
	return true, chat.UnmixBeside(t, f)
}

// MarkOnceAttached records that the files with these posts in the current channel have come from people's own posts.
func (bs Backups) MarkOnceAttached(ctx context.Context, messages []int32) error {
	return bs.DB.Write(ctx, "mark the files that were attached", func(t *store.Tx) error {
		listed := store.CurrentPosts(t.DB.Dialect.InList("message", "$1"))
		_, err := t.Exec(`UPDATE files SET was_attached = true WHERE NOT was_attached AND id IN (SELECT file_id FROM (`+listed+`) posts)`,
			sqldb.JSONList(messages...))
		return err
	})
}
