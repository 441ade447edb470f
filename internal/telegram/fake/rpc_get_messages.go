package fake

import (
	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// A bot may name maxIDs messages in one call that forwards or deletes them, and maxReadIDs in one that reads them.
const maxIDs, maxReadIDs = 100, 200

func (w *world) getChannelMessages(c *call, r *tg.ChannelsGetMessagesRequest) (bin.Encoder, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	id, err := w.resolveChannel(c.account, r.Channel)
	if err != nil {
		return nil, err
	}
	var n peerSet
	n.channel(id)
	list, err := w.tlMessages(c.account, id, r.ID, &n)
	if err != nil {
		return nil, err
	}
	t := &tg.MessagesChannelMessages{Pts: w.db.boxes.rows[id].PTS, Count: len(list), Messages: list, Topics: []tg.ForumTopicClass{}}
	t.Users, t.Chats = n.tlPeers(w, c.account)
	return t, nil
}

func (w *world) getMessages(c *call, r *tg.MessagesGetMessagesRequest) (bin.Encoder, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	var n peerSet
	list, err := w.tlMessages(c.account, c.account, r.ID, &n)
	if err != nil {
		return nil, err
	}
	t := &tg.MessagesMessages{Messages: list, Topics: []tg.ForumTopicClass{}}
	t.Users, t.Chats = n.tlPeers(w, c.account)
	return t, nil
}

// tlMessages returns the messages of a message box that a bot names: by their id, by the id of a
// reply to them, by a callback query from one of their buttons, or as the pinned post.
func (w *world) tlMessages(account, boxID int64, ids []tg.InputMessageClass, n *peerSet) ([]tg.MessageClass, error) {
	if len(ids) == 0 {
		return nil, refuse(400, "MESSAGE_IDS_EMPTY")
	}
	if len(ids) > maxReadIDs {
		return nil, refuse(400, "LIMIT_INVALID")
	}
	var list []tg.MessageClass
	for _, in := range ids {
		var id int
		switch in := in.(type) {
		case *tg.InputMessageID:
			id = in.ID
		case *tg.InputMessageReplyTo:
			m, _ := w.find(boxID, int32(in.ID))
			id = int(m.ReplyTo)
		case *tg.InputMessagePinned:
			if !w.isChannel(boxID) {
				return nil, errNotImplemented
			}
			if id = int(w.newestPinned(boxID)); id == 0 && len(ids) == 1 {
				return nil, refuse(400, "MESSAGE_IDS_EMPTY")
			}
		case *tg.InputMessageCallbackQuery:
			q := w.callbackQueries[in.QueryID]
			if q == nil || q.bot != account || int(q.message) != in.ID || !w.now().Before(q.until) {
				return nil, refuse(400, "QUERY_ID_INVALID")
			}
			id = in.ID
		default:
			return nil, errNotImplemented
		}
		if w.isTooOld(boxID, int32(id)) {
			list = append(list, &tg.MessageEmpty{ID: id})
			continue
		}
		list = append(list, w.tlFound(account, boxID, int32(id), n))
	}
	return list, nil
}
