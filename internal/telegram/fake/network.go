package fake

import (
	"cmp"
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

// network has the settings of the simulated network for all connections, and the bandwidth that the
// connections of each account share.
type network struct {
	initial  Shape
	current  atomic.Pointer[Shape]
	uplink   sharedRate
	downlink sharedRate

	mu          sync.Mutex
	sharedRates map[int64]*sharedRate // the bandwidth that the connections of each account share, by account id
}

// networkSettings are the settings of the simulated network in GET and PATCH /network.
type networkSettings struct {
	Default jsonShape `json:"default"`
}

// jsonShape is the JSON form of a Shape.
type jsonShape struct {
	RTT         jsonDuration `json:"rtt"`
	Jitter      jsonDuration `json:"jitter"`
	Rate        int64        `json:"rate"`
	AccountRate int64        `json:"account_rate"`
	Uplink      int64        `json:"uplink"`
	Downlink    int64        `json:"downlink"`
	Queue       jsonDuration `json:"queue"`
	ForeignUp   jsonDuration `json:"foreign_up"`
	ForeignDown jsonDuration `json:"foreign_down"`
	SlowStart   bool         `json:"slow_start"`
	Think       jsonDuration `json:"think"`
}

func (s Shape) settings() networkSettings {
	return networkSettings{jsonShape{
		jsonDuration(s.RTT), jsonDuration(s.Jitter), s.Rate, s.AccountRate, s.Uplink, s.Downlink,
		jsonDuration(s.Queue), jsonDuration(s.ForeignUp), jsonDuration(s.ForeignDown), s.SlowStart, jsonDuration(s.Think),
	}}
}

func (j jsonShape) shape() Shape {
	return Shape{
		time.Duration(j.RTT), time.Duration(j.Jitter), j.Rate, j.AccountRate, j.Uplink, j.Downlink,
		time.Duration(j.Queue), time.Duration(j.ForeignUp), time.Duration(j.ForeignDown), j.SlowStart, time.Duration(j.Think),
	}
}

func newNetwork(start Shape) *network {
	n := &network{initial: start, sharedRates: map[int64]*sharedRate{}}
	n.current.Store(&start)
	return n
}

func (n *network) shape() Shape { return *n.current.Load() }

// patch merges a JSON object into the settings of the simulated network. null restores the value
// from the server's start.
func (n *network) patch(patch []byte) (networkSettings, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	merged, err := merge(n.shape().settings(), n.initial.settings(), patch)
	if err != nil {
		return merged, err
	}
	next := merged.Default.shape()
	if err := next.Check(); err != nil {
		return merged, err
	}
	n.current.Store(&next)
	return merged, nil
}
