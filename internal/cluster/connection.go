package cluster

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/ring"
)

// Connection tells clients how a site reaches Telegram; "" is the site of this node.
func (b *Bots) Connection(site string) api.Connection {
	connected := slices.ContainsFunc(b.Pool.Status(), func(bot telegram.BotState) bool { return bot.Lanes > 0 })
	return siteConnection(site, api.Connection{Telegram: connected, Rate: b.Pool.LineRate()}, b.cluster.Members())
}

// siteConnection returns how a site reaches Telegram; "" is the site of this node, which is the first
// of the members and has the connection own. Of other nodes, only the rate of a slow line is known.
// A site without a bot reaches Telegram through the others.
func siteConnection(site string, own api.Connection, members []ring.Member) (c api.Connection) {
	site = cmp.Or(site, members[0].Site)
	if site == members[0].Site {
		c = own
	}
	for _, m := range members {
		if m.Site == site && reachesTelegram(m) {
			c.Rate = max(c.Rate, m.TelegramAccess.SlowLine)
		}
	}
	hasBot := slices.ContainsFunc(members, func(m ring.Member) bool {
		return m.Site == site && servesLibrary(m) && (m.MayLead || reachesTelegram(m))
	})
	downloadsForSite := func(m ring.Member) bool { return reachesTelegram(m) && (m.Site == site || !hasBot) }
	c.Telegram = c.Telegram || (!hasBot && own.Telegram) || slices.ContainsFunc(members[1:], downloadsForSite)
	return c
}

// reachesTelegram is also true for a node whose bots Telegram has told to wait.
func reachesTelegram(m ring.Member) bool {
	return m.State != ring.Gone && m.TelegramAccess.Lanes+len(m.TelegramAccess.Blocked) > 0
}
