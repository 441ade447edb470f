package backup

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// A node that starts with an empty database makes a new library, also if the channel has the backups of an earlier one.
// The new library never touches these posts, and their list stays pinned. The operator is told about them until
// somebody unpins that list.

// MayHaveOtherLibrary reports whether OtherLibrary needs to read the channel.
func MayHaveOtherLibrary(s teleplay.BackupState) bool {
	return s.OtherList != 0 || (s.List == 0 && len(s.Copies) == 0)
}

// OtherLibrary returns the pinned list of a library that was in the channel before this one, and when its newest
// copy was made; 0 = there is none. s is the zero value if this library does not exist yet.
func OtherLibrary(ctx context.Context, channel Channel, s teleplay.BackupState) (listID int32, newest time.Time, err error) {
	l, err := readUnknownList(ctx, channel, s)
	if err != nil {
		return 0, newest, err
	}
	return otherLibraryOf(ctx, channel, s, l)
}

// readUnknownList returns a list that the catalog does not know as its own, or the zero value.
func readUnknownList(ctx context.Context, channel Channel, s teleplay.BackupState) (list, error) {
	if s.OtherList == 0 && MayHaveOtherLibrary(s) {
		return readPinnedList(ctx, channel)
	}
	return readList(ctx, channel, s.OtherList)
}

func otherLibraryOf(ctx context.Context, channel Channel, s teleplay.BackupState, l list) (listID int32, newest time.Time, err error) {
	if !l.Pinned || l.library == libraryName(s) {
		return 0, newest, nil
	}
	if newest, err = newestCopyOf(ctx, channel, l); newest.IsZero() {
		return 0, newest, err
	}
	return l.Message, newest, err
}

// OtherLibraryText tells the operator about the backups of another library, of which the newest was made at this time.
func OtherLibraryText(newest time.Time) string {
	return "The storage channel has backups of another library than this one; the newest is from " + newest.Local().Format("2006-01-02 at 15:04") +
		". To get that library back, stop the node and run teleplay restore, which asks for its recovery key; " +
		"or restart with a new, empty DATA_DIR, and restore in the set-up page. " +
		"If you want a new library, unpin the older post \"TelePlay's list of backups\" in the channel."
}

// watchOtherLibrary updates the status, and tells the administrators once about another library.
func (s *Scheduler) watchOtherLibrary(ctx context.Context) error {
	l, err := readUnknownList(ctx, s.o.Channel, s.state)
	if err != nil {
		return err
	}
	if l.library == libraryName(s.state) { // the catalog is older than its first list
		s.state.List = l.Message
	}
	id, newest, err := otherLibraryOf(ctx, s.o.Channel, s.state, l)
	if err != nil {
		return err
	}
	s.update(func(status *Status) { status.OtherLibrary = newest })
	switch id {
	case s.state.OtherList:
		return nil
	case 0:
		return s.o.Catalog.SetOtherList(ctx, 0, nil, "")
	}
	admins, err := s.o.Admins(ctx)
	if err != nil {
		return err
	}
	return s.o.Catalog.SetOtherList(ctx, id, admins, OtherLibraryText(newest))
}
