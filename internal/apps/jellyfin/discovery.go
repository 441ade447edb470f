package jellyfin

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"net/netip"
	"strings"
)

// DiscoveryAddress is where apps ask the local network for servers.
const DiscoveryAddress = ":7359"

// searchPacket is the text that apps broadcast, in lower case.
const searchPacket = "who is jellyfinserver?"

// Discovery answers apps that search for servers.
type Discovery struct {
	Channel int64 // as for Protocol
	// Origin returns the origin of this node for an app that reaches the machine at this address.
	Origin func(local netip.Addr) string
}

// Serve answers until ctx ends, and closes conn. It answers only the local network, so that nobody can use the node
// to send packets to a forged address on the internet.
func (d Discovery) Serve(ctx context.Context, conn net.PacketConn) {
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	question := make([]byte, 64)
	for {
		n, from, err := conn.ReadFrom(question)
		if errors.Is(err, net.ErrClosed) {
			return
		}
		app, _ := from.(*net.UDPAddr)
		if err != nil || app == nil || !isLocal(app.AddrPort().Addr()) || !strings.HasPrefix(strings.ToLower(string(question[:n])), searchPacket) {
			continue
		}
		if local, ok := addressTowards(app); ok {
			answer, _ := json.Marshal(object{"Address": d.Origin(local) + prefix, "Id": serverID(d.Channel), "Name": serverName})
			_, _ = conn.WriteTo(answer, app) // the app asks again
		}
	}
}

// addressTowards returns the address from which this machine would send to another one. It sends nothing.
func addressTowards(other *net.UDPAddr) (netip.Addr, bool) {
	c, err := net.DialUDP("udp", nil, other)
	if err != nil {
		return netip.Addr{}, false
	}
	defer c.Close()
	return c.LocalAddr().(*net.UDPAddr).AddrPort().Addr().Unmap(), true
}
