package telegram

import (
	"cmp"
	"context"
	"sync"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/telegram/internal/anychannel"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/membership"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A post with an address can be in any channel. A bot that is not in that channel is only left out for its posts:
// unlike in the storage channel, that is no fault.

// Channels reads the channels that the main bot is in. It needs no storage channel.
func (b *MainBot) Channels() attach.Telegram { return &b.reader }

// Creator returns the person who owns a channel, or the zero value if Telegram does not name this person.
func (b *MainBot) Creator(ctx context.Context, channel int64) (teleplay.Person, error) {
	return b.reader.Creator(ctx, channel)
}

// noteChannels gets all updates, pushed and missed ones, with the chats and users that have come with them.
func (b *MainBot) noteChannels(updates []tg.UpdateClass, chats []tg.ChatClass, users []tg.UserClass) {
	b.users.add(users) // a listener may ask about the person who has added the bot
	b.channels.note(b.client.bot, updates, chats, users)
	b.reader.NoteUpdates(updates, chats, users)
}

// BotsWithoutAccess asks Telegram for a channel with each bot, and returns the ids of those that are not in it.
// For a bot that cannot ask now, its last answer counts. Downloads follow the answers at once, also those about protection.
func (p *Pool) BotsWithoutAccess(ctx context.Context, channel int64) (bots []int64) {
	if p.err != nil {
		return nil
	}
	p.Admitted(ctx, channel)
	for _, h := range p.helpers {
		if p.connector.members.IsRefused(h.bot, channel) {
			bots = append(bots, h.bot)
		}
	}
	return bots
}

// Admitted asks Telegram for a channel with each bot, and returns by their ids whether they are in it. It leaves out
// the bots that get no answer now.
func (p *Pool) Admitted(ctx context.Context, channel int64) map[int64]bool {
	if p.err != nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, urgentTimeout)
	defer cancel()
	var all sync.WaitGroup
	var mu sync.Mutex
	admitted := map[int64]bool{}
	for _, h := range p.helpers {
		if h.loggedIn() {
			all.Go(func() {
				if err := h.askChannel(ctx, channel); err == nil || errpolicy.IsNoAccess(err) {
					mu.Lock()
					defer mu.Unlock()
					admitted[h.bot] = err == nil
				}
			})
		}
	}
	all.Wait()
	p.botChanged()
	return admitted
}

// ReadPost reads a post with the first bot that can. It returns no post if that does not exist, or if no bot gets an answer.
func (p *Pool) ReadPost(ctx context.Context, channel int64, id int32) []teleplay.Post {
	ctx, cancel := context.WithTimeout(ctx, urgentTimeout)
	defer cancel()
	for _, h := range p.helpers {
		if !h.loggedIn() || h.connector.members.IsRefused(h.bot, channel) {
			continue
		}
		list, _, err := h.channelClient(channel).Messages(ctx, []int32{id})
		if err == nil {
			return postsOf(list)
		}
		h.applyError(methodGetMessages, h.lane(0), err)
	}
	return nil
}

// askChannel returns nil if the bot is in a channel. A bot that is back in the storage channel downloads again at once.
func (b *botClient) askChannel(ctx context.Context, channel int64) error {
	wasRefused := b.connector.members.IsRefused(b.bot, channel)
	_, err := b.channelClient(channel).Describe(ctx)
	switch {
	case err != nil && ctx.Err() == nil:
		b.applyError(methodGetChannels, b.lane(0), err)
	case err == nil && wasRefused && channel == b.connector.storage().Current():
		b.mu.Lock()
		defer b.mu.Unlock()
		b.noChannelUntil = time.Time{}
	}
	return err
}

func (b *botClient) channelClient(channel int64) anychannel.Client {
	return anychannel.Client{API: b.obeyingWaits(b), Table: &b.connector.members, Bot: b.bot, Channel: channel}
}

func (b *botClient) accessTo(post locatedPost) membership.State {
	return b.connector.members.State(b.bot, b.connector.elsewhere(post))
}

// noteDownloadError returns the error of a request for a post's bytes. If the post is elsewhere, a refused access
// becomes errpolicy.ErrChannelClosed, so that the bot is not paused.
func (b *botClient) noteDownloadError(post locatedPost, err error) error {
	return b.connector.members.NoteError(b.bot, b.connector.elsewhere(post).Channel, err)
}

// readPosts reads the messages of posts that are all in one channel. It fails at once while Telegram demands that the bot waits.
func (b *botClient) readPosts(ctx context.Context, list ...locatedPost) ([]tg.MessageClass, error) {
	ids := slicesx.Map(list, locatedPost.message)
	if b.connector.elsewhere(list[0]).IsZero() {
		messages, err := b.readStorageMessages(ctx, cmp.Or(list[0].channel, b.connector.storage().Current()), ids)
		return messages, b.noteDownloadError(list[0], err) // the library may have moved during the request
	}
	messages, _, err := b.channelClient(list[0].channel).Messages(ctx, ids)
	if err == nil && b.accessTo(list[0]) == membership.Closed {
		return nil, errpolicy.ErrChannelClosed // the channel is protected
	}
	return messages, err
}
