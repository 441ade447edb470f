// Package server runs a node. It creates the node's parts from the settings and connects them with each
// other and with the other nodes, decides when the node leads, and reports its status, alarms and metrics.
package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"path/filepath"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/apps/apk"
	"github.com/teleplay/teleplay/internal/apps/dav"
	"github.com/teleplay/teleplay/internal/apps/stremio"
	"github.com/teleplay/teleplay/internal/apps/tour"
	"github.com/teleplay/teleplay/internal/cluster/network"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/health/calltrace"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/server/botparts"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/web"
)

// Options are what Run needs besides the settings.
type Options struct {
	Version  string // the version of TelePlay
	NoLimits bool   // turns off the rate limits of the API
	Tour     string // the URL at which the demo carries out the steps of its tour; "" = there is no tour
	// CatchesUp lets Run fail with backup.ErrBehind, if the library is an SQLite file. In PostgreSQL another node would take over.
	CatchesUp bool
	// LiveCheck returns the handler of the metrics port for LiveCheckPath. pool has the node's bots, and trace their calls.
	LiveCheck func(pool *telegram.Pool, trace *calltrace.Trace) http.Handler
	// Started is called each time that the node has opened its parts, or begins to wait for a leader. It may be nil.
	Started func()
	// Dial opens the connections to Telegram; nil = the network.
	Dial    func(ctx context.Context, network, address string) (net.Conn, error)
	Network Network
	Log     *slog.Logger

	trace *calltrace.Trace // outlives a restart within Run
}

// Here the compiler checks that these types implement the interfaces of the packages that use them.
var (
	_ node.Source         = (*telegram.Pool)(nil)
	_ node.RequestChecker = (*telegram.Pool)(nil)
	_ botparts.Feed       = (*telegram.MainBot)(nil)
	_ botparts.Talk       = (*telegram.MainBot)(nil)
	_ botparts.Storage    = (*telegram.MainBot)(nil)
	_ telegram.StateStore = (*catalog.DB)(nil)
)

// Run connects this node to the other nodes, receives the settings from the leader if this node
// has no TELEGRAM_BOT_TOKEN, and runs the node until ctx ends. The node stays connected to the
// other nodes until its last stream to a client has ended. Run fails with backup.ErrSuperseded
// when the library has a later generation than this node's database.
func Run(ctx context.Context, s config.Settings, ln net.Listener, o Options) error {
	o.trace = cmp.Or(o.trace, new(calltrace.Trace))
	if o.Started == nil {
		o.Started = func() {}
	}
	return runRepeatedly(ctx, s, ln, o, &trial{log: o.Log, record: setting.LoadRecord(string(s.DataDir), s.Vars)})
}

func runRepeatedly(ctx context.Context, s config.Settings, ln net.Listener, o Options, t *trial) error {
	if err := cmp.Or(s.CheckNotRemoved(), CheckCurrent(ctx, &s)); err != nil {
		return err
	}
	next, err := t.run(ctx, func(ctx context.Context) (*config.Settings, error) { return runOnce(ctx, s, ln, o, t) })
	if next == nil && err != nil && ctx.Err() == nil {
		if names := t.leaderValues.giveUp(); len(names) > 0 {
			o.Log.Error("this node cannot run with the leader's new settings, so it starts again with the old ones", "settings", names, "err", err)
			next = &s
		}
	}
	if next == nil {
		return err
	}
	ln.Close()
	if ln, err = o.Network.listen(ln.Addr().String(), config.Listen); err != nil {
		return err
	}
	defer ln.Close()
	return runRepeatedly(ctx, *next, ln, o, t)
}

// runOnce is Run. If the node has stopped in order to start again, it returns the settings for that.
func runOnce(outer context.Context, s config.Settings, ln net.Listener, o Options, t *trial) (next *config.Settings, err error) {
	clu, err := openCluster(&s, o.Version, o.Network, o.Log)
	if err != nil {
		return nil, err
	}
	life, leave := context.WithCancel(context.WithoutCancel(outer))
	defer leave()
	ctx, stop := context.WithCancelCause(outer)
	defer stop(nil)
	clu.stop, clu.trial = stop, t
	if clu.ring != nil {
		defer context.AfterFunc(ctx, clu.ring.Drain)()
	}
	ended := make(chan error, 1)
	go func() {
		defer stop(nil)
		ended <- clu.run(life)
	}()
	own := s
	if s.JoinsCluster() {
		o.Started()
		s, err = clu.settings.receiveSettings(ctx, &own)
	}
	if err == nil && ctx.Err() == nil {
		err = runNode(ctx, own, s, clu, ln, o)
	}
	leave()
	err = errors.Join(err, <-ended)
	if outer.Err() != nil {
		return nil, err
	}
	next = clu.restart.settings()
	if first := clu.storage.restartWith.Load(); first != 0 {
		if next = cmp.Or(next, &own); !next.JoinsCluster() {
			next.ReplaceChannel(first)
		}
	}
	if next == nil {
		return nil, err
	}
	if err != nil {
		o.Log.Warn("this node starts again in spite of an error while it stopped", "err", err)
	}
	return next, nil
}

// runNode runs the node until ctx ends. It returns only when the streams to clients have also
// ended. own has the node's own settings, and s also those from the leader.
func runNode(ctx context.Context, own, s config.Settings, c *cluster, ln net.Listener, o Options) (err error) {
	log := o.Log
	tg, err := OpenTelegram(&s, log)
	if err != nil {
		return err
	}
	if err := tg.Keys.Reseal(); err != nil {
		log.Warn(
			"the bots' auth keys are still encrypted with the old secret, because their file cannot be written: keep the old secret in the settings",
			"err", err)
	}
	tg = WithTrace(tg, &s, o.trace)
	tg.Dial, tg.Locate, tg.IsOriginal, tg.OnMissing = o.Dial, c.posts.locate, c.posts.isOriginal, c.posts.noteMissing
	tg.Relocate = c.posts.relocate
	var apiServer *api.API
	bots := s.BotTokens()
	pool := telegram.NewPool(tg, bots)
	c.library.open(&s)
	c.storage.open(&s, pool)
	chunks := cache.Open(cache.Options{Memory: s.MemoryCacheSize(), Log: log})
	defer chunks.Close()
	c.hold.open(&s, pool)
	disk, err := openDiskCache(&s, c.hold.isOn, log)
	if err != nil {
		return err
	}
	if disk != nil {
		defer func() { err = errors.Join(err, disk.Close()) }()
	}
	chunkIndex := c.openInventory(&s, disk)
	source := node.Source(pool)
	if len(bots) == 0 {
		source = noBots{}
	}
	if c.ring != nil {
		source = c.openSource(source)
	}
	engine := node.New(node.Options{
		Source: source, Cache: chunks, Disk: disk, MemoryBudget: s.MemoryCacheSize(),
		ReadAhead: node.ReadAheadPerBot * len(bots), Pinned: c.handover.queuePins, Log: log,
	})
	defer engine.Close()
	defer c.keeping.openWorker(disk, engine)()
	mon := &monitor{
		collector: collector{nil, engine, chunks, disk, pool, tg.Keys, c.source}, mainBot: s.BotToken.Bot(), liveCheck: o.LiveCheck(pool, o.trace),
		info:   Status{Version: o.Version, Started: time.Now(), DataDir: config.RealPath(s.DataDir), Address: ln.Addr().String()},
		memory: s.MemoryCacheSize(), cluster: c, name: s.Name(), url: s.URL(), secret: string(s.JWTSecret),
		trace: o.trace, settingsFact: SettingsFact(&s),
	}
	var readings keep.Readings
	mon.tracker = c.newTracker(s.Name(), pool)
	converter, closeConverter := c.converts.open(ctx, &s, engine, &readings, mon.tracker)
	defer closeConverter()
	mon.converter = converter
	if err := c.trial.pass(&own, false); err != nil {
		return err
	}
	c.changes.Store(&settingCalls{
		cluster: c, own: &own, network: o.Network, telegram: tg, pool: pool, disk: disk, inContainer: network.InContainer(), logins: BotLogins{},
	})
	apiOptions := api.Options{
		Playing:           readings.Add,
		Tracker:           mon.tracker,
		Converter:         converter,
		Protocols:         []api.Protocol{dav.Protocol(), jellyfinProtocol(&s), stremio.Protocol()},
		Open:              c.posts.streamOpener(engine),
		Cached:            chunkIndex.Ranges,
		Connection:        c.connection(pool),
		BotToken:          []byte(s.BotToken),
		EndedSessionsFile: filepath.Join(string(s.DataDir), "ended"),
		APKPlaces:         apk.Places(string(s.DataDir)),
		SharedOptions:     SharedOptions(&s),
		AccessLife:        s.AccessTokenLife(),
		LinkLife:          time.Duration(s.LinkDays),
		TLS:               s.TLSConfig(log),
		HTTPS:             &c.https,
		NoBareCodes:       s.LegacyApps&config.AllowBareCode == 0,
		PublicHTTPLogins:  bool(s.PublicHTTPLogins),
		URLTokens:         s.LegacyApps&config.AllowURLToken != 0,
		TrustedProxies:    s.Proxies,
		ClientIPHeader:    string(s.IPHeader),
		Channel:           int64(s.Channel),
		Web:               web.Files(),
		Version:           o.Version,
		Name:              s.Name(),
		Report:            mon.bugReportText,
		Members:           mon.clientNodes,
		Status:            mon.clusterStatus,
		Problems:          Problems,
		Limits:            api.Limits{Off: o.NoLimits},
		Log:               log,
		Checks: map[string]func(context.Context) error{
			"telegram": func(context.Context) error { return c.checkTelegram(pool) },
		},
	}
	if o.Tour != "" {
		apiOptions.Protocols = append(apiOptions.Protocols, tour.Protocol(o.Tour, mon.tracker))
		apiOptions.Web = tour.Announce(apiOptions.Web)
	}
	// The tasks in g end when ctx ends. The tasks in streamTasks run until the last stream to a
	// client has ended, because streams need them.
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	streamCtx, endStreams := context.WithCancel(context.WithoutCancel(ctx))
	defer endStreams()
	streamTasks, streamCtx := errgroup.WithContext(streamCtx)
	defer context.AfterFunc(streamCtx, stop)()
	g, ctx := errgroup.WithContext(ctx)
	if c.ring != nil {
		c.engine.Store(engine)
		g.Go(func() error { c.storage.run(ctx); return nil })
		g.Go(func() error { <-ctx.Done(); c.handover.handOver(engine); return nil })
		g.Go(func() error { c.handover.copyPins(ctx, engine); return nil })
		g.Go(func() error { c.announceTelegramAccess(ctx, pool, storageWeight(&s, disk)); return nil })
	}
	apiServer = api.New(c.addPeers(apiOptions))
	mon.apiServer = apiServer
	c.monitor.Store(mon)
	if s.JoinsCluster() {
		g.Go(func() error { c.settings.updateSettings(ctx, &own, &s, apiServer); return nil })
	} else {
		if c.ring != nil {
			g.Go(func() error { c.settings.compareSettings(ctx, &s); return nil })
		}
		e := &election{cluster: c, settings: &s, open: func(ctx context.Context) (*LeaderTasks, error) {
			return OpenLeader(ctx, LeaderOptions{
				Settings:   &s,
				Self:       c.self,
				KnownEpoch: c.knownEpoch,
				Telegram:   tg,
				Pool:       pool,
				Engine:     engine,
				Converter:  converter,
				API:        apiServer,
				Inventory:  chunkIndex,
				Cluster:    &c.machines,
				Changes:    c.changes.Load(),
				SiteURL:    c.siteURL,
				HTTPS:      c.https.Origin,
				Planning:   c.keeping.plannerOptions(&s, chunkIndex),
				Log:        log,

				Connection:             c.connection(pool),
				NotePosts:              c.posts.book.Add,
				OnStorage:              c.storage.announce,
				OtherBotsWithoutAccess: c.otherBotsWithoutAccess,
				AskOtherBots:           c.askOtherBots,
				NodesWithBackup:        c.backups.Nodes,
				Generation:             c.generations.latest,
				CatchesUp:              o.CatchesUp && s.UsesSQLite(),
				EarlierLeads:           func() bool { return c.generations.earlierLeader().ID != "" },
			})
		}}
		if c.ring == nil && s.UsesSQLite() { // no other node can take over the library, so this node continues to lead until the last stream has ended
			streamTasks.Go(func() error { return e.stopIfSuperseded(e.leadRepeatedly(streamCtx)) })
		} else {
			g.Go(func() error { return e.stopIfSuperseded(e.runLeadership(ctx)) })
		}
	}
	log.Info("this node is ready for requests", "address", ln.Addr().String(), "node", s.Name(), "version", o.Version)
	if s.DC != "" {
		log.Warn("this node uses another MTProto server instead of Telegram", "dc", string(s.DC))
	}
	streamTasks.Go(func() error { chunkIndex.Run(streamCtx); return nil })
	streamTasks.Go(func() error { mon.tracker.Run(streamCtx); return nil })
	streamTasks.Go(func() error { keepAwake(streamCtx, mon.tracker, log); return nil })
	g.Go(func() error { readings.Run(ctx, c.reportViewers); return nil })
	g.Go(func() error { answerDiscovery(ctx, &s, log); return nil })
	g.Go(func() error { c.hold.run(ctx); return nil })
	g.Go(func() error { c.https.run(ctx); return nil })
	g.Go(func() error { mon.run(ctx, log); return nil })
	g.Go(func() error { return withName("api", apiServer.Run(ctx, ln)) })
	if metrics := listenMetrics(string(own.MetricsBind), log); metrics != nil {
		streamTasks.Go(func() error { mon.serve(streamCtx, metrics, log); return nil })
	}
	streamTasks.Go(func() error { return withName("telegram pool", pool.Run(streamCtx)) })
	o.Started()
	err = g.Wait()
	endStreams()
	err = errors.Join(err, streamTasks.Wait())
	log.Info("this node has stopped")
	return err
}

func withName(what string, err error) error {
	if err != nil {
		return fmt.Errorf("%s: %w", what, err)
	}
	return nil
}

// errorUnless returns nil if ok is true. Otherwise it returns an error with the text in why, which
// /ready shows to the operator.
func errorUnless(ok bool, why string) error {
	if ok {
		return nil
	}
	return teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", why)
}
