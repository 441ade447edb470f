package fake

import (
	"slices"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// updatePinnedMessage pins or unpins a post of the channel. That needs the right to edit, also for the
// bot's own posts. Pinning adds a service message to the channel, which takes a message id.
func (w *world) updatePinnedMessage(c *call, r *tg.MessagesUpdatePinnedMessageRequest) (bin.Encoder, error) {
	if err := checkFlags(r.Flags, pinMessageFlags...); err != nil {
		return nil, err
	}
	var t *tg.Updates
	err := w.change(func() error {
		to, err := w.target(c.account, r.Peer)
		if err != nil {
			return err
		}
		m, found := w.find(to.box, int32(r.ID))
		switch {
		case to.user != 0:
			return errNotImplemented
		case !w.membership(to.box, c.account).hasRight(rightEdit):
			return refuse(400, "CHAT_ADMIN_REQUIRED")
		case !found || m.PinOf != 0:
			return refuse(400, "MESSAGE_ID_INVALID")
		case m.Pinned != r.Unpin:
			return refuse(400, "CHAT_NOT_MODIFIED")
		}
		m.Pinned = !r.Unpin
		w.db.messages.put(messageKey{to.box, m.ID}, m)
		channel := w.db.channels.rows[to.box]
		channel.Pinned = append(slices.Clone(channel.Pinned), m.ID)
		w.db.channels.put(to.box, channel)
		event := boxEvent{eventUnpin, []int32{m.ID}}
		if m.Pinned {
			event.What = eventPin
		}
		w.addEvent(to.box, event, c.session)
		list := w.update(c.account, to.box, w.db.boxes.rows[to.box].PTS, event)
		if m.Pinned {
			notice := w.add(to.box, chatMessage{From: c.account, PinOf: m.ID, Silent: r.Silent}, c.session)
			list = append(list, w.update(c.account, to.box, w.db.boxes.rows[to.box].PTS, boxEvent{eventNew, []int32{notice.ID}})...)
		}
		t = w.updates(c.account, list...)
		return nil
	})
	return t, err
}

// newestPinned returns the highest id of a pinned post of the channel; 0 = none is pinned.
func (w *world) newestPinned(channel int64) (newest int32) {
	for _, id := range w.db.channels.rows[channel].Pinned {
		if m, _ := w.find(channel, id); m.Pinned {
			newest = max(newest, id)
		}
	}
	return newest
}

// tlPinNotice returns the service message that says that a post of the channel was pinned.
func tlPinNotice(viewer, channel int64, m chatMessage) *tg.MessageService {
	t := &tg.MessageService{
		ID: int(m.ID), Date: int(m.Date), Out: m.From == viewer, Silent: m.Silent, Post: true,
		PeerID: &tg.PeerChannel{ChannelID: channel}, Action: &tg.MessageActionPinMessage{},
	}
	pinned := &tg.MessageReplyHeader{}
	pinned.SetReplyToMsgID(int(m.PinOf))
	t.SetReplyTo(pinned)
	return t
}
