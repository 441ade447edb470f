package backup

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// ErrBehind asks the caller to take the newer files from the channel and the ended access from the newest copy, and to start the node again.
var ErrBehind = teleplay.Fail(teleplay.ErrConflict, "behind", "Another database of this library has stored a newer backup or newer files.")

// BehindError wraps ErrBehind, and says what is known.
type BehindError struct {
	LacksAccess bool   // the other database may have ended access; false = it has only stored files
	AtHome      string // the path of its backup in DATA_DIR; "" = the channel has shown it
	// Restored is when the outdated database was last restored. If that changes, another node has caught it up. The leader fills it in.
	Restored time.Time
}

func (BehindError) Error() string { return ErrBehind.Error() }

func (BehindError) Unwrap() error { return ErrBehind }

// StopIfBehind lets Run fail with ErrBehind. It must be called before Run.
func (s *Scheduler) StopIfBehind() { s.stopsIfBehind = true }

const comparedPrefix = "compared "

// ComparedRun returns the entry for Lineage.Runs which says that the database was compared with the copy of this time, and
// with the posts up to this one.
func ComparedRun(made time.Time, post int32) string {
	return fmt.Sprint(comparedPrefix, made.UnixMilli(), " ", post)
}

func isLeadersRun(run string) bool { return !strings.HasPrefix(run, comparedPrefix) }

// comparedIn returns the values of a ComparedRun, and 0 for another entry.
func comparedIn(run string) (madeMilli int64, post int32) {
	_, _ = fmt.Sscanf(run, comparedPrefix+"%d %d", &madeMilli, &post)
	return madeMilli, post
}

// lacksNewestCopy reports whether this database has not made the newest copy.
func (s *Scheduler) lacksNewestCopy() bool {
	return len(s.copies) > 0 && s.copies[0].Made.Truncate(time.Millisecond).After(s.state.Made)
}

// openComparison returns the ComparedRun at the end of the runs; "" = a leader has compared the database with the channel since.
func (s *Scheduler) openComparison() string {
	if runs := s.lineage.Runs; len(runs) > 0 {
		if _, post := comparedIn(runs[len(runs)-1]); post > 0 {
			return runs[len(runs)-1]
		}
	}
	return ""
}

// checkBehind fails with a BehindError if the channel has a copy or a file that this database has not seen. seen is from openComparison.
func (s *Scheduler) checkBehind(ctx context.Context, seen string) error {
	isOfNewestCopy := func(run string) bool { made, _ := comparedIn(run); return made == s.copies[0].Made.UnixMilli() }
	if s.lacksNewestCopy() && !slices.ContainsFunc(s.lineage.Runs, isOfNewestCopy) {
		s.outdated = BehindError{LacksAccess: true}
		return s.outdated
	}
	own, err := s.o.Catalog.NewestFilePost(ctx)
	if err != nil {
		return err
	}
	_, post := comparedIn(seen)
	if has, err := s.hasFileAfter(ctx, max(post, own)); err != nil || !has {
		return err
	}
	s.outdated = BehindError{}
	return s.outdated
}

// checkAfterSigning is checkBehind for a leader that has just deposed an earlier generation. That confirms a file only if the
// list does not depose it after the post; see CheckAfterPosting. So this check finds each file that it has confirmed.
func (s *Scheduler) checkAfterSigning(ctx context.Context) error {
	if err := s.checkBehind(ctx, s.openComparison()); err != nil {
		return err
	}
	err := s.o.Catalog.AddRuns(ctx, s.own.id)
	s.mustCompare.Store(err != nil)
	return err
}

// IsComparing reports whether checkAfterSigning has yet to succeed. It would take a file that is posted meanwhile for one of another database.
func (s *Scheduler) IsComparing() bool { return s.mustCompare.Load() }

// UnknownKey returns an entry for Lineage.Runs if a list among some posts names a recovery key that this database has never
// had, and has no such entry for. That key's backups may have ended any access. Otherwise it returns "".
func UnknownKey(posts []teleplay.Post, state teleplay.BackupState, own teleplay.Lineage) string {
	l := listIn(posts, libraryName(state))
	_, sealed := l.lineage(own.ListKey)
	known := append([]string{"", KeyOf(state).library()}, state.FormerKeys...)
	if entry := comparedPrefix + "key " + l.key; sealed && !slices.Contains(known, l.key) && !slices.Contains(own.Runs, entry) {
		return entry
	}
	return ""
}

// maxDeletedPosts is how many deleted posts hasFileAfter looks past. The bound of the ids may lie far above the newest post.
const maxDeletedPosts = 10 * postsPerRequest

// hasFileAfter reports whether TelePlay has stored a file in a later post than this one.
func (s *Scheduler) hasFileAfter(ctx context.Context, post int32) (bool, error) {
	bound, err := s.o.Channel.PostIDBound(ctx)
	for first := post + 1; err == nil && first <= min(bound, post+maxDeletedPosts); first += postsPerRequest {
		var posts []teleplay.Post
		posts, err = readRange(ctx, s.o.Channel, first, first+postsPerRequest-1)
		if slices.ContainsFunc(posts, func(p teleplay.Post) bool { return ingest.IsOwnPost(p) && !isServicePost(p) }) {
			return true, nil
		}
	}
	return false, err
}

// isBehind reports whether another database has made the newest copy, while Status.Doubt asks a person to choose between
// the two. A restore would prefer a newer copy of this one.
func (s *Scheduler) isBehind() bool {
	return strings.HasPrefix(s.Status().Doubt, outdatedText) && s.lacksNewestCopy() && s.copies[0].Generation == s.lineage.Generation
}
