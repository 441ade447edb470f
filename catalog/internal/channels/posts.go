package channels

import (
	"context"
	"database/sql"
	"encoding/json"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// postRow is a row of attached_posts.
type postRow struct {
	content       sql.NullString
	number        sql.NullInt32
	name, readsAs string
}

// content is what the catalog keeps of a post. The names in its JSON must not change.
type content struct {
	Date    int64  `json:"date"`
	Text    string `json:"text,omitempty"`
	Album   int64  `json:"album,omitempty"`
	ReplyTo int32  `json:"reply_to,omitempty"`
	Media   *media `json:"media,omitempty"`
}

// media is teleplay.Media with only those fields in its JSON that say what a file is.
type media struct {
	Kind        teleplay.MediaKind `json:"kind"`
	Document    int64              `json:"document"`
	DC          int                `json:"-"`
	Size        int64              `json:"size"`
	FileName    string             `json:"name,omitempty"`
	MIME        string             `json:"mime,omitempty"`
	Duration    float64            `json:"duration,omitempty"`
	Width       int                `json:"width,omitempty"`
	Height      int                `json:"height,omitempty"`
	Title       string             `json:"title,omitempty"`
	Performer   string             `json:"performer,omitempty"`
	Placeholder []byte             `json:"-"`
	Thumb       bool               `json:"-"`
}

func contentOf(u teleplay.Update) (sql.NullString, error) {
	c := content{Date: u.Date.Unix(), Text: u.Text, Album: u.Album, ReplyTo: u.ReplyTo}
	if u.Media != nil {
		c.Media = new(media(*u.Media))
		c.Media.Duration = store.SanitizeFile(teleplay.File{Duration: u.Media.Duration}).Duration // an app may send NaN, which JSON lacks
	}
	text, err := json.Marshal(c)
	return sql.NullString{String: string(text), Valid: true}, err
}

// Posts returns the posts in these spans that Apply has stored, span by span in the order of their ids.
func (cs *Channels) Posts(ctx context.Context, channel int64, spans []attach.Span) (posts []teleplay.Update, err error) {
	err = cs.DB.Read(ctx, "read the posts of an attached channel", func(t *store.Tx) error {
		posts = nil
		for _, span := range spans {
			found, err := store.List(t, func(s store.Scanner) (u teleplay.Update, err error) {
				var c content
				err = s.Scan(&u.Message, sqldb.AsJSON(&c))
				u.Date, u.Text, u.Album, u.ReplyTo, u.Media = time.Unix(c.Date, 0).UTC(), c.Text, c.Album, c.ReplyTo, (*teleplay.Media)(c.Media)
				return u, err
			}, `SELECT message, content FROM attached_posts WHERE channel = $1 AND message BETWEEN $2 AND $3 AND content IS NOT NULL
				ORDER BY message`, channel, span.First, span.Last)
			if err != nil {
				return err
			}
			posts = append(posts, found...)
		}
		return nil
	})
	return posts, err
}

// PostSpan returns the ids of the oldest and the newest post that Apply has stored; zero = there is none.
func (cs *Channels) PostSpan(ctx context.Context, channel int64) (attach.Span, error) {
	return store.Read(ctx, cs.DB, "find the oldest and the newest post of an attached channel", func(t *store.Tx) (attach.Span, error) {
		return postSpan(t, channel)
	})
}

func postSpan(t *store.Tx, channel int64) (span attach.Span, err error) {
	const ids = `SELECT message FROM attached_posts WHERE channel = $1 AND content IS NOT NULL ORDER BY message`
	err = t.Row(`SELECT coalesce((`+ids+` LIMIT 1), 0), coalesce((`+ids+` DESC LIMIT 1), 0)`, channel).Scan(&span.First, &span.Last)
	return span, err
}

// readRows returns the rows of these posts by their ids.
func readRows(t *store.Tx, channel int64, ids []int32) (map[int32]postRow, error) {
	rows := map[int32]postRow{}
	_, err := store.List(t, func(s store.Scanner) (id int32, err error) {
		var r postRow
		err = s.Scan(&id, &r.content, &r.number, &r.name, &r.readsAs)
		rows[id] = r
		return id, err
	}, `SELECT message, content, number, name, reads_as FROM attached_posts WHERE channel = $1 AND `+t.DB.Dialect.InList("message", "$2"),
		channel, sqldb.JSONList(ids...))
	return rows, err
}

// writeRows stores those rows that differ from the old ones.
func writeRows(t *store.Tx, channel int64, old, rows map[int32]postRow) error {
	var values [][]any
	for id, r := range rows {
		if r != old[id] {
			values = append(values, []any{channel, id, r.content, r.number, r.name, r.readsAs})
		}
	}
	return t.InsertRows(`INSERT INTO attached_posts (channel, message, content, number, name, reads_as) VALUES `, values,
		` ON CONFLICT (channel, message) DO UPDATE
		SET content = excluded.content, number = excluded.number, name = excluded.name, reads_as = excluded.reads_as`)
}

// document returns the id of the post's document; 0 = it has none.
func (r postRow) document() int64 {
	var c content
	if json.Unmarshal([]byte(r.content.String), &c) != nil || c.Media == nil {
		return 0
	}
	return c.Media.Document
}
