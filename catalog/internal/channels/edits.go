package channels

import (
	"errors"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/chat"
	"github.com/teleplay/teleplay/catalog/internal/keeps"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tasks"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// edit is for a post that has another document than the file in its row, and returns the new row. The file gets the
// document if it may. Otherwise it becomes missing, and the document a second file. If the post is edited back, it returns
// to the first file.
func (w *writer) edit(p attach.Post, row postRow, now version) (postRow, error) {
	f, err := w.fileWith(row.number.Int32)
	if err != nil || (f.ID == 0 && now.owner == 0) { // a deleted file stays away
		return row, err
	}
	replace, err := w.mayReplace(f)
	if err != nil {
		return row, err
	}
	if now.owner != 0 {
		if replace && f.Segments == nil {
			if err := w.remove(f); err != nil {
				return row, err
			}
		}
		row.number.Int32 = now.number
		return w.rename(p, row)
	}
	at := slices.IndexFunc(f.Posts(), func(s teleplay.Segment) bool { return s.Message == row.number.Int32 })
	if replace && f.Segments != nil {
		former, err := chat.PiecesOf(w.t, f)
		if err != nil {
			return row, err
		}
		replace = f.Joined && fits(former, at, store.SanitizeFile(p.File.File))
	}
	if replace {
		return w.replaceFile(p, row, f, at)
	}
	return w.addSecondFile(p, row, f)
}

// addSecondFile makes the new document of a post a file of its own, and returns the post's new row.
func (w *writer) addSecondFile(p attach.Post, row postRow, first teleplay.File) (_ postRow, err error) {
	if err := w.markMissing([]int32{p.Message}, nil); err != nil {
		return row, err
	}
	if row, err = w.addFile(p, row); err != nil || row.number.Int32 == 0 {
		return row, err
	}
	return row, w.t.AgesOf(w.channel.owner).EditedBeside(first.ID, w.added[len(w.added)-1])
}

// reaches reports whether the person who has attached the channel owns a file, or may still add files beside it.
func (w *writer) reaches(f teleplay.File) (bool, error) {
	if f.User == w.channel.User {
		return true, nil
	}
	owner, err := w.t.TargetOwner(w.channel.User, f.Folder)
	if errors.Is(err, teleplay.ErrNotFound) || errors.Is(err, teleplay.ErrViewOnly) {
		return false, nil
	}
	return owner == f.User, err
}

// mayReplace reports whether the channel may give a file other bytes. Those of a kept file may be its last copy.
func (w *writer) mayReplace(f teleplay.File) (bool, error) { return w.mayChange(f, keeps.Kept) }

func (w *writer) mayChange(f teleplay.File, keptAmong func(*store.Tx, []int32) (map[int32]bool, error)) (bool, error) {
	if reaches, err := w.reaches(f); err != nil || !reaches {
		return false, err
	}
	if published, err := w.isPublished(f); err != nil || published {
		return false, err
	}
	kept, err := keptAmong(w.t, []int32{f.ID})
	return !kept[f.ID], err
}

// isPublished reports whether the public link of a folder shows a file, but would not show a new post of its channel.
func (w *writer) isPublished(f teleplay.File) (bool, error) {
	aboveFile, err := w.t.Ancestors(f.User, f.Folder)
	if err != nil {
		return false, err
	}
	aboveChannel, err := w.t.Ancestors(w.channel.owner, w.channel.Folder)
	if err != nil {
		return false, err
	}
	aboveFile = slices.DeleteFunc(aboveFile, func(id int32) bool { return slices.Contains(aboveChannel, id) })
	return w.t.Exists(`SELECT 1 FROM links WHERE user_id = $1 AND `+w.t.DB.Dialect.InList("folder_id", "$2"), f.User, sqldb.JSONList(aboveFile...))
}

// remove deletes a file whose post now belongs to another file.
func (w *writer) remove(f teleplay.File) error {
	if err := w.t.Announce(f.User, "file", "removed", f.ID); err != nil {
		return err
	}
	return w.t.DeleteFileRows(f.User, []int32{f.ID})
}

// replaceFile makes the document of a post the segment with the index at, and returns the post's new row.
func (w *writer) replaceFile(p attach.Post, row postRow, f teleplay.File, at int) (_ postRow, err error) {
	segments := slices.Clone(f.Posts())
	if segments[at], err = w.segmentOf(p); err != nil {
		return row, err
	}
	if err := w.setPosts(f, segments, *p.File); err != nil {
		return row, err
	}
	row.number.Int32 = segments[at].Message
	if f.Segments != nil {
		return w.rename(p, row)
	}
	name := store.SanitizeName(p.File.File.Name)
	was, is := workOf(row.name, row.readsAs, f.Kind), workOf(name, p.File.ReadsAs, p.File.File.Kind)
	if is.Kind != "" && is != was {
		if err := leaveWork(w.t, f); err != nil {
			return row, err
		}
	}
	if row, err = w.rename(p, row); err != nil || name == f.Name {
		return row, err
	}
	return row, w.offerPiece(row.number.Int32)
}

// setPosts gives a file other posts. If they have other documents, nobody has chosen to publish these or to show them to a child.
func (w *writer) setPosts(f teleplay.File, segments []teleplay.Segment, u teleplay.Upload) error {
	t := w.t
	missing, err := missingPosts(t, f)
	if err != nil {
		return err
	}
	if err := t.AgesOf(f.User).Remember([]int32{f.ID}); err != nil {
		return err
	}
	if err := t.SetPosts(f.User, f.ID, segments); err != nil {
		return err
	}
	w.changed = append(w.changed, f.ID)
	err = tasks.MarkMissing(t, nil, t.DB.Dialect.InList("channel_message_id", "$1"), sqldb.JSONList(missing...))
	if err != nil || sameDocuments(f, segments) {
		return err
	}
	if err := t.NoteUrgentIf(t.Exec(`DELETE FROM links WHERE user_id = $1 AND file_id = $2`, f.User, f.ID)); err != nil {
		return err
	}
	if err := t.AgesOf(f.User).Edited(f.ID, w.channel.Folder); err != nil {
		return err
	}
	if f.Segments != nil { // a piece says nothing about the whole
		u = teleplay.Upload{File: teleplay.File{MIME: f.MIME, Kind: f.Kind}, DC: u.DC}
	}
	return replaceDetails(t, f, u)
}

func sameDocuments(f teleplay.File, segments []teleplay.Segment) bool {
	return slices.EqualFunc(f.Posts(), segments, func(a, b teleplay.Segment) bool { return a.Document == b.Document })
}

// workOf returns the kind, key and year of the work that a post names by itself.
func workOf(name, readsAs string, kind teleplay.FileKind) works.Name {
	if kind != teleplay.Video {
		return works.Name{}
	}
	n := works.Group([]works.File{{ID: 1, Name: name, ReadsAs: readsAs, Kind: kind, Attached: true}})[0].Work
	return works.Name{Kind: n.Kind, Key: n.Key, Year: n.Year}
}

// leaveWork is for a file that has become another film. The name and the work that a person has chosen for the former one
// would keep the ratings of the new one away.
func leaveWork(t *store.Tx, f teleplay.File) error {
	for _, statement := range []string{
		`UPDATE works SET regroup_due = true WHERE id = (SELECT work_id FROM files WHERE id = $1)`,
		`UPDATE files SET renamed = false, correction = NULL, work_id = NULL, work_name = NULL, role = '' WHERE id = $1`,
		// The triggers notice nothing if a person had given the file its new name already.
		`INSERT INTO changed_folders (user_id, folder_id) SELECT user_id, coalesce(folder_id, 0) FROM files WHERE id = $1
			ON CONFLICT (user_id, folder_id) DO UPDATE SET started = false`,
		`INSERT INTO changed_files SELECT u.id, f.id FROM files f JOIN large_units u ON u.id = coalesce(f.folder_id, -f.user_id)
			WHERE f.id = $1 ON CONFLICT DO NOTHING`,
	} {
		if _, err := t.Exec(statement, f.ID); err != nil {
			return err
		}
	}
	return nil
}
