package server

import (
	"context"
	"log/slog"

	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/media/playing"
)

// keepAwake keeps the machine from sleeping while something plays, if its system lets a program do that.
func keepAwake(ctx context.Context, players *playing.Tracker, log *slog.Logger) {
	if !system.CanStayAwake {
		return
	}
	if err := players.KeepAwake(ctx, system.StayAwake); err != nil {
		log.Warn("this machine may fall asleep during a film: turn sleep off in its power settings", "err", err)
	}
}
