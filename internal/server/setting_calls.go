package server

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/cluster/certificates"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/ring"
)

// settingListTimeout is how long the page waits for the settings of another node.
const settingListTimeout = 3 * time.Second

// settingChangeTimeout is how long another node may check a change. It may wait for DuckDNS meanwhile.
const settingChangeTimeout = certificates.DuckDNSTimeout + machineCallTimeout

// settingCalls implements setting.Service on the leader, and answers its calls on the other nodes.
type settingCalls struct {
	cluster  *cluster
	own      *config.Settings
	network  Network
	telegram telegram.Options
	pool     *telegram.Pool
	disk     *cache.Disk // nil = the node has none

	inContainer bool

	checking sync.Mutex // held during a change, and guards logins
	logins   BotLogins
}

func (sc *settingCalls) List(ctx context.Context) []setting.Setting {
	ctx, cancel := context.WithTimeout(ctx, settingListTimeout)
	defer cancel()
	all := sc.cluster.machines.nodes()
	slices.SortFunc(all[1:], func(a, b machines.Machine) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) })
	lists := make([][]setting.Setting, len(all))
	var calls sync.WaitGroup
	for i, m := range all[1:] {
		calls.Go(func() { lists[i+1] = sc.listOf(ctx, m) })
	}
	lists[0] = sc.listOwn(true)
	calls.Wait()
	return slices.Concat(lists...)
}

func (p pageSetting) row(node, nodeName string) setting.Setting {
	if config.IsShared(p.name) {
		node, nodeName = "", ""
	}
	return setting.Setting{Name: p.name, Kind: p.kind, Title: p.title, About: p.about, Node: node, NodeName: nodeName}
}

func (sc *settingCalls) listOwn(withShared bool) (list []setting.Setting) {
	last := sc.cluster.trial.lastChange()
	for _, p := range pageSettings {
		if config.IsShared(p.name) && !withShared {
			continue
		}
		row := p.row(sc.cluster.self, sc.own.Name())
		if row.Last = last.For(p.name); row.Last.State != setting.Restarting {
			row.Fixed = sc.whyFixed(p.name)
		}
		if p.show != nil {
			p.show(sc, &row)
		} else {
			row.Value = sc.own.Text(p.name)
		}
		list = append(list, row)
	}
	return list
}

// listOf returns the settings of another node, without values if it does not tell them.
func (sc *settingCalls) listOf(ctx context.Context, m machines.Machine) (list []setting.Setting) {
	if m.Running && sc.cluster.call(ctx, m.ID, "settings", nil, &list) == nil {
		return list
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

func (sc *settingCalls) whyFixed(name string) string {
	if config.IsShared(name) && sc.cluster.severalMayLead() {
		return "Several machines may lead, and each uses its own value. Set " + name + " on each of them, and restart all machines."
	}
	return sc.own.WhyFixed(name)
}

// severalMayLead reports whether more than one node has the main bot. With PostgreSQL, a node that gossip has forgotten may have it.
// With SQLite, one that is off is a former leader.
func (c *cluster) severalMayLead() bool {
	members, usesSQLite := c.members("", ""), c.machines.settings.UsesSQLite()
	if !usesSQLite && len(c.machines.nodes()) > len(members) {
		return true
	}
	return len(slices.DeleteFunc(members, func(m ring.Member) bool { return !m.MayLead || usesSQLite && m.State == ring.Gone })) > 1
}

// changeAnswer has the refusal as text, because errors between nodes lose theirs.
type changeAnswer struct {
	Outcome setting.Outcome `json:"outcome"`
	Refusal string          `json:"refusal"`
	Invalid bool            `json:"invalid"` // the reason is the value, and not the state of the node
}

func conflict(why string) error { return teleplay.Fail(teleplay.ErrConflict, "", why) }

func (sc *settingCalls) Change(ctx context.Context, c setting.Change) (setting.Outcome, error) {
	if c.Name == httpsName {
		if err := sc.checkHTTPSInCluster(ctx, c); err != nil {
			return setting.Outcome{}, err
		}
	}
	if c.Node == "" || c.Node == sc.cluster.self {
		return sc.changeOwn(ctx, c, true)
	}
	ctx, cancel := context.WithTimeout(ctx, settingChangeTimeout)
	defer cancel()
	var a changeAnswer
	switch {
	case sc.cluster.ring == nil || sc.cluster.call(ctx, c.Node, "change", c, &a) != nil:
		return a.Outcome, conflict("That machine does not respond. Look at its value when it is back.")
	case a.Invalid:
		return a.Outcome, refuse("%s", a.Refusal)
	case a.Refusal != "":
		return a.Outcome, conflict(a.Refusal)
	}
	return a.Outcome, nil
}

var errChanging = conflict("Another change is not complete yet. Try again in a moment.")

func (sc *settingCalls) changeOwn(ctx context.Context, c setting.Change, leads bool) (outcome setting.Outcome, err error) {
	p, ok := findPageSetting(c.Name)
	if !ok || config.IsShared(p.name) && !leads {
		return outcome, setting.ErrUnknown
	}
	if sc.cluster.trial.isOn() || !sc.checking.TryLock() {
		return outcome, errChanging
	}
	defer sc.checking.Unlock()
	if why := sc.whyFixed(p.name); why != "" {
		return outcome, conflict(why)
	}
	values, err := sc.changedValues(ctx, p, c)
	if err != nil {
		return outcome, err
	}
	if len(values) == 0 {
		return setting.Outcome{State: setting.Done}, nil
	}
	next, problems := sc.own.With(values)
	if len(problems) > 0 {
		return outcome, refuse("%s.", problems[0])
	}
	record, mustLead := setting.NewRecord(p.name, next.Vars[p.name]), leads && !sc.cluster.severalMayLead()
	err = sc.cluster.restartWith(func() (config.Settings, error) { return next, sc.cluster.trial.begin(sc.own, values, record, mustLead) })
	if errors.Is(err, errStarting) {
		err = errChanging
	}
	return record.Outcome, err
}

// changedValues checks a change, and returns the texts of the settings that it makes different.
func (sc *settingCalls) changedValues(ctx context.Context, p pageSetting, c setting.Change) (values map[string]string, err error) {
	removes := p.kind == setting.Bots && c.RemoveBot != 0 || p.kind == setting.HTTPS && c.Off
	switch c.Value = strings.TrimSpace(c.Value); {
	case c.Value == "" && !removes:
		return nil, refuse("The value is missing.")
	case p.values != nil:
		values, err = p.values(sc, ctx, c)
	case p.check != nil:
		c.Value, err = p.check(sc, ctx, c)
		fallthrough
	default:
		values = map[string]string{p.name: c.Value}
	}
	maps.DeleteFunc(values, func(name, value string) bool { return value == sc.own.Text(name) })
	return values, err
}

// handleSettings tells the leader the settings that are only for this node.
func (c *cluster) handleSettings(context.Context, [32]byte, []byte) ([]byte, error) {
	if sc := c.changes.Load(); sc != nil {
		return json.Marshal(sc.listOwn(false))
	}
	return nil, errStarting
}

// handleChange changes one of them.
func (c *cluster) handleChange(ctx context.Context, _ [32]byte, body []byte) ([]byte, error) {
	var change setting.Change
	if json.Unmarshal(body, &change) != nil {
		return nil, refuse("The body must be a change of a setting.")
	}
	sc := c.changes.Load()
	if sc == nil {
		return nil, errStarting
	}
	outcome, err := sc.changeOwn(ctx, change, false)
	if err != nil {
		return json.Marshal(changeAnswer{Refusal: err.Error(), Invalid: errors.Is(err, teleplay.ErrInvalid)})
	}
	return json.Marshal(changeAnswer{Outcome: outcome})
}
