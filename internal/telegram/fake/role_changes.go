package fake

import (
	"slices"

	"github.com/gotd/td/tg"
)

// roleChange says that the role or the rights of a user or a bot in a channel have changed.
type roleChange struct {
	memberKey
	Actor  int64      `json:"actor"` // id of the user who has made the change
	Before membership `json:"before"`
	After  membership `json:"after"`
	Date   int64      `json:"date"`
	QTS    int        `json:"qts"`
}

// addRoleChange stores a change in the message box of a bot, and queues the updates for this bot.
// It does nothing if the role and the rights are the same as before.
func (w *world) addRoleChange(botID int64, c roleChange) {
	if c.Before.equal(c.After) || !w.hasChannel(c.Channel) {
		return
	}
	box := w.db.boxes.rows[botID]
	box.QTS++
	c.Date, c.QTS = w.now().Unix(), box.QTS
	box.RoleChanges = append(slices.DeleteFunc(box.RoleChanges, func(old roleChange) bool { return old.memberKey == c.memberKey }), c)
	w.db.boxes.put(botID, box)
	w.outbox = append(w.outbox, queuedUpdate{accounts: w.updateRecipients(botID), make: func(viewer int64) tg.UpdatesClass {
		if viewer != c.Account {
			return w.updates(viewer, w.roleUpdate(viewer, c))
		}
		return w.updates(viewer, &tg.UpdateChannel{ChannelID: c.Channel}, w.roleUpdate(viewer, c))
	}})
}

// roleChangesSince returns the stored changes that came after qts.
func (b messageBox) roleChangesSince(qts int) []roleChange {
	return slices.DeleteFunc(slices.Clone(b.RoleChanges), func(c roleChange) bool { return qts < 0 || c.QTS <= qts })
}

// roleUpdate returns a change as an update for the bot whose id is viewer.
func (w *world) roleUpdate(viewer int64, c roleChange) *tg.UpdateChannelParticipant {
	date := int(c.Date)
	return &tg.UpdateChannelParticipant{
		ChannelID: c.Channel, Date: date, ActorID: c.Actor, UserID: c.Account, Qts: c.QTS,
		PrevParticipant: w.tlParticipant(viewer, c.memberKey, c.Before, c.Actor, date),
		NewParticipant:  w.tlParticipant(viewer, c.memberKey, c.After, c.Actor, date),
	}
}

// roleChange adds the users and the channel to which an update refers.
func (n *peerSet) roleChange(u *tg.UpdateChannelParticipant) {
	n.channel(u.ChannelID)
	n.user(u.ActorID)
	n.user(u.UserID)
}
