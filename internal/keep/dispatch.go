package keep

import (
	"context"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	maxLocalChunks = 4 * teleplay.ExtentChunks // chunks of a site that are copied or change their class at once
	releaseBatch   = 1024                      // chunks that one order releases, so that it ends within seconds
	releaseSpans   = 100                       // spans that one order releases, so that one request to Telegram confirms their posts
	renewInterval  = time.Minute               // a node that has restarted unnoticed protects the window again after this time
	jobTimeout     = 15 * time.Minute          // an extent that takes longer counts as failed
)

// start starts all orders that a site may have on their way now. The caller holds p.mu.
func (p *Planner) start(ctx context.Context, s *site) {
	if ctx.Err() != nil {
		return
	}
	for _, n := range s.nodes {
		p.protectAndRelease(ctx, s, n)
	}
	for s.runningChunks(true) < maxLocalChunks {
		q, i := s.nextJob(&s.keeping.local, &s.keeping.spares)
		if q == nil || !p.startJob(ctx, s, q, i) {
			break
		}
	}
	for s.throttle.allows(s.runningChunks(false)) {
		q, i := s.nextJob(&s.window.viewers, &s.keeping.downloads, &s.window.night)
		if q == nil || !p.dayAllows(s, q, q.jobs[i].bytes()) || !p.startJob(ctx, s, q, i) {
			break
		}
	}
}

// runningChunks returns the chunks of the running jobs that are local, or of those that are not.
func (s *site) runningChunks(local bool) (n int) {
	for _, j := range s.running {
		if j.local == local {
			n += j.count()
		}
	}
	return n
}

// nextJob returns the first job of the queues whose post has not failed, or nil. When a failed post may be tried,
// it returns a job of the one that has waited longest.
func (s *site) nextJob(queues ...*queue) (next *queue, index int) {
	var oldest time.Time
	for _, q := range queues {
		for i, j := range q.jobs {
			f, failed := s.throttle.failed[j.Post]
			switch {
			case !j.local && s.throttle.isLost(j.address.Channel):
			case !failed || j.local:
				if j.local || len(s.throttle.failed) == 0 || !s.throttle.mayRetry() {
					return q, i
				}
				if next == nil {
					next, index = q, i
				}
			case !f.gone && s.throttle.mayRetry() && (oldest.IsZero() || f.at.Before(oldest)):
				next, index, oldest = q, i, f.at
			}
		}
	}
	return next, index
}

// startJob takes a job from its queue and sends it, or drops it if the plan has changed. It returns false if the
// job must wait until its node has protected the window or has made room.
func (p *Planner) startJob(ctx context.Context, s *site, q *queue, i int) bool {
	j := q.jobs[i]
	n := j.node
	usable, ready := n.keeps, len(n.release) == 0 && !n.releasing
	if j.Class == teleplay.ClassFilled {
		usable, ready = n.fills, !n.protectedAt.IsZero() && slices.Equal(n.protected, s.window.spans)
	}
	if usable && !ready {
		return false
	}
	if q.jobs = slices.Delete(q.jobs, i, i+1); len(q.jobs) == 0 {
		s.outdate()
	}
	if !usable || slices.ContainsFunc(s.running, func(o *job) bool { return o.overlaps(j.Span) }) {
		s.outdate()
		return true
	}
	j.started = time.Now()
	if !j.local {
		s.throttle.started(j, s.runningChunks(false))
	}
	if j.Class == teleplay.ClassKept && j.From == "" {
		s.keeping.started += j.bytes()
		s.arriving[j.Post] = true
	}
	s.running, s.jobs[j.Post] = append(s.running, j), append(s.jobs[j.Post], j)
	id := n.ID
	p.calls.Go(func() {
		result := Result{Failure: DownloadFailed, ChannelLost: true}
		if j.local || j.address.IsZero() || !p.o.Forbidden(ctx, j.Post) {
			result = p.fill(ctx, id, j.Fill)
		}
		p.mu.Lock()
		defer p.mu.Unlock()
		p.finish(s, j, result)
		p.start(ctx, s)
	})
	return true
}

// fill sends a fill to a node until it has a result.
func (p *Planner) fill(ctx context.Context, node string, f Fill) Result {
	for began := time.Now(); time.Since(began) < jobTimeout; {
		sent := time.Now()
		r, err := p.o.Send(ctx, node, Order{Epoch: p.o.Epoch, Fill: &f})
		if err != nil {
			p.o.Log.Debug("an order to fetch chunks failed", "node", node, "err", err)
			return Result{Failure: NodeFailed}
		}
		if !r.Pending {
			r.Downloaded = min(max(r.Downloaded, 0), f.bytes())
			return r
		}
		if sleep.For(ctx, passInterval-time.Since(sent)) != nil {
			break
		}
	}
	return Result{Failure: DownloadFailed}
}

// finish takes the result of a job.
func (p *Planner) finish(s *site, j *job, r Result) {
	j.finished = time.Now()
	s.running = slices.DeleteFunc(s.running, func(o *job) bool { return o == j })
	if r.Downloaded > 0 {
		p.day.add(s.name, r.Downloaded)
	}
	if j.Class == teleplay.ClassKept {
		p.stats.Kept += r.Downloaded
	} else {
		p.stats.Filled += r.Downloaded
	}
	n := j.node
	switch r.Failure {
	case "":
		n.pause = backoff{}
		if !j.local {
			*n.diskPause(j.Class) = backoff{}
		}
	case DiskFull, DiskFailed:
		p.diskFailed(j, r.Failure)
	case FloodWait:
		if !s.throttle.waits() {
			p.o.Log.Warn("Telegram has asked a bot to wait, so downloads for later pause", "site", s.name, "retry_in", r.Retry)
		}
	case DownloadFailed, PostGone:
		if j.From != "" {
			s.nextSpare, s.keeping.spares = time.Now().Add(spareRetry), queue{}
		}
		if !j.local || j.From != "" {
			break
		}
		fallthrough // the disk did not have the chunks after all
	default:
		n.fail(j.started)
	}
	if !j.local && s.throttle.finished(j, r) {
		s.outdate()
	}
	if s.arriving[j.Post] && len(s.running) == 0 && s.makesSpares() {
		s.keeping.stale = true
	}
	if r.Failure != "" {
		p.stats.Failures[r.Failure]++
		s.setJobs(j.Post, slices.DeleteFunc(s.jobs[j.Post], func(o *job) bool { return o == j }))
		s.outdate()
	}
}

// diskFailed pauses the jobs of one class on a node whose disk has not taken a job's chunks.
func (p *Planner) diskFailed(j *job, why Failure) {
	n := j.node
	if j.Class == teleplay.ClassKept && n.noKeeping.length == 0 {
		p.o.Log.Warn("a node cannot store kept files: check that its disk works and has free space", "node", n.Name, "reason", why)
	}
	n.diskPause(j.Class).fail(j.started, maxDiskPause)
	n.diskFailure, n.keeps, n.fills = why, n.keeps && !n.noKeeping.active(), n.fills && !n.noFilling.active()
}

func (n *node) diskPause(class teleplay.ChunkClass) *backoff {
	if class == teleplay.ClassKept {
		return &n.noKeeping
	}
	return &n.noFilling
}

// fail pauses the orders to a node, after the failure of one that began at this time.
func (n *node) fail(began time.Time) {
	n.pause.fail(began, maxPause)
	n.usable = usable{}
}

// protectAndRelease tells a node the current window, and the next chunks to release. One such order is on its way
// at a time, so that they arrive in order.
func (p *Planner) protectAndRelease(ctx context.Context, s *site, n *node) {
	if n.busy || !n.reachable {
		return
	}
	o := Order{Epoch: p.o.Epoch}
	if spans := s.window.spans; !slices.Equal(spans, n.protected) || (len(spans) > 0 && time.Since(n.protectedAt) >= renewInterval) {
		o.Protect = new(append([]Span{}, spans...)) // JSON would lose a nil slice
	}
	chunks := 0
	for chunks < releaseBatch && len(o.Release) < releaseSpans &&
		len(n.release) > 0 && !time.Now().Before(s.nextRelease) {
		o.Release = append(o.Release, n.release[0])
		chunks += n.release[0].count()
		n.release = n.release[1:]
	}
	if o.Protect == nil && o.Release == nil {
		return
	}
	n.busy, n.releasing = true, o.Release != nil
	id, began := n.ID, time.Now()
	p.calls.Go(func() {
		sent := o
		var unconfirmed error
		sent.Release, unconfirmed = p.releasable(ctx, s, sent.Release)
		_, err := p.o.Send(ctx, id, sent)
		p.mu.Lock()
		defer p.mu.Unlock()
		n.busy, n.releasing = false, false
		if unconfirmed != nil {
			p.postponeReleases(s, unconfirmed)
		}
		if err != nil {
			p.o.Log.Debug("an order to protect or release chunks failed", "node", id, "err", err)
			p.stats.Failures[NodeFailed]++
			n.fail(began)
			s.outdate()
		} else if o.Protect != nil {
			n.protected, n.protectedAt = *o.Protect, time.Now()
		}
		p.start(ctx, s)
	})
}
