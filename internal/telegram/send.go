package telegram

import (
	"context"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Send sends a message to a person. Repeated calls with the same random id send the message only
// once. message is the id of the sent message. It is 0 if an earlier call has sent the message and
// Telegram does not say its id. If Telegram refuses a reply, Send sends the message without the
// reference to the other message. It leaves out a photo that Telegram does not take.
func (b *MainBot) Send(ctx context.Context, chat int64, m teleplay.Outgoing, random int64) (message int32, err error) {
	photo := b.uploads.uploadThumbnail(ctx, m.Photo) // Telegram cannot fetch a URL from a node at home
	err = b.callOnce(ctx, "send a message", func(ctx context.Context, api *tg.Client) error {
		peer, err := b.users.inputPeer(ctx, api, chat)
		if err != nil {
			return err
		}
		q := &tg.MessagesSendMessageRequest{
			NoWebpage: true, Peer: peer, Message: m.Text, RandomID: random,
			Entities: tgconv.Entities(m.Entities), ReplyMarkup: tgconv.Buttons(m.Buttons),
		}
		if m.ReplyTo != 0 {
			q.ReplyTo = &tg.InputReplyToMessage{ReplyToMsgID: int(m.ReplyTo)}
		}
		u, err := sendWithPhoto(ctx, api, q, photo)
		if kind := errpolicy.KindOf(err); q.ReplyTo != nil && (kind == errpolicy.KindRefused || kind == errpolicy.KindMissing) {
			// The person has probably deleted the message that the bot replies to.
			q.ReplyTo, q.Flags = nil, 0 // Flags still marks the message as a reply; encoding the request sets the flags again
			u, err = api.MessagesSendMessage(ctx, q)
		}
		if err != nil {
			return err
		}
		b.feed.noteSent(u)
		message = tgconv.SentMessageID(u, random)
		return nil
	})
	return message, err
}

// sendWithPhoto sends a message as the caption of a photo, or alone if the photo is nil or refused.
func sendWithPhoto(ctx context.Context, api *tg.Client, q *tg.MessagesSendMessageRequest, photo tg.InputFileClass) (tg.UpdatesClass, error) {
	if photo != nil {
		u, err := api.MessagesSendMedia(ctx, &tg.MessagesSendMediaRequest{
			Media: &tg.InputMediaUploadedPhoto{File: photo},
			Peer:  q.Peer, Message: q.Message, RandomID: q.RandomID, Entities: q.Entities, ReplyMarkup: q.ReplyMarkup, ReplyTo: q.ReplyTo,
		})
		if !errpolicy.IsRefusal(err) || errpolicy.KindOf(err) == errpolicy.KindDone {
			return u, err
		}
	}
	return api.MessagesSendMessage(ctx, q)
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
			Entities: tgconv.Entities(m.Entities), ReplyMarkup: tgconv.Buttons(m.Buttons),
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
	return b.SetCommandsIn(ctx, "", list)
}

// SetCommandsIn sets the menu for the people whose Telegram app has this language, which is a code of ISO 639-1.
func (b *MainBot) SetCommandsIn(ctx context.Context, language string, list []teleplay.Command) error {
	commands := slicesx.Map(list, func(c teleplay.Command) tg.BotCommand {
		return tg.BotCommand{Command: c.Name, Description: c.Description}
	})
	return b.callOnce(ctx, "set the commands in the bot's menu", func(ctx context.Context, api *tg.Client) error {
		_, err := api.BotsSetBotCommands(ctx, &tg.BotsSetBotCommandsRequest{
			Scope: &tg.BotCommandScopeDefault{}, LangCode: language, Commands: commands,
		})
		return err
	})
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
		for _, m := range tgconv.SortedMessages(list) {
			if peer, private := m.PeerID.(*tg.PeerUser); private {
				f(teleplay.ChatMessage{Update: tgconv.UpdateOf(m, b.users.person(peer.UserID)), FromBot: m.Out})
			}
		}
	}
	return err
}
