// Package follow attaches channels, scans their posts and follows their changes. It runs on the leader, only reads from
// Telegram, and reads no bytes of a file.
//
//  1. Attach checks that the person administers the channel, and stores it.
//  2. A scan stores the channel's pts, and reads all message ids up to it (scan.go).
//  3. A change that Telegram pushes is stored without a request if it follows that pts (pushes.go).
//  4. A look checks the access, and asks for the changes after the pts (look.go). Gaps and other events cause looks, also during a scan.
//  5. While Telegram gives no changes, a catch-up reads the ids after the newest post (catch_up.go).
//
// Each post is read together with those around it (batch.go), and the result is stored with its position in one commit.
// One goroutine does steps 2 to 5 for all channels (schedule.go), so an older answer never overwrites a newer one.
package follow

import (
	"cmp"
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// Catalog stores the channels; the catalog's part Channels implements it.
type Catalog interface {
	Attach(ctx context.Context, user int32, r attach.Request, title string) (attach.Channel, error)
	List(ctx context.Context, user int32) ([]attach.Channel, error)
	Channel(ctx context.Context, user, id int32) (attach.Channel, error)
	Rescan(ctx context.Context, user, id int32) error
	SetContent(ctx context.Context, user, id int32, content attach.Content) error
	Detach(ctx context.Context, user, id int32) (channel int64, err error)
	RemoveDetached(ctx context.Context, channel int64) error

	Followed(ctx context.Context) ([]attach.Followed, error)
	SetAccess(ctx context.Context, c attach.Followed) error
	Posts(ctx context.Context, channel int64, spans []attach.Span) ([]teleplay.Update, error)
	PostSpan(ctx context.Context, channel int64) (attach.Span, error)
	Apply(ctx context.Context, user, id int32, b attach.Batch) error
	RemoveSome(ctx context.Context, channel int64) (more bool, err error)

	candidateStore
	waitStore
	lossStore
}

// Options configures New. Catalog, Changed and Telegram are required.
type Options struct {
	Catalog  Catalog
	Changed  func() <-chan struct{} // its result is closed at the catalog's next commit
	Telegram attach.Telegram
	Storage  int64 // id of the storage channel
	// StorageChannels also has the earlier ones, in which the bot's own posts remain.
	StorageChannels posts.Storage

	// Offer asks a person who has added the bot to a channel whether to attach it.
	Offer func(ctx context.Context, person teleplay.Person, c attach.Candidate) error
	// Summary writes the one message that follows the first scan. It runs inside a transaction of the catalog.
	Summary func(*texts.Language, attach.Channel) teleplay.Outgoing
	// Alarm writes the one message about a lost channel, in the same way.
	Alarm   func(*texts.Language, attach.Channel) teleplay.Outgoing
	Surveys Surveys
	// BotsWithoutAccess asks Telegram which bots are not in a channel. Downloads follow its answers at once.
	BotsWithoutAccess func(ctx context.Context, channel int64) []int64
	Log               *slog.Logger
}

// Service has the attached channels of a library. Its methods are safe for concurrent use.
type Service struct {
	o        Options
	telegram *waitingTelegram
	wake     chan struct{}     // tells the schedule that something is due
	joins    chan attach.Event // the bot was added to a channel, or removed
	checking chan struct{}     // is full while a call of List asks Telegram

	mu     sync.Mutex
	news   map[int64]*news // has each attached channel
	notes  map[int32]notes // by Channel.ID
	checks map[membership]check
	bots   recent.Map[int64, botAccess] // by channel
	losses map[int32]attach.Loss        // by Channel.ID
	alarms int
}

// maxJoins is how many events about the bot's own role can wait. People can still attach a channel whose event was dropped.
const maxJoins = 1000

// New returns a service that collects Telegram's events from now on, so call it before the bot connects.
func New(o Options) *Service {
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	s := &Service{
		o:        o,
		telegram: &waitingTelegram{Telegram: o.Telegram, waits: o.Catalog},
		wake:     make(chan struct{}, 1),
		joins:    make(chan attach.Event, maxJoins),
		checking: make(chan struct{}, 1),
		news:     map[int64]*news{},
		notes:    map[int32]notes{},
		checks:   map[membership]check{},
		losses:   map[int32]attach.Loss{},
	}
	o.Telegram.Listen(s.onEvent)
	return s
}

// Telegram returns Options.Telegram for others who read attached channels. It obeys a flood wait also after a restart.
func (s *Service) Telegram() attach.Telegram { return s.telegram }

// Run scans and follows the channels until ctx ends.
func (s *Service) Run(ctx context.Context) {
	var wg sync.WaitGroup
	wg.Go(func() { s.collectCandidates(ctx) })
	(&schedule{Service: s, plans: map[int32]*plan{}}).run(ctx)
	wg.Wait()
}

func (s *Service) onEvent(e attach.Event) {
	isJoin := e.AddedBy.ID != 0 || e.Removed
	s.expireChecks(e.Channel, isJoin)
	if isJoin {
		select {
		case s.joins <- e:
		default:
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if n := s.news[e.Channel]; n != nil && n.add(e) {
		s.wakeSchedule()
	}
}

func (s *Service) wakeSchedule() { sleep.Wake(s.wake) }

var (
	errNotAdmin = teleplay.Fail(teleplay.ErrDenied, "not_channel_admin",
		"Only an administrator of this channel can attach it.")
	errNotAChannel = teleplay.Fail(teleplay.ErrInvalid, "not_a_channel",
		"This is not a channel. Groups and private chats cannot be attached; forward their files to a channel, or to the bot.")
	errProtected = teleplay.Fail(teleplay.ErrInvalid, "channel_protected",
		"This channel forbids saving its content, so TelePlay may not play it. Its owner can turn off \"Restrict Saving Content\" in its settings.")
)

// channelIDsBelow is above the id of each channel, as the Bot API writes them.
const channelIDsBelow = -1_000_000_000_000

// Inspect returns the title of a channel, and an error if the person cannot have it attached. For a person who does
// not administer it, neither result says anything about the channel.
func Inspect(ctx context.Context, tg attach.Telegram, channel, person int64) (title string, err error) {
	if channel >= channelIDsBelow {
		return "", errNotAChannel
	}
	if isAdmin, err := tg.IsAdmin(ctx, channel, person); err != nil || !isAdmin {
		return "", cmp.Or[error](err, errNotAdmin)
	}
	return titleOf(tg.Describe(ctx, channel))
}

// titleOf turns the results of attach.Telegram.Describe into those of Inspect.
func titleOf(d attach.Description, err error) (string, error) {
	switch {
	case err != nil:
		return "", err
	case d.IsGroup:
		return "", errNotAChannel
	case d.Protected:
		err = errProtected
	}
	return cleanTitle(d.Title), err
}

func cleanTitle(title string) string { return cmp.Or(ingest.CleanName(title), "Channel") }

// Attach makes a channel that the user administers a folder of the user, and begins its scan.
func (s *Service) Attach(ctx context.Context, user teleplay.User, r attach.Request) (attach.Channel, error) {
	title, err := Inspect(ctx, s.telegram, r.TelegramID, user.TelegramID)
	if err != nil {
		return attach.Channel{}, err
	}
	c, err := s.o.Catalog.Attach(ctx, user.ID, r, title)
	if err != nil {
		return attach.Channel{}, err
	}
	s.o.Log.Info("channel attached", "user", user.ID, "channel", c.TelegramID)
	s.askBots(ctx, c.TelegramID)
	s.wakeSchedule()
	return s.withAnswers(c), nil
}

// List returns the channels that the user has attached, and those that the user can attach.
func (s *Service) List(ctx context.Context, user teleplay.User) ([]attach.Channel, []attach.Candidate, error) {
	candidates, err := s.candidates(ctx, user.TelegramID)
	if err != nil {
		return nil, nil, err
	}
	channels, err := s.o.Catalog.List(ctx, user.ID)
	for i, c := range channels {
		channels[i] = s.withAnswers(c)
	}
	return channels, candidates, err
}

// Channel returns a channel that the user has attached.
func (s *Service) Channel(ctx context.Context, user teleplay.User, id int32) (attach.Channel, error) {
	c, err := s.o.Catalog.Channel(ctx, user.ID, id)
	if err != nil {
		return attach.Channel{}, err
	}
	return s.withAnswers(c), nil
}

// Scan asks to check the access to a user's channel, and to read all its posts again.
func (s *Service) Scan(ctx context.Context, user teleplay.User, id int32) error {
	defer s.wakeSchedule()
	return s.o.Catalog.Rescan(ctx, user.ID, id)
}

// SetContent stores what a user's channel is for; "" = its posts decide.
func (s *Service) SetContent(ctx context.Context, user teleplay.User, id int32, content attach.Content) error {
	return s.o.Catalog.SetContent(ctx, user.ID, id, content)
}

// detachWait is how long Detach waits for a channel's files to leave. Run removes the rest.
const detachWait = 10 * time.Second

// Detach takes the files of a user's channel out of the library. It needs no answer from Telegram.
func (s *Service) Detach(ctx context.Context, user teleplay.User, id int32) error {
	channel, err := s.o.Catalog.Detach(ctx, user.ID, id)
	if err != nil {
		return err
	}
	defer s.wakeSchedule()
	ctx, cancel := context.WithTimeout(ctx, detachWait)
	defer cancel()
	err = s.o.Catalog.RemoveDetached(ctx, channel)
	s.o.Log.Info("channel detached", "user", user.ID, "channel", channel, "files_left", err != nil)
	return nil
}
