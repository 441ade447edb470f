// Package settings changes the settings of running nodes.
//
// Page lists and changes the settings of the Server page on all nodes, and Limits adds those that need no restart. A Trial
// restarts a node with a new value, and rolls it back if the node fails. Shared gives the followers the leader's settings.
// The guided set-up also uses this package's checks of bots and addresses.
package settings

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/cluster/certificates"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/cluster/network"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// settingListTimeout is how long the page waits for the settings of another node.
const settingListTimeout = 3 * time.Second

// settingChangeTimeout is the longest that the leader waits for another node to answer a request to change a setting (changeCall). It includes the
// time that the other node may need to test new HTTPS settings with the DuckDNS service.
const settingChangeTimeout = certificates.DuckDNSTimeout + cluster.MachineCallTimeout

// With these calls the leader lists and changes the per-node settings of another node.
const (
	listCall   cluster.Call[cluster.None, []setting.Setting] = "settings"
	changeCall cluster.Call[setting.Change, changeAnswer]    = "change"
)

// Page lists and changes those settings of the Server page that need a restart. It implements setting.Service on the
// leader, and answers the leader's calls on the other nodes.
type Page struct {
	cluster  *cluster.Cluster
	machines *cluster.Machines
	trial    *Trial
	own      *config.Settings // this node's own settings, without those from the leader
	bots     *cluster.Bots
	disk     *cache.Disk // nil = the disk cache is off
	hold     *cluster.Hold

	inContainer bool

	checking sync.Mutex // locked while a change of a setting is checked and started; also guards the field logins
	logins   BotLogins
}

// NewPage creates a Page, and registers its handlers for the leader's calls.
func NewPage(c *cluster.Cluster, m *cluster.Machines, t *Trial, bots *cluster.Bots, disk *cache.Disk, hold *cluster.Hold) *Page {
	pg := &Page{
		cluster: c, machines: m, trial: t, own: &c.Settings, bots: bots, disk: disk, hold: hold,
		inContainer: network.InContainer(), logins: BotLogins{},
	}
	listCall.Handle(c, func(context.Context, string, cluster.None) ([]setting.Setting, error) { return pg.listOwn(false), nil })
	changeCall.Handle(c, func(ctx context.Context, _ string, change setting.Change) (changeAnswer, error) {
		outcome, err := pg.changeOwn(ctx, change, false)
		if err != nil {
			return changeAnswer{Refusal: err.Error(), Invalid: errors.Is(err, teleplay.ErrInvalid)}, nil
		}
		return changeAnswer{Outcome: outcome}, nil
	})
	return pg
}

func (pg *Page) List(ctx context.Context) []setting.Setting {
	ctx, cancel := context.WithTimeout(ctx, settingListTimeout)
	defer cancel()
	all := pg.machines.Met()
	slices.SortFunc(all[1:], func(a, b machines.Machine) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) })
	lists := make([][]setting.Setting, len(all))
	var calls sync.WaitGroup
	for i, m := range all[1:] {
		calls.Go(func() { lists[i+1] = pg.listOf(ctx, m) })
	}
	lists[0] = pg.listOwn(true)
	calls.Wait()
	return slices.Concat(lists...)
}

func (p pageSetting) row(node, nodeName string) setting.Setting {
	if config.IsShared(p.name) {
		node, nodeName = "", ""
	}
	return setting.Setting{Name: p.name, Kind: p.kind, Title: p.title, About: p.about, Node: node, NodeName: nodeName}
}

func (pg *Page) listOwn(withShared bool) (list []setting.Setting) {
	last := pg.trial.lastChange()
	for _, p := range pageSettings {
		if config.IsShared(p.name) && !withShared {
			continue
		}
		row := p.row(pg.cluster.Self, pg.own.Name())
		if row.Last = last.For(p.name); row.Last.State != setting.Restarting {
			row.Fixed = pg.whyFixed(p.name)
		}
		if p.show != nil {
			p.show(pg, &row)
		} else {
			row.Value = pg.own.Text(p.name)
		}
		list = append(list, row)
	}
	return list
}

// listOf returns the per-node settings of another node, m. If m does not answer, listOf returns the settings as read-only and without values.
func (pg *Page) listOf(ctx context.Context, m machines.Machine) (list []setting.Setting) {
	if m.Running {
		if theirs, err := listCall.Send(ctx, pg.cluster, m.ID, cluster.None{}); err == nil {
			return theirs
		}
	}
	for _, p := range pageSettings {
		if !config.IsShared(p.name) {
			row := p.row(m.ID, m.Name)
			row.Fixed = "This machine does not respond now, or has another version."
			list = append(list, row)
		}
	}
	return list
}

func (pg *Page) whyFixed(name string) string {
	if config.IsShared(name) && pg.machines.SeveralMayLead() {
		return "Several machines may lead, and each uses its own value. Set " + name + " on each of them, and restart all machines."
	}
	return pg.own.WhyFixed(name)
}

// changeAnswer is a node's response to the leader's request to change a setting (changeCall). If the node refuses, Refusal has the reason. The
// reason is sent as a field because calls between nodes do not pass on the message of a Go error.
type changeAnswer struct {
	Outcome setting.Outcome `json:"outcome"`
	Refusal string          `json:"refusal"`
	Invalid bool            `json:"invalid"` // true = the value is invalid; false = the node's state prevents the change
}

func conflict(why string) error { return teleplay.Fail(teleplay.ErrConflict, "", why) }

func (pg *Page) Change(ctx context.Context, c setting.Change) (setting.Outcome, error) {
	if c.Name == httpsName {
		if err := pg.checkHTTPSInCluster(ctx, c); err != nil {
			return setting.Outcome{}, err
		}
	}
	if c.Node == "" || c.Node == pg.cluster.Self {
		return pg.changeOwn(ctx, c, true)
	}
	ctx, cancel := context.WithTimeout(ctx, settingChangeTimeout)
	defer cancel()
	if pg.cluster.Ring == nil {
		return setting.Outcome{}, errSilentMachine
	}
	a, err := changeCall.Send(ctx, pg.cluster, c.Node, c)
	switch {
	case err != nil:
		return a.Outcome, errSilentMachine
	case a.Invalid:
		return a.Outcome, refuse("%s", a.Refusal)
	case a.Refusal != "":
		return a.Outcome, conflict(a.Refusal)
	}
	return a.Outcome, nil
}

var (
	errSilentMachine = conflict("That machine does not respond. Look at its value when it is back.")
	errChanging      = conflict("Another change is not complete yet. Try again in a moment.")
)

func (pg *Page) changeOwn(ctx context.Context, c setting.Change, leads bool) (outcome setting.Outcome, err error) {
	p, ok := findPageSetting(c.Name)
	if !ok || (config.IsShared(p.name) && !leads) {
		return outcome, setting.ErrUnknown
	}
	if pg.trial.IsOn() || !pg.checking.TryLock() {
		return outcome, errChanging
	}
	defer pg.checking.Unlock()
	if why := pg.whyFixed(p.name); why != "" {
		return outcome, conflict(why)
	}
	values, err := pg.changedValues(ctx, p, c)
	if err != nil {
		return outcome, err
	}
	if len(values) == 0 {
		return setting.Outcome{State: setting.Done}, nil
	}
	next, problems := pg.own.With(values)
	if len(problems) > 0 {
		return outcome, refuse("%s.", problems[0])
	}
	record, mustLead := setting.NewRecord(p.name, next.Vars[p.name]), leads && !pg.machines.SeveralMayLead()
	err = pg.cluster.RestartWith(func() (config.Settings, error) { return next, pg.trial.begin(pg.own, values, record, mustLead) })
	if errors.Is(err, cluster.ErrStarting) {
		err = errChanging
	}
	return record.Outcome, err
}

// changedValues validates the change c, and returns the new values by setting name. It omits each setting whose value stays the same.
func (pg *Page) changedValues(ctx context.Context, p pageSetting, c setting.Change) (values map[string]string, err error) {
	removes := (p.kind == setting.Bots && c.RemoveBot != 0) || (p.kind == setting.HTTPS && c.Off)
	switch c.Value = strings.TrimSpace(c.Value); {
	case c.Value == "" && !removes:
		return nil, refuse("The value is missing.")
	case p.values != nil:
		values, err = p.values(pg, ctx, c)
	case p.check != nil:
		c.Value, err = p.check(pg, ctx, c)
		fallthrough
	default:
		values = map[string]string{p.name: c.Value}
	}
	maps.DeleteFunc(values, func(name, value string) bool { return value == pg.own.Text(name) })
	return values, err
}
