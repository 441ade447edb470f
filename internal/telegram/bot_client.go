package telegram

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/flow"
	"github.com/teleplay/teleplay/internal/telegram/internal/lazy"
)

// botClient logs one bot in and keeps its connections (lanes) to Telegram. A Pool has a botClient
// for each helper bot, and a MainBot has one for the main bot.
type botClient struct {
	connector *connector
	token     token
	bot       int64
	onChange  func() // called when the bot's login or one of its pauses changes, and when a lane has connected

	// onUpdates receives the updates that Telegram sends to the bot. onHomeConnected is called for
	// each new connection or session of the bot's first lane to its home data centre. Both may be
	// nil, and must not change after the call of run.
	onUpdates       func(*bin.Buffer) error
	onHomeConnected func()
	uploads         *uploadLanes // nil, except in the botClient of a MainBot
	keepLanes       int          // how many lanes the bot normally keeps open to each data centre that it uses

	newLanes chan *lane

	mu             sync.Mutex
	endLogin       context.CancelCauseFunc // makes runLogin disconnect the bot and return; nil = runLogin is not running
	groups         map[int]*laneGroup      // for each data centre, the bot's lanes to it; nil = runLogin is not running
	homeDC         int
	ready          bool
	self           *tg.User
	pausedUntil    map[string]time.Time // for methodGetFile, when the bot may call it again; methodWaits has the other methods
	reportedUntil  time.Time            // the bot downloads nothing until this time, because another node has reported a pause
	noChannelUntil time.Time            // until this time the bot reads only posts that are elsewhere, because it had no access to the storage channel
	offlineUntil   time.Time            // the bot is offline and waits until this time before it tries to log in again
	disabled       bool                 // whether the bot cannot log in until its settings change
	lastError      error                // the error that last ended runLogin; nil = runLogin has not ended yet
	errorCounts    map[errpolicy.Kind]int64

	// Pool.mu guards these.
	budget flow.Budget
	share  float64 // of the pool's recent requests

	channel   lazy.Value[*tg.InputChannel]
	documents documentCache
}

const (
	methodGetFile     = "upload.getFile"
	methodGetMessages = "channels.getMessages"
	methodGetChannels = "channels.getChannels"
)

func newBotClient(c *connector, t token, onChange func()) (*botClient, error) {
	bot, err := t.bot()
	if err != nil {
		return nil, err
	}
	b := &botClient{
		connector:   c,
		token:       t,
		bot:         bot,
		onChange:    onChange,
		keepLanes:   1,
		newLanes:    make(chan *lane, 256),
		pausedUntil: map[string]time.Time{},
		documents:   documentCache{entries: recent.Map[locatedPost, *documentEntry]{Max: maxDocuments}},
	}
	if c != nil && c.Keys != nil { // Run reports wrong options
		b.resumeWaits()
	}
	return b, nil
}

// laneError is an error that took the bot offline. It also holds the data centre and the auth key
// of the connection on which the error occurred.
type laneError struct {
	dc  int
	key [256]byte
	err error
}

func (e *laneError) Error() string { return fmt.Sprintf("error of data centre %d: %v", e.dc, e.err) }
func (e *laneError) Unwrap() error { return e.err }

func (b *botClient) loggedIn() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.ready
}

func (b *botClient) setReady(ready bool) {
	b.mu.Lock()
	b.ready = ready
	b.mu.Unlock()
	b.onChange()
}

func (b *botClient) closeLanes() {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, g := range b.groups {
		for _, l := range g.lanes {
			l.close()
		}
	}
	b.groups, b.endLogin = nil, nil
	for len(b.newLanes) > 0 {
		(<-b.newLanes).close()
	}
}

// laneFailed is called when a lane has ended with an error that a new connection cannot resolve. If
// the lane led to the bot's home data centre, the bot goes offline. Otherwise the bot stays online,
// and another lane can replace this one after a wait. If the auth key in that other data centre is
// dead or not logged in, laneFailed also deletes it, and the next lane there makes a new one.
func (b *botClient) laneFailed(ctx context.Context, l *lane, err error) {
	b.mu.Lock()
	home, end := l.dc == b.homeDC, b.endLogin
	b.mu.Unlock()
	if home {
		if end != nil {
			end(&laneError{l.dc, l.lastKey(), err})
		}
		return
	}
	l.close()
	b.connector.logOutage("bot cannot use a data centre for now", b.bot, err, "dc", l.dc)
	if action := errpolicy.Decide(err).Action; action == errpolicy.ActionNewKey || action == errpolicy.ActionLogin {
		if storeErr := b.deleteDeadKey(l.dc, l.lastKey(), err); storeErr != nil {
			b.connector.logOutage("dead auth key could not be deleted", b.bot, storeErr, "dc", l.dc)
		}
	}
	sleep.For(ctx, max(jitter(b.connector.LoginBackoff), b.connector.Keys.newKeyWait(b.bot, l.dc)))
	b.removeLane(l)
	b.onChange()
}

// removeLane removes a lane that has ended. If it was the bot's first lane to its data centre, the
// bot's other lanes there are closed too, and the next request to that data centre opens a new
// lane.
func (b *botClient) removeLane(l *lane) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if g := b.groups[l.dc]; g != nil && g.lanes[0] == l {
		for _, l := range g.lanes {
			l.close()
		}
		delete(b.groups, l.dc)
	} else if g != nil {
		g.remove(l)
	}
}

// lane returns the bot's first lane to data centre dc, and opens the lane if there is none. A dc of
// 0 means the bot's home data centre. While runLogin is not running, lane returns a closed lane.
func (b *botClient) lane(dc int) *lane {
	b.mu.Lock()
	defer b.mu.Unlock()
	dc = cmp.Or(dc, b.homeDC)
	if g, ok := b.groups[dc]; ok {
		return g.lanes[0]
	}
	if b.groups == nil {
		l := newLane(b.connector, b.bot, dc)
		l.close()
		return l
	}
	g := &laneGroup{keep: b.keepLanes}
	b.groups[dc] = g
	return b.startLane(g, dc)
}

// startLane opens one more lane to data centre dc. The caller must hold b.mu.
func (b *botClient) startLane(g *laneGroup, dc int) *lane {
	l := newLane(b.connector, b.bot, dc)
	first := len(g.lanes) == 0
	if first && dc == b.homeDC {
		l.onUpdates = b.onUpdates
		if b.uploads != nil {
			l.pace = b.uploads.pacer(nil)
		}
	}
	l.onConnected = func() {
		if first {
			b.openKeptLanes(dc)
		}
		if first && dc == b.homeDC && b.onHomeConnected != nil {
			b.onHomeConnected()
		}
		b.onChange()
	}
	l.onRefused = func() { b.laneRefused(l, time.Now()) }
	l.mayReconnect = func() bool { return b.mayReconnect(l) }
	l.preferMedia = !first || dc != b.homeDC
	if dc != b.homeDC {
		l.prepare = loginTransfer{b, dc}.prepare
	}
	g.lanes = append(g.lanes[:len(g.lanes):len(g.lanes)], l)
	b.newLanes <- l
	return l
}

// Invoke sends a request to the bot's home data centre.
func (b *botClient) Invoke(ctx context.Context, request bin.Encoder, response bin.Decoder) error {
	return b.lane(0).Invoke(ctx, request, response)
}

func (b *botClient) api() *tg.Client { return tg.NewClient(b) }

// applyError lets the bot react to the error of a request on lane l. Depending on the error, it
// pauses the API method or the whole bot, closes connections, or only counts the error.
func (b *botClient) applyError(method string, l *lane, err error) {
	if errors.As(err, new(errpolicy.PausedError)) || errors.Is(err, errUnchecked) || errors.Is(err, errpolicy.ErrChannelClosed) {
		return
	}
	do := errpolicy.Decide(err)
	b.countError(do.Kind)
	switch do.Action {
	case errpolicy.ActionPauseMethod:
		// Halve the connections only at the first flood error, not at further ones during the same pause.
		if method == methodGetFile && b.pauseLeft(methodGetFile) <= 0 {
			b.halveLanes(time.Now())
		}
		b.pauseMethod(method, do.Wait)
	case errpolicy.ActionPauseBot:
		b.pauseForChannel(err)
	case errpolicy.ActionLogin, errpolicy.ActionNewKey, errpolicy.ActionDisableBot:
		l.disconnect(err)
	case errpolicy.ActionMigrate:
		if errpolicy.IsBotMoved(err) { // the next login finds the new home
			l.disconnect(err)
		}
	}
}

func (b *botClient) countError(kind errpolicy.Kind) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.errorCounts == nil {
		b.errorCounts = map[errpolicy.Kind]int64{}
	}
	b.errorCounts[kind]++
}
