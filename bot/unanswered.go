package bot

import (
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// replyKind is a kind of reply that Unanswered recognizes in old messages, so its values must not change. An English reply
// begins with fixed words. A translated one begins with a sign, because translations get corrected.
type replyKind struct{ english, sign string }

var (
	stillSaving  = replyKind{"Saving your files", "📥 · "}
	notSavedYet  = replyKind{"Not saved yet", "⏳ · "}
	oneFileSaved = replyKind{"Saved\n", "💾 · "}
)

// mark returns the beginning of a reply in a form that matches recognizes.
func (k replyKind) mark(l *texts.Language, text string) string {
	if l == nil {
		return text
	}
	return k.sign + text
}

func (k replyKind) matches(text string) bool {
	return strings.HasPrefix(text, k.english) || strings.HasPrefix(strings.TrimPrefix(text, rightToLeftMark), k.sign)
}

// Unanswered finds the messages with files that no node has answered. Without a library, only the bot's
// replies tell such a file from one that was stored and then deleted for good.
type Unanswered struct {
	// Quoting says that all messages are from the time of a program that quotes the files which it answers. An older
	// TelePlay did not. If Quoting is false, files count only after the bot's first quote.
	Quoting bool

	waiting map[int64][]int32 // for each chat, the ids of its files without a reply
	// final says for each message that the bot has quoted whether it has finished with it. If it has only promised to keep
	// trying, a reply about other files does not count for this one.
	final map[int32]bool
}

// Add reads the next message of the bot's chats. The messages must come in the order of their ids.
func (u *Unanswered) Add(m teleplay.ChatMessage) {
	if u.waiting == nil {
		u.waiting, u.final = map[int64][]int32{}, map[int32]bool{}
	}
	chat := m.From.ID
	switch {
	case !m.FromBot && m.Media != nil && u.Quoting:
		u.waiting[chat] = append(u.waiting[chat], m.Message)
	case !m.FromBot, m.ReplyTo == 0, stillSaving.matches(m.Text):
	case notSavedYet.matches(m.Text):
		u.final[m.ReplyTo] = false
	default:
		// A reply about several files quotes the first one. A button may have changed its text since.
		single := oneFileSaved.matches(m.Text)
		u.waiting[chat] = slices.DeleteFunc(u.waiting[chat], func(id int32) bool { return id == m.ReplyTo || (id > m.ReplyTo && !single) })
		u.final[m.ReplyTo], u.Quoting = true, true
	}
}

// Has reports whether a message has a file and no reply.
func (u *Unanswered) Has(m teleplay.Update) bool {
	_, found := slices.BinarySearch(u.waiting[m.From.ID], m.Message)
	final, quoted := u.final[m.Message]
	return found || (quoted && !final)
}

// IsFinished reports whether the bot has certainly finished with a message, because its final reply quotes it.
func (u *Unanswered) IsFinished(m teleplay.Update) bool { return u.final[m.Message] }
