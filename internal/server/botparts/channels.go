package botparts

import (
	"context"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/texts"
)

// Channels lists and attaches a person's channels; follow.Service describes the methods.
type Channels interface {
	List(ctx context.Context, user teleplay.User) ([]attach.Channel, []attach.Candidate, error)
	Attach(ctx context.Context, user teleplay.User, r attach.Request) (attach.Channel, error)
}

// ChannelMessages has the bot's functions for follow.Options. As methods of the bot they would be public names.
type ChannelMessages struct {
	Offer   func(ctx context.Context, person teleplay.Person, c attach.Candidate) error
	Summary func(*texts.Language, attach.Channel) teleplay.Outgoing
}
