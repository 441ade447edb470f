package bot

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"
	"unicode/utf16"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// sendMessage sends a message from the bot to a person. With the same random id Telegram sends it
// only once. If Telegram rejects the message, the bot moves its links into the text, and then sends only
// the text. If Telegram rejects the text too, or the person has blocked the bot, sendMessage gives
// up and returns nil.
func (b *Bot) sendMessage(ctx context.Context, chat int64, m teleplay.Outgoing, random int64) error {
	_, err := b.sender.send(ctx, chat, m, random)
	return err
}

// sender sends and edits messages. It makes no call for a chat while Telegram asks it to wait.
type sender struct {
	talk       Talk
	languages  *chatLanguages
	now        func() time.Time
	log        *slog.Logger
	floodWaits floodWaits
}

// send does what sendMessage describes, and returns the id of the message. The id is 0 if the bot has given up, and
// may be 0 if it has sent the message before.
func (s *sender) send(ctx context.Context, chat int64, m teleplay.Outgoing, random int64) (int32, error) {
	if err := s.floodWaits.check(chat, s.now()); err != nil {
		return 0, err
	}
	var message int32
	err := s.deliver(chat, m, func(prepared teleplay.Outgoing) (err error) {
		m = prepared
		message, err = s.talk.Send(ctx, chat, m, random)
		return err
	})
	if errors.Is(err, teleplay.ErrInvalid) {
		s.log.Error("Telegram rejected a message, sending only its text", "user", chat, "err", err)
		message, err = s.talk.Send(ctx, chat, teleplay.Outgoing{Text: m.Text}, random)
	}
	if isRefusal(err) {
		s.log.Info("message to a user cannot be sent, giving up", "user", chat, "err", err)
		return 0, nil
	}
	return message, s.noteWait(chat, err)
}

// edit replaces a message of the bot. done is false if Telegram refuses, for example because the person has deleted it.
func (s *sender) edit(ctx context.Context, chat int64, message int32, m teleplay.Outgoing) (done bool, err error) {
	if err := s.floodWaits.check(chat, s.now()); err != nil {
		return false, err
	}
	if err = s.replace(ctx, chat, message, m); isRefusal(err) {
		return false, nil
	}
	return err == nil, s.noteWait(chat, err)
}

// replace is edit without its handling of waits and refusals.
func (s *sender) replace(ctx context.Context, chat int64, message int32, m teleplay.Outgoing) error {
	return s.deliver(chat, m, func(m teleplay.Outgoing) error { return s.talk.Edit(ctx, chat, message, m) })
}

// deliver calls Telegram with a message, and again with its links in the text if Telegram rejects it.
func (s *sender) deliver(chat int64, m teleplay.Outgoing, call func(teleplay.Outgoing) error) error {
	err := call(s.prepare(chat, m))
	if !errors.Is(err, teleplay.ErrInvalid) || !hasLinkButtons(m) {
		return err
	}
	s.log.Warn("Telegram rejected a message, moving its links into the text", "user", chat, "err", err)
	return call(s.prepare(chat, withLinksInText(s.languages.lastKnown(chat), m)))
}

// prepare returns a message as Telegram gets it.
func (s *sender) prepare(chat int64, m teleplay.Outgoing) teleplay.Outgoing {
	return truncateMessage(withDirection(s.languages.lastKnown(chat), m))
}

// noteWait remembers the wait that err asks for, and returns err.
func (s *sender) noteWait(chat int64, err error) error {
	if flood := floodWait(err); flood > 0 {
		s.log.Warn("Telegram makes the bot wait before its next message to a chat", "user", chat, "retry_in", flood)
		s.floodWaits.until.Put(chat, s.now().Add(flood))
	}
	return err
}

// isRefusal reports whether Telegram would refuse the same request again.
func isRefusal(err error) bool {
	return errors.Is(err, teleplay.ErrDenied) || errors.Is(err, teleplay.ErrInvalid) || errors.Is(err, teleplay.ErrNotFound)
}

// These are the longest texts that Telegram accepts in a message and below a photo, in UTF-16 code units.
const maxTextLength, maxCaptionLength = 4096, 1024

// truncateMessage shortens the text of a message to the length that Telegram accepts. A formatted
// part of the text that does not fit completely loses its formatting.
func truncateMessage(m teleplay.Outgoing) teleplay.Outgoing { return truncateTo(m, lengthLimit(m)) }

func lengthLimit(m teleplay.Outgoing) int {
	if m.PosterOf != 0 {
		return maxCaptionLength
	}
	return maxTextLength
}

func truncateTo(m teleplay.Outgoing, limit int) teleplay.Outgoing {
	if utf16Len(m.Text) <= limit {
		return m
	}
	m.Text = truncateText(m.Text, limit)
	m.Entities = slices.DeleteFunc(slices.Clone(m.Entities), func(e teleplay.Entity) bool { return e.Offset+e.Length > utf16Len(m.Text) })
	return m
}

// truncateText shortens a text to at most limit UTF-16 code units.
func truncateText(text string, limit int) string {
	if utf16Len(text) <= limit {
		return text
	}
	n := 0
	for i, r := range text {
		if n += utf16.RuneLen(r); n >= limit {
			return text[:i] + "…"
		}
	}
	return text
}
