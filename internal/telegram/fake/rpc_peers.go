package fake

import (
	"bytes"
	"encoding/binary"
	"strings"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// resolveUsername finds a user or bot by username for a bot. It finds no channels.
func (w *world) resolveUsername(c *call, r *tg.ContactsResolveUsernameRequest) (bin.Encoder, error) {
	if err := checkFlags(r.Flags); err != nil {
		return nil, err
	}
	if !consistsOf(r.Username, 32, letters+digits+"_") {
		return nil, refuse(400, "USERNAME_INVALID")
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	id := w.idByUsername(r.Username)
	if id == 0 {
		return nil, refuse(400, "USERNAME_NOT_OCCUPIED")
	}
	return &tg.ContactsResolvedPeer{Peer: &tg.PeerUser{UserID: id}, Chats: []tg.ChatClass{}, Users: []tg.UserClass{w.tlUser(c.account, id)}}, nil
}

// idByUsername returns the id of the user or bot with the given username, or 0 if there is none.
// Upper and lower case do not matter.
func (w *world) idByUsername(name string) int64 {
	for id, u := range w.db.users.rows {
		if strings.EqualFold(u.Username, name) {
			return id
		}
	}
	for id, b := range w.db.bots.rows {
		if strings.EqualFold(b.Username, name) {
			return id
		}
	}
	return 0
}

// target is the chat to which a message belongs: a message box and, for a private chat, the id of
// the user.
type target struct {
	box, user int64
}

// target returns the chat that a bot names to read from it or to write to it.
func (w *world) target(account int64, p tg.InputPeerClass) (target, error) {
	switch p := p.(type) {
	case *tg.InputPeerChannel:
		if !w.isChannel(p.ChannelID) {
			return target{}, refuse(400, "CHANNEL_INVALID")
		}
		return target{box: p.ChannelID}, w.checkChannelAccess(account, p.ChannelID, p.AccessHash)
	case *tg.InputPeerUser:
		// A bot can only write to users who have written to it.
		if w.db.chats.rows[chatKey{account, p.UserID}].Started && (p.AccessHash == 0 || p.AccessHash == w.accessHash(account, "user", p.UserID)) {
			return target{box: account, user: p.UserID}, nil
		}
	}
	return target{}, refuse(400, "PEER_ID_INVALID")
}

// mayWrite returns an error if the bot may not send messages to the chat.
func (w *world) mayWrite(account int64, to target) error {
	if to.user == 0 {
		if !w.isSupergroup(to.box) && !w.membership(to.box, account).hasRight(rightPost) {
			return refuse(400, "CHAT_ADMIN_REQUIRED")
		}
		return nil
	}
	if w.db.chats.rows[chatKey{account, to.user}].Blocked {
		return refuse(400, "USER_IS_BLOCKED")
	}
	return nil
}

// replaceInputPeer corrects a client's request that has an InputPeer where the API's schema wants an
// InputChannel or InputUser. It returns a copy with the right constructor at the given offset. The
// rest stays, because both have the same layout. The result is false if no InputPeer is there.
func replaceInputPeer(body []byte, at int) ([]byte, bool) {
	if at < 0 || at+4 > len(body) {
		return nil, false
	}
	id := uint32(0)
	switch binary.LittleEndian.Uint32(body[at:]) {
	case tg.InputPeerChannelTypeID:
		id = tg.InputChannelTypeID
	case tg.InputPeerUserTypeID:
		id = tg.InputUserTypeID
	case tg.InputPeerSelfTypeID:
		id = tg.InputUserSelfTypeID
	default:
		return nil, false
	}
	body = bytes.Clone(body)
	binary.LittleEndian.PutUint32(body[at:], id)
	return body, true
}
