package server

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/settings/setting"
)

// pageLimit is a setting for background traffic on the Server page.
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

// lineLimits adds pageLimits to the settings of the nodes. Only the leader uses them, so they need no restart. They are in
// the catalog, where the next leader and a restore find them. A value in the leader's own settings has priority.
type lineLimits struct {
	setting.Service
	db      *catalog.DB
	planner *keep.Planner

	changing sync.Mutex
	now      atomic.Pointer[config.Settings] // the leader's settings with the stored limits
}

func (l *LeaderTasks) addLimits(ctx context.Context) error {
	stored, err := l.DB.Nodes.Limits(ctx)
	if err != nil {
		return err
	}
	s := *l.o.Settings
	for _, limit := range stored {
		if _, known := findPageLimit(limit.Name); known && s.Vars[limit.Name] == "" && s.SetLimit(limit.Name, limit.Value) != nil {
			l.o.Log.Warn("a stored limit is not valid, so it has its default: set it again on the Server page", "setting", limit.Name)
		}
	}
	l.limits = &lineLimits{Service: l.o.Changes, db: l.DB}
	l.limits.now.Store(&s)
	l.o.Planning.Rate, l.o.Planning.PerDay = int64(s.FillRate), int64(s.FillPerDay)
	l.o.Telegram.UploadLimit = l.limits.uploadRate
	return nil
}

func findPageLimit(name string) (pageLimit, bool) {
	if i := slices.IndexFunc(pageLimits, func(p pageLimit) bool { return p.name == name }); i >= 0 {
		return pageLimits[i], true
	}
	return pageLimit{}, false
}

func (ll *lineLimits) uploadRate() int64        { return int64(ll.now.Load().UploadRate) }
func (ll *lineLimits) isNight(t time.Time) bool { return ll.now.Load().Night.Has(t) }

func (ll *lineLimits) whyFixed(name string) string {
	const why = " is set in the environment or in a settings file. To change it here, remove it there and restart TelePlay."
	return textIf(ll.now.Load().Vars[name] != "", name+why)
}

func (ll *lineLimits) List(ctx context.Context) []setting.Setting {
	list := ll.Service.List(ctx)
	for _, p := range pageLimits {
		about := p.about + textIf(p.kind == setting.Hours, " The server’s clock shows "+time.Now().Format("15:04")+" now.")
		value := fmt.Sprint(p.value(ll.now.Load()))
		list = append(list, setting.Setting{Name: p.name, Kind: p.kind, Title: p.title, About: about, Value: value, Fixed: ll.whyFixed(p.name)})
	}
	return list
}

func (ll *lineLimits) Change(ctx context.Context, c setting.Change) (setting.Outcome, error) {
	p, isLimit := findPageLimit(c.Name)
	if !isLimit {
		return ll.Service.Change(ctx, c)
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
	// If the request ended during the commit, the catalog might have a value that is not in force.
	if err := ll.db.Nodes.SetLimit(context.WithoutCancel(ctx), p.name, textIf(!c.Off, fmt.Sprint(p.value(&next)))); err != nil {
		return setting.Outcome{}, err
	}
	ll.now.Store(&next)
	ll.planner.SetLimits(int64(next.FillRate), int64(next.FillPerDay))
	return setting.Outcome{State: setting.Done}, nil
}
