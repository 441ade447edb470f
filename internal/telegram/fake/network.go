package fake

import (
	"bytes"
	"cmp"
	"encoding/json"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// Shape describes the simulated network between a client and the fake server, and how long the
// server takes for an RPC call. With the zero value nothing is delayed or limited.
type Shape struct {
	RTT    time.Duration // round-trip time: bytes take half of it in each direction, and opening a connection takes one round trip
	Jitter time.Duration // longest random delay that is added to the bytes in each direction; bytes stay in order
	// Rate is the maximum number of bytes per second from the server to the client on one connection; 0 = no limit.
	Rate int64
	// AccountRate is the maximum number of bytes per second from the server to the clients of one account, on
	// all their connections together; 0 = no limit.
	AccountRate int64
	// Uplink is the maximum number of bytes per second from clients to the server, on all connections with this
	// limit together; 0 = no limit.
	Uplink int64
	// Downlink is the maximum number of bytes per second from the server to clients, on all connections with
	// this limit together; 0 = no limit.
	Downlink int64
	// Queue is how long a byte may wait in the queue of the limited uplink or downlink, as in a router; 0 = 50 ms.
	// Further bytes wait at their sender.
	Queue time.Duration
	// ForeignUp and ForeignDown add an endless transfer of somebody else to the limited uplink or downlink. It always has
	// as many bytes in the queue as the line carries in this time.
	ForeignUp, ForeignDown time.Duration
	SlowStart              bool          // a connection begins slowly and becomes faster with each round trip, like TCP's slow start; see network_bandwidth.go
	Think                  time.Duration // how long the server waits before it runs an RPC call
}

// Profile returns the simulated network with the given name: none or bench. none has no delays and
// no limits. bench is for comparing benchmarks and is not like the real network. ok is false if
// there is no such name.
func Profile(name string) (s Shape, ok bool) {
	switch name {
	case "none":
		return Shape{}, true
	case "bench":
		return Shape{RTT: 50 * time.Millisecond, Rate: 5_000_000, SlowStart: true}, true
	}
	return Shape{}, false
}

const (
	defaultQueue = 50 * time.Millisecond
	maxShapeTime = time.Minute
	minShapeRate = 100 // lowest rate that a Shape may have, in bytes per second
)

// Check returns an error if a value of the simulated network is out of range.
func (s Shape) Check() error {
	for name, d := range map[string]time.Duration{"rtt": s.RTT, "jitter": s.Jitter, "think": s.Think,
		"queue": s.Queue, "foreign_up": s.ForeignUp, "foreign_down": s.ForeignDown} {
		if d < 0 || d > maxShapeTime {
			return invalid("the simulated network's %s must be a duration from 0s to %v, not %v", name, maxShapeTime, d)
		}
	}
	for name, r := range map[string]int64{"rate": s.Rate, "account_rate": s.AccountRate, "uplink": s.Uplink, "downlink": s.Downlink} {
		if r != 0 && r < minShapeRate {
			return invalid("the simulated network's %s must be at least %d bytes/s, or 0 for no limit, not %d", name, minShapeRate, r)
		}
	}
	return nil
}

// queue returns how long bytes may wait in a queue that has this much foreign traffic.
func (s Shape) queue(foreign time.Duration) time.Duration {
	return cmp.Or(s.Queue, defaultQueue) + foreign
}

// direct reports whether the server writes bytes for the client to the socket at once, because the
// simulated network has no delay and no limited rate.
func (s Shape) direct() bool {
	return s.RTT == 0 && s.Jitter == 0 && s.Rate == 0 && s.AccountRate == 0 && s.Downlink == 0
}

// rate returns the maximum number of bytes per second that one connection can get: the lower of
// Rate and AccountRate, of which 0 means no limit.
func (s Shape) rate() int64 {
	if s.Rate == 0 || (s.AccountRate != 0 && s.AccountRate < s.Rate) {
		return s.AccountRate
	}
	return s.Rate
}

// partialShape is the JSON form of a Shape. Fields may be missing.
type partialShape struct {
	RTT         *jsonDuration `json:"rtt,omitempty"`
	Jitter      *jsonDuration `json:"jitter,omitempty"`
	Rate        *int64        `json:"rate,omitempty"`
	AccountRate *int64        `json:"account_rate,omitempty"`
	Uplink      *int64        `json:"uplink,omitempty"`
	Downlink    *int64        `json:"downlink,omitempty"`
	Queue       *jsonDuration `json:"queue,omitempty"`
	ForeignUp   *jsonDuration `json:"foreign_up,omitempty"`
	ForeignDown *jsonDuration `json:"foreign_down,omitempty"`
	SlowStart   *bool         `json:"slow_start,omitempty"`
	Think       *jsonDuration `json:"think,omitempty"`
}

// applyTo returns the simulated network s, but with the values that are set in p.
func (p partialShape) applyTo(s Shape) Shape {
	setIfGiven(&s.RTT, (*time.Duration)(p.RTT))
	setIfGiven(&s.Jitter, (*time.Duration)(p.Jitter))
	setIfGiven(&s.Rate, p.Rate)
	setIfGiven(&s.AccountRate, p.AccountRate)
	setIfGiven(&s.Uplink, p.Uplink)
	setIfGiven(&s.Downlink, p.Downlink)
	setIfGiven(&s.Queue, (*time.Duration)(p.Queue))
	setIfGiven(&s.ForeignUp, (*time.Duration)(p.ForeignUp))
	setIfGiven(&s.ForeignDown, (*time.Duration)(p.ForeignDown))
	setIfGiven(&s.SlowStart, p.SlowStart)
	setIfGiven(&s.Think, (*time.Duration)(p.Think))
	return s
}

func setIfGiven[T any](to *T, v *T) {
	if v != nil {
		*to = *v
	}
}

// allFields returns the JSON form of the Shape s, in which no field is missing.
func (s Shape) allFields() partialShape {
	rtt, jitter, think := jsonDuration(s.RTT), jsonDuration(s.Jitter), jsonDuration(s.Think)
	return partialShape{
		RTT:         &rtt,
		Jitter:      &jitter,
		Rate:        &s.Rate,
		AccountRate: &s.AccountRate,
		Uplink:      &s.Uplink,
		Downlink:    &s.Downlink,
		Queue:       (*jsonDuration)(&s.Queue),
		ForeignUp:   (*jsonDuration)(&s.ForeignUp),
		ForeignDown: (*jsonDuration)(&s.ForeignDown),
		SlowStart:   &s.SlowStart,
		Think:       &think,
	}
}

// network has the settings of the simulated network for all connections, and the bandwidth that the
// connections of each account share.
type network struct {
	initial Shape
	dcs     []int

	settings atomic.Pointer[networkSettings]
	uplink   sharedRate
	downlink sharedRate

	mu          sync.Mutex
	sharedRates map[int64]*sharedRate // the bandwidth that the connections of each account share, by account id
}

// networkSettings are the settings of the simulated network in GET and PATCH /network: for all
// connections (default), and for single DCs, places and accounts. If several of them set the same
// value for a connection, the last one in this order wins. A networkSettings is never changed, only
// replaced by a new one.
type networkSettings struct {
	Default  partialShape           `json:"default"`
	DCs      map[int]partialShape   `json:"dcs"`
	Places   map[int]partialShape   `json:"places"`
	Accounts map[int64]partialShape `json:"accounts"`

	unshaped bool // whether the simulated network delays and limits no connection
}

func newNetwork(start Shape, dcs []int) *network {
	n := &network{initial: start, dcs: dcs, sharedRates: map[int64]*sharedRate{}}
	n.reset()
	return n
}

// reset restores the simulated network with which the server was started.
func (n *network) reset() {
	n.settings.Store(&networkSettings{
		unshaped: n.initial == Shape{},
		DCs:      map[int]partialShape{},
		Places:   map[int]partialShape{},
		Accounts: map[int64]partialShape{},
	})
}

func (n *network) shape(dc, place int, account int64) Shape {
	r := n.settings.Load()
	if r.unshaped {
		return Shape{}
	}
	s := r.Default.applyTo(n.initial)
	s = r.DCs[dc].applyTo(s)
	s = r.Places[place].applyTo(s)
	return r.Accounts[account].applyTo(s)
}

// view returns the settings of the simulated network for GET /network. In the settings for all
// connections (default) no field is missing, even if it was never set.
func (n *network) view() networkSettings {
	v := *n.settings.Load()
	v.Default = v.Default.applyTo(n.initial).allFields()
	return v
}

// patch merges a JSON object into the settings of the simulated network, also into nested objects.
// null removes a setting.
func (n *network) patch(patch []byte) (networkSettings, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if err := checkFieldNames(patch, reflect.TypeFor[networkSettings](), ""); err != nil {
		// Check the names of the settings here, because mergePatch would accept an unknown setting
		// whose value is null.
		return networkSettings{}, err
	}
	var fields map[string]any
	d := json.NewDecoder(bytes.NewReader(patch))
	d.UseNumber()
	if err := d.Decode(&fields); err != nil || fields == nil || d.More() {
		return networkSettings{}, invalid("the body must be one JSON object")
	}
	old, err := json.Marshal(n.settings.Load())
	if err != nil {
		return networkSettings{}, err
	}
	var current map[string]any
	d = json.NewDecoder(bytes.NewReader(old))
	d.UseNumber()
	if err := d.Decode(&current); err != nil {
		return networkSettings{}, err
	}
	merged, err := json.Marshal(mergePatch(current, fields))
	if err != nil {
		return networkSettings{}, err
	}
	next := &networkSettings{DCs: map[int]partialShape{}, Places: map[int]partialShape{}, Accounts: map[int64]partialShape{}}
	if err := decodeObject(next, merged); err != nil {
		return networkSettings{}, err
	}
	if err := n.check(next); err != nil {
		return networkSettings{}, err
	}
	next.unshaped = next.Default.applyTo(n.initial) == Shape{} && len(next.DCs) == 0 && len(next.Places) == 0 && len(next.Accounts) == 0
	n.settings.Store(next)
	return n.view(), nil
}

func (n *network) check(s *networkSettings) error {
	list := []partialShape{s.Default}
	for dc, p := range s.DCs {
		if !slices.Contains(n.dcs, dc) {
			return invalid("there is no DC %d; the DCs are %v", dc, n.dcs)
		}
		list = append(list, p)
	}
	for place, p := range s.Places {
		if place != onlyPlace {
			return invalid("there is no place %d; there is only place %d", place, onlyPlace)
		}
		list = append(list, p)
	}
	for account, p := range s.Accounts {
		if account < 0 {
			return invalid("an account must be a bot's id, or 0 for clients that are not logged in, not %d", account)
		}
		list = append(list, p)
	}
	for _, p := range list {
		if err := p.applyTo(Shape{}).Check(); err != nil {
			return err
		}
	}
	return nil
}
