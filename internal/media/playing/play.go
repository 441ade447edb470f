package playing

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// State says whether a player plays or waits. Administrators see only the first three.
type State string

const (
	Playing State = "playing"
	Paused  State = "paused"
	Stalled State = "stalled"
	Loading State = "loading" // it waits after a start or a seek
	Stopped State = "stopped"
)

const (
	sampleTime = 250 * time.Millisecond
	// The delivered rate, the sources and the first guess of a cause come from the samples of these times.
	rateTime, sourcesTime, causeTime = 10 * time.Second, 30 * time.Second, 2 * time.Second
	// A report counts for reportLife. Browsers let a paused tab in the background report only once a minute.
	reportLife, pauseLife = 30 * time.Second, 90 * time.Second
	// idleTime is how long a player without reports may take no bytes. Then it has paused, or left if it has no stream.
	idleTime = 30 * time.Second
	// startTime is how long a start or a seek may take.
	startTime = 10 * time.Second
	// minStall is the shortest reported wait that counts.
	minStall = 500 * time.Millisecond
	// A stall continues the previous one if that had the same cause and ended at most joinTime ago.
	joinTime = 10 * time.Second
	// shownTime is how long a play shows a stall that has ended.
	shownTime = time.Minute
	// A player without reports is assumed to buffer as many seconds as it has ever read ahead, from minBuffer to maxBuffer,
	// and to continue when it has resumeBuffer. A seek looks like reading ahead, so a higher limit would hide more stalls.
	minBuffer, maxBuffer, resumeBuffer = 20.0, 180.0, 2.0
	// lowRate, in bytes per second, replaces an unknown rate. Few films need less, so it invents no stalls.
	lowRate = 64 << 10
)

// Who names a player's login, or its public link.
type Who struct {
	User    int32 `json:"user"`    // 0 for a guest
	Session int32 `json:"session"` // as in access.Viewer
	Link    int32 `json:"link"`
}

// Key is the same for all requests with which one player plays one file.
type Key struct {
	Who
	File int32 `json:"file"`
	// Part tells the guests of a link apart, and the conversions of a file.
	Part string `json:"part"`
}

type sample struct {
	sent  Sources
	waits Cause
}

// play is one player with one file, or the reads of one conversion. Tracker.mu guards it.
type play struct {
	key     Key
	id      int64
	began   time.Time
	streams []Stream
	starts  []Start // of its last streams
	failure Cause   // of the last stream, until another one sends bytes

	version        string  // "" = the file is sent as it is
	bytes, seconds float64 // their quotient is the needed rate

	next                   Sources  // sent since the last sample
	samples                []sample // the latest last
	requested, sent        time.Time
	buffer, playableLength float64 // seconds of film: what the player probably has left, and all that it has got
	ahead, mostAhead       float64 // seconds of film that it has got beyond what it can have played

	state             State // from the last report
	changed, reported time.Time

	listed, stalled bool
	silent          bool   // the result of mayHaveLeft at the last sample
	stall           *stall // the latest one
}

// stall has no file, so the list of past stalls cannot tell what somebody has watched.
type stall struct {
	who      Who
	at, last time.Time
	length   time.Duration
	votes    votes
}

func (s *stall) cause() Cause { return cmp.Or(s.votes.winner(), Network) }

// take collects the supply of one of the play's streams.
func (p *play) take(s Stream) Supply {
	supply := s.TakeSupply()
	p.next.add(supply.Sent)
	if supply.Start != nil {
		p.starts = append(p.starts[max(0, len(p.starts)+1-maxStarts):], *supply.Start)
	}
	if p.version != "" {
		p.bytes, p.seconds = p.bytes+supply.Bytes, p.seconds+supply.Seconds
	}
	if supply.Sent.total() > 0 {
		p.failure = ""
	}
	return supply
}

// neededRate returns bytes per second; 0 = unknown.
func (p *play) neededRate() float64 {
	if !(p.seconds > 0) {
		return 0
	}
	return min(p.bytes/p.seconds, math.MaxInt32)
}

// measure adds a sample. explain returns the cause behind a cause.
func (p *play) measure(now time.Time, explain func(*play, Cause) Cause) {
	var waits Cause
	for _, s := range p.streams {
		waits, p.requested = cmp.Or(p.take(s).Waits, waits), now
	}
	waits = explain(p, cmp.Or(waits, p.failure))
	if p.next.total() > 0 {
		p.sent = now
	}
	got := float64(p.next.total()) / cmp.Or(p.neededRate(), lowRate)
	p.samples, p.next = append(p.latest(sourcesTime-sampleTime), sample{p.next, waits}), Sources{}

	p.playableLength += got
	if p.neededRate() > 0 {
		p.ahead = max(0, p.ahead+got-sampleTime.Seconds())
		p.mostAhead = max(p.mostAhead, p.ahead)
	}
	if waits != "" { // while the node has the bytes, the player may have paused
		got -= sampleTime.Seconds()
	}
	p.buffer = max(0, min(p.buffer+got, max(minBuffer, p.mostAhead), maxBuffer))

	// An app that scans a library reads a little of each file, for a short time.
	span := p.requested.Sub(p.began)
	p.listed = p.listed || p.version != "" || span >= idleTime || (span >= startTime && p.playableLength >= startTime.Seconds())
}

func (p *play) latest(d time.Duration) []sample {
	return p.samples[max(0, len(p.samples)-int(d/sampleTime)):]
}

func (p *play) sentIn(d time.Duration) (sum Sources) {
	for _, s := range p.latest(d) {
		sum.add(s.sent)
	}
	return sum
}

func (p *play) recentVotes() votes {
	v := votes{}
	for _, s := range p.latest(causeTime) {
		v[s.waits]++
	}
	return v
}

// report returns what the player has said of itself, or "" if that is too long ago.
func (p *play) report(now time.Time) State {
	age := now.Sub(p.reported)
	if age < reportLife || (p.state == Paused && age < pauseLife) || (p.state == Stopped && len(p.streams) == 0 && p.sent.Sub(p.reported) < startTime) {
		return p.state
	}
	return ""
}

// stalledFor reports whether the player stalls. If the stall is new, the duration says how long it has lasted.
func (p *play) stalledFor(now time.Time) (time.Duration, bool) {
	if !p.listed || p.requested.IsZero() { // only the node that sends the file knows the cause
		return 0, false
	}
	waited := now.Sub(p.changed)
	switch p.report(now) {
	case Stalled:
		return waited, p.stalled || waited >= minStall
	case Loading:
		return waited, p.stalled || waited >= startTime
	case "":
		return sampleTime, (p.buffer == 0 || (p.stalled && p.buffer < resumeBuffer)) && p.recentVotes().winner() != ""
	default:
		return 0, false
	}
}

// judge begins, continues or ends a stall after a sample. It returns true if p.stall is new.
func (p *play) judge(now time.Time) (isNew bool) {
	waited, stalled := p.stalledFor(now)
	continues, wasSilent := p.stalled, p.silent
	p.stalled, p.silent = stalled, continues && p.mayHaveLeft()
	// A silent time counts only when the player's next report or request shows that it has waited.
	hasWaited := continues && wasSilent && p.report(now) != ""
	if p.silent || (!stalled && !hasWaited) {
		return false
	}
	if continues {
		waited = now.Sub(p.stall.last)
	}
	if !continues || p.hasNewCause(now) {
		s := &stall{who: p.key.Who, at: now.Add(-waited), votes: p.recentVotes()}
		if isNew = p.stall == nil || s.at.Sub(p.stall.last) > joinTime || s.cause() != p.stall.cause(); isNew {
			p.stall = s
		}
	}
	p.stall.length, p.stall.last = p.stall.length+waited, now
	// Only a player's own report can blame its network.
	if waits := p.samples[len(p.samples)-1].waits; waits != "" || p.report(now) != "" {
		p.stall.votes[waits]++
	}
	if hasWaited {
		p.stall.votes[""] += int(waited/sampleTime) - 1
	}
	return isNew
}

// mayHaveLeft reports whether a player that has waited for the node has been silent since. Its last report may be lost.
// On a slow network silence is normal, because the bytes are still on their way after the stream has ended.
func (p *play) mayHaveLeft() bool {
	return p.stall.cause() != Network && p.failure == "" && !p.requested.After(p.stall.last) && p.reported.Before(p.stall.last) && len(p.streams) == 0
}

// hasNewCause reports whether the player has long waited only for something that is not the cause of the stall.
func (p *play) hasNewCause(now time.Time) bool {
	latest := p.latest(joinTime)
	waits := latest[0].waits
	return (waits != "" || p.report(now) != "") && cmp.Or(waits, Network) != p.stall.cause() &&
		!slices.ContainsFunc(latest, func(s sample) bool { return s.waits != waits })
}

func (p *play) isOver(now time.Time) bool {
	report := p.report(now)
	return len(p.streams) == 0 && now.Sub(p.requested) >= idleTime && (report == "" || report == Stopped)
}

func (p *play) shownState(now time.Time) State {
	switch report := p.report(now); {
	case report == Paused, report == Stopped:
		return report
	case p.stalled:
		return Stalled
	case report == "" && now.Sub(p.sent) >= idleTime:
		return Paused
	}
	return Playing
}
