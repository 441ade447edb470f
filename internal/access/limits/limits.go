// Package limits counts what each address, user and public link does, and refuses what is too much.
package limits

import (
	"context"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Options are the rate limits of the API. A request beyond a limit gets status 429, if the field
// does not say otherwise. One address means an IPv4 address or the /64 network of an IPv6 address.
// If a field is 0, its default counts.
type Options struct {
	Off bool // true = the API has no rate limits, for benchmarks

	// Codes is the maximum number of new login codes per minute for one address; default 10.
	Codes int
	// Verify is the maximum number of requests per minute from one address that try to log in or ask about a login
	// code; default 120.
	Verify int
	// WrongCodes is the maximum number of different wrong login codes in 10 minutes from one address; default 10.
	WrongCodes int
	// AllWrong is the maximum number of wrong login codes per minute from all addresses together; beyond it, nobody can
	// log in with only six digits until the minute ends; default 100.
	AllWrong int
	// Refresh is the maximum number of new refresh tokens per minute for one login session; beyond it, the client gets
	// its current refresh token again; default 30.
	Refresh int
	// Calls is the maximum number of requests per minute from one user, not counting those for thumbnails and for the
	// bytes of files; default 600.
	Calls int
	// CallBurst is the maximum number of requests that one user may send in a burst, faster than Calls allows; default
	// 100.
	CallBurst int
	// Anonymous is the maximum number of requests per minute from one address to the login routes, which need no access
	// token; default 300.
	Anonymous int
	// Thumbs is the maximum number of thumbnails per minute for one user; default 1200.
	Thumbs int
	// ThumbBurst is the maximum number of thumbnails that one user may request in a burst, faster than Thumbs allows;
	// default 300.
	ThumbBurst int
	// Misses is the maximum number of responses with status 401 or 404 per minute to one address; beyond it, the
	// address gets status 429 instead; default 60.
	Misses int

	// WrongLinks is the maximum number of requests per minute from one address for unknown public links; beyond it,
	// they get status 429 instead of 404; default 20.
	WrongLinks int
	// LinkCalls is the maximum number of requests per minute from one address for the same public link; all links
	// together, also unknown ones, allow four times as many; default 300.
	LinkCalls int
	// Passwords is the maximum number of wrong passwords that one address may try for the same public link in 10
	// minutes; default 5.
	Passwords int
	// AllPasswords is the maximum number of wrong passwords that all addresses together may try for a public link per
	// hour; default 30.
	AllPasswords int
	// LinkStreams is the maximum number of open streams of files through one public link on each node; default 16.
	LinkStreams int

	Streams      int // maximum number of open streams of files for one user on each node; default 32
	EventStreams int // maximum number of open event streams for one user; default 8
	Uploads      int // maximum number of requests at the same time that begin or continue uploads of one user; default 16
}

// MaxKeys is how many addresses, users or login sessions one rate limit remembers, so that
// requests from many addresses cannot fill the memory.
const MaxKeys = 10_000

// maxHashes is how many passwords are hashed at the same time, because each needs 19 MiB of memory.
const maxHashes = 2

// One login or app password may have maxScans reading requests of WebDAV and other apps at the same time. One user may have
// maxSockets WebSockets on each node.
const maxScans, maxSockets = 64, 32

// Set has all limits of one node.
type Set struct {
	Codes, Verify, Anonymous, FailedAuth *tokenBuckets[string]
	WrongLinks, LinkCalls, LinkPasswords *tokenBuckets[string]
	AllLinkCalls                         *tokenBuckets[string]
	AllLinkPasswords                     *tokenBuckets[int32]
	Refresh, Calls, Thumbnails           *tokenBuckets[int32]
	CodeGuesses                          *codeGuesses
	CodePolls                            *pollLimiter
	ShortPasswords                       *shortPasswords
	Streams, EventStreams, LinkStreams   *streamSlots
	Uploads, Scans, Sockets              *streamSlots
	// Whether a guess counts is known only after its check, so parallel guesses would all pass their
	// limit. They take turns instead: all login codes, and the passwords of each public link.
	CodeTurn      Slots
	PasswordTurns [16]Slots // by the ID of the link modulo 16

	Hashes Slots // passwords of public links that are being hashed
}

// New returns the limits of a node.
func New(l Options, now func() time.Time) *Set {
	or := func(n, def int) int {
		if n == 0 {
			return def
		}
		return n
	}
	r := &Set{
		Codes:      newTokenBuckets[string](l.Off, or(l.Codes, 10), or(l.Codes, 10), now),
		Verify:     newTokenBuckets[string](l.Off, or(l.Verify, 120), or(l.Verify, 120), now),
		Anonymous:  newTokenBuckets[string](l.Off, or(l.Anonymous, 300), or(l.Anonymous, 300), now),
		FailedAuth: newTokenBuckets[string](l.Off, or(l.Misses, 60), or(l.Misses, 60), now),
		Refresh:    newTokenBuckets[int32](l.Off, or(l.Refresh, 30), or(l.Refresh, 30), now),
		Calls:      newTokenBuckets[int32](l.Off, or(l.Calls, 600), or(l.CallBurst, 100), now),
		Thumbnails: newTokenBuckets[int32](l.Off, or(l.Thumbs, 1200), or(l.ThumbBurst, 300), now),
		CodeGuesses: &codeGuesses{
			off:           l.Off,
			maxPerAddress: or(l.WrongCodes, 10),
			maxPerMinute:  or(l.AllWrong, 100),
			now:           now,
			byAddress:     map[string]*addressGuesses{},
		},
		CodePolls: &pollLimiter{off: l.Off, now: now, byDevice: map[string]devicePolls{}},

		WrongLinks:       newTokenBuckets[string](l.Off, or(l.WrongLinks, 20), or(l.WrongLinks, 20), now),
		LinkCalls:        newTokenBuckets[string](l.Off, or(l.LinkCalls, 300), or(l.LinkCalls, 300), now),
		AllLinkCalls:     newTokenBuckets[string](l.Off, 4*or(l.LinkCalls, 300), 4*or(l.LinkCalls, 300), now),
		LinkPasswords:    newTokenBuckets[string](l.Off, or(l.Passwords, 5), or(l.Passwords, 5), now).per(10 * time.Minute),
		AllLinkPasswords: newTokenBuckets[int32](l.Off, or(l.AllPasswords, 30), or(l.AllPasswords, 30), now).per(time.Hour),
		LinkStreams:      &streamSlots{off: l.Off, max: or(l.LinkStreams, 16), open: map[int32]int{}},

		Streams:      &streamSlots{off: l.Off, max: or(l.Streams, 32), open: map[int32]int{}},
		EventStreams: &streamSlots{off: l.Off, max: or(l.EventStreams, 8), open: map[int32]int{}},
		Uploads:      &streamSlots{off: l.Off, max: or(l.Uploads, 16), open: map[int32]int{}},
		Scans:        &streamSlots{off: l.Off, max: maxScans, open: map[int32]int{}},
		Sockets:      &streamSlots{off: l.Off, max: maxSockets, open: map[int32]int{}},

		ShortPasswords: newShortPasswords(l.Off, now),

		CodeTurn: make(Slots, 1),
		Hashes:   make(Slots, maxHashes),
	}
	for i := range r.PasswordTurns {
		r.PasswordTurns[i] = make(Slots, 1)
	}
	return r
}

// ErrReached is the error of each limit.
var ErrReached = teleplay.Fail(teleplay.ErrUnavailable, "rate_limited", "Too many requests. Wait before you try again.")

// Slots limits how many requests do something at the same time. Its capacity is the limit.
type Slots chan struct{}

// Wait takes a slot, or fails with ErrReached if ctx ends first. The caller must call release once.
func (s Slots) Wait(ctx context.Context) (release func(), err error) {
	select {
	case s <- struct{}{}:
		return func() { <-s }, nil
	case <-ctx.Done():
		return nil, ErrReached
	}
}

// streamSlots limits how many streams each user or each public link may have open at the same time.
type streamSlots struct {
	off bool
	max int

	mu   sync.Mutex
	open map[int32]int // number of open streams of each user or public link, by the ID of the user or link; guarded by mu
}

// Take counts a new stream of a user or public link, or returns ErrReached if this user or link
// already has too many open streams. The caller must call release once when the stream has ended.
func (s *streamSlots) Take(user int32) (release func(), err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.open[user] >= s.max && !s.off {
		return nil, ErrReached.After(5 * time.Second)
	}
	s.open[user]++
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.open[user]--; s.open[user] <= 0 {
			delete(s.open, user)
		}
	}, nil
}

// Total returns the number of open streams of all users or public links together.
func (s *streamSlots) Total() (n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, m := range s.open {
		n += m
	}
	return n
}
