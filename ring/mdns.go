package ring

import (
	"cmp"
	"context"
	"encoding/hex"
	"log/slog"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/mdns"
	"github.com/miekg/dns"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/slicesx"
)

const (
	mdnsService = "_teleplay._tcp"
	// A node that sees no other member searches again by mDNS after mdnsFirstWait. The wait doubles
	// each time up to mdnsMaxWait, because many nodes may start at once. Each search collects
	// answers for mdnsTimeout.
	mdnsFirstWait, mdnsMaxWait, mdnsTimeout = 5 * time.Second, time.Minute, time.Second
)

// Announce configures mDNS. With mDNS, apps on the LAN find this server, and nodes with the same
// secret find each other. mDNS usually does not reach containers and machines behind a VPN. An
// address found by mDNS is only one more address at which a node tries to join: the secret decides
// who may join.
type Announce struct {
	Port   uint16 // port of the HTTP server for browsers and apps
	Scheme string // protocol of the HTTP server: "http" (the default) or "https"
	URL    string // origin that apps use instead of the IP address, because the certificate is for its name; optional
}

// runMDNS announces this node at its address on the LAN until ctx ends. If this node has a cluster
// secret, it also searches for other nodes while it sees no other member.
func (r *Ring) runMDNS(ctx context.Context, at netip.AddrPort) {
	a := r.o.Announce
	if a == nil {
		return
	}
	logger := slog.NewLogLogger(r.log.Handler(), slog.LevelDebug)
	at = r.lanAddress(at)
	iface := interfaceFor(at.Addr())
	scheme := cmp.Or(a.Scheme, "http")
	id := string(r.members.self)
	txt := []string{"name=" + strings.ToValidUTF8(r.o.Name[:min(len(r.o.Name), 200)], ""), "version=" + r.o.Build, "scheme=" + scheme}
	if a.URL != "" && len(a.URL) <= 250 { // an entry has at most 255 bytes
		txt = append(txt, "url="+a.URL)
	}
	tags := r.o.Secrets.mdnsTags()
	if len(tags) > 0 {
		txt = append(txt, "gossip="+strconv.Itoa(int(at.Port())), "tag="+tags[0])
	}
	service, err := mdns.NewMDNSService(id, mdnsService, "", id+".local.", int(a.Port), []net.IP{at.Addr().AsSlice()}, txt)
	var conn *net.UDPConn
	if err == nil {
		conn, err = net.ListenMulticastUDP("udp4", iface, mdnsGroup) // this connection sends the multicast answers, which must come from port 5353
	}
	if err == nil {
		defer conn.Close()
		var server *mdns.Server
		if server, err = mdns.NewServer(&mdns.Config{Zone: multicastZone{service, conn}, Iface: iface, Logger: logger}); err == nil {
			defer server.Shutdown()
		}
	}
	if err != nil {
		// Continue without the announcement: the search for other nodes by mDNS may still work.
		r.log.Warn("cannot announce this node by mDNS", "err", err)
	}
	for wait := mdnsFirstWait; ; wait = sleep.NextBackoff(wait, mdnsFirstWait, mdnsMaxWait) {
		if len(tags) > 0 && r.members.count() == 1 {
			found := make(chan *mdns.ServiceEntry, maxLearned)
			err := mdns.QueryContext(ctx, &mdns.QueryParam{
				Service: mdnsService, Timeout: mdnsTimeout, Interface: iface, Entries: found, Logger: logger,
				// This node never searches by IPv6: on a machine that cannot send by IPv6, the mdns
				// package would return an error and read no answers by IPv4 either.
				DisableIPv6: true,
			})
			if err != nil {
				r.log.Debug("search for other nodes by mDNS failed", "err", err)
			}
			for len(found) > 0 {
				if other, ok := gossipAddressOf(<-found, tags); ok && other != at {
					r.addresses.add(other)
					sleep.Wake(r.foundOnLAN)
				}
			}
		}
		if sleep.For(ctx, wait) != nil {
			return
		}
	}
}

// lanAddress returns the address in Options.URL if this machine has it, and otherwise at. With several houses, at is in a
// VPN, which televisions do not reach.
func (r *Ring) lanAddress(at netip.AddrPort) netip.AddrPort {
	u, err := url.Parse(r.o.URL)
	if err != nil || !r.o.Bind.Addr().IsUnspecified() {
		return at
	}
	if home, _ := netip.ParseAddr(u.Hostname()); home.IsPrivate() && interfaceFor(home) != nil {
		return netip.AddrPortFrom(home, at.Port())
	}
	return at
}

// interfaceFor returns the network interface with the address a. It returns nil, which lets the
// system choose, if the machine does not have the address itself. Then a router or container engine
// may translate the address.
func interfaceFor(a netip.Addr) *net.Interface {
	list, err := machineInterfaces()
	if err != nil {
		return nil
	}
	for _, i := range list {
		if i.Prefix.Addr() == a {
			over, _ := net.InterfaceByName(i.Name)
			return over
		}
	}
	return nil
}

// gossipAddressOf returns the gossip address of the node that has sent an mDNS answer. It returns
// false if the answer is not from a node of this cluster.
func gossipAddressOf(e *mdns.ServiceEntry, tags []string) (at netip.AddrPort, ok bool) {
	var tag string
	var port uint64
	for _, field := range e.InfoFields {
		switch key, value, _ := strings.Cut(field, "="); key {
		case "tag":
			tag = value
		case "gossip":
			port, _ = strconv.ParseUint(value, 10, 16)
		}
	}
	a, ok := netip.AddrFromSlice(e.AddrV4)
	return netip.AddrPortFrom(a.Unmap(), uint16(port)), ok && port > 0 && slices.Contains(tags, tag)
}

// mdnsTags returns a short code for each secret. Nodes of the same cluster recognize each other by
// this code. A node can announce it to everybody on the LAN, because the secret cannot be computed
// from it.
func (s Secrets) mdnsTags() []string {
	return slicesx.Map(s.keys("mdns/1", 8), hex.EncodeToString)
}

var mdnsGroup = &net.UDPAddr{IP: net.IPv4(224, 0, 0, 251), Port: 5353}

// multicastZone also sends the answers to mDNS queries to the whole local network. The mdns package
// sends them only to the host that has asked, and many apps ignore such a unicast answer unless
// they have requested one (RFC 6762 §6).
type multicastZone struct {
	mdns.Zone
	conn *net.UDPConn
}

func (z multicastZone) Records(q dns.Question) []dns.RR {
	const wantsUnicast = 1 << 15
	records := z.Zone.Records(q)
	if len(records) > 0 && q.Qclass&wantsUnicast == 0 {
		answer := dns.Msg{MsgHdr: dns.MsgHdr{Response: true, Authoritative: true}, Compress: true, Answer: records}
		if b, err := answer.Pack(); err == nil {
			_, _ = z.conn.WriteToUDP(b, mdnsGroup) // if the multicast answer cannot be sent, the mdns package still answers the host that has asked
		}
	}
	return records
}
