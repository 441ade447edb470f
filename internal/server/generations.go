package server

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/peer"
	"github.com/teleplay/teleplay/ring"
)

// generations has the latest generation of the library that this node knows; see teleplay.Lineage. The node learns it from
// its database, from the pinned list and by gossip, and keeps it in its data directory. It neither leads nor follows an earlier one.
type generations struct {
	cluster  *cluster
	settings config.Settings

	mu    sync.Mutex
	saved uint64
}

// open must be called before the node joins its cluster, so that a returning leader hears the generation at once.
func (g *generations) open(c *cluster, s *config.Settings) {
	g.cluster, g.settings, g.saved = c, *s, s.KnownGeneration()
	if c.ring != nil && g.saved > 0 {
		c.ring.SetGeneration(g.saved)
	}
}

// learn returns the latest generation, which is at least this one.
func (g *generations) learn(generation uint64) uint64 {
	g.mu.Lock()
	defer g.mu.Unlock()
	r := g.cluster.ring
	if r != nil {
		generation = max(generation, r.Generation())
	}
	if generation > g.saved {
		g.saved = generation
		if err := g.settings.SaveGeneration(generation); err != nil {
			g.cluster.log.Warn("cannot note the library's generation in the data directory, so this node must learn it again after a restart", "err", err)
		}
		if r != nil {
			r.SetGeneration(generation)
		}
	}
	return g.saved
}

func (g *generations) latest() uint64 { return g.learn(0) }

// run saves what the other nodes know, until ctx ends.
func (g *generations) run(ctx context.Context) {
	g.cluster.waitGossip(ctx, func() bool { g.latest(); return false })
}

// earlierLeader returns a running node that still leads an earlier generation, or the zero value.
func (g *generations) earlierLeader() ring.Member {
	if g.cluster.ring == nil {
		return ring.Member{}
	}
	members, latest := g.cluster.ring.Members(), g.latest()
	if i := slices.IndexFunc(members, func(m ring.Member) bool { return claimsLead(m) && m.Leadership.Generation < latest }); i >= 0 {
		return members[i]
	}
	return ring.Member{}
}

func claimsLead(m ring.Member) bool { return m.State != ring.Gone && m.Leadership.Epoch > 0 }

var errEarlierGeneration = teleplay.Fail(teleplay.ErrConflict, "not_leader", "The library has a later generation than the one that the caller leads.")

// guard makes the calls refuse the leader of an earlier generation, which could release chunks or remove this node.
func (g *generations) guard(calls map[string]peer.CallHandler) map[string]peer.CallHandler {
	for name, handle := range calls {
		calls[name] = func(ctx context.Context, from [32]byte, body []byte) ([]byte, error) {
			if g.cluster.ring.LeadsEarlierGeneration(ring.Fingerprint(from).ID()) {
				return nil, errEarlierGeneration
			}
			return handle(ctx, from, body)
		}
	}
	return calls
}

// waitGossip returns true when done does, which it calls after each change in the cluster. It returns false when ctx ends.
func (c *cluster) waitGossip(ctx context.Context, done func() bool) bool {
	for {
		var changed <-chan struct{}
		if c.ring != nil {
			changed = c.ring.Changed()
		}
		if done() {
			return true
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return false
		}
	}
}

// knownEpoch returns the highest epoch of a leader that this node has heard of. A new leader must use a higher one.
func (c *cluster) knownEpoch() (epoch uint64) {
	if c.ring != nil {
		_, epoch = c.ring.RingAndEpoch()
	}
	return epoch
}

// checkTimeout is how long a node that starts waits for PostgreSQL, or for Telegram's time. Both may be out of reach.
const checkTimeout = 5 * time.Second

// inspectLibrary returns the zero value if the database cannot be read. Opening it then reports the error.
func inspectLibrary(ctx context.Context, s *config.Settings) catalog.Checkup {
	if !s.UsesSQLite() {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, checkTimeout)
		defer cancel()
	}
	c, err := catalog.Check(ctx, s.CatalogURL())
	if err != nil {
		return catalog.Checkup{}
	}
	return c
}

// checkGeneration fails if a database has a library of an earlier generation than this one.
func checkGeneration(c catalog.Checkup, latest uint64) error {
	if c.Bot != 0 && !c.Provisional && c.Generation < latest {
		return backup.SupersededError{Generation: latest}
	}
	return nil
}

// CheckCurrent fails with backup.ErrSuperseded if this node could lead, but has learnt of a later generation than that of its database.
func CheckCurrent(ctx context.Context, s *config.Settings) error {
	if latest := s.KnownGeneration(); latest > 0 && s.BotToken != "" {
		return checkGeneration(inspectLibrary(ctx, s), latest)
	}
	return nil
}

// IsLedAgain reports whether another node has made the PostgreSQL database of a superseded node current, and leads it.
func IsLedAgain(ctx context.Context, s *config.Settings) bool {
	return !s.UsesSQLite() && isLedAgain(inspectLibrary(ctx, s), s.KnownGeneration())
}

// isLedAgain is false while this node itself stores a restored library.
func isLedAgain(c catalog.Checkup, latest uint64) bool {
	return c.InUse && !c.Provisional && c.Generation >= latest
}

func isSuperseded(err error) bool { return errors.Is(err, backup.ErrSuperseded) }
