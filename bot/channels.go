package bot

import (
	"context"
	"errors"
	"fmt"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// A person gets at most maxChannelOffers in an hour. /channels also lists the other channels.
const maxChannelOffers = 10

// channelsPerPage is so low that a page with the longest titles fits into one message.
const channelsPerPage = 10

// channelHint returns a sentence for the end of a text about adding files.
func channelHint(l *texts.Language) string {
	return " " + l.T("If your films are in a Telegram channel already, add me to it as an administrator.")
}

// OfferChannel asks a person who has added the bot to a channel whether to attach it.
func (b *Bot) OfferChannel(ctx context.Context, person teleplay.Person, c attach.Candidate) error {
	if _, err := b.readJoinRequests(ctx); err != nil || !b.isAllowed(person) || !b.channelOffers.add(person.ID) {
		return err
	}
	if b.mayMove(ctx, person.ID) {
		return b.o.Catalog.AddNotice(ctx, person.ID, b.previewMove(ctx, person.ID, c.TelegramID))
	}
	l := b.languages.of(ctx, person)
	m := formatted(l.T("You have added me to the channel {title}. Attach it to your library? It becomes a folder with all its files, and follows new posts. "+
		"Nothing is copied, and I never write or delete there.", texts.Values{"title": asCode(c.Title)}))
	m.Buttons = [][]teleplay.Button{{attachButton(l, l.T("Attach"), c.TelegramID)}}
	return b.o.Catalog.AddNotice(ctx, person.ID, m)
}

// The arguments of a button have 32 bits, so the id of a channel takes two: its last nine digits, and those before.
const nineDigits = 1_000_000_000

func attachButton(l *texts.Language, text string, channel int64) teleplay.Button {
	return teleplay.Button{Text: shortLabel(l, text), Data: channelData("attach", channel)}
}

func channelData(word string, channel int64) string {
	return word + fmt.Sprintf(":%d:%d", -channel/nineDigits, -channel%nineDigits)
}

func channelOfButton(n []int32) int64 { return -(int64(n[0])*nineDigits + int64(n[1])) }

func (b *Bot) attachChannel(ctx context.Context, user viewer, channel int64) (teleplay.Outgoing, error) {
	c, err := b.o.Channels.Attach(ctx, user.User, attach.Request{TelegramID: channel})
	// The reason stays in the chat while the person changes the channel. A second tap must not replace the confirmation.
	if e := (*teleplay.Error)(nil); errors.As(err, &e) && e.Detail != "" && e.Code != "already_attached" && !errors.Is(err, teleplay.ErrUnavailable) {
		m := say(user.T("Not attached.") + " " + errorText(user.Language, err))
		m.Buttons = [][]teleplay.Button{{attachButton(user.Language, user.T("Try again"), channel)}}
		return m, nil
	}
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m := formatted(user.T("Attached: {title}", texts.Values{"title": asCode(c.Title)}))
	m.Text += "\n" + user.T("I'm reading its posts, and I'll tell you when I'm done. You can play each file as soon as it appears.")
	m.Buttons = [][]teleplay.Button{{{Text: user.T("Open the folder"), Data: "folder:" + id(c.Folder)}, {Text: user.T("Progress"), Data: "page:channels:1"}}}
	return m, nil
}

// ChannelSummary is the one message after the first scan of a channel.
func (b *Bot) ChannelSummary(l *texts.Language, c attach.Channel) teleplay.Outgoing {
	m := formatted(l.Plural(c.Files,
		"I have read the channel {title} and added {count} file. New posts appear in its folder by themselves.",
		"I have read the channel {title} and added {count} files. New posts appear in its folder by themselves.",
		texts.Values{"title": asCode(c.Title)}))
	if c.OutOfReach > 0 {
		m.Text += "\n\n" +
			l.T("Bots can read only about the newest million posts of a channel. To add older files, forward them to another channel and attach it.")
	}
	m.Buttons = [][]teleplay.Button{{{Text: l.T("Open the folder"), Data: "folder:" + id(c.Folder)}}}
	return b.withLink(l, m, l.T("Open the library"), "")
}

// showChannels lists the channels that the user can attach, and then the attached ones.
func (b *Bot) showChannels(ctx context.Context, user viewer, page int) (teleplay.Outgoing, error) {
	channels, candidates, err := b.o.Channels.List(ctx, user.User)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m := say(user.T("You have attached no channel."))
	if len(channels) > 0 {
		m = say(user.Plural(len(channels), "You have attached {count} channel.", "You have attached {count} channels."))
		m.Text += " " + user.T("You can detach one in the web app, under Settings.")
	}
	m.Text += " " + user.T("To attach a channel, add me to it as an administrator.")
	all := len(candidates) + len(channels)
	from := min(page-1, all) * channelsPerPage
	for i := from; i < min(from+channelsPerPage, all); i++ {
		if i < len(candidates) {
			m.Buttons = append(m.Buttons, []teleplay.Button{candidateButton(user.Language, candidates[i])})
			continue
		}
		c := channels[i-len(candidates)]
		name := shortName(safeText(c.Title))
		m = appendFormatted(m, "\n\n"+user.Isolate(asCode(name))+"\n"+channelState(user.Language, c))
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: "📁 " + name, Data: "folder:" + id(c.Folder)}})
	}
	m.Buttons = append(m.Buttons, pageButtons(user.Language, "page:channels", page, from+channelsPerPage < all)...)
	m.Buttons = append(m.Buttons, []teleplay.Button{{Text: user.T("Refresh"), Data: "page:channels:" + id(int32(page))}})
	return m, nil
}

func candidateButton(l *texts.Language, c attach.Candidate) teleplay.Button {
	if c.Storage {
		return attachButton(l, l.T("Attach your own posts in the storage channel"), c.TelegramID)
	}
	return attachButton(l, l.T("Attach {title}", texts.Values{"title": shortName(safeText(c.Title))}), c.TelegramID)
}

func channelState(l *texts.Language, c attach.Channel) string {
	switch c.State {
	case attach.Scanning:
		return l.Plural(c.Files, "Reading its posts: {percent} %, {count} file so far.", "Reading its posts: {percent} %, {count} files so far.",
			texts.Values{"percent": min(100*int64(c.Scanned)/int64(max(c.ScanEnd, 1)), 99)})
	case attach.NoAccess:
		if c.Loss.Cause == attach.Blocked {
			return l.T("Telegram has blocked this channel.")
		}
		return l.Plural(c.Files,
			"I'm no longer in this channel. Add me again to play its {count} file.",
			"I'm no longer in this channel. Add me again to play its {count} files.")
	case attach.Protected:
		return l.Plural(c.Files,
			"This channel now forbids saving its content. Turn off \"Restrict Saving Content\" to play its {count} file.",
			"This channel now forbids saving its content. Turn off \"Restrict Saving Content\" to play its {count} files.")
	}
	text := l.Plural(c.Files, "{count} file.", "{count} files.")
	if n := len(c.BotsWithoutAccess); n > 0 {
		text += " " + l.Plural(n,
			"The channel lacks {count} helper bot, so downloads may be slower.",
			"The channel lacks {count} helper bots, so downloads may be slower.")
	}
	return text
}
