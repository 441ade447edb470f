package server

import (
	"context"
	"encoding/json"
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/media/playing"
	"github.com/teleplay/teleplay/internal/telegram"
)

// newTracker returns the tracker of this node's players. pool has the node's bots.
func (c *cluster) newTracker(name string, pool *telegram.Pool) *playing.Tracker {
	o := playing.Options{
		Name: name, Others: func() []string { return nil },
		Telegram: func() (reachable, floodWait bool) {
			own := telegramAccess(pool.Status(), time.Now())
			lanes, blocked := own.Lanes, len(own.Blocked)
			for _, m := range c.members("", "")[1:] {
				if reachesTelegram(m) {
					lanes, blocked = lanes+m.TelegramAccess.Lanes, blocked+len(m.TelegramAccess.Blocked)
				}
			}
			return lanes+blocked > 0, lanes == 0 && blocked > 0
		},
		Ask: func(ctx context.Context, node string, q playing.Question) (list playing.List, err error) {
			err = c.call(ctx, node, "playing", q, &list)
			return list, err
		},
	}
	if c.ring != nil {
		o.ID, o.Others = c.self, c.otherNodes
	}
	return playing.New(o)
}

// handlePlaying answers another node that asks for this node's players.
func (c *cluster) handlePlaying(_ context.Context, _ [32]byte, body []byte) ([]byte, error) {
	mon := c.monitor.Load()
	if mon == nil {
		return nil, errStarting
	}
	var q playing.Question
	if err := json.Unmarshal(body, &q); err != nil {
		return nil, err
	}
	return json.Marshal(mon.tracker.Answer(q))
}

// keepAwake keeps the machine from sleeping while something plays, if its system lets a program do that.
func keepAwake(ctx context.Context, players *playing.Tracker, log *slog.Logger) {
	if !system.CanStayAwake {
		return
	}
	if err := players.KeepAwake(ctx, system.StayAwake); err != nil {
		log.Warn("this machine may fall asleep during a film: turn sleep off in its power settings", "err", err)
	}
}
