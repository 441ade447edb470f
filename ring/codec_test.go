package ring

import (
	"encoding/hex"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

func someMeta() meta {
	f := Fingerprint{1, 2, 3}
	return meta{fingerprint: f, site: "home", name: "the NAS", url: "http://192.168.1.5:8000", build: "v1.2.3",
		peerPort: 7947, weight: 6, placement: 2, mayLead: true}
}

func TestMeta(t *testing.T) {
	m := someMeta()
	b := m.encode()
	if got, ok := decodeMeta(m.fingerprint.ID(), b); !ok || got != m {
		t.Errorf("the encoded description of a node %+v was decoded as %+v, valid: %v", m, got, ok)
	}
	if got, ok := decodeMeta(m.fingerprint.ID(), append(slices.Clone(b), "a field of a later version"...)); !ok || got != m {
		t.Errorf("with an additional field, the description of a node was decoded as %+v, want the same as without this field; valid: %v", got, ok)
	}
	if _, ok := decodeMeta("ANOTHERNODESNAME", b); ok {
		t.Error("decodeMeta accepted the description of a node whose id does not match its key, want that it refuses it")
	}
	b[0]++
	if _, ok := decodeMeta(m.fingerprint.ID(), b); ok {
		t.Error("decodeMeta accepted the description of a node with an unknown format number, want that it refuses it")
	}
	if n := len(m.encode()); n > 170 {
		t.Errorf("the encoded description of a usual node has %d bytes, want at most 170", n)
	}
}

// A released version reads the flags that it knows, and ignores what follows them.
func TestMetaSaysWhatANodeConverts(t *testing.T) {
	m := someMeta()
	released := m.encode()
	for _, m.converts = range []Converts{
		{Sound: true}, {Sound: true, Picture: true, Speed: 90}, {Sound: true, MP3: true}, {true, true, true, 65535, true, Machine{65535, 8, 1 << 20}},
	} {
		m.scalesPhotos = !m.scalesPhotos
		m.programs = Programs{FFmpeg: uint32(m.converts.Speed) << 16, Vips: uint32(m.converts.Speed)}
		b, flags := m.encode(), len(released)-1
		if got, ok := decodeMeta(m.fingerprint.ID(), b); !ok || got != m {
			t.Errorf("%+v was decoded as %+v, valid: %v", m, got, ok)
		}
		rest := decoder{rest: b[flags:]} // all releases read the flags as a number of any length
		if !slices.Equal(b[:flags], released[:flags]) || rest.number()&0x83 != uint64(released[flags]) {
			t.Errorf("%x does not begin like %x", b, released)
		}
	}
}

// TestReleasedFormat checks that gossip messages are encoded exactly as in released versions. Nodes of all
// protocols must see each other's leader.
func TestReleasedFormat(t *testing.T) {
	now := time.UnixMilli(1_800_000_000_000)
	m, excluded := someMeta(), meta{excluded: true, weight: 6, protocol: 1}
	s := gossipReport{number: 7, measuredAt: now.Add(-time.Second), lead: Leadership{Epoch: 12, Catalog: "a catalog"},
		telegram: TelegramAccess{Lanes: 8, QueueTime: 300 * time.Millisecond, Blocked: []Blocked{{Bot: 8_000_000_000, Until: now.Add(30 * time.Second)}}}}
	for _, c := range []struct{ got, want string }{
		{hex.EncodeToString(m.encode()),
			"01010203000000000000000000000000000000000000000000000000000000000004686f6d6507746865204e415317687474703a2f2f3139322e3136382e312e353a383030300676312e322e338b3e060201"},
		{hex.EncodeToString(excluded.encode()), "01" + strings.Repeat("00", 32+7) + "808804"},
		{hex.EncodeToString(s.encode(now)), "07e8070c096120636174616c6f6708ac020180a0d9e61db0ea01"},
	} {
		if c.got != c.want {
			t.Errorf("an encoded gossip message differs from that of released versions\ngot  %s\nwant %s", c.got, c.want)
		}
	}
}

func TestMetaTooLong(t *testing.T) {
	m := someMeta()
	if err := m.check(); err != nil {
		t.Error(err)
	}
	m.name = strings.Repeat("x", 390)
	if err := m.check(); err == nil || !strings.Contains(err.Error(), "NODE_NAME (390 bytes)") {
		t.Error(err)
	}
}

func TestReport(t *testing.T) {
	now := time.UnixMilli(1_800_000_000_000)
	s := gossipReport{number: 7, measuredAt: now.Add(-time.Second), lead: Leadership{Epoch: 12, Catalog: "a catalog"},
		telegram: TelegramAccess{
			Lanes: 8, QueueTime: 300 * time.Millisecond, Blocked: []Blocked{{Bot: 8_000_000_000, Until: now.Add(30 * time.Second)}, {Bot: 5, Until: now}},
		}}
	// The clock of the node that receives the report is an hour behind. The age of the report and
	// the remaining time until each bot may send again must not change.
	receiverNow := now.Add(-time.Hour)
	got, ok := decodeReport(s.encode(now), receiverNow)
	want := s
	want.measuredAt = receiverNow.Add(-time.Second)
	want.telegram.Blocked = []Blocked{{8_000_000_000, receiverNow.Add(30 * time.Second)}, {5, receiverNow}}
	if !ok || !reflect.DeepEqual(got, want) {
		t.Errorf("the encoded report %+v was decoded as %+v, valid: %v", want, got, ok)
	}
	many := TelegramAccess{Lanes: -1, QueueTime: -1}
	for i := range 100 {
		many.Blocked = append(many.Blocked, Blocked{int64(9_000_000_000 + i), now.Add(time.Duration(i) * time.Minute)})
	}
	s.telegram = many.limited()
	if s.telegram.Lanes != 0 || s.telegram.Blocked[0].Bot != 9_000_000_099 {
		t.Errorf("limited returns %+v, want no negative number and the longest pause first", s.telegram)
	}
	if n := len(s.encode(now)); n > 500 {
		t.Errorf("a report with the maximum number of blocked bots has %d bytes, want at most 500", n)
	}
}

// FuzzMessages checks that damaged gossip messages never crash the decoders. Messages come only
// from members of the cluster, but a member may have a bug.
func FuzzMessages(f *testing.F) {
	m := someMeta()
	s := gossipReport{number: 1, telegram: TelegramAccess{Blocked: []Blocked{{Bot: 1}}}}
	f.Add(m.encode())
	m.fingerprint = Fingerprint{} // the target decodes the descriptions of this node
	f.Add(m.encode())
	f.Add(s.encode(time.UnixMilli(0)))
	f.Add([]byte{1, 255, 255, 255, 255, 255, 255, 255, 255, 255, 1})
	f.Fuzz(func(t *testing.T, b []byte) {
		if m, ok := decodeMeta(Fingerprint{}.ID(), b); ok {
			m.weight = m.usedWeight() // a node sends only this one
			if again, ok := decodeMeta(Fingerprint{}.ID(), m.encode()); !ok || again != m {
				t.Errorf("the description of a node %+v changed to %+v when it was encoded and decoded again", m, again)
			}
		}
		now := time.UnixMilli(1_800_000_000_000)
		if s, ok := decodeReport(b, now); ok {
			if again, ok := decodeReport(s.encode(now), now); !ok || !reflect.DeepEqual(again, s) {
				t.Errorf("the report %+v changed to %+v when it was encoded and decoded again", s, again)
			}
		}
	})
}
