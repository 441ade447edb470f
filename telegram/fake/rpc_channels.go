package fake

import (
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// resolveChannel returns the id of the channel that an InputChannel names, or an error if the bot
// has no access to it. A bot that is in the channel may send the access hash 0.
func (w *world) resolveChannel(account int64, c tg.InputChannelClass) (int64, error) {
	in, ok := c.(*tg.InputChannel)
	if !ok || !w.isChannel(in.ChannelID) {
		return 0, refuse(400, "CHANNEL_INVALID")
	}
	return in.ChannelID, w.checkChannelAccess(account, in.ChannelID, in.AccessHash)
}

func (w *world) checkChannelAccess(account, id, hash int64) error {
	if hash != 0 && hash != w.accessHash(account, "channel", id) {
		return refuse(400, "CHANNEL_INVALID")
	}
	if w.db.bots.rows[account].ChannelRole == roleNone {
		return refuse(406, "CHANNEL_PRIVATE")
	}
	return nil
}

func (w *world) getChannels(c *call, r *tg.ChannelsGetChannelsRequest) (bin.Encoder, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	t := &tg.MessagesChats{Chats: []tg.ChatClass{}}
	for _, in := range r.ID {
		id, err := w.resolveChannel(c.account, in)
		if err != nil {
			return nil, err
		}
		t.Chats = append(t.Chats, w.tlChannel(c.account, id))
	}
	return t, nil
}

func (w *world) getFullChannel(c *call, r *tg.ChannelsGetFullChannelRequest) (bin.Encoder, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	id, err := w.resolveChannel(c.account, r.Channel)
	if err != nil {
		return nil, err
	}
	full := &tg.ChannelFull{ID: id, ChatPhoto: &tg.PhotoEmpty{}, BotInfo: []tg.BotInfo{}, Pts: w.db.boxes.rows[id].PTS}
	members, admins := 1, 1 // the channel's owner is a member and an admin
	for _, b := range w.db.bots.rows {
		if b.ChannelRole != roleNone {
			members++
		}
		if b.ChannelRole == roleAdmin {
			admins++
		}
	}
	full.SetParticipantsCount(members)
	full.SetAdminsCount(admins)
	if pinned := w.newestPinned(id); pinned != 0 {
		full.SetPinnedMsgID(int(pinned))
	}
	if d := w.db.channels.rows[id].AutoDelete; d > 0 {
		full.SetTTLPeriod(int(time.Duration(d) / time.Second))
	}
	return &tg.MessagesChatFull{FullChat: full, Chats: []tg.ChatClass{w.tlChannel(c.account, id)}, Users: []tg.UserClass{}}, nil
}

// owner returns the id of the channel's owner, who is the user with the lowest id.
func (w *world) owner() int64 {
	first := int64(0)
	for id := range w.db.users.rows {
		if first == 0 || id < first {
			first = id
		}
	}
	return first
}

func (w *world) getParticipant(c *call, r *tg.ChannelsGetParticipantRequest) (bin.Encoder, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	channel, err := w.resolveChannel(c.account, r.Channel)
	if err != nil {
		return nil, err
	}
	var in tg.InputUserClass
	switch p := r.Participant.(type) {
	case *tg.InputPeerSelf:
		in = &tg.InputUserSelf{}
	case *tg.InputPeerUser:
		in = &tg.InputUser{UserID: p.UserID, AccessHash: p.AccessHash}
	default:
		return nil, refuse(400, "PARTICIPANT_ID_INVALID")
	}
	id, err := w.userID(c.account, in)
	if err != nil {
		return nil, err
	}
	if id != c.account && w.db.bots.rows[c.account].ChannelRole != roleAdmin {
		return nil, refuse(400, "CHAT_ADMIN_REQUIRED")
	}
	b, owner, joined := w.db.bots.rows[id], w.owner(), int(w.db.channels.rows[channel].Date)
	var n peerSet
	n.user(id)
	t := &tg.ChannelsChannelParticipant{}
	switch {
	case id == owner:
		t.Participant = &tg.ChannelParticipantCreator{
			UserID:      id,
			AdminRights: rightsOf(bot{ChannelRole: roleAdmin, Rights: []string{rightPost, rightEdit, rightDelete}}),
		}
	case b.ChannelRole == roleAdmin:
		n.user(owner)
		p := &tg.ChannelParticipantAdmin{Self: id == c.account, UserID: id, PromotedBy: owner, Date: joined, AdminRights: rightsOf(b)}
		if p.Self {
			p.SetInviterID(owner)
		}
		t.Participant = p
	case b.ChannelRole == roleMember && id == c.account:
		n.user(owner)
		t.Participant = &tg.ChannelParticipantSelf{UserID: id, InviterID: owner, Date: joined}
	case b.ChannelRole == roleMember:
		t.Participant = &tg.ChannelParticipant{UserID: id, Date: joined}
	default:
		return nil, refuse(400, "USER_NOT_PARTICIPANT")
	}
	t.Users, t.Chats = n.tlPeers(w, c.account)
	return t, nil
}
