package server

import (
	"context"
	"log/slog"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/health/calltrace"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/media/playing"
	"github.com/teleplay/teleplay/internal/move/refusal"
	"github.com/teleplay/teleplay/internal/telegram"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/node/peer"
	"github.com/teleplay/teleplay/ring"
)

// monitor collects what a node reports about itself: metrics, status, alarms and incidents. It
// serves them at the address in PRIVATE_BIND, the metrics port. This port needs no login, so its
// data contains no names of users or files, except for callers with a MoveToken.
type monitor struct {
	collector
	cluster     *cluster
	converter   *convert.Service
	tracker     *playing.Tracker
	alarms      alarms
	incidents   incidents
	leaderTasks atomic.Pointer[LeaderTasks] // what this node runs only while it leads; nil = it does not lead
	mainBot     int64                       // id of the main bot; 0 = this node does not have the main bot's token
	info        Status
	liveCheck   http.Handler // see Options.LiveCheck
	secret      string       // JWT_SECRET; see MoveToken
	name        string
	url         string
	memory      int64 // size of the memory cache in bytes

	trace        *calltrace.Trace
	settingsFact string // from SettingsFact
}

// observation is what this node knows at one moment about itself, its bots and the other nodes.
type observation struct {
	// differentSettings says which of the settings AUTH_USERS, ADMIN_USERS and JWT_SECRET differ between this node
	// and the leader; empty = no difference is known.
	differentSettings []string
	wrongLibrary      string // see libraryIdentity.problem
	otherVersion      string // see gate.problem
	unreachable       string // see unreachableNodes.problem
	stalls            string // see playing.Tracker.Problem
	https             string // see certificates.Service.Problem
	lostCache         string // see lostCacheProblem
	oldSettings       string // see leaderValues.problem

	members      []ring.Member
	ringStats    ring.Stats
	wireStats    peer.Stats
	leaseRenewal time.Duration // how long this node's last renewal of the leader's lease took; 0 if it does not lead
	leader       currentLeader
	disk         cache.Room       // the zero value if this node has no disk cache
	unusable     map[int64]bool   // whether a bot cannot be used, by the bot's id
	channel      telegram.Checkup // result of the main bot's last check of the storage channel; empty if this node does not lead or has not checked yet
	refusal      refusal.Record   // of the storage channel
	lostChannels int              // attached ones, of all people
	unfollowed   int              // attached channels with a problem
	otherProgram bool             // true if this node leads and has noticed that another program uses the main bot
	backups      backup.Status    // the zero value if this node does not lead
	name         string           // name of this node
	autoDelete   time.Duration    // after how long Telegram deletes new files of the storage channel; 0 = never, or this node does not know it
	isPublic     bool             // true = this node knows that the storage channel is public
	noVolume     string           // see config.Settings.VolumeProblem

	unusedLibrary bool // this node follows another one, although its own database has files
}

// currentLeader has the id of the leading node and the leader's epoch, a number that is higher for
// each new leader. The zero value means that no leader is known.
type currentLeader struct {
	node  string
	epoch uint64
}

func (o observation) nodeName(id string) string {
	for _, m := range o.members {
		if string(m.ID) == id {
			return m.Name
		}
	}
	return id
}

// run updates the alarms and the list of incidents of this node every second until ctx ends.
func (m *monitor) run(ctx context.Context, log *slog.Logger) {
	tick := time.NewTicker(alarmInterval)
	defer tick.Stop()
	for {
		select {
		case now := <-tick.C:
			s := m.observe()
			m.alarms.update(s, now, log)
			m.incidents.update(s, now)
		case <-ctx.Done():
			return
		}
	}
}

func (m *monitor) observe() (s observation) {
	if m.cluster.ring != nil {
		s = observation{members: m.cluster.ring.Members(), ringStats: m.cluster.ring.Stats(), wireStats: m.cluster.wire.Stats()}
		id, lead, _ := m.cluster.ring.Leader()
		s.leader = currentLeader{string(id), lead.Epoch}
		s.wrongLibrary, s.unreachable = m.cluster.library.problem(), m.cluster.unreachable.problem()
		s.otherVersion, s.unusedLibrary = m.cluster.gate.problem(), m.cluster.library.unused.Load()
		if t := m.cluster.trial; t != nil {
			s.oldSettings = t.leaderValues.problem()
		}
		if names := m.cluster.settings.different.Load(); names != nil {
			s.differentSettings = *names
		}
	}
	if m.disk != nil {
		s.disk = m.disk.Room()
	}
	s.stalls, s.https = m.tracker.Problem(), m.cluster.https.problem()
	bots := m.pool.Status()
	if l := m.leaderTasks.Load(); l != nil {
		safety := l.bot.Safety()
		s.leaseRenewal, s.autoDelete, s.isPublic = l.DB.RenewalTime(), safety.AutoDelete, safety.Public
		s.noVolume, s.lostCache = l.noVolume, lostCacheProblem(l.o.Inventory.Losses())
		s.channel, _ = l.bot.Channel()
		s.refusal, s.lostChannels = l.refusals.Record(), l.channels.Alarms()
		s.unfollowed = l.channels.Failing()
		s.otherProgram = l.bot.OtherProgram()
		s.backups, s.name = l.Backups.Status(), m.name
		bots = append(bots, l.bot.Status())
	}
	s.unusable = map[int64]bool{}
	for _, b := range bots { // the list bots has the leader's main bot twice: once with its connections for downloads, once with the one for messages
		s.unusable[b.Bot] = s.unusable[b.Bot] || b.State == "out"
	}
	return s
}

// ownStatus returns the status of this node. It does not contact Telegram.
func (m *monitor) ownStatus() api.Node {
	memory, engine, pool, edge := m.chunks.Stats(), m.engine.Stats(), m.pool.Stats(), m.apiServer.Stats()
	n := api.Node{
		Started: api.Time{Time: m.info.Started}, Skew: pool.Skew.Seconds(), Running: engine.Running, Queued: engine.Queued,
		Streams: edge.Streams, EventStreams: edge.EventStreams,
		Memory: api.Tier{Bytes: memory.Bytes, Pinned: memory.Pinned, Size: m.memory}, Served: m.chunkSources(), Bots: []api.Bot{}, Alarms: m.alarms.list(),
		Sent: &api.Sent{Bytes: engine.Sent, FromCache: engine.SentFromCache}, Converter: m.converter.Status(),
	}
	if m.disk != nil {
		d := m.disk.Stats()
		n.Disk = &api.Tier{Bytes: d.Bytes, Pinned: d.Pinned, Size: d.Size, Paused: d.Paused}
		room := m.disk.Room()
		n.DiskUse = &api.DiskUse{Read: room.Read, Filled: room.Filled, Kept: room.Kept, Free: room.Free}
	}
	for _, s := range m.pool.Status() {
		if l := m.leaderTasks.Load(); l != nil && s.Bot == m.mainBot { // besides its connections for downloads, the leader's main bot has one for messages
			messages := l.bot.Status()
			s.Lanes += messages.Lanes
			if messages.State != "ready" {
				s.State, s.Until = messages.State, messages.Until
			}
		}
		n.Bots = append(n.Bots, apiBot(s, s.Bot == m.mainBot))
	}
	return n
}

func apiBot(s telegram.BotState, main bool) api.Bot {
	b := api.Bot{ID: s.Bot, Main: main, State: s.State, Lanes: s.Lanes}
	if s.Username != "" {
		b.Username = &s.Username
	}
	if !s.Until.IsZero() {
		b.Until = &api.Time{Time: s.Until}
	}
	return b
}

// chunkSources returns how many chunks this node has got from its memory cache, from its disk
// cache, from other nodes and from Telegram since it started.
func (c collector) chunkSources() api.Sources {
	s := api.Sources{Memory: c.chunks.Stats().Hits}
	if c.disk != nil {
		s.Disk = c.disk.Stats().Read
	}
	if c.peers != nil {
		peerStats := c.peers.Stats()
		s.Nodes, s.Telegram = peerStats.Nodes, peerStats.Telegram
	} else {
		s.Telegram = max(c.engine.Stats().Loaded-s.Disk, 0)
	}
	return s
}
