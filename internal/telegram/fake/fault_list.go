package fake

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// faultList has the faults that tests have ordered by POST /faults. A fault that no longer acts
// stays in the list, so that a test can read how many RPC calls it has hit.
type faultList struct {
	now func() time.Time

	mu   sync.Mutex
	last int64
	list []*fault
}

// clear deletes all faults. Later faults do not get the ids of deleted ones.
func (l *faultList) clear() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.list = nil
}

func (l *faultList) add(s faultSpec) fault {
	if s.Count == nil && s.Nth == 0 {
		s.Count = new(int64(1))
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.last++
	f := &fault{ID: l.last, faultSpec: s}
	if s.For > 0 {
		f.until = l.now().Add(time.Duration(s.For))
	}
	l.list = append(l.list, f)
	return *f
}

func (l *faultList) all() []fault {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slicesx.Map(l.list, func(f *fault) fault { return *f })
}

func (l *faultList) get(id int64) (fault, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, f := range l.list {
		if f.ID == id {
			return *f, nil
		}
	}
	return fault{}, teleplay.Fail(teleplay.ErrNotFound, "", fmt.Sprintf("there is no fault %d", id))
}

func (l *faultList) drop(id int64) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	i := slices.IndexFunc(l.list, func(f *fault) bool { return f.ID == id })
	if i < 0 {
		return teleplay.Fail(teleplay.ErrNotFound, "", fmt.Sprintf("there is no fault %d", id))
	}
	l.list = slices.Delete(l.list, i, i+1)
	return nil
}

// faultFor returns the oldest fault that acts on an RPC call, and counts the call as a hit of this
// fault. ok is false if no fault acts. Every active fault counts the calls that match it, even if
// another fault acts.
func (l *faultList) faultFor(k *call, account int64, method string, a *callArgs) (hit fault, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, f := range l.list {
		if !f.isActive(l.now) || !f.matches(k, account, method, a) {
			continue
		}
		f.matched++
		if !ok && f.isDue() {
			f.Hits++
			hit, ok = *f, true
		}
	}
	return hit, ok
}

// isActive reports whether the fault has hit fewer RPC calls than Count allows and its time For is
// not over.
func (f *fault) isActive(now func() time.Time) bool {
	return (f.Count == nil || *f.Count == 0 || f.Hits < *f.Count) &&
		(f.For == 0 || now().Before(f.until))
}

// isDue reports whether Nth or Every selects the matching RPC call that was counted
// last. Without them, the fault acts on every matching call.
func (f *fault) isDue() bool {
	switch {
	case f.Nth != 0:
		return f.matched == f.Nth
	case f.Every != 0:
		return f.matched%f.Every == 0
	}
	return true
}

// addFault adds a fault. Its method must be one that the server supports, or "*".
func (s *Server) addFault(f faultSpec) (fault, error) {
	if err := f.check(); err != nil {
		return fault{}, err
	}
	named := func(id uint32) bool { return s.methodName(id) == f.Method }
	if f.Method != anyMethod && !slices.ContainsFunc(slices.Collect(maps.Keys(s.methods)), named) {
		return fault{}, invalid("the fake Telegram has no method %q", f.Method)
	}
	return s.faults.add(f), nil
}
