package backup

import (
	"context"
	"fmt"
	"strconv"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/posts"
)

// A former storage channel keeps its backups, and the recovery key still names it. So the last change of its list says
// where the library has gone. Otherwise a restore would silently take an outdated backup.

const movedField = "Moved to"

// storageChannels is a Store whose library can move.
type storageChannels interface {
	Storage(ctx context.Context) (posts.Storage, error)
}

func movedLine(channel int64) string {
	if channel == 0 {
		return ""
	}
	return fmt.Sprintf("\n%s: %d", movedField, channel)
}

// AnnounceMove writes into the list that the library is about to move to a channel. If it stays, the next
// Scheduler removes that line.
func (s *Scheduler) AnnounceMove(ctx context.Context, channel int64) error {
	s.movingTo.Store(channel)
	state, err := s.o.Catalog.BackupState(ctx)
	if err != nil {
		return err
	}
	l, err := readList(ctx, s.o.Channel, state.List)
	if text := listText(state, l.copies, l.leader) + movedLine(channel); l.Message != 0 && text != l.Text {
		_, err = s.o.Channel.WriteText(ctx, l.Message, text)
	}
	return err
}

// MovedTo returns the channel to which the key's library has moved from this one; 0 = its list names none. listID is
// from Find; 0 = the pinned post.
func MovedTo(ctx context.Context, channel Channel, key Key, listID int32) (to int64, err error) {
	if listID == 0 {
		if listID, err = channel.PinnedPost(ctx); err != nil {
			return 0, err
		}
	}
	posts, err := readByID(ctx, channel, []int32{listID})
	if to, _ = strconv.ParseInt(fieldsOf(listIn(posts, key.library()).Post, listHeading)[movedField], 10, 64); to >= channelOffset {
		return 0, err
	}
	return to, err
}

// MovedText returns the text that a post of a former channel must have after the library has moved from there. Only the
// library's list changes, and only if AnnounceMove has not reached it.
func MovedText(p teleplay.Post, state teleplay.BackupState, to int64) string {
	if listOf(p).library != libraryName(state) || fieldsOf(p, listHeading)[movedField] != "" {
		return p.Text
	}
	return p.Text + movedLine(to)
}
