// Package inventory knows which chunks each node of the cluster has on its disk, and how much room
// the nodes have. It follows this node's disk directly, and asks each other node for its changes.
// It remembers what absent nodes keep, also across restarts. On the leader it also counts what the catalog has
// noted, and decides when these notes change.
package inventory

import (
	"cmp"
	"context"
	"crypto/rand"
	"log/slog"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Member is a running node of the cluster.
type Member struct {
	ID       string         `json:"id"` // "" for a node without a cluster
	Name     string         `json:"name"`
	Site     string         `json:"site"`
	Address  netip.AddrPort `json:"address,omitzero"` // for gossip
	Draining bool           `json:"-"`                // whether the node will stop soon
}

// Node describes one node of the cluster and its disk. It may be this node.
type Node struct {
	Member
	Present bool          // whether the node runs and answers
	Pending bool          // whether the node has just appeared and not answered yet, so that its chunks are unknown
	Absent  time.Duration // how long the node has not been present, counted only while this node runs
	// HasInventory is false for a node that has never answered. Its chunks and its room are unknown.
	HasInventory bool
	Cache        string     // see cache.Disk.ID; "" = it has no disk cache, or has not said which
	Room         cache.Room // the zero value for a node without a disk cache
	// KeepSize is the node's share of the default limit for kept files, in bytes: half of the disk
	// space that is free or has chunks. It may exceed Room.KeptLimit.
	KeepSize    int64
	KeepSizeSet bool // whether the operator has chosen KeepSize instead
}

// Options configure an Index.
type Options struct {
	Self     Member
	Disk     *cache.Disk // nil = this node has no disk cache
	KeepSize *int64      // this node's Node.KeepSize; nil = the default

	// Members returns the running nodes, and a channel that is closed when they change. nil = this
	// node has no cluster, and Call and File are not used.
	Members func() ([]Member, <-chan struct{})
	// Unasked returns the nodes that run but are no Members, because they have another version. nil = there are none.
	Unasked func() []string
	// Call returns what Index.Handle of another node returns for body.
	Call func(ctx context.Context, node string, body []byte) ([]byte, error)
	File string // where the kept chunks of the other nodes are saved; "" = nowhere
	Log  *slog.Logger
}

// Index knows which chunks each node has. Its methods are safe for concurrent use, and wait neither
// for another node nor for a disk. In all of them, the site "" means the site of this node.
type Index struct {
	o       Options
	run     string        // random; tells other nodes that this node has restarted
	stopped chan struct{} // closed when Run ends

	saveFailed bool // whether the last write of Options.File has failed; only Run uses it

	mu       sync.RWMutex
	nodes    []*node // this node and all others, sorted by id
	self     *node
	version  uint64              // counts the changes of this node's chunks
	versions [bucketCount]uint64 // the version of each bucket's last change; all differ
	unsaved  bool                // whether Options.File is out of date
	unasked  []string            // the last result of Options.Unasked
	removed  map[string]bool     // see Forget
	notes    []Note              // as the catalog has them; never modified, only replaced
	doubted  bool                // see DoubtNotes
	released map[posts.Key]bool  // see ExpectRelease
	changed  signal              // any change
	ownDisk  signal              // a change of this node's chunks
}

// node is the state of one node. Node.Absent does not include the time since absentSince.
type node struct {
	Node
	running     bool // whether the node is among Options.Members
	absentSince time.Time
	chunks      chunks
	keptPosts   map[posts.Key]Post // a copy of the kept chunks for the notes; nil = they have changed
}

// New returns an Index that follows o.Disk and has the nodes in o.File. It calls other nodes only
// while Run is running.
func New(o Options) *Index {
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	if o.Unasked == nil {
		o.Unasked = func() []string { return nil }
	}
	x := &Index{o: o, run: rand.Text(), stopped: make(chan struct{}), removed: map[string]bool{}, released: map[posts.Key]bool{}}
	x.self = x.add(o.Self)
	x.self.Present, x.self.HasInventory = true, true
	for i := range x.versions {
		x.version++
		x.versions[i] = x.version
	}
	if o.Members != nil {
		x.load()
		members, _ := o.Members()
		x.setMembers(members)
	}
	if o.Disk != nil {
		o.Disk.Watch(x.setOwnChunk)
	}
	return x
}

func (x *Index) setOwnChunk(id teleplay.ChunkID, class teleplay.ChunkClass, present bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.self.set(id, class, present)
	x.version++
	x.versions[bucketOf(id.Key())] = x.version
	x.ownDisk.send()
	x.changed.send()
}

func (n *node) set(id teleplay.ChunkID, class teleplay.ChunkClass, present bool) {
	if old, _ := n.chunks.post(id.Key()).Class(id.Index); old == teleplay.ClassKept || class == teleplay.ClassKept {
		n.keptPosts = nil
	}
	n.chunks.set(id, class, present)
}

// find returns the node with this id, or nil. The caller holds the lock.
func (x *Index) find(id string) *node {
	if i := slices.IndexFunc(x.nodes, func(n *node) bool { return n.ID == id }); i >= 0 {
		return x.nodes[i]
	}
	return nil
}

// add returns the node for a member, and adds it as an absent node if it is new. The caller holds
// the lock.
func (x *Index) add(m Member) *node {
	n := x.find(m.ID)
	if n == nil {
		n = &node{Node: Node{Member: m}, absentSince: time.Now()}
		x.nodes = append(x.nodes, n)
		slices.SortFunc(x.nodes, func(a, b *node) int { return cmp.Compare(a.ID, b.ID) })
	}
	return n
}

// Self returns the id of this node.
func (x *Index) Self() string { return x.o.Self.ID }

// Nodes returns this node, the other running nodes, and the absent ones that keep chunks, sorted by
// id. Of an absent node it has what that node said last.
func (x *Index) Nodes() []Node {
	own := x.ownRoom()
	x.mu.RLock()
	defer x.mu.RUnlock()
	list := make([]Node, len(x.nodes))
	for i, n := range x.nodes {
		list[i] = n.now()
		if n == x.self && x.o.Disk != nil {
			own.copyTo(&list[i])
		}
	}
	return list
}

// HasUnasked reports whether a node runs that cannot say which chunks it has, until it is upgraded.
func (x *Index) HasUnasked() bool {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return len(x.unasked) > 0
}

func (n *node) now() Node {
	now := n.Node
	if !n.Present {
		now.Absent += time.Since(n.absentSince)
	}
	return now
}

// room has the fields of Node that a node tells the others.
type room struct {
	Room        cache.Room `json:"room"`
	KeepSize    int64      `json:"keep_size"`
	KeepSizeSet bool       `json:"keep_size_set"`
	Cache       string     `json:"cache,omitempty"`
}

func (r room) copyTo(n *Node) {
	n.Room, n.KeepSize, n.KeepSizeSet, n.Cache = r.Room, r.KeepSize, r.KeepSizeSet, r.Cache
}

// ownRoom must be called without the lock, because the disk cache calls setOwnChunk with its own.
func (x *Index) ownRoom() room {
	if x.o.Disk == nil {
		return room{}
	}
	r := x.o.Disk.Room()
	if x.o.KeepSize != nil {
		return room{r, *x.o.KeepSize, true, x.o.Disk.ID()}
	}
	return room{r, (r.Free + r.Read + r.Filled + r.Kept) / 2, false, x.o.Disk.ID()}
}

// Changed returns a channel that is closed at the next change of a node or of its chunks. To miss
// no change, call Changed first, then read the state, then wait on the channel.
func (x *Index) Changed() <-chan struct{} {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.changed.next()
}

// signal wakes all goroutines that wait for an event. Index.mu guards it.
type signal struct{ c chan struct{} }

func (s *signal) next() <-chan struct{} {
	if s.c == nil {
		s.c = make(chan struct{})
	}
	return s.c
}

func (s *signal) send() {
	if s.c != nil {
		close(s.c)
		s.c = nil
	}
}
