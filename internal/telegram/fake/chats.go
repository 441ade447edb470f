package fake

import (
	"context"
	"strings"
	"time"
	"unicode/utf16"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Telegram's limits for the length of texts and of captions of files, in UTF-16 code units.
const (
	maxText    = 4096
	maxCaption = 1024
)

// chatKey identifies the private chat of a user with a bot.
type chatKey struct {
	Bot  int64 `json:"bot"`
	User int64 `json:"user"`
}

// revKey identifies one change of the private chat of a user with a bot, by its revision.
type revKey struct {
	Bot  int64 `json:"bot"`
	User int64 `json:"user"`
	Rev  int64 `json:"rev"`
}

// chat is the state of the private chat of a user with a bot. The messages are in the bot's message
// box.
type chat struct {
	Rev     int64 `json:"rev"`
	Started bool  `json:"started"` // the user has written to the bot; before that, the bot cannot write to the user
	Blocked bool  `json:"blocked"`
}

func utf16Length(s string) int { return len(utf16.Encode([]rune(s))) }

// nextRev raises the revision of a private chat by 1 and returns it. The channel (userID 0) has no
// revision; for it the result is 0.
func (w *world) nextRev(boxID, userID int64) int64 {
	if userID == 0 {
		return 0
	}
	k := chatKey{boxID, userID}
	c := w.db.chats.rows[k]
	c.Rev++
	w.db.chats.put(k, c)
	return c.Rev
}

func (w *world) checkUserAndBot(userID, botID int64) error {
	if w.db.users.rows[userID].ID == 0 {
		return notFound("user")
	}
	if w.db.bots.rows[botID].ID == 0 {
		return notFound("bot")
	}
	return nil
}

// sendToBot sends a text, a file or an album from a user to a bot. It also unblocks the bot.
func (w *world) sendToBot(userID, botID int64, l userMessage) (sentView, error) {
	check := func() error {
		if err := w.checkUserAndBot(userID, botID); err != nil {
			return err
		}
		if l.ReplyTo != 0 {
			if m, ok := w.find(botID, l.ReplyTo); !ok || m.Chat != userID {
				return notFound("message to reply to")
			}
		}
		return nil
	}
	var sent sentView
	pieces, err := w.prepareDrafts(check, func() ([]draft, error) { return w.messageDrafts(l) })
	if err != nil {
		return sent, err
	}
	err = w.change(func() error {
		if err := check(); err != nil {
			return err
		}
		k := chatKey{botID, userID}
		c := w.db.chats.rows[k]
		c.Started, c.Blocked = true, false
		w.db.chats.put(k, c)
		for _, m := range w.storeDrafts(pieces) {
			m.Chat, m.From, m.ReplyTo, m.Protected, m.Origin = userID, userID, l.ReplyTo, l.Protected, l.ForwardedFrom
			if m.Origin != nil {
				m.OriginAt = w.now().Unix()
			}
			sent.Messages = append(sent.Messages, w.view(w.add(botID, m, 0)))
		}
		sent.Rev = w.db.chats.rows[k].Rev
		return nil
	})
	return sent, err
}

// newAlbumID returns a new grouped_id, the number that all messages of an album share.
func (w *world) newAlbumID() int64 { return 1<<53 + w.next("album") }

// commandEntity returns the formatting that marks a bot command at the start of a text. It returns
// nil if the text starts with no command.
func commandEntity(text string) []entity {
	if !strings.HasPrefix(text, "/") {
		return nil
	}
	word := strings.FieldsFunc(text, func(r rune) bool { return r == ' ' || r == '\n' })[0]
	if len(word) < 2 {
		return nil
	}
	return []entity{{Type: "bot_command", Length: utf16Length(word)}}
}

// messageInChat returns the message with the given id from the private chat of the user with the
// bot.
func (w *world) messageInChat(userID, botID int64, id int32) (chatMessage, error) {
	if err := w.checkUserAndBot(userID, botID); err != nil {
		return chatMessage{}, err
	}
	m, ok := w.find(botID, id)
	if !ok || m.Chat != userID {
		return m, notFound("message")
	}
	return m, nil
}

// editUserMessage changes the text or caption of a message that the user has sent to the bot.
func (w *world) editUserMessage(userID, botID int64, id int32, text string) (messageView, error) {
	var v messageView
	err := w.change(func() error {
		m, err := w.messageInChat(userID, botID, id)
		if err != nil {
			return err
		}
		limit := maxText
		if m.Document != 0 {
			limit = maxCaption
		}
		switch {
		case m.From != userID:
			return refuse(403, "MESSAGE_AUTHOR_REQUIRED")
		case m.Text == text:
			return refuse(400, "MESSAGE_NOT_MODIFIED")
		case strings.TrimSpace(text) == "" && m.Document == 0:
			return refuse(400, "MESSAGE_EMPTY")
		case utf16Length(text) > limit:
			return refuse(400, "MESSAGE_TOO_LONG")
		}
		m.Text, m.Entities = text, commandEntity(text)
		v = w.view(w.edit(botID, m, 0))
		return nil
	})
	return v, err
}

// deleteFromChat deletes a message of the private chat of the user with the bot, for both sides.
func (w *world) deleteFromChat(userID, botID int64, id int32) error {
	return w.change(func() error {
		if _, err := w.messageInChat(userID, botID, id); err != nil {
			return err
		}
		w.remove(botID, []int32{id}, 0)
		return nil
	})
}

// block sets whether the user has blocked the bot. A blocked bot cannot send messages to the user.
func (w *world) block(userID, botID int64, blocked bool) error {
	return w.change(func() error {
		if err := w.checkUserAndBot(userID, botID); err != nil {
			return err
		}
		k := chatKey{botID, userID}
		c := w.db.chats.rows[k]
		c.Blocked = blocked
		w.db.chats.put(k, c)
		return nil
	})
}

// chat returns what has changed in the private chat of the user with the bot after the revision
// afterRev. If nothing has changed yet, chat waits for a change, at most for the duration wait.
// Without a change it returns empty lists.
func (w *world) chat(ctx context.Context, userID, botID, afterRev int64, wait time.Duration) (chatView, error) {
	var v chatView
	var err error
	w.waitUntil(ctx, wait, func() bool {
		v, err = w.chatSince(userID, botID, afterRev)
		return err != nil || v.Rev > afterRev
	})
	return v, err
}

func (w *world) chatSince(userID, botID, afterRev int64) (chatView, error) {
	if err := w.checkUserAndBot(userID, botID); err != nil {
		return chatView{}, err
	}
	c := w.db.chats.rows[chatKey{botID, userID}]
	v := chatView{Rev: c.Rev, Messages: []messageView{}, Deleted: []int32{}, Answers: []answerView{}, Blocked: c.Blocked}
	if v.Rev <= afterRev {
		return v, nil
	}
	for id := int32(1); id <= w.db.boxes.rows[botID].Last; id++ {
		if m, ok := w.find(botID, id); ok && m.Chat == userID && m.Rev > afterRev {
			v.Messages = append(v.Messages, w.view(m))
		}
	}
	for rev := max(afterRev, 0) + 1; rev <= v.Rev; rev++ {
		k := revKey{botID, userID, rev}
		if id, ok := w.db.gone.rows[k]; ok {
			v.Deleted = append(v.Deleted, id)
		}
		if a, ok := w.db.answers.rows[k]; ok {
			v.Answers = append(v.Answers, a)
		}
	}
	return v, nil
}

// waitUntil calls the function f while it holds w.mu: first at once, and again whenever the world
// has changed. It returns when f returns true, when the duration wait is over, or when ctx ends.
func (w *world) waitUntil(ctx context.Context, wait time.Duration, f func() bool) {
	timer := time.NewTimer(wait)
	defer timer.Stop()
	for {
		w.mu.Lock()
		done, changed := f(), w.changed
		w.mu.Unlock()
		if done {
			return
		}
		select {
		case <-changed:
		case <-timer.C:
			return
		case <-ctx.Done():
			return
		}
	}
}

var errTimeout = teleplay.Fail(teleplay.ErrUnavailable, "timeout", "the bot did not reply to the user's message in time")
