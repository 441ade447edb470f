package leader

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/internal/cluster/machines"
)

// houseOf returns the site (the nodes on one local network) at which a person last logged in, with the URL that the bot uses in links
// for that person. If that site is unknown, it returns the leader's site. If the cluster has only one site, it returns the zero value.
func (l *Leader) houseOf(ctx context.Context, chat int64) bot.House {
	sites := machines.Sites(l.o.Machines.Machines())
	if len(sites) < 2 {
		return bot.House{}
	}
	site, _ := l.DB.LoginSite(ctx, chat)
	if !slices.Contains(sites, site) {
		site = l.o.Settings.Site
	}
	return bot.House{Site: site, WebBase: l.o.Cluster.SiteURL(site)}
}
