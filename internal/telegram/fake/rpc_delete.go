package fake

import (
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// botDeleteLimit is the age from which on a bot may not delete a channel post, whatever its rights
// are.
const botDeleteLimit = 48 * time.Hour

func (w *world) deleteChannelMessages(c *call, r *tg.ChannelsDeleteMessagesRequest) (bin.Encoder, error) {
	t := &tg.MessagesAffectedMessages{}
	err := w.change(func() error {
		id, err := w.resolveChannel(c.account, r.Channel)
		if err != nil {
			return err
		}
		member := w.membership(id, c.account)
		if member.Role != roleAdmin {
			return refuse(400, "CHAT_ADMIN_REQUIRED")
		}
		var ids []int
		for _, n := range r.ID {
			m, ok := w.find(id, int32(n))
			switch old := ok && w.now().Sub(time.Unix(m.Date, 0)) >= botDeleteLimit; {
			case old && w.settings().SkipOldPosts:
				continue
			case old:
				return refuse(403, "MESSAGE_DELETE_FORBIDDEN")
			case !ok || member.hasRight(rightDelete) || (m.From == c.account && member.hasRight(rightPost)):
			case m.From == c.account:
				return refuse(400, "CHAT_ADMIN_REQUIRED")
			default:
				return refuse(403, "MESSAGE_DELETE_FORBIDDEN")
			}
			ids = append(ids, n)
		}
		return w.deleteByID(c, id, ids, t)
	})
	return t, err
}

func (w *world) deleteMessages(c *call, r *tg.MessagesDeleteMessagesRequest) (bin.Encoder, error) {
	if !r.Revoke {
		// The fake Telegram cannot delete a message for one side only, because both sides of a private chat have the
		// same messages.
		return nil, errNotImplemented
	}
	t := &tg.MessagesAffectedMessages{}
	err := w.change(func() error { return w.deleteByID(c, c.account, r.ID, t) })
	return t, err
}

// deleteByID deletes the messages with the given ids from a message box and ignores ids that do not
// exist. It writes the box's new pts and the number of deleted messages into the response t.
func (w *world) deleteByID(c *call, boxID int64, ids []int, t *tg.MessagesAffectedMessages) error {
	if len(ids) > maxIDs {
		return refuse(400, "LIMIT_INVALID")
	}
	short := slicesx.Map(ids, func(id int) int32 { return int32(id) })
	t.PtsCount = w.remove(boxID, short, c.session)
	t.Pts = w.db.boxes.rows[boxID].PTS
	return nil
}
