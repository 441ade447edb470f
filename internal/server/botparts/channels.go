package botparts

import (
	"context"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/health/alerts"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/teleplay"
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
	Alarm   func(*texts.Language, attach.Channel) teleplay.Outgoing
	// StorageAlarm is for refusal.Options.Tell.
	StorageAlarm func(ctx context.Context, text string) error
	// Problems words the message of package alerts.
	Problems func(alerts.News) teleplay.Outgoing
}

// Rescue is what people can do in the chat after the loss of a channel.
type Rescue interface {
	// IsStorageLost is true from the first refusal on.
	IsStorageLost(ctx context.Context) bool
	// PreviewMove and StartMove fail unless the person administers the channel. A move that starts ends the bot's context.
	PreviewMove(ctx context.Context, person, channel int64) (move.Preview, error)
	StartMove(ctx context.Context, person, channel int64) error
	// CountTrashedLastCopies counts the last copies in a user's trash.
	CountTrashedLastCopies(ctx context.Context, user int32) (int, error)
	// SendLastCopies starts to send all of a user's last copies to the storage channel, and counts them.
	SendLastCopies(ctx context.Context, user teleplay.User) (int, error)
}
