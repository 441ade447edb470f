// Package calltrace keeps the last calls to Telegram in memory. The ids of bots and channels never leave it: a Snapshot has labels instead.
package calltrace

import (
	"sync"
	"time"
)

// Each group of calls has its own limit, so that the downloads of a film do not replace the failures.
const (
	maxFailures  = 1500
	maxTransfers = 500
	maxOthers    = 2000
	maxOpen      = 1000 // further calls appear only when they end
	maxTotals    = 1000 // the one that has not changed for the longest time is dropped
	maxFollowed  = 20_000
)

// Request describes a call. Its texts must be fixed words.
type Request struct {
	Bot      int64 // 0 = none
	DC       int
	Method   string
	Channel  int64 // 0 = none
	Storage  bool  // Channel is the storage channel
	Chat     bool  // the call is about a chat with a person
	Transfer bool  // it downloads or uploads a part of a file
	IDs      int   // how many messages it names
}

// Result describes the end of a call. Its texts must consist of fixed words and counts.
type Result struct {
	Failed bool
	Kind   string // the type of the response, or the error; calls with the same one are counted together
	Remark string
}

// Started is a call that has begun.
type Started struct {
	request Request
	number  uint64
	at      time.Time
}

type entry struct {
	Started
	result Result
	took   time.Duration
}

type totalKey struct {
	request Request // without IDs
	result  Result  // without Remark
}

type total struct {
	latest       entry
	first        Started
	calls, ids   int
	sum, longest time.Duration
}

func (t total) with(e entry) total {
	if t.calls == 0 || e.number < t.first.number {
		t.first = e.Started
	}
	if e.number > t.latest.number {
		t.latest = e
	}
	t.calls++
	t.ids += e.request.IDs
	t.sum += e.took
	t.longest = max(t.longest, e.took)
	return t
}

func (e entry) key() totalKey {
	k := totalKey{e.request, e.result}
	k.request.IDs, k.result.Remark = 0, ""
	return k
}

type ring struct {
	entries []entry
	oldest  int
}

func (r *ring) add(e entry, limit int) {
	if len(r.entries) < limit {
		r.entries = append(r.entries, e)
		return
	}
	r.entries[r.oldest] = e
	r.oldest = (r.oldest + 1) % limit
}

// Trace may be used from any goroutine. The zero value is empty, and a nil Trace records nothing.
type Trace struct {
	mu                          sync.Mutex
	count                       uint64
	open                        map[uint64]Started
	failures, transfers, others ring
	followed                    *ring // see Follow
	totals                      map[totalKey]*total
	mainBot                     int64
	helpers                     []int64
}

// Begin records the start of a call, so that it appears even if Telegram never responds. The caller must pass the result to End.
func (t *Trace) Begin(r Request) Started {
	if t == nil {
		return Started{}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.open == nil {
		t.open, t.totals = map[uint64]Started{}, map[totalKey]*total{}
	}
	t.count++
	s := Started{r, t.count, time.Now()}
	if len(t.open) < maxOpen {
		t.open[s.number] = s
	}
	return s
}

// End records the result of a call.
func (t *Trace) End(s Started, r Result) {
	if t == nil {
		return
	}
	e := entry{s, r, time.Since(s.at)}
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.open, s.number)
	if t.followed != nil {
		t.followed.add(e, maxFollowed)
	}
	switch {
	case r.Failed:
		t.failures.add(e, maxFailures)
	case s.request.Transfer:
		t.transfers.add(e, maxTransfers)
	default:
		t.others.add(e, maxOthers)
	}
	sum := t.totals[e.key()]
	if sum == nil {
		if len(t.totals) == maxTotals {
			t.dropOldestTotal()
		}
		sum = new(total)
		t.totals[e.key()] = sum
	}
	*sum = sum.with(e)
}

func (t *Trace) dropOldestTotal() {
	var oldest *total
	for _, sum := range t.totals {
		if oldest == nil || sum.latest.number < oldest.latest.number {
			oldest = sum
		}
	}
	delete(t.totals, oldest.latest.key())
}
