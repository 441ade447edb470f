package tgconv

import (
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// SentMessageID returns the id of the message that was sent with the given random id. It returns 0
// if Telegram's response u does not contain the id.
func SentMessageID(u tg.UpdatesClass, random int64) int32 {
	if s, ok := u.(*tg.UpdateShortSentMessage); ok {
		return int32(s.ID)
	}
	for _, u := range UpdateList(u) {
		if id, ok := u.(*tg.UpdateMessageID); ok && id.RandomID == random {
			return int32(id.ID)
		}
	}
	return 0
}

// SentPost returns the post from Telegram's response to a request that makes it. repeated says that an earlier request
// with this random id has made the post. p is the zero value if the response does not contain the post, or if an earlier
// post no longer has the document; 0 = any document.
func SentPost(u tg.UpdatesClass, random, document int64) (p teleplay.Post, repeated bool) {
	id := SentMessageID(u, random)
	for _, u := range UpdateList(u) {
		if n, ok := u.(*tg.UpdateNewChannelMessage); ok {
			if m, ok := n.Message.(*tg.Message); ok && int32(m.ID) == id {
				p.Update, repeated = UpdateOf(m, teleplay.Person{}), n.PtsCount == 0
			}
		}
	}
	if repeated && document != 0 && (p.Media == nil || p.Media.Document != document) {
		return teleplay.Post{}, true
	}
	return p, repeated
}

// UpdateList returns the single updates in a response.
func UpdateList(u tg.UpdatesClass) []tg.UpdateClass {
	switch u := u.(type) {
	case *tg.Updates:
		return u.Updates
	case *tg.UpdatesCombined:
		return u.Updates
	case *tg.UpdateShort:
		return []tg.UpdateClass{u.Update}
	}
	return nil
}
