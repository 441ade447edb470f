package backup

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Each leader writes its teleplay.Lineage into the list, with a MAC. A leader that reads the list finds one of these:
//
//   - A later generation: it stops.
//   - An earlier generation, or a run that its catalog knows: it writes its own.
//   - Anything else: its database may be outdated, or somebody has changed the list. It holds its deletions, raises the
//     alarm, and writes its own. Everybody who may edit the channel can cause that, so it stops nobody.
//
// But if another database has stored a newer copy or newer files, a leader that has just started first catches up; see ErrBehind.
// A leader that finds an earlier generation does that after it has written the list.

// SupersededError says that the library has a later generation than the database of this node.
type SupersededError struct{ Generation uint64 }

func (e SupersededError) Error() string { return e.Unwrap().Error() }

func (SupersededError) Unwrap() error { return ErrSuperseded }

// ErrSuperseded is what each SupersededError wraps.
var ErrSuperseded = teleplay.Fail(teleplay.ErrConflict, "superseded",
	"The library was restored elsewhere, so this machine no longer leads. Its database and its kept files are still on its disk.")

const generationField = "Generation"

// sealedLine returns the value of the list's field generationField.
func sealedLine(l teleplay.Lineage, runID string) string {
	mac := hmac.New(sha256.New, l.ListKey)
	fmt.Fprintln(mac, l.Generation, l.Changes, runID)
	return fmt.Sprintf("%d %d %x", l.Generation, l.Changes, mac.Sum(nil)[:16])
}

// lineage returns the Generation and the Changes of the list's writer. Without a right MAC, they are 0 and sealed is false.
func (l list) lineage(key []byte) (listed teleplay.Lineage, sealed bool) {
	listed.ListKey = key
	_, _ = fmt.Sscan(l.sealed, &listed.Generation, &listed.Changes) // a wrong line fails the comparison
	if !hmac.Equal([]byte(l.sealed), []byte(sealedLine(listed, l.leader.id))) {
		return teleplay.Lineage{}, false
	}
	return listed, true
}

// ListedGeneration returns the latest generation that a list among some posts names; 0 = none.
func ListedGeneration(posts []teleplay.Post, own teleplay.Lineage) (generation uint64) {
	for _, p := range posts {
		listed, _ := listOf(p).lineage(own.ListKey)
		generation = max(generation, listed.Generation)
	}
	return generation
}

// checkGeneration fails if the list names a later generation, so that nothing overwrites the list or a copy.
func (s *Scheduler) checkGeneration(l list) error {
	listed, _ := l.lineage(s.lineage.ListKey)
	if listed.Generation <= s.lineage.Generation {
		return nil
	}
	s.outdated = SupersededError{listed.Generation}
	s.update(func(status *Status) { status.Failed, status.Cause, status.Alone = true, s.outdated.Error(), false })
	return s.outdated
}

// needsList reports whether the library has a list, or must get one. A restored library announces itself before its first copy.
func (s *Scheduler) needsList(ctx context.Context) bool {
	if has := s.state.List != 0 || len(s.state.Copies) > 0; has || s.lineage.Generation == 0 {
		return has
	}
	has, err := s.o.Catalog.HasFiles(ctx) // see isDue
	return has || err != nil
}

// doubtTime is how long Status.Doubt lasts. Nothing shows when a person has checked the machines.
const doubtTime = 24 * time.Hour

const (
	outdatedText = "The library has run with another database than this one. Probably this is a copy of DATA_DIR or an earlier teleplay.db, " +
		"or such a copy has run elsewhere. This database may lack its changes, so check the people, profiles, shares, links and app passwords. " +
		"If the other database is the better one, stop this node, and use that one or restore its backup. " +
		"If that has made the newest backup, this node makes none for a day, unless you ask for one."
	unsealedText = "The pinned list of backups was deleted or changed, so TelePlay cannot tell whether the library was restored on another machine. " +
		"It writes the list again. Make sure that only one machine runs this library."
	heldText = " What is in the trash now no longer expires, and the posts that were waiting for their deletion stay in the channel."
)

// checkRun holds the deletions unless the list is from this database. Then it stores the list's run and this leader's
// as known. It must succeed before the list is written.
func (s *Scheduler) checkRun(ctx context.Context, l list, now time.Time) error {
	own := s.lineage
	listed, sealed := l.lineage(own.ListKey)
	found, doubt := l.leader.id, ""
	switch {
	case l.Message == 0 && s.state.List == 0, sealed && listed.Generation < own.Generation:
		found = s.own.id
	case !sealed:
		isUpgrade := !slices.ContainsFunc(own.Runs, isLeadersRun) && l.sealed == "" // a released list has no line
		if found = "unsealed " + cmp.Or(found, s.own.id); !isUpgrade && !slices.Contains(own.Runs, found) {
			doubt = unsealedText
		}
	case !slices.Contains(own.Runs, found), listed.Changes > own.Changes && s.signedAt.IsZero() && s.doubtedAt.IsZero():
		doubt = outdatedText + s.newestCopyText(l)
	}
	if s.stopsIfBehind && s.signedAt.IsZero() {
		deposes, seen := sealed && listed.Generation < own.Generation, s.openComparison()
		isOthers := deposes || (sealed && doubt != "")
		if (isOthers || seen != "") && UnknownKey([]teleplay.Post{l.Post}, s.state, own) != "" {
			s.outdated = BehindError{LacksAccess: true}
			return s.outdated
		}
		s.mustCompare.Store(deposes)
		if !deposes && (isOthers || seen != "") {
			if err := s.checkBehind(ctx, seen); err != nil {
				return err
			}
		}
	}
	if doubt != "" {
		isEmptied := l.Message == 0 && len(s.copies) == 0 // the alarms about the backups and the channel report that
		if err := s.holdDeletions(ctx, doubt+heldText, now, isEmptied); err != nil {
			return err
		}
	} else if now.Sub(s.doubtedAt) > doubtTime {
		s.update(func(status *Status) { status.Doubt = "" })
	}
	if slices.Contains(own.Runs, found) && slices.Contains(own.Runs, s.own.id) {
		return nil
	}
	runs := slices.Compact([]string{found, s.own.id})
	if seen := s.openComparison(); s.IsComparing() && seen != "" { // after a crash, the next leader compares
		runs = append(runs, seen)
	}
	if err := s.o.Catalog.AddRuns(ctx, runs...); err != nil {
		return err
	}
	s.lineage.Runs = append(own.Runs, runs...)
	return nil
}

// newestCopyText helps a person to choose between two databases.
func (s *Scheduler) newestCopyText(l list) string {
	if len(s.copies) == 0 && len(l.copies) > 0 {
		return " The recovery key of this database opens none of the backups. " +
			"Stop this node, and run teleplay restore with the newest key."
	} else if len(s.copies) == 0 {
		return ""
	}
	maker := "the database of the node " + s.o.Node
	if s.lacksNewestCopy() {
		maker = "the other database, and not from " + maker
	}
	return fmt.Sprintf(" The newest backup, of %s, is from %s.", s.copies[0].Made.Local().Format("2006-01-02 15:04"), maker)
}

func (s *Scheduler) holdDeletions(ctx context.Context, text string, now time.Time, quiet bool) error {
	if err := s.o.Catalog.HoldDeletions(ctx); err != nil || quiet {
		return err
	}
	if s.Status().Doubt == "" {
		if err := s.notify(ctx, text); err != nil {
			return err
		}
	}
	s.doubtedAt = now
	s.update(func(status *Status) { status.Doubt = text })
	return nil
}

var errListNotOwn = teleplay.Fail(teleplay.ErrUnavailable, "other_leader", "Another machine runs this library, too.").After(checkInterval)

// CheckBeforeDeleting reads the list, and fails unless this leader has written it last, or the library has none. Status.Alone
// may be old: the machine may have been asleep or without the internet.
func (s *Scheduler) CheckBeforeDeleting(ctx context.Context) error {
	state, err := s.o.Catalog.BackupState(ctx)
	if err != nil {
		return err
	}
	pinned, err := s.o.Channel.PinnedPost(ctx)
	if err != nil && state.List == 0 { // a list that the catalog knows is enough
		return err
	}
	posts, err := readByID(ctx, s.o.Channel, []int32{pinned, state.List})
	if l := listIn(posts, libraryName(state)); err == nil && l.leader.id != s.own.id && (l.Message != 0 || state.List != 0) {
		return errListNotOwn
	}
	return err
}

// CheckAfterPosting fails unless the list shows that no later generation has begun. Only then may the file of a new post count
// as stored, because a later generation looks for such posts only once.
func (s *Scheduler) CheckAfterPosting(ctx context.Context) error {
	state, err := s.o.Catalog.BackupState(ctx)
	if err != nil || state.List == 0 { // nobody can have restored a library without backups
		return err
	}
	own, err := s.o.Catalog.Lineage(ctx)
	if err != nil {
		return err
	}
	l, err := readList(ctx, s.o.Channel, state.List)
	if err == nil && l.Message == 0 {
		l, err = readPinnedList(ctx, s.o.Channel)
	}
	if listed, _ := l.lineage(own.ListKey); listed.Generation > own.Generation {
		s.checkSoon()
		return errListNotOwn
	}
	return err
}

// checkSoon wakes Run up, and returns at once.
func (s *Scheduler) checkSoon() { sleep.Wake(s.woken) }

// Checked is closed when Run has first tried to read the list, and has found no reason to stop.
func (s *Scheduler) Checked() <-chan struct{} { return s.checked }

// KnowsList reports whether Run has read the list in the last minutes and has found no reason to stop, or the library has none.
func (s *Scheduler) KnowsList() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return time.Since(s.listRead) < noticeTime
}
