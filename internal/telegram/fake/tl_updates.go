package fake

import (
	"github.com/gotd/td/tg"
)

// update returns an event of a message box as an update for the bot whose id is viewer. The event
// is a new, an edited, a pinned or a deleted message. For a new or edited message that has been deleted
// since, there is no update.
func (w *world) update(viewer, boxID int64, pts int, e boxEvent) []tg.UpdateClass {
	count := len(e.IDs)
	inChannel := w.isChannel(boxID)
	if e.What == eventPin || e.What == eventUnpin {
		return []tg.UpdateClass{&tg.UpdatePinnedChannelMessages{
			Pinned:    e.What == eventPin,
			ChannelID: boxID,
			Messages:  []int{int(e.IDs[0])},
			Pts:       pts,
			PtsCount:  count,
		}}
	}
	if e.What == eventDelete {
		ids := make([]int, count)
		for i, id := range e.IDs {
			ids[i] = int(id)
		}
		if inChannel {
			return []tg.UpdateClass{&tg.UpdateDeleteChannelMessages{ChannelID: boxID, Messages: ids, Pts: pts, PtsCount: count}}
		}
		return []tg.UpdateClass{&tg.UpdateDeleteMessages{Messages: ids, Pts: pts, PtsCount: count}}
	}
	m, ok := w.find(boxID, e.IDs[0])
	if !ok {
		return nil
	}
	t := w.tlMessage(viewer, boxID, m)
	switch {
	case inChannel && e.What == eventNew:
		return []tg.UpdateClass{&tg.UpdateNewChannelMessage{Message: t, Pts: pts, PtsCount: count}}
	case inChannel:
		return []tg.UpdateClass{&tg.UpdateEditChannelMessage{Message: t, Pts: pts, PtsCount: count}}
	case e.What == eventNew:
		return []tg.UpdateClass{&tg.UpdateNewMessage{Message: t, Pts: pts, PtsCount: count}}
	}
	return []tg.UpdateClass{&tg.UpdateEditMessage{Message: t, Pts: pts, PtsCount: count}}
}

// updates returns updates for the bot whose id is viewer, together with the users and channels to
// which they refer. Seq stays 0, because only pts orders these updates.
func (w *world) updates(viewer int64, list ...tg.UpdateClass) *tg.Updates {
	var n peerSet
	for _, u := range list {
		switch u := u.(type) {
		case *tg.UpdateNewMessage:
			w.addUsersAndChannels(&n, viewer, u.Message)
		case *tg.UpdateEditMessage:
			w.addUsersAndChannels(&n, viewer, u.Message)
		case *tg.UpdateNewChannelMessage:
			w.addUsersAndChannels(&n, channelOf(u.Message), u.Message)
		case *tg.UpdateEditChannelMessage:
			w.addUsersAndChannels(&n, channelOf(u.Message), u.Message)
		case *tg.UpdateDeleteChannelMessages:
			n.channel(u.ChannelID)
		case *tg.UpdatePinnedChannelMessages:
			n.channel(u.ChannelID)
		case *tg.UpdateChannel:
			n.channel(u.ChannelID)
		case *tg.UpdateChannelParticipant:
			n.roleChange(u)
		case *tg.UpdateBotCallbackQuery:
			n.user(u.UserID)
		}
	}
	t := &tg.Updates{Updates: list, Date: int(w.now().Unix())}
	t.Users, t.Chats = n.tlPeers(w, viewer)
	return t
}

// channelOf returns the id of the channel that has a message; 0 = it is in none.
func channelOf(m tg.MessageClass) int64 {
	if full, ok := m.AsNotEmpty(); ok {
		if peer, ok := full.GetPeerID().(*tg.PeerChannel); ok {
			return peer.ChannelID
		}
	}
	return 0
}

func (w *world) addUsersAndChannels(n *peerSet, boxID int64, m tg.MessageClass) {
	if found, ok := w.find(boxID, int32(m.GetID())); ok {
		n.message(w, boxID, found)
	}
}
