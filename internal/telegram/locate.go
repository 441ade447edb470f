package telegram

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// locatedPost is a post of the library with its place in Telegram. What a Pool remembers about a post, such as file
// references or that it is missing, holds only for this place.
type locatedPost struct {
	key      posts.Key
	address  posts.Address
	channel  int64 // also of a post without an address; 0 = the current storage channel
	document int64 // that the post must have; 0 = unknown, if the post has no address
}

// storedPost returns the post of the storage channel that needs no address.
func storedPost(message int32) locatedPost { return locatedPost{key: posts.Key{Number: message}} }

// message returns the id of the post's message in its channel.
func (p locatedPost) message() int32 {
	if p.address.IsZero() {
		return p.key.Number
	}
	return p.address.Message
}

var (
	errInvalidKey = teleplay.Fail(teleplay.ErrInvalid, "", "No post can have this number and tag.")
	errUnlocated  = teleplay.Fail(teleplay.ErrUnavailable, "no_leader",
		"The library cannot say now in which channel this file is. Try again.").After(2 * time.Second)
)

// locate asks Options.Locate where a post is. The result has a valid key, also for a negative number without its tag.
// Its errors are those of Fetch.
func (p *Pool) locate(ctx context.Context, key posts.Key) (locatedPost, error) {
	if p.err != nil {
		return locatedPost{}, p.fetchError(key.Number, p.err)
	}
	return p.locateWith(ctx, key, p.connector.Locate)
}

func (p *Pool) locateWith(ctx context.Context, key posts.Key, ask func(context.Context, posts.Key) (teleplay.Segment, error)) (locatedPost, error) {
	var s teleplay.Segment
	if ask != nil {
		limited, cancel := context.WithTimeout(ctx, urgentTimeout)
		defer cancel()
		var err error
		if s, err = ask(limited, key); err != nil {
			return locatedPost{}, fmt.Errorf("locate post %d: %w", key.Number, locateError(ctx, err))
		}
	}
	key.Tag = cmp.Or(key.Tag, s.Address.Tag)
	post := locatedPost{key, s.Address, s.Address.Channel, s.Document}
	if s.Address.IsZero() {
		post.channel = p.connector.storage().First
	}
	if !key.Valid() || key.Tag != s.Address.Tag || post.message() <= 0 {
		return locatedPost{}, errpolicy.FileMissing()
	}
	return post, nil
}

func locateError(ctx context.Context, err error) error {
	own, isOwn := errors.AsType[*teleplay.Error](err)
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case errors.Is(err, teleplay.ErrNotFound):
		return errpolicy.FileMissing()
	case isOwn && own.Kind == teleplay.ErrUnavailable:
		return err
	}
	return fmt.Errorf("%w (cause: %v)", errUnlocated, err)
}
