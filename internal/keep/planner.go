// Package keep brings films to the disks of a site before anybody needs them.
//
// Watchers and Night say what viewers will need, and the catalog says what people keep at home. The Planner on
// the leader compares both with the inventory, and sends orders to the Worker of each node:
//
//  1. window.go cuts the wishes to the room for filled chunks, and the nodes protect that window.
//  2. keeping.go decides which kept files have room, and what the nodes release. last_copies.go protects the files
//     that Telegram has lost. spares.go copies the kept chunks of the leader to other nodes.
//  3. dispatch.go starts the jobs of both plans, as fast as throttle.go allows: first for viewers, then for kept
//     files, then for the night.
//
// A missing chunk goes to a node that has it in its cache, else to its owner, else to the node with most room. So the room
// of the nodes adds up, and a change of the ring moves nothing. Without a leader nothing
// is fetched for later, but all that is stored still plays.
//
// The planner reacts to changes like this; throttle.go handles flood waits and failed downloads:
//
//   - A node is absent: its kept chunks and its room count for Options.Wait. Then the other nodes fetch these chunks.
//     After its return, second copies stay until their room is needed.
//   - A disk is full: other nodes store the chunks, or the progress names the problem. No file is given up.
//   - A limit is lowered: files are released from the end of the list. Chunks above a node's own limit are first copied to
//     a node with room.
//   - A channel is lost: its chunks are neither fetched nor released, and nothing waits for them.
//   - A node is removed: evacuation.go first copies what only that node has.
//   - A file leaves the list: its chunks become ordinary cached ones. A failed read of the list releases no file.
//
// The packages below it:
//
//   - athome has the rules of "Keep at home" for the API and the bot.
//   - inventory knows which node has which chunks.
//   - whereabouts says where a file is.
package keep

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// passInterval is the time between two passes, in which the planner looks at what has changed. It starts the
// next order when one ends, so this time does not limit the rate.
const passInterval = time.Second

// Inventory says which node has which chunks.
type Inventory interface {
	Self() string
	Nodes() []inventory.Node
	Chunks(node string, post posts.Key) inventory.Post
	KeptPosts(node string) []posts.Key
	HasAllAnywhere(teleplay.File) bool
	Changed() <-chan struct{}
}

// Options are the options of a Planner. Inventory, Keeps, KeepsChanged, Gone, Releasable, Forbidden and Send are required.
type Options struct {
	Inventory    Inventory
	Keeps        Keeps
	KeepsChanged func() <-chan struct{} // returns a channel that is closed when Keeps may return something else
	// Gone returns the missing files of which nothing may be released: those that people keep, and the others.
	Gone func(context.Context) (kept, others []teleplay.File, err error)
	// Releasable returns those of the posts whose kept chunks may be released. It fails if that is not certain.
	Releasable func(context.Context, []posts.Key) ([]posts.Key, error)
	// Forbidden reports whether a post with an address must not be downloaded, even if a bot could.
	Forbidden func(ctx context.Context, post posts.Key) bool
	// Wishes returns what the viewers need, and Night what every site should have for the next day. The planner
	// calls both in each pass.
	Wishes func(context.Context) []Wish
	Night  func(context.Context) (wishes []Wish, fetch bool)
	// Owner returns the node of a site that owns a chunk. nil = any node may store any chunk.
	Owner func(site string, id teleplay.ChunkID) string
	// Fills reports whether a node stores filled chunks for its site. nil = all do.
	Fills func(node string) bool
	// Silent returns the name of a node of a site that has not told its room, because it does not answer; "" or nil = there is none.
	Silent func(site string) string
	Send   func(ctx context.Context, node string, o Order) (Result, error)
	Epoch  uint64 // of this leader

	Spares  bool          // give the kept chunks of the leader a copy on another node
	NoFill  bool          // ignore Wishes and Night
	Rate    int64         // the most bytes a second that a site downloads; 0 = no limit
	PerDay  int64         // the most bytes that a site downloads from midnight to midnight; 0 = no limit
	DayFile string        // stores the count for PerDay; "" = a restart forgets it
	Wait    time.Duration // how long the kept chunks of an absent node count; default: 6 hours
	Log     *slog.Logger
}

// Planner decides which chunks each site stores on which node, and sends the orders. It runs on the leader.
// It stores no plan: a new leader finds the same one from the list of kept files and the inventory.
type Planner struct {
	o     Options
	list  listReader
	calls sync.WaitGroup

	mu       sync.Mutex // guards the fields below, and everything in the sites
	sites    map[string]*site
	ownSite  string
	day      dayCount
	stats    Stats
	storedAt <-chan struct{} // Inventory.Changed at the last pass
}

// Stats has the counters of a planner, for all sites together.
type Stats struct {
	Filled, Kept int64 // bytes that were downloaded for wishes, and for kept files
	Missing      int64 // bytes of the kept files that have room and are not stored yet
	NoRoom       int64 // bytes of the kept files that have no room
	Running      int   // fills that are on their way
	Slow         bool  // a site pauses for a flood wait
	Failures     map[Failure]int64
}

// New returns a planner. Limit, Fit and Progress work at once; orders need Run.
func New(o Options) *Planner {
	o.Log, o.Wait = cmp.Or(o.Log, slog.New(slog.DiscardHandler)), cmp.Or(o.Wait, 6*time.Hour)
	if o.Silent == nil {
		o.Silent = func(string) string { return "" }
	}
	return &Planner{
		o: o, list: listReader{keeps: o.Keeps, gone: o.Gone, changed: o.KeepsChanged, turn: make(chan struct{}, 1)},
		sites: map[string]*site{}, stats: Stats{Failures: map[Failure]int64{}},
	}
}

// SetLimits changes Options.Rate and Options.PerDay from the next pass on.
func (p *Planner) SetLimits(rate, perDay int64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.o.Rate, p.o.PerDay = rate, perDay
	for _, s := range p.sites {
		s.throttle.rate, s.throttle.next = rate, time.Now() // a pause for the old rate may last minutes
	}
}

// Run plans and sends orders until ctx ends.
func (p *Planner) Run(ctx context.Context) {
	p.loadDay()
	defer p.saveDay(0)
	defer p.calls.Wait()
	tick := time.NewTicker(passInterval)
	defer tick.Stop()
	for {
		p.pass(ctx)
		p.saveDay(daySaveInterval)
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
	}
}

// pass plans again what the changes since the last pass affect, and starts the orders that have waited.
func (p *Planner) pass(ctx context.Context) {
	if err := p.list.poll(ctx); err != nil && ctx.Err() == nil {
		p.o.Log.Warn("reading the list of kept files failed, retrying", "err", err)
	}
	var viewers, night []Wish
	var fetchNight bool
	if !p.o.NoFill && p.o.Wishes != nil {
		viewers = p.o.Wishes(ctx)
	}
	if !p.o.NoFill && p.o.Night != nil {
		night, fetchNight = p.o.Night(ctx)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	stored := isClosed(p.storedAt)
	p.storedAt = p.o.Inventory.Changed()
	p.updateSites()
	for _, s := range p.sites {
		s.forgetOld()
		if all := p.list.last.Load(); all != nil && (all.at(s.name) != s.keeping.list || s.keeping.due()) {
			s.planKeeping(all.at(s.name))
		}
		w := wishes{night: night, fetchNight: fetchNight}
		for _, wish := range viewers {
			if cmp.Or(wish.Site, p.ownSite) == s.name {
				w.viewers = append(w.viewers, wish)
			}
		}
		if stored || s.window.stale || !w.equal(s.window.wishes) {
			s.planWindow(w)
		}
		p.start(ctx, s)
	}
}

// updateSites reads the state of the nodes. It leaves out those that have been absent for too long.
func (p *Planner) updateSites() {
	nodes := map[string][]inventory.Node{}
	for _, n := range p.o.Inventory.Nodes() {
		if n.ID == p.o.Inventory.Self() {
			p.ownSite = n.Site
		}
		if n.Present || n.Pending || n.Absent < p.o.Wait {
			nodes[n.Site] = append(nodes[n.Site], n)
		}
		if p.sites[n.Site] == nil {
			p.sites[n.Site] = newSite(n.Site, &p.o)
		}
	}
	for name, s := range p.sites {
		s.update(nodes[name])
	}
}

// Stats returns the planner's counters.
func (p *Planner) Stats() Stats {
	p.mu.Lock()
	defer p.mu.Unlock()
	stats := p.stats
	stats.Failures = maps.Clone(stats.Failures)
	for _, s := range p.sites {
		stats.Missing += s.keeping.missing - s.keeping.started
		stats.NoRoom += s.keeping.noRoomBytes
		stats.Running += len(s.running)
		stats.Slow = stats.Slow || s.throttle.waits()
	}
	return stats
}

// sortedSites returns the sites in the order of their names.
func (p *Planner) sortedSites() []*site {
	return slices.SortedFunc(maps.Values(p.sites), func(a, b *site) int { return cmp.Compare(a.name, b.name) })
}

// isClosed reports whether a channel is closed or nil.
func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return c == nil
	}
}
