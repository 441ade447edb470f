package telegram

import (
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/dial"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	calmBeforeGrowth  = 30 * time.Second // after a bot has halved its lanes, it opens no additional lane for this time
	growInterval      = time.Second      // minimum time between opening two additional lanes of a bot to one data centre
	refusalMemory     = 10 * time.Minute // if Telegram refuses no lane for this time, the bot opens additional lanes as fast as before the refusals
	extraLaneIdleTime = time.Minute      // the bot keeps some idle lanes open; it closes any further lane that was idle for this time
)

// laneGroup holds the lanes of one bot to one data centre. botClient.mu guards it. The elements of
// the slice lanes are never modified; each change makes a new slice.
type laneGroup struct {
	lanes     []*lane       // the first lane is never closed for being idle; it can be the main session of its auth key
	keep      int           // how many lanes stay open although they are idle
	calmSince time.Time     // when halveLanes was last called
	changedAt time.Time     // when an additional lane was last opened, or Telegram last refused one
	growPause time.Duration // minimum time between opening two additional lanes after Telegram refused one
	// refusedAt is when Telegram last refused a lane because the bot had too many lanes; further refusals soon
	// after that one do not change refusedAt.
	refusedAt time.Time

	transferring    bool      // whether the bot's login is being copied to this data centre
	transferredAt   time.Time // when the last attempt to copy the bot's login to this data centre ended; zero = there was none
	noTransferUntil time.Time // the end of a flood wait for copying the login; until then the bot is not logged in at this data centre
}

// lanes returns the bot's lanes to data centre dc. If there are none, it opens the first.
func (b *botClient) lanes(dc int) []*lane {
	b.lane(dc)
	b.mu.Lock()
	defer b.mu.Unlock()
	if g := b.groups[dc]; g != nil {
		return g.lanes
	}
	return nil
}

// openKeptLanes is called when the bot's first lane to data centre dc is connected. It opens
// further lanes until the bot has as many as it keeps open there (laneGroup.keep).
func (b *botClient) openKeptLanes(dc int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if g := b.groups[dc]; g != nil {
		for len(g.lanes) < g.keep {
			b.startLane(g, dc)
		}
	}
}

// grow opens an additional lane to data centre dc, up to Options.MaxLanes. It does nothing if the bot has just opened
// another lane, or soon after a flood error or a refused lane.
func (b *botClient) grow(dc int, now time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	g := b.groups[dc]
	if g == nil || !g.lanes[0].connected() || len(g.lanes) >= b.connector.MaxLanes {
		return
	}
	pause := growInterval
	if now.Sub(g.refusedAt) <= refusalMemory {
		pause = max(pause, g.growPause)
	}
	if now.Sub(g.calmSince) < calmBeforeGrowth || now.Sub(g.changedAt) < pause {
		return
	}
	g.keep = max(g.keep, min(len(g.lanes)+1, b.connector.Lanes))
	g.changedAt = now
	b.startLane(g, dc)
}

// halveLanes closes about half of the bot's lanes to each data centre, but never the first one. It
// is called after a flood error, and when Telegram has refused a connection of another botClient
// that uses the same bot.
func (b *botClient) halveLanes(now time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, g := range b.groups {
		g.calmSince = now
		g.truncate(max(1, len(g.lanes)/2))
	}
}

// laneRefused is called when Telegram closes the connection of lane l because the bot has too many
// connections. About half of the bot's lanes to that data centre are closed, but never the first
// one. No additional lane opens for dial.MinRefusalBackoff after that. This wait doubles with each
// refusal, up to dial.MaxRefusalBackoff; refusals at the same time double it only once.
//
// If the main bot downloads too, it has lanes in the MainBot and in the Pool. Telegram counts them
// together, so a refusal in one also halves the lanes in the other. Otherwise downloads could keep
// the MainBot from connecting. Upload lanes are halved too, and the last one is closed only for the chat's lane.
func (b *botClient) laneRefused(l *lane, now time.Time) {
	for _, other := range b.connector.Keys.clientsOf(b.bot) {
		if other != b {
			other.halveLanes(now)
			other.uploads.halve(1)
		}
	}
	b.uploads.halve(0)
	b.mu.Lock()
	defer b.mu.Unlock()
	g := b.groups[l.dc]
	if g == nil {
		return
	}
	if now.Sub(g.refusedAt) > refusalMemory {
		g.growPause = 0
	}
	if now.Sub(g.refusedAt) >= g.growPause {
		g.growPause = sleep.NextBackoff(g.growPause, dial.MinRefusalBackoff, dial.MaxRefusalBackoff)
		g.refusedAt = now
	}
	g.changedAt = now
	keep := max(1, len(g.lanes)/2)
	if g.lanes[0] != l {
		g.remove(l)
		l.retire()
	}
	g.truncate(keep)
}

// addClient records that b is running, so that clientsOf returns it. The caller must call remove
// when b has stopped.
func (s *KeyStore) addClient(b *botClient) (remove func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.clients[b.bot] = append(s.clients[b.bot], b)
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.clients[b.bot] = slices.DeleteFunc(s.clients[b.bot], func(other *botClient) bool { return other == b })
	}
}

// clientsOf returns the running botClients of one bot: the main bot can have one in the MainBot and
// one in the Pool.
func (s *KeyStore) clientsOf(bot int64) []*botClient {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.clients[bot])
}

// truncate closes all lanes of the group except the first n. Each lane closes when it waits for no
// response any more.
func (g *laneGroup) truncate(n int) {
	if n < len(g.lanes) {
		for _, l := range g.lanes[n:] {
			l.retire()
		}
		g.lanes = g.lanes[:n:n]
	}
	g.keep = min(g.keep, n)
}

// mayReconnect reports whether lane l should open a new connection after it lost one. The first
// lane to a data centre always does. The others do so only while the first one is connected, and
// only if the bot has no more lanes than it keeps open there (laneGroup.keep); otherwise they are
// removed. So during an outage each botClient tries only one connection to each data centre.
func (b *botClient) mayReconnect(l *lane) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	g := b.groups[l.dc]
	if g == nil || g.lanes[0] == l || (g.lanes[0].connected() && len(g.lanes) <= g.keep) {
		return true
	}
	g.remove(l)
	return false
}

// closeIdleLanes closes lanes that were idle for extraLaneIdleTime. For each data centre it keeps
// the first lanes open; laneGroup.keep says how many. The result next says when the next lane will
// have been idle for long enough to be closed; zero = there is no such lane.
func (b *botClient) closeIdleLanes(now time.Time, since func(*lane) time.Time) (next time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, g := range b.groups {
		for _, l := range g.lanes[min(g.keep, len(g.lanes)):] {
			idle := since(l)
			// A lane that was never used has no time of its last use, so count only the time since the last additional
			// lane was opened.
			idle = teleplay.Later(idle, g.changedAt)
			end := idle.Add(extraLaneIdleTime)
			switch {
			case !now.Before(end):
				g.remove(l)
				l.retire()
			case next.IsZero() || end.Before(next):
				next = end
			}
		}
	}
	return next
}

func (g *laneGroup) remove(l *lane) {
	g.lanes = slices.DeleteFunc(slices.Clone(g.lanes), func(other *lane) bool { return other == l })
}

func (b *botClient) eachLane(f func(*lane)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, g := range b.groups {
		for _, l := range g.lanes {
			f(l)
		}
	}
}

func (b *botClient) connectedLanes() (n int) {
	b.eachLane(func(l *lane) {
		if l.connected() {
			n++
		}
	})
	return n
}
