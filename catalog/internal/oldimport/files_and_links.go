package oldimport

import (
	"cmp"
	"context"
	"crypto/sha256"
	"database/sql"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/chat"
	"github.com/teleplay/teleplay/catalog/internal/logins"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func (i *importRun) importFiles(ctx context.Context, progress func(done, all int)) error {
	all, err := i.old.count(ctx, "files")
	if err != nil {
		return err
	}
	for done, last := 0, int64(math.MinInt32); ; { // the first query must also find rows with a negative id, so that the import reports them
		rows, err := i.old.rows(ctx, "files", fmt.Sprintf("WHERE id > $1 ORDER BY id LIMIT %d", importBatchSize), last)
		if err != nil {
			return err
		}
		if len(rows) == 0 {
			break
		}
		i.filesLeft = all - done
		if err := i.db.Write(ctx, "import files", func(t *store.Tx) error { return i.importFileBatch(t, rows) }); err != nil {
			return err
		}
		last, _ = rows[len(rows)-1].value("id").(int64)
		done += len(rows)
		progress(done, all)
	}
	for _, file := range slices.Sorted(maps.Keys(i.progress)) {
		for _, r := range i.progress[file] {
			i.skip(&i.result.Progress, r, "its file does not exist")
		}
	}
	return nil
}

func (i *importRun) importFileBatch(t *store.Tx, rows []*oldRow) error {
	// Both hold ids of files, by user: added has the files that are new in this library, watched those that were
	// already here and get a playback position.
	added, watched := map[int32][]int32{}, map[int32][]int32{}
	for _, r := range rows {
		f, isNew, err := i.importFile(t, r)
		if err != nil {
			return err
		}
		if isNew {
			added[f.User] = append(added[f.User], f.ID)
		}
		if f.ID == 0 {
			continue // this file is not imported; importFiles reports its playback positions at the end
		}
		for _, p := range i.progress[r.rowID()] {
			imported, err := i.importProgress(t, p, f)
			if err != nil {
				return err
			}
			if imported && !isNew {
				watched[f.User] = append(watched[f.User], f.ID)
			}
		}
		delete(i.progress, r.rowID())
	}
	for _, user := range slices.Sorted(maps.Keys(added)) {
		if err := t.Announce(user, "file", "added", added[user]...); err != nil {
			return err
		}
	}
	for _, user := range slices.Sorted(maps.Keys(watched)) {
		if err := t.AddEvents(user, "progress", "changed", watched[user]...); err != nil {
			return err
		}
	}
	return nil
}

// importFile imports a file of the old library. If this library already has a file with the same
// message in the storage channel, or once had one that an import added, importFile returns that
// file instead. The returned file has at least the fields that importProgress needs. Its ID is 0 if
// the old file cannot be imported.
func (i *importRun) importFile(t *store.Tx, r *oldRow) (f teleplay.File, isNew bool, err error) {
	oldID := r.rowID()
	f = teleplay.File{
		User: i.users[r.id("user_id")], Message: int32(r.number("channel_message_id", 1, math.MaxInt32)),
		Size: r.number("file_size", 0, teleplay.MaxFileSize), Name: r.text("file_name"), MIME: r.text("mime_type"),
		Created: r.time("created_at", t.Now), Updated: r.time("updated_at", t.Now),
	}
	folder, bad := i.folders[r.id("folder_id")], strings.Join(r.problems, ", ")
	// A file is imported even if its duration, width or height is invalid.
	f.Duration, f.Width, f.Height = r.seconds("duration"), int(r.number("width", 0, math.MaxInt32)), int(r.number("height", 0, math.MaxInt32))
	switch {
	case bad != "":
		i.skip(&i.result.Files, r, bad)
		return f, false, nil
	case f.User == 0:
		i.skip(&i.result.Files, r, "its owner does not exist")
		return f, false, nil
	case i.messages[f.Message] != 0:
		i.skip(&i.result.Files, r, fmt.Sprintf("file %d of the old library already uses message %d of the storage channel", i.messages[f.Message], f.Message))
		return f, false, nil
	}
	i.messages[f.Message] = oldID
	if f.ID, err = importedID(t, "file", int64(f.Message), time.Time{}); err != nil || f.ID != 0 {
		i.result.Files.Known++
		return f, false, err
	}
	here, segmented := teleplay.File{Message: f.Message}, false
	query := `SELECT id, user_id, segmented FROM files WHERE id IN (SELECT file_id` + store.FromPost + `)`
	if err = t.Row(query, f.Message).Scan(&here.ID, &here.User, &segmented); !errors.Is(err, sql.ErrNoRows) {
		i.result.Files.Known++
		if segmented { // a position in one segment is no position in the whole file
			here.ID = 0
		}
		return here, false, err
	}
	if folder.user == f.User {
		f.Folder = folder.id
	}
	if f.Folder == 0 && r.id("folder_id") != 0 {
		i.reportMoved(r, parentMissing)
	}
	f, err = i.addFile(t, r, f)
	return f, true, err
}

func (i *importRun) addFile(t *store.Tx, r *oldRow, f teleplay.File) (_ teleplay.File, err error) {
	oldName := f.Name
	f = store.SanitizeFile(f)
	i.reportRenamed(r, oldName, f.Name)
	f.Kind = importedKind(r.text("file_type"), f)
	if f.ID, err = i.newFileID(t); err != nil {
		return f, err
	}
	if _, err := t.InsertFile(f, teleplay.Upload{Thumb: r.text("thumbnail_file_id") != ""}); err != nil {
		return f, err
	}
	if err := chat.ClaimPost(t, f); err != nil {
		return f, err
	}
	if err := i.addLink(t, f, r.text("public_hash")); err != nil {
		return f, err
	}
	i.result.Files.Added++
	return f, noteImported(t, "file", int64(f.Message), time.Time{}, f.ID)
}

// newFileID draws the random ids for all remaining files at once, and returns them in ascending order. In a random
// order, each file would change other pages of the table and its indexes, which costs more the larger these are.
func (i *importRun) newFileID(t *store.Tx) (id int32, err error) {
	if len(i.fileIDs) == 0 {
		if err = t.RaiseTimeout(); err == nil {
			i.fileIDs, err = t.NewIDs("files", max(1, i.filesLeft))
		}
		if err != nil {
			return 0, err
		}
	}
	id, i.fileIDs = i.fileIDs[0], i.fileIDs[1:]
	if taken, err := t.Exists(`SELECT 1 FROM files WHERE id = $1`, id); err != nil || !taken {
		return id, err
	}
	return t.NewID("files") // a file that was added between two batches has got this id
}

// addLink makes a public link of the old library work here for a limited time. The link has no salt
// from which its token could be computed, so apps cannot show its URL. If the user shares the file
// here, it gets another link, and the old one still works.
func (i *importRun) addLink(t *store.Tx, f teleplay.File, token string) error {
	if token == "" {
		return nil
	}
	hash := sha256.Sum256([]byte(token))
	if exists, err := t.Exists(`SELECT 1 FROM links WHERE token_hash = $1`, hash[:]); err != nil || exists {
		return err
	}
	i.result.Links++
	_, err := logins.AddLink(t, teleplay.Link{User: f.User, File: f.ID, Salt: []byte{}, Hash: hash[:], Expires: t.Now.Add(i.linkLife)})
	return err
}

// importedKind returns the kind of an imported file. The old library calls some films documents, so
// the MIME type and the extension also count.
func importedKind(kind string, f teleplay.File) teleplay.FileKind {
	top, _, _ := strings.Cut(strings.ToLower(f.MIME), "/")
	for _, k := range []teleplay.FileKind{teleplay.Video, teleplay.Audio, teleplay.Image} {
		if kind == string(k) || top == string(k) {
			return k
		}
	}
	byName, _ := teleplay.KindByName(f.Name)
	return cmp.Or(byName, teleplay.Document)
}
