package chat

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/ingest/pieces"
	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// formerPiece has what a piece needs, besides its segment, to become a file again.
type formerPiece struct {
	Name   string    `json:"name"`
	MIME   string    `json:"mime,omitempty"`
	Source int32     `json:"source,omitempty"` // id of the sender's message to the bot
	DC     int       `json:"dc,omitempty"`
	Date   time.Time `json:"date,omitzero"`
}

// SelectSetFiles selects the waiting pieces and the joined files with the whole name $1.
var SelectSetFiles = store.SelectFileAsOwner + `WHERE f.id IN (SELECT file_id FROM segment_sets WHERE whole = $1) AND f.deleted_at IS NULL `

// AddPiece is called for each new file. If the file was sent to the bot or is attached, and is the last missing piece of a set,
// it joins the set and returns the joined file; otherwise it returns f. The caller announces the result.
func AddPiece(t *store.Tx, f teleplay.File, u teleplay.Upload) (teleplay.File, error) {
	name, isPiece := pieces.Parse(f.Name)
	if !isPiece || (u.Source == 0 && !f.Address.Attached) || u.Again || f.Segments != nil {
		return f, nil
	}
	if err := awaitPieces(t, name.Whole, f); err != nil {
		return f, err
	}
	found, err := store.List(t, store.ScanFile, SelectSetFiles+`AND f.user_id = $2 AND coalesce(f.folder_id, 0) = $3 AND (f.source_chat = $4 OR f.attached)
		AND f.missing_at IS NULL ORDER BY f.source_message DESC, f.message_date DESC`, name.Whole, f.User, f.Folder, u.Chat)
	if err != nil {
		return f, err
	}
	found = joinableWith(f, found)
	set := pieces.SetOf(name, slices.DeleteFunc(slices.Clone(found), func(f teleplay.File) bool { return f.Joined }))
	if i := slices.IndexFunc(found, func(f teleplay.File) bool { return f.Joined }); i >= 0 && len(set.Files) == 1 {
		set, err = extendSet(t, found[i], name, set)
	}
	if err != nil || set.State != pieces.Complete {
		return f, err
	}
	return joinSet(t, set)
}

// joinableWith removes the files that cannot be one file with f: all its posts are stored, or attached in one channel.
func joinableWith(f teleplay.File, files []teleplay.File) []teleplay.File {
	return slices.DeleteFunc(files, func(other teleplay.File) bool {
		return other.Address.Attached != f.Address.Attached || (f.Address.Attached && other.Address.Channel != f.Address.Channel)
	})
}

// awaitPieces records that pieces are to be joined when their set is complete.
func awaitPieces(t *store.Tx, whole string, files ...teleplay.File) error {
	for _, f := range files {
		if _, err := t.Exec(`INSERT INTO segment_sets (file_id, whole) VALUES ($1, $2)`, f.ID, whole); err != nil {
			return err
		}
	}
	return nil
}

// extendSet separates a joined file if the one piece in set shows that it is not whole, and returns the set with all pieces.
// A piece of another file with the same name does not fit: its number is taken, or it follows a short piece.
func extendSet(t *store.Tx, joined teleplay.File, name pieces.Name, set pieces.Set) (pieces.Set, error) {
	former, err := PiecesOf(t, joined)
	all := pieces.SetOf(name, append(former, set.Files...))
	if err != nil || len(all.Files) <= len(former) || (!all.State.CanJoin() && all.State != pieces.Incomplete) {
		return set, err
	}
	if former, err = SeparateFile(t, joined); err != nil {
		return set, err
	}
	return pieces.SetOf(name, append(former, set.Files...)), awaitPieces(t, name.Whole, former...)
}

// setOf returns what SegmentSets.Of describes. A piece whose sender is not known belongs to any sender.
func setOf(t *store.Tx, user, id int32) (pieces.Set, error) {
	f, err := t.OwnFile(user, id)
	name, isPiece := pieces.Parse(f.Name)
	if err != nil || !isPiece {
		return pieces.Set{}, err
	}
	if err := t.RaiseTimeout(); err != nil {
		return pieces.Set{}, err
	}
	files, err := store.List(t, store.ScanFile, store.SelectFile+`WHERE f.user_id = $1 AND coalesce(f.folder_id, 0) = $2 AND f.deleted_at IS NULL
		AND substr(f.file_name, 1, $3) = $4 AND NOT f.segmented AND f.missing_at IS NULL
		AND coalesce(f.source_chat = (SELECT source_chat FROM files WHERE id = $5), true)`, user, f.Folder, utf8.RuneCountInString(name.Whole), name.Whole, id)
	return pieces.SetOf(name, joinableWith(f, files)), err
}

// setToJoin does what setOf does. The set may also be in another person's folder that receives the user's files from the
// bot, if the user has sent all its pieces.
func setToJoin(t *store.Tx, user, id int32) (pieces.Set, error) {
	set, refusal := setOf(t, user, id)
	if !errors.Is(refusal, teleplay.ErrOwnerOnly) {
		return set, refusal
	}
	to, err := botTargetOf(t, user)
	if err != nil {
		return set, err
	}
	if set, err = setOf(t, to.owner, id); errors.Is(err, teleplay.ErrNotFound) || (err == nil && len(set.Files) == 0) {
		return set, refusal
	}
	for i := 0; err == nil && i < len(set.Files); i++ {
		var sent bool
		sent, err = t.Exists(`SELECT 1 FROM files f JOIN users u ON u.telegram_id = f.source_chat
			WHERE f.id = $1 AND f.folder_id = $2 AND u.id = $3`, set.Files[i].ID, to.folder, user)
		if err == nil && !sent {
			err = refusal
		}
	}
	return set, err
}

// joinSet replaces the pieces by one file, which the caller announces. The file counts as sent with the newest piece.
func joinSet(t *store.Tx, set pieces.Set) (f teleplay.File, err error) {
	first := set.Files[0]
	kind, _ := teleplay.KindByName(set.Whole)
	f = teleplay.File{User: first.User, Folder: first.Folder, Date: first.Date, Updated: t.Now,
		Name: set.Whole, Kind: cmp.Or(kind, teleplay.Document), MIME: filetype.MediaType(set.Whole)}
	var newest teleplay.Upload
	var former []formerPiece
	var readsAs string
	for _, p := range set.Files {
		u, err := originOf(t, p.ID)
		if err != nil {
			return f, err
		}
		readsAs = cmp.Or(readsAs, u.ReadsAs)
		if u.Source >= newest.Source {
			newest = u
		}
		f.Created = teleplay.Later(f.Created, p.Created)
		f.Segments, former = append(f.Segments, p.Posts()...), append(former, formerPiece{p.Name, p.MIME, u.Source, u.DC, p.Date})
	}
	newest.ReadsAs = readsAs
	if name, isPiece := pieces.Parse(readsAs); isPiece {
		newest.ReadsAs = name.Whole
	}
	age, err := removeFiles(t, set.Files...)
	if err != nil {
		return f, err
	}
	if f, err = insertInPlace(t, f.WithSegments(f.Segments), newest, age); err != nil {
		return f, err
	}
	const insert = `INSERT INTO segment_sets (file_id, whole, pieces) VALUES ($1, $2, $3)`
	if _, err := t.Exec(insert, f.ID, set.Whole, sqldb.AsJSON(&former)); err != nil {
		return f, err
	}
	if name, _ := pieces.Parse(first.Name); name.HasMetadata() {
		err = trashMetadata(t, f, newest.Chat)
	}
	return f, err
}

// trashMetadata moves the metadata file to the trash that came before the pieces of f. It has the name of the film, but
// does not play.
func trashMetadata(t *store.Tx, f teleplay.File, sender int64) error {
	ids, err := store.List(t, store.ScanID, `SELECT id FROM files WHERE user_id = $1 AND coalesce(folder_id, 0) = $2 AND name_sort = $3 AND deleted_at IS NULL
		AND file_name = $4 AND file_size <= $5 AND NOT segmented AND source_chat = $6 ORDER BY created_at DESC LIMIT 1`,
		f.User, f.Folder, store.KeysOf(f.Name, f.Kind).Sort, f.Name, pieces.MaxMetadata, sender)
	if err != nil || len(ids) == 0 {
		return err
	}
	if _, err := t.Exec(`UPDATE bot_inbox SET owed = NULL WHERE owed = $1`, sqldb.AsJSON(&store.StoredReply{File: ids[0]})); err != nil {
		return err
	}
	if err := t.UpdateRows(f.User, ids, `UPDATE files SET deleted_at = $3`, sqldb.Time(t.TrashTime())); err != nil {
		return err
	}
	return t.Announce(f.User, "file", "removed", ids...)
}

func formerPieces(t *store.Tx, f teleplay.File) (former []formerPiece, err error) {
	err = t.Row(`SELECT pieces FROM segment_sets WHERE file_id = $1`, f.ID).Scan(sqldb.AsJSON(&former))
	if err == nil && len(former) != len(f.Segments) {
		err = fmt.Errorf("file %d has %d segments, but was joined from %d pieces", f.ID, len(f.Segments), len(former))
	}
	return former, err
}

// file returns the piece as a file without an id. It is the segment with the index i of the joined file f.
func (p formerPiece) file(f teleplay.File, i int) teleplay.File {
	return teleplay.File{
		User:    f.User,
		Folder:  f.Folder,
		Name:    p.Name,
		MIME:    p.MIME,
		Kind:    teleplay.Document,
		Date:    p.Date,
		Created: f.Created,
	}.WithSegments(f.Segments[i : i+1])
}

// PiecesOf returns the pieces of a joined file, without ids. For another file it returns this file.
func PiecesOf(t *store.Tx, f teleplay.File) (files []teleplay.File, err error) {
	if !f.Joined {
		return []teleplay.File{f}, nil
	}
	former, err := formerPieces(t, f)
	for i := 0; err == nil && i < len(former); i++ {
		files = append(files, former[i].file(f, i))
	}
	return files, err
}

// SeparateFile replaces a joined file by its pieces, and announces them.
func SeparateFile(t *store.Tx, f teleplay.File) (files []teleplay.File, err error) {
	former, err := formerPieces(t, f)
	if err != nil {
		return nil, err
	}
	origin, err := originOf(t, f.ID)
	if err != nil {
		return nil, err
	}
	missing, err := store.List(t, store.ScanID, `SELECT channel_message_id FROM segments WHERE file_id = $1 AND missing`, f.ID)
	if err != nil {
		return nil, err
	}
	age, err := removeFiles(t, f)
	if err != nil {
		return nil, err
	}
	var ids []int32
	for i, p := range former {
		piece := p.file(f, i)
		piece.Updated = t.Now
		u := teleplay.Upload{Chat: origin.Chat, Document: piece.Document, DC: p.DC, ReadsAs: origin.ReadsAs}
		if origin.Source != 0 { // otherwise the library has a new bot, which uses the old message ids again
			u.Source = p.Source
		}
		if piece, err = insertInPlace(t, piece, u, age); err == nil && slices.Contains(missing, piece.Message) {
			piece.Missing = t.Now
			_, err = t.Exec(`UPDATE files SET missing_at = $2 WHERE id = $1`, piece.ID, sqldb.Time(t.Now))
		}
		if err != nil {
			return nil, err
		}
		files, ids = append(files, piece), append(ids, piece.ID)
	}
	return files, t.Announce(f.User, "file", "added", ids...)
}

// originOf returns the fields Chat, Source, DC and ReadsAs of a file.
func originOf(t *store.Tx, id int32) (u teleplay.Upload, err error) {
	err = t.Row(`SELECT coalesce(source_chat, 0), coalesce(source_message, 0), coalesce(dc, 0), reads_as FROM files WHERE id = $1`,
		id).Scan(&u.Chat, &u.Source, &u.DC, &u.ReadsAs)
	return u, err
}

// fileAge has the columns of a file that hide it from children.
type fileAge struct {
	min                                *int // nil = none
	inherited, unapproved, wasAttached bool
}

// removeFiles deletes files of one owner from the library, but not their posts. It returns their strictest age.
func removeFiles(t *store.Tx, files ...teleplay.File) (age fileAge, err error) {
	ids := teleplay.FileIDs(files)
	slices.Sort(ids)
	user := files[0].User
	if err := t.Row(`SELECT max(min_age), count(*) FILTER (WHERE age_inherited) > 0, count(*) FILTER (WHERE unapproved) > 0,
		count(*) FILTER (WHERE was_attached) > 0 FROM files WHERE `+t.DB.Dialect.InList("id", "$1"),
		sqldb.JSONList(ids...)).Scan(&age.min, &age.inherited, &age.unapproved, &age.wasAttached); err != nil {
		return age, err
	}
	if err := t.NoteTrashed(user, ids, nil); err != nil {
		return age, err
	}
	if err := t.Announce(user, "file", "removed", ids...); err != nil {
		return age, err
	}
	if err := t.DeleteFileRows(user, ids); err != nil {
		return age, err
	}
	return age, t.PruneDuplicates(user)
}

// insertInPlace adds a file with a new id and this minimum age.
func insertInPlace(t *store.Tx, f teleplay.File, u teleplay.Upload, age fileAge) (_ teleplay.File, err error) {
	t.ResetTimeout()
	if f.ID, err = t.NewID("files"); err != nil {
		return f, err
	}
	f = store.SanitizeFile(f)
	added, err := t.InsertFile(f, u)
	if err == nil && !added && u.Source != 0 { // another file came from the same message
		u.Source = 0
		added, err = t.InsertFile(f, u)
	}
	if err == nil && !added {
		err = fmt.Errorf("post %d belongs to another file", f.Message)
	}
	if err == nil && age != (fileAge{}) {
		err = t.UpdateRows(f.User, []int32{f.ID}, `UPDATE files SET min_age = $3, age_inherited = $4, unapproved = $5, was_attached = $6`,
			age.min, age.inherited, age.unapproved, age.wasAttached)
	}
	return f, err
}
