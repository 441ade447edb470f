package peer

import (
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxSamples is how many of another node's last responses are used to estimate its usual
	// response time.
	maxSamples = 32
	// The transfer rate of another node is only measured when it sends at least minTransfer bytes
	// of a chunk in one piece. The node had all these bytes when it began to send them, so its own
	// download does not count.
	minTransfer = 256 << 10
	// If the last measurement of another node's speed is older than staleAfter, the next one
	// replaces the average completely. After forgetAfter the average is ignored, because a slow
	// connection may have recovered.
	staleAfter, forgetAfter = 10 * time.Second, 30 * time.Second
)

// latency contains how fast another node responds. peer.mu guards it.
type latency struct {
	// hit and loading have the times from a request to the first part of a chunk: hit for chunks
	// that the other node had, loading for chunks that it had to load first.
	hit, loading samples
	// header has the times from a request to the first part if the other node had the chunk,
	// otherwise to the response headers.
	header samples
	// Averages for chunks that the other node had: hitAverage is how long the first part takes to
	// arrive, transferAverage how long the transfer of a whole chunk then takes, without that wait.
	hitAverage, transferAverage average
}

// samples contains the last maxSamples measured durations of one kind.
type samples struct {
	list []time.Duration
	next int // index of the oldest duration in the list, which is replaced next
}

func (s *samples) add(d time.Duration) {
	if len(s.list) < maxSamples {
		s.list = append(s.list, d)
		return
	}
	s.list[s.next] = d
	s.next = (s.next + 1) % maxSamples
}

// percentile95 returns the duration that 95 % of the samples do not exceed; 0 = there are no
// samples.
func (s *samples) percentile95() time.Duration {
	var sorted [maxSamples]time.Duration
	n := copy(sorted[:], s.list)
	if n == 0 {
		return 0
	}
	slices.Sort(sorted[:n])
	return sorted[(n*95-1)/100]
}

// average is a moving average of durations in which recent values count more.
type average struct {
	value time.Duration
	at    time.Time // when the last value was added to the average; zero: never
}

func (a *average) add(d time.Duration, now time.Time) {
	weight := 1.0
	if !a.at.IsZero() {
		weight = min(max(float64(now.Sub(a.at))/float64(staleAfter), 0.25), 1)
	}
	a.value += time.Duration(weight * float64(d-a.value))
	a.at = now
}

// addFirstPart records how long the first part of a chunk took to arrive from another node. hit
// says that the node had the chunk and did not have to load it.
func (l *latency) addFirstPart(hit bool, d time.Duration, now time.Time) {
	if !hit {
		l.loading.add(d)
		return
	}
	l.hit.add(d)
	l.header.add(d)
	l.hitAverage.add(d, now)
}

// addTransfer records how long the other node took to send consecutive parts of a chunk, if they
// have at least minTransfer bytes.
func (l *latency) addTransfer(bytes int, d time.Duration, now time.Time) {
	if bytes >= minTransfer && d > 0 {
		l.transferAverage.add(time.Duration(float64(d)*teleplay.ChunkSize/float64(bytes)), now)
	}
}

// expectedTime returns how long the other node will probably take to send a chunk that it has; 0 =
// unknown.
func (l *latency) expectedTime(now time.Time) time.Duration {
	if l.transferAverage.at.IsZero() || now.Sub(l.transferAverage.at) > forgetAfter {
		return 0
	}
	return l.hitAverage.value + l.transferAverage.value
}

// bytesPerSecond returns the other node's average speed when it last sent chunks; 0 = unknown.
func (l *latency) bytesPerSecond() float64 {
	if l.transferAverage.value == 0 {
		return 0
	}
	return teleplay.ChunkSize / l.transferAverage.value.Seconds()
}

// firstPartArrived records how long the first part of a chunk took to arrive from the other node.
func (r *request) firstPartArrived(hit bool) {
	r.lateTimer.Stop()
	now := time.Now()
	p := r.peer
	p.mu.Lock()
	defer p.mu.Unlock()
	p.latency.addFirstPart(hit, now.Sub(r.startedAt), now)
}

func (p *peer) addTransfer(bytes int, d time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.latency.addTransfer(bytes, d, time.Now())
}

// Expect returns how long another node will probably take to send a whole chunk that it has; 0 =
// unknown. It is unknown if the speed of the node was not measured in the last 30 seconds.
func (w *Wire) Expect(node string) time.Duration {
	p, err := w.peer(node)
	if err != nil {
		return 0
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.latency.expectedTime(time.Now())
}
