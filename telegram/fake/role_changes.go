package fake

import (
	"github.com/gotd/td/tg"
)

// roleChange says that the channel's owner has changed the role or the rights of a bot.
type roleChange struct {
	Date   int64   `json:"date"`
	Before botRole `json:"before"`
	After  botRole `json:"after"`
}

type botRole struct {
	Role   string   `json:"role"`
	Rights []string `json:"rights"`
}

// addRoleChange stores a change of a bot's role or rights, and queues the updates for this bot.
func (w *world) addRoleChange(before, after bot) {
	box := w.db.boxes.rows[after.ID]
	box.QTS++
	box.RoleChange = &roleChange{w.now().Unix(), botRole{before.ChannelRole, before.Rights}, botRole{after.ChannelRole, after.Rights}}
	w.db.boxes.put(after.ID, box)
	w.outbox = append(w.outbox, queuedUpdate{accounts: w.updateRecipients(after.ID), make: func(account int64) tg.UpdatesClass {
		return w.updates(account, &tg.UpdateChannel{ChannelID: channelID}, w.roleUpdate(account, box))
	}})
}

// roleUpdate returns the newest change of a bot's role or rights as an update. box is the bot's message
// box.
func (w *world) roleUpdate(account int64, box messageBox) *tg.UpdateChannelParticipant {
	date, owner := int(box.RoleChange.Date), w.owner()
	participant := func(r botRole) tg.ChannelParticipantClass {
		switch r.Role {
		case roleAdmin:
			return &tg.ChannelParticipantAdmin{
				Self:        true,
				UserID:      account,
				InviterID:   owner,
				PromotedBy:  owner,
				Date:        date,
				AdminRights: rightsOf(bot{ChannelRole: r.Role, Rights: r.Rights}),
			}
		case roleMember:
			return &tg.ChannelParticipantSelf{UserID: account, InviterID: owner, Date: date}
		}
		return nil
	}
	return &tg.UpdateChannelParticipant{
		ChannelID: channelID, Date: date, ActorID: owner, UserID: account, Qts: box.QTS,
		PrevParticipant: participant(box.RoleChange.Before), NewParticipant: participant(box.RoleChange.After),
	}
}

// roleChange adds the users and the channel to which an update refers.
func (n *peerSet) roleChange(u *tg.UpdateChannelParticipant) {
	n.channel(u.ChannelID)
	n.user(u.ActorID)
	n.user(u.UserID)
}
