package ring

import (
	"errors"
	"log/slog"
	"math/rand/v2"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// newTestBook returns an empty address book that saves the addresses of members in the file path;
// "" = it saves nothing.
func newTestBook(path string) *addressBook {
	return newAddressBook(path, nil, rand.New(rand.NewPCG(1, 1)), slog.New(slog.DiscardHandler))
}

// testAddress returns address number i of the private network 10.0.0.0/16, with the gossip port.
func testAddress(i int) netip.AddrPort {
	return netip.AddrPortFrom(netip.AddrFrom4([4]byte{10, 0, byte(i >> 8), byte(i)}), 7946)
}

// TestPickRound checks which addresses a round of join attempts tries, and how the result of an
// attempt decides when the address is tried again.
func TestPickRound(t *testing.T) {
	b, now := newTestBook(""), time.Now()
	self := testAddress(0)
	for i := range 10 {
		b.noteSeed("seed", testAddress(i))
	}
	if got := b.pickRound(self, nil, now); len(got) != 9 || slices.Contains(got, self) {
		t.Errorf("while this node sees no other member, a round of join attempts tries %v, want all 9 addresses except its own", got)
	}
	here := []netip.AddrPort{testAddress(1), testAddress(2)}
	asked := map[netip.AddrPort]int{}
	for range 100 {
		round := b.pickRound(self, here, now)
		if len(round) != triesPerRound {
			t.Fatalf("a round of join attempts tries %v, want 3 addresses", round)
		}
		for _, a := range round {
			asked[a]++
		}
	}
	if len(asked) != 7 || asked[testAddress(1)]+asked[testAddress(2)] > 0 {
		t.Errorf("100 rounds of join attempts tried these addresses this often: %v; want each of the 7 addresses without a member", asked)
	}
	for _, c := range []struct {
		err     error
		rest    time.Duration
		missing int
		stats   Stats
	}{{nil, answeredPause, 0, Stats{Joined: 1}}, {errOtherSecret, otherSecretPause, 1, Stats{OtherSecret: 1}}, {errNoAnswer, 0, 1, Stats{Unanswered: 1}}} {
		b := newTestBook("")
		b.noteSeed("seed", testAddress(1))
		b.noteResult(testAddress(1), c.err, now)
		if b.stats != c.stats {
			t.Errorf("after a join attempt with the error %v, the counters are wrong: %+v", c.err, b.stats)
		}
		if (c.rest > 0 && len(b.pickRound(self, nil, now.Add(c.rest-time.Second))) != 0) || len(b.pickRound(self, nil, now.Add(c.rest))) != 1 {
			t.Errorf("after an attempt to join at an address has ended with the error %v, the address must be tried again after %v, not earlier and not later",
				c.err, c.rest)
		}
		if m := b.missing(); len(m) != c.missing {
			t.Errorf("after a join attempt with the error %v, the list of missing addresses is wrong: %v", c.err, m)
		}
		b.noteMembers([]netip.AddrPort{testAddress(1)}, nil, now)
		if m := b.missing(); len(m) != 0 || len(b.pickRound(self, nil, now)) != 1 {
			t.Errorf("an address at which a member was just seen must not be missing, and must be tried again if the member disappears; missing: %v", m)
		}
	}
}

// TestSlowRetries checks that an address where no node has answered for a day is tried only once a
// minute.
func TestSlowRetries(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newTestBook("")
		try := func() bool {
			b.noteSeed("seed", testAddress(1))
			asked := len(b.pickRound(testAddress(0), nil, time.Now())) > 0
			if asked {
				b.noteResult(testAddress(1), errNoAnswer, time.Now())
			}
			return asked
		}
		asked := 0
		for range 6 * 60 * 25 {
			if try() {
				asked++
			}
			time.Sleep(roundInterval)
		}
		if want := 6*60*24 + 60; asked < want-2 || asked > want+2 {
			t.Errorf("an address without an answer was tried %d times in 25 hours, want %d", asked, want)
		}
	})
}

func TestPeersFile(t *testing.T) {
	path, now := filepath.Join(t.TempDir(), peersFile), time.Now()
	b := newTestBook(path)
	b.noteMembers([]netip.AddrPort{testAddress(1)},
		[]savedPeer{{testAddress(2), now.Add(-6 * 24 * time.Hour)}, {testAddress(3), now.Add(-8 * 24 * time.Hour)}}, now)
	later := newTestBook(path)
	later.load(now.Add(time.Hour))
	if got := later.pickRound(testAddress(0), nil, now); !slices.Contains(got, testAddress(1)) || !slices.Contains(got, testAddress(2)) || len(got) != 2 {
		t.Errorf("after a restart the address book contains %v, want the two addresses where a member was seen in the last week", got)
	}
	later = newTestBook(path)
	later.load(now.Add(48 * time.Hour))
	if got := later.pickRound(testAddress(0), nil, now.Add(48*time.Hour)); len(got) != 1 {
		t.Errorf("two days after the start the address book contains %v, want only the address where a member was seen in the last week", got)
	}
	// While a member stays present, peers.json is written again only when the time that it contains
	// for this member is more than an hour old.
	if err := os.Remove(path); err != nil {
		t.Fatal(err)
	}
	b.noteMembers([]netip.AddrPort{testAddress(1)}, nil, now.Add(saveInterval-time.Second))
	if _, err := os.Stat(path); !errors.Is(err, os.ErrNotExist) {
		t.Error("peers.json was written again, though there is no new address and the saved time is less than an hour old, want no write")
	}
	var many []netip.AddrPort
	for i := range 300 {
		many = append(many, testAddress(i))
	}
	b.noteMembers(many, nil, now.Add(2*saveInterval))
	later = newTestBook(path)
	later.load(now)
	if got := later.pickRound(testAddress(1000), nil, now); len(got) != maxPeers {
		t.Errorf("the address book loads %d addresses from peers.json, want the maximum, maxPeers", len(got))
	}
	if err := os.WriteFile(path, []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	later = newTestBook(path)
	later.load(now)
	later.noteMembers([]netip.AddrPort{testAddress(7)}, nil, now)
	again := newTestBook(path)
	again.load(now)
	if got := again.pickRound(testAddress(0), nil, now); !slices.Equal(got, []netip.AddrPort{testAddress(7)}) {
		t.Errorf("after a damaged peers.json was replaced, the address book loads %v, want only the new address", got)
	}
}

// TestPeersFileFormat checks the exact format of peers.json, so that a node still finds the saved
// addresses of other nodes after an upgrade or a downgrade.
func TestPeersFileFormat(t *testing.T) {
	path, now := filepath.Join(t.TempDir(), peersFile), time.Date(2026, 3, 1, 20, 41, 0, 0, time.UTC)
	const form = `{
  "peers": [
    {
      "address": "10.0.0.1:7946",
      "seen": "2026-03-01T20:41:00Z"
    }
  ]
}
`
	newTestBook(path).noteMembers([]netip.AddrPort{testAddress(1)}, nil, now)
	if b, err := os.ReadFile(path); err != nil || string(b) != form {
		t.Errorf("peers.json has a wrong format (error %v), got\n%s\nwant\n%s", err, b, form)
	}
	if err := os.WriteFile(path, []byte(form), 0o600); err != nil {
		t.Fatal(err)
	}
	b := newTestBook(path)
	b.load(now)
	if got := b.pickRound(testAddress(0), nil, now); !slices.Equal(got, []netip.AddrPort{testAddress(1)}) {
		t.Errorf("from a peers.json of a released version the address book loads %v, want 10.0.0.1:7946", got)
	}
}
