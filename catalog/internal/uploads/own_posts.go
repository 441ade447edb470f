package uploads

import (
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
)

// OwnPosts says by their message ids which of these posts of the storage channel the catalog knows as the bot's: those
// of stored files, of unfinished uploads, and those that it will delete. For the others, see ingest.IsOwnPost.
func OwnPosts(t *store.Tx, posts []teleplay.Post) (map[int32]bool, error) {
	var ids []int32
	for _, p := range posts {
		ids = append(ids, p.Message)
	}
	inList := t.DB.Dialect.InList
	known, err := store.List(t, store.ScanID, `SELECT channel_message_id FROM (`+store.PostsWhere(inList("channel_message_id", "$1"))+`) posts
		UNION ALL SELECT message FROM channel_deletes WHERE `+inList("message", "$1"), sqldb.JSONList(ids...))
	if err != nil {
		return nil, err
	}
	unfinished, err := store.List(t, func(s store.Scanner) (segments []teleplay.UploadSegment, err error) {
		err = s.Scan(sqldb.AsJSON(&segments))
		return segments, err
	}, `SELECT segments FROM uploads WHERE segments LIKE '[{%'`)
	for _, s := range slices.Concat(unfinished...) {
		known = append(known, s.Message)
	}
	own := map[int32]bool{}
	for _, id := range known {
		if slices.Contains(ids, id) {
			own[id] = true
		}
	}
	return own, err
}
