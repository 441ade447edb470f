package leader

import (
	"context"

	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/health/alerts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// tellProblems makes the bot notify the administrators when a problem in the status begins or ends. It runs until ctx ends.
func (p *ChannelParts) tellProblems(ctx context.Context) {
	nodes := p.leader.DB.Nodes
	alerts.Run(ctx, alerts.Options{
		Look: p.lookForProblems,
		Load: nodes.Alerts,
		Save: func(ctx context.Context, state alerts.State, news alerts.News) error {
			if news.IsEmpty() {
				return nodes.SetAlerts(ctx, state, nil, teleplay.Outgoing{})
			}
			admins, err := p.leader.administrators(ctx)
			if err != nil {
				return err
			}
			return nodes.SetAlerts(ctx, state, admins, p.chatBot.ProblemsMessage(news))
		},
		Log: p.leader.o.Log,
	})
}

func (p *ChannelParts) lookForProblems(ctx context.Context) (alerts.Look, bool) {
	look := health.LookAt(p.leader.o.API.Status(ctx), p.refusals.Record())
	if admins, _ := p.leader.administrators(ctx); len(admins) == 0 || !p.Bot.Ready() {
		// There is no administrator to notify, or the bot cannot send messages. Return false, so that alerts.Run skips this round.
		return look, false
	}
	removed, err := p.leader.DB.Nodes.Removed(ctx)
	for _, r := range removed {
		look.Left = append(look.Left, r.Node)
	}
	return look, err == nil
}
