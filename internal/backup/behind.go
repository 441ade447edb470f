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

// mustCatchUp reports whether the channel has a copy or a file that this database has not seen. isOthers says that another
// database has sealed the list.
func (s *Scheduler) mustCatchUp(ctx context.Context, isOthers bool) (bool, error) {
	runs, seen := s.lineage.Runs, int32(0)
	if len(runs) > 0 { // no leader has read the list since that comparison
		_, seen = comparedIn(runs[len(runs)-1])
	}
	if !s.stopsIfBehind || !s.signedAt.IsZero() || !isOthers && seen == 0 {
		return false, nil
	}
	isOfNewestCopy := func(run string) bool { made, _ := comparedIn(run); return made == s.copies[0].Made.UnixMilli() }
	if isOthers && s.lacksNewestCopy() && !slices.ContainsFunc(runs, isOfNewestCopy) {
		return true, nil
	}
	own, err := s.o.Catalog.NewestFilePost(ctx)
	if err != nil {
		return false, err
	}
	return s.hasFileAfter(ctx, max(seen, own))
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
