// Package chat stores what the bot must not forget: which messages it has handled, the files that came with them, and the
// replies that it still has to send. It also joins the pieces of split files, and binds a library to its bot.
package chat

import (
	"context"
	"database/sql"
	"errors"

	"github.com/teleplay/teleplay/catalog/internal/logins"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Chat stores the messages that the bot has handled, and its replies.
type Chat struct{ DB *store.DB }

// Received reports whether the bot has already handled a message. The catalog never forgets a
// handled message.
func (ch Chat) Received(ctx context.Context, chat int64, message int32) (exists bool, err error) {
	return store.Exists(ctx, ch.DB, "check whether a message was handled",
		`SELECT 1 FROM bot_inbox WHERE source_chat = $1 AND source_message = $2`, chat, message)
}

// Reply stores the bot's reply to a message that brought no new file. The reply, the question that
// it asks and the position in Telegram's updates are stored in one commit. If the message was
// handled before, only the position is stored.
func (ch Chat) Reply(ctx context.Context, a teleplay.Answer) error {
	return ch.DB.Write(ctx, "store the bot's reply", func(t *store.Tx) error {
		first, err := t.AddInboxRow(a.Chat, a.Message, sqldb.NullID(a.Twin), nil, store.StoredReply{Reply: &a.Reply})
		if err == nil && first {
			err = setQuestion(t, a.Chat, a.Ask)
		}
		if err == nil && first {
			err = summarizeAnswer(t, a)
		}
		if err != nil {
			return err
		}
		return t.AdvanceMark(a.Mark)
	})
}

// UnsentReplies returns replies that the bot still has to send, oldest first.
func (ch Chat) UnsentReplies(ctx context.Context, limit int) (replies []teleplay.Owed, err error) {
	type row struct {
		teleplay.Owed
		store.StoredReply
	}
	err = ch.DB.Read(ctx, "list replies to send", func(t *store.Tx) error {
		rows, err := store.List(t, func(s store.Scanner) (r row, err error) {
			err = s.Scan(&r.Chat, &r.Message, sqldb.AsJSON(&r.StoredReply))
			return r, err
		}, `SELECT source_chat, source_message, owed FROM bot_inbox WHERE owed IS NOT NULL ORDER BY received_at, source_message, source_chat LIMIT $1`, limit)
		if err != nil {
			return err
		}
		replies = nil
		for _, r := range rows {
			switch {
			case r.StoredReply.Reply != nil:
				r.Owed.Reply = *r.StoredReply.Reply
			case r.StoredReply.RestoredTrash:
				r.Owed.RestoredTrash = true
			case r.StoredReply.NewEpisodes != nil:
				r.Owed.NewEpisodes = r.StoredReply.NewEpisodes
			case r.StoredReply.Leave != nil:
				r.Owed.Leave = r.StoredReply.Leave
			case r.StoredReply.Stolen != 0:
				s, err := logins.ReadSession(t, r.StoredReply.Stolen)
				if err != nil {
					return err
				}
				r.Owed.Stolen = &s
			case r.StoredReply.Join != 0:
				if r.Owed.Join, err = logins.JoinRequestOfReply(t, r.StoredReply.Join); err != nil {
					return err
				}
			case r.StoredReply.Files != nil:
				for _, id := range r.StoredReply.Files {
					f, err := store.ScanFile(t.Row(store.SelectFileAsOwner+`WHERE f.id = $1`, id))
					if errors.Is(err, sql.ErrNoRows) {
						continue // the bot's reply does not mention a file that was deleted for good
					}
					if err != nil {
						return err
					}
					r.Owed.Files = append(r.Owed.Files, f)
				}
			default:
				// The bot sends its reply about a new file even if the file is in the trash by now.
				// Only deleting the file for good cancels the reply.
				f, err := store.ScanFile(t.Row(store.SelectFileAsOwner+`WHERE f.id = $1`, r.StoredReply.File))
				if err != nil {
					return err
				}
				r.Owed.File = &f
			}
			replies = append(replies, r.Owed)
		}
		return nil
	})
	return replies, err
}

// MergeReplies merges the unsent replies to several messages of a chat into one reply to the first
// message. Each of these replies must be about one new file. The merged reply is stored before it
// is sent: a repeated attempt has the same random id, so it must have the same text.
func (ch Chat) MergeReplies(ctx context.Context, chat int64, messages []int32) error {
	return ch.DB.Write(ctx, "merge replies about new files", func(t *store.Tx) error {
		var all store.StoredReply
		for i, m := range messages {
			var o store.StoredReply
			err := t.Row(`SELECT owed FROM bot_inbox WHERE source_chat = $1 AND source_message = $2
				AND owed IS NOT NULL`, chat, m).Scan(sqldb.AsJSON(&o))
			if errors.Is(err, sql.ErrNoRows) {
				continue // the reply to this message was sent or cancelled in the meantime
			}
			if err != nil {
				return err
			}
			if o.File == 0 {
				return teleplay.Fail(teleplay.ErrInvalid, "", "Only replies about one new file each can be merged.")
			}
			all.Files = append(all.Files, o.File)
			if i == 0 {
				continue
			}
			if _, err := t.Exec(`UPDATE bot_inbox SET owed = NULL WHERE source_chat = $1 AND source_message = $2`, chat, m); err != nil {
				return err
			}
		}
		if all.Files == nil {
			return nil
		}
		_, err := t.Exec(`UPDATE bot_inbox SET owed = $3 WHERE source_chat = $1 AND source_message = $2`, chat, messages[0], sqldb.AsJSON(&all))
		return err
	})
}

func (ch Chat) ReplySent(ctx context.Context, chat int64, message int32) error {
	return store.Exec(ctx, ch.DB, "mark the bot's reply as sent",
		`UPDATE bot_inbox SET owed = NULL WHERE source_chat = $1 AND source_message = $2`, chat, message)
}

// Jobs counts the tasks that the leader still has to do: replies to send (UnsentReplies, Summaries), messages to
// delete from the storage channel (ChannelDeletes) and thumbnails to download.
func (ch Chat) Jobs(ctx context.Context) (j teleplay.Jobs, err error) {
	err = ch.DB.Read(ctx, "count the bot's pending tasks", func(t *store.Tx) error {
		return t.Row(`SELECT (SELECT count(*) FROM bot_inbox WHERE owed IS NOT NULL) + (SELECT count(*) FROM bot_summaries),
			(SELECT count(*) FROM channel_deletes),
			(SELECT count(*) FROM thumbs WHERE bytes IS NULL)`).Scan(&j.Replies, &j.Deletes, &j.Thumbs)
	})
	return j, err
}

// Ask stores the question that the bot asks in a chat. This question replaces an earlier one in the
// chat.
func (ch Chat) Ask(ctx context.Context, chat int64, q teleplay.Question) error {
	return ch.DB.Write(ctx, "store the bot's question", func(t *store.Tx) error { return setQuestion(t, chat, q) })
}

// Asked returns the question of the bot that is open in a chat. Its Kind is "" if no question is
// open.
func (ch Chat) Asked(ctx context.Context, chat int64) (q teleplay.Question, err error) {
	err = ch.DB.Read(ctx, "read the bot's question", func(t *store.Tx) error {
		err := t.Row(`SELECT question, target, expires_at FROM dialogs WHERE chat = $1 AND expires_at > $2`,
			chat, sqldb.Time(t.Now)).Scan(&q.Kind, &q.Target, (*sqldb.Time)(&q.Expires))
		if errors.Is(err, sql.ErrNoRows) {
			return nil
		}
		return err
	})
	return q, err
}

// setQuestion makes q the open question of the bot in a chat, instead of an earlier one. If q.Kind
// is "", the chat has no open question afterwards.
func setQuestion(t *store.Tx, chat int64, q teleplay.Question) error {
	if _, err := t.Exec(`DELETE FROM dialogs WHERE chat = $1`, chat); err != nil || q.Kind == "" {
		return err
	}
	_, err := t.Exec(`INSERT INTO dialogs (chat, question, target, expires_at) VALUES ($1, $2, $3, $4)`, chat, q.Kind, q.Target, sqldb.Time(q.Expires))
	return err
}
