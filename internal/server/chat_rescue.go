package server

import (
	"cmp"
	"context"

	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// chatRescue implements botparts.Rescue.
type chatRescue struct{ l *LeaderTasks }

func (r chatRescue) IsStorageLost(ctx context.Context) bool { return r.l.refusals.IsRefusedNow(ctx) }

func (r chatRescue) checkPerson(ctx context.Context, person, channel int64) error {
	if admin, err := r.l.channels.Telegram().IsAdmin(ctx, channel, person); err != nil || !admin {
		return cmp.Or(err, unsuitableChannel("You are not an administrator of this channel. Create a new channel."))
	}
	return nil
}

func (r chatRescue) PreviewMove(ctx context.Context, person, channel int64) (move.Preview, error) {
	if err := r.checkPerson(ctx, person, channel); err != nil {
		return move.Preview{}, err
	}
	return r.l.mover.Preview(ctx, channel)
}

func (r chatRescue) StartMove(ctx context.Context, person, channel int64) error {
	if err := r.checkPerson(ctx, person, channel); err != nil {
		return err
	}
	err := r.l.mover.Start(ctx, channel)
	if ctx.Err() != nil && r.l.hasJustSwitched() { // the switch has stopped the bot that asks for it, and continues
		return nil
	}
	return err
}

func (r chatRescue) SendLastCopies(ctx context.Context, user teleplay.User) (int, error) {
	copies, err := r.l.DB.Keeps.LastCopies(ctx, user.ID, 0)
	if err != nil {
		return 0, err
	}
	return len(copies.Files), r.l.mover.SendAll(ctx, copies.Files)
}

func (r chatRescue) CountTrashedLastCopies(ctx context.Context, user int32) (int, error) {
	copies, err := r.l.DB.Keeps.LastCopies(ctx, user, 0)
	return len(copies.InTrash), err
}
