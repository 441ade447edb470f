package bot

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/works"
)

// Telegram allows 100 buttons below a message, and 8 in a row.
const episodesPerPage, maxSeasonButtons, seasonsPerRow = 10, 15, 5

// episodeButtons returns a row for each episode on a page, and the rows that lead to other pages.
func (b *Bot) episodeButtons(ctx context.Context, user viewer, w works.Outline, page int) (rows [][]teleplay.Button, err error) {
	pages := episodePages(w.Steps)
	if len(pages) == 0 {
		return nil, nil
	}
	isNext := func(s works.Step) bool { return slices.Contains(s.Files, w.Play.ID) }
	withNext := 1 + slices.IndexFunc(pages, func(p []works.Step) bool { return slices.ContainsFunc(p, isNext) })
	page = min(cmp.Or(page, withNext, 1), len(pages))
	var ids []int32
	for _, s := range pages[page-1] {
		if isNext(s) {
			ids = append(ids, w.Play.ID)
		} else {
			ids = append(ids, s.Files[0])
		}
	}
	files, err := b.o.Catalog.WorkLists.Files(ctx, user.ID, ids)
	for i, s := range pages[page-1] {
		if f := files[ids[i]]; f.Work != nil {
			rows = append(rows, []teleplay.Button{b.episodeButton(user.Language, f.File, s.Watched)})
		}
	}
	list := "episodes:" + id(w.ID)
	return slices.Concat(rows, pageButtons(user.Language, list, page, page < len(pages)), seasonButtons(user.Language, list, pages, page)), err
}

// episodePages begins a new page with each season.
func episodePages(steps []works.Step) (pages [][]works.Step) {
	for _, s := range steps {
		if n := len(pages) - 1; n >= 0 && len(pages[n]) < episodesPerPage && seasonOf(pages[n][0]) == seasonOf(s) {
			pages[n] = append(pages[n], s)
		} else {
			pages = append(pages, []works.Step{s})
		}
	}
	return pages
}

func (b *Bot) episodeButton(l *texts.Language, f teleplay.File, watched bool) teleplay.Button {
	title := l.Isolate(shortName(oneLine(f.Work.Label)))
	text := shortLabel(l, cmp.Or(joinFacts(episodeNumber(l, f.Work), title), shortName(safeText(f.Name))))
	if watched {
		text = "✓ " + text
	}
	if b.buttonLinks {
		return teleplay.Button{Text: text, URL: b.o.WebBase + "/watch/" + id(f.ID)}
	}
	return teleplay.Button{Text: text, Data: "sendfile:" + id(f.ID)}
}

// seasonButtons returns buttons for the seasons around that of a page, or none if there is only one season.
func seasonButtons(l *texts.Language, list string, pages [][]works.Step, page int) [][]teleplay.Button {
	var all []teleplay.Button
	shown := 0
	for i, p := range pages {
		if i == 0 || seasonOf(p[0]) != seasonOf(pages[i-1][0]) {
			all = append(all, teleplay.Button{Text: seasonName(l, p[0]), Data: list + ":" + id(int32(i+1))})
		}
		if i+1 == page {
			shown = len(all) - 1
		}
	}
	if len(all) == 1 {
		return nil
	}
	all[shown].Text = "• " + all[shown].Text
	all = all[max(0, min(shown-maxSeasonButtons/2, len(all)-maxSeasonButtons)):]
	return slices.Collect(slices.Chunk(all[:min(len(all), maxSeasonButtons)], seasonsPerRow))
}

// seasonOf returns 0 for a special.
func seasonOf(s works.Step) int {
	if s.Role == teleplay.RoleSpecial {
		return 0
	}
	return max(s.Season, 1)
}

func seasonName(l *texts.Language, s works.Step) string {
	if seasonOf(s) == 0 {
		return l.T("Specials")
	}
	// Translators: Short for "Season 2". Five such buttons stand in one row.
	return l.T("S{season}", texts.Values{"season": seasonOf(s)})
}

// episodeNumber returns a text such as "S2 E3", or "" for a file without such a number.
func episodeNumber(l *texts.Language, w *teleplay.FileWork) (text string) {
	if w == nil || !w.IsEpisode() || w.Episode == 0 {
		return ""
	}
	episode := fmt.Sprint(w.Episode)
	if w.LastEpisode > w.Episode {
		episode += fmt.Sprint("–", w.LastEpisode)
	}
	switch {
	case w.Role == teleplay.RoleSpecial:
		text = l.T("Special {number}", texts.Values{"number": episode})
	case w.Season == 0:
		// Translators: Short for "Episode 3".
		text = l.T("E{episode}", texts.Values{"episode": episode})
	default:
		text = l.T("S{season} E{episode}", texts.Values{"season": w.Season, "episode": episode})
	}
	if w.Part > 0 {
		text = commaList(l, text, l.T("part {number}", texts.Values{"number": w.Part}))
	}
	return text
}
