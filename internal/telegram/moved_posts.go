package telegram

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// SetStorage replaces Options.Channel, also while the pool runs. Posts without an address are in the first channel.
// The states and the checks of the bots refer to the current one.
func (p *Pool) SetStorage(storage posts.Storage) {
	if p.err != nil {
		return
	}
	before := p.connector.storage()
	p.connector.moved.Store(&storage)
	if before.Current() == storage.Current() {
		return
	}
	for _, h := range p.helpers {
		h.channel.Forget()
		h.mu.Lock()
		h.noChannelUntil = time.Time{}
		h.mu.Unlock()
	}
	p.botChanged()
}

func (c *connector) storage() posts.Storage {
	if storage := c.moved.Load(); storage != nil {
		return *storage
	}
	return posts.Storage{First: c.Channel}
}

// newPost returns a post that a bot has just made in the current storage channel, and that the library does not have.
func (c *connector) newPost(message int32) locatedPost {
	return locatedPost{key: posts.Key{Number: message}, channel: c.storage().Current()}
}

// elsewhere returns the place of a post that not each bot must be able to read: an attached post, or one in a former
// storage channel. For our posts in the current storage channel it returns the zero value.
func (c *connector) elsewhere(post locatedPost) posts.Address {
	if !post.address.Attached && (post.channel == 0 || post.channel == c.storage().Current()) {
		return posts.Address{}
	}
	return posts.Address{Channel: post.channel, Message: post.message(), Attached: post.address.Attached}
}

// withPost calls read with the place of a post. If the post is missing there or the channel refuses the bots, and the
// library knows another place by now, it calls read once more.
func (p *Pool) withPost(ctx context.Context, key posts.Key, read func(locatedPost) error) error {
	post, err := p.locate(ctx, key)
	if err != nil {
		return err
	}
	err = read(post)
	if p.connector.Relocate != nil && (errors.Is(err, teleplay.ErrNotFound) || attach.IsUnavailable(err) || p.storageRefuses(post, err)) {
		if present, unknown := p.locateWith(ctx, post.key, p.connector.Relocate); unknown == nil && present != post {
			post, err = present, read(present)
		}
	}
	if p.storageRefuses(post, err) { // this is no flood wait, and the bots of other nodes may have access
		return p.fetchError(key, errpolicy.ErrChannelClosed)
	}
	return err
}

// storageRefuses reports whether a read has failed because no bot that is logged in has access to the storage channel.
func (p *Pool) storageRefuses(post locatedPost, err error) (refuses bool) {
	if !errors.Is(err, teleplay.ErrUnavailable) || !p.connector.elsewhere(post).IsZero() {
		return false
	}
	for _, h := range p.helpers {
		lost := h.status().OnlyStorageLost
		if !lost && h.loggedIn() {
			return false
		}
		refuses = refuses || lost
	}
	return refuses
}
