package server

import (
	"cmp"
	"context"
	"errors"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/move/refusal"
	"github.com/teleplay/teleplay/internal/posts"
)

// inLostChannel implements keep.Options.InLostChannel. A post that has not moved yet counts too, as its channel may end any time.
func (l *LeaderTasks) inLostChannel(ctx context.Context, key posts.Key) bool {
	post, err := l.DB.Parts().Locate(ctx, key)
	if err != nil { // the backup of a restored library may lack the file
		return errors.Is(err, teleplay.ErrNotFound) && (!l.refusals.Record().Since.IsZero() || l.refusals.IsUnmoved(l.storage.First))
	}
	channel := cmp.Or(post.Address.Channel, l.storage.First)
	unreadable := l.mainBotAnswer() == refusal.Refused || !l.refusals.Record().Since.IsZero()
	return channel == l.storage.Current() && unreadable || l.refusals.IsUnmoved(channel) || l.isForbidden(ctx, key)
}

// isForbidden implements keep.Options.Forbidden.
func (l *LeaderTasks) isForbidden(ctx context.Context, key posts.Key) bool {
	db := l.DB.Parts()
	post, err := db.Locate(ctx, key)
	return err == nil && attach.IsUnavailable(db.Channels.Available(ctx, teleplay.File{Address: post.Address}))
}

// available implements library.Services.Available. A file that is wholly at home plays without its channel if
// somebody keeps it, or if that is a storage channel that is lost or was left.
func (l *LeaderTasks) available(ctx context.Context, f teleplay.File) error {
	return l.DB.Parts().Channels.AvailableOr(ctx, f, func() bool {
		l, channel := l.Current(), f.Address.Channel
		if !l.o.Inventory.HasAll("", f) {
			return false
		}
		return l.Planner.Keeps(ctx, f) || l.storage.Has(channel) && (channel != l.storage.Current() || l.refusals.IsRefusedNow(ctx))
	})
}
