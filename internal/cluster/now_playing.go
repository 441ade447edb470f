package cluster

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/media/playing"
)

// playingCall asks a node what it is streaming to viewers right now.
const playingCall Call[playing.Question, playing.List] = "playing"

// NewTracker creates the tracker that records what this node is streaming to viewers, and registers the handler for playingCall.
func (c *Cluster) NewTracker(name string, bots *Bots) *playing.Tracker {
	o := playing.Options{
		ID: c.Self, Name: name, Others: c.otherNodes,
		Telegram: func() (reachable, floodWait bool) {
			own := telegramAccess(bots.Pool.Status(), time.Now())
			lanes, blocked := own.Lanes, len(own.Blocked)
			for _, m := range c.Members()[1:] {
				if reachesTelegram(m) {
					lanes, blocked = lanes+m.TelegramAccess.Lanes, blocked+len(m.TelegramAccess.Blocked)
				}
			}
			return lanes+blocked > 0, lanes == 0 && blocked > 0
		},
		Ask: func(ctx context.Context, node string, q playing.Question) (playing.List, error) {
			return playingCall.Send(ctx, c, node, q)
		},
	}
	tracker := playing.New(o)
	playingCall.Handle(c, func(_ context.Context, _ string, q playing.Question) (playing.List, error) {
		return tracker.Answer(q), nil
	})
	return tracker
}
