package bot

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// Telegram allows 100 buttons below a message, and 8 in a row.
const episodesPerPage, maxSeasonButtons, seasonsPerRow = 10, 15, 5

// episodeButtons returns a row for each episode on a page, and the rows that lead to other pages.
func (b *Bot) episodeButtons(ctx context.Context, user teleplay.User, w works.Outline, page int) (rows [][]teleplay.Button, err error) {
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
	files, err := b.o.Works.Files(ctx, user.ID, ids)
	for i, s := range pages[page-1] {
		if f := files[ids[i]]; f.Work != nil {
			rows = append(rows, []teleplay.Button{b.episodeButton(f.File, s.Watched)})
		}
	}
	list := "episodes:" + id(w.ID)
	return slices.Concat(rows, pageButtons(list, page, page < len(pages)), seasonButtons(list, pages, page)), err
}

// episodePages begins a new page with each season.
func episodePages(steps []works.Step) (pages [][]works.Step) {
	for _, s := range steps {
		if n := len(pages) - 1; n >= 0 && len(pages[n]) < episodesPerPage && seasonName(pages[n][0]) == seasonName(s) {
			pages[n] = append(pages[n], s)
		} else {
			pages = append(pages, []works.Step{s})
		}
	}
	return pages
}

func (b *Bot) episodeButton(f teleplay.File, watched bool) teleplay.Button {
	text := shortName(cmp.Or(joinFacts(episodeNumber(f.Work), f.Work.Label), safeText(f.Name)))
	if watched {
		text = "✓ " + text
	}
	if b.buttonLinks {
		return teleplay.Button{Text: text, URL: b.o.WebBase + "/watch/" + id(f.ID)}
	}
	return teleplay.Button{Text: text, Data: "sendfile:" + id(f.ID)}
}

// seasonButtons returns buttons for the seasons around that of a page, or none if there is only one season.
func seasonButtons(list string, pages [][]works.Step, page int) [][]teleplay.Button {
	var all []teleplay.Button
	shown := 0
	for i, p := range pages {
		if i == 0 || seasonName(p[0]) != seasonName(pages[i-1][0]) {
			all = append(all, teleplay.Button{Text: seasonName(p[0]), Data: list + ":" + id(int32(i+1))})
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

func seasonName(s works.Step) string {
	if s.Role == teleplay.RoleSpecial {
		return "Specials"
	}
	return fmt.Sprint("S", max(s.Season, 1))
}

// episodeNumber returns a text such as "S2 E3", or "" for a file without such a number.
func episodeNumber(w *teleplay.FileWork) (text string) {
	switch {
	case w == nil || !w.IsEpisode() || w.Episode == 0:
		return ""
	case w.Role == teleplay.RoleSpecial:
		text = fmt.Sprint("Special ", w.Episode)
	case w.Season == 0:
		text = fmt.Sprint("E", w.Episode)
	default:
		text = fmt.Sprintf("S%d E%d", w.Season, w.Episode)
	}
	if w.LastEpisode > w.Episode {
		text += fmt.Sprint("–", w.LastEpisode)
	}
	if w.Part > 0 {
		text += fmt.Sprint(", part ", w.Part)
	}
	return text
}
