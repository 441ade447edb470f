package node

import (
	"context"
	"errors"
	"math/bits"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// If a player waits for a chunk, and other nodes have not delivered it after peerTimeout, this
	// node also asks Telegram. It waits longer while the chunk arrives fast enough to be complete
	// within another peerTimeout: if all nodes share a slow internet connection, a second download
	// would only slow down the first. For the same reason it waits while the node that downloads the
	// chunk gets any bytes (line_progress.go). This is checked every checkInterval.
	peerTimeout, checkInterval = 800 * time.Millisecond, peerTimeout / 4
	// A hedged request asks a second source for a chunk because another node is late. This node may
	// send 2 of them (hedgeMin), plus one for every 10 requests to other nodes (hedgeRatio). When
	// it has counted 200 requests (hedgeWindow), it halves both counts. So it cannot save up many
	// hedged requests.
	hedgeRatio, hedgeMin, hedgeWindow = 10, 2, 200
	// guessTimeout is how long a node that only may have a chunk can take for its first part.
	guessTimeout = 2 * time.Second
)

// clusterRequest is one call of ClusterSource.Fetch for a chunk. It starts a goroutine for each
// source that it asks.
type clusterRequest struct {
	cluster *ClusterSource
	want    teleplay.Want // the wanted chunk, and the highest urgency that it has had so far
	changed <-chan struct{}
	sink    teleplay.Sink
	tracker *chunkBuffer // records which sources are asked
	started time.Time

	candidates []candidate
	active     []candidate
	running    sync.WaitGroup
	results    chan result
	late       chan struct{}
	overdue    bool // whether another node is late and no hedged request has been sent because of that yet
	hedges     int64
	rescue     rescue
	access     channelAccess
	line       lineProgress
	second     *secondDownload // nil = none runs
	flood      floodWait
}

// result says how a request for the chunk to another node or to Telegram has ended.
type result struct {
	candidate
	err error
}

func (r *clusterRequest) run(ctx context.Context) error {
	started := r.started
	until, progress, missing := started.Add(peerTimeout), started, r.sink.Missing()
	checks := make(chan struct{}, 1)
	timer := time.AfterFunc(peerTimeout/2, func() { sleep.Wake(checks) })
	defer timer.Stop()
	// wait sets how long this node waits for other nodes before it asks Telegram, for the first
	// time or again.
	wait := func(d time.Duration) {
		until = time.Now().Add(d)
		timer.Reset(checkInterval)
	}
	// telegram says how the last request to Telegram has ended; nil = there was none, or it still
	// runs. If all sources fail, Fetch returns the error of Telegram instead of those of other
	// nodes, because it says most about the chunk.
	var telegram *result
	r.startNext(ctx)
	for {
		select {
		case e := <-r.results:
			r.noteTrouble(e)
			r.remove(e.candidate)
			if r.sink.Missing() == 0 {
				r.countResult(e.candidate)
				if e.rescue && r.tracker.origin.downloaded() {
					r.noteRescue(e.node)
				}
				return nil
			}
			noAccess := r.lacksAccess(e)
			// A fill can be tried again later. A second node that downloads would not share the
			// download with viewers, and would evade a flood wait. A chunk that a busy node has
			// needs no download at all.
			if now, _ := r.want.Now(); now.Urgency == teleplay.Fill && !noAccess && (!e.peek || (e.listed && nodeIsBusy(e.err))) {
				if !r.rescuesFill(ctx, e) {
					return e.err
				}
				telegram = &e
				continue
			}
			if e.node == "" {
				telegram = &e
				wait(max(peerTimeout, teleplay.RetryAfter(e.err)))
			}
			r.replace(ctx, e, telegram)
			switch {
			case len(r.active) > 0 && e.node == "":
				r.tracker.telegramFailed(e.err)
			case len(r.active) > 0:
			case telegram != nil:
				return r.failure(telegram.err)
			default:
				return r.failure(e.err)
			}
		case <-r.late:
			r.overdue = true
			r.hedge(ctx)
		case <-checks:
			timer.Reset(checkInterval)
			now := time.Now()
			if m := r.sink.Missing(); m != missing {
				missing, progress = m, now
			}
			r.watchLine(progress == now)
			r.withdrawSecond()
			if (now.Sub(progress) < peerTimeout/2 && r.almostComplete(now.Sub(started))) || !r.urgent() || !r.playerWaits() {
				continue
			}
			if now.Sub(started) >= rescueAfter {
				r.rescueLate(ctx)
			}
			if now.Before(until) || r.peerProgresses() {
				continue
			}
			if telegram != nil && (telegram.err == nil || errors.Is(telegram.err, teleplay.ErrUnavailable)) {
				telegram = nil
				// The last request to Telegram has not delivered the chunk, but the next one may.
				// So add Telegram to the possible sources of the chunk again.
				r.candidates = append(r.candidates, candidate{})
			}
			r.startTelegram(ctx)
		case <-r.changed:
			var now teleplay.Want
			now, r.changed = r.want.Now()
			// This node is already fetching the chunk, and now another node has asked this node for
			// it. That node must not have to wait for a third node, so ask Telegram, unless that
			// third node only sends what it has.
			if now.Shared && !r.want.Shared {
				r.want.Shared = true
				r.candidates = peeksThenTelegram(r.candidates)
				if r.peerDownloads() {
					r.startTelegram(ctx)
				}
			}
			if now.Urgency < r.want.Urgency {
				waited := r.urgent()
				r.want.Urgency, r.want.From = now.Urgency, now.From
				if !waited {
					wait(peerTimeout)
				}
				r.hedge(ctx)
			}
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// replace asks other sources in place of one that has ended without the chunk. telegram says how the last request to
// Telegram has ended, and may be nil. If no request runs afterwards, no source is left.
func (r *clusterRequest) replace(ctx context.Context, e result, telegram *result) {
	if e.rescue {
		r.rescue.record(e)
		r.rescueNext(ctx)
		if len(r.active) == 0 && r.playerWaits() { // a far candidate may have waited for this request
			r.startNext(ctx)
		}
	} else {
		r.startNext(ctx)
	}
	if r.asksUsualSource() {
		return
	}
	if telegram != nil && r.retryOwners(telegram.err) {
		r.startNext(ctx)
	} else if !e.rescue && (telegram == nil || telegram.err != nil) {
		r.rescueNext(ctx)
	}
}

// asksUsualSource returns whether a request runs that is no part of the rescue.
func (r *clusterRequest) asksUsualSource() bool {
	return slices.ContainsFunc(r.active, func(w candidate) bool { return !w.rescue })
}

// retryOwners is called when all sources of the chunk have failed. If a player waits, and Telegram
// has told this node's bots to wait for peerTimeout or longer, the other nodes whose task is to
// store the chunk are asked once more, even if their bots cannot download now. These last requests
// get more time to open a connection. retryOwners returns false if no node is asked again.
func (r *clusterRequest) retryOwners(flood error) bool {
	if r.want.Shared || r.want.Last || r.access.refused || teleplay.RetryAfter(flood) < peerTimeout || !r.playerWaits() {
		return false
	}
	r.want.Last = true
	k := r.cluster.Owners(r.want.ID)
	for _, node := range []string{k.Owner, k.Successor} {
		if node != "" && node != r.cluster.Self && r.cluster.Peers.Ready(node) {
			r.candidates = append(r.candidates, candidate{node: node})
		}
	}
	return len(r.candidates) > 0
}

// isForThisNode returns false if only other nodes want the chunk.
func (r *clusterRequest) isForThisNode() bool {
	return !r.want.Shared || r.tracker.origin.ownReader.Load()
}

func (r *clusterRequest) urgent() bool { return r.want.Urgency <= teleplay.FirstWindow }

// almostComplete returns whether the part that the player waits for has arrived and the rest of the
// chunk will probably arrive within peerTimeout, at the speed so far. took is the time since the
// start of the request.
func (r *clusterRequest) almostComplete(took time.Duration) bool {
	missing, all := r.sink.Missing(), teleplay.Parts(r.want.Size)
	left := bits.OnesCount64(missing)
	return missing>>(r.want.From/teleplay.PartSize)&1 == 0 && took*time.Duration(left) <= peerTimeout*time.Duration(all-left)
}

// playerWaits returns whether a player now waits for the chunk or will need it very soon.
func (r *clusterRequest) playerWaits() bool {
	now, _ := r.want.Now()
	return now.Urgency <= teleplay.FirstWindow
}

// startNext asks the next candidate, unless the chunk would then cross the link between the sites twice.
func (r *clusterRequest) startNext(ctx context.Context) {
	if len(r.candidates) > 0 && !(r.crossesLink() && r.cluster.isFar(r.candidates[0].node)) {
		w := r.candidates[0]
		r.candidates = r.candidates[1:]
		r.start(ctx, w)
	}
}

// startTelegram asks Telegram for the chunk if Telegram is still in the list of possible sources.
func (r *clusterRequest) startTelegram(ctx context.Context) {
	for i, w := range r.candidates {
		if w.node == "" {
			r.candidates = append(r.candidates[:i:i], r.candidates[i+1:]...)
			r.start(ctx, w)
			return
		}
	}
}

// hedge asks one more source for the chunk if a player waits and another node is late, unless this
// node has recently sent too many hedged requests.
func (r *clusterRequest) hedge(ctx context.Context) {
	if r.overdue && r.playerWaits() && len(r.candidates) > 0 && r.cluster.mayHedge() {
		r.overdue = false
		r.candidates[0].hedge = true
		r.hedges++
		r.startNext(ctx)
	}
}

func (r *clusterRequest) start(ctx context.Context, w candidate) {
	r.active = append(r.active, w)
	want := r.want
	if w.node == "" {
		r.tracker.useTelegram(&r.cluster.arrivals)
	} else {
		r.tracker.origin.peers.Store(true)
	}
	done := func() {}
	if w.node == "" && r.peerDownloads() {
		ctx, done = r.beginSecond(ctx, w)
	}
	r.running.Go(func() {
		defer done()
		err := r.fetch(ctx, w, want)
		select {
		case r.results <- result{w, err}:
		case <-ctx.Done():
		}
	})
}

// slowPeerTime is how long another node needs to send a chunk at 200 Mbit/s. If the other node is
// slower, this node caches the chunk after the first transfer, so that no second one is necessary.
const slowPeerTime = 42 * time.Millisecond

func (r *clusterRequest) fetch(ctx context.Context, w candidate, want teleplay.Want) error {
	c := r.cluster
	late := func() { sleep.Wake(r.late) }
	if w.node == "" {
		r.tracker.origin.owner.Store(c.offerFor(want.ID))
		return c.telegram.measure(want, r.sink, func() error {
			return c.TelegramSource.Fetch(ctx, want, r.sink)
		})
	}
	want.Peek, want.Listed, want.Last = w.peek, w.listed, want.Last || w.rescue
	if w.peek && !w.listed {
		if r.tracker.origin.askedBy(w.node) {
			return errNotHere
		}
		// The other node only may have the chunk, and does not download it. If its answer is late,
		// cancel the request, so that the next source is asked. A rescue waits for guessTimeout.
		var cancel context.CancelFunc
		ctx, cancel = context.WithCancel(ctx)
		defer cancel()
		late = cancel
		before := r.sink.Missing()
		defer time.AfterFunc(guessTimeout, func() {
			if r.sink.Missing() == before {
				cancel()
			}
		}).Stop()
	}
	if c.isFar(w.node) {
		r.tracker.origin.storingPeer.Store(false)
		return c.fetchFar(ctx, w.node, want, r.sink)
	}
	if w.rescue {
		return c.Peers.Fetch(ctx, w.node, want, r.sink, func() {})
	}
	owner := c.Owners(want.ID).Owner
	r.tracker.origin.storingPeer.Store(owner != c.Self && (!w.peek || w.listed || w.node == owner) && c.Peers.Expect(w.node) < slowPeerTime)
	if c.peerRequests.Add(1) == hedgeWindow {
		c.peerRequests.Add(-hedgeWindow / 2)
		c.hedges.Store(c.hedges.Load() / 2)
	}
	return c.Peers.Fetch(ctx, w.node, want, r.sink, late)
}

func (r *clusterRequest) remove(w candidate) {
	if w.node == "" {
		r.second = nil
	}
	for i, o := range r.active {
		if o == w {
			r.active = append(r.active[:i], r.active[i+1:]...)
			return
		}
	}
}

// mayHedge returns whether another hedged request is allowed, and counts it if so. Many late
// answers mean that the network is slow, and more requests would make it slower.
func (c *ClusterSource) mayHedge() bool {
	if c.hedges.Load() >= c.peerRequests.Load()/hedgeRatio+hedgeMin {
		return false
	}
	c.hedges.Add(1)
	return true
}
