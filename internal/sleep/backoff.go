package sleep

import "time"

// Backoff returns the pause after a failure that follows so many earlier ones: first, and then twice as long each time, up to limit.
func Backoff(earlier int, first, limit time.Duration) time.Duration {
	if earlier = max(earlier, 0); first <= limit>>earlier {
		return first << earlier
	}
	return limit
}

// NextBackoff is Backoff for a caller that remembers its last pause instead of a count; 0 = there was none.
func NextBackoff(last, first, limit time.Duration) time.Duration {
	return min(max(2*last, first), limit)
}
