package fake

import (
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gotd/td/tgerr"
)

// stats counts what happens on the server, for GET /stats. The counts are exact, because tests
// compare them.
type stats struct {
	now func() time.Time

	counter // the counts of all accounts together, as totals in GET /stats

	mu       sync.Mutex
	since    time.Time
	accounts map[int64]*accountStats
}

// counter has the counts that GET /stats shows both in total and for each account.
type counter struct {
	connections, connectionsMax                 atomic.Int64
	exchanges, logins                           atomic.Int64
	floods, callsWhileFlooded, waitsIgnored     atomic.Int64
	migrations, referenceErrors, keysDuplicated atomic.Int64
	bytesUploaded, bytesSent, bytesReceived     atomic.Int64
}

// accountStats has the counts of one account for GET /stats.
type accountStats struct {
	id int64
	counter
	methods map[string]*methodStats // the counts of each RPC method, by the method's name; guarded by stats.mu
}

// methodStats has the counts of one account's calls of one RPC method. stats.mu guards it.
type methodStats struct {
	calls, ok, bytes int64
	errors           map[string]int64
	inFlight         int64
}

func newStats(now func() time.Time) *stats {
	return &stats{now: now, accounts: map[int64]*accountStats{}}
}

// open counts a new open connection.
func (c *counter) open() {
	n := c.connections.Add(1)
	for old := c.connectionsMax.Load(); n > old && !c.connectionsMax.CompareAndSwap(old, n); old = c.connectionsMax.Load() {
	}
}

func (c *counter) clear() {
	c.connectionsMax.Store(c.connections.Load())
	for _, n := range []*atomic.Int64{
		&c.exchanges, &c.logins, &c.floods, &c.callsWhileFlooded, &c.waitsIgnored, &c.bytesUploaded,
		&c.migrations, &c.referenceErrors, &c.keysDuplicated, &c.bytesSent, &c.bytesReceived,
	} {
		n.Store(0)
	}
}

// account returns the counts of the account with the given id. The caller must hold st.mu.
func (st *stats) account(id int64) *accountStats {
	a := st.accounts[id]
	if a == nil {
		a = &accountStats{id: id, methods: map[string]*methodStats{}}
		st.accounts[id] = a
	}
	return a
}

// received and sent count the bytes that the server gets from a client or sends to it: in total,
// and for the account a, which may be nil.
func (st *stats) received(a *accountStats, n int) {
	st.bytesReceived.Add(int64(n))
	if a != nil {
		a.bytesReceived.Add(int64(n))
	}
}

func (st *stats) sent(a *accountStats, n int) {
	st.bytesSent.Add(int64(n))
	if a != nil {
		a.bytesSent.Add(int64(n))
	}
}

// moveConn counts an open connection for the given account, and no longer for the account that has
// used the connection before. The parameter most is the limit of open connections for one account;
// 0 = no limit. If the given account has reached the limit, moveConn changes nothing and returns
// false.
func (st *stats) moveConn(c *conn, account, most int64) bool {
	st.mu.Lock()
	defer st.mu.Unlock()
	a := st.account(account)
	old := c.account.Load()
	if old == a || c.leftStats { // a login may finish after its connection was closed
		return true
	}
	if most > 0 && a.connections.Load() >= most {
		return false
	}
	c.account.Store(a)
	if old != nil {
		old.connections.Add(-1)
	}
	a.open()
	return true
}

// floodRefused counts an RPC call that got the error of a flood wait. given is true if this call
// has started the flood wait, and false if an earlier call has.
func (st *stats) floodRefused(account int64, given bool) {
	st.add(account, func(c *counter) {
		if given {
			c.floods.Add(1)
		} else {
			c.callsWhileFlooded.Add(1)
		}
	})
}

// add calls count for the totals and for the counts of an account.
func (st *stats) add(account int64, count func(*counter)) {
	st.mu.Lock()
	defer st.mu.Unlock()
	count(&st.counter)
	count(&st.account(account).counter)
}

// connClosed stops counting a connection as open.
func (st *stats) connClosed(c *conn) {
	st.mu.Lock()
	defer st.mu.Unlock()
	c.leftStats = true
	st.connections.Add(-1)
	if a := c.account.Load(); a != nil {
		a.connections.Add(-1)
	}
}

// runningCall is an RPC call that is counted in the statistics and has not finished yet.
type runningCall struct {
	st      *stats
	method  string
	account *accountStats
	m       *methodStats
}

// begin counts a new RPC call of the given method for the account.
func (st *stats) begin(account int64, method string) *runningCall {
	st.mu.Lock()
	defer st.mu.Unlock()
	r := &runningCall{st: st, method: method}
	r.count(account)
	return r
}

// count counts the running RPC call for an account. The caller must hold stats.mu.
func (r *runningCall) count(account int64) {
	r.account = r.st.account(account)
	m := r.account.methods[r.method]
	if m == nil {
		m = &methodStats{errors: map[string]int64{}}
		r.account.methods[r.method] = m
	}
	r.m = m
	m.calls++
	m.inFlight++
}

// charge counts the running RPC call for the given account instead of the one for which it was
// counted before.
func (r *runningCall) charge(account int64) {
	r.st.mu.Lock()
	defer r.st.mu.Unlock()
	if r.account.id == account {
		return
	}
	r.m.calls--
	r.m.inFlight--
	if r.m.calls == 0 {
		delete(r.account.methods, r.method)
	}
	r.count(account)
}

// end counts an RPC call as finished. e is the error that the client got, or nil. heard is false if
// a fault suppressed the response.
func (r *runningCall) end(e *tgerr.Error, heard bool, bytes int64) {
	r.st.mu.Lock()
	defer r.st.mu.Unlock()
	m := r.m
	m.inFlight--
	if e == nil {
		if heard {
			m.ok++
			m.bytes += bytes
		}
		return
	}
	m.errors[e.Type]++
	for _, c := range []*counter{&r.st.counter, &r.account.counter} {
		switch {
		case strings.HasSuffix(e.Type, "_MIGRATE"):
			c.migrations.Add(1)
		case strings.HasPrefix(e.Type, "FILE_REFERENCE_"):
			c.referenceErrors.Add(1)
		}
	}
}

// reset starts all counts again from zero. Only open connections and running RPC calls stay
// counted.
func (st *stats) reset() {
	st.mu.Lock()
	defer st.mu.Unlock()
	st.since = st.now()
	st.clear()
	for _, a := range st.accounts {
		a.clear()
		for name, m := range a.methods {
			if m.inFlight == 0 {
				delete(a.methods, name)
				continue
			}
			*m = methodStats{errors: map[string]int64{}, calls: m.inFlight, inFlight: m.inFlight}
		}
	}
}
