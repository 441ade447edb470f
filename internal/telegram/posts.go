package telegram

import (
	"context"
	"errors"
	"io"
	"math/rand/v2"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The methods in this file read and write posts of the storage channel for backups. Each repeats a
// failed request for up to a minute if that may help. During a longer flood wait they fail at once.

// inChannel runs a request that needs the storage channel.
func (b *MainBot) inChannel(ctx context.Context, what string, request func(context.Context, *tg.Client, *tg.InputChannel) error) error {
	return b.callUntilDone(ctx, what, func(ctx context.Context, api *tg.Client) error {
		channel, err := b.storageChannel(ctx, api)
		if err != nil {
			return err
		}
		return request(ctx, api, channel)
	})
}

func peerOf(c *tg.InputChannel) *tg.InputPeerChannel {
	return &tg.InputPeerChannel{ChannelID: c.ChannelID, AccessHash: c.AccessHash}
}

// Posts returns those of up to 200 posts that exist, in the order of their ids. A post whose file Delete
// has replaced does not count.
func (b *MainBot) Posts(ctx context.Context, ids []int32) (posts []teleplay.Post, err error) {
	var list []tg.MessageClass
	err = b.inChannel(ctx, "read posts of the storage channel", func(ctx context.Context, api *tg.Client, channel *tg.InputChannel) (err error) {
		list, err = readChannelMessages(ctx, api, channel, ids...)
		return err
	})
	return postsOf(list), err
}

func postsOf(list []tg.MessageClass) (posts []teleplay.Post) {
	for _, m := range tgconv.SortedMessages(list) {
		if post, ok := tgconv.PostOf(m); ok {
			posts = append(posts, post)
		}
	}
	return posts
}

// PinnedPost returns the id of the newest pinned post; 0 = there is none. It asks for the channel's settings only
// if Telegram refuses the request for this post, so a flood wait for those does not stop it.
func (b *MainBot) PinnedPost(ctx context.Context) (id int32, err error) {
	err = b.inChannel(ctx, "find the pinned post", func(ctx context.Context, api *tg.Client, channel *tg.InputChannel) (err error) {
		id, err = findPinned(ctx, api, channel)
		return err
	})
	return id, err
}

func findPinned(ctx context.Context, api *tg.Client, channel *tg.InputChannel) (int32, error) {
	if id, err := readPinned(ctx, api, channel); !errpolicy.IsPinnedRefused(err) {
		return id, err
	}
	full, err := readFullChannel(ctx, api, channel)
	return int32(full.PinnedMsgID), err
}

func readPinned(ctx context.Context, api *tg.Client, channel *tg.InputChannel) (id int32, err error) {
	response, err := api.ChannelsGetMessages(ctx, &tg.ChannelsGetMessagesRequest{Channel: channel, ID: []tg.InputMessageClass{&tg.InputMessagePinned{}}})
	if errpolicy.IsNoneFound(err) {
		return 0, nil
	}
	if list, ok := response.(tg.ModifiedMessagesMessages); ok {
		for _, m := range tgconv.SortedMessages(list.GetMessages()) {
			id = int32(m.ID)
		}
	}
	return id, err
}

// EditPinnedIn gives the newest pinned post of any channel the text that edit returns for it.
func (b *MainBot) EditPinnedIn(ctx context.Context, channelID int64, edit func(teleplay.Post) string) error {
	return b.callUntilDone(ctx, "edit the pinned post of a channel", func(ctx context.Context, api *tg.Client) error {
		channel, err := inputChannel(ctx, api, tgconv.APIChannelID(channelID))
		if err != nil {
			return err
		}
		id, err := findPinned(ctx, api, channel)
		if err != nil || id == 0 {
			return err
		}
		list, err := readChannelMessages(ctx, api, channel, id)
		for _, m := range tgconv.SortedMessages(list) {
			post, ok := tgconv.PostOf(m)
			if text := edit(post); ok && text != post.Text {
				_, err = api.MessagesEditMessage(ctx, &tg.MessagesEditMessageRequest{Peer: peerOf(channel), ID: m.ID, Message: text})
			}
		}
		return err
	})
}

// PostIDBound returns a number that no id of a post exceeds. It is the channel's count of events, and each post is one.
func (b *MainBot) PostIDBound(ctx context.Context) (bound int32, err error) {
	err = b.inChannel(ctx, "ask for the size of the storage channel", func(ctx context.Context, api *tg.Client, channel *tg.InputChannel) (err error) {
		bound, err = readEventCount(ctx, api, channel)
		return err
	})
	return bound, err
}

// readEventCount returns the channel's pts, which comes with any of its posts. Only if it is missing there, it asks for
// the channel's settings, which Telegram limits much more.
func readEventCount(ctx context.Context, api *tg.Client, channel *tg.InputChannel) (int32, error) {
	response, err := api.ChannelsGetMessages(ctx, &tg.ChannelsGetMessagesRequest{Channel: channel, ID: tgconv.InputMessages([]int32{1})})
	if m, ok := response.(*tg.MessagesChannelMessages); ok && m.Pts > 0 {
		return int32(m.Pts), nil
	}
	if err != nil && errpolicy.KindOf(err) != errpolicy.KindRefused && errpolicy.KindOf(err) != errpolicy.KindMissing {
		return 0, err
	}
	full, err := readFullChannel(ctx, api, channel)
	return int32(full.Pts), err
}

// Pin pins a post without a notification.
func (b *MainBot) Pin(ctx context.Context, id int32) error {
	if id <= 0 {
		return errpolicy.ErrNoMessageID
	}
	return b.inChannel(ctx, "pin a post", func(ctx context.Context, api *tg.Client, channel *tg.InputChannel) error {
		_, err := api.MessagesUpdatePinnedMessage(ctx, &tg.MessagesUpdatePinnedMessageRequest{Silent: true, Peer: peerOf(channel), ID: int(id)})
		return err
	})
}

// WriteText replaces the text of a post, or makes a new post if id is 0. It returns the post's id.
func (b *MainBot) WriteText(ctx context.Context, id int32, text string) (int32, error) {
	return b.writePost(ctx, id, text, nil)
}

// WriteFile is like WriteText for a post with a file. The post changes only when the whole file has arrived.
func (b *MainBot) WriteFile(ctx context.Context, id int32, caption, name string, content *io.SectionReader) (int32, error) {
	file, err := b.uploads.upload(ctx, name, content)
	if err != nil {
		return 0, err
	}
	return b.writePost(ctx, id, caption, tgconv.AsDocument(file, name, ""))
}

var errPostUnknown = errors.New("the response to a new post of the storage channel was lost, so its id is not known")

func (b *MainBot) writePost(ctx context.Context, id int32, text string, media tg.InputMediaClass) (int32, error) {
	if id < 0 {
		return 0, errpolicy.ErrNoMessageID
	}
	random := rand.Int64() | 1
	var sent tg.UpdatesClass
	err := b.inChannel(ctx, "write a post to the storage channel", func(ctx context.Context, api *tg.Client, channel *tg.InputChannel) error {
		return b.uploads.posts.PostNow(ctx, 1, func() (err error) {
			switch {
			case id != 0:
				_, err = api.MessagesEditMessage(ctx, &tg.MessagesEditMessageRequest{Peer: peerOf(channel), ID: int(id), Message: text, Media: media})
			case media != nil:
				sent, err = api.MessagesSendMedia(ctx, &tg.MessagesSendMediaRequest{
					Silent:   true,
					Peer:     peerOf(channel),
					Message:  text,
					Media:    media,
					RandomID: random,
				})
			default:
				sent, err = api.MessagesSendMessage(ctx, &tg.MessagesSendMessageRequest{
					Silent:   true,
					Peer:     peerOf(channel),
					Message:  text,
					RandomID: random,
				})
			}
			if errpolicy.IsStillPosting(err) {
				return errNoResponse // the same call will return the post
			}
			return err
		})
	})
	if err == nil && id == 0 {
		if id = tgconv.SentMessageID(sent, random); id == 0 {
			err = errPostUnknown
		}
	}
	return id, err
}
