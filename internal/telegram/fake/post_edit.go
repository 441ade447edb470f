package fake

import "strings"

// postPatch is the body of PATCH /channels/{id}/messages/{message}. What is nil stays unchanged.
type postPatch struct {
	Media *media  `json:"media"`
	Text  *string `json:"text"`
}

// editPost changes the file or the text of a post as the channel's owner, who may do so at any age.
func (w *world) editPost(id int64, message int32, change postPatch, options ...changeOption) (view postView, err error) {
	if change.Media == nil && change.Text == nil {
		return view, invalid("the body must have media, a text or both")
	}
	var file *document
	if change.Media != nil {
		d, err := w.prepareDocument(*change.Media)
		if err != nil {
			return view, err
		}
		file = &d
	}
	err = w.change(func() error {
		if !w.hasChannel(id) {
			return notFound("channel")
		}
		m, ok := w.find(id, message)
		if !ok {
			return notFound("message")
		}
		if change.Text != nil {
			m.Text, m.Entities = *change.Text, nil
		}
		hasFile := file != nil || m.Document != 0
		switch {
		case m.PinOf != 0, m.Origin != nil: // nobody can edit a service message or a forwarded one
			return refuse(400, "MESSAGE_ID_INVALID")
		case file != nil && m.Grouped != 0 && !canFormAlbum([]string{w.db.documents.rows[m.Document].Kind, file.Kind}):
			return refuse(400, "MEDIA_GROUPED_INVALID")
		case hasFile && utf16Length(m.Text) > maxCaption:
			return refuse(400, "MEDIA_CAPTION_TOO_LONG")
		case utf16Length(m.Text) > maxText:
			return refuse(400, "MESSAGE_TOO_LONG")
		case !hasFile && strings.TrimSpace(m.Text) == "":
			return refuse(400, "MESSAGE_EMPTY")
		}
		view = w.postView(w.edit(id, w.storeDraft(draft{message: m, file: file}), 0))
		return nil
	}, options...)
	return view, err
}
