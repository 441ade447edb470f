package fake

import (
	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// forwardMessages forwards messages for a bot. After an error, none is forwarded. It ignores ids
// that do not exist, but fails if none exists.
func (w *world) forwardMessages(c *call, r *tg.MessagesForwardMessagesRequest) (bin.Encoder, error) {
	if err := checkFlags(r.Flags, forwardMessagesFlags...); err != nil {
		return nil, err
	}
	if len(r.ID) == 0 {
		return nil, refuse(400, "MESSAGE_IDS_EMPTY")
	}
	if len(r.ID) != len(r.RandomID) {
		return nil, refuse(400, "RANDOM_ID_INVALID")
	}
	if len(r.ID) > maxIDs {
		return nil, refuse(400, "LIMIT_INVALID")
	}
	if err := checkDistinct(r.RandomID); err != nil {
		return nil, err
	}
	var t *tg.Updates
	err := w.change(func() error {
		from, err := w.target(c.account, r.FromPeer)
		if err != nil {
			return err
		}
		to, err := w.target(c.account, r.ToPeer)
		if err != nil {
			return err
		}
		if err := w.mayWrite(c.account, to); err != nil {
			return err
		}
		if reply, err := w.replyTo(to, r.ReplyTo); err != nil {
			return err
		} else if reply != 0 {
			return errNotImplemented
		}
		copies, randoms, err := w.forwardedCopies(c, from, r)
		if err != nil {
			return err
		}
		before := make([]sentMessage, len(copies))
		for i, random := range randoms { // check all random_ids before any message is forwarded
			if before[i], _, err = w.sentBefore(c.account, random); err != nil {
				return err
			}
		}
		for i, m := range copies {
			if before[i].ID == 0 {
				before[i] = w.writeMessage(c, to, m, randoms[i])
			}
		}
		t = w.sentUpdates(c.account, randoms, before)
		return nil
	})
	return t, err
}

// forwardedCopies returns the forwarded messages as they will be in the target chat, and the
// random_id of each.
func (w *world) forwardedCopies(c *call, from target, r *tg.MessagesForwardMessagesRequest) ([]chatMessage, []int64, error) {
	var list []chatMessage
	var randoms []int64
	albums := map[int64]int64{}
	for i, id := range r.ID {
		old, ok := w.find(from.box, int32(id))
		if !ok || old.Chat != from.user || old.PinOf != 0 || w.blockOf(c.account, from.box, old.ID).hides() {
			continue
		}
		if old.Protected || (from.user == 0 && w.db.channels.rows[from.box].Protected) {
			return nil, nil, refuse(400, "CHAT_FORWARDS_RESTRICTED")
		}
		m := chatMessage{Text: old.Text, Entities: old.Entities, Document: old.Document, Silent: r.Silent, Protected: r.Noforwards}
		if r.DropMediaCaptions && m.Document != 0 {
			m.Text, m.Entities = "", nil
		}
		if !r.DropAuthor {
			m.Origin, m.OriginAt = old.Origin, old.OriginAt
			if m.Origin == nil {
				m.Origin, m.OriginAt = &forwardOrigin{Peer: old.From}, old.Date
				if from.user == 0 {
					m.Origin.Peer = from.box
				}
			}
		}
		if old.Grouped != 0 {
			if albums[old.Grouped] == 0 {
				albums[old.Grouped] = w.newAlbumID()
			}
			m.Grouped = albums[old.Grouped]
		}
		list, randoms = append(list, m), append(randoms, r.RandomID[i])
	}
	if len(list) == 0 {
		return nil, nil, refuse(400, "MESSAGE_ID_INVALID")
	}
	return list, randoms, nil
}
