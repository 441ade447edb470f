package bot

import (
	"context"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// maxAnnouncedSeries is how many series one announcement names, and maxAnnouncedTitle how long a title may be there.
const maxAnnouncedSeries, maxAnnouncedTitle = 8, 100

// announcement returns the message about new episodes. It has no text if nothing is left to tell.
func (b *Bot) announcement(ctx context.Context, l *texts.Language, o teleplay.Owed) (m teleplay.Outgoing, err error) {
	user, err := b.o.Catalog.UserByTelegram(ctx, o.Chat)
	if err != nil {
		return m, err
	}
	all, err := b.o.Catalog.News.Describe(ctx, user.ID, o.NewEpisodes)
	if err != nil || len(all) == 0 {
		return m, err
	}
	named := all[:min(len(all), maxAnnouncedSeries)]
	var lines []string
	for _, n := range named {
		title := l.Isolate(asBold(truncateText(oneLine(n.Title), maxAnnouncedTitle)))
		lines = append(lines, joinFacts(title, l.Plural(n.Episodes, "{count} new episode", "{count} new episodes")))
	}
	if rest := len(all) - len(named); rest > 0 {
		lines = append(lines, l.Plural(rest, "and {count} more", "and {count} more"))
	}
	m = formatted(strings.Join(lines, "\n"))
	for _, n := range named {
		label := joinFacts(l.Isolate(shortName(oneLine(n.Title))), episodeNumber(l, n.First.Work))
		if len(all) == 1 {
			label, m.PosterOf = playLabel(l, n.First), n.First.Work.ID
		}
		m = b.withLink(l, m, "▶ "+label, "/watch/"+id(n.First.ID))
	}
	m.Buttons = append(m.Buttons, []teleplay.Button{{Text: l.T("Turn off these messages"), Data: "news_stop"}})
	return m, nil
}

func (b *Bot) showNewsSetting(ctx context.Context, user viewer) (teleplay.Outgoing, error) {
	wanted, err := b.o.Catalog.News.Wanted(ctx, user.ID)
	return newsSetting(user.Language, wanted), err
}

func newsSetting(l *texts.Language, wanted bool) teleplay.Outgoing {
	if wanted {
		return teleplay.Outgoing{
			Text:    l.T("I tell you about new episodes of the series that you have begun or added to a list."),
			Buttons: [][]teleplay.Button{{{Text: l.T("Turn off these messages"), Data: "news_off"}}},
		}
	}
	return teleplay.Outgoing{
		Text:    l.T("Messages about new episodes are off. You can change that with /news."),
		Buttons: [][]teleplay.Button{{{Text: l.T("Turn on these messages"), Data: "news_on"}}},
	}
}

// runNewsButton turns announcements on or off. An announcement keeps its Play buttons, so its answer is a new message.
func (b *Bot) runNewsButton(ctx context.Context, user viewer, word string) (teleplay.Outgoing, error) {
	wanted := word == "news_on"
	m := newsSetting(user.Language, wanted)
	if err := b.o.Catalog.News.SetWanted(ctx, user.ID, wanted); err != nil || word != "news_stop" {
		return m, err
	}
	return teleplay.Outgoing{}, b.o.Catalog.AddNotice(ctx, user.TelegramID, m)
}
