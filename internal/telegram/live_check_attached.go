package telegram

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/anychannel"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/membership"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
)

// This file has the steps of Pool.CheckLive for attached channels and for chats.

const (
	livePageSize = 200 // the ids in one request of a scan
	liveChatText = "This is a test message from teleplay doctor --live. You can delete it."
)

// checkAttachedCalls uses the storage channel in place of an attached one. id is the test post.
func (c *liveCheck) checkAttachedCalls(ctx context.Context, b liveBot, id int32) {
	client := anychannel.Client{API: b.api(), Table: new(membership.Table), Bot: b.bot, Channel: tgconv.ChannelID(b.channel.ChannelID)}
	step := func(name, method, task string, request func() error) {
		if err := c.call(ctx, b, method, request); err != nil {
			c.fail(name, b, task, err)
		} else {
			c.ok(name, "%s can %s", b.label, task)
		}
	}
	step("page", methodGetMessages, "read 200 ids in one request", func() error { return readLivePage(ctx, client, id) })
	var pts int32
	countErr := c.call(ctx, b, methodGetMessages, func() (err error) {
		pts, err = readEventCount(ctx, b.api(), b.channel)
		return err
	})
	step("changes", "updates.getChannelDifference", "ask for the changes of a channel", func() error {
		if countErr != nil { // a wait in it holds for the other method
			return liveFault("does not get the number of the last change")
		}
		changes, err := client.Changes(ctx, max(1, pts-1))
		if err == nil && (changes.TooLong || changes.PTS < pts) {
			return liveFault("does not get the last change")
		}
		return err
	})
	step("role", "channels.getParticipant", "ask for a role in a channel", func() error {
		_, err := client.IsAdmin(ctx, &tg.InputPeerUser{UserID: cmp.Or(c.person, b.bot)})
		return err
	})
}

// readLivePage asks for the test post last, so that it notices a server that reads only the first ids.
func readLivePage(ctx context.Context, client anychannel.Client, id int32) error {
	ids := make([]int32, livePageSize)
	for i := range ids {
		ids[i] = id + livePageSize - 1 - int32(i)
	}
	list, _, err := client.Messages(ctx, ids)
	if err == nil && !slices.ContainsFunc(tgconv.SortedMessages(list), func(m *tg.Message) bool { return m.ID == int(id) }) {
		return liveFault("does not get the last of the posts")
	}
	return err
}

// checkChat sends the person a message without a sound.
func (c *liveCheck) checkChat(ctx context.Context, b liveBot) {
	if ctx.Err() != nil {
		return
	}
	if c.person == 0 {
		c.ok("chat", "no chat message was tried, because the settings name no administrator")
		return
	}
	request := &tg.MessagesSendMessageRequest{Silent: true, Message: liveChatText, RandomID: rand.Int64() | 1}
	// A wait may hold only for this chat, so it must not pause the method, as c.call would.
	api := b.obeyingWaits(b.botClient)
	peer, err := new(userCache).inputPeer(ctx, api, c.person)
	if err == nil {
		request.Peer = peer
		_, err = api.MessagesSendMessage(ctx, request)
	}
	switch {
	case err == nil:
		c.ok("chat", "%s has sent the first administrator a message", b.label)
	case errpolicy.KindOf(err) == errpolicy.KindBlocked, errpolicy.IsUnknownPerson(err):
		c.report(LiveResult{Step: "chat", Warning: true, Text: b.label + " may not write to the first administrator: " + errpolicy.PublicName(err),
			Hint: "send the bot /start from that account"})
	default:
		c.fail("chat", b, "send the first administrator a message", err)
	}
}
