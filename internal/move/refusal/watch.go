// Package refusal notices on the leader that a storage channel refuses all bots. It decides when the channel counts as
// lost, and when the disks at home may have the last copies of its files. A channel that is blocked or has lost most of its
// files counts as refusing.
package refusal

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
)

// askInterval is the time between two questions to Telegram while there is a doubt. Without one, a Watch only surveys.
const askInterval = 15 * time.Second

// surveyInterval is the time between two calls of Options.Survey without a doubt.
const surveyInterval = time.Minute

// Answer is what Telegram has said to a bot about a channel. Nodes send the values to each other, so they must not change.
type Answer int

const (
	Silent   Answer = iota // nothing, as during an outage or a flood wait
	Refused                // the bot is not in the channel, or there is no such channel
	Admitted               // the bot may read, whatever its other rights are
)

// Answers has the answer of each bot that can log in.
type Answers map[int64]Answer

// Together is Admitted if any bot is, and Refused if all are.
func (answers Answers) Together() Answer {
	lowest, highest := Refused, Silent
	for _, a := range answers {
		lowest, highest = min(lowest, a), max(highest, a)
	}
	if highest == Refused {
		return lowest
	}
	return highest
}

// Options configure a Watch. All are required.
type Options struct {
	Storage posts.Storage
	MainBot func() Answer                                    // what the main bot knows about the current channel without asking
	Ask     func(ctx context.Context, channel int64) Answers // asks Telegram with the bots of all nodes
	Unmoved func(context.Context) ([]int64, error)           // the former channels that files still need
	Unsent  func(context.Context) (bool, error)              // whether a missing file waits to be sent from home
	BackUp  func()                                           // asks for a backup, which the nodes get also without a channel
	Now     func() time.Time                                 // Telegram's time
	Tell    func(ctx context.Context, text string) error     // sends a message to the administrators
	// Survey has a cause if most posts of a channel have lost their files. It reuses recent results.
	Survey func(ctx context.Context, channel int64) (attach.Loss, error)
	// Explain asks why a channel refuses the bots.
	Explain func(ctx context.Context, channel int64) (attach.Loss, error)
	DataDir string
	Log     *slog.Logger
}

// Watch watches one current storage channel, and the former ones until all files have left them.
type Watch struct {
	o        Options
	turn     chan struct{} // has a value during a check, and so guards the times and all changes of state
	askedAt  time.Time
	readAt   time.Time // when Options.Unsent was last called
	surveyAt time.Time // when a channel without a doubt is surveyed next

	mu     sync.Mutex
	state  state
	doubts int // calls of Doubt that no check has answered yet
}

type state struct {
	Record
	safe     bool    // whether each channel that files need admits a bot
	unmoved  []int64 // see Options.Unmoved
	refusing []int64 // those of unmoved whose last clear answer was Refused
	unsent   bool    // see Options.Unsent
}

// New returns a Watch that continues the record in the data directory.
func New(o Options) *Watch {
	all := append([]int64{o.Storage.First}, o.Storage.Later...)
	return &Watch{
		o: o, turn: make(chan struct{}, 1), surveyAt: time.Now().Add(surveyInterval),
		state: state{Record: Load(o.DataDir, o.Storage.Current()), unmoved: all[:len(all)-1]},
	}
}

func (w *Watch) read() (s state, doubts int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.state, w.doubts
}

// Record returns the record of the current channel.
func (w *Watch) Record() Record {
	s, _ := w.read()
	return s.Record
}

// IsSafe reports whether the storage channels can replace what a disk gives up. It is false until that is known.
func (w *Watch) IsSafe() bool {
	s, doubts := w.read()
	return s.safe && !s.unsent && doubts == 0
}

// Refusing returns the storage channels that refuse all bots, from the first refusal on: the current one, and the former
// ones that files still need. It does not ask Telegram.
func (w *Watch) Refusing() []int64 {
	s, _ := w.read()
	channels := slices.Clone(s.refusing)
	if !s.Since.IsZero() {
		channels = append(channels, s.Channel)
	}
	return channels
}

// Doubt says that the bots of a node were refused. IsSafe is false until a bot is admitted after this call.
func (w *Watch) Doubt() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.doubts++
}

// IsRefusedNow reports whether the current channel refuses all bots. It asks Telegram if it knows of no refusal.
func (w *Watch) IsRefusedNow(ctx context.Context) bool {
	if w.Record().Since.IsZero() {
		w.check(ctx, true)
	}
	return !w.Record().Since.IsZero()
}

// CatchUp makes Refusing current for a caller that cannot wait for the next check. refused says that a bot has been refused.
// It asks Telegram only then, or while files are in a former channel.
func (w *Watch) CatchUp(ctx context.Context, refused bool) {
	if s, _ := w.read(); (refused && s.Since.IsZero()) || len(s.unmoved) > len(s.refusing) {
		w.Doubt()
		w.check(ctx, true)
	}
}

// Run watches until ctx ends.
func (w *Watch) Run(ctx context.Context) {
	for began := time.Now(); sleep.For(ctx, time.Second) == nil; {
		if main := w.o.MainBot(); main != Silent || time.Since(began) >= askInterval { // the bots need a moment to log in
			w.check(ctx, main != Admitted)
		}
	}
}

func (w *Watch) check(ctx context.Context, suspect bool) {
	select {
	case w.turn <- struct{}{}:
		defer func() { <-w.turn }()
	case <-ctx.Done():
		return
	}
	s, doubts := w.read()
	if doubts == 0 && time.Since(w.askedAt) < askInterval {
		return
	}
	previous := w.askedAt
	current, loss := Admitted, attach.Loss{}
	if suspect || doubts > 0 || !s.Since.IsZero() || (!s.safe && !previous.IsZero()) || w.surveyFindsLoss(ctx) {
		current, loss = w.askCurrent(ctx, s.Loss)
	}
	if len(s.unmoved) > 0 {
		if unmoved, err := w.o.Unmoved(ctx); err == nil {
			s.unmoved = unmoved
		}
	}
	if time.Since(w.readAt) >= askInterval || !s.safe {
		unsent, err := w.o.Unsent(ctx)
		s.unsent, w.readAt = unsent || err != nil, time.Now()
	}
	s.safe = current == Admitted
	w.askFormer(ctx, &s)
	if ctx.Err() != nil {
		return
	}
	s.Record = w.note(ctx, s.Record, current, loss, previous)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.state, w.doubts = s, w.doubts-doubts
}

func (w *Watch) surveyFindsLoss(ctx context.Context) bool {
	if time.Now().Before(w.surveyAt) {
		return false
	}
	w.surveyAt = time.Now().Add(surveyInterval)
	loss, _ := w.o.Survey(ctx, w.o.Storage.Current())
	return loss.Cause != ""
}

// askCurrent returns the answer of the current channel, with the details of a refusal. The known ones stay if Telegram tells none.
func (w *Watch) askCurrent(ctx context.Context, known attach.Loss) (Answer, attach.Loss) {
	answer, details := w.ask(ctx, w.o.Storage.Current()), w.o.Survey
	switch answer {
	case Silent:
		return Silent, known
	case Refused:
		details = w.o.Explain
	}
	loss, err := details(ctx, w.o.Storage.Current())
	if err != nil {
		loss = known
	}
	if loss.Cause != "" {
		return Refused, loss
	}
	return answer, loss
}

// askFormer notes in s what the former channels answer. Silence neither begins nor ends a refusal.
func (w *Watch) askFormer(ctx context.Context, s *state) {
	var refusing []int64
	for _, channel := range s.unmoved {
		answer := w.ask(ctx, channel)
		if answer == Admitted {
			if loss, _ := w.o.Survey(ctx, channel); loss.Cause != "" {
				answer = Refused
			}
		}
		s.safe = s.safe && answer == Admitted
		if answer == Refused || (answer == Silent && slices.Contains(s.refusing, channel)) {
			refusing = append(refusing, channel)
		}
	}
	s.refusing = refusing
}

func (w *Watch) ask(ctx context.Context, channel int64) Answer {
	answers := w.o.Ask(ctx, channel)
	w.askedAt = time.Now()
	return answers.Together()
}

// note saves and returns the record after an answer. previous is the time of the answer before it.
func (w *Watch) note(ctx context.Context, before Record, answer Answer, loss attach.Loss, previous time.Time) Record {
	r := before
	if answer == Refused {
		r.Loss = loss
	}
	switch refused := !r.Since.IsZero(); {
	case answer == Admitted && refused:
		w.o.Log.Info("the storage channel admits a bot again")
		r = Record{}
	case answer == Silent && refused && !r.Lost && !previous.IsZero():
		r.Silent += time.Since(previous)
	case answer == Refused && !refused:
		w.o.Log.Warn("the storage channel refuses all bots, so the disk caches give up nothing", "cause", loss.Cause, "reason", loss.Reason)
		r = Record{Channel: w.o.Storage.Current(), Since: w.o.Now(), Loss: loss}
		w.o.BackUp()
	case answer == Refused && r.IsLostAt(w.o.Now()):
		r.Lost, r.Told = true, r.Told || w.o.Tell(ctx, r.Alarm()) == nil
	}
	if r != before {
		if err := r.save(w.o.DataDir); err != nil {
			w.o.Log.Warn("saving the state of the storage channel failed", "err", err)
		}
	}
	return r
}
