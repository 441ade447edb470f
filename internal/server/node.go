package server

import (
	"context"
	"errors"
	"net"
	"path/filepath"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/apps/apk"
	"github.com/teleplay/teleplay/internal/apps/dav"
	"github.com/teleplay/teleplay/internal/apps/stremio"
	"github.com/teleplay/teleplay/internal/apps/tour"
	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/leader"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/ring"
	"github.com/teleplay/teleplay/web"
)

// runNode runs the node until ctx ends and its last stream to a client has ended. s includes the leader's settings.
func runNode(ctx context.Context, s *config.Settings, c *cluster.Cluster, t *settings.Trial, shared *settings.Shared, ln net.Listener, o Options) (err error) {
	log := o.Log
	bots, err := openBots(s, c, o)
	if err != nil {
		return err
	}
	memory := cache.Open(cache.Options{Memory: s.MemoryCacheSize(), Log: log})
	defer memory.Close()
	hold := c.NewHold(s, bots)
	disk, err := openDiskCache(s, hold.IsOn, log)
	if err != nil {
		return err
	}
	if disk != nil {
		defer func() { err = errors.Join(err, disk.Close()) }()
	}
	index := c.NewInventory(s, disk)
	machines := c.NewMachines(index)
	chunks := c.OpenChunks(node.Options{
		Cache: memory, Disk: disk, MemoryBudget: s.MemoryCacheSize(), ReadAhead: node.ReadAheadPerBot * len(s.BotTokens()), Log: log,
	}, bots, index)
	defer chunks.Engine.Close()
	keeping := c.OpenKeeping(disk, chunks.Engine)
	defer keeping.Close()
	var readings keep.Readings
	tracker := c.NewTracker(s.Name(), bots)
	converter, closeConverter := c.OpenConverter(ctx, s, chunks, memory, &readings, tracker)
	defer closeConverter()
	if err := t.Pass(&c.Settings, false); err != nil {
		return err
	}
	page := settings.NewPage(c, machines, t, bots, disk, hold)
	e := &election{cluster: c, settings: s, trial: t}
	monitor := health.NewMonitor(health.Options{
		Settings: s, Address: ln.Addr().String(), Cluster: c, Machines: machines, Shared: shared, Bots: bots, Chunks: chunks,
		Memory: memory, Disk: disk, Converter: converter, Tracker: tracker, Trace: o.trace, Leader: e.observed,
	}, func(m *health.Monitor) *api.API { return newAPI(m, index, &readings, o) })
	c.ServeAPI(monitor.API)
	e.open = func(ctx context.Context) (*leader.Leader, error) {
		return leader.Open(ctx, leader.Options{
			Settings: s, Cluster: c, Machines: machines, Bots: bots, Engine: chunks.Engine, Converter: converter, API: monitor.API,
			Inventory: index, Changes: page, Planning: keeping.PlannerOptions(s, index), CatchesUp: o.CatchesUp, Log: log,
		})
	}

	// The tasks in g end when ctx ends. Those in streamTasks run until the last stream to a client has ended, because streams need them.
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	streamCtx, endStreams := context.WithCancel(context.WithoutCancel(ctx))
	defer endStreams()
	streamTasks, streamCtx := errgroup.WithContext(streamCtx)
	defer context.AfterFunc(streamCtx, stop)()
	g, ctx := errgroup.WithContext(ctx)
	if c.Ring != nil {
		isHeard := func(id ring.NodeID) bool { return cluster.InventoryOf(index, id).Present }
		g.Go(func() error { chunks.Share(ctx, cluster.StorageWeight(s, disk)); return nil })
		g.Go(func() error { bots.Storage.Run(ctx); return nil })
		g.Go(func() error { bots.Announce(ctx); return nil })
		g.Go(func() error { c.WatchUnreachable(ctx, isHeard); return nil })
	}
	switch {
	case s.JoinsCluster():
		g.Go(func() error { shared.Update(ctx, s, monitor.API, machines); return nil })
	case c.Ring == nil && s.UsesSQLite(): // no other node can take over, so this one leads until its last stream has ended
		streamTasks.Go(func() error { return e.stopIfSuperseded(e.leadRepeatedly(streamCtx)) })
	default:
		if c.Ring != nil {
			g.Go(func() error { shared.Compare(ctx, s); return nil })
		}
		g.Go(func() error { return e.stopIfSuperseded(e.runLeadership(ctx)) })
	}
	log.Info("this node is ready for requests", "address", ln.Addr().String(), "node", s.Name(), "version", o.Version)
	if s.DC != "" {
		log.Warn("this node uses another MTProto server instead of Telegram", "dc", string(s.DC))
	}
	streamTasks.Go(func() error { index.Run(streamCtx); return nil })
	streamTasks.Go(func() error { tracker.Run(streamCtx); return nil })
	streamTasks.Go(func() error { keepAwake(streamCtx, tracker, log); return nil })
	streamTasks.Go(func() error { bots.ReportMissing(streamCtx); return nil })
	g.Go(func() error { readings.Run(ctx, c.ReportViewers); return nil })
	g.Go(func() error { answerDiscovery(ctx, s, log); return nil })
	g.Go(func() error { hold.Run(ctx); return nil })
	g.Go(func() error { c.HTTPS.Run(ctx); return nil })
	g.Go(func() error { monitor.Run(ctx); return nil })
	g.Go(func() error { return teleplay.Wrap("api", monitor.API.Run(ctx, ln)) })
	if metrics := health.Listen(string(c.Settings.MetricsBind), log); metrics != nil {
		commands := leader.Commands(string(s.JWTSecret), e.leading.Load)
		commands["POST "+health.LiveCheckPath] = o.LiveCheck(bots.Pool, o.trace)
		streamTasks.Go(func() error { monitor.Serve(streamCtx, metrics, commands); return nil })
	}
	streamTasks.Go(func() error { return teleplay.Wrap("telegram pool", bots.Pool.Run(streamCtx)) })
	o.Started()
	err = g.Wait()
	endStreams()
	err = errors.Join(err, streamTasks.Wait())
	log.Info("this node has stopped")
	return err
}

func openBots(s *config.Settings, c *cluster.Cluster, o Options) (*cluster.Bots, error) {
	tg, err := settings.OpenTelegram(s, o.Log)
	if err != nil {
		return nil, err
	}
	if err := tg.Keys.Reseal(); err != nil {
		o.Log.Warn(
			"the bots' auth keys are still encrypted with the old secret, because their file cannot be written: keep the old secret in the settings",
			"err", err)
	}
	tg.Dial = o.Dial
	return c.NewBots(s, health.WithTrace(tg, s, o.trace)), nil
}

// newAPI returns the HTTP API of the node that m observes.
func newAPI(m *health.Monitor, index *inventory.Index, readings *keep.Readings, o Options) *api.API {
	s, c := m.Settings, m.Cluster
	apiOptions := api.Options{
		Playing:           readings.Add,
		Tracker:           m.Tracker,
		Converter:         m.Converter,
		UnreadMemory:      int(config.UnreadMemory()),
		Protocols:         []api.Protocol{dav.Protocol(), jellyfinProtocol(s), stremio.Protocol()},
		Open:              m.Chunks.OpenStream,
		Cached:            index.Ranges,
		Connection:        m.Bots.Connection,
		BotToken:          []byte(s.BotToken),
		EndedSessionsFile: filepath.Join(string(s.DataDir), "ended"),
		APKPlaces:         apk.Places(string(s.DataDir)),
		SharedOptions:     settings.APIOptions(s),
		AccessLife:        s.AccessTokenLife(),
		LinkLife:          time.Duration(s.LinkDays),
		TLS:               s.TLSConfig(o.Log),
		HTTPS:             c.HTTPS,
		NoBareCodes:       s.LegacyApps&config.AllowBareCode == 0,
		PublicHTTPLogins:  bool(s.PublicHTTPLogins),
		URLTokens:         s.LegacyApps&config.AllowURLToken != 0,
		TrustedProxies:    s.Proxies,
		ClientIPHeader:    string(s.IPHeader),
		Channel:           int64(s.Channel),
		Web:               web.Files(),
		Version:           o.Version,
		Name:              s.Name(),
		Report:            m.BugReportText,
		Members:           m.ClientNodes,
		Status:            m.ClusterStatus,
		Problems:          health.Problems,
		Limits:            api.Limits{Off: o.NoLimits},
		Log:               o.Log,
		Checks: map[string]func(context.Context) error{
			"telegram": func(context.Context) error { return m.Bots.Check() },
		},
	}
	if o.Tour != "" {
		apiOptions.Protocols = append(apiOptions.Protocols, tour.Protocol(o.Tour, m.Tracker))
		apiOptions.Web = tour.Announce(apiOptions.Web)
	}
	return api.New(c.WithPeers(apiOptions))
}
