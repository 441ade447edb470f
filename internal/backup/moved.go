package backup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// A former storage channel keeps its backups, and the recovery key still names it. So the last change of its list says
// where the library has gone. Otherwise a restore would silently take an outdated backup.

const movedField = "Moved to"

func movedLine(channel int64) string {
	if channel == 0 {
		return ""
	}
	return fmt.Sprintf("\n%s: %d", movedField, channel)
}

// movedTo returns the channel that a list names; 0 = none.
func (l list) movedTo() int64 {
	if to, _ := strconv.ParseInt(fieldsOf(l.Post, listHeading)[movedField], 10, 64); to < channelOffset {
		return to
	}
	return 0
}

// LeaderChannel is the Channel of a Scheduler. Its bot can also look into other channels.
type LeaderChannel interface {
	Channel
	// CheckUnmoved returns nil if the library has provably not moved to a channel. It fails with ErrConflict if it has,
	// or if nobody can tell any more.
	CheckUnmoved(ctx context.Context, channel int64) error
}

// checkMoved fails if the list names a move that the catalog has forgotten, so that nothing overwrites the list. A
// leader can also have crashed between announcing a move and making it.
func (s *Scheduler) checkMoved(ctx context.Context, l list) error {
	to := l.movedTo()
	if to == 0 || to == s.movingTo.Load() {
		return nil
	}
	err := s.o.Channel.CheckUnmoved(ctx, to)
	if errors.Is(err, teleplay.ErrConflict) {
		s.outdated = err
		s.update(func(status *Status) { status.Failed, status.Cause = true, causeOf(err) })
	}
	return err
}

// AnnounceMove writes into the list that the library is about to move to a channel. A channel without a list gets one.
// If the library stays, the next Scheduler removes that line.
func (s *Scheduler) AnnounceMove(ctx context.Context, channel int64) error {
	s.movingTo.Store(channel)
	state, err := s.o.Catalog.BackupState(ctx)
	if err != nil {
		return err
	}
	l, err := readList(ctx, s.o.Channel, state.List)
	text := listText(state, l.copies, l.leader, l.sealed) + movedLine(channel)
	if err != nil || text == l.Text {
		return err
	}
	id, err := s.replacePost(ctx, l.Message, func(id int32) (int32, error) { return s.o.Channel.WriteText(ctx, id, text) })
	if err != nil || id == l.Message {
		return err
	}
	return s.o.Channel.Pin(ctx, id)
}

// MovedTo returns the channel to which the key's library has moved from this one; 0 = its list names none. The zero key
// stands for any library. listID is from Find; 0 = the pinned post. If that is no such list, the newest one counts.
func MovedTo(ctx context.Context, channel Channel, key Key, listID int32) (to int64, err error) {
	if listID == 0 {
		if listID, err = channel.PinnedPost(ctx); err != nil {
			return 0, err
		}
	}
	fits := func(l list) bool {
		return l.Message != 0 && (key == Key{} || l.library == key.library() || l.key == key.library())
	}
	if l, err := readList(ctx, channel, listID); err != nil || fits(l) {
		return l.movedTo(), err
	}
	last, err := NewestPost(ctx, channel)
	for ; last > 0 && err == nil; last -= postsPerRequest {
		var page []teleplay.Post
		page, err = readRange(ctx, channel, max(1, last-postsPerRequest+1), last)
		for _, p := range slices.Backward(page) {
			if l := listOf(p); fits(l) {
				return l.movedTo(), err
			}
		}
	}
	return 0, err
}

// MovedText returns the text that a post of a former channel must have after the library has moved from there. Only the
// library's list changes, and only if AnnounceMove has not reached it.
func MovedText(p teleplay.Post, state teleplay.BackupState, to int64) string {
	if listOf(p).library != libraryName(state) || fieldsOf(p, listHeading)[movedField] != "" {
		return p.Text
	}
	return p.Text + movedLine(to)
}
