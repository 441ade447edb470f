package backup

import (
	"context"
	"crypto/rand"
	"errors"
	"io"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Catalog has the methods of the catalog that a Scheduler uses.
type Catalog interface {
	Copier
	SetBackupPosts(ctx context.Context, p teleplay.BackupPosts) error
	CheckLead(ctx context.Context) error
	HasFiles(ctx context.Context) (bool, error)
	ChangesSince(ctx context.Context, since time.Time, limit int) (int, error)
	Notify(ctx context.Context, chats []int64, text string) error
	// UnsavedChanges counts the changes that a restore must not undo, such as an ended share. It returns 0 if the newest
	// copy has all of them, and otherwise a number for ChangesSaved.
	UnsavedChanges(ctx context.Context) (last int64, err error)
	ChangesSaved(ctx context.Context, last int64) error
	Storage(ctx context.Context) (posts.Storage, error)
	ReplaceKey(ctx context.Context, old, next [16]byte, oldName string) error
	RetireKeys(ctx context.Context, n int, chats []int64, notice string) error
	SetOtherList(ctx context.Context, post int32, chats []int64, notice string) error
	NewestFilePost(ctx context.Context) (int32, error)
	Lineage(ctx context.Context) (teleplay.Lineage, error)
	AddRuns(ctx context.Context, runs ...string) error
	HoldDeletions(ctx context.Context) error
	IsBehindCopy(ctx context.Context, path string) (bool, error)
}

// Options configures a Scheduler. All fields but Secrets are required.
type Options struct {
	Channel  LeaderChannel
	Catalog  Catalog
	Settings map[string]string // the settings that each copy contains
	Secrets  []string          // the names of those Settings that are secret
	DataDir  string
	Node     string // the name of this node
	// Admins returns the Telegram ids of the people who are told about a second leader or library, and about a new key.
	Admins func(context.Context) ([]int64, error)
	// Now waits until it knows Telegram's time, and returns it. All machines agree about this time, and a
	// wrong clock cannot make an old copy look like the newest.
	Now func(context.Context) (time.Time, error)
	Log *slog.Logger
}

// Status tells the state of the backups, and whether the library has a second leader.
type Status struct {
	Busy   bool   // a copy is being made, or was asked for
	Failed bool   // the last copy has failed
	Cause  string // why it has failed, and what helps, in sentences for the operator
	// OldKeyCause says in the same way why the copies of a former key are still in the channel; "" = nothing has failed.
	OldKeyCause string
	// OtherLibrary is when the newest backup of an earlier library in this channel was made; zero = there is none.
	OtherLibrary time.Time
	NewestPost   int32 // the highest known id of a post with a file
	// OtherLeader is true while another leader uses the same library. The leader that has started later is Yielding:
	// it must store no files.
	OtherLeader, Yielding bool
	// Alone is true when another leader would have been noticed by now, or cannot be noticed, because the library has no list.
	Alone bool
	// Doubt tells the operator why this leader has held its deletions in the last day; "" = it has not.
	Doubt string
}

// Scheduler makes the copies of a leader's catalog, and watches the pinned post for another leader.
type Scheduler struct {
	o        Options
	asked    chan struct{}
	refused  chan struct{} // see NoteRefusal
	woken    chan struct{} // see checkSoon
	examined sync.Map      // the times, in milliseconds, of the copies at home that watchHome need not open
	movingTo atomic.Int64  // see AnnounceMove

	stopsIfBehind bool
	mustCompare   atomic.Bool // see IsComparing

	checked     chan struct{} // see Checked
	noteChecked func()

	mu       sync.Mutex
	status   Status
	listRead time.Time // by the machine's clock; see KnowsList

	// Only Run uses these fields.
	state        teleplay.BackupState
	lineage      teleplay.Lineage
	copies       []Copy // the copies in the channel at the last check, newest first
	formerCopies []Copy // those that a former key opens
	abandoned    int32  // a post that could not be edited, so that a new one has taken its place
	retryAt      time.Time
	wait         time.Time // the end of a wait that Telegram has demanded during a copy
	homeAt       time.Time // before it, copyAtHome makes no copy by itself
	listFailed   bool      // the last check of the list has failed
	search       copySearch
	own          run // its id never changes, so all goroutines may read it
	doubtedAt    time.Time
	signedAt     time.Time // when this leader has first written its run into the list; zero = not yet
	otherSeen    time.Time // when the list last had another leader's run
	notified     bool      // the administrators know about the other leader
	pinRefused   bool
	toldOlderKey bool
	outdated     error // see checkGeneration, checkMoved and ErrBehind
	readings     int   // how often the channel has answered readPosts
	newLists     unreadPosts
	newCopies    unreadPosts
}

func NewScheduler(o Options) *Scheduler {
	s := &Scheduler{o: o, asked: make(chan struct{}, 1), refused: make(chan struct{}, 1), checked: make(chan struct{}), own: run{id: rand.Text()[:12]}}
	s.woken = make(chan struct{}, 1)
	s.noteChecked = sync.OnceFunc(func() { close(s.checked) })
	return s
}

func (s *Scheduler) Status() Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.status
}

func (s *Scheduler) update(change func(*Status)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	change(&s.status)
}

// CopyNow asks for a copy, and returns at once.
func (s *Scheduler) CopyNow() {
	s.update(func(status *Status) {
		status.Busy = true
		sleep.Wake(s.asked)
	})
}

// checkInterval is the time between two readings of the pinned post.
const checkInterval = time.Minute

// Run makes copies until ctx ends. It fails if the library has a later generation, or has moved to a channel of which the
// catalog does not know; see also StopIfBehind.
func (s *Scheduler) Run(ctx context.Context) error {
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { return s.runSteps(ctx) })
	if s.stopsIfBehind {
		g.Go(func() error { return s.watchHome(ctx) })
	}
	return g.Wait()
}

func (s *Scheduler) runSteps(ctx context.Context) error {
	tick := time.NewTicker(checkInterval)
	defer tick.Stop()
	s.homeAt = time.Now().Add(startPause + checkInterval) // a copy that is due comes first
	asked := len(s.asked) > 0
	if asked {
		<-s.asked
	}
	for refused := false; ctx.Err() == nil; {
		s.step(ctx, asked, refused)
		if s.outdated != nil {
			return s.outdated
		}
		asked, refused = false, false
		select {
		case <-tick.C:
		case <-s.woken:
		case <-s.refused:
			refused, s.homeAt = true, time.Time{}
		case <-s.asked:
			asked = true
		case <-ctx.Done():
		}
	}
	return nil
}

// step checks the channel, makes a copy if one is due or was asked for, and continues a change of the key.
func (s *Scheduler) step(ctx context.Context, asked, refused bool) {
	defer s.update(func(status *Status) { status.Busy = len(s.asked) > 0 })
	now, asked, err := s.waitForTime(ctx, asked)
	if err != nil {
		return
	}
	if s.own.since.IsZero() {
		s.own.since = now
	}
	due := asked
	lineage, err := s.o.Catalog.Lineage(ctx)
	if err == nil {
		s.lineage = lineage
		s.state, err = s.o.Catalog.BackupState(ctx)
	}
	if err == nil {
		defer s.continueKeyChange(ctx, now, asked)
		s.warn(ctx, "checking the storage channel failed, retrying in a minute", errors.Join(s.readNewestPost(ctx), s.watchOtherLibrary(ctx)))
		if !s.needsList(ctx) {
			s.update(func(status *Status) { status.Alone, s.listRead = true, time.Now() })
		} else {
			s.checkList(ctx)
		}
		if s.outdated != nil {
			return
		}
		s.noteChecked()
		if due = due || (s.state.ChangingKey && s.state.Made.IsZero() && !now.Before(s.retryAt)); !due {
			due, err = s.isDue(ctx, now)
		}
	}
	if !due || s.Status().Yielding || now.Before(s.wait) {
		s.warn(ctx, "checking whether a backup is due failed, retrying in a minute", err)
		s.copyAtHome(ctx, now, asked, refused || (!s.Status().Failed && s.listFailed) || now.Before(s.wait))
		return
	}
	s.update(func(status *Status) { status.Busy = true })
	if err == nil {
		err = s.saveChanges(ctx, func() error { return s.makeCopy(ctx, now) })
	}
	if errors.Is(err, errKeyChanged) { // ChangeKey has asked for the next copy
		return
	}
	if err != nil {
		s.retryAt, s.wait = now.Add(retryPause), s.endOfWait(ctx, err)
	}
	s.warn(ctx, "the backup of the library failed, retrying in 15 minutes or later", err)
	s.update(func(status *Status) { status.Failed, status.Cause = err != nil, causeOf(err) })
}

func (s *Scheduler) warn(ctx context.Context, message string, err error) {
	if err != nil && ctx.Err() == nil {
		s.o.Log.Warn(message, "err", err)
	}
}

func (s *Scheduler) isDue(ctx context.Context, now time.Time) (bool, error) {
	switch {
	case now.Sub(s.own.since) < startPause, now.Before(s.retryAt), now.Before(s.newCopies.retryAt), s.IsComparing(), s.isBehind():
		return false, nil
	case s.Status().Failed:
		return true, nil
	case s.state.Made.Before(lastNight(now.Local())):
		return s.o.Catalog.HasFiles(ctx) // a library without files may be a mistake on a new machine, before a restore
	case now.Sub(s.state.Made) < urgentPause:
		return false, nil
	}
	if unsaved, err := s.o.Catalog.UnsavedChanges(ctx); err != nil || unsaved != 0 || now.Sub(s.state.Made) < changePause {
		return unsaved != 0, err
	}
	changes, err := s.o.Catalog.ChangesSince(ctx, s.state.Made, bigChange)
	return changes >= bigChange, err
}

// makeCopy stores a new copy in the channel. Each step leaves the newest complete copy as it is.
func (s *Scheduler) makeCopy(ctx context.Context, now time.Time) error {
	s.homeAt = time.Now().Add(retryPause)
	if _, err := s.readPosts(ctx); err != nil {
		s.copyAtHome(ctx, now, true, true)
		return err
	}
	next, state := nextCopy(s.copies, now.Local()), s.state
	next.Generation = s.lineage.Generation
	var id int32
	done := make(chan error, 1)
	go func() {
		done <- s.withFile(ctx, state, next.Made, func(file *io.SectionReader) (err error) {
			id, err = s.writeCopy(ctx, next, KeyOf(state), file)
			return err
		})
	}()
	tick := time.NewTicker(checkInterval)
	defer tick.Stop()
	for waiting := true; waiting; {
		select {
		case <-tick.C: // otherwise a second leader would think that this one has stopped
			s.checkList(ctx)
		case err := <-done:
			if err != nil {
				return err
			}
			waiting = false
		}
	}
	if id != next.Message {
		s.abandoned, s.state.Copies = next.Message, append(slices.Clone(s.state.Copies), id)
	}
	s.state.Made = now
	if err := s.o.Catalog.SetBackupPosts(ctx, s.state.BackupPosts); err != nil {
		return err
	}
	return s.listNewCopy(ctx, id, now)
}

// writeCopy writes a backup file into the post of next, and returns the id of the post that has it.
func (s *Scheduler) writeCopy(ctx context.Context, next Copy, key Key, file *io.SectionReader) (int32, error) {
	size := file.Size()
	id, err := s.replacePost(ctx, next.Message, func(id int32) (int32, error) {
		return s.o.Channel.WriteFile(ctx, id, next.caption(key), next.fileName(), io.NewSectionReader(file, 0, size))
	})
	if err == nil {
		s.o.Log.Info("a backup of the library is stored in the storage channel", "post", id, "bytes", size)
	}
	return id, err
}

// replacePost calls write for the post with this id, unless another node leads by now. If that post is gone, or
// Telegram refuses to edit it although the bot has the right, replacePost calls write for a new post.
func (s *Scheduler) replacePost(ctx context.Context, id int32, write func(id int32) (int32, error)) (int32, error) {
	if err := s.o.Catalog.CheckLead(ctx); err != nil {
		return 0, err
	}
	written, err := write(id)
	if id != 0 && (errors.Is(err, teleplay.ErrNotFound) || errors.Is(err, teleplay.ErrInvalid)) {
		return write(0)
	}
	return written, err
}
