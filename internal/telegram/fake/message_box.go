package fake

import (
	"slices"
	"time"

	"github.com/gotd/td/tg"
)

// messageBox is a sequence of message ids and of pts, Telegram's event numbers. Each bot has one
// message box for all of its private chats, and each channel has one.
type messageBox struct {
	Last int32 `json:"last"` // id of the newest message in the message box
	PTS  int   `json:"pts"`  // pts (number) of the newest event; starts at 1, because TDLib drops an update with pts ≤ pts_count
	// Floor is the oldest pts from which getDifference can list all later events. POST
	// /channels/{id}/skip raises it.
	Floor int `json:"floor,omitempty"`
	// QTS is how many changes of roles in channels the box's bot was told. Telegram numbers these
	// events separately from messages.
	QTS         int          `json:"qts,omitempty"`
	RoleChanges []roleChange `json:"role_changes,omitempty"` // the newest of these changes for each channel and member, oldest first
}

// messageKey identifies a message. Box is the id of the bot or channel whose message box has the
// message.
type messageKey struct {
	Box int64 `json:"box"`
	ID  int32 `json:"id"`
}

// eventKey identifies an event by its message box and by the pts that the box had right after the
// event.
type eventKey struct {
	Box int64 `json:"box"`
	PTS int   `json:"pts"`
}

// The kinds of events in a message box, as the journal stores them.
const (
	eventNew    = "new"
	eventEdit   = "edit"
	eventDelete = "delete"
	eventPin    = "pin"
	eventUnpin  = "unpin"
)

// boxEvent is a change in a message box, stored so that getDifference can repeat it. An event with
// n message ids raises the pts by n. The new pts is in the event's key.
type boxEvent struct {
	What string  `json:"what"`
	IDs  []int32 `json:"ids"`
}

// chatMessage is a message in a private chat of a bot or in a channel.
type chatMessage struct {
	ID        int32          `json:"id"`
	Chat      int64          `json:"chat,omitempty"` // id of the private chat's user; 0 = the message is in a channel
	From      int64          `json:"from,omitempty"` // id of the user or bot that sent the message; 0 = the channel's owner
	Date      int64          `json:"date"`
	Edited    int64          `json:"edited,omitempty"`
	Text      string         `json:"text,omitempty"`
	Entities  []entity       `json:"entities,omitempty"`
	Document  int64          `json:"document,omitempty"`
	Buttons   [][]button     `json:"buttons,omitempty"`
	ReplyTo   int32          `json:"reply_to,omitempty"`
	Grouped   int64          `json:"grouped,omitempty"`
	Origin    *forwardOrigin `json:"origin,omitempty"` // original author of a forwarded message; nil = the message has no forward header
	OriginAt  int64          `json:"origin_at,omitempty"`
	Protected bool           `json:"protected,omitempty"`
	Silent    bool           `json:"silent,omitempty"`
	Random    int64          `json:"random,omitempty"`
	Rev       int64          `json:"rev,omitempty"`
	TTL       int            `json:"ttl,omitempty"` // how many seconds after Date the message disappears; 0 = never
	Pinned    bool           `json:"pinned,omitempty"`
	PinOf     int32          `json:"pin_of,omitempty"` // if not 0, this is a service message that says that the post with this id was pinned
}

// isChannel reports whether a message box belongs to a channel and not to a bot.
func (w *world) isChannel(box int64) bool { _, ok := w.db.channels.rows[box]; return ok }

// add stores a new message with the next id of the message box, and queues it as an update for all
// bots that can see it. The session whose id is except does not get it, because the response to its
// own call contains the message.
func (w *world) add(boxID int64, m chatMessage, except int64) chatMessage {
	b := w.db.boxes.rows[boxID]
	b.Last++
	w.db.boxes.put(boxID, b)
	m.ID = b.Last
	if m.Date == 0 {
		m.Date = w.now().Unix()
	}
	m.TTL = int(time.Duration(w.db.channels.rows[boxID].AutoDelete) / time.Second)
	m.Rev = w.nextRev(boxID, m.Chat)
	w.db.messages.put(messageKey{boxID, m.ID}, m)
	w.addEvent(boxID, boxEvent{eventNew, []int32{m.ID}}, except)
	return m
}

// edit stores a changed message and queues it as an update for all bots that can see it. The
// session whose id is except does not get it, because the response to its own call contains the
// message.
func (w *world) edit(boxID int64, m chatMessage, except int64) chatMessage {
	m.Edited = w.now().Unix()
	m.Rev = w.nextRev(boxID, m.Chat)
	w.db.messages.put(messageKey{boxID, m.ID}, m)
	w.addEvent(boxID, boxEvent{eventEdit, []int32{m.ID}}, except)
	return m
}

// remove deletes the messages with the given ids from a message box, as one event, and returns how
// many of them existed.
func (w *world) remove(boxID int64, ids []int32, except int64) int {
	var existing []int32
	for _, id := range ids {
		k := messageKey{boxID, id}
		m, ok := w.db.messages.rows[k]
		if !ok || slices.Contains(existing, id) {
			continue
		}
		existing = append(existing, id)
		w.db.messages.drop(k)
		if rev := w.nextRev(boxID, m.Chat); rev != 0 {
			w.db.gone.put(revKey{boxID, m.Chat, rev}, id)
		}
	}
	if len(existing) > 0 {
		w.addEvent(boxID, boxEvent{eventDelete, existing}, except)
	}
	return len(existing)
}

// addEvent stores an event of a message box with its new pts, and queues it as an update for the
// bots that can see the box.
func (w *world) addEvent(boxID int64, e boxEvent, except int64) {
	b := w.db.boxes.rows[boxID]
	b.PTS += len(e.IDs)
	w.db.boxes.put(boxID, b)
	w.db.events.put(eventKey{boxID, b.PTS}, e)
	if e.What == eventDelete && w.isChannel(boxID) && e.IDs[0]%2 == 1 && !w.settings().AnnounceDeletes {
		return // Telegram does not announce each deleted post
	}
	pts := b.PTS
	w.outbox = append(w.outbox, queuedUpdate{accounts: w.updateRecipients(boxID), except: except, make: func(account int64) tg.UpdatesClass {
		return w.updates(account, w.update(account, boxID, pts, e)...)
	}})
}

// updateRecipients returns the ids of the bots that get the updates of a message box.
func (w *world) updateRecipients(boxID int64) []int64 {
	if !w.isChannel(boxID) {
		if w.db.bots.rows[boxID].Revoked {
			return nil
		}
		return []int64{boxID}
	}
	var ids []int64
	for _, b := range w.sortedBots() {
		if w.membership(boxID, b.ID).Role != roleNone && !b.Revoked {
			ids = append(ids, b.ID)
		}
	}
	return ids
}

// find returns the message with the given id from a message box. It does not find messages whose
// auto-delete period is over.
func (w *world) find(boxID int64, id int32) (chatMessage, bool) {
	m, ok := w.db.messages.rows[messageKey{boxID, id}]
	if m.TTL > 0 && w.now().Unix() >= m.Date+int64(m.TTL) {
		return chatMessage{}, false
	}
	return m, ok
}

func (w *world) view(m chatMessage) messageView {
	v := messageView{
		ID: m.ID, Rev: m.Rev, Date: jsonTime{time.Unix(m.Date, 0)}, From: m.From, Text: m.Text, Entities: m.Entities,
		ReplyTo: m.ReplyTo, Grouped: m.Grouped, ForwardedFrom: m.Origin, Protected: m.Protected, Buttons: m.Buttons,
	}
	if m.Edited != 0 {
		v.Edited = &jsonTime{time.Unix(m.Edited, 0)}
	}
	if v.Entities == nil {
		v.Entities = []entity{}
	}
	if v.Buttons == nil {
		v.Buttons = [][]button{}
	}
	if m.Document != 0 {
		v.Media = new(w.db.documents.rows[m.Document].view())
	}
	return v
}
