package server

import (
	"context"
	"errors"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/leader"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/ring"
)

// A node that cannot start to lead because of an error, for example in the database's settings,
// ends with this error during the first startupTime after its start: the operator may still be
// watching. Later, or if another node leads, the node continues, because people watch films on it,
// and tries to lead again.
const startupTime = time.Minute

// election decides when this node starts and stops to lead.
type election struct {
	cluster  *cluster.Cluster
	trial    *settings.Trial
	settings *config.Settings
	open     func(context.Context) (*leader.Leader, error) // waits until no other node leads, and then opens the catalog
	leading  atomic.Pointer[leader.Leader]                 // nil = this node does not lead
	// handedOverAt is when this node last gave up the lead because its main bot could not reach
	// Telegram. Zero means never.
	handedOverAt time.Time
	// generation is that of this node's database. No leader of an earlier one keeps this node from leading.
	generation atomic.Uint64
}

// runLeadership makes this node lead whenever no other node does, until ctx ends. If the library is
// an SQLite file, other nodes cannot use this file, so a second leader would have a second library.
// To prevent that, this node then leads only if mayLead returns true. If it later meets another
// leader that all nodes prefer, it stops leading until its next start.
func (e *election) runLeadership(ctx context.Context) error {
	if !e.settings.UsesSQLite() {
		return e.leadRepeatedly(ctx)
	}
	own := inspectLibrary(ctx, e.settings)
	e.generation.Store(own.Generation)
	if own.Provisional {
		e.generation.Store(math.MaxUint64)
	} else if !e.mayLead(ctx) {
		return e.follow(ctx, own)
	}
	leading, stop := context.WithCancel(ctx)
	var watchers sync.WaitGroup
	watchers.Go(func() {
		if e.waitPreferredLeader(leading) {
			stop()
		}
	})
	err := e.leadRepeatedly(leading)
	stop()
	watchers.Wait()
	if err != nil || ctx.Err() != nil {
		return err
	}
	return e.follow(ctx, inspectLibrary(ctx, e.settings))
}

// follow lets the node run without its own library, until ctx ends or that library is superseded.
func (e *election) follow(ctx context.Context, own catalog.Checkup) (err error) {
	e.cluster.SetUnusedLibrary(own.HasFiles)
	e.cluster.WaitGossip(ctx, func() bool {
		err = checkGeneration(own, e.cluster.Generations.Latest())
		return err != nil
	})
	return err
}

// stopIfSuperseded returns the result of the election. If that is a later generation, the node remembers it. Its streams end
// early, because the shares that allowed them may have ended.
func (e *election) stopIfSuperseded(err error) error {
	if later, ok := errors.AsType[backup.SupersededError](err); ok {
		e.cluster.Log.Error("this node stops, because its library was restored elsewhere", "generation", e.cluster.Generations.Learn(later.Generation))
		e.cluster.Stop(api.ErrRestart)
	} else if errors.Is(err, backup.ErrBehind) {
		e.cluster.Stop(api.ErrRestart)
	}
	return err
}

// leadRepeatedly makes this node lead whenever no other node does, until ctx ends.
func (e *election) leadRepeatedly(ctx context.Context) error {
	for started := time.Now(); ctx.Err() == nil; sleep.For(ctx, max(time.Second, time.Until(e.handedOverAt.Add(candidateTime)))) {
		l, err := e.open(ctx)
		if ctx.Err() != nil {
			if l != nil {
				return l.Close()
			}
			return nil
		}
		if isSuperseded(err) {
			return err
		}
		if errors.Is(err, teleplay.ErrUnavailable) { // the database stopped responding while this node was taking the lead
			e.cluster.Log.Warn("this node cannot lead yet, retrying", "err", err)
			continue
		}
		// after its first minute, or if another node leads, this node continues without leading, so
		// that its streams go on
		if err != nil && (time.Since(started) > startupTime || e.otherLeads(ctx)) {
			e.cluster.Log.Error("this node cannot lead, retrying in a minute", "err", err)
			sleep.For(ctx, time.Minute)
			continue
		}
		if err != nil {
			return err
		}
		if err := e.trial.Pass(e.settings, true); err != nil {
			return errors.Join(err, l.Close())
		}
		if again, err := e.leadOnce(ctx, l); !again {
			return err
		}
	}
	return nil
}

// leadOnce makes this node lead until ctx ends or the node has to stop leading. again is true if
// the node may lead again later.
func (e *election) leadOnce(ctx context.Context, l *leader.Leader) (again bool, err error) {
	generations := &e.cluster.Generations
	e.generation.Store(l.Generation)
	if latest := generations.Learn(l.Generation); latest > l.Generation {
		return false, errors.Join(backup.SupersededError{Generation: latest}, l.Close())
	}
	e.cluster.Log.Info("this node leads", "epoch", l.DB.Epoch())
	e.leading.Store(l)
	endCalls := e.cluster.SetLeading(l.Calls)
	e.announceLead(ring.Leadership{Epoch: l.DB.Epoch(), Catalog: l.DB.Catalog(), Generation: l.Generation})
	termCtx, stop := context.WithCancel(ctx)
	var watchers sync.WaitGroup
	watchers.Go(func() {
		select {
		case <-l.DB.Lost(): // stop using the catalog at once: l.Run needs some time to end, and another node may already lead
			l.StopServing()
			e.announceLead(ring.Leadership{})
		case <-termCtx.Done():
		}
	})
	watchers.Go(func() {
		if e.waitTelegramLost(termCtx, l) {
			stop()
		}
	})
	watchers.Go(func() {
		// The leader of an earlier generation may compare only epochs. This node then leads again, with a higher one.
		isOver := func() bool {
			return generations.Latest() > l.Generation || generations.EarlierLeader().Leadership.Epoch >= l.DB.Epoch()
		}
		if e.cluster.WaitGossip(termCtx, isOver) {
			stop()
		}
	})
	err = l.Run(termCtx)
	stop()
	watchers.Wait()
	endCalls()
	e.leading.Store(nil)
	l.StopServing()
	e.announceLead(ring.Leadership{})
	err = errors.Join(err, l.DB.Close())
	if latest := generations.Latest(); latest > l.Generation {
		err = errors.Join(err, backup.SupersededError{Generation: latest})
	}
	if isSuperseded(err) {
		return false, err
	}
	select {
	case <-l.DB.Lost(): // errors after a loss of the lease are normal: this node continues and may lead again
	default:
		if err != nil && !errors.Is(err, teleplay.ErrUnavailable) {
			return false, err
		}
	}
	e.cluster.Log.Info("this node stopped leading", "err", err)
	return true, nil
}

const (
	// If the leader's main bot cannot reach Telegram for telegramTimeout, but another node that may
	// lead can, the leader stops leading, so that the other node takes over. Otherwise nobody would
	// answer messages to the bot. The old leader then waits for candidateTime before it tries to
	// lead again. A node gives up the lead for this reason at most once in handoverInterval:
	// otherwise the nodes would pass the lead on again and again while the bot waits for its login.
	telegramTimeout, candidateTime, handoverInterval = 15 * time.Second, 30 * time.Second, time.Hour
)

// waitTelegramLost returns true when another node should lead because the main bot of this leader
// cannot reach Telegram. It returns false when ctx ends.
func (e *election) waitTelegramLost(ctx context.Context, l *leader.Leader) bool {
	for connected := time.Now(); ctx.Err() == nil; sleep.For(ctx, time.Second) {
		switch {
		case l.Current().Bot.Ready():
			connected = time.Now()
		case time.Since(connected) > telegramTimeout && time.Since(e.handedOverAt) > handoverInterval && l.DB.LeaseLeft() > 0 && e.hasCandidate():
			e.handedOverAt = time.Now()
			e.cluster.Log.Warn("this node stops leading, because its main bot cannot reach Telegram and another node can", "since", connected)
			return true
		}
	}
	return false
}

// hasCandidate reports whether another running node may lead and can reach Telegram.
func (e *election) hasCandidate() bool {
	return e.cluster.Ring != nil && slices.ContainsFunc(e.cluster.Ring.Members(), func(m ring.Member) bool {
		return string(m.ID) != e.cluster.Self && m.MayLead && (m.State == ring.Alive || m.State == ring.Warming) && m.TelegramAccess.Lanes > 0
	})
}

// otherLibraryFile is the name of an empty file in the data directory. The file exists if this node
// had no library of its own when it found a leader.
const otherLibraryFile = "guest"

// mayLead reports whether this node may lead, if its library is an SQLite file. mayLead returns
// false if another node already leads: there would be two libraries, and each would get only some
// of the files that people send to the bot.
//
// mayLead also returns false if this node has no library yet but has found a leader in an earlier
// run. After a power cut this node may start before that leader, and would then save new files in a
// new, empty library.
//
// A node without CLUSTER_SEEDS looks for another leader only if it has no library yet and other
// machines can connect to CLUSTER_BIND. Otherwise mayLead returns true without looking for a
// leader.
func (e *election) mayLead(ctx context.Context) bool {
	s := e.settings
	marker := filepath.Join(string(s.DataDir), otherLibraryFile)
	_, err := os.Stat(strings.TrimPrefix(s.CatalogURL(), "sqlite:///"))
	noLibrary := errors.Is(err, fs.ErrNotExist)
	if len(s.ClusterSeeds) == 0 && !(noLibrary && s.Announced()) {
		return true
	}
	discovery, cancel := context.WithTimeout(ctx, cluster.DiscoveryTime)
	defer cancel()
	if e.waitOtherLeader(discovery, func(id ring.NodeID) bool { return noLibrary || !e.hasDied(ctx, id) }) {
		if noLibrary {
			if err := os.WriteFile(marker, nil, 0o600); err != nil {
				e.cluster.Log.Warn(
					"cannot record in the data directory that another node has the library: if this node starts first next time, it may create a second library",
					"err", err)
			}
		}
		return false
	}
	if _, err := os.Stat(marker); noLibrary && err == nil {
		e.cluster.Log.Error(
			"this node waits for the node with the library and creates no library of its own: remove TELEGRAM_BOT_TOKEN from the settings of this node, or delete the file to create a new library",
			"file", marker)
		return false
	}
	return true
}

// deathNoticeTime is how long the other nodes may need to notice that a node has died.
const deathNoticeTime = 30 * time.Second

// hasDied waits until a node responds or counts as gone. Gossip still names a leader for some seconds after its
// death, and its database may have been copied to this node meanwhile.
func (e *election) hasDied(ctx context.Context, id ring.NodeID) bool {
	ctx, cancel := context.WithTimeout(ctx, deathNoticeTime)
	defer cancel()
	isMember := func(m ring.Member) bool { return m.ID == id && m.State != ring.Gone }
	for slices.ContainsFunc(e.cluster.Ring.Members(), isMember) {
		if _, err := e.cluster.Wire.Call(ctx, string(id), "pulse", nil); err == nil || sleep.For(ctx, 200*time.Millisecond) != nil {
			break
		}
	}
	return !slices.ContainsFunc(e.cluster.Ring.Members(), isMember)
}

// waitPreferredLeader returns true when this node must stop leading, because it has met another
// leader that all nodes prefer. It returns false when ctx ends. If both leaders continued, each of
// their libraries would get some of the new files.
func (e *election) waitPreferredLeader(ctx context.Context) bool {
	return e.waitOtherLeader(ctx, func(other ring.NodeID) bool {
		first, _, _ := e.cluster.Ring.Leader()
		return first == other
	})
}

// waitOtherLeader returns true when another node leads the latest generation and accept returns true for its id. It
// returns false when ctx ends.
func (e *election) waitOtherLeader(ctx context.Context, accept func(ring.NodeID) bool) bool {
	return e.cluster.WaitGossip(ctx, func() bool {
		latest := max(e.generation.Load(), e.cluster.Generations.Latest())
		for _, m := range e.cluster.Ring.Members() {
			if string(m.ID) != e.cluster.Self && cluster.ClaimsLead(m) && m.Leadership.Generation >= latest && accept(m.ID) {
				e.cluster.Log.Error("another node already leads, so the library of this node is not used: "+
					"remove TELEGRAM_BOT_TOKEN from the settings of this node, or set the same PostgreSQL database in DATABASE_URL of both", "leader", m.Name)
				return true
			}
		}
		return false
	})
}

// otherLeads reports whether another node leads. It waits up to cluster.DiscoveryTime, because a node that
// has just started may not know the leader yet.
func (e *election) otherLeads(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, cluster.DiscoveryTime)
	defer cancel()
	return e.cluster.Ring != nil && e.cluster.WaitGossip(ctx, func() bool {
		other, there := e.cluster.Leader()
		return there && other != e.cluster.Self
	})
}

func (e *election) announceLead(l ring.Leadership) {
	if e.cluster.Ring != nil {
		e.cluster.Ring.SetLeadership(l)
	}
}

// observed implements health.Options.Leader.
func (e *election) observed() *health.Leader {
	if l := e.leading.Load(); l != nil {
		return l.Observed()
	}
	return nil
}
