package server

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// channelCheckTimeout is how long a person waits for CheckChannel.
const channelCheckTimeout = 20 * time.Second

var errUncheckedChannel = teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy",
	"Telegram does not tell the settings of this channel now. Try again in a minute.").After(time.Minute)

// CheckChannel returns the title of a channel to which the library can move. Otherwise it fails with ErrConflict, or with
// ErrUnavailable if Telegram does not say. Bots that cannot log in and nodes that do not answer are no obstacle.
func (l *LeaderTasks) CheckChannel(ctx context.Context, channel int64) (title string, err error) {
	ctx, cancel := context.WithTimeout(ctx, channelCheckTimeout)
	defer cancel()
	if err := l.DB.CanSwitchChannel(ctx, channel); err != nil {
		return "", err
	}
	mainBot := l.Current().bot
	found, err := mainBot.Channels().Describe(ctx, channel)
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return "", errUncheckedChannel
	case err != nil:
		return "", err
	case found.IsGroup:
		return "", unsuitableChannel("This is a group. Create a private channel.")
	}
	if err := NewChannelError(mainBot.CheckIn(ctx, channel)); err != nil {
		return "", err
	}
	if bots := l.botsWithoutAccess(ctx, channel); len(bots) > 0 {
		return "", teleplay.Fail(teleplay.ErrConflict, "bot_not_in_channel", fmt.Sprintf(
			"The helper bots whose tokens begin with these numbers are not in this channel: %s. Add them there as administrators, and try again.",
			strings.ReplaceAll(strings.Trim(fmt.Sprint(bots), "[]"), " ", ", ")))
	}
	return found.Title, l.Current().waitForPeoplesPosts(ctx, channel)
}

// NewChannelError says why the channel in which the main bot was checked cannot become the storage channel.
func NewChannelError(c telegram.Checkup) error {
	switch {
	case c.LacksRights:
		return teleplay.Fail(teleplay.ErrConflict, "bot_not_in_channel",
			"The main bot must be an administrator of the new channel who may post, edit and delete messages. Give it these rights, and try again.")
	case c.Problem != "":
		return teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "The main bot "+c.Problem+". Try again later.")
	case c.PublicChannel:
		return unsuitableChannel("This channel is public, so everybody could see your files. Make it private, and try again.")
	case c.AutoDelete > 0:
		return unsuitableChannel("Telegram would delete the files in this channel. Turn off Auto-Delete in the channel's menu, and try again.")
	case c.AutoDeleteUnchecked:
		return errUncheckedChannel
	}
	return nil
}

func unsuitableChannel(text string) error {
	return teleplay.Fail(teleplay.ErrConflict, "unsuitable_channel", text)
}

// bind binds the library to the bot and the channel in the settings, and switches to TELEGRAM_NEW_CHANNEL_ID.
//
// That setting is for a library that has lost both: a new bot cannot join a deleted channel. It has its own name, because
// a new bot with another TELEGRAM_STORAGE_CHANNEL_ID may as well be the settings of another library.
func (l *LeaderTasks) bind(ctx context.Context) error {
	db, s, tg := l.DB, l.o.Settings, l.o.Telegram
	if err := CheckKnowsMoves(ctx, s, l.DB); err != nil {
		return err
	}
	storage, err := l.readStorage(ctx)
	if err != nil {
		return err
	}
	channel, next := int64(s.Channel), int64(s.NewChannel)
	if storage.Has(channel) {
		tg.Channel = storage.Current()
	}
	if next == 0 || storage.Has(next) || !storage.Has(channel) {
		return db.Bind(ctx, s.BotToken.Bot(), channel, func() error { return waitAccepted(ctx, l.o.Pool, tg, s.BotToken) })
	}
	tg.Channel = next
	if err = db.CanSwitchChannel(ctx, next); err == nil {
		err = NewChannelError(checkWithPool(ctx, l.o.Pool, tg, s.BotToken))
	}
	if err == nil {
		err = l.checkScanAtStart(ctx, storage.Current())
	}
	if err != nil {
		return fmt.Errorf("move to the channel in TELEGRAM_NEW_CHANNEL_ID: %w", err)
	}
	if err := db.Bind(ctx, s.BotToken.Bot(), channel, func() error { return nil }); err != nil {
		return err
	}
	return db.SwitchChannel(ctx, next)
}
