package bot

import (
	"cmp"

	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/languages"
)

// Buttons returns the first word of each button's callback data with the names of its arguments.
func Buttons() map[string][]string { return buttons }

var (
	ButtonTakes = buttonCanOpen
	ParseData   = parseData
	LoginCode   = loginCode
	LastSeen    = lastSeen

	RestoredTrashNotice = restoredTrashNotice
	PageButtons         = pageButtons
	WithDirection       = withDirection
	TruncateMessage     = truncateMessage
	KeepName            = keepName
)

// RememberedForwards may be called only while the bot is idle.
func (b *Bot) RememberedForwards() int { return len(b.stored) }

// AddLanguages gives the bot further languages, or replaces its own. It must be called before Run.
func (b *Bot) AddLanguages(added map[string]*texts.Language) {
	b.languages.match = func(tags ...string) *texts.Language { return cmp.Or(added[cmp.Or(tags...)], languages.For(tags...)) }
}
