package bot

import (
	"regexp"
	"strings"

	"github.com/teleplay/teleplay/internal/health/alerts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// problemTextsLength limits the total length of the problems' texts in one message. The rest is for names and the link.
const problemTextsLength = 3000

// tappable matches the words of which Telegram may make a link, a mention or a command.
var tappable = regexp.MustCompile(`\S*[./@#]\S*[\pL\pN]`)

// ProblemsMessage tells an administrator which problems have begun and ended.
func (b *Bot) ProblemsMessage(news alerts.News) teleplay.Outgoing {
	var paragraphs []string
	add := func(heading string, nodes []string, text string) {
		heading, separator := asBold(heading), " on "
		for _, name := range nodes {
			heading, separator = heading+separator+asCode(name), ", "
		}
		text = truncateText(safeText(text), problemTextsLength/(len(news.Begun)+len(news.Ended)))
		paragraphs = append(paragraphs, heading+"\n"+tappable.ReplaceAllStringFunc(text, asCode))
	}
	for _, p := range news.Begun {
		add("Problem", p.Nodes, p.Text)
	}
	for _, p := range news.Ended {
		what, _, _ := strings.Cut(p.Text, ". ") // the other sentences are advice
		add("Solved", p.Nodes, "This is over: “"+strings.TrimSuffix(what, ".")+".”")
	}
	return b.withLink(nil, formatted(strings.Join(paragraphs, "\n\n")), "Open the Server page", "/settings/server")
}
