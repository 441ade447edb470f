package ring

import (
	"encoding/json"
	"errors"
	"io/fs"
	"net/netip"
	"os"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/atomicfile"
)

const (
	peersFile = "peers.json"
	// peers.json contains at most maxPeers addresses of cluster nodes, and only those where a
	// member was seen in the last rememberPeers (a week).
	maxPeers, rememberPeers = 64, 7 * 24 * time.Hour
	// peers.json is written again when it lacks the address of a present member, or says that the
	// member was last seen more than saveInterval ago.
	saveInterval = time.Hour
)

// savedPeers is the content of peers.json, the addresses of the cluster's nodes for the next start.
type savedPeers struct {
	Peers []savedPeer `json:"peers"`
}

// savedPeer is an address with the time when a member of the cluster last had it.
type savedPeer struct {
	Address netip.AddrPort `json:"address"`
	Seen    time.Time      `json:"seen"`
}

// load reads the addresses of other nodes that an earlier run has saved in peers.json. The file
// only speeds up joining: if it is damaged, load logs a warning, and the file is replaced later.
func (b *addressBook) load(now time.Time) {
	if b.path == "" {
		return
	}
	text, err := os.ReadFile(b.path)
	if errors.Is(err, fs.ErrNotExist) {
		return
	}
	var file savedPeers
	if err == nil {
		err = json.Unmarshal(text, &file)
	}
	if err != nil {
		b.log.Warn("cannot read the saved addresses of other nodes, using only the seeds", "file", b.path, "err", err)
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, p := range file.Peers[:min(len(file.Peers), maxPeers)] {
		if p.Address.IsValid() && now.Sub(p.Seen) < rememberPeers {
			e := b.entry(p.Address)
			e.memberSeen, e.savedSeen = p.Seen, p.Seen
		}
	}
}

// noteMembers records the addresses of present and gone members, and writes peers.json if it is out
// of date. It does not hold the lock while it writes, because the gossip goroutine may want to add
// an address and must not wait for the disk.
func (b *addressBook) noteMembers(present []netip.AddrPort, gone []savedPeer, now time.Time) {
	file, stale := b.updateEntries(present, gone, now)
	if !stale || b.path == "" {
		return
	}
	text, err := json.MarshalIndent(file, "", "  ")
	if err == nil {
		err = atomicfile.Write(b.path, append(text, '\n'))
	}
	if err != nil {
		b.log.Warn("cannot save the addresses of other nodes", "file", b.path, "err", err)
	}
}

// updateEntries records the addresses of present and gone members. If peers.json is out of date,
// updateEntries returns the new content of the file and true.
func (b *addressBook) updateEntries(present []netip.AddrPort, gone []savedPeer, now time.Time) (file savedPeers, stale bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, p := range gone {
		if e := b.entry(p.Address); p.Seen.After(e.memberSeen) {
			e.memberSeen = p.Seen
		}
	}
	for _, at := range present {
		e := b.entry(at)
		e.memberSeen, e.nextTry, e.lastError, e.failingSince = now, time.Time{}, nil, time.Time{}
		stale = stale || now.Sub(e.savedSeen) > saveInterval
	}
	if !stale {
		return file, false
	}
	for at, e := range b.entries {
		if now.Sub(e.memberSeen) < rememberPeers {
			e.savedSeen = e.memberSeen
			file.Peers = append(file.Peers, savedPeer{at, e.memberSeen.UTC().Truncate(time.Second)})
		}
	}
	slices.SortFunc(file.Peers, func(a, b savedPeer) int {
		if c := b.Seen.Compare(a.Seen); c != 0 {
			return c
		}
		return a.Address.Compare(b.Address)
	})
	file.Peers = file.Peers[:min(len(file.Peers), maxPeers)]
	return file, true
}
