package bot

import (
	"cmp"
	"context"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/languages"
)

// viewer is a user together with the language in which the bot writes to them.
type viewer struct {
	teleplay.User
	*texts.Language
}

// saveViewer stores the sender of a message.
func (b *Bot) saveViewer(ctx context.Context, p teleplay.Person) (v viewer, err error) {
	if v.User, err = b.o.Catalog.SaveUser(ctx, p); err == nil {
		v.Language, err = b.languages.read(ctx, p)
	}
	return v, err
}

// languageTimeout is how long a message about an outage waits for the catalog.
const languageTimeout = 2 * time.Second

// chatLanguages finds the language of a chat: the person's own choice, or else the last one that Telegram has named.
// It remembers both, because the bot also writes while the catalog is unavailable.
type chatLanguages struct {
	stored func(ctx context.Context, chat int64) (chosen, telegram string, err error)
	match  func(tags ...string) *texts.Language

	mu    sync.Mutex
	known recent.Map[int64, languageTags]
}

type languageTags struct{ chosen, telegram string }

func newChatLanguages(stored func(context.Context, int64) (string, string, error)) *chatLanguages {
	return &chatLanguages{stored: stored, match: languages.For}
}

// read returns a person's language. With an error of the catalog, it returns the last known one.
func (c *chatLanguages) read(ctx context.Context, p teleplay.Person) (*texts.Language, error) {
	chosen, telegram, err := c.stored(ctx, p.ID)
	c.mu.Lock()
	defer c.mu.Unlock()
	tags := c.known.Get(p.ID)
	if err == nil {
		tags.chosen = chosen
	}
	tags.telegram = cmp.Or(p.Language, tags.telegram, telegram)
	c.known.Put(p.ID, tags)
	return c.match(tags.chosen, tags.telegram), err
}

// of is read for a message that cannot wait until the catalog is back.
func (c *chatLanguages) of(ctx context.Context, p teleplay.Person) *texts.Language {
	ctx, cancel := context.WithTimeout(ctx, languageTimeout)
	defer cancel()
	l, _ := c.read(ctx, p)
	return l
}

// lastKnown returns the last result of read.
func (c *chatLanguages) lastKnown(chat int64) *texts.Language {
	tags := c.known.Get(chat)
	return c.match(tags.chosen, tags.telegram)
}
