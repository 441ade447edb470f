package fake

import (
	"cmp"
	"slices"

	"github.com/gotd/td/tg"
)

// The files tl_*.go convert users, messages and files of the fake Telegram to the types that it
// sends to clients. Each account gets its own access hashes and file references.

// tlUser returns the user or bot with the given id as Telegram sends it to the bot whose id is
// viewer. It returns nil if there is none.
func (w *world) tlUser(viewer, id int64) tg.UserClass {
	if u, ok := w.db.users.rows[id]; ok {
		t := &tg.User{ID: id, FirstName: u.FirstName}
		t.SetAccessHash(w.accessHash(viewer, "user", id))
		if u.LastName != "" {
			t.SetLastName(u.LastName)
		}
		if u.Username != "" {
			t.SetUsername(u.Username)
		}
		if u.Language != "" {
			t.SetLangCode(u.Language)
		}
		return t
	}
	b, ok := w.db.bots.rows[id]
	if !ok {
		return nil
	}
	t := &tg.User{ID: id, Self: id == viewer, Bot: true, FirstName: cmp.Or(b.Name, b.Username)}
	t.SetAccessHash(w.accessHash(viewer, "user", id))
	t.SetUsername(b.Username)
	t.SetBotInfoVersion(1)
	return t
}

// tlChannel returns the channel as Telegram sends it to the bot whose id is viewer. A bot that is
// not in the channel gets channelForbidden.
func (w *world) tlChannel(viewer, id int64) tg.ChatClass {
	c, m, group := w.db.channels.rows[id], w.membership(id, viewer), w.isSupergroup(id)
	if m.Role == roleNone {
		return &tg.ChannelForbidden{Broadcast: !group, Megagroup: group, ID: id, AccessHash: w.accessHash(viewer, "channel", id), Title: c.Title}
	}
	t := &tg.Channel{
		ID: id, Title: c.Title, Username: c.Username, Broadcast: !group, Megagroup: group,
		Noforwards: c.Protected, Photo: &tg.ChatPhotoEmpty{}, Date: int(c.Date),
	}
	t.SetAccessHash(w.accessHash(viewer, "channel", id))
	if block := w.blockOf(viewer, id, 0); block.Shows == showsChannel {
		t.SetRestricted(true)
		t.SetRestrictionReason(block.tlReasons())
	}
	if m.Role == roleAdmin {
		t.SetAdminRights(rightsOf(m))
	}
	return t
}

// tlParticipant returns a member of a channel as Telegram sends it to the bot whose id is viewer, or nil for the role none.
// The user whose id is actor has given the role.
func (w *world) tlParticipant(viewer int64, k memberKey, m membership, actor int64, date int) tg.ChannelParticipantClass {
	switch {
	case m.Role == roleNone:
		return nil
	case m.Role == roleAdmin && k.Account == w.owner(k.Channel):
		return &tg.ChannelParticipantCreator{UserID: k.Account, AdminRights: rightsOf(m)}
	case m.Role == roleAdmin:
		p := &tg.ChannelParticipantAdmin{Self: k.Account == viewer, UserID: k.Account, PromotedBy: actor, Date: date, AdminRights: rightsOf(m)}
		if p.Self {
			p.SetInviterID(actor)
		}
		return p
	case k.Account == viewer:
		return &tg.ChannelParticipantSelf{UserID: k.Account, InviterID: actor, Date: date}
	}
	return &tg.ChannelParticipant{UserID: k.Account, Date: date}
}

// rightsOf returns the rights of an admin. All admins have the right that Telegram calls "other".
func rightsOf(m membership) tg.ChatAdminRights {
	return tg.ChatAdminRights{
		Other: true, PostMessages: m.hasRight(rightPost), EditMessages: m.hasRight(rightEdit), DeleteMessages: m.hasRight(rightDelete),
		Anonymous: m.Anonymous,
	}
}

// peerSet collects the ids of the users and channels that a response to a client must describe.
type peerSet struct {
	users, channels []int64
}

func (n *peerSet) user(id int64) {
	if id != 0 && !slices.Contains(n.users, id) {
		n.users = append(n.users, id)
	}
}

func (n *peerSet) channel(id int64) {
	if !slices.Contains(n.channels, id) {
		n.channels = append(n.channels, id)
	}
}

// message adds the users and channels to which a message refers, so that the response describes
// them.
func (n *peerSet) message(w *world, boxID int64, m chatMessage) {
	if w.isChannel(boxID) {
		n.channel(boxID)
	} else {
		n.user(m.Chat)
		n.user(boxID)
	}
	if w.isSupergroup(boxID) {
		n.user(cmp.Or(m.From, w.owner(boxID)))
	}
	for _, e := range m.Entities {
		n.user(e.User)
	}
	if m.Origin != nil && m.Origin.Peer != 0 {
		if w.isChannel(m.Origin.Peer) {
			n.channel(m.Origin.Peer)
		} else {
			n.user(m.Origin.Peer)
		}
	}
}

func (n *peerSet) tlPeers(w *world, viewer int64) ([]tg.UserClass, []tg.ChatClass) {
	users, chats := []tg.UserClass{}, []tg.ChatClass{}
	for _, id := range n.users {
		if u := w.tlUser(viewer, id); u != nil {
			users = append(users, u)
		}
	}
	for _, id := range n.channels {
		chats = append(chats, w.tlChannel(viewer, id))
	}
	return users, chats
}
