package telegram

import (
	"cmp"
	"slices"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/plan"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// job is the download of one chunk for one call of Pool.Fetch. Pool.mu guards its fields.
type job struct {
	id      teleplay.ChunkID
	post    locatedPost
	size    int
	want    teleplay.Want
	changed <-chan struct{} // this channel is closed when want changes; applyWant then replaces it
	sink    *countedSink
	urgency teleplay.Urgency
	ahead   teleplay.Urgency // see Want.Ahead
	soonAt  time.Time        // for a small plan, when its seek began
	plan    plan.Chunk
	route   *route // to the data centre of the file; nil = no lane was connected there yet

	done     chan struct{}
	finished bool
	err      error

	requests     []*partRequest // requests for parts of this chunk that have no response yet, including those that timed out
	lastProgress time.Time
	raisedAt     time.Time // when the download began, became more urgent or had to continue with another byte, whichever was last
	retryAt      time.Time
	rounds       int // how many times the download has paused because helper bots failed
	tried        map[*botClient]bool
	avoidLanes   map[*lane]bool // lanes that get no further request for this chunk for now, because a request on them timed out
	failures     map[*botClient]*botFailures
	lastError    error // nil = none since the last response
}

// botFailures records how one helper bot has failed to deliver one chunk or thumbnail.
type botFailures struct {
	wrongSize    bool // whether the file in Telegram has another size for this bot than the caller expects
	badReference bool // whether Telegram refuses this bot's file references, even new ones
	migrations   int  // how many times this bot followed a FILE_MIGRATE error to another data centre
	// references counts the file references of this bot that Telegram refused for this chunk or
	// thumbnail. Without a limit a bot could renew its file reference forever, because requests for
	// other chunks may succeed with each new one.
	references int
	refused    *document // the document whose file reference Telegram refused last
}

// countedSink wraps the sink of a download and counts the running calls of its method Put. During
// such a call the sink may already say that the part is not missing, although it has not stored the
// part completely.
type countedSink struct {
	teleplay.Sink
	activePuts atomic.Int32
}

func (s *countedSink) Put(part int, b []byte) {
	s.activePuts.Add(1)
	defer s.activePuts.Add(-1)
	s.Sink.Put(part, b)
}

// gatherTime is how long a chunk after that of a seek waits for the others, so that the nearest takes the window (placeOf).
const gatherTime = 2 * time.Millisecond

func newJob(w teleplay.Want, post locatedPost, sink teleplay.Sink, now time.Time) *job {
	j := &job{id: w.ID, post: post, size: w.Size, want: w, sink: &countedSink{Sink: sink}, done: make(chan struct{}), lastProgress: now,
		tried: map[*botClient]bool{}, avoidLanes: map[*lane]bool{}, failures: map[*botClient]*botFailures{}}
	j.ahead = w.Ahead
	j.raise(w, now)
	if w.Urgency == teleplay.FirstWindow {
		j.retryAt = now.Add(gatherTime)
	}
	return j
}

// raise sets how urgent the download of the chunk is and which of its bytes is needed first, and
// plans the next requests from that byte on.
func (j *job) raise(w teleplay.Want, now time.Time) {
	if w.Urgency != teleplay.Urgent || !j.plan.Soon {
		j.soonAt = now
	}
	j.urgency, j.raisedAt = w.Urgency, now
	if w.Urgency.IsAhead() {
		j.ahead = w.Urgency
	}
	j.plan = plan.Chunk{Size: j.size, From: w.From, Soon: j.ahead == teleplay.FirstWindow}
	caughtUp := w.From == 0 && j.ahead.IsAhead()
	j.plan.Seek = w.Urgency == teleplay.Urgent && !caughtUp && j.plan.LacksFirstPart(j.wantedParts())
}

// applyWant applies the current urgency and first byte of the job's Want, if they have changed.
func (j *job) applyWant(now time.Time) {
	w, changed := j.want.Now()
	if changed == j.changed {
		return
	}
	j.changed = changed
	switch {
	case w.Urgency < j.urgency, w.Urgency == j.urgency && w.From != j.plan.From: // the chunk is more urgent now, or another byte of it is needed first
		j.raise(w, now)
	case w.Urgency > j.urgency: // the chunk is less urgent now: download the rest of it in large requests, after more urgent chunks
		j.urgency, j.plan.Seek, j.plan.Soon = w.Urgency, false, false
	}
}

// wantedParts returns the set of parts that are missing and must still be requested. Parts for
// which a request is in flight are not in the set, unless that request has timed out.
func (j *job) wantedParts() uint64 {
	w := j.sink.Missing()
	for _, req := range j.requests {
		if !req.timedOut {
			w &^= req.parts.Mask()
		}
	}
	return w
}

// allParts returns the set of all parts of the chunk: bit i stands for part i.
func (j *job) allParts() uint64 { return ^uint64(0) >> (64 - teleplay.Parts(j.size)) }

// isComplete reports whether the sink has stored all parts of the chunk.
func (j *job) isComplete() bool { return j.sink.Missing() == 0 && j.sink.activePuts.Load() == 0 }

func (j *job) failuresOf(h *botClient) *botFailures {
	f := j.failures[h]
	if f == nil {
		f = &botFailures{}
		j.failures[h] = f
	}
	return f
}

func (j *job) countFailures(what func(*botFailures) bool) (n int) {
	for _, f := range j.failures {
		if what(f) {
			n++
		}
	}
	return n
}

func (j *job) removeRequest(req *partRequest) {
	for i, other := range j.requests {
		if other == req {
			j.requests = append(j.requests[:i], j.requests[i+1:]...)
			return
		}
	}
}

func (j *job) hasOpenRequest() bool {
	return slices.ContainsFunc(j.requests, func(req *partRequest) bool { return !req.timedOut })
}

// inTrouble reports whether the last request has failed in a way that passes by itself.
func (j *job) inTrouble() bool {
	if j.lastError == nil {
		return false
	}
	kind := errpolicy.KindOf(j.lastError)
	return kind == errpolicy.KindServerError || kind == errpolicy.KindTimeout || errpolicy.IsConnectionError(j.lastError)
}

// noteLineIsBusy keeps a download that only waits for its turn from failing, as long as Telegram sends other bytes.
func (j *job) noteLineIsBusy(lastBytesAt time.Time) {
	if !j.inTrouble() {
		j.lastProgress = teleplay.Later(j.lastProgress, lastBytesAt)
	}
}

// nextUrgency returns how urgent the next request for this chunk is. Parts before the player's
// position in the chunk are never more urgent than read-ahead.
func (j *job) nextUrgency(wanted uint64) teleplay.Urgency {
	if j.plan.Tail(wanted) == 0 {
		return max(j.urgency, teleplay.ReadAhead)
	}
	return j.urgency
}

// placeOf returns the place of a new download among the others, which is usually the end. Chunks that are read ahead or
// filled together arrive here in any order, so one goes before the next chunks: a viewer can use no chunk after a gap.
func placeOf(j *job, jobs []*job) int {
	const near = 2 * teleplay.ExtentChunks
	for i, o := range jobs {
		if j.urgency != teleplay.Urgent && o.urgency == j.urgency && o.post.key == j.post.key && o.id.Index > j.id.Index && o.id.Index-j.id.Index < near {
			return i
		}
	}
	return len(jobs)
}

// playersFirst orders the downloads that players wait for, and leaves the others as they are. The latest seek comes
// first, because earlier ones may have been left. Then the players that only continue take turns.
func playersFirst(a, b *job) int {
	switch {
	case a.urgency != teleplay.Urgent || b.urgency != teleplay.Urgent:
		return cmp.Compare(min(a.urgency, teleplay.FirstWindow), min(b.urgency, teleplay.FirstWindow))
	case a.plan.Small() && b.plan.Small():
		return b.soonAt.Compare(a.soonAt)
	case a.plan.Small():
		return -1
	case b.plan.Small():
		return 1
	}
	return a.raisedAt.Compare(b.raisedAt)
}
