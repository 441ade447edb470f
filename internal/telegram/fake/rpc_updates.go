package fake

import (
	"cmp"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// channelDifferenceMax is how many events one response to updates.getChannelDifference contains at
// most.
const channelDifferenceMax = 100

// channelReach is how far back updates.getChannelDifference reaches, in steps of the pts (core.telegram.org/type/updates.ChannelDifference).
const channelReach = 100_000

func (w *world) state(pts, qts int) tg.UpdatesState {
	return tg.UpdatesState{Pts: pts, Qts: qts, Date: int(w.now().Unix()), Seq: 1}
}

func (w *world) getState(c *call, _ *tg.UpdatesGetStateRequest) (bin.Encoder, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	b := w.db.boxes.rows[c.account]
	s := w.state(b.PTS, b.QTS)
	return &s, nil
}

func (w *world) getDifference(c *call, r *tg.UpdatesGetDifferenceRequest) (bin.Encoder, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	b := w.db.boxes.rows[c.account]
	now, roleChanges := b.PTS, b.roleChangesSince(r.Qts)
	switch {
	case r.Pts <= 0:
		return nil, refuse(400, "PERSISTENT_TIMESTAMP_EMPTY")
	case r.Date <= 0:
		return nil, refuse(400, "DATE_EMPTY")
	case r.Pts > now:
		return nil, refuse(400, "PERSISTENT_TIMESTAMP_INVALID")
	case r.Pts == now && len(roleChanges) == 0:
		return &tg.UpdatesDifferenceEmpty{Date: int(w.now().Unix()), Seq: 1}, nil
	}
	if limit, ok := r.GetPtsTotalLimit(); w.settings().DifferenceTooLong || r.Pts < b.Floor || (ok && now-r.Pts > limit) {
		return &tg.UpdatesDifferenceTooLong{Pts: now}, nil
	}
	limit := w.settings().DifferenceSlice
	if l, ok := r.GetPtsLimit(); ok && l > 0 {
		limit = min(limit, l)
	}
	fresh, other, n, end := w.eventsSince(c.account, c.account, r.Pts, limit)
	for _, change := range roleChanges {
		u := w.roleUpdate(c.account, change)
		other = append(other, u)
		n.roleChange(u)
	}
	users, chats := n.tlPeers(w, c.account)
	state := w.state(end, b.QTS)
	if end < now {
		return &tg.UpdatesDifferenceSlice{NewMessages: fresh, OtherUpdates: other, Users: users, Chats: chats, IntermediateState: state}, nil
	}
	return &tg.UpdatesDifference{NewMessages: fresh, OtherUpdates: other, Users: users, Chats: chats, State: state}, nil
}

func (w *world) getChannelDifference(c *call, r *tg.UpdatesGetChannelDifferenceRequest) (bin.Encoder, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	id, err := w.resolveChannel(c.account, r.Channel)
	if err != nil {
		return nil, err
	}
	b := w.db.boxes.rows[id]
	_, all := r.Filter.(*tg.ChannelMessagesFilterEmpty)
	switch {
	case !all:
		return nil, errNotImplemented
	case r.Pts <= 0:
		return nil, refuse(400, "PERSISTENT_TIMESTAMP_EMPTY")
	case r.Limit <= 0:
		return nil, refuse(400, "LIMIT_INVALID")
	case r.Pts > b.PTS:
		return nil, refuse(400, "PERSISTENT_TIMESTAMP_INVALID")
	case r.Pts == b.PTS:
		return &tg.UpdatesChannelDifferenceEmpty{Final: true, Pts: b.PTS}, nil
	case w.settings().DifferenceTooLong || r.Pts < b.Floor || b.PTS-r.Pts > cmp.Or(w.settings().ChannelReach, channelReach):
		return w.channelTooLong(c.account, id, b), nil
	}
	limit := min(channelDifferenceMax, r.Limit)
	fresh, other, n, end := w.eventsSince(c.account, id, r.Pts, limit)
	n.channel(id)
	users, chats := n.tlPeers(w, c.account)
	return &tg.UpdatesChannelDifference{Final: end == b.PTS, Pts: end, NewMessages: fresh, OtherUpdates: other, Users: users, Chats: chats}, nil
}

// channelTooLong returns the response to a client that has missed too many events of the channel:
// only the newest message and the channel's pts.
func (w *world) channelTooLong(account, id int64, b messageBox) bin.Encoder {
	d := &tg.Dialog{Peer: &tg.PeerChannel{ChannelID: id}, TopMessage: int(b.Last)}
	d.SetPts(b.PTS)
	var n peerSet
	n.channel(id)
	t := &tg.UpdatesChannelDifferenceTooLong{Final: true, Dialog: d, Messages: []tg.MessageClass{}}
	if m, ok := w.find(id, b.Last); ok {
		t.Messages = append(t.Messages, w.tlMessage(account, id, m))
	}
	t.Users, t.Chats = n.tlPeers(w, account)
	return t
}

// eventsSince returns the events of a message box after pts, at most limit of them: new messages in
// fresh, everything else in other. end is the pts of the last returned event.
func (w *world) eventsSince(viewer, boxID int64, pts, limit int) (fresh []tg.MessageClass, other []tg.UpdateClass, n peerSet, end int) {
	fresh, other, end = []tg.MessageClass{}, []tg.UpdateClass{}, pts
	for at := pts + 1; at <= w.db.boxes.rows[boxID].PTS && limit > 0; at++ {
		e, ok := w.db.events.rows[eventKey{boxID, at}]
		if !ok {
			continue // a deletion of several messages raises the pts by more than 1, but is one event
		}
		limit--
		end = at
		for _, u := range w.update(viewer, boxID, at, e) {
			switch u := u.(type) {
			case *tg.UpdateNewMessage:
				fresh = append(fresh, u.Message)
			case *tg.UpdateNewChannelMessage:
				fresh = append(fresh, u.Message)
			default:
				other = append(other, u)
			}
			w.addEventPeers(&n, boxID, e)
		}
	}
	return fresh, other, n, end
}

func (w *world) addEventPeers(n *peerSet, boxID int64, e boxEvent) {
	for _, id := range e.IDs {
		if m, ok := w.find(boxID, id); ok {
			n.message(w, boxID, m)
		}
	}
}
