package store

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Each query for files returns their segments, so no caller can forget them. A post belongs to at most one file, so
// deleting a file never takes bytes from another one.

// SelectPosts is the column of SelectFile that FilePosts reads. It costs nothing for a file with one post and no address.
const SelectPosts = `CASE WHEN f.segmented THEN (SELECT string_agg(s.number || ' ' || s.channel_message_id || ' ' || s.document_id || ' ' || s.size
		|| coalesce(` + addressText + `, ' 0 0 0 0'), ',')
		FROM segments s LEFT JOIN post_addresses a ON a.number = s.channel_message_id WHERE s.file_id = f.id)
	WHEN f.addressed THEN (SELECT '1 ' || a.number || ' ' || a.document || ' ' || f.file_size || ` + addressText + `
		FROM post_addresses a WHERE a.number = f.channel_message_id) END`

const addressText = `' ' || a.channel || ' ' || a.message || ' ' || a.tag || ' ' || CAST(a.attached AS INTEGER)`

// FilePosts reads the value of SelectPosts, which has the posts in any order, into a file. It must follow the
// column document_id, which it corrects.
type FilePosts teleplay.File

func (f *FilePosts) Scan(v any) error {
	f.Segments, f.Address = nil, posts.Address{}
	text, ok := v.(string)
	if !ok {
		return nil
	}
	segments := make([]teleplay.Segment, strings.Count(text, ",")+1)
	for row := range strings.SplitSeq(text, ",") {
		var n [8]int64
		var err error
		for i, field, rest := 0, "", row; i < len(n) && err == nil; i++ {
			field, rest, _ = strings.Cut(rest, " ")
			n[i], err = strconv.ParseInt(field, 10, 64)
		}
		if err != nil || n[0] < 1 || n[0] > int64(len(segments)) {
			return fmt.Errorf("the table segments has the invalid row %q for a file with %d segments", row, len(segments))
		}
		address := posts.Address{Channel: n[4], Message: int32(n[5]), Tag: uint16(n[6]), Attached: n[7] != 0}
		segments[n[0]-1] = teleplay.Segment{Message: int32(n[1]), Document: n[2], Size: n[3], Address: address}
	}
	*f = FilePosts(teleplay.File(*f).WithSegments(segments))
	return nil
}

// PostsWhere returns a query for the posts of all files, also of those in the trash. It has the columns
// channel_message_id, file_id and document_id (0 = unknown). The condition may use only the first.
func PostsWhere(condition string) string {
	return `SELECT channel_message_id, id AS file_id, coalesce(document_id, 0) AS document_id FROM files WHERE NOT segmented AND ` + condition +
		` UNION ALL SELECT channel_message_id, file_id, document_id FROM segments WHERE ` + condition
}

// FromPost is the end of a query for the post $1, with the columns of PostsWhere.
var FromPost = ` FROM (` + PostsWhere(`channel_message_id = $1`) + `) post`

// selectPostOfOther has a row if the post $1 belongs to another file than $2.
var selectPostOfOther = `SELECT 1` + FromPost + ` WHERE file_id <> $2`

// DocumentsWhere returns a query for the files that have the document $2 as their content or as a segment, and
// that match a condition on the table files f. It has the columns file_id and missing, which is that of the document's post.
// It leaves out attached files: their posts may vanish at any time, so they make no other copy needless.
func DocumentsWhere(condition string) string {
	condition = `NOT f.attached AND ` + condition
	return `SELECT f.id AS file_id, f.missing_at IS NOT NULL AS missing FROM files f WHERE f.document_id = $2 AND ` + condition +
		` UNION ALL SELECT f.id, s.missing FROM segments s CROSS JOIN files f WHERE s.document_id = $2 AND f.id = s.file_id AND ` + condition
}

// ContentID returns the value of files.document_id for a file with these segments; 0 = unknown. So files are
// duplicates only if all their documents are the same, and the first segment alone is no duplicate of its file.
func ContentID(segments []teleplay.Segment) int64 {
	if len(segments) == 1 {
		return segments[0].Document
	}
	var documents []byte
	for _, s := range segments {
		if s.Document == 0 {
			return 0
		}
		documents = binary.BigEndian.AppendUint64(documents, uint64(s.Document))
	}
	sum := sha256.Sum256(documents)
	return int64(binary.BigEndian.Uint64(sum[:]))
}

// PostsUsedByOther reports whether a file other than this one has one of these posts.
func (t *Tx) PostsUsedByOther(file int32, segments []teleplay.Segment) (bool, error) {
	for _, s := range segments {
		if used, err := t.Exists(selectPostOfOther, s.Message, file); err != nil || used {
			return used, err
		}
	}
	return false, nil
}

// SetPosts gives a file other posts; with one it becomes an ordinary file. The ingest jobs read the file again. The former
// posts stay in the channel, and the caller announces the change. set fails with ErrConflict if another file has
// one of the posts.
func (t *Tx) SetPosts(user, file int32, segments []teleplay.Segment) error {
	if err := teleplay.CheckSegments(segments); err != nil {
		return err
	}
	if used, err := t.PostsUsedByOther(file, segments); err != nil {
		return err
	} else if used {
		return teleplay.Fail(teleplay.ErrConflict, "already_stored", "A segment of this file belongs to another file of the library.")
	}
	if err := t.NoteKnownPosts(file); err != nil {
		return err
	}
	f, content := teleplay.File{ID: file}.WithSegments(segments), ContentID(segments)
	if n, err := t.Exec(`UPDATE files SET channel_message_id = $3, document_id = $4, file_size = $5, segmented = $6, missing_at = NULL, updated_at = $7,
		addressed = $8, attached = $9 WHERE user_id = $1 AND id = $2`,
		user, file, f.Message, sqldb.NullIfZero(content), f.Size, f.Segments != nil, sqldb.Time(t.Now), !f.Address.IsZero(), f.Address.Attached); err != nil {
		return err
	} else if n == 0 {
		return teleplay.Fail(teleplay.ErrNotFound, "", NoFile)
	}
	if _, err := t.Exec(`DELETE FROM segments WHERE file_id = $1`, file); err != nil {
		return err
	}
	if err := t.insertSegments(f); err != nil {
		return err
	}
	if err := t.NoteDuplicate(user, content); err != nil {
		return err
	}
	return t.RepeatTasks(file)
}

// ReplaceSegment gives a segment of a user's file outside the trash a new post with the same document. It
// returns false if the file has no such segment.
func (t *Tx) ReplaceSegment(user, file, post int32, document int64) (bool, error) {
	if n, err := t.Exec(`UPDATE segments SET channel_message_id = $3, missing = false WHERE file_id = $2 AND number = (
		SELECT s.number FROM segments s JOIN files f ON f.id = s.file_id
		WHERE f.user_id = $1 AND f.id = $2 AND f.deleted_at IS NULL AND NOT f.attached AND s.document_id = $4
		ORDER BY s.missing DESC, s.number LIMIT 1)`, user, file, post, document); err != nil || n == 0 {
		return false, err
	}
	_, err := t.Exec(`UPDATE files SET channel_message_id = (SELECT channel_message_id FROM segments WHERE file_id = $1 AND number = 1), updated_at = $2,
		missing_at = CASE WHEN EXISTS (SELECT 1 FROM segments WHERE file_id = $1 AND missing) THEN missing_at END WHERE id = $1`, file, sqldb.Time(t.Now))
	return true, err
}

func (t *Tx) insertSegments(f teleplay.File) error {
	for i, s := range f.Segments {
		if _, err := t.Exec(`INSERT INTO segments (file_id, number, channel_message_id, document_id, size) VALUES ($1, $2, $3, $4, $5)`,
			f.ID, i+1, s.Message, s.Document, s.Size); err != nil {
			return err
		}
	}
	return nil
}

// DeleteFileRows deletes files of a user for good, but leaves their posts in the channel. It also cancels each unsent
// reply of the bot that is about only one of these files. The rows in bot_inbox stay, because they record that the
// bot has handled the messages.
func (t *Tx) DeleteFileRows(user int32, ids []int32) error {
	if err := t.AgesOf(user).Remember(ids); err != nil {
		return err
	}
	if err := t.Entries().Outlive(ids); err != nil {
		return err
	}
	fromFiles := ` FROM files WHERE user_id = $1 AND ` + t.DB.Dialect.InList("id", "$2")
	if err := t.NoteKnownPosts(ids...); err != nil {
		return err
	}
	otherVersion := `SELECT min(o.id) FROM files v CROSS JOIN files o` + t.DB.Dialect.IndexedBy("files_work_roles") + `WHERE v.id = keeps.file_id
		AND v.` + IsFilmRole + ` AND o.work_id = v.work_id AND o.` + IsFilmRole + ` AND o.deleted_at IS NULL AND NOT ` + t.DB.Dialect.InList("o.id", "$2")
	for _, query := range []string{
		// The keep of a film outlives one of its versions.
		`UPDATE keeps SET file_id = coalesce((` + otherVersion + `), file_id) WHERE one_version AND file_id IN (SELECT id` + fromFiles + `)`,
		// After the last version it waits for the next one; see works_choices_follow.go.
		`UPDATE keeps SET file_id = NULL, series = 'waiting', season = -1
			WHERE file_id IN (SELECT id` + fromFiles + `) AND EXISTS (SELECT 1 FROM work_choices c WHERE c.keep_id = keeps.id)`,
		// The condition matches the JSON that StoredReply has for a single file.
		`UPDATE bot_inbox SET owed = NULL WHERE owed IN (SELECT '{"file":' || id || '}'` + fromFiles + `)`,
		`DELETE FROM links WHERE user_id = $1 AND file_id IN (SELECT id` + fromFiles + `)`,
		`DELETE FROM thumbs WHERE file_id IN (SELECT id` + fromFiles + `)`,
		`DELETE FROM plays WHERE kind = '' AND file_id IN (SELECT id` + fromFiles + `)`, // the others count for later versions
		`INSERT INTO former_episodes SELECT work_id, work_order, episode_number, last_episode` + fromFiles + `
			AND ` + WithoutIndex(`work_id IS NOT NULL AND role IN ('episode', 'special')`) + `
			AND NOT EXISTS (SELECT 1 FROM arrivals WHERE file_id = files.id) ON CONFLICT DO NOTHING`,
		`DELETE` + fromFiles, // the database also deletes the segments, and the playback positions and favourites of all users
	} {
		if _, err := t.Exec(query, user, sqldb.JSONList(ids...)); err != nil {
			return err
		}
	}
	return nil
}

// selectJoined is the column of SelectFile for File.Joined.
const selectJoined = `CASE WHEN f.segmented AND f.user_id = $1
	THEN EXISTS (SELECT 1 FROM segment_sets j WHERE j.file_id = f.id AND j.pieces IS NOT NULL) ELSE false END`
