package leader

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// channelCheckTimeout is the timeout of CheckChannel.
const channelCheckTimeout = 20 * time.Second

var errUncheckedChannel = teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy",
	"Telegram does not tell the settings of this channel now. Try again in a minute.").After(time.Minute)

// CheckChannel checks that the library can move to a channel, and returns the channel's title. It fails with ErrConflict if the channel is
// unsuitable, or with ErrUnavailable if Telegram does not answer. It ignores bots that cannot log in and nodes that do not answer.
func (l *Leader) CheckChannel(ctx context.Context, channel int64) (title string, err error) {
	ctx, cancel := context.WithTimeout(ctx, channelCheckTimeout)
	defer cancel()
	if err := l.DB.CanSwitchChannel(ctx, channel); err != nil {
		return "", err
	}
	mainBot := l.Current().Bot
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
	if bots := l.o.Bots.WithoutAccess(ctx, channel); len(bots) > 0 {
		return "", teleplay.Fail(teleplay.ErrConflict, "bot_not_in_channel", fmt.Sprintf(
			"The helper bots whose tokens begin with these numbers are not in this channel: %s. Add them there as administrators, and try again.",
			strings.ReplaceAll(strings.Trim(fmt.Sprint(bots), "[]"), " ", ", ")))
	}
	return found.Title, l.Current().waitForPeoplesPosts(ctx, channel)
}

// NewChannelError returns why a channel cannot become the storage channel, or nil if it can. c is the check of the main bot in that channel.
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
