package bot

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// While the storage channel is lost, administrators can move the library in the chat.

// previewTimeout leaves the time to offer a channel without its preview.
const previewTimeout = 12 * time.Second

const moveLabel = "Move the library here"

// TellStorageAlarm tells all administrators that the storage channel is lost, and offers a move.
func (b *Bot) TellStorageAlarm(ctx context.Context, text string) error {
	m := say(text)
	m.Buttons = [][]teleplay.Button{{{Text: "Move to a new channel", Data: "newchannels"}}}
	if _, err := b.readJoinRequests(ctx); err != nil {
		return err
	}
	for _, admin := range b.people().Administrators() {
		if err := b.o.Catalog.AddNotice(ctx, admin, m); err != nil {
			return err
		}
	}
	return nil
}

func (b *Bot) mayMove(ctx context.Context, person int64) bool {
	return b.o.Rescue != nil && b.people().IsAdmin(person) && b.o.Rescue.IsStorageLost(ctx)
}

// runMoveButton checks everything again, because buttons stay in the chat for ever.
func (b *Bot) runMoveButton(ctx context.Context, user viewer, word string, n []int32) (teleplay.Outgoing, error) {
	switch {
	case !b.isAdmin(user):
		return teleplay.Outgoing{}, unknownButton
	case !b.mayMove(ctx, user.TelegramID):
		return say("The library has a storage channel that works. The Server page shows its last move, and can begin another one."), nil
	case word == "newchannels":
		return b.showNewChannels(ctx, user)
	case word == "previewmove":
		return b.previewMove(ctx, user.TelegramID, channelOfButton(n)), nil
	}
	if err := b.o.Rescue.StartMove(ctx, user.TelegramID, channelOfButton(n)); err != nil {
		return b.moveObstacle(channelOfButton(n), err), nil
	}
	// This bot is being stopped, so the one for the new channel sends the answer.
	return teleplay.Outgoing{}, b.o.Catalog.AddNotice(context.WithoutCancel(ctx), user.TelegramID, say(fmt.Sprintf(
		"The library is moving, and I'll tell you when that is done. Write the id of the new channel beside your recovery key: %d", channelOfButton(n))))
}

func (b *Bot) showNewChannels(ctx context.Context, user viewer) (teleplay.Outgoing, error) {
	_, candidates, err := b.o.Channels.List(ctx, user.User)
	m := say("The storage channel is lost. Create a private channel, and make all bots of this library its administrators. " +
		"I must be allowed to post, edit and delete. Then I'll show you what a move would do.")
	for _, c := range candidates {
		if !c.Storage && len(m.Buttons) < channelsPerPage {
			m.Buttons = append(m.Buttons, moveButton("Continue with "+shortName(safeText(c.Title)), "previewmove", c.TelegramID))
		}
	}
	m.Buttons = append(m.Buttons, []teleplay.Button{{Text: "Refresh", Data: "newchannels"}})
	return m, err
}

// previewMove returns the only message whose button starts a move.
func (b *Bot) previewMove(ctx context.Context, person, channel int64) teleplay.Outgoing {
	ctx, cancel := context.WithTimeout(ctx, previewTimeout)
	defer cancel()
	p, err := b.o.Rescue.PreviewMove(ctx, person, channel)
	if err != nil {
		return b.moveObstacle(channel, err)
	}
	m := formatted("The storage channel is lost. Move the library to " + asCode(p.Title) + "? It cannot return to the old channel.\n")
	if p.Reposted.Files > 0 {
		m.Text += amountLine("Files that move within Telegram", p.Reposted.Files, p.Reposted.Bytes)
	}
	m.Text += amountLine("Files that will be sent from home", p.FromHome.Files, p.FromHome.Bytes) +
		amountLine("Files that will be missing until you upload them again", p.Lost.Files, p.Lost.Bytes) +
		"\n\nSwitch all nodes on first. To attach this channel as a folder instead, send /channels."
	m.Buttons = [][]teleplay.Button{moveButton(moveLabel, "movelibrary", channel)}
	return m
}

func amountLine(label string, files int, size int64) string {
	return fmt.Sprintf("\n%s: %d (%s)", label, files, teleplay.FormatSize(size))
}

func (b *Bot) moveObstacle(channel int64, err error) teleplay.Outgoing {
	why := "Try again in a moment."
	if e, ok := errors.AsType[*teleplay.Error](err); ok && e.Detail != "" {
		why = e.Detail
	} else {
		b.o.Log.Warn("checking a new storage channel failed", "channel", channel, "err", err)
	}
	m := say("The storage channel is lost, and the library cannot move to your new channel yet. " + why)
	m.Buttons = [][]teleplay.Button{moveButton(moveLabel, "previewmove", channel)}
	return m
}

func moveButton(text, word string, channel int64) []teleplay.Button {
	return []teleplay.Button{{Text: text, Data: channelData(word, channel)}}
}
