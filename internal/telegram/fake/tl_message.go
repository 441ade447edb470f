package fake

import (
	"cmp"

	"github.com/gotd/td/tg"
)

// tlMessage returns a message as Telegram sends it to the bot whose id is viewer. In private chats
// the bot's own messages have the flag out and the field from_id, and messages from the user have
// neither. In the channel the bot's own posts have the flag out.
func (w *world) tlMessage(viewer, boxID int64, m chatMessage) tg.MessageClass {
	if m.PinOf != 0 {
		return tlPinNotice(viewer, boxID, m)
	}
	block := w.blockOf(viewer, boxID, m.ID)
	if block.hides() {
		if block.Shows == showsEmpty {
			return &tg.MessageEmpty{ID: int(m.ID)}
		}
		m.Text, m.Entities, m.Document = block.Reason, nil, 0
	}
	t := &tg.Message{ID: int(m.ID), Date: int(m.Date), Message: m.Text, Out: m.From == viewer, Silent: m.Silent, Pinned: m.Pinned}
	t.Noforwards = m.Protected // the protection of a whole channel does not show in its posts
	switch {
	case w.isSupergroup(boxID):
		t.PeerID = &tg.PeerChannel{ChannelID: boxID}
		t.SetFromID(&tg.PeerUser{UserID: cmp.Or(m.From, w.owner(boxID))})
	case w.isChannel(boxID):
		t.Post, t.PeerID = true, &tg.PeerChannel{ChannelID: boxID}
		t.SetViews(1)
	default:
		t.PeerID = &tg.PeerUser{UserID: m.Chat}
		if t.Out {
			t.SetFromID(&tg.PeerUser{UserID: viewer})
		}
	}
	if block.Shows == showsChannel || block.Shows == showsPosts {
		t.SetRestrictionReason(block.tlReasons())
	}
	if m.Origin != nil {
		h := tg.MessageFwdHeader{Date: int(m.OriginAt)}
		switch {
		case m.Origin.Peer == 0:
			h.SetFromName(m.Origin.Name)
		case w.isChannel(m.Origin.Peer):
			h.SetFromID(&tg.PeerChannel{ChannelID: m.Origin.Peer})
		default:
			h.SetFromID(&tg.PeerUser{UserID: m.Origin.Peer})
		}
		t.SetFwdFrom(h)
	}
	if m.ReplyTo != 0 {
		h := &tg.MessageReplyHeader{}
		h.SetReplyToMsgID(int(m.ReplyTo))
		t.SetReplyTo(h)
	}
	if m.Document != 0 {
		t.SetMedia(w.tlMedia(viewer, boxID, w.db.documents.rows[m.Document]))
	}
	if len(m.Buttons) > 0 {
		t.SetReplyMarkup(tlButtons(m.Buttons))
	}
	if e := tlEntities(m.Entities); len(e) > 0 {
		t.SetEntities(e)
	}
	if m.Edited != 0 {
		t.SetEditDate(int(m.Edited))
	}
	if m.Grouped != 0 {
		t.SetGroupedID(m.Grouped)
	}
	if m.TTL != 0 {
		t.SetTTLPeriod(m.TTL)
	}
	return t
}

// tlFound returns the message with the given id as Telegram sends it to the bot whose id is viewer,
// or messageEmpty if there is none.
func (w *world) tlFound(viewer, boxID int64, id int32, n *peerSet) tg.MessageClass {
	m, ok := w.find(boxID, id)
	if !ok {
		return &tg.MessageEmpty{ID: int(id)}
	}
	n.message(w, boxID, m)
	return w.tlMessage(viewer, boxID, m)
}

// tlMedia returns the file of a message as Telegram sends it to the bot whose id is viewer, with
// the bot's own access hash and a new file reference.
func (w *world) tlMedia(viewer, boxID int64, d document) tg.MessageMediaClass {
	if d.Kind == "photo" {
		hash, ref := w.accessHash(viewer, "file", d.ID), w.newReference(viewer, d.ID, boxID)
		t := &tg.MessageMediaPhoto{}
		t.SetPhoto(&tg.Photo{ID: d.ID, AccessHash: hash, FileReference: ref, Date: int(d.Date), Sizes: d.tlSizes(), DCID: d.DC})
		return t
	}
	t := &tg.MessageMediaDocument{Video: d.Kind == "video" || d.Kind == "video_note", Round: d.Kind == "video_note", Voice: d.Kind == "voice"}
	t.SetDocument(w.tlDocument(viewer, boxID, d))
	return t
}

func (w *world) tlDocument(viewer, boxID int64, d document) *tg.Document {
	t := &tg.Document{
		ID: d.ID, AccessHash: w.accessHash(viewer, "file", d.ID), FileReference: w.newReference(viewer, d.ID, boxID),
		Date: int(d.Date), MimeType: d.MIME, Size: d.Size, DCID: d.DC, Attributes: d.tlAttributes(),
	}
	if sizes := d.tlSizes(); len(sizes) > 0 {
		t.SetThumbs(sizes)
	}
	return t
}

func (d document) tlSizes() []tg.PhotoSizeClass {
	var list []tg.PhotoSizeClass
	if len(d.Stripped) > 0 {
		list = append(list, &tg.PhotoStrippedSize{Type: "i", Bytes: d.Stripped})
	}
	for _, t := range d.Thumbs {
		size := t.Blob.Size
		if t.Blob.SHA256 == "" { // a picture size without its own bytes is the photo itself
			size = d.Size
		}
		list = append(list, &tg.PhotoSize{Type: t.Type, W: t.W, H: t.H, Size: int(size)})
	}
	return list
}
