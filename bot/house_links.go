package bot

import (
	"context"
	"regexp"
	"slices"
	"unicode/utf16"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// houseTalk lets the links to the web app lead to a node in the receiver's house. It changes a message when that is sent,
// because the catalog stores many messages first. Public links stay, because they are for other people.
type houseTalk struct {
	Talk
	links   *regexp.Regexp
	houseOf func(context.Context, int64) House
}

func newHouseTalk(o Options) houseTalk {
	return houseTalk{o.Talk, regexp.MustCompile(regexp.QuoteMeta(o.WebBase) + `(/api/|/|\s|$)`), o.HouseOf}
}

func (t houseTalk) Send(ctx context.Context, chat int64, m teleplay.Outgoing, random int64) (int32, error) {
	return t.Talk.Send(ctx, chat, t.forHouse(ctx, chat, m), random)
}

func (t houseTalk) Edit(ctx context.Context, chat int64, message int32, m teleplay.Outgoing) error {
	return t.Talk.Edit(ctx, chat, message, t.forHouse(ctx, chat, m))
}

func (t houseTalk) forHouse(ctx context.Context, chat int64, m teleplay.Outgoing) teleplay.Outgoing {
	ctx, cancel := context.WithTimeout(ctx, languageTimeout)
	defer cancel()
	base := t.houseOf(ctx, chat).WebBase
	if !buttonCanOpen(base) {
		return m
	}
	replace := func(text string) string {
		return t.links.ReplaceAllStringFunc(text, func(link string) string {
			if next := t.links.FindStringSubmatch(link)[1]; next != "/api/" {
				return base + next
			}
			return link
		})
	}
	text, formatted := utf16.Encode([]rune(m.Text)), 0 // links follow all formatted text, which must keep its place
	for _, e := range m.Entities {
		formatted = min(max(formatted, e.Offset+e.Length), len(text))
	}
	m.Text = string(utf16.Decode(text[:formatted])) + replace(string(utf16.Decode(text[formatted:])))
	m.Buttons = slices.Clone(m.Buttons)
	for i, row := range m.Buttons {
		m.Buttons[i] = slices.Clone(row)
		for j, button := range row {
			if !button.App { // a Mini App needs HTTPS
				m.Buttons[i][j].URL = replace(button.URL)
			}
		}
	}
	return m
}
