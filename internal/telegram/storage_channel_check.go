package telegram

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The main bot checks the storage channel regularly, because people change its settings.

const (
	// channelInterval is the time until the next check of the storage channel after a check that
	// has found no problem.
	channelInterval = 5 * time.Minute
	// channelRetry is the time until the next check after a check has failed or has found a
	// problem. This time is short, because somebody may be solving the problem and waiting for the
	// result.
	channelRetry = 15 * time.Second
)

// Channel returns the latest result of the checks of the storage channel. A check that gets no
// response has no result. ok reports whether the bot may store files there; it is false while there
// is no result yet.
func (b *MainBot) Channel() (c Checkup, ok bool) {
	if last := b.lastCheck.Load(); last != nil {
		return last.Checkup, last.canPost
	}
	return Checkup{}, false
}

// channelCheck is the result of a check of the storage channel.
type channelCheck struct {
	Checkup
	canPost bool
}

// watchChannel checks the storage channel after the first login, and then regularly and after a refusal, until ctx ends.
func (b *MainBot) watchChannel(ctx context.Context) {
	refusalLogged := false
	for ctx.Err() == nil {
		select {
		case <-b.refused:
		default:
		}
		err := b.callOnce(ctx, "check the storage channel", b.checkChannel)
		wait, early := channelInterval, b.refused
		if s := b.Safety(); err != nil || b.lastCheck.Load().Problem != "" || s.Public || s.AutoDelete > 0 {
			wait, early = channelRetry, nil
		}
		refused := err != nil && !errors.Is(err, teleplay.ErrUnavailable) && ctx.Err() == nil
		if refused && !refusalLogged {
			b.connector.Log.Warn("Telegram refused a check of the storage channel, trying again", "err", err)
		}
		refusalLogged = refused || (refusalLogged && err != nil)
		select {
		case <-time.After(wait):
		case <-early:
		case <-ctx.Done():
		}
	}
}

// checkChannelSoon brings the next check forward, unless the checks are frequent already. It does not block.
func (b *MainBot) checkChannelSoon() { sleep.Wake(b.refused) }

func (b *MainBot) checkChannel(ctx context.Context, api *tg.Client) error {
	channel, err := findChannel(ctx, api, b.connector.apiChannelID())
	if err != nil {
		if errpolicy.KindOf(err) == errpolicy.KindNotInChannel {
			b.lastCheck.Store(&channelCheck{b.client.explain(err), false})
		}
		return err
	}
	b.channel.Set(channel.AsInput())
	rights, _ := channel.GetAdminRights()
	b.lastCheck.Store(&channelCheck{b.client.checkRights(channel, true), channel.Creator || rights.PostMessages})
	b.noteType(channel)
	if err := b.readPeriod(ctx, api, channel); errpolicy.KindOf(err) != errpolicy.KindFlood { // after a flood wait, the period stays as it was last read
		return err
	}
	return nil
}

// checkRights reports whether the bot lacks a right in the storage channel. The main bot needs the
// rights to post, edit and delete messages; a helper bot only has to be an administrator.
func (b *botClient) checkRights(channel *tg.Channel, main bool) Checkup {
	rights, admin := channel.GetAdminRights()
	var lacks []string
	for _, r := range []struct {
		has  bool
		name string
	}{{rights.PostMessages, "post"}, {rights.EditMessages, "edit"}, {rights.DeleteMessages, "delete"}} {
		if main && !r.has {
			lacks = append(lacks, r.name)
		}
	}
	c := b.names()
	switch {
	case channel.Creator:
	case !admin:
		c.Problem = "is not an administrator of the storage channel"
		c.Hint = "make the bot an administrator in the channel's settings"
	case len(lacks) > 0:
		c.Problem = "may not " + strings.Join(lacks, " or ") + " messages in the storage channel"
		c.Hint = "give the bot the missing rights in the channel's list of administrators"
	}
	c.LacksRights = c.Problem != ""
	return c
}

// A Telegram channel can have an auto-delete period. A message that is posted while the channel has
// such a period is deleted when it has reached that age, even if somebody turns the period off in
// the meantime. In their Telegram settings, people can choose a period for all new chats, so a
// storage channel may have one from the start.

// noteAutoDelete is called with Telegram's response after the bot has forwarded files to the
// storage channel. If Telegram will delete the new messages automatically, noteAutoDelete logs a
// warning for each of them and remembers the channel's auto-delete period.
func (b *MainBot) noteAutoDelete(u tg.UpdatesClass) {
	for _, u := range tgconv.UpdateList(u) {
		n, ok := u.(*tg.UpdateNewChannelMessage)
		if !ok {
			continue
		}
		if m, ok := n.Message.(*tg.Message); ok && m.TTLPeriod > 0 {
			period := time.Duration(m.TTLPeriod) * time.Second
			b.notePeriod(period)
			b.connector.Log.Warn("Telegram will delete a stored file, because the storage channel has an auto-delete period", "message", m.ID,
				"deleted_at", time.Unix(int64(m.Date), 0).Add(period).UTC())
		}
	}
}

// readAutoDelete returns after how long Telegram deletes new messages of a channel; 0 means never.
func readAutoDelete(ctx context.Context, api *tg.Client, channel tg.InputChannelClass) (time.Duration, error) {
	full, err := readFullChannel(ctx, api, channel)
	return time.Duration(full.TTLPeriod) * time.Second, err
}
