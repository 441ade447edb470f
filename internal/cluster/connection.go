package cluster

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/ring"
)

// Connection reports, for clients, whether a site can reach Telegram and at what rate. An empty site means this node's site.
func (b *Bots) Connection(site string) api.Connection {
	connected := slices.ContainsFunc(b.Pool.Status(), func(bot telegram.BotState) bool { return bot.Lanes > 0 })
	return siteConnection(site, api.Connection{Telegram: connected, Rate: b.Pool.LineRate()}, b.cluster.Members())
}

// siteConnection computes the result of Bots.Connection. members[0] is this node, and own is this node's connection. Other nodes
// report their rate only if their line is slow. A site without a bot reaches Telegram through the other sites.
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

// reachesTelegram reports whether a running node has a connection to Telegram. A bot in a flood wait counts as connected.
func reachesTelegram(m ring.Member) bool {
	return m.State != ring.Gone && m.TelegramAccess.Lanes+len(m.TelegramAccess.Blocked) > 0
}
