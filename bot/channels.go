package bot

import (
	"context"
	"errors"
	"fmt"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/attach"
)

// A person gets at most maxChannelOffers in an hour. /channels also lists the other channels.
const maxChannelOffers = 10

// channelsPerPage is so low that a page with the longest titles fits into one message.
const channelsPerPage = 10

// channelHint returns a sentence for the end of a text about adding files.
func (b *Bot) channelHint() string {
	if b.lacks.channels {
		return ""
	}
	return " If your films are in a Telegram channel already, add me to it as an administrator."
}

// offerChannel asks a person who has added the bot to a channel whether to attach it.
func (b *Bot) offerChannel(ctx context.Context, person teleplay.Person, c attach.Candidate) error {
	if _, err := b.readJoinRequests(ctx); err != nil || !b.isAllowed(person) || !b.channelOffers.add(person.ID) {
		return err
	}
	m := appendCode(say("You have added me to the channel "), safeText(c.Title))
	m.Text += ". Attach it to your library? It becomes a folder with all its files, and follows new posts. " +
		"Nothing is copied, and I never write or delete there."
	m.Buttons = [][]teleplay.Button{{attachButton("Attach", c.TelegramID)}}
	return b.o.AddNotice(ctx, person.ID, m)
}

// The arguments of a button have 32 bits, so the id of a channel takes two: its last nine digits, and those before.
const nineDigits = 1_000_000_000

func attachButton(text string, channel int64) teleplay.Button {
	return teleplay.Button{Text: shortName(text), Data: fmt.Sprintf("attach:%d:%d", -channel/nineDigits, -channel%nineDigits)}
}

func channelOfButton(n []int32) int64 { return -(int64(n[0])*nineDigits + int64(n[1])) }

func (b *Bot) attachChannel(ctx context.Context, user teleplay.User, channel int64) (teleplay.Outgoing, error) {
	if b.lacks.channels {
		return teleplay.Outgoing{}, unknownButton
	}
	c, err := b.o.Channels.Attach(ctx, user, attach.Request{TelegramID: channel})
	// The reason stays in the chat while the person changes the channel. A second tap must not replace the confirmation.
	if e := (*teleplay.Error)(nil); errors.As(err, &e) && e.Detail != "" && e.Code != "already_attached" && !errors.Is(err, teleplay.ErrUnavailable) {
		m := say("Not attached. " + e.Detail)
		m.Buttons = [][]teleplay.Button{{attachButton("Try again", channel)}}
		return m, nil
	}
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m := appendCode(say("Attached: "), safeText(c.Title))
	m.Text += "\nI'm reading its posts, and I'll tell you when I'm done. You can play each file as soon as it appears."
	m.Buttons = [][]teleplay.Button{{{Text: "Open the folder", Data: "folder:" + id(c.Folder)}, {Text: "Progress", Data: "page:channels:1"}}}
	return m, nil
}

// channelSummary is the one message after the first scan of a channel.
func (b *Bot) channelSummary(c attach.Channel) teleplay.Outgoing {
	m := appendCode(say("I have read the channel "), safeText(c.Title))
	m.Text += " and added " + countOf(c.Files, "file") + ". New posts appear in its folder by themselves."
	m.Buttons = [][]teleplay.Button{{{Text: "Open the folder", Data: "folder:" + id(c.Folder)}}}
	return b.withLink(m, "Open the library", "")
}

// showChannels lists the channels that the user can attach, and then the attached ones.
func (b *Bot) showChannels(ctx context.Context, user teleplay.User, page int) (teleplay.Outgoing, error) {
	if b.lacks.channels {
		return say("This server cannot attach channels."), nil
	}
	channels, candidates, err := b.o.Channels.List(ctx, user)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m := say("You have attached no channel.")
	if len(channels) > 0 {
		m = say("You have attached " + countOf(len(channels), "channel") + ". You can detach one in the web app, under Settings.")
	}
	m.Text += " To attach a channel, add me to it as an administrator."
	all := len(candidates) + len(channels)
	from := min(page-1, all) * channelsPerPage
	for i := from; i < min(from+channelsPerPage, all); i++ {
		if i < len(candidates) {
			m.Buttons = append(m.Buttons, []teleplay.Button{candidateButton(candidates[i])})
			continue
		}
		c := channels[i-len(candidates)]
		name := shortName(safeText(c.Title))
		m.Text += "\n\n"
		m = appendCode(m, name)
		m.Text += "\n" + channelState(c)
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: "📁 " + name, Data: "folder:" + id(c.Folder)}})
	}
	m.Buttons = append(m.Buttons, pageButtons("page:channels", page, from+channelsPerPage < all)...)
	m.Buttons = append(m.Buttons, []teleplay.Button{{Text: "Refresh", Data: "page:channels:" + id(int32(page))}})
	return m, nil
}

func candidateButton(c attach.Candidate) teleplay.Button {
	if c.Storage {
		return attachButton("Attach your own posts in the storage channel", c.TelegramID)
	}
	return attachButton("Attach "+safeText(c.Title), c.TelegramID)
}

func channelState(c attach.Channel) string {
	files := countOf(c.Files, "file")
	switch {
	case c.State == attach.Scanning:
		return fmt.Sprintf("Reading its posts: %d %%, %s so far.", min(100*int64(c.Scanned)/int64(max(c.ScanEnd, 1)), 99), files)
	case c.State == attach.NoAccess:
		return "I'm no longer in this channel. Add me again to play its " + files + "."
	case c.State == attach.Protected:
		return "This channel now forbids saving its content. Turn off \"Restrict Saving Content\" to play its " + files + "."
	case len(c.BotsWithoutAccess) > 0:
		return files + ". The channel lacks " + countOf(len(c.BotsWithoutAccess), "helper bot") + ", so downloads may be slower."
	}
	return files + "."
}
