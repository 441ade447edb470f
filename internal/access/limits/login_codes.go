package limits

import (
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// guessWindow is how long the wrong login codes of an address count. The time begins with the first
// of them.
const guessWindow = 10 * time.Minute

// codeGuesses limits how many login codes of six digits somebody can try. It counts the different
// wrong codes from the IP address of each client. The same code counts only once, because the login
// page of an old app sends an expired code forever. If all addresses together send too many wrong
// codes, nobody can log in with only six digits for the rest of the minute.
type codeGuesses struct {
	off           bool
	maxPerAddress int // limit for different wrong login codes from one IP address in 10 minutes
	maxPerMinute  int // the same from all addresses together in one minute
	now           func() time.Time

	mu          sync.Mutex
	byAddress   map[string]*addressGuesses
	recentTotal int       // number of wrong login codes from all IP addresses in the current minute; guarded by mu
	totalUntil  time.Time // when the minute ends for which recentTotal counts wrong login codes; guarded by mu
}

// addressGuesses contains the different wrong login codes from one IP address. They count until the
// time in the field until.
type addressGuesses struct {
	until time.Time
	codes map[string]bool
}

// Check returns an error if this IP address may not try the login code now, because this address,
// or all addresses together, have sent too many wrong codes.
func (w *codeGuesses) Check(address, code string) error {
	if w.off {
		return nil
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	s := w.byAddress[address]
	now := w.now()
	if w.recentTotal >= w.maxPerMinute && now.Before(w.totalUntil) {
		return ErrReached.After(w.totalUntil.Sub(now))
	}
	if s == nil || now.After(s.until) || s.codes[code] || len(s.codes) < w.maxPerAddress {
		return nil
	}
	return ErrReached.After(s.until.Sub(now))
}

// Add records that an IP address has sent a wrong login code of six digits.
func (w *codeGuesses) Add(address, code string) {
	if w.off {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	now := w.now()
	s := w.byAddress[address]
	if s == nil || now.After(s.until) {
		evict(w.byAddress, func(old *addressGuesses) bool { return now.After(old.until) })
		s = &addressGuesses{until: now.Add(guessWindow), codes: map[string]bool{}}
		w.byAddress[address] = s
	}
	if s.codes[code] || len(s.codes) >= w.maxPerAddress {
		return
	}
	s.codes[code] = true
	if !now.Before(w.totalUntil) {
		w.recentTotal, w.totalUntil = 0, now.Add(time.Minute)
	}
	w.recentTotal++
}

const (
	// DevicePollInterval is the minimum time between two requests in which a device asks whether its login code is
	// confirmed: the default of RFC 8628 §3.2.
	DevicePollInterval = 5 * time.Second
)

// pollLimiter limits how often a device may ask whether its login code is confirmed (RFC 8628
// §3.5). If a device asks too early, the interval between its requests must become 5 s longer. The
// interval counts from the beginning of a request. So if the server has held a request for the
// whole interval, the device may ask again immediately.
type pollLimiter struct {
	off bool
	now func() time.Time

	mu sync.Mutex
	// byDevice says when each device may ask again whether its login code is confirmed. The key is the SHA-256 of the
	// device's secret. It is guarded by mu.
	byDevice map[string]devicePolls
}

// devicePolls says when a device may ask again whether its login code is confirmed, and how long
// the interval between its requests must be.
type devicePolls struct {
	nextPoll time.Time
	interval time.Duration
}

// pollSlack is how much too early a device may ask about its login code without an error, because
// timers and networks are not exact.
const pollSlack = 500 * time.Millisecond

// Take is called when a device asks whether its login code is confirmed. It returns how long the
// device must wait until its next request, or the error slow_down if this request came too early.
// device is the SHA-256 of the secret of the login code.
func (p *pollLimiter) Take(device []byte) (time.Duration, error) {
	if p.off {
		return DevicePollInterval, nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	now := p.now()
	last, ok := p.byDevice[string(device)]
	if !ok {
		evict(p.byDevice, func(old devicePolls) bool { return now.Sub(old.nextPoll) > time.Minute })
		last.interval = DevicePollInterval
	}
	if now.Add(pollSlack).Before(last.nextPoll) {
		last.interval += 5 * time.Second
		last.nextPoll = now.Add(last.interval)
		p.byDevice[string(device)] = last
		return 0, teleplay.Fail(teleplay.ErrUnavailable, "slow_down",
			"This device asks too often whether its login code is confirmed. Wait longer between two requests.",
		).After(last.interval)
	}
	last.nextPoll = now.Add(last.interval)
	p.byDevice[string(device)] = last
	return last.interval, nil
}
