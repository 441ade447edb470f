package ring

import (
	"context"
	"log/slog"
	"math/rand/v2"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"
)

const (
	// After this node has failed for slowAfter to join the cluster at an address, it tries that
	// address only every slowInterval.
	slowAfter, slowInterval = 24 * time.Hour, time.Minute
	// After a node has answered at an address, this node does not try the address again for
	// answeredPause, even if it still sees no member with this address: the member may have a
	// second address.
	answeredPause = 15 * time.Second
	// After a node with another CLUSTER_SECRET has answered at an address, this node does not try
	// the address again for otherSecretPause.
	otherSecretPause = 5 * time.Minute
	// maxLearned limits how many addresses the address book accepts from mDNS and from other
	// processes that use this node's key.
	maxLearned = 16
)

// MissingNode is an address where this node expects a member, but where its last attempt to join the
// cluster has failed. It can also be a seed whose host name cannot be resolved.
type MissingNode struct {
	Address string
	Reason  string
	Since   time.Time
}

// addressBook contains the addresses where members are, were or may be. This node tries again and
// again to join the cluster at those addresses where it sees no member, because memberlist never
// repairs a network split that lasts longer than a minute. Seeds are tried forever, addresses of
// former members for a week.
type addressBook struct {
	path  string // path of the file peers.json; "" = addresses are not saved
	seeds []string
	rand  *rand.Rand // only joinLoop and the functions that it calls use this random source, because it is not safe for concurrent use
	log   *slog.Logger

	mu         sync.Mutex
	entries    map[netip.AddrPort]*addressEntry
	unresolved map[string]time.Time // for each seed whose host name cannot be resolved, since when
	stats      Stats                // counts this node's attempts to join; the other counters in Stats stay 0 here
}

// addressEntry is what this node knows about one address where a member is or may be.
type addressEntry struct {
	givenAt    time.Time // when this address last came from a seed, from mDNS, or from another process with this node's key
	memberSeen time.Time // when a member last had this address; zero = never
	savedSeen  time.Time // when a member last had this address, as saved in peers.json
	nextTry    time.Time
	// lastError says why the last attempt to join at this address has failed; nil = it has not
	// failed, or a member was seen at this address afterwards.
	lastError error
	// failingSince is the time of the first failed attempt after the last success; zero = lastError
	// is nil.
	failingSince time.Time
}

func newAddressBook(path string, seeds []string, r *rand.Rand, log *slog.Logger) *addressBook {
	return &addressBook{path: path, seeds: seeds, rand: r, log: log, entries: map[netip.AddrPort]*addressEntry{}, unresolved: map[string]time.Time{}}
}

func (b *addressBook) entry(at netip.AddrPort) *addressEntry {
	if b.entries[at] == nil {
		b.entries[at] = &addressEntry{}
	}
	return b.entries[at]
}

// add records an address that does not come from a seed but from mDNS, or from another process that
// uses this node's key.
func (b *addressBook) add(at netip.AddrPort) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.entries[at] != nil || len(b.entries) < len(b.seeds)+maxPeers+maxLearned {
		b.entry(at).givenAt = time.Now()
	}
}

// pickRound returns the addresses to try in this round of join attempts. While this node sees other
// members, these are at most triesPerRound. pickRound leaves out this node's own address, the
// addresses of present members, and addresses that must not be tried yet. It also deletes addresses
// that are out of date.
func (b *addressBook) pickRound(self netip.AddrPort, present []netip.AddrPort, now time.Time) (at []netip.AddrPort) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for a, e := range b.entries {
		switch {
		case now.Sub(e.givenAt) > rememberGone && now.Sub(e.memberSeen) > rememberPeers:
			delete(b.entries, a)
		case a != self && !e.nextTry.After(now) && !slices.Contains(present, a):
			at = append(at, a)
		}
	}
	slices.SortFunc(at, netip.AddrPort.Compare)
	b.rand.Shuffle(len(at), func(i, j int) { at[i], at[j] = at[j], at[i] })
	if len(present) > 0 {
		at = at[:min(len(at), triesPerRound)]
	}
	return at
}

// noteResult records the result of one attempt to join the cluster at an address.
func (b *addressBook) noteResult(at netip.AddrPort, err error, now time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	e := b.entry(at)
	if err != nil && e.lastError != err {
		level := slog.LevelInfo // no warning, because in most cases the other node is simply switched off
		if err == errOtherSecret {
			level = slog.LevelWarn
		}
		b.log.Log(context.Background(), level, "cannot join the cluster at this address, retrying", "address", at, "err", err)
	}
	switch err {
	case nil:
		b.stats.Joined++
	case errOtherSecret:
		b.stats.OtherSecret++
	default:
		b.stats.Unanswered++
	}
	e.lastError = err
	if err == nil {
		e.failingSince, e.nextTry = time.Time{}, now.Add(answeredPause)
		return
	}
	if e.failingSince.IsZero() {
		e.failingSince = now
	}
	switch {
	case err == errOtherSecret:
		e.nextTry = now.Add(otherSecretPause)
	case now.Sub(e.failingSince) > slowAfter:
		e.nextTry = now.Add(slowInterval)
	}
}

// missing returns all addresses where the last attempt to join has failed, and all seeds whose host
// name cannot be resolved, sorted.
func (b *addressBook) missing() (list []MissingNode) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for at, e := range b.entries {
		if e.lastError != nil {
			list = append(list, MissingNode{at.String(), e.lastError.Error(), e.failingSince})
		}
	}
	for seed, since := range b.unresolved {
		list = append(list, MissingNode{seed, errUnresolved.Error(), since})
	}
	slices.SortFunc(list, func(a, b MissingNode) int { return strings.Compare(a.Address, b.Address) })
	return list
}
