package inventory

import (
	"context"
	"slices"
	"time"
)

const (
	// Options.File is written minSaveDelay after a change, and a large file later, so that about saveRate bytes a
	// second are written. It is never out of date for longer than saveInterval.
	minSaveDelay, saveInterval = time.Second, 30 * time.Second
	saveRate                   = 4 << 10
)

// Run follows the other nodes until ctx ends.
func (x *Index) Run(ctx context.Context) {
	defer close(x.stopped)
	if x.o.Members == nil {
		<-ctx.Done()
		return
	}
	following := map[string]func(){} // for each running node, the function that stops following it
	tick := time.NewTicker(saveInterval)
	defer tick.Stop()
	var saveSoon <-chan time.Time
	edited, saveDelay := x.Changed(), minSaveDelay
	for {
		members, changed := x.o.Members()
		for id, stop := range following {
			if !hasMember(members, id) {
				stop()
				delete(following, id)
			}
		}
		x.setMembers(members)
		for _, m := range members {
			if m.ID != x.Self() && following[m.ID] == nil {
				following[m.ID] = x.startFollowing(ctx, m.ID)
			}
		}
		select {
		case <-changed:
		case <-tick.C:
			x.save(false)
		case <-edited:
			edited, saveSoon = nil, time.After(saveDelay)
		case <-saveSoon:
			edited = x.Changed()
			if size := x.save(false); size > 0 {
				saveDelay = max(time.Duration(size/saveRate)*time.Second, minSaveDelay)
			}
		case <-ctx.Done():
			for _, stop := range following {
				stop()
			}
			x.save(true)
			return
		}
	}
}

func hasMember(members []Member, id string) bool {
	return slices.ContainsFunc(members, func(m Member) bool { return m.ID == id })
}

// startFollowing runs follow in a goroutine. stop ends the goroutine and waits for it.
func (x *Index) startFollowing(ctx context.Context, id string) (stop func()) {
	x.mu.RLock()
	n := x.find(id)
	x.mu.RUnlock()
	ctx, cancel := context.WithCancel(ctx)
	done := make(chan struct{})
	go func() {
		defer close(done)
		x.follow(ctx, n, id)
	}()
	return func() { cancel(); <-done }
}

// setMembers records which nodes are running. Of the others, it remembers only those that keep
// chunks.
func (x *Index) setMembers(members []Member) {
	unasked := x.o.Unasked()
	x.mu.Lock()
	defer x.mu.Unlock()
	changed := !slices.Equal(x.unasked, unasked)
	x.unasked = unasked
	for _, m := range members {
		n := x.add(m)
		if n.Member != m || !n.running {
			x.unsaved = x.unsaved || (n != x.self && (n.Name != m.Name || n.Site != m.Site) && n.chunks.hasKept())
			n.Member, n.Pending, n.running, changed = m, n.Pending || (!n.running && n != x.self), true, true
		}
	}
	x.nodes = slices.DeleteFunc(x.nodes, func(n *node) bool {
		if n == x.self || hasMember(members, n.ID) {
			return false
		}
		changed = changed || n.running
		n.setPresent(false)
		n.running, n.Pending, n.Draining = false, false, false
		x.unsaved = x.unsaved || x.removed[n.ID]
		return x.removed[n.ID] || !n.chunks.hasKept()
	})
	if changed {
		x.changed.send()
	}
}

// Forget forgets a removed machine: its note at the next UpdateNotes, and its node as soon as that does not run.
func (x *Index) Forget(id string) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if id == x.Self() || x.removed[id] {
		return
	}
	x.removed[id] = true
	if n := x.find(id); n != nil && !n.running {
		x.nodes, x.unsaved = slices.DeleteFunc(x.nodes, func(other *node) bool { return other == n }), true
	}
	x.changed.send()
}
