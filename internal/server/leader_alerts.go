package server

import (
	"cmp"
	"context"

	"github.com/teleplay/teleplay/internal/health/alerts"
	"github.com/teleplay/teleplay/internal/move/refusal"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api"
)

// tellProblems lets the bot tell the administrators about the problems in the status, until ctx ends.
func (l *LeaderTasks) tellProblems(ctx context.Context) {
	nodes := l.DB.Nodes
	alerts.Run(ctx, alerts.Options{
		Look: l.lookForProblems,
		Load: nodes.Alerts,
		Save: func(ctx context.Context, state alerts.State, news alerts.News) error {
			if news.IsEmpty() {
				return nodes.SetAlerts(ctx, state, nil, teleplay.Outgoing{})
			}
			admins, err := l.administrators(ctx)
			if err != nil {
				return err
			}
			return nodes.SetAlerts(ctx, state, admins, l.channelMessages.Problems(news))
		},
		Log: l.o.Log,
	})
}

func (l *LeaderTasks) lookForProblems(ctx context.Context) (alerts.Look, bool) {
	look := lookAt(l.o.API.Status(ctx), l.refusals.Record())
	if admins, _ := l.administrators(ctx); len(admins) == 0 || !l.bot.Ready() { // nobody could be told
		return look, false
	}
	removed, err := l.DB.Nodes.Removed(ctx)
	for _, r := range removed {
		look.Left = append(look.Left, r.Node)
	}
	return look, err == nil
}

// lookAt chooses the problems that are worth a message.
func lookAt(s api.Status, storage refusal.Record) alerts.Look {
	isRefused := !storage.Since.IsZero()
	look := alerts.Look{Answering: map[string]string{}, Partial: isRefused}
	for _, n := range s.Nodes {
		if n.Drained {
			look.Left = append(look.Left, n.ID)
		} else if n.Node != nil {
			look.Answering[n.ID] = n.Name
		}
	}
	for _, p := range Problems(s) {
		key, skip, told := p.Kind+" "+p.Subject, false, false
		switch p.Kind {
		case ProblemNodeSilent, ProblemNodeStopped, ProblemNodeMissing: // package alerts remembers a node for longer than the status does
			skip = true
		case AlarmStalls, AlarmAttachedLost: // the viewers, or the channel's owner, know it already
			skip = true
		case AlarmChannel, ProblemNotReady, ProblemBotOut, ProblemBotResting: // the message about the lost channel names their cause
			skip = isRefused
		case "disk_full", ProblemDiskPaused, AlarmWrongLibrary: // each machine needs its own cure
			key += p.NodeID
		case AlarmChannelLost:
			skip, told = !storage.Told, true
		case "other_leader", "other_database", "other_library", "same_bot": // these cannot wait for minutes
			told = true
		}
		if !skip {
			node := cmp.Or(p.NodeID, s.Nodes[0].ID) // the checks are those of this node
			look.Problems = append(look.Problems, alerts.Problem{Key: key, Node: node, Text: p.Text, Told: told})
		}
	}
	return look
}
