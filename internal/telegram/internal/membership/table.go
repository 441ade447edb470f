// Package membership remembers which bots are in which channels, and which channels are protected. It sends no requests.
package membership

import (
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
)

// answerLife is how long Telegram's answer about a bot counts. Downloads do not renew it, because a file
// reference still works after the bot was removed or the channel was protected.
const answerLife = time.Minute

// State says whether a bot may download the file of a post.
type State int

const (
	Unknown  State = iota // the bot must read the post first, even if it has a file reference
	Closed                // the bot must not try now
	Open                  // the bot may download
	Outdated              // the bot may download, but should read a post again
)

// MayDownload reports whether the bot had access when it last asked.
func (s State) MayDownload() bool { return s == Open || s == Outdated }

// Table has Telegram's latest answers. Any goroutine may use it, and the zero value is ready.
type Table struct {
	mu       sync.Mutex
	channels recent.Map[int64, *channel] // limited, because people can name any channel
}

type channel struct {
	protectedAt time.Time // when Telegram last said so; zero = it is not protected
	bots        map[int64]answer
}

type answer struct {
	refused    bool
	accessHash int64
	at         time.Time
}

// State returns Open for each post without an address.
func (t *Table) State(bot int64, post posts.Address) State {
	if post.IsZero() {
		return Open
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	c := t.channel(post.Channel)
	a, asked := c.bots[bot]
	protected := post.Attached && !c.protectedAt.IsZero()
	switch {
	case protected && time.Since(c.protectedAt) < errpolicy.ChannelRetry,
		a.refused && time.Since(a.at) < errpolicy.ChannelRetry,
		a.refused && time.Since(a.at) < answerLife && c.hasMember(): // another bot serves the viewers
		return Closed
	case protected, a.refused, !asked:
		return Unknown
	case time.Since(a.at) >= answerLife:
		return Outdated
	}
	return Open
}

func (c *channel) hasMember() bool {
	for _, a := range c.bots {
		if !a.refused {
			return true
		}
	}
	return false
}

// IsRefused reports whether the bot was not in the channel when it last asked.
func (t *Table) IsRefused(bot, channel int64) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.channel(channel).bots[bot].refused
}

// Input names a channel in a request of the bot. Until a response has brought the access hash it is 0, which
// Telegram accepts from bots. So the first read in a channel needs no request before it.
func (t *Table) Input(bot, channel int64) *tg.InputChannel {
	t.mu.Lock()
	defer t.mu.Unlock()
	return &tg.InputChannel{ChannelID: tgconv.APIChannelID(channel), AccessHash: t.channel(channel).bots[bot].accessHash}
}

// NoteResponse records a successful request about a channel, with the chats of its response. It returns
// errpolicy.ErrChannelClosed if they show that the bot is not in the channel.
func (t *Table) NoteResponse(bot, channel int64, chats []tg.ChatClass) error {
	found, outside := tgconv.FindChannel(chats, channel)
	if outside {
		return t.refuse(bot, channel)
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	c := t.channel(channel)
	a := answer{accessHash: c.bots[bot].accessHash, at: time.Now()}
	if found != nil && !found.Min { // the hash of a shortened description is not valid in requests
		a.accessHash = found.AccessHash
	}
	c.bots[bot] = a
	switch {
	case found != nil && !found.Noforwards:
		c.protectedAt = time.Time{}
	case found != nil, !c.protectedAt.IsZero():
		c.protectedAt = a.at
	}
	return nil
}

// NoteError records an error that denies the bot access, and returns errpolicy.ErrChannelClosed for it. It returns
// other errors as they are, and also all errors for the channel 0 of a post without an address.
func (t *Table) NoteError(bot, channel int64, err error) error {
	if channel == 0 || !errpolicy.IsNoAccess(err) {
		return err
	}
	if block, ok := errors.AsType[attach.BlockedError](err); ok {
		return fmt.Errorf("%w (%w)", t.refuse(bot, channel), block)
	}
	return t.refuse(bot, channel)
}

func (t *Table) refuse(bot, channel int64) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.channel(channel).bots[bot] = answer{refused: true, at: time.Now()}
	return errpolicy.ErrChannelClosed
}

// channel returns the entry of a channel, which it adds if needed. The caller must hold t.mu.
func (t *Table) channel(id int64) *channel {
	c := t.channels.Get(id)
	if c == nil {
		c = &channel{bots: map[int64]answer{}}
		t.channels.Put(id, c)
	}
	return c
}
