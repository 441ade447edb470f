package fake

import (
	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// writeMessage adds a bot's message to a chat and stores the message's random_id.
func (w *world) writeMessage(c *call, to target, m chatMessage, random int64) sentMessage {
	m.From, m.Chat, m.Random = c.account, to.user, random
	m = w.add(to.box, m, c.session)
	s := sentMessage{messageKey: messageKey{to.box, m.ID}, PTS: w.db.boxes.rows[to.box].PTS}
	w.db.randoms.put(randomKey{c.account, random}, s)
	return s
}

// sentUpdates returns the updates for the bot that has sent messages: the message id that belongs
// to each random_id, and the messages. A message that an earlier call has sent has the pts_count 0.
func (w *world) sentUpdates(account int64, randoms []int64, list []sentMessage) *tg.Updates {
	var ids, news []tg.UpdateClass
	for i, s := range list {
		ids = append(ids, &tg.UpdateMessageID{ID: int(s.ID), RandomID: randoms[i]})
		for _, u := range w.update(account, s.Box, s.PTS, boxEvent{eventNew, []int32{s.ID}}) {
			if s.repeated {
				clearPtsCount(u)
			}
			news = append(news, u)
		}
	}
	return w.updates(account, append(ids, news...)...)
}

func clearPtsCount(u tg.UpdateClass) {
	switch u := u.(type) {
	case *tg.UpdateNewMessage:
		u.PtsCount = 0
	case *tg.UpdateNewChannelMessage:
		u.PtsCount = 0
	}
}

// botMessage is a message that a bot wants to send.
type botMessage struct {
	peer    tg.InputPeerClass
	reply   tg.InputReplyToClass
	markup  tg.ReplyMarkupClass
	random  int64
	message chatMessage
}

// checkMessage checks whether a bot may send a message, and returns the target chat and the message
// with buttons and reply. again reports whether the bot has used the random_id before; s is then
// the message that was sent with it.
func (w *world) checkMessage(account int64, l botMessage) (to target, m chatMessage, s sentMessage, again bool, err error) {
	m = l.message
	if to, err = w.target(account, l.peer); err != nil {
		return
	}
	if err = w.mayWrite(account, to); err != nil {
		return
	}
	if m.Buttons, err = w.fromMarkup(l.markup, to.user != 0); err != nil {
		return
	}
	if m.ReplyTo, err = w.replyTo(to, l.reply); err != nil {
		return
	}
	s, again, err = w.sentBefore(account, l.random)
	return
}

// replyTo returns the id of the message to which a bot's new message replies, or 0 if it is no
// reply.
func (w *world) replyTo(to target, reply tg.InputReplyToClass) (int32, error) {
	if reply == nil {
		return 0, nil
	}
	r, ok := reply.(*tg.InputReplyToMessage)
	// The fake Telegram does not support replies to a story, with a quote, or to a message of
	// another chat.
	if !ok || r.Flags != 0 {
		return 0, errNotImplemented
	}
	id := r.ReplyToMsgID
	if id == 0 { // PyroTGFork sends reply_to_msg_id 0 with each message that is no reply
		return 0, nil
	}
	if id < 0 || id > int(w.db.boxes.rows[to.box].Last) {
		return 0, refuse(400, "REPLY_MESSAGE_ID_INVALID")
	}
	old, ok := w.find(to.box, int32(id))
	if !ok || old.Chat != to.user {
		return 0, refuse(400, "REPLY_MESSAGE_ID_INVALID")
	}
	return old.ID, nil
}

// sendOne sends one message of a bot. The function enclose creates the message's file, or is nil if
// the message has none. Creating a file can take long, so sendOne does not hold w.mu meanwhile, and
// checks the message before and after.
func (w *world) sendOne(c *call, l botMessage, enclose func() (attachment, error)) (bin.Encoder, error) {
	w.mu.Lock()
	_, _, _, again, err := w.checkMessage(c.account, l)
	w.mu.Unlock()
	if err != nil {
		return nil, err
	}
	var file attachment
	if enclose != nil && !again {
		if file, err = enclose(); err != nil {
			return nil, err
		}
		w.spendSendTime(c, l.random)
	}
	var t *tg.Updates
	err = w.change(func() error {
		to, m, s, again, err := w.checkMessage(c.account, l)
		if err != nil {
			return err
		}
		if !again {
			if enclose != nil {
				m.Document = w.storeFile(file)
			}
			s = w.writeMessage(c, to, m, l.random)
		}
		t = w.sentUpdates(c.account, []int64{l.random}, []sentMessage{s})
		return nil
	})
	return t, err
}

func (w *world) sendMessage(c *call, r *tg.MessagesSendMessageRequest) (bin.Encoder, error) {
	if err := checkFlags(r.Flags, sendMessageFlags...); err != nil {
		return nil, err
	}
	text, entities, err := fromText(r.Message, r.Entities, maxText, "MESSAGE_TOO_LONG")
	if err != nil {
		return nil, err
	}
	if text == "" {
		return nil, refuse(400, "MESSAGE_EMPTY")
	}
	return w.sendOne(c, botMessage{r.Peer, r.ReplyTo, r.ReplyMarkup, r.RandomID, chatMessage{
		Text: text, Entities: entities, Silent: r.Silent, Protected: r.Noforwards,
	}}, nil)
}

func (w *world) sendMedia(c *call, r *tg.MessagesSendMediaRequest) (bin.Encoder, error) {
	if err := checkFlags(r.Flags, sendMediaFlags...); err != nil {
		return nil, err
	}
	text, entities, err := fromText(r.Message, r.Entities, maxCaption, "MEDIA_CAPTION_TOO_LONG")
	if err != nil {
		return nil, err
	}
	return w.sendOne(c, botMessage{r.Peer, r.ReplyTo, r.ReplyMarkup, r.RandomID, chatMessage{
		Text: text, Entities: entities, Silent: r.Silent, Protected: r.Noforwards,
	}}, func() (attachment, error) { return w.attach(c, r.Media) })
}

// attach returns the file that a bot wants to send: a stored file that the bot names by its id, or
// a newly uploaded one. The caller must not hold w.mu.
func (w *world) attach(c *call, m tg.InputMediaClass) (attachment, error) {
	switch m := m.(type) {
	case *tg.InputMediaDocument:
		if err := checkFlags(m.Flags, storedDocumentFlags...); err != nil {
			return attachment{}, err
		}
		if in, ok := m.ID.(*tg.InputDocument); ok {
			return w.storedFile(c.account, in.ID, in.AccessHash, in.FileReference, false)
		}
		return attachment{}, refuse(400, "MEDIA_EMPTY")
	case *tg.InputMediaPhoto:
		if err := checkFlags(m.Flags); err != nil {
			return attachment{}, err
		}
		if in, ok := m.ID.(*tg.InputPhoto); ok {
			return w.storedFile(c.account, in.ID, in.AccessHash, in.FileReference, true)
		}
		return attachment{}, refuse(400, "MEDIA_EMPTY")
	}
	return w.newFile(c, m)
}

// storedFile returns the stored file that a bot names by its id, access hash and file reference.
func (w *world) storedFile(account, id, hash int64, reference []byte, photo bool) (attachment, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	d := w.db.documents.rows[id]
	if d.ID == 0 || (d.Kind == "photo") != photo || hash != w.accessHash(account, "file", id) {
		return attachment{}, refuse(400, "MEDIA_EMPTY")
	}
	return attachment{document: d}, w.checkReference(account, id, reference)
}

// randomKey is a random_id that a bot has used to send a message. The bot cannot use it for another
// message.
type randomKey struct {
	Account int64 `json:"account"`
	Random  int64 `json:"random"`
}

// sentMessage identifies the message that a bot has sent with a random_id. It also has the
// message's pts.
type sentMessage struct {
	messageKey
	PTS      int  `json:"pts"`
	repeated bool // whether an earlier call has sent the message
}

// sentBefore returns the message that the bot has already sent with this random_id. It returns
// false if the random_id is new. It fails if the random_id is 0. It also fails while another call with
// the random_id is running, and after that if the setting random_id_duplicate is error.
func (w *world) sentBefore(account, random int64) (sentMessage, bool, error) {
	if random == 0 {
		return sentMessage{}, false, refuse(400, "RANDOM_ID_EMPTY")
	}
	s, ok := w.db.randoms.rows[randomKey{account, random}]
	if w.sending[randomKey{account, random}] || (ok && w.settings().RandomIDDuplicate == "error") {
		return s, ok, refuse(500, "RANDOM_ID_DUPLICATE")
	}
	s.repeated = ok
	return s, ok, nil
}

// checkDistinct returns an error if one RPC call contains the same random_id twice.
func checkDistinct(randoms []int64) error {
	own := map[int64]bool{}
	for _, random := range randoms {
		if own[random] {
			return refuse(500, "RANDOM_ID_DUPLICATE")
		}
		own[random] = true
	}
	return nil
}
