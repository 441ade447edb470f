// Package cluster connects a node with the other nodes.
//
// A Cluster is created when a node starts, before the node has received the leader's settings. It runs gossip, serves calls from other nodes, and tracks the
// leader. The types Bots, Chunks, Keeping, Machines and Hold need the leader's settings, so they are created later. Each of these types registers the
// handlers of its own calls; see Call.
package cluster

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/ingest/postcheck"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/node/peer"
	"github.com/teleplay/teleplay/ring"
)

// Options are the options of Open.
type Options struct {
	Settings config.Settings // this node's own settings, without those from the leader
	Version  string          // TelePlay's version
	Network  Network
	// Stop stops this node as SIGTERM does. Pass api.ErrRestart as the cause to restart the node, or nil to only stop it.
	Stop context.CancelCauseFunc
	// OnTrial reports whether the node is testing a changed setting, which it rolls back on failure (see settings.Trial).
	// During that test, the node refuses requests to restart.
	OnTrial func() bool
	Log     *slog.Logger
}

// Cluster is this node's membership in its cluster. A node without CLUSTER_SECRET is standalone: Self is "", and Ring and Wire are nil.
type Cluster struct {
	Options
	Self        string // the id of this node
	Ring        *ring.Ring
	Wire        *peer.Wire
	HTTPS       *HTTPS
	Generations Generations

	announcer *ring.Ring   // announces a standalone node by mDNS; nil = nothing to announce
	listener  net.Listener // the port for other nodes
	handlers  handlers
	book      postcheck.Book // caches where in Telegram each post (a message with a file) is

	gate        gate
	library     libraryIdentity
	removed     removedNodes
	restart     restart
	lastLeader  atomic.Pointer[config.LastLeader]
	unreachable atomic.Pointer[string]      // the text for Problems.Unreachable, set by WatchUnreachable
	silent      map[ring.NodeID]*silentNode // needs no lock: only WatchUnreachable uses this map, and never runs concurrently
}

// Open opens the port for other nodes, if CLUSTER_SECRET is set. The node joins the cluster only in Run.
func Open(o Options) (*Cluster, error) {
	c := &Cluster{Options: o, silent: map[ring.NodeID]*silentNode{}}
	c.gate.cluster, c.library.cluster, c.removed.cluster = c, c, c
	c.HTTPS = newHTTPS(c)
	c.lastLeader.Store(new(o.Settings.ReadLastLeader()))
	c.unreachable.Store(new(""))
	if o.Settings.ClusterSecret == "" {
		c.announcer = newAnnouncer(&o.Settings, o.Version, o.Log)
	} else if err := c.connect(); err != nil {
		return nil, err
	}
	c.Generations.open(c)
	drainCall.Handle(c, func(ctx context.Context, _ string, _ struct{}) (None, error) { return None{}, c.drain(ctx, c.Self) })
	c.removed.answer(func(string) {})
	c.answerAddressCalls()
	c.answerPieceCalls()
	return c, nil
}

// connect opens the port for other nodes, and creates Ring (gossip) and Wire (calls and chunks).
func (c *Cluster) connect() error {
	s := &c.Settings
	identity, err := ring.OpenIdentity(string(s.DataDir))
	if err != nil {
		return err
	}
	secrets, err := ring.NewSecrets(string(s.ClusterSecret), string(s.ClusterNext))
	if err != nil {
		return err
	}
	bind := netip.AddrPort(s.ClusterBind)
	c.Self = string(identity.ID())
	c.listener, err = c.Network.Open(netip.AddrPortFrom(bind.Addr(), bind.Port()+1).String(), listenTCP)
	if err != nil {
		return fmt.Errorf("cannot open the port for requests of other nodes, which is the port of CLUSTER_BIND plus 1: %w", err)
	}
	c.Ring, err = c.Network.newRing(ring.Options{
		Identity:  identity,
		Secrets:   secrets,
		Seeds:     s.ClusterSeeds,
		Dir:       string(s.DataDir),
		Bind:      bind,
		Advertise: netip.Addr(s.ClusterAdvertise),
		Allowed:   s.ClusterNetworks,
		Site:      s.Site,
		Name:      s.Name(),
		URL:       s.URL(),
		Build:     c.Version,
		Protocol:  teleplay.Protocol,
		MayLead:   s.BotToken != "",
		Placement: string(s.RingPlacement),
		Announce:  Announcement(s),
		Log:       c.Log,
	})
	if err != nil {
		return errors.Join(err, c.listener.Close())
	}
	c.Wire = peer.New(peer.Options{
		Certificate: identity.Certificate(),
		Trusted:     c.removed.trusts, Find: c.Ring.Find, RingAndEpoch: c.Ring.RingAndEpoch, ComparePeer: c.Ring.ComparePeer,
		GetChunk: c.shareChunk,
		IsFar:    func(node string) bool { return c.Member(node).Site != s.Site },
		Posts:    &c.book,
		Gate:     &c.gate,
		NodeID:   func(key [32]byte) string { return string(ring.Fingerprint(key).ID()) },
		OwnsChunk: func(id teleplay.ChunkID) bool {
			p := c.Ring.Snapshot().Owners(id)
			// This node also counts as an owner if the real owner does not download from Telegram, because any node can then be asked for the chunk.
			return string(p.Owner) == c.Self || string(p.Successor) == c.Self || !c.Ring.Downloads(p.Owner)
		},
		Calls:   c.callHandler,
		Streams: c.streamHandler,
		Guests:  c.handleGuest,
		API:     api.ForwardedHandler(c.apiHandler), Grace: requestGrace, Dial: c.Network.Dial, Log: c.Log,

		OtherProtocolAPI: api.RefusingHandler(c.apiHandler, c.gate.refusalFor),
	})
	return nil
}

var _ node.Peers = (*peer.Wire)(nil)

// requestGrace is the longest that a stopping node waits for requests from other nodes to finish. The wait begins after its own streams have ended.
const requestGrace = 3 * time.Second

// Run keeps this node in the cluster until ctx ends. A standalone node only announces itself by mDNS.
func (c *Cluster) Run(ctx context.Context) error {
	if c.announcer != nil {
		return c.announcer.Run(ctx)
	}
	if c.Ring == nil {
		<-ctx.Done()
		return nil
	}
	var tasks sync.WaitGroup
	defer tasks.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	failed := make(chan error, 2)
	tasks.Go(func() { failed <- teleplay.Wrap("cluster", c.Ring.Run(ctx)) })
	tasks.Go(func() { failed <- teleplay.Wrap("port for other nodes", c.Wire.Run(ctx, c.listener)) })
	tasks.Go(func() { c.gate.run(ctx) })
	tasks.Go(func() { c.Generations.run(ctx) })
	tasks.Go(func() { c.rememberLeader(ctx) })
	tasks.Go(func() { c.fetchBackups(ctx) })
	select {
	case err := <-failed:
		return err
	case <-ctx.Done():
		return nil
	}
}

// Problems describes what is wrong with a node's membership. Each string is the text of an alarm, or "" if the problem does not exist.
type Problems struct {
	WrongLibrary  string // the leader's library is not the one that this node belongs to
	OtherVersion  string // the leader and a follower have different protocol versions (teleplay.Protocol)
	Unreachable   string // a running node does not answer at its address
	HTTPS         string // automatic HTTPS does not work
	UnusedLibrary bool   // this node's own database has files, but they are ignored because another node leads
}

// Problems returns the current problems of this node.
func (c *Cluster) Problems() Problems {
	p := Problems{HTTPS: c.HTTPS.problem()}
	if c.Ring != nil {
		p.WrongLibrary, p.OtherVersion = c.library.problem(), c.gate.problem()
		p.Unreachable, p.UnusedLibrary = *c.unreachable.Load(), c.library.unused.Load()
	}
	return p
}
