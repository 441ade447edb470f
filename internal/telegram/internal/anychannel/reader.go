package anychannel

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/membership"
	"github.com/teleplay/teleplay/internal/telegram/internal/readpace"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Reader implements attach.Telegram.
type Reader struct {
	Bot int64
	// Call runs request once, with a client that obeys flood waits, and converts its error to one of the root package.
	Call func(ctx context.Context, what string, request func(context.Context, *tg.Client) error) error
	// AccessHash returns the bot's access hash for a person; 0 = not known.
	AccessHash func(person int64) int64
	// Yield waits for a limited time while the bot reads posts for downloads.
	Yield func(context.Context)
	// Pause begins a flood wait for all the bot's requests for posts.
	Pause func(time.Duration)
	// Pace returns the pace that all bots of the node share.
	Pace func() *readpace.Pace

	table       membership.Table
	events      eventQueue
	storageLoss atomic.Value // an attach.Loss
}

func (r *Reader) call(ctx context.Context, what string, channel int64, request func(context.Context, Client) error) error {
	if tgconv.APIChannelID(channel) <= 0 {
		return attach.ErrNoAccess
	}
	return r.Call(ctx, what, func(ctx context.Context, api *tg.Client) error {
		err := request(ctx, Client{API: api, Table: &r.table, Bot: r.Bot, Channel: channel})
		if errors.Is(err, errpolicy.ErrChannelClosed) {
			return cmp.Or[error](attach.LossOf(err).BlockError(), attach.ErrNoAccess)
		}
		return err
	})
}

func (r *Reader) PausePosts(wait time.Duration) { r.Pause(wait) }

func (r *Reader) NextTurn() attach.Turn { return r.Pace().Next() }

func (r *Reader) AwaitTurn(ctx context.Context, ids int) { r.Pace().Await(ctx, ids) }

func (r *Reader) SetStorageLoss(loss attach.Loss) { r.storageLoss.Store(loss) }

// CheckStorage fails while SetStorageLoss says that the storage channel is blocked.
func (r *Reader) CheckStorage() error {
	if loss, _ := r.storageLoss.Load().(attach.Loss); loss.Cause == attach.Blocked {
		return attach.BlockedError{Reason: loss.Reason}
	}
	return nil
}

func (r *Reader) Describe(ctx context.Context, channel int64) (d attach.Description, err error) {
	err = r.call(ctx, "ask for a channel", channel, func(ctx context.Context, c Client) error {
		found, err := c.Describe(ctx)
		if err == nil {
			d = descriptionOf(found)
		}
		return err
	})
	return d, err
}

func descriptionOf(c *tg.Channel) attach.Description {
	return attach.Description{Title: c.Title, IsGroup: !c.Broadcast, Protected: c.Noforwards}
}

func (r *Reader) Glance(ctx context.Context, channel int64) (d attach.Description, pts int32, err error) {
	err = r.call(ctx, "ask for the state of a channel", channel, func(ctx context.Context, c Client) error {
		answer, err := c.read(ctx, []int32{1})
		if found, _ := tgconv.FindChannel(answer.Chats, channel); found != nil {
			d, pts = descriptionOf(found), int32(answer.Pts)
		}
		return err
	})
	return d, pts, err
}

func (r *Reader) IsAdmin(ctx context.Context, channel, person int64) (admin bool, err error) {
	err = r.call(ctx, "ask for a person's role in a channel", channel, func(ctx context.Context, c Client) (err error) {
		admin, err = c.IsAdmin(ctx, &tg.InputPeerUser{UserID: person, AccessHash: r.AccessHash(person)})
		return err
	})
	return admin, err
}

func (r *Reader) Creator(ctx context.Context, channel int64) (creator teleplay.Person, err error) {
	err = r.call(ctx, "ask for the creator of a channel", channel, func(ctx context.Context, c Client) (err error) {
		creator, err = c.Creator(ctx)
		return err
	})
	return creator, err
}

// Posts returns only the pts if ids is empty.
func (r *Reader) Posts(ctx context.Context, channel int64, ids []int32) (posts []teleplay.Post, pts int32, err error) {
	asked := ids
	if len(ids) == 0 {
		asked = []int32{1}
	}
	if slices.Min(asked) <= 0 {
		return nil, 0, errpolicy.ErrNoMessageID
	}
	r.Yield(ctx)
	var list []tg.MessageClass
	err = r.call(ctx, "read posts of a channel", channel, func(ctx context.Context, c Client) (err error) {
		if list, pts, err = c.Messages(ctx, asked); err == nil && pts == 0 {
			pts, err = c.pts(ctx)
		}
		return err
	})
	if err != nil || len(ids) == 0 {
		return nil, pts, err
	}
	for _, m := range tgconv.SortedMessages(list) {
		if post, ok := postOf(m); ok {
			posts = append(posts, post)
		}
	}
	return posts, pts, nil
}

func (r *Reader) Changes(ctx context.Context, channel int64, pts int32) (changes attach.Changes, err error) {
	r.Yield(ctx)
	err = r.call(ctx, "ask for the changes of a channel", channel, func(ctx context.Context, c Client) (err error) {
		changes, err = c.Changes(ctx, pts)
		return err
	})
	return changes, err
}

// postOf is like tgconv.PostOf, but a sticker has neither text nor file, and a blocked post has the reason as its text.
func postOf(m *tg.Message) (post teleplay.Post, ok bool) {
	post, ok = tgconv.PostOf(m)
	if reason, blocked := tgconv.BlockReason(m.RestrictionReason); blocked && post.Media == nil {
		post.Text = reason
	}
	if tgconv.IsSticker(m) {
		post.Text, post.Media = "", nil
	}
	return post, ok
}
