package nodetest_test

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/catalog/lease"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
	"github.com/teleplay/teleplay/node/peer"
	"github.com/teleplay/teleplay/ring"
)

// member is one run of a simulated node, from its start to its end. It is built from the same parts
// as the real program.
type member struct {
	*ring.Ring
	c         *cluster
	number    int
	id        string
	identity  *ring.Identity
	wire      *peer.Wire
	machine   machine
	chunks    *cache.Cache
	disk      *cache.Disk // nil = the node has none
	inventory *inventory.Index
	ended     chan struct{} // closed when the node has released everything
	cluster   *node.ClusterSource
	engine    *node.Engine
	bots      *bots
	dead      atomic.Bool
	// corrupt damages the complete chunks that the node sends to other nodes; nil = they are
	// correct.
	corrupt atomic.Pointer[corruption]
	// owners returns the owners of a chunk for this node; nil = the ring determines them.
	owners atomic.Pointer[func(teleplay.ChunkID) node.Owners]
	lease  atomic.Pointer[lease.Lease] // the leader's lease, or nil if the node does not lead
	resign context.CancelFunc          // ends the node's attempts to become leader, and its leadership
	stop   context.CancelFunc
	run    sync.WaitGroup

	mu           sync.Mutex
	opened       map[int32]bool                     // for the message id of each film, whether a client has opened the film at this node
	loads        map[teleplay.ChunkID]teleplay.Sink // for each chunk that is being fetched, the Sink that receives it
	peerFailures map[teleplay.ChunkID]int           // for each chunk, the number of requests to other nodes that failed or were late
	progressAt   map[teleplay.ChunkID]time.Time     // for each chunk, when another node last reported bytes on its line
}

// corruption changes a chunk before a node sends it to others.
type corruption func(*teleplay.Chunk) *teleplay.Chunk

// start starts the simulated node with number i.
func (c *cluster) start(i int, id *ring.Identity, change ...func(*ring.Options)) *member {
	c.t.Helper()
	secrets, err := ring.NewSecrets(secret, "")
	if err != nil {
		c.t.Fatal(err)
	}
	o := ring.Options{
		Identity: id, Secrets: secrets, Name: fmt.Sprint(i), Site: c.machines[i].site, Bind: netip.AddrPortFrom(host(i), ring.DefaultPort),
		Listen: c.net.Listen, Log: c.log(i), Rand: rand.New(rand.NewPCG(c.seed, uint64(i))),
	}
	for n := range c.members {
		if n != i {
			o.Seeds = append(o.Seeds, netip.AddrPortFrom(host(n), ring.DefaultPort).String())
		}
	}
	for _, f := range change {
		f(&o)
	}
	m := &member{
		c: c, number: i, id: string(id.ID()), identity: id, chunks: cache.Open(cache.Options{Memory: 2 << 30}), bots: c.telegram.bots(i),
		machine: c.machines[i], ended: make(chan struct{}),
		opened: map[int32]bool{}, loads: map[teleplay.ChunkID]teleplay.Sink{}, peerFailures: map[teleplay.ChunkID]int{},
		progressAt: map[teleplay.ChunkID]time.Time{},
	}
	if m.Ring, err = ring.New(o); err != nil {
		c.t.Fatal(err)
	}
	m.openDisk()
	m.wire = peer.New(peer.Options{
		IsFar: func(node string) bool {
			site := cmp.Or(m.machine.site, "default")
			return slices.ContainsFunc(m.Ring.Members(), func(o ring.Member) bool { return string(o.ID) == node && o.Site != site })
		},
		Certificate: id.Certificate(),
		Trusted:     m.Trusted, Find: m.Find, RingAndEpoch: m.RingAndEpoch, ComparePeer: m.ComparePeer,
		GetChunk: m.share, NodeID: func(key [32]byte) string { return string(ring.Fingerprint(key).ID()) }, Calls: m.callHandler,
		OwnsChunk: func(id teleplay.ChunkID) bool {
			p := m.Snapshot().Owners(id)
			return string(p.Owner) == m.id || string(p.Successor) == m.id
		},
		Dial: func(ctx context.Context, address string) (net.Conn, error) { return c.net.Dial(ctx, host(i), address) },
		Log:  c.log(i),
	})
	m.cluster = &node.ClusterSource{
		Self: m.id, Peers: checkedWire{m.wire, m}, TelegramSource: m.bots, Offer: m.offer,
		CanFetch: func(id string) bool { return m.CanFetch(ring.NodeID(id)) },
		Owners: func(id teleplay.ChunkID) node.Owners {
			if f := m.owners.Load(); f != nil {
				return (*f)(id)
			}
			p := m.Snapshot().Owners(id)
			return node.Owners{Owner: string(p.Owner), Successor: string(p.Successor), NewOwner: p.NewOwner}
		},
	}
	readAhead := 2 * node.DefaultReadAhead
	if m.machine.noBot {
		m.cluster.TelegramSource, readAhead = noBots{}, node.DefaultReadAhead
	}
	m.cluster.Downloaders, m.cluster.Inventory = m.Downloaders, m.inventory.ForReaders()
	m.engine = node.New(node.Options{
		Source: checkedSource{m.cluster, m},
		Cache:  m.chunks, Disk: m.disk, ReadAhead: readAhead, MemoryBudget: m.machine.memory, Log: c.log(i),
	})
	ln, err := c.net.ListenStream(netip.AddrPortFrom(host(i), ring.DefaultPort+1))
	if err != nil {
		c.t.Fatal(err)
	}
	var life context.Context
	life, m.stop = context.WithCancel(context.Background())
	m.run.Go(func() { m.checkEnded("gossip", m.Ring.Run(life)) })
	m.run.Go(func() { m.checkEnded("the protocol between nodes", m.wire.Run(life, ln)) })
	m.run.Go(func() { m.reportTelegram(life) })
	m.run.Go(func() { m.inventory.Run(life) })
	var candidacy context.Context
	candidacy, m.resign = context.WithCancel(life)
	m.run.Go(func() { m.runForLeader(candidacy) })
	m.SetWeight(1)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.members[i], c.lives = m, append(c.lives, m)
	return m
}

// reportTelegram tells the other nodes by gossip whether this node can fetch from Telegram.
func (m *member) reportTelegram(ctx context.Context) {
	able, said := false, time.Time{}
	for ; ctx.Err() == nil; _ = sleep(ctx, time.Second) {
		if now := !m.bots.flooded() && !m.machine.noBot && !m.c.telegram.cutOff.Load(); now != able || time.Since(said) >= 4*time.Second {
			able, said = now, time.Now()
			o := ring.TelegramAccess{}
			if able {
				o.Lanes = 4
			} else if m.bots.flooded() {
				o.Blocked = []ring.Blocked{{Bot: int64(m.number), Until: time.Now().Add(time.Second)}}
			}
			m.SetTelegramAccess(o)
		}
	}
}

func (m *member) checkEnded(what string, err error) {
	if err != nil {
		m.c.t.Errorf("at node %d, %s ended with an error: %v", m.number, what, err)
	}
}

// share answers another node's request for a chunk. If corrupt is set, it damages a complete chunk.
func (m *member) share(w teleplay.Want) (*teleplay.Chunk, peer.PendingChunk, error) {
	ch, pending, err := m.engine.ChunkForPeer(w)
	if f := m.corrupt.Load(); f != nil && ch != nil {
		ch = (*f)(ch)
	}
	if pending == nil {
		return ch, nil, err
	}
	return nil, pending, nil
}

// offer offers chunks to the node with id to, which then fetches them from this node. It returns
// how many of these chunks the other node then has.
func (m *member) offer(ctx context.Context, to string, list []node.Offer) int {
	for _, o := range m.c.alive() {
		if o.id == to && m.wire.Ready(to) {
			return o.engine.FetchOffers(ctx, m.id, o.wire, list)
		}
	}
	return 0
}

// kill ends the node's process without a shutdown. Its connections break, but it does not tell the
// other nodes that it ends.
func (m *member) kill() {
	if m.dead.Swap(true) {
		return
	}
	m.c.net.Kill(host(m.number))
	m.release()
}

// crash simulates a power cut: the node disappears, and its connections to other nodes stay open.
func (m *member) crash() {
	m.dead.Store(true)
	m.c.net.Crash(host(m.number))
	m.release()
}

// shutDown ends the node in an orderly way. Another node may become leader. The node hands over its
// most useful chunks, and running transfers to other nodes have some seconds to finish. Its clients
// then change to other nodes.
func (m *member) shutDown() {
	m.resign()
	m.Drain()
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	m.cluster.HandOver(ctx, m.engine.Hot())
	time.Sleep(3 * time.Second)
	m.dead.Store(true)
	m.engine.Close()
	m.stop()
	m.run.Wait()
	m.release()
}

func (m *member) release() {
	m.c.stopping.Go(func() {
		m.engine.Close()
		m.stop()
		m.run.Wait()
		m.chunks.Close()
		if m.disk != nil {
			m.checkEnded("the disk cache", m.disk.Close())
		}
		close(m.ended)
	})
}

// restart starts the node again with the same key.
func (m *member) restart() *member { return m.c.start(m.number, m.identity) }
