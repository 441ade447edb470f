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
	s.mu.Lock()
	defer s.mu.Unlock()
	s.bots[channel] = botAccess{without, time.Now()}
}

func (s *Service) botsOf(channel int64) botAccess {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.bots[channel]
}

// withAnswers adds what Telegram has said last about a channel.
func (s *Service) withAnswers(c attach.Channel) attach.Channel {
	c.BotsWithoutAccess = s.botsOf(c.TelegramID).without
	if c.State == attach.NoAccess {
		s.mu.Lock()
		defer s.mu.Unlock()
		c.Loss = s.losses[c.ID]
	}
	return c
}
