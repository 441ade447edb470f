package telegram

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/gotd/td/tg"
	"github.com/gotd/td/tgerr"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// storageChannel returns the storage channel with the access hash that is valid for the main bot.
func (b *MainBot) storageChannel(ctx context.Context, api *tg.Client) (*tg.InputChannel, error) {
	if err := b.reader.CheckStorage(); err != nil {
		return nil, err
	}
	return b.channel.Get(ctx, func(ctx context.Context) (*tg.InputChannel, error) {
		return inputChannel(ctx, api, b.connector.apiChannelID())
	})
}

// Keeps reports whether a file stays in the storage channel. It returns false if its message no
// longer exists or has another file, or if Telegram will delete it because of an auto-delete period.
func (b *MainBot) Keeps(ctx context.Context, message int32) (keeps bool, err error) {
	err = b.callOnce(ctx, "read a stored message", func(ctx context.Context, api *tg.Client) error {
		channel, err := b.storageChannel(ctx, api)
		if err != nil {
			return err
		}
		list, err := readChannelMessages(ctx, api, channel, message)
		for _, found := range list {
			keeps, err = b.connector.keepsFile(ctx, found)
		}
		return err
	})
	return keeps, err
}

func storedOf(p teleplay.Post) teleplay.Stored {
	return teleplay.Stored{Message: p.Message, Date: p.Date}
}

const (
	searchStep = 200 // number of message ids that one request reads, in a search for a copy or for missed messages
	// The search for a copy ends when more than searchMaxGap ids in a row have no message, or after
	// searchMax ids.
	searchMaxGap = 1_000
	searchMax    = 10_000
)

// findCopyAfter finds the first post with a document that fits, among those with ids above newest.
// It returns the zero value if there is none.
func findCopyAfter(
	ctx context.Context, api *tg.Client, channel *tg.InputChannel,
	document int64, newest int32, fits func(teleplay.Post) bool,
) (teleplay.Post, error) {
	seen := newest
	for low := newest + 1; low-seen <= searchMaxGap && low-newest <= searchMax; low += searchStep {
		list, err := readChannelMessages(ctx, api, channel, idRange(low, low+searchStep-1)...)
		if err != nil {
			return teleplay.Post{}, fmt.Errorf("find the copy of document %d in the storage channel: %w", document, err)
		}
		for _, m := range tgconv.SortedMessages(list) {
			seen = int32(m.ID)
			if p := (teleplay.Post{Update: tgconv.UpdateOf(m, teleplay.Person{})}); p.Media != nil && p.Media.Document == document && fits(p) {
				return p, nil
			}
		}
	}
	return teleplay.Post{}, nil
}

// storageChannel returns the storage channel with the access hash that is valid for this bot.
func (b *botClient) storageChannel(ctx context.Context) (*tg.InputChannel, error) {
	return b.channel.Get(ctx, func(ctx context.Context) (*tg.InputChannel, error) {
		return inputChannel(ctx, b.obeyingWaits(b), b.connector.apiChannelID())
	})
}

// inputChannel returns a channel with the access hash that is valid for the bot that api belongs
// to.
func inputChannel(ctx context.Context, api *tg.Client, id int64) (*tg.InputChannel, error) {
	c, err := findChannel(ctx, api, id)
	if err != nil {
		return nil, err
	}
	return &tg.InputChannel{ChannelID: id, AccessHash: c.AccessHash}, nil
}

// readChannelMessages reads messages of a channel by their ids, at most 200. It refuses a negative number, because
// its post would seem to be deleted.
func readChannelMessages(ctx context.Context, api *tg.Client, channel *tg.InputChannel, ids ...int32) ([]tg.MessageClass, error) {
	if len(ids) > 0 && slices.Min(ids) < 0 {
		return nil, errpolicy.ErrNoMessageID
	}
	response, err := api.ChannelsGetMessages(ctx, &tg.ChannelsGetMessagesRequest{Channel: channel, ID: tgconv.InputMessages(ids)})
	if err != nil {
		return nil, err
	}
	switch m := response.(type) {
	case *tg.MessagesChannelMessages:
		return m.Messages, nil
	case *tg.MessagesMessages:
		return m.Messages, nil
	case *tg.MessagesMessagesSlice:
		return m.Messages, nil
	}
	return nil, fmt.Errorf("read channel messages: unexpected response %T", response)
}

// findChannel returns a channel with the bot's rights in it. A bot that is a member of the channel
// can request it with access hash 0.
func findChannel(ctx context.Context, api *tg.Client, id int64) (*tg.Channel, error) {
	chats, err := api.ChannelsGetChannels(ctx, []tg.InputChannelClass{&tg.InputChannel{ChannelID: id}})
	if err != nil {
		return nil, fmt.Errorf("find channel %d: %w", id, err)
	}
	for _, c := range chats.GetChats() {
		if c, ok := c.(*tg.Channel); ok && c.ID == id {
			return c, nil
		}
	}
	// Telegram shows the channel as forbidden or not at all, because the bot is not a member.
	return nil, fmt.Errorf("find channel %d: %w", id, tgerr.New(400, "CHANNEL_FORBIDDEN"))
}

// readStorageMessages reads messages of the storage channel by their ids. It fails at once while Telegram
// demands that the bot waits.
func (b *botClient) readStorageMessages(ctx context.Context, storage int64, messages []int32) ([]tg.MessageClass, error) {
	if wait := b.pauseLeft(methodGetMessages); wait > 0 {
		return nil, errpolicy.PausedError{Wait: wait}
	}
	channel, err := b.storageChannel(ctx)
	if errors.As(err, new(errpolicy.PausedError)) { // a wait for asking about channels stops no download: bots may send the access hash 0
		channel, err = &tg.InputChannel{ChannelID: b.connector.apiChannelID()}, nil
	}
	if err != nil {
		return nil, err
	}
	if id := tgconv.APIChannelID(storage); channel.ChannelID != id { // the library has just moved, and the other channel has the same message ids
		channel = &tg.InputChannel{ChannelID: id}
	}
	return readChannelMessages(ctx, b.obeyingWaits(b), channel, messages...)
}

// apiChannelID returns the id of the storage channel as MTProto uses it, without the prefix −100 of
// the Bot API.
func (c *connector) apiChannelID() int64 { return tgconv.APIChannelID(c.storage().Current()) }

// readFullChannel returns the settings of a channel.
func readFullChannel(ctx context.Context, api *tg.Client, channel tg.InputChannelClass) (tg.ChannelFull, error) {
	response, err := api.ChannelsGetFullChannel(ctx, channel)
	if err != nil {
		return tg.ChannelFull{}, err
	}
	if full, ok := response.FullChat.(*tg.ChannelFull); ok {
		return *full, nil
	}
	return tg.ChannelFull{}, nil
}
