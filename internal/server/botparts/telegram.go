package botparts

import (
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Feed delivers the messages that people send to the bot, and tells which buttons they press.
type Feed interface {
	Updates() <-chan teleplay.Update
	Presses() <-chan teleplay.Press
}

// Talk sends messages to private chats and answers pressed buttons. Telegram sends only one message
// for each random id.
type Talk interface {
	Send(ctx context.Context, chat int64, m teleplay.Outgoing, random int64) (message int32, err error)
	Edit(ctx context.Context, chat int64, message int32, m teleplay.Outgoing) error
	Answer(ctx context.Context, query int64, text string, alert bool) error
	SetCommands(ctx context.Context, list []teleplay.Command) error
}

// Storage is the storage channel, which keeps the files.
type Storage interface {
	// StoreAlbum posts the files of up to 100 messages in the storage channel and returns the
	// copies by random id. Some copies may be missing in the result; Parts.StoreFile finds them.
	StoreAlbum(ctx context.Context, chat int64, list []teleplay.Forward) (map[int64]teleplay.Stored, error)
	// Keeps returns false if the message is no longer in the channel, or if Telegram will delete
	// it.
	Keeps(ctx context.Context, message int32) (bool, error)
	// Delete deletes up to 100 messages from the storage channel. It returns those that are gone,
	// even if it fails at another message.
	Delete(ctx context.Context, messages []int32) (gone []int32, err error)
	// OtherProgram reports whether this process has noticed that another program uses the same bot.
	OtherProgram() bool
}
