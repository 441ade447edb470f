package guide

import (
	"context"
	"crypto/rand"
	"slices"
	"sync"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/recovery"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxSenders is how many people who wrote to the bot the set-up offers as the administrator.
const maxSenders = 20

// listeningBot is the main bot during the set-up. It answers nobody. It learns who writes to it and which
// channels it is in.
type listeningBot struct {
	*telegram.MainBot
	token      config.BotToken
	seenBefore []telegram.SeenChannel // the channels that earlier connections have seen
	username   string
	password   string        // the parameter of /start in the link that only the operator sees
	start      teleplay.Mark // the position in Telegram's updates from which it listens
	cancel     context.CancelFunc
	running    sync.WaitGroup
	counter    *fileCounter // of the present connection's channel; nil = its files are not offered

	mu       sync.Mutex
	senders  []teleplay.Person
	usedLink bool // whether the only entry of senders has sent the password
}

// listenAsBot returns when the bot receives updates. The caller must call stop.
func listenAsBot(ctx context.Context, o telegram.Options, token config.BotToken, username string) (*listeningBot, error) {
	b := &listeningBot{token: token, username: username, password: teleplay.SetupStart + rand.Text()}
	life := b.connect(o, recovery.NoState{})
	ctx, giveUp := context.WithTimeout(ctx, settings.LoginTimeout)
	defer giveUp()
	select {
	case first := <-b.Updates():
		b.start = first.Mark
	case <-ctx.Done():
		b.stop()
		return nil, setup.Refusal("The bot gets no answer from Telegram. Try again.")
	}
	b.listen(life)
	return b, nil
}

// useChannel connects the bot again, so that it can read the channel of o. It misses no message.
func (b *listeningBot) useChannel(o telegram.Options) {
	b.stop()
	b.seenBefore = b.SeenChannels()
	b.listen(b.connect(o, startAt{mark: b.start}))
}

// connect starts a connection, and returns a context that stop ends.
func (b *listeningBot) connect(o telegram.Options, state telegram.StateStore) (life context.Context) {
	life, b.cancel = context.WithCancel(context.Background())
	b.MainBot = telegram.NewMainBot(o, string(b.token), state)
	b.running.Go(func() { _ = b.Run(life) }) // Run fails only for wrong options, and telegram.Check has accepted them
	return life
}

func (b *listeningBot) listen(life context.Context) {
	b.running.Go(func() {
		for {
			select {
			case u := <-b.Updates():
				b.addSender(u)
			case <-life.Done():
				return
			}
		}
	})
}

// SeenChannels returns the channels that have had a post or new rights for the bot during the set-up.
func (b *listeningBot) SeenChannels() []telegram.SeenChannel {
	list := slices.Clone(b.seenBefore)
	for _, c := range b.MainBot.SeenChannels() {
		if !slices.ContainsFunc(list, func(known telegram.SeenChannel) bool { return known.ID == c.ID }) {
			list = append(list, c)
		}
	}
	return list
}

// addSender notes the sender of a message. A stranger can have the operator's name, so the sender of the password
// replaces all others.
func (b *listeningBot) addSender(u teleplay.Update) {
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case u.Text == "/start "+b.password:
		b.senders, b.usedLink = []teleplay.Person{u.From}, true
	case u.From.ID != 0 && !b.usedLink && !slices.ContainsFunc(b.senders, func(s teleplay.Person) bool { return s.ID == u.From.ID }):
		b.senders = append(b.senders[max(0, len(b.senders)+1-maxSenders):], u.From)
	}
}

// people returns the senders of the messages to the bot.
func (b *listeningBot) people() []teleplay.Person {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Clone(b.senders)
}

// stop disconnects the bot. b may be nil.
func (b *listeningBot) stop() {
	if b != nil {
		b.counter.stop()
		b.counter = nil
		b.cancel()
		b.running.Wait()
	}
}

// startAt makes a main bot get the updates after a position.
type startAt struct {
	recovery.NoState
	mark teleplay.Mark
}

func (s startAt) Mark(context.Context) (teleplay.Mark, bool, error) { return s.mark, true, nil }
