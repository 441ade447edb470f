package telegram

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/anychannel"
	"github.com/teleplay/teleplay/internal/telegram/internal/lazy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// StateStore tells the main bot which updates have been processed. The code that processes the
// updates stores this state; package telegram only reads it. The Mark is stored unencrypted: it
// shows how many updates there were, and gives no access to anything.
type StateStore interface {
	// Mark returns the stored position in the updates. The bot gets all updates after it. ok is
	// false if no position was stored; then the bot gets only new updates.
	Mark(context.Context) (teleplay.Mark, bool, error)
	// Newest returns the id of the newest message in the bot's private chats that has been
	// processed, and the id of the newest message in the storage channel whose file was added to
	// the library. 0 means that there is none.
	Newest(context.Context) (box, storage int32, err error)
}

const (
	// updatesBuffer is how many updates may wait in the channel that MainBot.Updates returns.
	// Further updates wait in gotd's updates manager, or are requested from Telegram again later.
	// An album has at most 10 messages, so several albums fit.
	updatesBuffer = 64
	// pressesBuffer is how many button presses may wait for the bot. Further presses are dropped:
	// Telegram soon forgets a press, so the bot would answer them too late.
	pressesBuffer = 16
)

// MainBot is the bot that people write to. Telegram sends updates only on the bot's first
// connection to its home data centre. All methods may be called from any goroutine. Methods that
// send a request to Telegram, except Check, wait up to a minute for the bot's login. Edit and
// Answer also repeat a failed request if that may help; callers of the other methods have to do
// that themselves.
//
// MainBot does not use gotd's telegram.Client, which ends for good on some errors. After others it
// reconnects with the same auth key, even if that caused the error. It also cannot
// replace its connection while its update handlers block, and the handlers of MainBot block until
// the bot has processed earlier updates.
type MainBot struct {
	connector *connector
	client    *botClient
	state     StateStore
	err       error // error in the options or the bot token; Run returns it
	updates   chan teleplay.Update
	presses   chan teleplay.Press
	feed      *feed
	users     userCache
	channels  seenChannels
	reader    anychannel.Reader

	other   otherProgram
	uploads Uploads

	selfOnce  sync.Once
	selfKnown chan struct{} // this channel is closed after the bot's first login

	mu       sync.Mutex
	loggedIn chan struct{} // this channel is closed while the bot is logged in; a new one replaces it when the login ends

	channel   lazy.Value[*tg.InputChannel]
	refused   chan struct{}                // brings the next check of the storage channel forward; one signal stands for any number
	lastCheck atomic.Pointer[channelCheck] // result of the last check of the storage channel; nil = none yet
	safety    knownSafety
}

// NewMainBot creates the main bot. The bot is connected to Telegram only while Run is running.
func NewMainBot(o Options, mainToken string, state StateStore) *MainBot {
	b := &MainBot{state: state, selfKnown: make(chan struct{}), loggedIn: make(chan struct{}), refused: make(chan struct{}, 1),
		updates: make(chan teleplay.Update, updatesBuffer), presses: make(chan teleplay.Press, pressesBuffer)}
	b.connector, b.err = newConnector(o)
	b.feed, b.uploads.bot = newFeed(b), b
	var err error
	if b.client, err = newBotClient(b.connector, token(mainToken), b.botChanged); err != nil {
		b.err = errors.Join(b.err, err)
		return b
	}
	b.client.onUpdates, b.client.onHomeConnected = b.feed.receive, b.feed.onReconnected
	b.client.uploads, b.uploads.lanes.client = &b.uploads.lanes, b.client
	b.reader = anychannel.Reader{
		Bot:        b.client.bot,
		Call:       b.callOnce,
		AccessHash: b.users.accessHash,
		Yield:      b.client.yieldToDownloads,
		Pause:      b.client.pausePosts,
		Pace:       b.client.readPace,
	}
	return b
}

// Updates returns a channel with the messages that people send to the bot, and their edits, in
// order. After an outage or a restart the bot also gets the messages that it missed; some messages
// may come twice. Some Updates contain no message, but only a new position in the updates (Mark). A
// slow reader delays updates but loses none.
func (b *MainBot) Updates() <-chan teleplay.Update { return b.updates }

// Presses returns a channel with the buttons that people press. A press is lost if 16 earlier ones
// still wait to be read.
func (b *MainBot) Presses() <-chan teleplay.Press { return b.presses }

// Run keeps the bot connected and receives updates until ctx ends. Then it returns nil. It returns
// an error at once if the options are wrong or if it cannot read the StateStore.
func (b *MainBot) Run(ctx context.Context) error {
	if b.err != nil {
		return fmt.Errorf("start main bot: %w", b.err)
	}
	if err := b.loadState(ctx); err != nil && ctx.Err() != nil {
		return nil
	} else if err != nil {
		return fmt.Errorf("start main bot: %w", err)
	}
	var checking sync.WaitGroup
	checking.Go(func() { b.checkState(ctx) })
	if b.connector.Channel != 0 {
		checking.Go(func() { b.watchChannel(ctx) })
	}
	b.client.run(ctx, b.feed.run)
	checking.Wait()
	return nil
}

// loadState reads the StateStore, once for each call of Run. After a later login the bot continues
// where the previous login ended.
func (b *MainBot) loadState(ctx context.Context) error {
	m, ok, err := b.state.Mark(ctx)
	if err != nil {
		return err
	}
	box, _, err := b.state.Newest(ctx)
	if err != nil {
		return err
	}
	b.feed.setStart(m, ok, box)
	return nil
}

// botChanged is called when something about the main bot's login or connections may have changed.
// It wakes callers that wait for the login.
func (b *MainBot) botChanged() {
	if _, ok := b.LastAccount(); ok {
		b.selfOnce.Do(func() { close(b.selfKnown) })
	}
	b.uploads.lanes.wake()
	b.mu.Lock()
	defer b.mu.Unlock()
	ready := b.client.loggedIn()
	select {
	case <-b.loggedIn:
		if !ready {
			b.loggedIn = make(chan struct{})
		}
	default:
		if ready {
			close(b.loggedIn)
		}
	}
}

// waitLogin waits until the main bot is logged in. If a request were sent earlier, Telegram's
// response would look as if the bot had lost its login.
func (b *MainBot) waitLogin(ctx context.Context) error {
	b.mu.Lock()
	loggedIn := b.loggedIn
	b.mu.Unlock()
	select {
	case <-loggedIn:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Ready reports whether the main bot is connected and receives updates.
func (b *MainBot) Ready() bool {
	if b.client == nil {
		return false
	}
	b.client.mu.Lock()
	ready, g := b.client.ready, b.client.groups[b.client.homeDC]
	b.client.mu.Unlock()
	return ready && g != nil && g.lanes[0].connected() && b.feed.started.Load()
}

// LastAccount returns the main bot's account as Telegram described it at the last login. It returns
// false before the first login.
func (b *MainBot) LastAccount() (teleplay.Person, bool) {
	if b.client == nil {
		return teleplay.Person{}, false
	}
	b.client.mu.Lock()
	defer b.client.mu.Unlock()
	if b.client.self == nil {
		return teleplay.Person{}, false
	}
	return tgconv.PersonOf(b.client.self), true
}

// Self returns the main bot's account. It waits for the first login.
func (b *MainBot) Self(ctx context.Context) (teleplay.Person, error) {
	select {
	case <-b.selfKnown:
		p, _ := b.LastAccount()
		return p, nil
	case <-ctx.Done():
		return teleplay.Person{}, fmt.Errorf("wait for the first login of the main bot: %w", context.Cause(ctx))
	}
}
