package fake

import (
	"sync"
)

// maxLoggedCalls is how many finished RPC calls the log of GET /calls has at most: the newest ones.
const maxLoggedCalls = 200_000

// callEntry is one finished RPC call, as GET /calls shows it.
type callEntry struct {
	Seq        int64        `json:"seq"`
	Date       jsonTime     `json:"date"`
	Method     string       `json:"method"`
	Account    int64        `json:"account"`
	DC         int          `json:"dc"`
	Connection int64        `json:"connection"`
	Args       *callArgs    `json:"args,omitempty"`
	Result     string       `json:"result"` // how the RPC call ended: ok, the error text, or lost if a fault suppressed the response
	Took       jsonDuration `json:"took"`
	Bytes      int64        `json:"bytes"` // how many bytes of a file the response contained; 0 = none, or the response was lost
	Fault      int64        `json:"fault,omitempty"`
}

// callLog is the log of GET /calls: the newest finished RPC calls.
type callLog struct {
	mu      sync.Mutex
	entries []callEntry
	last    int64
	changed chan struct{} // closed and replaced when an RPC call is added to the log
}

func newCallLog() *callLog { return &callLog{changed: make(chan struct{})} }

func (l *callLog) add(e callEntry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.last++
	e.Seq = l.last
	if len(l.entries) < maxLoggedCalls {
		l.entries = append(l.entries, e)
	} else {
		l.entries[(l.last-1)%maxLoggedCalls] = e
	}
	close(l.changed)
	l.changed = make(chan struct{})
}

// callFilter selects RPC calls from the log by method, account and file. The zero value selects
// all.
type callFilter struct {
	Method   string
	Account  int64
	Document int64
}

func (f callFilter) match(e *callEntry) bool {
	hasDocument := f.Document == 0 || (e.Args != nil && e.Args.Document == f.Document)
	return (f.Method == "" || f.Method == e.Method) && (f.Account == 0 || f.Account == e.Account) && hasDocument
}

// list returns up to limit RPC calls of the log that match the filter f, oldest first. It searches
// only calls whose sequence number is higher than the parameter after. last is the sequence number
// of the last call that list has checked; the caller passes it as after next time. lost is how many
// calls after the parameter after are no longer in the log, whether they match the filter or not.
// The channel changed is closed when the next RPC call ends.
func (l *callLog) list(f callFilter, after int64, limit int) (calls []callEntry, last, lost int64, changed <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	calls = []callEntry{}
	removed := l.last - int64(len(l.entries))
	lost = max(removed-after, 0)
	last = max(after, removed)
	for ; last < l.last && len(calls) < limit; last++ {
		if e := &l.entries[last%maxLoggedCalls]; f.match(e) {
			calls = append(calls, *e)
		}
	}
	return calls, last, lost, l.changed
}
