package catalog

import (
	"context"
	"database/sql"
	"errors"

	"github.com/teleplay/teleplay"
)

// storedReply is a reply that the bot still has to send. Exactly one of its fields is set. The
// reply is stored in the commit of the change that it reports, so a crash cannot lose it.
type storedReply struct {
	File   int32              `json:"file,omitempty"`   // id of the new file that the reply is about
	Files  []int32            `json:"files,omitempty"`  // ids of several new files that the reply is about; see MergeReplies
	Reply  *teleplay.Outgoing `json:"reply,omitempty"`  // text and buttons of any other reply
	Stolen int32              `json:"stolen,omitempty"` // id of a login session that was ended because two clients used its refresh token
	Join   int32              `json:"join,omitempty"`   // id of the join request that the reply is about

	RestoredTrash bool `json:"restored_trash,omitempty"` // the reply says that a part of the user's trash is from a restored backup
}

// Received reports whether the bot has already handled a message. The catalog never forgets a
// handled message.
func (d *DB) Received(ctx context.Context, chat int64, message int32) (exists bool, err error) {
	err = d.read(ctx, "check whether a message was handled", func(t *tx) error {
		exists, err = t.exists(`SELECT 1 FROM bot_inbox WHERE source_chat = $1 AND source_message = $2`, chat, message)
		return err
	})
	return exists, err
}

// Reply stores the bot's reply to a message that brought no new file. The reply, the question that
// it asks and the position in Telegram's updates are stored in one commit. If the message was
// handled before, only the position is stored.
func (d *DB) Reply(ctx context.Context, a teleplay.Answer) error {
	return d.write(ctx, "store the bot's reply", func(t *tx) error {
		first, err := t.addInboxRow(a.Chat, a.Message, nullID(a.Twin), nil, storedReply{Reply: &a.Reply})
		if err == nil && first {
			err = t.setQuestion(a.Chat, a.Ask)
		}
		if err == nil && first {
			err = summarizeAnswer(t, a)
		}
		if err != nil {
			return err
		}
		return t.advanceMark(a.Mark)
	})
}

// addInboxRow records that the bot has handled a message, and stores the reply to send. It returns
// false if the message was handled before.
func (t *tx) addInboxRow(chat int64, message int32, stored nullID, random *int64, o storedReply) (bool, error) {
	n, err := t.exec(`INSERT INTO bot_inbox (source_chat, source_message, random_id, channel_message_id, owed, received_at)
		VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT DO NOTHING`, chat, message, random, stored, asJSON[storedReply]{&o}, dbTime(t.now))
	if err == nil && n > 0 && o.File != 0 {
		err = t.addToSummary(chat, message)
	}
	return n > 0, err
}

// UnsentReplies returns replies that the bot still has to send, oldest first.
func (d *DB) UnsentReplies(ctx context.Context, limit int) (replies []teleplay.Owed, err error) {
	type row struct {
		teleplay.Owed
		storedReply
	}
	err = d.read(ctx, "list replies to send", func(t *tx) error {
		rows, err := list(t, func(s scanner) (r row, err error) {
			err = s.Scan(&r.Chat, &r.Message, asJSON[storedReply]{&r.storedReply})
			return r, err
		}, `SELECT source_chat, source_message, owed FROM bot_inbox WHERE owed IS NOT NULL ORDER BY received_at, source_message, source_chat LIMIT $1`, limit)
		if err != nil {
			return err
		}
		replies = nil
		for _, r := range rows {
			switch {
			case r.storedReply.Reply != nil:
				r.Owed.Reply = *r.storedReply.Reply
			case r.storedReply.RestoredTrash:
				r.Owed.RestoredTrash = true
			case r.storedReply.Stolen != 0:
				s, err := t.session(r.storedReply.Stolen)
				if err != nil {
					return err
				}
				r.Owed.Stolen = &s
			case r.storedReply.Join != 0:
				if r.Owed.Join, err = t.joinRequestOfReply(r.storedReply.Join); err != nil {
					return err
				}
			case r.storedReply.Files != nil:
				for _, id := range r.storedReply.Files {
					f, err := scanFile(t.row(selectFileAsOwner+`WHERE f.id = $1`, id))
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
				f, err := scanFile(t.row(selectFileAsOwner+`WHERE f.id = $1`, r.storedReply.File))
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
func (d *DB) MergeReplies(ctx context.Context, chat int64, messages []int32) error {
	return d.write(ctx, "merge replies about new files", func(t *tx) error {
		var all storedReply
		for i, m := range messages {
			var o storedReply
			err := t.row(`SELECT owed FROM bot_inbox WHERE source_chat = $1 AND source_message = $2
				AND owed IS NOT NULL`, chat, m).Scan(asJSON[storedReply]{&o})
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
			if _, err := t.exec(`UPDATE bot_inbox SET owed = NULL WHERE source_chat = $1 AND source_message = $2`, chat, m); err != nil {
				return err
			}
		}
		if all.Files == nil {
			return nil
		}
		_, err := t.exec(`UPDATE bot_inbox SET owed = $3 WHERE source_chat = $1 AND source_message = $2`, chat, messages[0], asJSON[storedReply]{&all})
		return err
	})
}

func (d *DB) ReplySent(ctx context.Context, chat int64, message int32) error {
	return d.write(ctx, "mark the bot's reply as sent", func(t *tx) error {
		_, err := t.exec(`UPDATE bot_inbox SET owed = NULL WHERE source_chat = $1 AND source_message = $2`, chat, message)
		return err
	})
}

// Jobs counts the tasks that the leader still has to do: replies to send (UnsentReplies, Summaries), messages to
// delete from the storage channel (ChannelDeletes) and thumbnails to download (ThumbsDue).
func (d *DB) Jobs(ctx context.Context) (j teleplay.Jobs, err error) {
	err = d.read(ctx, "count the bot's pending tasks", func(t *tx) error {
		return t.row(`SELECT (SELECT count(*) FROM bot_inbox WHERE owed IS NOT NULL) + (SELECT count(*) FROM bot_summaries),
			(SELECT count(*) FROM channel_deletes),
			(SELECT count(*) FROM thumbs WHERE bytes IS NULL)`).Scan(&j.Replies, &j.Deletes, &j.Thumbs)
	})
	return j, err
}

// Ask stores the question that the bot asks in a chat. This question replaces an earlier one in the
// chat.
func (d *DB) Ask(ctx context.Context, chat int64, q teleplay.Question) error {
	return d.write(ctx, "store the bot's question", func(t *tx) error { return t.setQuestion(chat, q) })
}

// Asked returns the question of the bot that is open in a chat. Its Kind is "" if no question is
// open.
func (d *DB) Asked(ctx context.Context, chat int64) (q teleplay.Question, err error) {
	err = d.read(ctx, "read the bot's question", func(t *tx) error {
		err := t.row(`SELECT question, target, expires_at FROM dialogs WHERE chat = $1 AND expires_at > $2`,
			chat, dbTime(t.now)).Scan(&q.Kind, &q.Target, (*dbTime)(&q.Expires))
		if errors.Is(err, sql.ErrNoRows) {
			return nil
		}
		return err
	})
	return q, err
}

// setQuestion makes q the open question of the bot in a chat, instead of an earlier one. If q.Kind
// is "", the chat has no open question afterwards.
func (t *tx) setQuestion(chat int64, q teleplay.Question) error {
	if _, err := t.exec(`DELETE FROM dialogs WHERE chat = $1`, chat); err != nil || q.Kind == "" {
		return err
	}
	_, err := t.exec(`INSERT INTO dialogs (chat, question, target, expires_at) VALUES ($1, $2, $3, $4)`, chat, q.Kind, q.Target, dbTime(q.Expires))
	return err
}
