package backup

import (
	"cmp"
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// The first versions forwarded people's messages without a note. Such a post looks like one that a person has made, and
// a message with its document proves little: the person may have posted the film and also sent it to the bot. A purge
// deletes the post of a stored file, so in doubt a post is the person's.

// RecoveryChannel is the Channel of a Recovery. Its bot can also read its chats.
type RecoveryChannel interface {
	Channel
	ChatMessages(ctx context.Context, after int32, f func(teleplay.ChatMessage)) error
}

type chatMessage struct {
	person int64
	id     int32
}

// forwards has what the whole channel and the bot's chats say about the posts without a note.
type forwards struct {
	noted     map[chatMessage]bool // the messages that a note names
	firstNote int32                // from this post on, the bot has written notes; 0 = never
	surplus   map[int64]int        // for each document that was sent: its posts without a note, minus its messages that no note names

	// When the bot has last quoted each message, and what it has last written in each chat.
	quoted    map[int32]time.Time
	lastWords map[int64]teleplay.Update
	proven    time.Time // the date of the last post that an answer has proved to be the bot's
}

// readForwards reads all posts up to newest. r.Received must not be empty.
func (r Recovery) readForwards(ctx context.Context, newest int32) (*forwards, error) {
	f := &forwards{noted: map[chatMessage]bool{}, surplus: map[int64]int{}}
	for first := int32(1); first <= newest; first += postsPerRequest {
		posts, err := readRange(ctx, r.Channel, first, min(newest, first+postsPerRequest-1))
		if err != nil {
			return nil, err
		}
		for _, p := range posts {
			if note, hasNote := p.Note(); note.Message != 0 {
				f.noted[chatMessage{note.Sender, note.Message}], f.firstNote = true, cmp.Or(f.firstNote, p.Message)
			} else if !hasNote && p.Media != nil {
				f.surplus[p.Media.Document]++
			}
		}
	}
	for _, u := range r.Received {
		if !f.noted[chatMessage{u.From.ID, u.Message}] {
			f.surplus[u.Media.Document]--
		}
	}
	f.quoted, f.lastWords = map[int32]time.Time{}, map[int64]teleplay.Update{}
	return f, r.Channel.ChatMessages(ctx, r.Received[0].Message, func(m teleplay.ChatMessage) {
		if m.FromBot {
			f.quoted[m.ReplyTo], f.lastWords[m.From.ID] = m.Date, m.Update
		}
	})
}

// made reports whether the bot has made a post without a note from an earlier message with its document. senderHas
// says that the sender has a stored file with this document already.
func (f *forwards) made(p teleplay.Post, u teleplay.Update, senderHas bool) bool {
	switch {
	case f.noted[chatMessage{u.From.ID, u.Message}], f.firstNote != 0 && f.firstNote < p.Message:
		return false
	case f.surplus[p.Media.Document] > 0 && (senderHas || p.Date.Sub(u.Date) >= usualDelay): // a person has made one of its posts
		return false
	}
	// The bot answers after it has made the post. One answer may be about many files, and the oldest version quoted none.
	answered, ok := f.quoted[u.Message]
	if last := f.lastWords[u.From.ID]; !ok && last.Message > u.Message {
		answered = last.Date
	}
	if !answered.Before(p.Date) {
		f.proven = p.Date
		return true
	}
	return !ok && p.Date.Sub(f.proven) < usualDelay && f.surplus[p.Media.Document] <= 0 // the node was lost in the middle of its work
}
