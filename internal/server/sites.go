package server

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/server/botparts"
)

// siteOf implements api.Peers.SiteOf.
func (c *cluster) siteOf(node string) string { return c.member(node).Site }

// siteURL returns where browsers reach a running node of another site, or "". It is the same node as long as that one
// runs, because a browser is logged in for each address by itself.
func (c *cluster) siteURL(site string) string {
	members := c.members("", "")
	for _, m := range members {
		if m.Site == site && site != members[0].Site && servesLibrary(m) {
			return clientURL(m)
		}
	}
	return ""
}

func (l *LeaderTasks) sites() []string { return machines.Sites(l.o.Cluster.Machines()) }

// houseOf implements botparts.Parts.HouseOf. If the catalog fails, it returns the leader's house.
func (l *LeaderTasks) houseOf(ctx context.Context, chat int64) botparts.House {
	sites := l.sites()
	if len(sites) < 2 {
		return botparts.House{}
	}
	site, _ := l.DB.LoginSite(ctx, chat)
	if !slices.Contains(sites, site) {
		site = l.o.Settings.Site
	}
	return botparts.House{Site: site, WebBase: l.o.SiteURL(site)}
}

// addMachines adds the part that invites and removes machines.
func (l *LeaderTasks) addMachines() {
	db, s := l.DB, l.o.Settings
	l.machines = machines.New(machines.Options{
		Cluster: l.o.Cluster, Catalog: db.Nodes, Disks: l.Planner, Secret: string(s.JWTSecret), Log: l.o.Log,
		ClusterSecrets: [2]string{string(s.ClusterSecret), string(s.ClusterNext)}, Library: int64(s.Channel),
		Releasable: db.Keeps.Releasable, Irreplaceable: db.Keeps.Irreplaceable,
	})
}
