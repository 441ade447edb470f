package keep

import (
	"cmp"
	"encoding/binary"
	"maps"
	"slices"
	"time"

	"github.com/bits-and-blooms/bitset"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxQueue bounds the jobs that a plan lists. It lasts for minutes, and the next plan lists the next ones.
	maxQueue = 1024
	// The inventory shows a stored chunk within about a second. Until then, but at most for keptMemory, the
	// planner remembers the job.
	keptMemory = time.Minute
	// The planner remembers a job for a wish for filledMemory while its chunks are in the window. So a disk that
	// loses them at once causes no endless downloads.
	filledMemory = 30 * time.Minute
)

// site has the plans and the running orders for the nodes of one site.
type site struct {
	name  string
	o     *Options
	nodes []*node // the leader first, then the other present ones
	// A leader that has never seen a kept file may have lost its library, and a restore would bring the keeps back.
	// So the site releases nothing before firstRelease, or before a list has a file.
	firstRelease time.Time
	// A leader that has just started may not know all nodes, and so not all room. Before firstCut, the site gives up no
	// file to complete another one, unless an administrator changes the limit.
	firstCut time.Time
	// nextRelease is when the planner may ask again whether chunks can be released; see postponeReleases.
	nextRelease time.Time
	// withheld has the posts that Options.Releasable has refused, with the time to ask again.
	withheld  map[posts.Key]time.Time
	arriving  map[posts.Key]bool // see awaitsSpares
	nextSpare time.Time          // the end of the pause after a spare could not be copied; zero = there is none

	keeping  keeping
	window   window
	throttle throttle
	running  []*job
	jobs     map[posts.Key][]*job // by post: the running jobs, and the finished ones that are still remembered
}

// node is a node that is present, or whose return the planner waits for.
type node struct {
	inventory.Node
	usable

	pause                backoff // after the node has failed to answer
	noKeeping, noFilling backoff // after the disk has not taken a chunk of the class
	diskFailure          Failure // why it has not
	held                 int64   // the room for the kept files that the site has begun; see planKeeping

	release     []Span // what the node must still release
	protected   []Span // what the node protects
	protectedAt time.Time
	busy        bool // an order to protect or release is on its way
	releasing   bool // that order releases something
}

// usable says which orders a node may get now.
type usable struct{ reachable, keeps, fills bool }

// job is a Fill for a node.
type job struct {
	Fill
	node              *node
	address           posts.Address
	local             bool // nothing is downloaded: the node has the chunks, or copies them from the leader
	started, finished time.Time
}

func newSite(name string, o *Options) *site {
	waited := time.Now().Add(o.Wait)
	return &site{
		name: name, o: o, firstRelease: waited, firstCut: waited, throttle: newThrottle(o.Rate),
		withheld: map[posts.Key]time.Time{}, jobs: map[posts.Key][]*job{}, arriving: map[posts.Key]bool{},
	}
}

// update takes the current state of the nodes, and marks the plans that it outdates.
func (s *site) update(states []inventory.Node) {
	before := s.nodes
	changed := len(states) != len(before)
	s.nodes = make([]*node, 0, len(states))
	for _, state := range states {
		n := &node{}
		if i := slices.IndexFunc(before, func(n *node) bool { return n.ID == state.ID }); i >= 0 {
			n = before[i]
		}
		var u usable
		u.reachable = state.Present && state.Room.Size > 0 && !n.pause.active()
		u.keeps = u.reachable && !state.Draining && !n.noKeeping.active()
		u.fills = u.reachable && !state.Draining && !n.noFilling.active() && (s.o.Fills == nil || s.o.Fills(state.ID))
		changed = changed || n.ID != state.ID || u != n.usable || state.Present != n.Present || state.Pending != n.Pending ||
			state.Room.FilledLimit != n.Room.FilledLimit
		// The free space matters only if something has no room.
		if state.Room.Kept != n.Room.Kept || (s.keeping.lacksRoom() && (state.Room.KeptLimit != n.Room.KeptLimit || state.KeepSize != n.KeepSize)) {
			s.keeping.grown = true
		}
		if !u.reachable { // the node may restart, and then protects nothing
			n.protectedAt, n.release = time.Time{}, nil
		}
		n.Node, n.usable = state, u
		s.nodes = append(s.nodes, n)
	}
	self := s.o.Inventory.Self()
	slices.SortFunc(s.nodes, func(a, b *node) int {
		return cmp.Or(compareBool(b.ID == self, a.ID == self), cmp.Compare(a.Absent, b.Absent), compareBool(b.Present, a.Present), cmp.Compare(a.ID, b.ID))
	})
	if changed {
		s.outdate()
	}
}

func compareBool(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}

func (s *site) outdate() { s.keeping.stale, s.window.stale = true, true }

// forgetOld forgets the finished jobs and the failures that no longer matter.
func (s *site) forgetOld() {
	s.forgetJobs(func(j *job) bool {
		if j.Class == teleplay.ClassFilled {
			return time.Since(j.finished) > filledMemory
		}
		if time.Since(j.finished) > keptMemory {
			s.outdate()
			return true
		}
		s.keeping.grown = true // the node's kept bytes may be the same, if it has lost other chunks meanwhile
		_, kept := s.chunks(j.node, j.Post)
		return kept.IsSuperSet(j.set())
	})
	expired := func(end time.Time) bool {
		over := time.Now().After(end)
		if over {
			s.outdate()
		}
		return over
	}
	if !s.nextSpare.IsZero() && expired(s.nextSpare) {
		s.nextSpare = time.Time{}
	}
	maps.DeleteFunc(s.throttle.failed, func(_ posts.Key, f failedPost) bool { return expired(f.at.Add(failureMemory)) })
	maps.DeleteFunc(s.throttle.lost, func(_ int64, end time.Time) bool { return expired(end) })
	maps.DeleteFunc(s.withheld, func(_ posts.Key, end time.Time) bool { return expired(end) })
}

// forgetJobs forgets the finished jobs for which forget returns true.
func (s *site) forgetJobs(forget func(*job) bool) {
	for post, jobs := range s.jobs {
		s.setJobs(post, slices.DeleteFunc(jobs, func(j *job) bool { return !j.finished.IsZero() && forget(j) }))
	}
}

func (s *site) setJobs(post posts.Key, jobs []*job) {
	s.jobs[post] = jobs
	if len(jobs) == 0 {
		delete(s.jobs, post)
	}
}

// chunks returns the indexes of the chunks of a post that a node has, and of those that it keeps.
func (s *site) chunks(n *node, post posts.Key) (all, kept *bitset.BitSet) {
	return setsOf(s.o.Inventory.Chunks(n.ID, post))
}

func setsOf(states inventory.Post) (all, kept *bitset.BitSet) {
	anyBit, bothBits := make([]uint64, (len(states)+15)/16), make([]uint64, (len(states)+15)/16)
	for i := 0; i*8 < len(states); i++ { // 32 chunks at a time, with two bits each
		var b [8]byte
		copy(b[:], states[i*8:])
		w := binary.LittleEndian.Uint64(b[:])
		anyBit[i/2] |= evenBits(w|w>>1) << (i % 2 * 32)
		bothBits[i/2] |= evenBits(w&(w>>1)) << (i % 2 * 32)
	}
	return bitset.From(anyBit), bitset.From(bothBits)
}

// evenBits returns the bits 0, 2, 4 … 62 of w as the bits 0 to 31.
func evenBits(w uint64) uint64 {
	w &= 0x5555555555555555
	w = (w | w>>1) & 0x3333333333333333
	w = (w | w>>2) & 0x0f0f0f0f0f0f0f0f
	w = (w | w>>4) & 0x00ff00ff00ff00ff
	w = (w | w>>8) & 0x0000ffff0000ffff
	return (w | w>>16) & 0xffffffff
}

// ordered returns the chunks of a post that a node was told to store with this class, as far as the planner
// remembers the jobs.
func (s *site) ordered(n *node, post posts.Key, class teleplay.ChunkClass) *bitset.BitSet {
	chunks := new(bitset.BitSet)
	for _, j := range s.jobs[post] {
		if j.node == n && j.Class == class {
			for i := j.First; i < j.End; i++ {
				chunks.Set(i)
			}
		}
	}
	return chunks
}

// place returns the index of the node that gets a chunk: its owner, or else the node with most room. room has
// the room of each node. It returns -1 if no node has any.
func (s *site) place(post teleplay.Segment, index uint, room []int64) int {
	var owner string
	if s.o.Owner != nil {
		owner = s.o.Owner(s.name, chunkOf(post.Key(), index))
	}
	best := -1
	for i, n := range s.nodes {
		switch {
		case room[i] <= 0:
		case n.ID == owner:
			return i
		case best < 0 || room[i]/extentUnit > room[best]/extentUnit:
			best = i
		}
	}
	return best
}

// extentUnit makes place compare the room in steps, so that it seldom splits an extent between nodes.
const extentUnit = 16 * teleplay.ExtentChunks * teleplay.ChunkSize

// queue has jobs that are not started yet, the most urgent first.
type queue struct {
	jobs   []*job
	failed map[posts.Key]bool // the failed posts that have a job in the queue
}

func (q *queue) full() bool { return len(q.jobs)-len(q.failed) >= maxQueue }

// add adds a chunk to the last job, or as a new one. A post that has failed gets only one job, which tests
// whether it works again.
func (s *site) add(q *queue, n *node, post teleplay.Segment, index uint, class teleplay.ChunkClass, local bool) {
	if len(q.jobs) > 0 {
		if j := q.jobs[len(q.jobs)-1]; j.node == n && j.Post == post.Key() && j.End == index && index%teleplay.ExtentChunks != 0 {
			j.End++
			return
		}
	}
	if q.full() {
		return
	}
	if f, failed := s.throttle.failed[post.Key()]; failed && !local {
		if f.gone || q.failed[post.Key()] {
			return
		}
		if q.failed == nil {
			q.failed = map[posts.Key]bool{}
		}
		q.failed[post.Key()] = true
	}
	fill := Fill{Span: Span{post.Key(), index, index + 1}, PostSize: post.Size, Class: class}
	q.jobs = append(q.jobs, &job{Fill: fill, node: n, address: post.Address, local: local})
}
