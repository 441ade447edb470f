package ring

import (
	"cmp"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/netip"
	"path/filepath"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Options configures a Ring, which connects this node with its cluster. Only Identity is required.
type Options struct {
	Identity *Identity
	// Secrets give access to the cluster. Without secrets the node runs alone and opens no gossip
	// port.
	Secrets Secrets
	// Seeds are the first addresses of other nodes to contact, each as host:port or host. Host
	// names are resolved before each attempt.
	Seeds []string
	// Dir is the directory for peers.json, the saved addresses of other nodes. "" = addresses are
	// not saved.
	Dir string
	// Bind is the address on which this node receives gossip. The default is 0.0.0.0:7946.
	Bind netip.AddrPort
	// Advertise is the IP address at which other nodes reach this node; the port is that of Bind.
	// The default is the IP address of Bind or, if Bind has none, a private address of this
	// machine.
	Advertise netip.Addr
	// Allowed are the networks in which members may have their addresses. Empty = all networks.
	Allowed []netip.Prefix

	Site     string // name of this node's location; nodes on the same LAN have the same site; the default is "default"
	Name     string // display name of this node; the default is its id
	URL      string // URL at which browsers and apps reach this node
	Build    string // version of this program, for display
	Protocol int    // members with another number own none of this node's extents, but may lead; at most 65535
	PeerPort uint16 // port on which this node answers requests of other nodes; the default is the port after Bind's
	MayLead  bool   // whether this node can become the leader, which needs the token of the main bot
	// Placement is the method to choose the owners of extents: "consistent" (the default) or
	// "rendezvous", which takes effect when all nodes are configured for it.
	Placement string

	// Announce configures mDNS, with which nodes and apps on the same LAN find this node. nil = no
	// mDNS.
	Announce *Announce

	// Log receives the log lines of the Ring. nil = it logs nothing.
	Log *slog.Logger
	// Listen opens the network transport for gossip at the advertised address. nil = real UDP and
	// TCP.
	Listen func(netip.AddrPort) (memberlist.Transport, error)
	// Interfaces returns the addresses of this machine. nil = they are read from the system.
	Interfaces func() ([]Interface, error)
	// Rand is the random source for the times and the order of join attempts. nil = a new random
	// source is used.
	Rand *rand.Rand
}

// New checks the options and returns a Ring. It opens no port and starts no goroutine.
func New(o Options) (*Ring, error) {
	if len(o.Seeds) > 0 && len(o.Secrets.list) == 0 {
		return nil, teleplay.Fail(teleplay.ErrInvalid, "cluster_secret_missing",
			"CLUSTER_SEEDS is set without CLUSTER_SECRET: set the same CLUSTER_SECRET as on the other nodes")
	}
	seeds, err := parseSeeds(o.Seeds)
	if err != nil {
		return nil, err
	}
	if !o.Bind.IsValid() {
		o.Bind = netip.AddrPortFrom(netip.IPv4Unspecified(), DefaultPort)
	}
	if o.PeerPort == 0 && o.Bind.Port() != 0 {
		o.PeerPort = o.Bind.Port() + 1
	}
	o.Site = cmp.Or(o.Site, "default")
	if o.Name == "" {
		o.Name = string(o.Identity.ID())
	}
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	if o.Interfaces == nil {
		o.Interfaces = machineInterfaces
	}
	if o.Rand == nil {
		o.Rand = rand.New(rand.NewPCG(rand.Uint64(), rand.Uint64()))
	}
	m := meta{
		fingerprint: o.Identity.Fingerprint(), site: o.Site, name: o.Name, url: o.URL, build: o.Build,
		peerPort: o.PeerPort, mayLead: o.MayLead, placement: bounded.id,
	}
	switch o.Placement {
	case "", "consistent":
	case "rendezvous":
		m.placement = rendezvous.id
	default:
		return nil, teleplay.Fail(teleplay.ErrInvalid, "ring_placement", "RING_PLACEMENT must be one of the words consistent and rendezvous")
	}
	if err := m.check(); err != nil {
		return nil, err
	}
	m.protocol = o.Protocol // after the check, because its bytes must not make the settings of a running node too long
	path := ""
	if o.Dir != "" {
		path = filepath.Join(o.Dir, peersFile)
	}
	r := &Ring{
		o: o, log: o.Log,
		members:        newMemberTable(o.Identity.ID(), m, time.Now()),
		addresses:      newAddressBook(path, seeds, o.Rand, o.Log),
		membersChanged: make(chan struct{}, 1), metaChanged: make(chan struct{}, 1), reportChanged: make(chan struct{}, 1), foundOnLAN: make(chan struct{}, 1),
		syncWith: make(chan netip.AddrPort, 1),
		changed:  make(chan struct{}),
	}
	r.broadcasts.RetransmitMult = retransmitMult
	r.broadcasts.NumNodes = r.members.count
	r.rebuild()
	return r, nil
}

// check returns an error if the encoded meta is too long. The error says which settings the
// operator must shorten.
func (m *meta) check() error {
	if n := len(m.encode()); n > maxMeta {
		return teleplay.Fail(teleplay.ErrInvalid, "node_says_too_much", fmt.Sprintf(
			"NODE_NAME (%d bytes), SITE (%d) and NODE_URL (%d) are too long together: shorten them by %d bytes",
			len(m.name), len(m.site), len(m.url), n-maxMeta))
	}
	return nil
}
