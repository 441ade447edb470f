package telegram

import (
	"context"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/telegram/internal/errpolicy"
)

// Send sends a message to a person. Repeated calls with the same random id send the message only
// once. message is the id of the sent message. It is 0 if an earlier call has sent the message and
// Telegram does not say its id. If Telegram refuses a reply, Send sends the message without the
// reference to the other message.
func (b *MainBot) Send(ctx context.Context, chat int64, m teleplay.Outgoing, random int64) (message int32, err error) {
	err = b.callOnce(ctx, "send a message", func(ctx context.Context, api *tg.Client) error {
		peer, err := b.users.inputPeer(ctx, api, chat)
		if err != nil {
			return err
		}
		q := &tg.MessagesSendMessageRequest{
			NoWebpage: true, Peer: peer, Message: m.Text, RandomID: random,
			Entities: entities(m.Entities), ReplyMarkup: buttons(m.Buttons),
		}
		if m.ReplyTo != 0 {
			q.ReplyTo = &tg.InputReplyToMessage{ReplyToMsgID: int(m.ReplyTo)}
		}
		u, err := api.MessagesSendMessage(ctx, q)
		if kind := errpolicy.KindOf(err); q.ReplyTo != nil && (kind == errpolicy.KindRefused || kind == errpolicy.KindMissing) {
			// The person has probably deleted the message that the bot replies to.
			q.ReplyTo, q.Flags = nil, 0 // Flags still marks the message as a reply; encoding the request sets the flags again
			u, err = api.MessagesSendMessage(ctx, q)
		}
		if err != nil {
			return err
		}
		b.feed.noteSent(u)
		message = sentMessageID(u, random)
		return nil
	})
	return message, err
}

// Edit changes a message that the bot has sent. It also succeeds if the message already has the new
// content.
func (b *MainBot) Edit(ctx context.Context, chat int64, message int32, m teleplay.Outgoing) error {
	return b.callUntilDone(ctx, "edit a message", func(ctx context.Context, api *tg.Client) error {
		peer, err := b.users.inputPeer(ctx, api, chat)
		if err != nil {
			return err
		}
		u, err := api.MessagesEditMessage(ctx, &tg.MessagesEditMessageRequest{
			NoWebpage: true, Peer: peer, ID: int(message), Message: m.Text,
			Entities: entities(m.Entities), ReplyMarkup: buttons(m.Buttons),
		})
		if err == nil {
			b.feed.noteSent(u)
		}
		return err
	})
}

// Answer tells Telegram that the bot has handled a button press, which ends the button's waiting
// state. It can show a text to the person, with alert set in a dialog. It also succeeds if Telegram
// has forgotten the press.
func (b *MainBot) Answer(ctx context.Context, query int64, text string, alert bool) error {
	return b.callUntilDone(ctx, "answer a button press", func(ctx context.Context, api *tg.Client) error {
		_, err := api.MessagesSetBotCallbackAnswer(ctx, &tg.MessagesSetBotCallbackAnswerRequest{
			QueryID: query, Message: text, Alert: alert,
		})
		return err
	})
}

func (b *MainBot) SetCommands(ctx context.Context, list []teleplay.Command) error {
	commands := make([]tg.BotCommand, len(list))
	for i, c := range list {
		commands[i] = tg.BotCommand{Command: c.Name, Description: c.Description}
	}
	return b.callOnce(ctx, "set the commands in the bot's menu", func(ctx context.Context, api *tg.Client) error {
		_, err := api.BotsSetBotCommands(ctx, &tg.BotsSetBotCommandsRequest{
			Scope: &tg.BotCommandScopeDefault{}, Commands: commands,
		})
		return err
	})
}

// sentMessageID returns the id of the message that was sent with the given random id. It returns 0
// if Telegram's response u does not contain the id.
func sentMessageID(u tg.UpdatesClass, random int64) int32 {
	if s, ok := u.(*tg.UpdateShortSentMessage); ok {
		return int32(s.ID)
	}
	for _, u := range updateList(u) {
		if id, ok := u.(*tg.UpdateMessageID); ok && id.RandomID == random {
			return int32(id.ID)
		}
	}
	return 0
}

func updateList(u tg.UpdatesClass) []tg.UpdateClass {
	switch u := u.(type) {
	case *tg.Updates:
		return u.Updates
	case *tg.UpdatesCombined:
		return u.Updates
	case *tg.UpdateShort:
		return []tg.UpdateClass{u.Update}
	}
	return nil
}

func entities(list []teleplay.Entity) []tg.MessageEntityClass {
	var out []tg.MessageEntityClass
	for _, e := range list {
		switch e.Kind {
		case "bold":
			out = append(out, &tg.MessageEntityBold{Offset: e.Offset, Length: e.Length})
		case "italic":
			out = append(out, &tg.MessageEntityItalic{Offset: e.Offset, Length: e.Length})
		case "code":
			out = append(out, &tg.MessageEntityCode{Offset: e.Offset, Length: e.Length})
		}
	}
	return out
}

// buttons converts the buttons under a message to Telegram's type. Without buttons it returns nil.
func buttons(rows [][]teleplay.Button) tg.ReplyMarkupClass {
	if len(rows) == 0 {
		return nil
	}
	m := &tg.ReplyInlineMarkup{}
	for _, row := range rows {
		var r tg.KeyboardButtonRow
		for _, b := range row {
			switch {
			case b.App:
				r.Buttons = append(r.Buttons, &tg.KeyboardButtonWebView{Text: b.Text, URL: b.URL})
			case b.URL != "":
				r.Buttons = append(r.Buttons, &tg.KeyboardButtonURL{Text: b.Text, URL: b.URL})
			default:
				r.Buttons = append(r.Buttons, &tg.KeyboardButtonCallback{Text: b.Text, Data: []byte(b.Data)})
			}
		}
		m.Rows = append(m.Rows, r)
	}
	return m
}

// ChatMessages calls f for each message in the bot's private chats after the one with this id, oldest first.
// Like readMissedMessages, it tries all ids up to the number of the newest update.
func (b *MainBot) ChatMessages(ctx context.Context, after int32, f func(teleplay.ChatMessage)) error {
	var top int32
	err := b.callUntilDone(ctx, "ask for the newest update", func(ctx context.Context, api *tg.Client) error {
		state, err := api.UpdatesGetState(ctx)
		if err == nil {
			top = int32(state.Pts)
		}
		return err
	})
	for low := after + 1; low <= top && err == nil; low += searchStep {
		var list []tg.MessageClass
		limited, cancel := context.WithTimeout(ctx, receivedFilesTimeout)
		list, err = b.feed.readPrivateMessages(limited, idRange(low, min(top, low+searchStep-1)))
		cancel()
		for _, m := range sortedMessages(list) {
			if peer, private := m.PeerID.(*tg.PeerUser); private {
				f(teleplay.ChatMessage{Update: updateOf(m, b.users.person(peer.UserID)), FromBot: m.Out})
			}
		}
	}
	return err
}
