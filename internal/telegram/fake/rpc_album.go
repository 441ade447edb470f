package fake

import (
	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// maxAlbum is how many files one album of messages may have.
const maxAlbum = 10

// uploadMedia answers messages.uploadMedia: it stores an uploaded file without sending a message,
// so that the bot can use the file in an album.
func (w *world) uploadMedia(c *call, r *tg.MessagesUploadMediaRequest) (bin.Encoder, error) {
	if err := checkFlags(r.Flags); err != nil {
		return nil, err
	}
	allowed := func() (target, error) {
		// Kurigram names the bot itself as the recipient of an uploaded file.
		if _, ok := r.Peer.(*tg.InputPeerSelf); ok {
			return target{box: c.account}, nil
		}
		to, err := w.target(c.account, r.Peer)
		if err == nil {
			err = w.mayWrite(c.account, to)
		}
		return to, err
	}
	w.mu.Lock()
	_, err := allowed()
	w.mu.Unlock()
	if err != nil {
		return nil, err
	}
	file, err := w.attach(c, r.Media)
	if err != nil {
		return nil, err
	}
	var t tg.MessageMediaClass
	err = w.change(func() error {
		to, err := allowed()
		if err != nil {
			return err
		}
		t = w.tlMedia(c.account, to.box, w.db.documents.rows[w.storeFile(file)])
		return nil
	})
	return t, err
}

// storeFile stores a file that a bot sends, if it is new, and returns its document id. It deletes
// the file's uploaded parts. The caller must hold w.mu.
func (w *world) storeFile(e attachment) int64 {
	for _, k := range e.usedParts {
		w.dropUpload(k)
	}
	return w.storeDocument(e.document)
}

// sendMultiMedia sends an album of stored files. After an error, none of them is sent.
func (w *world) sendMultiMedia(c *call, r *tg.MessagesSendMultiMediaRequest) (bin.Encoder, error) {
	if err := checkFlags(r.Flags, sendMultiMediaFlags...); err != nil {
		return nil, err
	}
	switch n := len(r.MultiMedia); {
	case n == 0:
		return nil, refuse(400, "MEDIA_EMPTY")
	case n > maxAlbum:
		return nil, refuse(400, "MULTI_MEDIA_TOO_LONG")
	}
	list := make([]botMessage, len(r.MultiMedia))
	randoms := make([]int64, len(list))
	var kinds []string
	for i, in := range r.MultiMedia {
		text, entities, err := fromText(in.Message, in.Entities, maxCaption, "MEDIA_CAPTION_TOO_LONG")
		if err != nil {
			return nil, err
		}
		switch in.Media.(type) {
		case *tg.InputMediaDocument, *tg.InputMediaPhoto:
		default:
			return nil, refuse(400, "MEDIA_INVALID")
		}
		file, err := w.attach(c, in.Media)
		if err != nil {
			return nil, err
		}
		kinds, randoms[i] = append(kinds, file.document.Kind), in.RandomID
		list[i] = botMessage{peer: r.Peer, reply: r.ReplyTo, random: in.RandomID, message: chatMessage{
			Text: text, Entities: entities, Document: file.document.ID, Silent: r.Silent, Protected: r.Noforwards,
		}}
	}
	if !canFormAlbum(kinds) {
		return nil, refuse(400, "MEDIA_GROUPED_INVALID")
	}
	if err := checkDistinct(randoms); err != nil {
		return nil, err
	}
	w.spendSendTime(c, randoms...)
	var t *tg.Updates
	err := w.change(func() error {
		var to target
		sent := make([]sentMessage, len(list))
		for i := range list { // check all messages of the album before any is stored
			var err error
			if to, list[i].message, sent[i], _, err = w.checkMessage(c.account, list[i]); err != nil {
				return err
			}
		}
		group := int64(0)
		if len(list) > 1 {
			group = w.newAlbumID()
		}
		for i, l := range list {
			if sent[i].ID == 0 {
				l.message.Grouped = group
				sent[i] = w.writeMessage(c, to, l.message, l.random)
			}
		}
		t = w.sentUpdates(c.account, randoms, sent)
		return nil
	})
	return t, err
}

// canFormAlbum reports whether files of these kinds may form an album: either photos and videos, or
// only audio, or only documents. A single file may have any kind.
func canFormAlbum(kinds []string) bool {
	class := map[string]int{"photo": 1, "video": 1, "audio": 2, "document": 3}
	for _, k := range kinds {
		if class[k] == 0 || class[k] != class[kinds[0]] {
			return len(kinds) == 1
		}
	}
	return true
}
