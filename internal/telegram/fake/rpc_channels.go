package fake

import (
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
	"github.com/teleplay/teleplay/internal/slicesx"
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
	if w.membership(id, account).Role == roleNone {
		return refuse(406, "CHANNEL_PRIVATE")
	}
	if block := w.blockOf(account, id, 0); block.hides() && block.Shows == showsFrozen {
		return refuse(400, "FROZEN_PARTICIPANT_MISSING")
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
	members := w.members(id)
	full.SetParticipantsCount(len(members))
	full.SetAdminsCount(slicesx.Count(members, func(m memberView) bool { return m.Role == roleAdmin }))
	if pinned := w.newestPinned(id); pinned != 0 {
		full.SetPinnedMsgID(int(pinned))
	}
	if d := w.db.channels.rows[id].AutoDelete; d > 0 {
		full.SetTTLPeriod(int(time.Duration(d) / time.Second))
	}
	return &tg.MessagesChatFull{FullChat: full, Chats: []tg.ChatClass{w.tlChannel(c.account, id)}, Users: []tg.UserClass{}}, nil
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
	if id != c.account && !w.seesMembers(channel, c.account) {
		return nil, refuse(400, "CHAT_ADMIN_REQUIRED")
	}
	m, owner, joined := w.membership(channel, id), w.owner(channel), int(w.db.channels.rows[channel].Date)
	if m.Role == roleNone {
		return nil, refuse(400, "USER_NOT_PARTICIPANT")
	}
	var n peerSet
	n.user(id)
	if m.Role == roleAdmin || id == c.account {
		n.user(owner)
	}
	t := &tg.ChannelsChannelParticipant{Participant: w.tlParticipant(c.account, memberKey{channel, id}, m, owner, joined)}
	t.Users, t.Chats = n.tlPeers(w, c.account)
	return t, nil
}

// maxParticipants is how many members one response to channels.getParticipants has at most.
const maxParticipants = 200

// getParticipants lists the admins of a channel that are not anonymous. Other filters are not implemented.
func (w *world) getParticipants(c *call, r *tg.ChannelsGetParticipantsRequest) (bin.Encoder, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	channel, err := w.resolveChannel(c.account, r.Channel)
	if err != nil {
		return nil, err
	}
	if _, ok := r.Filter.(*tg.ChannelParticipantsAdmins); !ok || r.Hash != 0 {
		return nil, errNotImplemented
	}
	if !w.seesMembers(channel, c.account) {
		return nil, refuse(400, "CHAT_ADMIN_REQUIRED")
	}
	owner, joined := w.owner(channel), int(w.db.channels.rows[channel].Date)
	var n peerSet
	if !w.membership(channel, owner).Anonymous {
		n.user(owner)
	}
	t := &tg.ChannelsChannelParticipants{}
	for _, m := range w.members(channel) {
		if m.Role != roleAdmin || m.Anonymous {
			continue
		}
		if t.Count++; t.Count > r.Offset && len(t.Participants) < min(r.Limit, maxParticipants) {
			n.user(m.Account)
			t.Participants = append(t.Participants, w.tlParticipant(c.account, memberKey{channel, m.Account}, m.membership, owner, joined))
		}
	}
	t.Users, t.Chats = n.tlPeers(w, c.account)
	return t, nil
}

// seesMembers reports whether a bot that is in a channel may ask who else is.
func (w *world) seesMembers(channel, account int64) bool {
	return w.isSupergroup(channel) || w.membership(channel, account).Role == roleAdmin
}
