package follow

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
)

// botsWait is short, because new posts wait meanwhile. For a bot that is slower, its last answer counts.
const botsWait = 2 * time.Second

// botAccess is the last result of Options.BotsWithoutAccess for a channel.
type botAccess struct {
	without []int64
	asked   time.Time
}

func (s *Service) askBots(ctx context.Context, channel int64) {
	if s.o.BotsWithoutAccess == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, botsWait)
	defer cancel()
	without := s.o.BotsWithoutAccess(ctx, channel)
	s.bots.PutFor(channel, botAccess{without, time.Now()}, checkMemory)
}

// withAnswers adds what Telegram has said last about a channel.
func (s *Service) withAnswers(c attach.Channel) attach.Channel {
	c.BotsWithoutAccess = s.bots.Get(c.TelegramID).without
	s.mu.Lock()
	defer s.mu.Unlock()
	c.Problem, c.OutOfReach = s.notes[c.ID].problem(), max(c.OutOfReach, s.notes[c.ID].skipped)
	if c.State == attach.NoAccess {
		c.Loss = s.losses[c.ID]
	}
	return c
}
