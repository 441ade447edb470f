package fake

import (
	"strings"
)

// draft is a message that is not sent yet, and its file; file nil = the message has no file.
type draft struct {
	message chatMessage
	file    *document
	inAlbum int // position of the message in its album, from 1; 0 = it is in none
}

// storeDraft stores the file of a draft, if it has one, and returns the draft's message, which then
// refers to the file.
func (w *world) storeDraft(p draft) chatMessage {
	if p.file != nil {
		p.message.Document = w.storeDocument(*p.file)
	}
	return p.message
}

// storeDrafts calls storeDraft for each draft, and gives each album an id.
func (w *world) storeDrafts(drafts []draft) (list []chatMessage) {
	var album int64
	for _, p := range drafts {
		if p.inAlbum == 1 {
			album = w.newAlbumID()
		}
		if p.inAlbum != 0 {
			p.message.Grouped = album
		}
		list = append(list, w.storeDraft(p))
	}
	return list
}

// prepareDrafts calls the function check while it holds w.mu. If check returns no error, it then
// calls the function prepare without w.mu, because preparing files can take long.
func (w *world) prepareDrafts(check func() error, prepare func() ([]draft, error)) ([]draft, error) {
	w.mu.Lock()
	err := check()
	w.mu.Unlock()
	if err != nil {
		return nil, err
	}
	return prepare()
}

// postDrafts prepares new posts of a channel. Each item is a file, an album or a text. The caller must
// not hold w.mu.
func (w *world) postDrafts(items []item) (list []draft, err error) {
	for i, it := range items {
		if it.Media == nil && it.Text == "" && len(it.Album) == 0 {
			return nil, invalid("item %d (counted from 0) has neither media nor a text", i)
		}
		drafts, err := w.messageDrafts(userMessage{Text: it.Text, Media: it.Media, Album: it.Album})
		if err != nil {
			return nil, err
		}
		list = append(list, drafts...)
	}
	return list, nil
}

// itemDrafts prepares new messages, each with a file and its caption. The caller must not hold w.mu,
// because prepareDocument locks it.
func (w *world) itemDrafts(items []item) ([]draft, error) {
	for i, it := range items {
		if it.Album != nil {
			return nil, invalid("an album cannot contain an album")
		}
		if it.Media == nil {
			return nil, invalid("item %d (counted from 0) has no media", i)
		}
		if utf16Length(it.Text) > maxCaption {
			return nil, refuse(400, "MEDIA_CAPTION_TOO_LONG")
		}
	}
	var list []draft
	for _, it := range items {
		d, err := w.prepareDocument(*it.Media)
		if err != nil {
			return nil, err
		}
		list = append(list, draft{message: chatMessage{Text: it.Text}, file: &d})
	}
	return list, nil
}

func (w *world) messageDrafts(l userMessage) ([]draft, error) {
	switch {
	case len(l.Album) > 0:
		if l.Text != "" || l.Media != nil {
			return nil, invalid("an album cannot have text or media of its own, only its items can")
		}
		if len(l.Album) < 2 || len(l.Album) > 10 {
			return nil, invalid("an album must have 2 to 10 items")
		}
		list, err := w.itemDrafts(l.Album)
		for i := range list {
			list[i].inAlbum = i + 1
		}
		return list, err
	case l.Media != nil:
		return w.itemDrafts([]item{{Media: l.Media, Text: l.Text}})
	case strings.TrimSpace(l.Text) == "":
		return nil, refuse(400, "MESSAGE_EMPTY")
	case utf16Length(l.Text) > maxText:
		return nil, refuse(400, "MESSAGE_TOO_LONG")
	}
	return []draft{{message: chatMessage{Text: l.Text, Entities: commandEntity(l.Text)}}}, nil
}
