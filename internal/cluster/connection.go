package cluster

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/ring"
)

// Connection returns whether a site (the nodes on one local network) can reach Telegram, and its download rate. site "" means this node's site.
func (b *Bots) Connection(site string) api.Connection {
	connected := slices.ContainsFunc(b.Pool.Status(), func(bot telegram.BotState) bool { return bot.Lanes > 0 })
	return siteConnection(site, api.Connection{Telegram: connected, Rate: b.Pool.LineRate()}, b.cluster.Members())
}

// siteConnection returns whether a site (the nodes on one local network) can reach Telegram, and its download rate. members[0] is this node, and the "own"
// argument is this node's connection. The rate of another node is known only if its internet connection is slow. A site without a bot counts as connected if
// any other site is, because it downloads through the other sites.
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

// reachesTelegram reports whether m is running and has a bot that is connected to Telegram. A bot that Telegram is rate-limiting counts as connected.
func reachesTelegram(m ring.Member) bool {
	return m.State != ring.Gone && m.TelegramAccess.Lanes+len(m.TelegramAccess.Blocked) > 0
}
