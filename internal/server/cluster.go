package server

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/node"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/node/peer"
	"github.com/teleplay/teleplay/ring"
)

// cluster connects this node with the other nodes of its cluster: by gossip, by requests to them,
// and by the handlers for their requests. In a node without CLUSTER_SECRET, ring, wire and source
// are nil.
type cluster struct {
	self      string // id of this node
	version   string // version of TelePlay on this node
	ring      *ring.Ring
	announcer *ring.Ring // only announces a node without CLUSTER_SECRET by mDNS; may be nil
	wire      *peer.Wire
	listener  net.Listener // accepts the connections of other nodes
	log       *slog.Logger
	source    *node.ClusterSource
	engine    atomic.Pointer[node.Engine]     // the engine is nil while this node is starting
	monitor   atomic.Pointer[monitor]         // the monitor is nil while this node is starting
	inventory atomic.Pointer[inventory.Index] // the inventory is nil while this node is starting
	stop      context.CancelCauseFunc         // stops this node as the signal SIGTERM does; see apiparts.ErrRestart

	gate     gate
	handover handover
	hold     evictionHold
	https    automaticHTTPS
	library  libraryIdentity
	posts    postCalls
	settings sharedSettings
	storage  storageChannels
	keeping  keepCalls
	converts convertCalls
	backups  *homecopy.Leader

	machines    machineCalls
	generations generations
	removed     removedNodes
	unreachable unreachableNodes
	lastLeader  atomic.Pointer[config.LastLeader] // nil until rememberLeader runs

	restart restart
	trial   *trial
	changes atomic.Pointer[settingCalls] // nil while this node is starting
}

// openCluster prepares the connection to the other nodes and opens the TCP port for their requests,
// if CLUSTER_SECRET is set. The node joins the cluster only when run is called.
func openCluster(s *config.Settings, version string, network Network, log *slog.Logger) (*cluster, error) {
	c := &cluster{version: version, log: log}
	c.handover.cluster, c.posts.cluster, c.settings.cluster, c.keeping.cluster, c.converts.cluster = c, c, c, c, c
	c.backups = &homecopy.Leader{Dir: homecopy.In(string(s.DataDir)), Node: s.Name(), State: c.backupState}
	c.storage.cluster, c.storage.changed = c, make(chan struct{}, 1)
	c.gate.cluster, c.hold.cluster, c.library.cluster, c.removed.cluster, c.unreachable.cluster = c, c, c, c, c
	c.machines.cluster, c.machines.settings = c, *s
	c.https.open(c, *s, network)
	if s.ClusterSecret == "" {
		c.announcer = newAnnouncer(s, version, log)
		c.generations.open(c, s)
		return c, nil
	}
	identity, err := ring.OpenIdentity(string(s.DataDir))
	if err != nil {
		return nil, err
	}
	secrets, err := ring.NewSecrets(string(s.ClusterSecret), string(s.ClusterNext))
	if err != nil {
		return nil, err
	}
	bind := netip.AddrPort(s.ClusterBind)
	c.self, c.handover.newPins, c.posts.missing = string(identity.ID()), make(chan []node.Offer, 32), make(chan int32, 256)
	c.listener, err = network.listen(netip.AddrPortFrom(bind.Addr(), bind.Port()+1).String(), listenTCP)
	if err != nil {
		return nil, fmt.Errorf("cannot open the port for requests of other nodes, which is the port of CLUSTER_BIND plus 1: %w", err)
	}
	c.ring, err = network.newRing(ring.Options{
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
		Build:     version,
		Protocol:  teleplay.Protocol,
		MayLead:   s.BotToken != "",
		Placement: string(s.RingPlacement),
		Announce:  announcement(s),
		Log:       log,
	})
	if err != nil {
		return nil, errors.Join(err, c.listener.Close())
	}
	c.generations.open(c, s)
	c.wire = peer.New(peer.Options{
		Certificate: identity.Certificate(),
		Trusted:     c.removed.trusts, Find: c.ring.Find, RingAndEpoch: c.ring.RingAndEpoch, ComparePeer: c.ring.ComparePeer,
		GetChunk: c.shareChunk,
		IsFar:    func(node string) bool { return c.siteOf(node) != c.machines.settings.Site },
		Posts:    &c.posts.book,
		Gate:     &c.gate,
		NodeID:   func(key [32]byte) string { return string(ring.Fingerprint(key).ID()) },
		OwnsChunk: func(id teleplay.ChunkID) bool {
			p := c.ring.Snapshot().Owners(id)
			return string(p.Owner) == c.self || string(p.Successor) == c.self || !c.ring.Downloads(p.Owner) // any node may have to download for such an owner
		},
		Calls: c.generations.guard(map[string]peer.CallHandler{
			"ended":     c.handleEnded,
			"locked":    c.handleLocked,
			"people":    c.handlePeople,
			"setup":     c.settings.handleSetup,
			"settings":  c.handleSettings,
			"change":    c.handleChange,
			"https":     c.https.handleOrigin,
			"status":    c.handleStatus,
			"offer":     c.handover.handleOffer,
			"trace":     c.handleTrace,
			"holds":     c.handleHolds,
			"drain":     c.handleDrain,
			"viewers":   c.handleViewers,
			"playing":   c.handlePlaying,
			"inventory": c.handleInventory,
			"keep":      c.keeping.handleOrder,
			"backup":    c.backups.Handle,
			"uses":      c.handleUses,
			"beside":    c.handleBeside,
			"refresh":   c.handleRefresh,
			"document":  c.posts.handleDocument,
			"locate":    c.posts.handleLocate,
			"storage":   c.storage.handleStorage,
			"moved":     c.storage.handleMoved,
			"channel":   c.handleChannel,
			"admitted":  c.handleAdmitted,
			"refused":   c.hold.handleRefused,
			"safe":      c.hold.handleSafe,
			"missing":   c.posts.handleMissing,
			"addresses": c.machines.handleAddresses,
			"readdress": c.machines.handleReaddress,
			"ports":     c.machines.handlePorts,
			"guest":     c.machines.handleGuestAsLeader,
			"removed":   c.removed.handle,
		}),
		Guests:  c.machines.handleGuest,
		Streams: map[string]peer.StreamHandler{"convert": c.converts.handle},
		API:     api.ForwardedHandler(c.api), Grace: requestGrace, Dial: network.Dial, Log: log,

		OtherProtocolAPI: api.RefusingHandler(c.api, c.gate.refusalFor),
	})
	return c, nil
}

var _ node.Peers = (*peer.Wire)(nil)

// call sends a request to another node and decodes the node's response into the parameter response.
// Both parameters may be nil. If request is nil, the call may be sent twice, so it must not change
// anything at the other node.
func (c *cluster) call(ctx context.Context, node, name string, request, response any) (err error) {
	var body []byte
	if request != nil {
		if body, err = json.Marshal(request); err != nil {
			return err
		}
	}
	if body, err = c.wire.Call(ctx, node, name, body); err != nil || response == nil {
		return err
	}
	return json.Unmarshal(body, response)
}

// run joins the cluster, and leaves the cluster when ctx ends. Without CLUSTER_SECRET, run only
// announces the node until ctx ends.
func (c *cluster) run(ctx context.Context) error {
	if c.announcer != nil {
		return c.announcer.Run(ctx)
	}
	if c.ring == nil {
		<-ctx.Done()
		return nil
	}
	var tasks sync.WaitGroup
	defer tasks.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	failed := make(chan error, 2)
	tasks.Go(func() { failed <- withName("cluster", c.ring.Run(ctx)) })
	tasks.Go(func() { failed <- withName("port for other nodes", c.wire.Run(ctx, c.listener)) })
	tasks.Go(func() { c.gate.run(ctx) })
	tasks.Go(func() { c.generations.run(ctx) })
	tasks.Go(func() { c.rememberLeader(ctx) })
	tasks.Go(func() { c.fetchBackups(ctx) })
	tasks.Go(func() { c.unreachable.run(ctx) })
	tasks.Go(func() { c.posts.reportMissing(ctx) })
	select {
	case err := <-failed:
		return err
	case <-ctx.Done():
		return nil
	}
}

var errStarting = wording.Fail(teleplay.ErrUnavailable, "busy", texts.New("This node is starting.")).After(time.Second)

// leader returns the id of the node that leads according to gossip. It returns false if no node
// leads.
func (c *cluster) leader() (string, bool) {
	if c.ring == nil {
		return "", false
	}
	id, _, ok := c.ring.Leader()
	return string(id), ok
}

// addPeers adds to o the options that the API needs to work with other nodes. In a node without
// CLUSTER_SECRET, it returns o unchanged.
func (c *cluster) addPeers(o api.Options) api.Options {
	if c.ring != nil {
		o.Peers = &api.Peers{
			Leader: c.leader, Forward: c.wire.Forward, Call: c.wire.Call, Others: c.otherNodes,
			CheckServing: c.gate.check, SiteOf: c.siteOf, AbsentLeader: c.absentLeader,
		}
		o.Grace, o.Drain = streamGrace, c.drain
	}
	return o
}

// api returns the HTTP API of this node, or nil while the node is starting.
func (c *cluster) api() *api.API {
	if mon := c.monitor.Load(); mon != nil {
		return mon.apiServer
	}
	return nil
}

// handleEnded answers another node that asks for the list of logins that have ended. Tokens and
// tickets of these logins are no longer valid.
func (c *cluster) handleEnded(ctx context.Context, _ [32]byte, _ []byte) ([]byte, error) {
	if apiServer := c.api(); apiServer != nil {
		return apiServer.EndedSessions(ctx)
	}
	return nil, errStarting
}

// handleLocked tells another node which login sessions are locked.
func (c *cluster) handleLocked(context.Context, [32]byte, []byte) ([]byte, error) {
	if apiServer := c.api(); apiServer != nil {
		return apiServer.LockedSessions()
	}
	return nil, errStarting
}

// handleBeside tells another node which files beside a film a viewer may play.
func (c *cluster) handleBeside(ctx context.Context, _ [32]byte, body []byte) ([]byte, error) {
	if apiServer := c.api(); apiServer != nil {
		return apiServer.FilesBeside(ctx, body)
	}
	return nil, errStarting
}

// handlePeople sends another node the list of people that administrators have allowed.
func (c *cluster) handlePeople(ctx context.Context, _ [32]byte, _ []byte) ([]byte, error) {
	if apiServer := c.api(); apiServer != nil {
		return apiServer.JoinedPeople(ctx)
	}
	return nil, errStarting
}

// handleUses tells another node which of its viewers have lost the files that they read.
func (c *cluster) handleUses(ctx context.Context, _ [32]byte, body []byte) ([]byte, error) {
	if apiServer := c.api(); apiServer != nil {
		return apiServer.EndedUses(ctx, body)
	}
	return nil, errStarting
}

// handleRefresh answers the leader, which says that the list of ended logins has changed.
func (c *cluster) handleRefresh(ctx context.Context, _ [32]byte, _ []byte) ([]byte, error) {
	if apiServer := c.api(); apiServer != nil {
		return nil, apiServer.RefreshAccess(ctx)
	}
	return nil, errStarting
}

// otherNodes returns the ids of the other nodes that serve the library.
func (c *cluster) otherNodes() (ids []string) {
	for _, m := range c.ring.Members() {
		if string(m.ID) != c.self && servesLibrary(m) {
			ids = append(ids, string(m.ID))
		}
	}
	return ids
}

// leading returns the leader's tasks, or nil if this node does not lead.
func (c *cluster) leading() *LeaderTasks {
	if mon := c.monitor.Load(); mon != nil {
		return mon.leaderTasks.Load()
	}
	return nil
}

// shareChunk returns a chunk that another node has requested. If this node must load the chunk
// first, shareChunk returns a PendingChunk, from which the parts can be read as they arrive.
func (c *cluster) shareChunk(w teleplay.Want) (*teleplay.Chunk, peer.PendingChunk, error) {
	engine := c.engine.Load()
	if engine == nil {
		return nil, nil, errStarting
	}
	ch, loading, err := engine.ChunkForPeer(w)
	if loading == nil {
		return ch, nil, err
	}
	return nil, loading, nil
}

// noBots replaces the source that downloads from Telegram in a node that has no bots. It always
// fails.
type noBots struct{}

func (noBots) Fetch(context.Context, teleplay.Want, teleplay.Sink) error {
	return wording.Fail(teleplay.ErrUnavailable, "upstream_busy",
		texts.New("No other node has sent this part of the file in time, and this node has no bots to download it from Telegram.")).After(time.Second)
}

// openSource returns a source that gets each chunk from other nodes or from Telegram. The parameter
// telegram is the source that downloads with the bots of this node. openInventory must be called first.
func (c *cluster) openSource(telegram node.Source) *node.ClusterSource {
	c.source = &node.ClusterSource{
		Self: c.self, Peers: c.wire, TelegramSource: telegram, Offer: c.handover.sendOffer,
		Inventory: c.inventory.Load().ForReaders(), Downloaders: c.posts.downloaders,
		CanFetch: func(node string) bool { return c.ring.Downloads(ring.NodeID(node)) },
		Owners: func(id teleplay.ChunkID) node.Owners {
			p := c.ring.Snapshot().Owners(id)
			return node.Owners{Owner: string(p.Owner), Successor: string(p.Successor), NewOwner: p.NewOwner}
		},
	}
	return c.source
}

const (
	// streamGrace is how long streams to clients may continue after a node of a cluster was told to
	// stop. A film that is nearly over can end in this time. Players of other films continue at
	// another node.
	streamGrace = 30 * time.Second
	// requestGrace is how long a node that stops still answers running requests of other nodes,
	// after the streams to its clients have ended. After that, the other nodes must get their
	// chunks elsewhere.
	requestGrace = 3 * time.Second
)

// drain stops a node of the cluster as the signal SIGTERM would. The parameter node is the id of
// this node or of another one.
func (c *cluster) drain(ctx context.Context, node string) error {
	if node == c.self {
		c.log.Info("this node stops, because an administrator or another node has asked for it")
		c.stop(nil)
		return nil
	}
	if _, _, running := c.ring.Find(node); !running {
		return teleplay.Fail(teleplay.ErrNotFound, "", "There is no running node with this id.")
	}
	if err := c.call(ctx, node, "drain", struct{}{}, nil); err != nil {
		return fmt.Errorf("%w: %w", errNoResponse, err)
	}
	return nil
}

var errNoResponse = teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "The node did not respond to the request to stop. Check whether it is stopping.")

// handleDrain stops this node, because another node has asked for it.
func (c *cluster) handleDrain(ctx context.Context, _ [32]byte, _ []byte) ([]byte, error) {
	return nil, c.drain(ctx, c.self)
}
