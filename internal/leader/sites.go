package leader

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/server/botparts"
)

// houseOf implements botparts.Parts.HouseOf. If the catalog fails, it returns the leader's house.
func (l *Leader) houseOf(ctx context.Context, chat int64) botparts.House {
	sites := machines.Sites(l.o.Machines.Machines())
	if len(sites) < 2 {
		return botparts.House{}
	}
	site, _ := l.DB.LoginSite(ctx, chat)
	if !slices.Contains(sites, site) {
		site = l.o.Settings.Site
	}
	return botparts.House{Site: site, WebBase: l.o.Cluster.SiteURL(site)}
}
