package server

import (
	"context"
	"log/slog"
	"net"
	"net/netip"

	"github.com/teleplay/teleplay/internal/apps/jellyfin"
	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/node/api"
)

func jellyfinProtocol(s *config.Settings) api.Protocol {
	if !s.JellyfinApps {
		return jellyfin.Off()
	}
	return jellyfin.Protocol(int64(s.Channel))
}

// answerDiscovery lets Jellyfin's apps find this node until ctx ends, if it announces itself and other machines can
// reach it. The apps also work without that.
func answerDiscovery(ctx context.Context, s *config.Settings, log *slog.Logger) {
	announced := cluster.Announcement(s)
	host, err := netip.ParseAddr(string(s.Host))
	if !bool(s.JellyfinApps) || announced == nil || host.IsLoopback() || s.Host == "localhost" {
		return
	}
	origin := func(local netip.Addr) string {
		if announced.URL != "" {
			return announced.URL
		}
		if err == nil && !host.IsUnspecified() {
			local = host
		}
		return announced.Scheme + "://" + netip.AddrPortFrom(local, announced.Port).String()
	}
	conn, failed := net.ListenPacket("udp4", jellyfin.DiscoveryAddress)
	if failed != nil {
		log.Warn("Jellyfin's apps cannot find this node by themselves: type its address into them", "err", failed)
		return
	}
	jellyfin.Discovery{Channel: int64(s.Channel), Origin: origin}.Serve(ctx, conn)
}
