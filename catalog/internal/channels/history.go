package channels

import (
	"database/sql"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// history is what the library knows of a post besides its row. It outlives detaching.
type history struct {
	versions []version
	age      sql.NullInt32 // the strictest of its present and former files
	stored   bool          // the bot has made the post
	left     bool          // a file has moved from it to another post
}

// version is one of the documents that an attached post has had.
type version struct {
	number   int32
	document int64
	owner    int32 // of its file; 0 = it has none
	missing  bool
}

func (h history) withDocument(document int64) (_ version, found bool) {
	return slicesx.Find(h.versions, func(v version) bool { return v.document == document })
}

// adoptable returns the number of the user's file that a restore or an earlier attachment has left of the post, or 0. now is
// the post's present version. A file that is known to have lost the post does not follow it again.
func (h history) adoptable(user int32, now version) int32 {
	if now.owner == user {
		return now.number
	}
	for _, v := range h.versions {
		if v.owner == user && !v.missing {
			return v.number
		}
	}
	return 0
}

// readHistories returns the histories of posts by their ids.
func readHistories(t *store.Tx, channel int64, ids []int32) (map[int32]history, error) {
	inList := func(column string) string { return t.DB.Dialect.InList(column, "$2") }
	all := map[int32]history{}
	if _, err := store.List(t, func(s store.Scanner) (id int32, err error) {
		var v version
		var age sql.NullInt32
		err = s.Scan(&id, &v.number, &v.document, (*sqldb.NullID)(&v.owner), &v.missing, &age)
		h := all[id]
		h.versions = append(h.versions, v)
		if age.Valid && age.Int32 >= h.age.Int32 {
			h.age = age
		}
		all[id] = h
		return id, err
	}, `SELECT a.message, a.number, a.document, f.user_id, f.missing_at IS NOT NULL, coalesce(f.min_age, a.former_age)
		FROM post_addresses a LEFT JOIN files f ON f.id = coalesce(
			(SELECT id FROM files WHERE channel_message_id = a.number), (SELECT file_id FROM segments WHERE channel_message_id = a.number))
		WHERE a.attached AND a.channel = $1 AND `+inList("a.message"), channel, sqldb.JSONList(ids...)); err != nil {
		return nil, err
	}
	_, err := store.List(t, func(s store.Scanner) (id int32, err error) {
		var left bool
		err = s.Scan(&id, &left)
		h := all[id]
		h.left, h.stored = h.left || left, h.stored || !left
		all[id] = h
		return id, err
	}, `SELECT message, true FROM left_posts WHERE channel = $1 AND `+inList("message")+`
		UNION ALL SELECT message, false FROM post_addresses WHERE NOT attached AND channel = $1 AND `+inList("message")+`
		UNION ALL SELECT message, false FROM channel_deletes WHERE $1 = `+store.CurrentChannel+` AND `+inList("message")+`
		UNION ALL SELECT channel_message_id, false FROM (`+store.PostsWhere(inList("channel_message_id"))+`) posts WHERE $1 = `+store.FirstChannel,
		channel, sqldb.JSONList(ids...))
	return all, err
}
