package bot

import (
	"context"
	"strconv"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// outboxBatch is how many tasks, such as replies to send or messages to delete, the bot reads from
// the catalog at a time. Telegram deletes at most 100 messages in one call.
const outboxBatch = 100

// processOutbox calls the function work again and again until ctx ends. If work returns more =
// true, processOutbox calls it again at once, and otherwise after the next commit of the catalog.
// After an error it waits first, and after each further error in a row it waits longer. The
// parameter name identifies the work in the log.
func (b *Bot) processOutbox(ctx context.Context, name string, work func(context.Context) (more bool, err error)) error {
	var wait backoff
	for {
		changed := b.o.Catalog.Changed() // Changed is called before work reads the catalog, so that no later commit is missed
		more, err := work(ctx)
		switch {
		case ctx.Err() != nil:
			return nil
		case err != nil:
			if more {
				wait = 0
			}
			pause := wait.next(err)
			b.o.Log.Warn("a task in the bot's outbox failed, retrying", "outbox", name, "retry_in", pause, "err", err)
			if sleep.For(ctx, pause) != nil {
				return nil
			}
			continue
		}
		wait = 0
		if more {
			continue
		}
		select {
		case <-ctx.Done():
			return nil
		case <-changed:
		}
	}
}

// waitForCommit waits until the next commit of the catalog, but at most for the duration d. It also
// returns when ctx ends.
func waitForCommit(ctx context.Context, d time.Duration, changed <-chan struct{}) {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
	case <-changed:
	case <-ctx.Done():
	}
}

// sendReplies sends the replies that the catalog has stored, and marks them as sent. If the bot
// crashes between these two steps, it sends the reply again with the same random id, and Telegram
// ignores the repetition. If one chat has to wait, the others still get their replies.
func (b *Bot) sendReplies(ctx context.Context) (bool, error) {
	changed := b.o.Catalog.Changed()
	owed, err := b.o.Catalog.UnsentReplies(ctx, outboxBatch)
	if err != nil {
		return false, err
	}
	type queue struct { // each chat has two queues: one for replies about new files (cards) and one for all other messages
		chat  int64
		cards bool
	}
	blocked, grouped := map[queue]bool{}, map[messageKey]bool{}
	var failed error
	var next time.Time
	retryAt := func(at time.Time) {
		if next.IsZero() || at.Before(next) {
			next = at
		}
	}
	for i, o := range owed {
		q := queue{o.Chat, o.File != nil}
		if blocked[q] || grouped[messageKey{o.Chat, o.Message}] {
			continue
		}
		group, from := b.groups.groupOf(o, owed[i:], b.o.ReplyInterval > 0)
		from = teleplay.Later(from, b.chatLimits.nextAllowed(o))
		if from.After(b.o.Now()) {
			blocked[q] = true
			retryAt(from)
			continue
		}
		for _, g := range group {
			grouped[messageKey{g.Chat, g.Message}] = true
		}
		if err := b.sendGroup(ctx, group); err != nil {
			blocked[queue{o.Chat, false}], blocked[queue{o.Chat, true}] = true, true
			if flood := floodWait(err); flood > 0 { // perhaps Telegram limits only the messages to this chat, so the other chats still get theirs
				retryAt(b.o.Now().Add(flood))
			} else {
				failed = err
			}
			continue
		}
		key := messageKey{o.Chat, o.Message}
		if b.partsSent[key] < len(o.Reply.Following) {
			b.partsSent[key]++
			blocked[q] = true
			retryAt(b.o.Now())
			continue
		}
		delete(b.partsSent, key)
		if err := b.o.Catalog.ReplySent(ctx, o.Chat, o.Message); err != nil {
			return false, err
		}
	}
	if failed == nil && !next.IsZero() {
		waitForCommit(ctx, next.Sub(b.o.Now()), changed)
		return true, nil
	}
	return len(owed) == outboxBatch && failed == nil, failed
}

// sendGroup sends one reply about all new files in group, or a single reply of any kind. Before the
// bot sends a shared reply, the catalog stores which files the reply is about. So if the bot has to
// send the reply again with the same random id, the reply has the same text.
func (b *Bot) sendGroup(ctx context.Context, group []teleplay.Owed) error {
	first := group[0]
	o := first
	if o.File != nil {
		b.groups.forget(o.Chat, o.Message)
	}
	var messages []int32
	for _, g := range group {
		b.groups.remove(messageKey{g.Chat, g.Message})
		messages = append(messages, g.Message)
	}
	if len(group) > 1 {
		for _, g := range group {
			o.Files = append(o.Files, *g.File)
		}
		if err := b.o.Catalog.MergeReplies(ctx, o.Chat, messages); err != nil {
			return err
		}
		o.File = nil
	}
	if err := b.sendReply(ctx, o, b.partsSent[messageKey{o.Chat, o.Message}]); err != nil {
		return err
	}
	b.chatLimits.noteSent(first, b.o.Now(), b.o.ReplyInterval)
	return nil
}

// sendReply sends one reply of the bot. The text of a reply about files, new episodes, a stolen login, a join
// request or a login link is not stored, so sendReply writes it first. If the reply has several
// messages, part selects one, counted from 0.
func (b *Bot) sendReply(ctx context.Context, o teleplay.Owed, part int) error {
	if err := b.sender.floodWaits.check(o.Chat, b.o.Now()); err != nil { // the bot creates no login link while Telegram accepts no message to this chat
		return err
	}
	l, err := b.languages.read(ctx, teleplay.Person{ID: o.Chat})
	if err != nil {
		return err
	}
	m, purpose := o.Reply, "reply"
	switch {
	case part > 0:
		m, purpose = m.Following[part-1], "reply "+strconv.Itoa(part)
	case o.File != nil:
		purpose = "card"
		m, err = b.savedReply(ctx, l, o)
	case len(o.Files) > 0:
		purpose = "cards"
		m, err = b.savedReply(ctx, l, o)
	case len(o.NewEpisodes) > 0:
		m, err = b.announcement(ctx, l, o)
	case o.RestoredTrash:
		m = restoredTrashNotice(l)
	case o.Stolen != nil:
		m, purpose = stolenLoginNotice(l, *o.Stolen), "stolen"
	case o.Leave != nil:
		m = leaveQuestion(l, *o.Leave)
	case o.Join != nil:
		m, err = b.joinNotice(ctx, l, o.Chat, *o.Join)
	}
	if err != nil {
		return err
	}
	if m.WebLink {
		user, err := b.o.Catalog.UserByTelegram(ctx, o.Chat)
		if err != nil {
			return err
		}
		if m, err = b.webLink(ctx, viewer{user, l}); err != nil {
			return err
		}
	}
	if m.Text == "" { // the files or the join request that the reply is about are gone
		return nil
	}
	if m.Photo, err = b.poster(ctx, o.Chat, m.PosterOf); err != nil && ctx.Err() == nil {
		b.o.Log.Warn("a poster could not be read, sending only the text", "user", o.Chat, "err", err)
	}
	return b.sendMessage(ctx, o.Chat, m, randomID(purpose, o.Chat, o.Message))
}
