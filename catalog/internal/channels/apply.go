package channels

import (
	"context"
	"database/sql"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tasks"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Apply stores a batch of a user's channel together with its position. A post that has not changed causes no write and
// no event. Apply fails with ErrNotFound if the channel has been detached.
func (cs *Channels) Apply(ctx context.Context, user, id int32, b attach.Batch) error {
	return cs.DB.Write(ctx, "store the posts of an attached channel", func(t *store.Tx) error {
		c, err := channelOf(t, user, id)
		if err != nil {
			return err
		}
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		if err := (&writer{t: t, channel: c}).apply(b); err != nil {
			return err
		}
		return advance(t, c, b)
	})
}

// writer stores one batch.
type writer struct {
	t              *store.Tx
	channel        channel
	rows           map[int32]postRow // by message id
	histories      map[int32]history // by message id, as they were before the batch
	added, changed []int32           // ids of files
	adopted        []int32           // message ids of the posts whose files the library had before their first scan
}

func (w *writer) apply(b attach.Batch) error {
	old, err := readRows(w.t, w.channel.TelegramID, slices.Concat(idsOf(b.Posts), idsOf(b.Neighbours), b.Deleted))
	if err != nil {
		return err
	}
	w.rows = maps.Clone(old)
	if w.histories, err = readHistories(w.t, w.channel.TelegramID, slices.Concat(idsOf(b.Posts), b.Deleted)); err != nil {
		return err
	}
	if err := w.markMissing(b.Deleted, nil); err != nil { // first, so that no new piece is joined with a deleted one
		return err
	}
	for _, p := range b.Posts {
		if w.rows[p.Message], err = w.storePost(p, old[p.Message]); err != nil {
			return err
		}
		w.t.ResetTimeout()
	}
	for _, p := range b.Neighbours {
		if b.Reread.First > 0 {
			p.File.File.Name = old[p.Message].name
		}
		if w.rows[p.Message], err = w.rename(p, old[p.Message]); err != nil {
			return err
		}
	}
	for _, id := range b.Deleted {
		row := old[id]
		row.content = sql.NullString{}
		w.rows[id] = row
	}
	if err := writeRows(w.t, w.channel.TelegramID, old, w.rows); err != nil {
		return err
	}
	if err := w.markMissing(idsOf(b.Posts), b.Posts); err != nil {
		return err
	}
	if err := w.fillGaps(); err != nil {
		return err
	}
	if err := w.moveRecovered(); err != nil {
		return err
	}
	if err := w.storeDetails(slices.Concat(b.Posts, b.Neighbours)); err != nil {
		return err
	}
	return w.announce()
}

// moveRecovered moves the adopted files into the channel's folder if they are still where a restore or a rebuild has put them.
func (w *writer) moveRecovered() error {
	t, c := w.t, w.channel
	if len(w.adopted) == 0 || !c.trashed.IsZero() {
		return nil
	}
	var numbers []int32
	for _, id := range w.adopted {
		numbers = append(numbers, w.rows[id].number.Int32)
	}
	files, err := store.List(t, store.ScanID, `SELECT f.id FROM files f CROSS JOIN folders d WHERE `+t.DB.Dialect.InList("f.channel_message_id", "$1")+`
		AND f.deleted_at IS NULL AND d.id = f.folder_id AND d.parent_id IS NULL AND d.name_key = $2 ORDER BY f.id`,
		sqldb.JSONList(numbers...), store.NameKey(teleplay.RecoveredFolder))
	if err != nil || len(files) == 0 {
		return err
	}
	return t.MoveFiles(c.User, c.owner, files, c.Folder)
}

func idsOf(posts []attach.Post) []int32 {
	return slicesx.Map(posts, func(p attach.Post) int32 { return p.Message })
}

// storePost adds or changes the file of a post, and returns the post's new row.
func (w *writer) storePost(p attach.Post, row postRow) (_ postRow, err error) {
	before, h := row, w.histories[p.Message]
	if row.content, err = contentOf(p.Update); err != nil || p.File == nil {
		return row, err
	}
	now, isKnown := h.withDocument(p.File.Document)
	if row.number.Int32 == 0 {
		if row.number.Valid && before.document() == p.File.Document {
			return row, nil
		}
		row.number.Valid, row.name = true, store.SanitizeName(p.File.File.Name)
		hasMoved := h.left && !isKnown && before.document() == 0 // only an edit shows that the document is not the one that has moved
		if h.stored || hasMoved || (now.owner != 0 && now.owner != w.channel.User) {
			return row, nil // somebody else's file does not become the channel's, because detaching would remove it
		}
		if row.number.Int32 = h.adoptable(w.channel.User, now); row.number.Int32 == 0 {
			return w.addFile(p, row)
		}
		w.adopted = append(w.adopted, p.Message)
	}
	if row.number.Int32 != now.number {
		return w.edit(p, row, now)
	}
	return w.rename(p, row)
}

// markMissing marks each file of the posts with these ids whose document is not among the posts, and takes the mark from the others.
func (w *writer) markMissing(ids []int32, posts []attach.Post) error {
	var numbers []int32
	for _, id := range ids {
		for _, v := range w.histories[id].versions {
			numbers = append(numbers, v.number)
		}
	}
	if len(numbers) == 0 {
		return nil
	}
	var found []teleplay.Post
	for _, p := range posts {
		for _, v := range w.histories[p.Message].versions {
			found = append(found, teleplay.Post{Update: teleplay.Update{Message: v.number, Media: p.Media}})
		}
	}
	return tasks.MarkMissing(w.t, found, w.t.DB.Dialect.InList("channel_message_id", "$1"), sqldb.JSONList(numbers...))
}

// announce stores the events of the whole batch at once. New files of a folder in the trash go there too, and return with it.
func (w *writer) announce() error {
	t, c := w.t, w.channel
	if !c.trashed.IsZero() {
		if err := t.UpdateRows(c.owner, w.added, `UPDATE files SET deleted_at = $3`, sqldb.Time(c.trashed)); err != nil {
			return err
		}
	}
	announce := func(action string, ids []int32) error {
		return forEachOwner(t, `deleted_at IS NULL AND `+t.DB.Dialect.InList("id", "$1"), ids, func(owner int32, files []int32) error {
			return t.Announce(owner, "file", action, files...)
		})
	}
	if err := announce("added", w.added); err != nil {
		return err
	}
	return announce("changed", w.changed)
}
