package anychannel

import (
	"slices"
	"sync"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxRemembered limits both lists of an eventQueue. They drop their oldest entries.
const maxRemembered = 100

type eventQueue struct {
	mu       sync.Mutex
	listener func(attach.Event)
	waiting  []attach.Event // for the first listener
	roles    []roleChange   // the latest ones, because Telegram may both push one and send it with the missed updates
}

type roleChange struct{ qts, date int }

// Listen also passes the events from before its call to listener. It gets one event at a time.
func (r *Reader) Listen(listener func(attach.Event)) {
	q := &r.events
	q.mu.Lock()
	defer q.mu.Unlock()
	waiting := q.waiting
	q.listener, q.waiting = listener, nil
	q.send(waiting)
}

// NoteUpdates makes one event for each change of posts, and one for all other updates about a channel.
// chats and users have come with them.
func (r *Reader) NoteUpdates(updates []tg.UpdateClass, chats []tg.ChatClass, users []tg.UserClass) {
	q := &r.events
	q.mu.Lock()
	defer q.mu.Unlock()
	people := tg.UserClassArray(users).UserToMap()
	var events []attach.Event
	for _, u := range updates {
		id := r.channelOf(u, people)
		if id == 0 {
			continue
		}
		channel := tgconv.ChannelID(id)
		found, outside := tgconv.FindChannel(chats, channel)
		if push := pushOf(u); push != nil && !outside && !isClosed(found) {
			events = append(events, attach.Event{Channel: channel, Push: push})
			continue
		}
		at := slices.IndexFunc(events, func(e attach.Event) bool { return e.Channel == channel && e.Push == nil })
		if at < 0 {
			at, events = len(events), append(events, attach.Event{Channel: channel})
		}
		e := &events[at]
		if role, ok := u.(*tg.UpdateChannelParticipant); ok && role.UserID == r.Bot && addOnce(&q.roles, roleChange{role.Qts, role.Date}) {
			e.AddedBy, e.Removed = personOf(role.ActorID, people), hasLeft(role.NewParticipant)
		}
		e.Demoted = e.Demoted || isDemotion(u, people)
		if found != nil {
			e.Title = found.Title
		}
		if outside || e.Removed {
			e.AddedBy, e.Removed = teleplay.Person{}, true
		}
	}
	q.send(events)
}

// channelOf returns MTProto's id of the channel for which an update is an event, or 0.
func (r *Reader) channelOf(u tg.UpdateClass, people map[int64]*tg.User) int64 {
	switch u := u.(type) {
	case *tg.UpdateChannel:
		return u.ChannelID
	case *tg.UpdateChannelParticipant: // it also comes for each subscriber who joins or leaves
		if user := people[u.UserID]; u.UserID == r.Bot || (user != nil && user.Bot) || isAdmin(u.PrevParticipant) != isAdmin(u.NewParticipant) {
			return u.ChannelID
		}
	case *tg.UpdateNewChannelMessage, *tg.UpdateEditChannelMessage, *tg.UpdateDeleteChannelMessages, *tg.UpdatePinnedChannelMessages,
		*tg.UpdateChannelTooLong:
		id, _, _, _, _ := tg.IsChannelPtsUpdate(u)
		return id
	}
	return 0
}

// pushOf returns nil if an update does not say what it changes.
func pushOf(u tg.UpdateClass) *attach.Push {
	_, pts, count, _, _ := tg.IsChannelPtsUpdate(u)
	if count <= 0 {
		return nil
	}
	changes := changesOf(&tg.UpdatesChannelDifference{Final: true, Pts: pts, OtherUpdates: []tg.UpdateClass{u}})
	return &attach.Push{After: int32(pts - count), Changes: changes}
}

// isClosed reports whether a channel is protected or blocked. c may be nil.
func isClosed(c *tg.Channel) bool {
	reasons, _ := c.GetRestrictionReason()
	_, blocked := tgconv.BlockReason(reasons)
	return blocked || c.GetNoforwards()
}

func isDemotion(u tg.UpdateClass, people map[int64]*tg.User) bool {
	role, ok := u.(*tg.UpdateChannelParticipant)
	return ok && !people[role.UserID].GetBot() && isAdmin(role.PrevParticipant) && !isAdmin(role.NewParticipant)
}

func isAdmin(p tg.ChannelParticipantClass) bool {
	switch p.(type) {
	case *tg.ChannelParticipantCreator, *tg.ChannelParticipantAdmin:
		return true
	}
	return false
}

func personOf(id int64, people map[int64]*tg.User) teleplay.Person {
	if user, ok := people[id]; ok {
		return tgconv.PersonOf(user)
	}
	return teleplay.Person{ID: id}
}

func hasLeft(p tg.ChannelParticipantClass) bool {
	switch p := p.(type) {
	case nil, *tg.ChannelParticipantLeft:
		return true
	case *tg.ChannelParticipantBanned:
		return p.Left || p.BannedRights.ViewMessages
	}
	return false
}

// send passes events to the listener, or keeps them for it. The caller must hold q.mu.
func (q *eventQueue) send(events []attach.Event) {
	for _, e := range events {
		if q.listener != nil {
			q.listener(e)
			continue
		}
		e.Push = nil // so a busy channel has only one entry
		q.waiting = slices.DeleteFunc(q.waiting, func(earlier attach.Event) bool { return earlier == e })
		addOnce(&q.waiting, e)
	}
}

// addOnce appends v to a list of at most maxRemembered entries. It returns false if the list has v already.
func addOnce[T comparable](list *[]T, v T) bool {
	if slices.Contains(*list, v) {
		return false
	}
	*list = append((*list)[max(0, len(*list)+1-maxRemembered):], v)
	return true
}
