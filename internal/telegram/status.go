package telegram

import (
	"time"

	"github.com/teleplay/teleplay/internal/telegram/internal/membership"
)

type botCondition int

const (
	botReady botCondition = iota
	botConnecting
	botPaused    // the bot is paused or offline until a known time
	botDisabled  // the bot cannot log in until its settings change
	botLockedOut // the bot may not download from the channel of a post; only stateFor returns it
)

var stateNames = [...]string{"ready", "connecting", "resting", "out", "locked out"}

func (s botCondition) String() string { return stateNames[s] }

// BotState says whether a bot can be used, as far as this node knows without asking Telegram.
type BotState struct {
	Bot            int64
	Username       string // the bot's username; empty until the bot has logged in once
	State          string // ready, connecting, resting (paused or offline until the time Until) or out (disabled until the settings change)
	Until          time.Time
	ReportedByPeer bool // whether the bot is paused because another node that uses it has reported a pause
	// Local is true if the bot rests because this node cannot use it: the bot is offline or has no access
	// to the storage channel. Other nodes may be able to use it.
	Local bool
	// OnlyStorageLost is true if the bot rests only for the storage channel, and downloads from other channels.
	OnlyStorageLost bool
	Lanes           int // number of the bot's open connections to Telegram
}

func (b *MainBot) Status() BotState { return b.client.status() }

func (p *Pool) Status() (list []BotState) {
	for _, h := range p.helpers {
		list = append(list, h.status())
	}
	return list
}

func (b *botClient) status() BotState {
	state, until := b.state()
	elsewhere, _ := b.stateWith(false)
	names := b.names()
	b.mu.Lock()
	reported := state == botPaused && until.Equal(b.reportedUntil)
	local := state == botPaused && !until.Equal(b.pausedUntil[methodGetFile])
	b.mu.Unlock()
	return BotState{
		Bot:             names.Bot,
		Username:        names.Username,
		State:           state.String(),
		Until:           until,
		ReportedByPeer:  reported,
		Local:           local,
		OnlyStorageLost: state == botPaused && elsewhere == botReady,
		Lanes:           b.connectedLanes(),
	}
}

// stateSnapshot is a bot's state at one moment. until is when a pause ends; zero = the bot is not
// paused.
type stateSnapshot struct {
	state botCondition
	until time.Time
}

// state returns the bot's state for our posts in the storage channel.
func (b *botClient) state() (state botCondition, until time.Time) { return b.stateWith(true) }

// stateFor returns the bot's state for the download of a post.
func (b *botClient) stateFor(post locatedPost) (state botCondition, until time.Time) {
	if b.accessTo(post) == membership.Closed {
		return botLockedOut, time.Time{}
	}
	return b.stateWith(b.connector.elsewhere(post).IsZero())
}

func (b *botClient) stateWith(needsStorage bool) (state botCondition, until time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := b.connector.Now()
	if needsStorage && b.noChannelUntil.After(now) {
		until = b.noChannelUntil
	}
	for _, t := range []time.Time{b.offlineUntil, b.pausedUntil[methodGetFile]} {
		if t.After(now) && t.After(until) {
			until = t
		}
	}
	switch {
	case b.disabled:
		return botDisabled, time.Time{}
	case !until.IsZero():
		return botPaused, until
	case !b.ready:
		return botConnecting, time.Time{}
	}
	return botReady, time.Time{}
}
