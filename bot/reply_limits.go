package bot

import (
	"time"

	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// A chat gets at most burstLimit replies about new files within burstLength times
	// Options.ReplyInterval. The files that arrive after these replies are reported together in the
	// next reply.
	burstLimit  = 5
	burstLength = 10
)

// chatLimits says for each chat when the bot may send the next message. Only sendReplies uses it.
type chatLimits struct{ byChat recent.Map[int64, chatLimit] }

type chatLimit struct {
	nextMessage, nextCard time.Time
	burstStart            time.Time
	burstCards            int
}

// nextAllowed returns the earliest time at which the bot may send the reply o.
func (t *chatLimits) nextAllowed(o teleplay.Owed) time.Time {
	c := t.byChat.Get(o.Chat)
	if o.File != nil && c.nextCard.After(c.nextMessage) {
		return c.nextCard
	}
	return c.nextMessage
}

// noteSent records that the bot has sent the reply o. The parameter pace is the shortest time
// between two messages to a chat.
func (t *chatLimits) noteSent(o teleplay.Owed, now time.Time, pace time.Duration) {
	c := t.byChat.Get(o.Chat)
	c.nextMessage = now.Add(pace)
	if o.File != nil {
		if end := c.burstStart.Add(burstLength * pace); !end.After(now) {
			c.burstStart, c.burstCards = now, 0
		}
		if c.burstCards++; c.burstCards >= burstLimit {
			c.nextCard = c.burstStart.Add(burstLength * pace)
		}
	}
	t.byChat.Put(o.Chat, c)
}

// floodWaits holds the chats to which Telegram accepts no messages from the bot for some time.
type floodWaits struct{ until recent.Map[int64, time.Time] }

// check returns an error if Telegram has asked the bot to wait before its next message to this
// chat, and the wait is not over. The error says how long the bot must still wait.
func (f *floodWaits) check(chat int64, now time.Time) error {
	if left := f.until.Get(chat).Sub(now); left > 0 {
		return teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "Telegram asks the bot to wait before its next message to this chat.").After(left)
	}
	return nil
}
