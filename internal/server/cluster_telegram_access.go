package server

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/ring"
)

// Every accessInterval, this node tells the other nodes how well it can reach Telegram. When it
// loses its last connection to Telegram, or has one again, it tells them within about a second.
const accessInterval = 4 * time.Second

// announceTelegramAccess tells the other nodes, until ctx ends, how well this node can reach
// Telegram. It also announces this node's weight at once: a node stores its share of the chunks also
// without a bot and without Telegram. If another node reports that Telegram has told a bot to wait,
// this node also pauses its downloads by that bot.
func (c *cluster) announceTelegramAccess(ctx context.Context, pool *telegram.Pool, weight int) {
	c.ring.SetWeight(weight)
	last, announced := ring.TelegramAccess{}, time.Time{}
	for ; ctx.Err() == nil; sleep.For(ctx, time.Second) {
		for _, m := range c.ring.Members() {
			for _, b := range m.TelegramAccess.Blocked {
				if string(m.ID) != c.self {
					pool.PauseBot(b.Bot, b.Until)
				}
			}
		}
		access := telegramAccess(pool.Status(), time.Now())
		access.SlowLine = pool.SlowLineRate()
		if c.gate.IsExcluded() { // no node may count on its bots, or hand it the lead
			access = ring.TelegramAccess{}
		}
		if (access.Lanes > 0) != (last.Lanes > 0) || (access.SlowLine > 0) != (last.SlowLine > 0) || time.Since(announced) >= accessInterval {
			last, announced = access, time.Now()
			c.ring.SetTelegramAccess(access)
		}
	}
}

// checkTelegram fails if this node cannot download. A node without a bot downloads through another node.
func (c *cluster) checkTelegram(pool *telegram.Pool) error {
	if len(pool.Status()) > 0 {
		return errorUnless(pool.Ready(), "No bot is connected to Telegram yet.")
	}
	return errorUnless(siteConnection("", api.Connection{}, c.members("", "")).Telegram,
		"This node has no bot, and no node that downloads for it is connected to Telegram.")
}

// telegramAccess returns what the other nodes must know about this node's bots: how many
// connections to Telegram the ready bots have, and which bots Telegram has told to wait. A bot
// whose wait ends within a second counts as ready.
func telegramAccess(bots []telegram.BotState, now time.Time) (o ring.TelegramAccess) {
	for _, b := range bots {
		switch {
		case b.State == "ready", b.State == "resting" && b.Until.Sub(now) < time.Second:
			o.Lanes += b.Lanes
		case b.State == "resting" && !b.Local && !b.ReportedByPeer:
			// Do not repeat a pause that another node has reported: it might circulate between the nodes for ever.
			o.Blocked = append(o.Blocked, ring.Blocked{Bot: b.Bot, Until: b.Until})
		}
	}
	return o
}

// storageWeight returns how much this node stores for the other nodes, from 0 (nothing) to 8.
func storageWeight(s *config.Settings, disk *cache.Disk) int {
	size := s.MemoryCacheSize()
	switch {
	case s.RingWeight >= 0:
		return int(s.RingWeight)
	case disk != nil:
		size += disk.Stats().Size
	}
	return ring.Weight(size)
}
