package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Mover gives files new posts; package mover describes the methods. They may call Telegram, so they must not run
// inside Editor.Once.
type Mover interface {
	Status(ctx context.Context) (move.Status, error)
	Preview(ctx context.Context, channel int64) (move.Preview, error)
	Start(ctx context.Context, channel int64) error
	SendAgain(ctx context.Context, f teleplay.File) error
	SendAll(ctx context.Context, files []teleplay.File) error
	Lost(ctx context.Context, user int32, page, perPage int) (files []move.LostFile, total int, err error)
}

var errNotOwnerOfMissing = teleplay.Fail(teleplay.ErrDenied, "forbidden", "Only the owner of a file can send it again.")

// ChannelLost reports whether the storage channel was deleted or has removed the bots. Children are not told.
func (l *Library) ChannelLost(v access.Viewer) bool {
	_, lost := l.o.ChannelRefused()
	return lost && !v.Child
}

// SendAgain starts to post one of the viewer's files from the disks at home. Posts that still exist stay as they are.
func (l *Library) SendAgain(ctx context.Context, v access.Viewer, id int32) error {
	if err := v.Check(access.Change); err != nil {
		return err
	}
	f, err := l.o.Catalog.File(ctx, v.User.ID, id)
	if err != nil {
		return err
	}
	if f.User != v.User.ID {
		return errNotOwnerOfMissing
	}
	where, err := l.o.Catalog.Whereabouts(ctx)
	if err != nil {
		return err
	}
	if err := where.CheckSending(f); err != nil {
		return err
	}
	return l.o.Mover.SendAgain(ctx, f)
}

// LastCopies returns the last copies among the viewer's own files in and below a folder; 0 = anywhere.
func (l *Library) LastCopies(ctx context.Context, v access.Viewer, folder int32) (athome.LastCopies, error) {
	if err := v.Check(access.Change); err != nil {
		return athome.LastCopies{}, err
	}
	return l.o.Catalog.Keeps.LastCopies(ctx, v.User.ID, folder)
}

// SendLastCopies does what SendAgain does for all the viewer's last copies outside the trash, and returns them.
func (l *Library) SendLastCopies(ctx context.Context, v access.Viewer) (athome.LastCopies, error) {
	copies, err := l.LastCopies(ctx, v, 0)
	if err != nil || len(copies.Files) == 0 {
		return copies, err
	}
	return copies, l.o.Mover.SendAll(ctx, copies.Files)
}

// LostFiles returns a page of the viewer's files that only their originals can bring back. Administrators also get
// only their own, because the names of other people's files are private.
func (l *Library) LostFiles(ctx context.Context, v access.Viewer, page, perPage int) (files []move.LostFile, total int, err error) {
	if err := v.Check(access.Change); err != nil {
		return nil, 0, err
	}
	return l.o.Mover.Lost(ctx, v.User.ID, page, perPage)
}

// Safety tells an administrator how much of the library has a copy at home.
func (l *Library) Safety(ctx context.Context, v access.Viewer) (move.Safety, error) {
	if err := l.CheckAdmin(v); err != nil {
		return move.Safety{}, err
	}
	return l.o.Safety(ctx, v.User.ID)
}

// MoveStatus tells an administrator how far the newest move is.
func (l *Library) MoveStatus(ctx context.Context, v access.Viewer) (move.Status, error) {
	if err := l.CheckAdmin(v); err != nil {
		return move.Status{}, err
	}
	return l.o.Mover.Status(ctx)
}

// PreviewMove tells an administrator what StartMove would do.
func (l *Library) PreviewMove(ctx context.Context, v access.Viewer, channel int64) (move.Preview, error) {
	if err := l.CheckAdmin(v); err != nil {
		return move.Preview{}, err
	}
	status, err := l.o.Mover.Status(ctx)
	if err != nil {
		return move.Preview{}, err
	}
	if status.Channel == channel {
		return move.Preview{}, teleplay.Fail(teleplay.ErrConflict, "unsuitable_channel", "This is the storage channel already. Create a new channel.")
	}
	return l.o.Mover.Preview(ctx, channel)
}

// StartMove lets an administrator move the library to a new storage channel.
func (l *Library) StartMove(ctx context.Context, v access.Viewer, channel int64) error {
	if err := l.CheckAdmin(v); err != nil {
		return err
	}
	return l.o.Mover.Start(ctx, channel)
}

// CheckAdmin fails unless the viewer is an administrator, with a login that may administer.
func (l *Library) CheckAdmin(v access.Viewer) error {
	if !l.o.Access.IsAdmin(v.User) {
		return teleplay.ErrNotFound
	}
	return v.Check(access.Manage)
}
