package cluster

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/ring"
)

// Every accessInterval, this node tells the other nodes how well it can reach Telegram. When it
// loses its last connection to Telegram, or has one again, it tells them within about a second.
const accessInterval = 4 * time.Second

// Announce tells the other nodes by gossip how well this node can reach Telegram, until ctx ends. If another node reports that Telegram has rate-limited
// a bot (a flood wait), Announce pauses that bot on this node too.
func (b *Bots) Announce(ctx context.Context) {
	c, pool := b.cluster, b.Pool
	last, announced := ring.TelegramAccess{}, time.Time{}
	for ; ctx.Err() == nil; sleep.For(ctx, time.Second) {
		for _, m := range c.Ring.Members() {
			for _, blocked := range m.TelegramAccess.Blocked {
				if string(m.ID) != c.Self {
					pool.PauseBot(blocked.Bot, blocked.Until)
				}
			}
		}
		access := telegramAccess(pool.Status(), time.Now())
		access.SlowLine = pool.SlowLineRate()
		if c.gate.IsExcluded() {
			// This node is out of service. It claims to have no access to Telegram, so that others neither download through it nor choose it as the leader.
			access = ring.TelegramAccess{}
		}
		if (access.Lanes > 0) != (last.Lanes > 0) || (access.SlowLine > 0) != (last.SlowLine > 0) || time.Since(announced) >= accessInterval {
			last, announced = access, time.Now()
			c.Ring.SetTelegramAccess(access)
		}
	}
}

// Check returns an error if this node cannot download from Telegram: through its own bots or, if it has none, through another node.
func (b *Bots) Check() error {
	hasBots := len(b.Pool.Status()) > 0
	switch {
	case hasBots && !b.Pool.Ready():
		return teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "No bot is connected to Telegram yet.")
	case !hasBots && !siteConnection("", api.Connection{}, b.cluster.Members()).Telegram:
		return teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "This node has no bot, and no node that downloads for it is connected to Telegram.")
	}
	return nil
}

// telegramAccess returns what the other nodes must know about this node's bots: how many connections to Telegram the ready bots have, and which bots Telegram
// has told to wait. A bot whose wait ends within a second counts as ready.
func telegramAccess(bots []telegram.BotState, now time.Time) (o ring.TelegramAccess) {
	for _, b := range bots {
		switch {
		case b.State == "ready", b.State == "resting" && b.Until.Sub(now) < time.Second:
			o.Lanes += b.Lanes
		case b.State == "resting" && !b.Local && !b.ReportedByPeer:
			// Tell other nodes only about waits that Telegram itself demanded from this node. If nodes passed on each other's reports, a bot could stay
			// paused forever.
			o.Blocked = append(o.Blocked, ring.Blocked{Bot: b.Bot, Until: b.Until})
		}
	}
	return o
}
