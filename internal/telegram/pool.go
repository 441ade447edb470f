package telegram

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/hedge"
)

// Pool downloads chunks of files from Telegram through its helper bots. One scheduler distributes
// the requests over all connections (lanes) of all helper bots. Pool is a node.Source, and any
// number of goroutines may use it.
//
// The main bot can be one of the helper bots. It then has other lanes in the MainBot, so that
// downloads do not delay its messages.
//
// Code that needs several locks takes them in this order: Pool.mu, botClient.mu, lane.mu.
type Pool struct {
	connector *connector
	helpers   []*botClient
	err       error // error in the options or the bot tokens; Run returns it

	mu         sync.Mutex
	changed    chan struct{} // botChanged closes and replaces this channel, to wake callers that wait for a helper bot
	missing    recent.Map[locatedPost, bool]
	ended      bool
	background sync.WaitGroup // goroutines that read storage messages or copy logins; call Go only while mu is held and ended is false

	jobs            []*job         // the running calls of Fetch, in the order of placeOf and playersFirst
	requests        []*partRequest // requests for parts of chunks without a response so far, in the order in which they were sent
	resolving       map[resolveKey]time.Time
	expired         recent.Map[locatedPost, expiry]
	prefetchQueue   []int32 // numbers of the posts whose file references prefetchLoop will fetch
	prefetchSignal  chan struct{}
	busyAt, awakeAt time.Time // when this machine was last found to have been busy, and asleep
	hedger          hedge.Policy
	referenceLife   time.Duration // age at which file references are renewed, as learned at the time referenceLifeAt
	referenceLifeAt time.Time     // when referenceLife was last learned from an expired file reference; zero = never
	rotation        int
	timer           *time.Timer // runs the scheduler at the time wakeAt
	wakeAt          time.Time   // when the scheduler has to run next; zero = it need not run by itself
	stats           Stats
	downlink
	// The scheduler overwrites these slices each time it runs.
	states         []stateSnapshot
	candidates     []candidate
	deadCandidates []candidate // lanes whose connection may be dead; they are used only if there are no other candidates
}

// resolveKey names a helper bot and a post that this bot is reading.
type resolveKey struct {
	helper *botClient
	post   locatedPost
}

// Stats contains the counters of a Pool since it was created, and some current values.
type Stats struct {
	Parts     int64 // number of requests for file parts that were sent to Telegram, including second ones
	Hedges    int64 // number of second requests that were sent for a part, because the first response was late
	HedgesWon int64 // number of second requests for a part to which Telegram responded with the part
	TimedOut  int64 // number of requests for file parts without a response within their time limit
	Lanes     int   // number of connections from the helper bots to Telegram that are open now
	// Skew is how far the local clock was behind Telegram's time at the last measurement.
	// Differences below 2 s count as 0. Before the first measurement Skew is 0.
	Skew   time.Duration
	Errors map[BotError]int64
}

// BotError identifies a counter of errors: Bot is the id of the bot that met the errors, and Kind
// is their kind, for example "flood".
type BotError struct {
	Bot  int64
	Kind string
}

func (p *Pool) Stats() Stats {
	p.mu.Lock()
	defer p.mu.Unlock()
	s := p.stats
	s.Errors = map[BotError]int64{}
	if p.connector != nil {
		s.Skew = p.connector.clock.Skew()
	}
	for _, h := range p.helpers {
		s.Lanes += h.connectedLanes()
		h.mu.Lock()
		for r, n := range h.errorCounts {
			s.Errors[BotError{h.bot, string(r)}] += n
		}
		h.mu.Unlock()
	}
	return s
}

// NewPool creates a pool that downloads with the bots that have these tokens. The pool works only
// while Run is running.
func NewPool(o Options, tokens []string) *Pool {
	p := &Pool{
		changed:        make(chan struct{}),
		resolving:      map[resolveKey]time.Time{},
		prefetchSignal: make(chan struct{}, 1),
		downlink:       downlink{routes: map[int]*route{}},
	}
	p.timer = time.AfterFunc(time.Hour, p.tick)
	p.timer.Stop()
	if p.connector, p.err = newConnector(o); p.err == nil {
		p.referenceLife = p.connector.MaxReferenceAge
	}
	for _, t := range tokens {
		h, err := newBotClient(p.connector, token(t), p.botChanged)
		if err != nil {
			p.err = errors.Join(p.err, err)
			continue
		}
		if p.connector != nil {
			h.keepLanes = p.connector.Lanes
		}
		p.helpers = append(p.helpers, h)
	}
	p.states = make([]stateSnapshot, len(p.helpers))
	return p
}

// Run logs the helper bots in and keeps them connected until ctx ends. Then it returns nil, or the
// cause with which ctx was cancelled. If the options or the bot tokens are wrong, it returns an
// error at once.
func (p *Pool) Run(ctx context.Context) error {
	if p.err != nil {
		return fmt.Errorf("start the downloads: %w", p.err)
	}
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	var all sync.WaitGroup
	for _, h := range p.helpers {
		all.Go(func() {
			h.run(ctx, waitForEnd)
		})
	}
	all.Go(func() { p.prefetchLoop(ctx) })
	all.Wait()
	p.mu.Lock()
	p.ended = true
	p.timer.Stop()
	for len(p.jobs) > 0 {
		p.finishJob(p.jobs[0], p.fetchError(p.jobs[0].id, errpolicy.ErrClosed))
	}
	p.mu.Unlock()
	p.background.Wait()
	if cause := context.Cause(ctx); !errors.Is(cause, ctx.Err()) {
		return cause
	}
	return nil
}

// botClient.run calls waitForEnd while a helper bot is logged in. waitForEnd only waits for the end
// of the login, because the Pool's scheduler sends the bot's requests.
func waitForEnd(ctx context.Context) error {
	<-ctx.Done()
	return ctx.Err()
}

// Ready reports whether at least one helper bot is logged in.
func (p *Pool) Ready() bool {
	return slices.ContainsFunc(p.helpers, (*botClient).loggedIn)
}

func (p *Pool) tick() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.schedule(time.Now())
}

// botChanged is called when the state or the known files of a helper bot have changed, and when a
// lane has connected. It wakes callers that wait for a helper bot, and runs the scheduler.
func (p *Pool) botChanged() {
	p.mu.Lock()
	defer p.mu.Unlock()
	close(p.changed)
	p.changed = make(chan struct{})
	p.schedule(time.Now())
}

func (p *Pool) nextChange() <-chan struct{} {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.changed
}

// runInBackground runs f in a goroutine. Run waits for these goroutines before it returns. When Run
// is already ending, f does not run. The caller must hold p.mu.
func (p *Pool) runInBackground(f func()) {
	if !p.ended {
		p.background.Go(f)
	}
}
