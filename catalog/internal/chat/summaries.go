package chat

import (
	"context"
	"database/sql"
	"errors"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Summaries stores the bot's summaries of many files. A chat has at most one. Until it has ended, the commit that
// handles a file adds this file to the summary instead of storing a reply, so a crash can neither lose nor repeat it.
type Summaries struct{ DB *store.DB }

const (
	// isSaved is true for a row of bot_inbox whose message has brought a new file.
	isSaved = `(random_id IS NOT NULL AND channel_message_id IS NOT NULL)`
	// filesFrom selects the rows of bot_inbox for the files in chat $1 from message $2 on.
	filesFrom = ` WHERE source_chat = $1 AND source_message >= $2 AND (skipped IS NOT NULL OR ` + isSaved + `)`
)

// Begin begins a summary with the message first, unless the chat has one. The summary replaces the unsent replies to
// the files since that message. open is false if the chat still has a summary that has ended.
func (s Summaries) Begin(ctx context.Context, chat int64, first int32) (open bool, err error) {
	err = s.DB.Write(ctx, "begin a summary of many files", func(t *store.Tx) error {
		var last int32
		if err := t.Row(`SELECT coalesce(max(source_message), 0) FROM bot_inbox`+filesFrom, chat, first).Scan(&last); err != nil {
			return err
		}
		n, err := t.Exec(`INSERT INTO bot_summaries (chat, first_message, last_message) VALUES ($1, $2, $3)
			ON CONFLICT DO NOTHING`, chat, first, max(last, first-1))
		if err == nil && n > 0 {
			_, err = t.Exec(`UPDATE bot_inbox SET owed = NULL`+filesFrom, chat, first)
		}
		if err == nil {
			open, err = t.Exists(`SELECT 1 FROM bot_summaries WHERE chat = $1 AND NOT ended`, chat)
		}
		return err
	})
	return open, err
}

// summarizeAnswer records why the file in a message that the bot has just handled was not stored. A message without a
// file ends the chat's summary, so that later files do not count for it.
func summarizeAnswer(t *store.Tx, a teleplay.Answer) (err error) {
	if a.Skipped == nil {
		if a.Reply.Text != "" || a.Reply.WebLink {
			_, err = t.Exec(`UPDATE bot_summaries SET ended = true WHERE chat = $1`, a.Chat)
		}
		return err
	}
	const update = `UPDATE bot_inbox SET skipped = $3 WHERE source_chat = $1 AND source_message = $2`
	if _, err := t.Exec(update, a.Chat, a.Message, sqldb.AsJSON(a.Skipped)); err != nil {
		return err
	}
	return t.AddToSummary(a.Chat, a.Message)
}

// Unfinished returns the summaries of all chats.
func (s Summaries) Unfinished(ctx context.Context) ([]teleplay.Summary, error) {
	return store.ReadList(ctx, s.DB, "list summaries", func(row store.Scanner) (m teleplay.Summary, err error) {
		err = row.Scan(&m.Chat, &m.First, &m.Last, &m.ShownIn, &m.Ended)
		return m, err
	}, `SELECT chat, first_message, last_message, shown_in, ended FROM bot_summaries ORDER BY chat`)
}

// Update stores the fields ShownIn and Ended of a summary. One that has ended stays so.
func (s Summaries) Update(ctx context.Context, m teleplay.Summary) error {
	return store.Exec(ctx, s.DB, "change a summary", `UPDATE bot_summaries SET shown_in = $2, ended = ended OR $3 WHERE chat = $1`, m.Chat, m.ShownIn, m.Ended)
}

// Finish deletes the chat's summary, whose totals the bot has sent. Totals and Files still work for its messages.
func (s Summaries) Finish(ctx context.Context, chat int64) error {
	return store.Exec(ctx, s.DB, "finish a summary", `DELETE FROM bot_summaries WHERE chat = $1`, chat)
}

// Totals returns how many files from the summary's messages were stored, and the other files in their order.
func (s Summaries) Totals(ctx context.Context, m teleplay.Summary) (saved int, skipped []teleplay.SkippedFile, err error) {
	const inRange = ` FROM bot_inbox WHERE source_chat = $1 AND source_message BETWEEN $2 AND $3 AND `
	err = s.DB.Read(ctx, "count the files of a summary", func(t *store.Tx) error {
		if err := t.Row(`SELECT count(*)`+inRange+isSaved, m.Chat, m.First, m.Last).Scan(&saved); err != nil {
			return err
		}
		skipped, err = store.List(t, func(row store.Scanner) (f teleplay.SkippedFile, err error) {
			err = row.Scan(sqldb.AsJSON(&f))
			return f, err
		}, `SELECT skipped`+inRange+`skipped IS NOT NULL AND random_id IS NULL ORDER BY source_message`, m.Chat, m.First, m.Last)
		return err
	})
	return saved, skipped, err
}

// Files returns the files from the summary's messages that are not in the trash, and that still belong to their sender or
// are in the sender's folder in BotFolders.
func (s Summaries) Files(ctx context.Context, m teleplay.Summary) ([]teleplay.File, error) {
	_, files, err := s.senderAndFiles(ctx, m)
	return files, err
}

func (s Summaries) senderAndFiles(ctx context.Context, m teleplay.Summary) (sender int32, files []teleplay.File, err error) {
	err = s.DB.Read(ctx, "list the files of a summary", func(t *store.Tx) error {
		if err := t.Row(`SELECT id FROM users WHERE telegram_id = $1`, m.Chat).Scan(&sender); errors.Is(err, sql.ErrNoRows) {
			return nil
		} else if err != nil {
			return err
		}
		to, err := botTargetOf(t, sender)
		if err != nil {
			return err
		}
		files, err = store.List(t, store.FileScan(), store.SelectFileAsOwner+`WHERE f.source_chat = $1
			AND f.source_message BETWEEN $2 AND $3 AND f.deleted_at IS NULL
			AND (f.user_id = $4 OR f.folder_id = $5) ORDER BY f.source_message`, m.Chat, m.First, m.Last, sender, to.folder)
		return err
	})
	return sender, files, err
}

// Move moves those of Files that belong to the sender into a folder, with their subtitles. It returns how many it has found.
func (s Summaries) Move(ctx context.Context, m teleplay.Summary, folder int32) (int, error) {
	sender, files, err := s.senderAndFiles(ctx, m)
	var ids []int32
	for _, f := range files {
		if f.User == sender {
			ids = append(ids, f.ID)
		}
	}
	if err != nil || len(ids) == 0 {
		return 0, err
	}
	_, err = s.DB.MoveFiles(ctx, sender, ids, folder, true)
	return len(ids), err
}
