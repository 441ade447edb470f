// Package bot answers people in their private chats with the bot: it handles commands, stores the
// files that people send, asks them to confirm logins, and asks administrators whether a stranger
// may join.
//
// The bot finishes messages one after the other, in the order in which Telegram delivers them. So
// the stored position in Telegram's updates (teleplay.Mark) never passes an unfinished message.
// Pressed buttons have no such position, so the bot handles them in parallel with messages.
//
// When the bot has handled a message, one commit stores this fact and the reply. Only then the bot
// sends the reply, so a crash cannot lose it. If the bot sends the reply again after a crash,
// Telegram ignores the repetition, because both have the same random id. Some messages from the bot
// are not stored first, for example notices about delays.
package bot

import (
	"cmp"
	"context"
	"crypto/rand"
	"log/slog"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Bot handles the private chats with the bot. Make one with New.
type Bot struct {
	o Options

	joined      joinedPeople
	adminSearch adminSearch
	buttonLinks bool // whether the bot's messages may have buttons that open the web app; Telegram refuses them for some addresses, such as localhost

	sharing sync.Mutex // held while the shares of a folder are read and replaced, because presses are handled in parallel

	duplicates chan duplicateToKeep
	groups     cardGroups
	chatLimits chatLimits
	languages  *chatLanguages
	sender     *sender
	summaries  *summaries
	// partsSent counts the sent messages of each unfinished reply that has several. Only sendReplies uses this map.
	partsSent map[messageKey]int
	// earlyAnswers has the answers to commands that the bot has sent early, because an older message blocked the
	// queue; only handleUpdates uses this map.
	earlyAnswers map[messageKey]teleplay.Outgoing
	// stored has the copies in the storage channel of files that the bot is about to add to the
	// library. The key is the random id with which the bot forwarded the file. Only handleUpdates
	// uses this map.
	stored map[int64]teleplay.Stored
	recent recentMessages // only handleUpdates uses it
	// postponedDue gets a value when a postponed file may be due, and retrying is the one that the bot
	// is trying now. Only handleUpdates uses both.
	postponedDue <-chan time.Time
	retrying     *teleplay.PostponedFile

	strangerAnswers    limiter // counts the answers to each stranger
	allStrangerAnswers limiter // counts the answers to all strangers together, under the key 0
	wrongCodes         limiter
	digitNames         limiter // see isCodeNotName
	channelOffers      limiter
	// otherProgramNotices limits how often a person is told that another program uses the same bot.
	otherProgramNotices limiter
}

// New makes a bot. The bot sends and reads nothing before Run is called.
func New(o Options) *Bot {
	o = withDefaults(o)
	o.Talk = newHouseTalk(o)
	b := &Bot{
		o:            o,
		buttonLinks:  buttonCanOpen(o.WebBase),
		duplicates:   make(chan duplicateToKeep, maxParallelPresses),
		recent:       recentMessages{},
		partsSent:    map[messageKey]int{},
		earlyAnswers: map[messageKey]teleplay.Outgoing{},
		stored:       map[int64]teleplay.Stored{},
	}
	b.languages = newChatLanguages(o.Catalog.ChatLanguage)
	b.sender = &sender{talk: o.Talk, languages: b.languages, now: o.Now, log: o.Log}
	b.summaries = &summaries{Bot: b, shown: map[int64]shownProgress{}}
	b.strangerAnswers = limiter{limit: 1, length: strangerAnswerInterval, now: o.Now}
	b.allStrangerAnswers = limiter{limit: maxStrangerAnswers, length: strangerAnswerInterval, now: o.Now}
	b.otherProgramNotices = limiter{limit: 1, length: otherProgramInterval, now: o.Now}
	b.digitNames = limiter{limit: maxWrongCodes, length: wrongCodeWindow, now: o.Now}
	b.wrongCodes = limiter{limit: maxWrongCodes, length: wrongCodeWindow, now: o.Now}
	b.channelOffers = limiter{limit: maxChannelOffers, length: time.Hour, now: o.Now}
	return b
}

func withDefaults(p Options) Options {
	if p.Now == nil {
		p.Now = time.Now
	}
	if p.Rand == nil {
		p.Rand = func(b []byte) { rand.Read(b) }
	}
	p.Log = cmp.Or(p.Log, slog.New(slog.DiscardHandler))
	p.WebBase = strings.TrimSuffix(p.WebBase, "/")
	return p
}

// Run serves all chats with the bot until ctx ends. It returns nil when all its goroutines have
// ended.
func (b *Bot) Run(ctx context.Context) error {
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { return b.handleUpdates(ctx) })
	g.Go(func() error { return b.handlePresses(ctx) })
	g.Go(func() error { return b.processOutbox(ctx, "send replies", b.sendReplies) })
	g.Go(func() error { return b.processOutbox(ctx, "ask about logins", b.askAboutTypedCodes) })
	g.Go(func() error { return b.processOutbox(ctx, "delete from the channel", b.deleteFromChannel) })
	g.Go(func() error { return b.processOutbox(ctx, "send summaries", b.summaries.send) })
	g.Go(func() error { return b.watchJoinRequests(ctx) })
	g.Go(func() error { return b.findAdministrator(ctx) })
	g.Go(func() error { return b.setCommands(ctx) })
	return g.Wait()
}
