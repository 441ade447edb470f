package leader

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// observedTelegram tells package whereabouts what the current ChannelParts know about Telegram. It implements whereabouts.Telegram.
type observedTelegram struct{ term *term }

func (o observedTelegram) Trouble() (stored map[int64]whereabouts.Refusal, outage bool) {
	p := o.term.Current()
	stored = map[int64]whereabouts.Refusal{}
	for _, channel := range p.refusals.Refusing() {
		stored[channel] = whereabouts.Refusal{Refuses: true}
	}
	// A channel whose posts were deleted does not count as refusing the bots. It still accepts posts, and each lost file is marked as missing separately.
	if r := p.refusals.Record(); r.Loss.Cause == attach.Emptied {
		delete(stored, r.Channel)
	} else if r.Lost {
		stored[r.Channel] = whereabouts.Refusal{Refuses: true, LostAt: r.Since}
	}
	return stored, !p.leader.o.Bots.Connection("").Telegram
}

func (o observedTelegram) ReadPosts(ctx context.Context, numbers []int32) []teleplay.Post {
	return o.term.Current().posts.Existing(ctx, numbers)
}

func (o observedTelegram) Confirm(ctx context.Context, numbers []int32) error {
	return o.term.Current().rounds.Confirm(ctx, numbers)
}

// isForbidden reports whether a post is in an attached channel to which Telegram denies the bots access. The planner must not prefetch such a post.
func isForbidden(ctx context.Context, db *catalog.DB, key posts.Key) bool {
	post, err := db.Locate(ctx, key)
	if err != nil || !post.Address.Attached {
		return false
	}
	where, err := db.Whereabouts(ctx)
	return err == nil && where.Of(teleplay.File{Message: post.Message, Address: post.Address}).Channel.Refuses
}

// To limit the load, careForLastCopies pauses after each round for carePause, plus carePausePerFile for each file that it has checked.
const carePause, carePausePerFile = 2 * time.Second, time.Millisecond

// careForLastCopies makes sure that the nodes keep a file on their disks if that is its only remaining copy, because
// Telegram no longer has it. It checks again after each change of the catalog or the disks, until ctx ends.
func (l *Leader) careForLastCopies(ctx context.Context) {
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
