package limits

import (
	"maps"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// tokenBuckets is a rate limit with a token bucket for each key, for example for each address. A
// request takes a token from the bucket, which fills again at a constant rate. Any goroutine may
// use tokenBuckets.
type tokenBuckets[K comparable] struct {
	off   bool
	rate  rate.Limit
	burst int
	now   func() time.Time

	mu    sync.Mutex
	byKey map[K]*rate.Limiter
}

func newTokenBuckets[K comparable](off bool, perMinute, burst int, now func() time.Time) *tokenBuckets[K] {
	return &tokenBuckets[K]{off: off, rate: rate.Limit(float64(perMinute) / 60), burst: burst, now: now, byKey: map[K]*rate.Limiter{}}
}

// per makes the rate limit count the requests in the time d instead of those in a minute.
func (b *tokenBuckets[K]) per(d time.Duration) *tokenBuckets[K] {
	b.rate *= rate.Limit(time.Minute.Seconds() / d.Seconds())
	return b
}

// Take removes one token from the bucket of the key. If the bucket is empty, it returns
// ErrReached with the time until the next token.
func (b *tokenBuckets[K]) Take(key K) error {
	if b.off {
		return nil
	}
	now := b.now()
	l := b.bucket(key, now)
	if l.AllowN(now, 1) {
		return nil
	}
	return b.untilNextToken(l, now)
}

// Check returns the error of Take if the token bucket of the key is empty. It removes no token.
func (b *tokenBuckets[K]) Check(key K) error {
	now := b.now()
	b.mu.Lock()
	defer b.mu.Unlock()
	if l := b.byKey[key]; l != nil && l.TokensAt(now) < 1 {
		return b.untilNextToken(l, now)
	}
	return nil
}

func (b *tokenBuckets[K]) untilNextToken(l *rate.Limiter, now time.Time) error {
	wait := (1 - l.TokensAt(now)) / float64(b.rate)
	return ErrReached.After(time.Duration(wait * float64(time.Second)))
}

func (b *tokenBuckets[K]) bucket(key K, now time.Time) *rate.Limiter {
	b.mu.Lock()
	defer b.mu.Unlock()
	l := b.byKey[key]
	if l == nil {
		// A full token bucket may be deleted, because a new one is also full.
		evict(b.byKey, func(l *rate.Limiter) bool { return l.TokensAt(now) >= float64(b.burst) })
		l = rate.NewLimiter(b.rate, b.burst)
		b.byKey[key] = l
	}
	return l
}

// evict makes room in m when m has MaxKeys entries. It deletes all expired entries. If m is
// still more than 90 % full, it also deletes other entries, so that evict need not run again for
// each new key.
func evict[K comparable, V any](m map[K]V, expired func(V) bool) {
	if len(m) < MaxKeys {
		return
	}
	maps.DeleteFunc(m, func(_ K, v V) bool { return expired(v) })
	for k := range m {
		if len(m) <= MaxKeys*9/10 {
			return
		}
		delete(m, k)
	}
}
