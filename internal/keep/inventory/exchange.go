package inventory

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxWait is how long a node holds a call while its chunks do not change. It is shorter than the
	// time limit of calls between nodes.
	maxWait = 20 * time.Second
	// callPause is the time between two calls to a node, so that one answer has many changes.
	callPause = 200 * time.Millisecond
	// startingPause is the time between two calls to a node that is starting or stopping.
	startingPause = 500 * time.Millisecond
	// failurePause is the time between two calls that get no answer. After three of them in 5 s,
	// a node that restarts would get no requests for chunks for some seconds.
	failurePause = 3 * time.Second
	// maxPending is how long a node that does not answer counts as pending.
	maxPending = 30 * time.Second
	// An answer gets no further bucket when it has about pageSize bytes.
	pageSize = 512 << 10
)

// request asks a node for its changes.
type request struct {
	Run     string `json:"run"`     // from the last answer; another value asks for all buckets
	Version uint64 `json:"version"` // from the last answer
	Wait    bool   `json:"wait"`    // whether the answer may wait for a change
}

// answer has the buckets that have changed since the request's version, the oldest change first.
type answer struct {
	room
	Run     string         `json:"run"`
	Version uint64         `json:"version"`
	Buckets map[int]bucket `json:"buckets"`
	More    bool           `json:"more"` // whether further buckets have changed
}

var errStopped = teleplay.Fail(teleplay.ErrUnavailable, "draining", "This node is stopping.").After(time.Second)

// Handle answers the Options.Call of another node. If nothing has changed, it may wait for maxWait.
func (x *Index) Handle(ctx context.Context, body []byte) ([]byte, error) {
	var r request
	if err := json.Unmarshal(body, &r); err != nil {
		return nil, teleplay.Fail(teleplay.ErrInvalid, "", "The body must be a request for the inventory.")
	}
	if r.Run != x.run {
		r.Version = 0
	}
	x.mu.Lock()
	changed, upToDate := x.ownDisk.next(), r.Version == x.version
	x.mu.Unlock()
	if upToDate && r.Wait {
		late := time.NewTimer(maxWait)
		defer late.Stop()
		select {
		case <-changed:
		case <-late.C:
		case <-x.stopped:
			return nil, errStopped
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	a := x.changesSince(r.Version)
	a.room = x.ownRoom()
	return json.Marshal(a)
}

// changesSince returns copies of this node's buckets that have changed since a version.
func (x *Index) changesSince(version uint64) answer {
	x.mu.RLock()
	defer x.mu.RUnlock()
	var changed []int
	for i, v := range x.versions {
		if v > version {
			changed = append(changed, i)
		}
	}
	slices.SortFunc(changed, func(a, b int) int { return cmp.Compare(x.versions[a], x.versions[b]) })
	a, size := answer{Run: x.run, Version: x.version, Buckets: map[int]bucket{}}, 0
	for _, i := range changed {
		if a.More = size >= pageSize; a.More {
			break
		}
		a.Buckets[i], a.Version = bucket{}, x.versions[i]
		for key, p := range x.self.chunks[i] {
			a.Buckets[i][key] = slices.Clone(p)
			size += 16 + len(p)*4/3
		}
	}
	return a
}

// follow asks another node for its changes until ctx ends. The node is present from its first
// complete answer until a call fails.
func (x *Index) follow(ctx context.Context, n *node, id string) {
	var r request
	for start := time.Now(); ; {
		a, err := x.ask(ctx, id, r)
		pause := callPause
		x.mu.Lock()
		before := n.Node
		switch {
		case ctx.Err() != nil:
		case err == nil:
			x.apply(n, a)
			// After a restart, a node with much on its disk sends several answers.
			n.setPresent(!a.More || (n.Present && a.Run == r.Run))
			r = request{Run: a.Run, Version: a.Version, Wait: n.Present}
		default:
			x.o.Log.Debug("asking a node for its chunks failed", "peer", id, "err", err)
			n.setPresent(false)
			n.Pending = n.Pending && time.Since(start) < maxPending
			r.Wait, pause = false, failurePause
			if teleplay.RetryAfter(err) > 0 {
				pause = startingPause
			}
		}
		if n.Node != before || len(a.Buckets) > 0 {
			x.changed.send()
		}
		// The file may say for how long a node had been absent that is back now.
		x.unsaved = x.unsaved || (n.Present && !before.Present && n.chunks.hasKept())
		x.mu.Unlock()
		if a.More && ctx.Err() == nil {
			continue
		}
		if sleep.For(ctx, pause) != nil {
			return
		}
	}
}

// ask makes one call. It returns the zero answer with an error.
func (x *Index) ask(ctx context.Context, id string, r request) (answer, error) {
	body, err := json.Marshal(r)
	if err == nil {
		body, err = x.o.Call(ctx, id, body)
	}
	if err != nil {
		return answer{}, err
	}
	var a answer
	if err = json.Unmarshal(body, &a); err == nil {
		err = checkBuckets(a.Buckets)
	}
	if err == nil && (a.Run == "" || (a.More && a.Run == r.Run && a.Version <= r.Version)) {
		err = errors.New("it has no valid version")
	}
	if err != nil {
		return answer{}, fmt.Errorf("read the answer: %w", err)
	}
	return a, nil
}

// checkBuckets checks buckets from another node or from a file.
func checkBuckets(buckets map[int]bucket) error {
	for i, b := range buckets {
		if i < 0 || i >= bucketCount {
			return fmt.Errorf("there is no bucket %d", i)
		}
		for key, p := range b {
			if bucketOf(key) != i || len(p) == 0 || len(p) > maxPostBytes || p[len(p)-1] == 0 {
				return fmt.Errorf("post %v in bucket %d is invalid", key, i)
			}
		}
	}
	return nil
}

// apply stores an answer of a node. The caller holds the lock.
func (x *Index) apply(n *node, a answer) {
	n.HasInventory = true
	a.copyTo(&n.Node)
	for i, b := range a.Buckets {
		if !b.kept().equal(n.chunks[i].kept()) {
			x.unsaved, n.keptPosts = true, nil
		}
		if len(b) == 0 {
			b = nil
		}
		n.chunks[i] = b
	}
}

func (n *node) setPresent(present bool) {
	switch {
	case present:
		n.Pending, n.Absent = false, 0
	case n.Present:
		n.absentSince = time.Now()
	}
	n.Present = present
}
