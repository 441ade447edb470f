package fake

import (
	"slices"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

func (w *world) editMessage(c *call, r *tg.MessagesEditMessageRequest) (bin.Encoder, error) {
	if err := checkFlags(r.Flags, editMessageFlags...); err != nil {
		return nil, err
	}
	var file *attachment
	if media, ok := r.GetMedia(); ok {
		w.mu.Lock()
		_, _, err := w.editable(c.account, r)
		w.mu.Unlock()
		if err != nil {
			return nil, err
		}
		e, err := w.attach(c, media) // attach may take long to prepare the new file, so w.mu is not held here
		if err != nil {
			return nil, err
		}
		file = &e
	}
	var t *tg.Updates
	err := w.change(func() error {
		to, m, err := w.editable(c.account, r)
		if err != nil {
			return err
		}
		next, err := w.edited(to, m, r, file)
		if err != nil {
			return err
		}
		m = w.edit(to.box, next, c.session)
		t = w.updates(c.account, w.update(c.account, to.box, w.db.boxes.rows[to.box].PTS, boxEvent{eventEdit, []int32{m.ID}})...)
		return nil
	})
	return t, err
}

// editable returns the message that a bot wants to edit, or an error if the bot may not edit it.
func (w *world) editable(account int64, r *tg.MessagesEditMessageRequest) (target, chatMessage, error) {
	to, err := w.target(account, r.Peer)
	if err != nil {
		return to, chatMessage{}, err
	}
	m, ok := w.find(to.box, int32(r.ID))
	if !ok || m.Chat != to.user || m.PinOf != 0 {
		return to, m, refuse(400, "MESSAGE_ID_INVALID")
	}
	return to, m, w.mayEdit(account, to, m)
}

// edited returns the message m with the new text, the new buttons and the new file that the bot has
// sent. file nil = the message keeps its file.
func (w *world) edited(to target, m chatMessage, r *tg.MessagesEditMessageRequest, file *attachment) (chatMessage, error) {
	next, err := m, error(nil)
	if text, ok := r.GetMessage(); ok {
		limit := maxText
		if m.Document != 0 || file != nil {
			limit = maxCaption
		}
		if next.Text, next.Entities, err = fromText(text, r.Entities, limit, "MESSAGE_TOO_LONG"); err != nil {
			return next, err
		}
	} else if len(r.Entities) > 0 {
		return next, errNotImplemented
	}
	if next.Buttons, err = w.fromMarkup(r.ReplyMarkup, to.user != 0); err != nil {
		return next, err
	}
	switch {
	case file != nil && m.Grouped != 0 && !canFormAlbum([]string{w.db.documents.rows[m.Document].Kind, file.document.Kind}):
		return next, refuse(400, "MEDIA_GROUPED_INVALID")
	case file != nil && file.document.ID == 0:
		next.Document = w.storeFile(*file)
	case file != nil:
		next.Document = file.document.ID
	}
	switch {
	case next.Text == "" && next.Document == 0:
		return next, refuse(400, "MESSAGE_EMPTY")
	case next.Text == m.Text && next.Document == m.Document && slices.Equal(next.Entities, m.Entities) && sameButtons(next.Buttons, m.Buttons):
		return next, refuse(400, "MESSAGE_NOT_MODIFIED")
	}
	return next, nil
}

// mayEdit returns an error if the bot may not edit the message. No bot may edit a message with a
// forward header. In a private chat a bot may edit only its own messages. In the channel a bot
// needs the right to edit, or for its own posts the right to post.
func (w *world) mayEdit(account int64, to target, m chatMessage) error {
	member, own := w.membership(to.box, account), m.From == account
	switch {
	case m.Origin != nil, to.user != 0 && !own:
		return refuse(403, "MESSAGE_AUTHOR_REQUIRED")
	case to.user != 0, member.hasRight(rightEdit), own && member.hasRight(rightPost):
		return nil
	case own || member.Role != roleAdmin:
		return refuse(400, "CHAT_ADMIN_REQUIRED")
	}
	return refuse(403, "MESSAGE_AUTHOR_REQUIRED")
}

func sameButtons(a, b [][]button) bool {
	return slices.EqualFunc(a, b, func(a, b []button) bool {
		return slices.EqualFunc(a, b, func(a, b button) bool {
			return a.Text == b.Text && a.URL == b.URL && a.WebApp == b.WebApp && a.Style == b.Style && string(a.callbackData()) == string(b.callbackData())
		})
	})
}
