package settings

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/settings/setting"
)

// pageLimit describes a limit on background traffic that administrators can change on the Server page.
type pageLimit struct {
	name                  string
	kind                  setting.Kind
	title, about, refusal string
	value                 func(*config.Settings) any
}

var pageLimits = []pageLimit{
	{
		"FILL_RATE", setting.Rate, "Speed of downloads for later",
		"For files that are kept at home, the rest of a film, and the next episodes. It counts for each house, and never slows a player.",
		"Enter at least 0.2 Mbit/s, or no limit.", func(s *config.Settings) any { return s.FillRate },
	},
	{
		"FILL_PER_DAY", setting.Amount, "Downloads for later in a day",
		"For a metered line. It counts for each house, from midnight. What players read does not count.",
		"Enter at least 0.1 GB, or no limit.", func(s *config.Settings) any { return s.FillPerDay },
	},
	{
		"UPLOAD_RATE", setting.Rate, "Speed of uploads", "For all that TelePlay sends to Telegram together: uploaded files, moves and backups.",
		"Enter at least 0.3 Mbit/s, or no limit.", func(s *config.Settings) any { return s.UploadRate },
	},
	{
		"NIGHT_HOURS", setting.Hours, "Hours of the night", "In these hours TelePlay fetches the next episodes and started films of each person.",
		"Enter two different whole hours from 0 to 24, such as 23 and 5.", func(s *config.Settings) any { return s.Night },
	},
}

// Limits has the current values of the limits on background traffic (pageLimits). Only the leader uses the values, so a change needs no restart.
// They are stored in the catalog, so they survive a failover and a restore. A value in the leader's environment or settings file overrides the stored one.
type Limits struct {
	db       *catalog.DB
	changing sync.Mutex
	now      atomic.Pointer[config.Settings] // the leader's settings, with the stored limits applied
}

// limitsPage wraps a setting.Service, and adds pageLimits to its settings.
type limitsPage struct {
	*Limits
	others  setting.Service
	planner *keep.Planner
}

// Page returns a setting.Service for the whole Server page: the settings of the given service, followed by the limits on background traffic.
// When an administrator changes a limit, the returned service passes the current download limits to the planner.
func (ll *Limits) Page(others setting.Service, planner *keep.Planner) setting.Service {
	return limitsPage{ll, others, planner}
}

// LoadLimits reads the limits from the catalog. s has the leader's settings.
func LoadLimits(ctx context.Context, db *catalog.DB, s config.Settings, log *slog.Logger) (*Limits, error) {
	stored, err := db.Nodes.Limits(ctx)
	if err != nil {
		return nil, err
	}
	for _, limit := range stored {
		if _, known := findPageLimit(limit.Name); known && s.Vars[limit.Name] == "" && s.SetLimit(limit.Name, limit.Value) != nil {
			log.Warn("a stored limit is not valid, so it has its default: set it again on the Server page", "setting", limit.Name)
		}
	}
	ll := &Limits{db: db}
	ll.now.Store(&s)
	return ll, nil
}

func findPageLimit(name string) (pageLimit, bool) {
	if i := slices.IndexFunc(pageLimits, func(p pageLimit) bool { return p.name == name }); i >= 0 {
		return pageLimits[i], true
	}
	return pageLimit{}, false
}

// Fill returns the limits on background downloads: their speed (FILL_RATE) and their daily amount (FILL_PER_DAY).
func (ll *Limits) Fill() (rate, perDay int64) {
	s := ll.now.Load()
	return int64(s.FillRate), int64(s.FillPerDay)
}

// UploadRate returns UPLOAD_RATE.
func (ll *Limits) UploadRate() int64 { return int64(ll.now.Load().UploadRate) }

// IsNight reports whether a time is within NIGHT_HOURS.
func (ll *Limits) IsNight(t time.Time) bool { return ll.now.Load().Night.Has(t) }

func (ll limitsPage) whyFixed(name string) string {
	if ll.now.Load().Vars[name] == "" {
		return ""
	}
	return name + " is set in the environment or in a settings file. To change it here, remove it there and restart TelePlay."
}

func (ll limitsPage) List(ctx context.Context) []setting.Setting {
	list := ll.others.List(ctx)
	for _, p := range pageLimits {
		about := p.about
		if p.kind == setting.Hours {
			about += " The server’s clock shows " + time.Now().Format("15:04") + " now."
		}
		value := fmt.Sprint(p.value(ll.now.Load()))
		list = append(list, setting.Setting{Name: p.name, Kind: p.kind, Title: p.title, About: about, Value: value, Fixed: ll.whyFixed(p.name)})
	}
	return list
}

func (ll limitsPage) Change(ctx context.Context, c setting.Change) (setting.Outcome, error) {
	p, isLimit := findPageLimit(c.Name)
	if !isLimit {
		return ll.others.Change(ctx, c)
	}
	if why := ll.whyFixed(p.name); why != "" {
		return setting.Outcome{}, conflict(why)
	}
	ll.changing.Lock()
	defer ll.changing.Unlock()
	next := *ll.now.Load()
	if c.Off != (c.Value == "") || next.SetLimit(p.name, c.Value) != nil {
		return setting.Outcome{}, refuse("%s", p.refusal)
	}
	value := ""
	if !c.Off {
		value = fmt.Sprint(p.value(&next))
	}
	// Do not let ctx cancel the write. A cancelled commit may still succeed, and then the catalog would have a value that this node does not use.
	if err := ll.db.Nodes.SetLimit(context.WithoutCancel(ctx), p.name, value); err != nil {
		return setting.Outcome{}, err
	}
	ll.now.Store(&next)
	ll.planner.SetLimits(ll.Fill())
	return setting.Outcome{State: setting.Done}, nil
}
