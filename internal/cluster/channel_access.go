package cluster

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/move/refusal"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// With these calls the leader asks each node whether its bots can access a channel.
const (
	outsideCall  Call[int64, []int64]         = "channel"  // returns the ids of the bots that are not in the channel
	admittedCall Call[int64, refusal.Answers] = "admitted" // returns for each bot whether Telegram lets it access the channel
)

// ChannelCallTimeout is the timeout of calls between nodes about their bots' access to a Telegram channel.
const ChannelCallTimeout = 3 * time.Second

var errNoChannel = teleplay.Fail(teleplay.ErrInvalid, "", "The body must be the id of a channel.")

func (b *Bots) answerChannelCalls() {
	outsideCall.Handle(b.cluster, func(ctx context.Context, _ string, channel int64) ([]int64, error) {
		if channel >= 0 {
			return nil, errNoChannel
		}
		return b.Pool.BotsWithoutAccess(ctx, channel), nil
	})
	admittedCall.Handle(b.cluster, func(ctx context.Context, _ string, channel int64) (refusal.Answers, error) {
		if channel >= 0 {
			return nil, errNoChannel
		}
		return askBots(ctx, b.Pool, channel), nil
	})
}

// WithoutAccess returns the sorted ids of the bots that are not in a channel. It asks all nodes, and skips those that do not answer.
func (b *Bots) WithoutAccess(ctx context.Context, channel int64) []int64 {
	bots := b.Pool.BotsWithoutAccess(ctx, channel)
	var mu sync.Mutex
	callEach(ctx, b.cluster.otherNodes(), ChannelCallTimeout, func(ctx context.Context, node string) {
		theirs, err := outsideCall.Send(ctx, b.cluster, node, channel)
		if err != nil {
			b.cluster.Log.Debug("another node did not say which of its bots are in a channel", "peer", node, "err", err)
		}
		mu.Lock()
		defer mu.Unlock()
		bots = append(bots, theirs...)
	})
	slices.Sort(bots)
	return slices.Compact(bots)
}

// AskAll returns for each bot whether Telegram lets it access a channel. If a bot of this node has access, the result has only this node's bots.
// Otherwise AskAll also asks the other nodes about their bots.
func (b *Bots) AskAll(ctx context.Context, channel int64) refusal.Answers {
	answers := askBots(ctx, b.Pool, channel)
	if answers.Together() == refusal.Admitted {
		return answers
	}
	var mu sync.Mutex
	callEach(ctx, b.cluster.otherNodes(), ChannelCallTimeout, func(ctx context.Context, node string) {
		theirs, _ := admittedCall.Send(ctx, b.cluster, node, channel) // if the call fails, that node's bots are left out
		mu.Lock()
		defer mu.Unlock()
		for bot, answer := range theirs {
			answers[bot] = max(answers[bot], answer)
		}
	})
	return answers
}

func askBots(ctx context.Context, pool *telegram.Pool, channel int64) refusal.Answers {
	answers, admitted := refusal.Answers{}, pool.Admitted(ctx, channel)
	for _, b := range pool.Status() {
		switch in, answered := admitted[b.Bot]; {
		case in:
			answers[b.Bot] = refusal.Admitted
		case answered:
			answers[b.Bot] = refusal.Refused
		case b.State != "out":
			answers[b.Bot] = refusal.Silent
		}
	}
	return answers
}

// HaveLostStorage reports whether all bots of this node have lost access to the storage channel. Bots that cannot log in are ignored.
func (b *Bots) HaveLostStorage() (lost bool) {
	for _, bot := range b.Pool.Status() {
		if !bot.OnlyStorageLost && bot.State != "out" {
			return false
		}
		lost = lost || bot.OnlyStorageLost
	}
	return lost
}
