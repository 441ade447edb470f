package fake

import (
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/gotd/td/tg"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// dcEndpoint is one network address of a data centre (DC), as help.getConfig and GET /info list it.
type dcEndpoint struct {
	DC        int    `json:"id"`
	Addr      string `json:"addr"`
	MediaOnly bool   `json:"media_only"`
}

func (a dcEndpoint) hostPort() (host string, port int) {
	host, p, _ := net.SplitHostPort(a.Addr)
	port, _ = strconv.Atoi(p)
	return host, port
}

// addressList returns the addresses of all DCs. The first address of each DC is its main address.
func (s *Server) addressList() []dcEndpoint {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.addrs)
}

// Addr returns host:port of the main address of a DC. It returns "" before the server is ready and
// if there is no such DC.
func (s *Server) Addr(dc int) string {
	a, _ := slicesx.Find(s.addressList(), func(a dcEndpoint) bool { return a.DC == dc })
	return a.Addr
}

// addresses returns the addresses of all DCs in the form in which help.getConfig sends them to
// clients.
func (s *Server) addresses() []tg.DCOption {
	var list []tg.DCOption
	for _, a := range s.addressList() {
		host, port := a.hostPort()
		o := tg.DCOption{ID: a.DC, IPAddress: host, Port: port, MediaOnly: a.MediaOnly, Ipv6: strings.Contains(host, ":")}
		list = append(list, o)
		if s.opt.RealisticAddresses && !a.MediaOnly {
			o.Static = true
			list = append(list, o)
		}
	}
	return list
}
