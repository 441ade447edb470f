package server

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/move/refusal"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// observedTelegram implements whereabouts.Telegram with the parts for the current storage channel.
type observedTelegram struct{ leader *LeaderTasks }

func (o observedTelegram) Trouble() (stored map[int64]whereabouts.Refusal, outage bool) {
	l := o.leader.Current()
	stored = map[int64]whereabouts.Refusal{}
	for _, channel := range l.refusals.Refusing() {
		stored[channel] = whereabouts.Refusal{Refuses: true}
	}
	if r := l.refusals.Record(); r.Loss.Cause == attach.Emptied { // each file is marked by itself, and can be sent there again
		delete(stored, r.Channel)
	} else if r.Lost {
		stored[r.Channel] = whereabouts.Refusal{Refuses: true, LostAt: r.Since}
	}
	return stored, l.o.Connection != nil && !l.o.Connection("").Telegram
}

func (o observedTelegram) ReadPosts(ctx context.Context, numbers []int32) []teleplay.Post {
	return o.leader.Current().posts.Existing(ctx, numbers)
}

func (o observedTelegram) Confirm(ctx context.Context, numbers []int32) error {
	return o.leader.Current().rounds.Confirm(ctx, numbers)
}

// isForbidden implements keep.Options.Forbidden.
func (l *LeaderTasks) isForbidden(ctx context.Context, key posts.Key) bool {
	db := l.DB
	post, err := db.Locate(ctx, key)
	if err != nil || !post.Address.Attached {
		return false
	}
	where, err := db.Whereabouts(ctx)
	return err == nil && where.Of(teleplay.File{Message: post.Message, Address: post.Address}).Channel.Refuses
}

var errStorageRefused = teleplay.Fail(teleplay.ErrConflict, "channel_refused",
	"Telegram refuses the storage channel, so its files may be lost. Keep your originals, and tell the administrator.")

// checkUploads implements library.Services.CheckUploads. It fails while no file can be stored, which older clients understand too.
// A refusal counts even if the watch has not looked at it yet.
func (l *LeaderTasks) checkUploads(ctx context.Context, user, folder int32, files []sources.File, dryRun bool) ([]sources.Result, error) {
	l.refusals.CatchUp(ctx, l.mainBotAnswer() == refusal.Refused || haveLostStorage(l.o.Pool.Status()))
	if stored, _ := (observedTelegram{l}).Trouble(); stored[l.storage.Current()].Refuses {
		return nil, errStorageRefused
	}
	results, err := l.DB.Sources.Check(ctx, user, folder, files, dryRun)
	if err != nil {
		return nil, err
	}
	return results, l.confirmReplaceable(ctx, results)
}

// confirmReplaceable asks Telegram for the posts of the kept files that uploads would replace, because no download notices
// their loss. If one is gone, it fails until the file is marked. The client then asks again, and learns of the last copy.
func (l *LeaderTasks) confirmReplaceable(ctx context.Context, results []sources.Result) error {
	var ids, numbers []int32
	for _, r := range results {
		if r.State == sources.Changed && !r.Stays {
			ids = append(ids, r.File)
		}
	}
	if len(ids) == 0 {
		return nil
	}
	files, err := l.DB.Moves.Files(ctx, ids)
	if err != nil {
		return err
	}
	for _, f := range files {
		if c := l.o.Inventory.CopyOf(f.File); c != whereabouts.Kept && c != whereabouts.Unknown {
			continue
		}
		for _, post := range f.Posts() {
			numbers = append(numbers, post.Message)
		}
	}
	if err := l.rounds.Confirm(ctx, numbers); !errors.Is(err, attach.ErrNoAccess) { // a move sends those files, also from the trash
		return err
	}
	return nil
}

// The leader looks at the last copies after each change, and then pauses. So that stays a small part of its work.
const carePause, carePausePerFile = 2 * time.Second, time.Millisecond

// careForLastCopies runs until ctx ends.
func (l *LeaderTasks) careForLastCopies(ctx context.Context) {
	db := l.DB
	for pause := carePause; sleep.For(ctx, pause) == nil; {
		catalogChanged, disksChanged := db.Changed(), l.o.Inventory.Changed()
		looked, err := db.Keeps.CareForLastCopies(ctx)
		pause = carePause + time.Duration(looked)*carePausePerFile
		if err != nil && ctx.Err() == nil {
			pause = time.Minute
			l.o.Log.Warn("taking care of last copies failed, retrying", "retry_in", pause, "err", err)
			continue
		}
		select {
		case <-catalogChanged:
		case <-disksChanged:
		case <-ctx.Done():
		}
	}
}
