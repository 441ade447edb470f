package keep

import (
	"maps"
	"math"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// A site has between minChunks and maxChunks on their way. The number grows while jobs take less than
	// fastJob, and shrinks while they take more than slowJob. So a fast line stays busy, and on a slow one a new
	// wish waits only for seconds.
	minChunks, maxChunks = teleplay.ExtentChunks, 8 * teleplay.ExtentChunks
	fastJob, slowJob     = 3 * time.Second, 6 * time.Second
	// The pause after a failure doubles from minPause to maxPause. If a disk has failed, it doubles to maxDiskPause,
	// because each try wastes a download.
	minPause, maxPause, maxDiskPause = time.Second, 30 * time.Second, 10 * time.Minute
	// failureMemory is how long a post counts as failed. A deleted post is not tried in this time.
	failureMemory = time.Hour
	// lostTime is how long no post of a channel is tried after all bots were refused there.
	lostTime = time.Minute
	// rateMemory is the time after which the measured rate has mostly forgotten a download.
	rateMemory = 20 * time.Second
)

// throttle decides when a site may start its next download.
//
// An error does not say whether only one post fails or all of Telegram. So a post's first failure pauses the
// whole site, and from then on the failed posts are tried one at a time, with pauses of their own that delay no
// other post. When one of them works again, all get a new chance. A lost channel pauses only its own posts.
type throttle struct {
	rate      int64     // Options.Rate
	chunks    int       // how many may be on their way
	next      time.Time // when the rate allows the next download
	waitUntil time.Time // the end of a flood wait

	failed       map[posts.Key]failedPost
	lost         map[int64]time.Time // when each lost channel is tried again; 0 = that of the posts without an address
	pause, retry backoff             // before the next download, and before the next one of a failed post
	retrying     *job

	bytes, seconds float64   // recent downloads, and the time that they took
	measured       time.Time // the end of the time that seconds includes
}

type failedPost struct {
	at      time.Time
	gone    bool          // the post was deleted
	address posts.Address // where it has failed
}

func newThrottle(rate int64) throttle {
	return throttle{rate: rate, chunks: 2 * minChunks, failed: map[posts.Key]failedPost{}, lost: map[int64]time.Time{}}
}

// noteAddress forgets the failure of a post that has moved since.
func (t *throttle) noteAddress(post teleplay.Segment) {
	if !post.Address.IsZero() && t.failed[post.Key()].address != post.Address {
		delete(t.failed, post.Key())
	}
}

func (t *throttle) isLost(channel int64) bool { return !t.lost[channel].IsZero() }

func (t *throttle) waits() bool { return time.Now().Before(t.waitUntil) }

// allows reports whether a download may start while so many chunks are on their way.
func (t *throttle) allows(running int) bool {
	return running < t.chunks && !t.pause.active() && !t.waits() && !time.Now().Before(t.next)
}

func (t *throttle) mayRetry() bool { return t.retrying == nil && !t.retry.active() }

// started counts a download that starts while so many chunks are on their way.
func (t *throttle) started(j *job, running int) {
	if running == 0 {
		t.measured = j.started
	}
	if _, failed := t.failed[j.Post]; failed {
		t.retrying = j
	}
	// The planner notices only in its next pass that a wait is over. That delay must not lower the rate.
	t.next = teleplay.Later(t.next, j.started.Add(-passInterval))
	t.charge(j.bytes())
}

func (t *throttle) charge(bytes int64) {
	if t.rate > 0 {
		t.next = t.next.Add(time.Duration(float64(bytes) / float64(t.rate) * float64(time.Second)))
	}
}

// finished takes the result of a download. It returns true if posts that had failed may be tried again.
func (t *throttle) finished(j *job, r Result) (recovered bool) {
	now, retried := j.finished, t.retrying == j
	if retried {
		t.retrying = nil
	}
	t.charge(r.Downloaded - j.bytes())
	switch r.Failure {
	case "":
		t.measure(j, r.Downloaded)
		if retried {
			t.retry = backoff{}
			maps.DeleteFunc(t.failed, func(_ posts.Key, f failedPost) bool { return !f.gone })
		}
		return retried
	case FloodWait:
		t.waitUntil = teleplay.Later(t.waitUntil, now.Add(max(r.Retry, minPause)))
	case DiskFull, DiskFailed:
		t.chunks = minChunks
	case PostGone:
		t.failed[j.Post] = failedPost{now, true, j.address}
	case DownloadFailed:
		if r.ChannelLost {
			t.lost[j.address.Channel] = now.Add(lostTime)
			break
		}
		if _, before := t.failed[j.Post]; !before {
			t.pause.fail(j.started, maxPause)
			t.chunks = minChunks
		}
		t.retry.fail(j.started, maxPause)
		t.failed[j.Post] = failedPost{at: now, address: j.address}
	}
	return false
}

// measure adapts the number of chunks on their way to a successful job, and adds it to the measured rate.
func (t *throttle) measure(j *job, downloaded int64) {
	switch took := j.finished.Sub(j.started); {
	case took > slowJob:
		t.chunks = max(t.chunks-j.count(), minChunks)
	case took < fastJob:
		t.chunks = min(t.chunks+j.count(), maxChunks)
	}
	if downloaded > 0 {
		t.pause = backoff{}
		passed := j.finished.Sub(t.measured).Seconds()
		weight := math.Exp(-passed / rateMemory.Seconds())
		t.bytes, t.seconds, t.measured = t.bytes*weight+float64(downloaded), t.seconds*weight+passed, j.finished
	}
}

// timeFor returns how long the site needs to download so many bytes; 0 = unknown.
func (t *throttle) timeFor(bytes int64) time.Duration {
	if t.seconds <= 0 {
		return 0
	}
	rate := t.bytes / t.seconds
	if t.rate > 0 {
		rate = min(rate, float64(t.rate))
	}
	return time.Duration(min(math.Ceil(float64(bytes)/rate), 1e9)) * time.Second
}

// backoff is a pause that doubles with each failure. The zero value is no pause.
type backoff struct {
	length   time.Duration
	failedAt time.Time
}

func (b *backoff) active() bool { return time.Since(b.failedAt) < b.length }

// fail starts the next pause, after the failure of something that began at this time. Jobs that were on their way
// together count as one failure.
func (b *backoff) fail(began time.Time, longest time.Duration) {
	if b.length == 0 || began.After(b.failedAt) {
		b.length = sleep.NextBackoff(b.length, minPause, longest)
	}
	b.failedAt = time.Now()
}
