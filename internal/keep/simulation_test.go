package keep

import (
	"context"
	"encoding/json"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	mib          = teleplay.ChunkSize
	inventoryLag = 900 * time.Millisecond // until the leader knows of a change on another node
	lineLatency  = 500 * time.Millisecond
)

// simulation has a real planner and real workers, with simulated disks, catalog and Telegram. Its first node
// leads. Tests change its fields with do.
type simulation struct {
	t       *testing.T
	index   inventory.Memory
	options Options
	planner *Planner
	stop    func()
	lookups atomic.Int64 // of posts in the inventory

	mu         sync.Mutex
	nodes      []*simNode
	files      []teleplay.File
	limit      int64
	sites      map[int32][]string
	listErr    error
	listChange chan struct{}
	wishes     []Wish
	night      []Wish
	fetchNight bool
	rate       int64                                  // of the line, in bytes a second
	lineFree   time.Time                              // when the line has sent all that was asked for
	refuse     func(teleplay.ChunkID) error           // Telegram's error; nil = none
	downloads  []teleplay.ChunkID                     // in the order in which they began
	counts     struct{ tries, orders, listReads int } // tries are requests to Telegram
}

// simNode is a node and its disk. Its cache is always full of other films.
type simNode struct {
	sim *simulation
	inventory.Node
	worker    *Worker
	chunks    map[teleplay.ChunkID]teleplay.ChunkClass
	cached    []teleplay.ChunkID // the chunks that are not kept, oldest first
	protected map[teleplay.ChunkID]bool
	unsent    map[teleplay.ChunkID]bool // changes that the inventory does not have yet
	broken    bool                      // the disk cannot be written
	keptLimit int                       // in chunks; the planner learns it only with publish
}

// nodeWith returns a node with a cache of this many MiB, and twice its default share for kept files as free space.
func nodeWith(id string, cacheMiB, keepMiB int64) inventory.Node {
	space := cache.SpaceFor(mib)
	return inventory.Node{
		Member: inventory.Member{ID: id, Name: "node " + id, Site: "home"}, Present: true, HasInventory: true, KeepSize: keepMiB * mib,
		Room: cache.Room{Size: cacheMiB * space, FilledLimit: cacheMiB / 2 * space, KeptLimit: 2 * keepMiB * space},
	}
}

func equalNodes(n int, cacheMiB, keepMiB int64) (nodes []inventory.Node) {
	for i := range n {
		nodes = append(nodes, nodeWith(string(rune('a'+i)), cacheMiB, keepMiB))
	}
	return nodes
}

func key(number int32) posts.Key { return posts.Key{Number: number} }

func fileOf(post int32, size int64) teleplay.File { return teleplay.File{Message: post, Size: size} }

// filesOf returns files of equal size with the posts 1 to n.
func filesOf(n int32, size int64) (files []teleplay.File) {
	for post := range n {
		files = append(files, fileOf(post+1, size))
	}
	return files
}

// simulate runs a test with a simulated clock. The test must call start.
func simulate(t *testing.T, nodes []inventory.Node, test func(*simulation)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		s := &simulation{t: t, index: inventory.NewMemory(nodes[0]), rate: 25 * mib, listChange: make(chan struct{}), stop: func() {}}
		s.options = withoutLosses(Options{
			Inventory: countingIndex{s.index.Index, &s.lookups}, Keeps: s, Owner: s.owner, Send: s.send, Epoch: 1,
			KeepsChanged: func() <-chan struct{} { return read(s, func() chan struct{} { return s.listChange }) },
			Wishes:       func(context.Context) []Wish { return read(s, func() []Wish { return s.wishes }) },
			Night: func(context.Context) (wishes []Wish, fetch bool) {
				s.do(func() { wishes, fetch = s.night, s.fetchNight })
				return wishes, fetch
			},
		})
		for _, n := range nodes {
			s.add(n)
		}
		defer func() {
			s.stop()
			for _, n := range s.nodes {
				n.worker.Close()
			}
		}()
		test(s)
	})
}

type countingIndex struct {
	*inventory.Index
	lookups *atomic.Int64
}

func (x countingIndex) Chunks(node string, post posts.Key) inventory.Post {
	x.lookups.Add(1)
	return x.Index.Chunks(node, post)
}

func (s *simulation) do(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
}

func read[T any](s *simulation, f func() T) (v T) {
	s.do(func() { v = f() })
	return v
}

func (s *simulation) add(state inventory.Node) *simNode {
	n := &simNode{sim: s, Node: state, chunks: map[teleplay.ChunkID]teleplay.ChunkClass{}, keptLimit: int(state.Room.KeptLimit / cache.SpaceFor(mib))}
	n.worker = OpenWorker(WorkerOptions{Disk: n, Fill: n.fill, Copy: n.copy, Epoch: func() uint64 { return 1 }})
	s.do(func() { s.nodes = append(s.nodes, n) })
	s.index.SetNode(state)
	return n
}

// start starts a new planner, after it has stopped the previous one.
func (s *simulation) start() {
	s.stop()
	ctx, cancel := context.WithCancel(s.t.Context())
	planner, ended := New(s.options), make(chan struct{})
	go func() { defer close(ended); planner.Run(ctx) }()
	s.planner, s.stop = planner, func() { cancel(); <-ended }
}

func (s *simulation) wait(d time.Duration) {
	sleep.For(s.t.Context(), d)
	synctest.Wait()
}

// editCatalog changes the catalog.
func (s *simulation) editCatalog(edit func()) {
	s.do(func() {
		edit()
		close(s.listChange)
		s.listChange = make(chan struct{})
	})
}

func (s *simulation) keep(files ...teleplay.File) { s.editCatalog(func() { s.files = files }) }
func (s *simulation) setLimit(bytes int64)        { s.editCatalog(func() { s.limit = bytes }) }
func (s *simulation) wish(wishes ...Wish)         { s.do(func() { s.wishes = wishes }) }

func (s *simulation) FilesAndSites(context.Context) (files []teleplay.File, sites map[int32][]string, err error) {
	s.do(func() { files, sites, err = s.files, s.sites, s.listErr; s.counts.listReads++ })
	return files, sites, err
}

func (s *simulation) Limit(context.Context) (int64, error) {
	return read(s, func() int64 { return s.limit }), nil
}

// owner is rendezvous hashing over the site's present nodes, which ignores their room.
func (s *simulation) owner(site string, id teleplay.ChunkID) (owner string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var best uint64
	for _, n := range s.nodes {
		if sum := rand.NewPCG(id.Extent().Uint64(), uint64(n.ID[0])).Uint64(); n.Present && n.Site == site && sum >= best {
			owner, best = n.ID, sum
		}
	}
	return owner
}

// send passes an order as JSON, with the time limit of calls between nodes.
func (s *simulation) send(ctx context.Context, to string, o Order) (Result, error) {
	var n simNode
	s.do(func() {
		s.counts.orders++
		n = *s.nodes[slices.IndexFunc(s.nodes, func(n *simNode) bool { return n.ID == to })]
	})
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	if sleep.For(ctx, time.Millisecond) != nil || !n.Present {
		return Result{}, errors.New("no answer")
	}
	var received Order
	if b, err := json.Marshal(o); err != nil || json.Unmarshal(b, &received) != nil {
		s.t.Errorf("the order %+v is no JSON", o)
	}
	return n.worker.Do(ctx, received)
}

// change changes the state of a node, and tells the inventory at once.
func (n *simNode) change(edit func(*inventory.Node)) {
	n.sim.do(func() { edit(&n.Node); n.publish() })
}

// setPresent stops or starts a node. It loses its protected chunks.
func (n *simNode) setPresent(present bool) {
	n.change(func(state *inventory.Node) { state.Present, state.Pending, n.protected = present, false, nil })
}

func (n *simNode) publish() {
	for id := range n.unsent {
		if class, ok := n.chunks[id]; ok {
			n.sim.index.Put(n.ID, id, class)
		} else {
			n.sim.index.Remove(n.ID, id)
		}
	}
	n.unsent, n.Room.Kept = nil, int64(n.keptChunks())*cache.SpaceFor(mib)
	n.sim.index.SetNode(n.Node)
}

func (n *simNode) keptChunks() int { return len(n.chunks) - len(n.cached) }

func (n *simNode) changed(id teleplay.ChunkID) {
	if n.unsent == nil {
		n.unsent = map[teleplay.ChunkID]bool{}
		time.AfterFunc(inventoryLag, func() { n.sim.do(n.publish) })
	}
	n.unsent[id] = true
}

func (n *simNode) remove(id teleplay.ChunkID) {
	if class, ok := n.chunks[id]; ok && class != teleplay.ClassKept {
		n.cached = slices.DeleteFunc(n.cached, func(o teleplay.ChunkID) bool { return o == id })
	}
	delete(n.chunks, id)
	n.changed(id)
}

func (n *simNode) put(id teleplay.ChunkID, class teleplay.ChunkClass) {
	n.remove(id)
	if n.chunks[id] = class; class != teleplay.ClassKept {
		n.cached = append(n.cached, id)
	}
}

// store evicts as early as a full cache may: a filled chunk pushes out all chunks that are not protected.
func (n *simNode) store(id teleplay.ChunkID, class teleplay.ChunkClass) error {
	if n.broken {
		return teleplay.ErrUnavailable
	}
	if class == teleplay.ClassKept {
		if n.chunks[id] != class && n.keptChunks() >= n.keptLimit {
			return cache.ErrDiskFull
		}
		n.put(id, class)
		return nil
	}
	if _, ok := n.chunks[id]; ok {
		return nil
	}
	filled := int64(1)
	for _, o := range slices.Clone(n.cached) {
		switch {
		case !n.protected[o]:
			n.remove(o)
		case n.chunks[o] == teleplay.ClassFilled:
			filled++
		}
	}
	if filled*cache.SpaceFor(mib) > n.Room.FilledLimit {
		return cache.ErrDiskFull
	}
	n.put(id, class)
	return nil
}

func (n *simNode) Class(id teleplay.ChunkID) (class teleplay.ChunkClass, ok bool) {
	n.sim.do(func() { class, ok = n.chunks[id] })
	return class, ok
}

// SetClass is only used to release. The full cache evicts such a chunk at once.
func (n *simNode) SetClass(id teleplay.ChunkID, _ teleplay.ChunkClass) bool {
	n.sim.do(func() { n.remove(id) })
	return true
}

func (n *simNode) Protect(ids []teleplay.ChunkID, _ time.Duration) {
	n.sim.do(func() {
		n.protected = map[teleplay.ChunkID]bool{}
		for _, id := range ids {
			n.protected[id] = true
		}
	})
}

func (n *simNode) fill(ctx context.Context, id teleplay.ChunkID, size int, class teleplay.ChunkClass) (downloaded bool, err error) {
	s, took := n.sim, 5*time.Millisecond
	s.do(func() {
		if s.holder(n.Site, id) != nil {
			return
		}
		s.counts.tries++
		if s.refuse != nil {
			if err = s.refuse(id); err != nil {
				return
			}
		}
		s.lineFree = teleplay.Later(s.lineFree, time.Now()).Add(time.Duration(int64(size) * int64(time.Second) / s.rate))
		s.downloads, downloaded, took = append(s.downloads, id), true, time.Until(s.lineFree)+lineLatency
	})
	if ended := sleep.For(ctx, took); ended != nil || err != nil {
		return false, errors.Join(err, ended)
	}
	return downloaded, read(s, func() error { return n.store(id, class) })
}

// holder returns a present node of the site that has a chunk, or nil.
func (s *simulation) holder(site string, id teleplay.ChunkID) *simNode {
	for _, n := range s.nodes {
		if _, ok := n.chunks[id]; ok && n.Present && n.Site == site {
			return n
		}
	}
	return nil
}

func (s *simulation) downloaded() []teleplay.ChunkID {
	return read(s, func() []teleplay.ChunkID { return slices.Clone(s.downloads) })
}
