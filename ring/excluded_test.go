package ring

import (
	"net/netip"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func newUnconnectedRing(t *testing.T, o Options) *Ring {
	t.Helper()
	var err error
	if o.Identity, err = TemporaryIdentity(); err != nil {
		t.Fatal(err)
	}
	r, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestExcludedNodeGetsNoChunks(t *testing.T) {
	r := newUnconnectedRing(t, Options{MayLead: true})
	r.SetWeight(3)
	for _, excluded := range []bool{true, false} {
		r.SetExcluded(excluded)
		r.rebuild()
		if m, _ := decodeMeta(r.members.self, r.members.ownMeta()); m.excluded != excluded || (m.weight == 0) != excluded {
			t.Errorf("with excluded = %t the node announces %+v", excluded, m)
		}
		id := teleplay.ChunkID{Message: 1}
		if owner, list := r.Snapshot().Owners(id).Owner, r.Downloaders(id); (owner == "") != excluded || (len(list) == 0) != excluded {
			t.Errorf("with excluded = %t the owner is %q, and the downloaders are %v", excluded, owner, list)
		}
		if hash, _ := r.RingAndEpoch(); (hash == 0) != excluded {
			t.Errorf("with excluded = %t the node names the ring %x", excluded, hash)
		}
	}
}

func TestMemberWithAnotherProtocolOnlyCountsAsALeader(t *testing.T) {
	for protocol, excluded := range []bool{true, false, true} {
		r, other := newUnconnectedRing(t, Options{Protocol: 1}), newUnconnectedRing(t, Options{Protocol: protocol, MayLead: true})
		other.SetWeight(3)
		id, now := other.members.self, time.Now()
		m, _ := decodeMeta(id, other.members.ownMeta())
		r.members.noteJoin(id, netip.MustParseAddrPort("10.0.0.2:7946"), m, now)
		r.members.storeReport(id, gossipReport{number: 1, measuredAt: now, lead: Leadership{Epoch: 4}, telegram: TelegramAccess{Lanes: 2}})
		r.members.notePing(id, time.Millisecond, 1, now)
		r.rebuild()

		if leader, _, _ := r.Leader(); leader != id || r.ProtocolOf(id) != protocol {
			t.Errorf("protocol %d: the leader is %q, and the member has the protocol %d", protocol, leader, r.ProtocolOf(id))
		}
		chunk := teleplay.ChunkID{Message: 1}
		counts := map[string]bool{
			"an owner": r.Snapshot().Owners(chunk).Owner == id, "a downloader": len(r.Downloaders(chunk)) > 0, "another ring": r.Stats().OtherRing > 0,
		}
		for _, m := range r.Members() {
			if m.ID == id {
				counts["included"], counts["a weight"], counts["connected"] = !m.Excluded, m.Weight > 0, m.TelegramAccess.Lanes > 0
			}
		}
		for what, is := range counts {
			if is == excluded {
				t.Errorf("protocol %d: counts as %s = %t", protocol, what, is)
			}
		}
	}
}
