package ring

import (
	"encoding/binary"
	"slices"
	"time"
)

const (
	// reportInterval is the minimum time between two reports about this node's access to Telegram.
	reportInterval = time.Second
	// telegramTTL is how long a node's report about its access to Telegram is valid.
	telegramTTL = 10 * time.Second
	// maxBlocked is how many blocked bots a report contains at most, because the report must fit
	// into a packet. The bots whose pause ends last come first.
	maxBlocked = 32
)

// TelegramAccess describes how well a node reaches Telegram.
type TelegramAccess struct {
	// Lanes is the number of connections to Telegram that can send requests now; 0 = the node
	// cannot reach Telegram.
	Lanes     int
	QueueTime time.Duration // how long a new request to Telegram has to wait; always 0, because no node measures this yet
	// Blocked has the bots that Telegram told this node to pause. It does not repeat the pauses
	// that other nodes have reported, because such reports would circulate forever.
	Blocked []Blocked
}

// Blocked is a bot that Telegram has told to send no requests until the given time.
type Blocked struct {
	Bot   int64
	Until time.Time
}

// gossipReport contains what a node tells the other nodes about itself and what may change every
// second. Times are sent as durations, because clocks differ. Old gossip messages can arrive again.
// So a report contains facts and no commands, and nodes ignore a report whose number is not higher
// than that of the last one.
type gossipReport struct {
	number     uint64
	lead       Leadership
	generation uint64 // see SetGeneration
	telegram   TelegramAccess
	measuredAt time.Time // when the node last called SetTelegramAccess
	// drained repeats meta.draining, because memberlist drops an unsent meta when the node leaves.
	drained bool
}

func (s *gossipReport) encode(now time.Time) []byte {
	b := binary.AppendUvarint(nil, s.number)
	b = binary.AppendUvarint(b, uint64(now.Sub(s.measuredAt)/time.Millisecond))
	b = binary.AppendUvarint(b, s.lead.Epoch)
	b = appendText(b, s.lead.Catalog)
	b = binary.AppendUvarint(b, uint64(s.telegram.Lanes))
	b = binary.AppendUvarint(b, uint64(s.telegram.QueueTime/time.Millisecond))
	b = binary.AppendUvarint(b, uint64(len(s.telegram.Blocked)))
	for _, bot := range s.telegram.Blocked {
		b = binary.AppendUvarint(b, uint64(bot.Bot))
		b = binary.AppendUvarint(b, uint64(max(bot.Until.Sub(now), 0)/time.Millisecond))
	}
	hasGeneration := s.generation != 0 || s.lead.Generation != 0
	if s.drained {
		b = append(b, 1)
	} else if hasGeneration {
		b = append(b, 0)
	}
	if hasGeneration { // nodes of all protocols read each other's reports, so later fields are at the end, and optional
		b = binary.AppendUvarint(binary.AppendUvarint(b, s.generation), s.lead.Generation)
	}
	return b
}

func decodeReport(b []byte, now time.Time) (s gossipReport, ok bool) {
	r := decoder{rest: b}
	s.number = r.number()
	s.measuredAt = now.Add(-r.duration())
	s.lead = Leadership{Epoch: r.number(), Catalog: string(r.text())}
	s.telegram = TelegramAccess{Lanes: int(r.number()), QueueTime: r.duration()}
	for n := r.number(); n > 0 && len(r.rest) > 0 && len(s.telegram.Blocked) < maxBlocked; n-- {
		s.telegram.Blocked = append(s.telegram.Blocked, Blocked{int64(r.number()), now.Add(r.duration())})
	}
	s.drained = r.number() == 1
	s.generation, s.lead.Generation = r.number(), r.number()
	return s, !r.failed
}

// duration reads a duration from a gossip message, in milliseconds. A duration of more than a day
// becomes a day.
func (r *decoder) duration() time.Duration {
	return time.Duration(min(r.number(), uint64(24*time.Hour/time.Millisecond))) * time.Millisecond
}

// limited returns a copy of o that fits into a gossip packet. It has at most maxBlocked bots: those
// whose pause ends last.
func (o TelegramAccess) limited() TelegramAccess {
	o.Lanes, o.QueueTime = max(o.Lanes, 0), max(o.QueueTime, 0)
	o.Blocked = slices.Clone(o.Blocked)
	slices.SortFunc(o.Blocked, func(a, b Blocked) int { return b.Until.Compare(a.Until) })
	o.Blocked = o.Blocked[:min(len(o.Blocked), maxBlocked)]
	return o
}

// storeReport stores a report about the node with this id. isNew means that the report must be
// forwarded to other nodes. leadChanged means that the node's claim to lead or its generation has changed. outdated
// means that other nodes still have a report about this node from before its restart, so it must
// send a new one with a higher number.
func (r *memberTable) storeReport(id NodeID, s gossipReport) (isNew, leadChanged, outdated bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := r.byID[id]
	if n == nil {
		return false, false, false
	}
	if id == r.self {
		if s.number > n.report.number {
			n.report.number = s.number
			return false, false, true
		}
		return false, false, false
	}
	if s.number <= n.report.number {
		return false, false, false
	}
	leadChanged = n.report.lead != s.lead || n.report.generation != s.generation
	n.report = s
	return true, leadChanged, false
}

// reachesTelegram reports whether a member can reach Telegram, according to its last report. It
// returns true if there is no valid report.
func (r *memberTable) reachesTelegram(id NodeID, now time.Time) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := r.byID[id]
	return n == nil || now.Sub(n.report.measuredAt) > telegramTTL || n.report.telegram.Lanes > 0
}

// encodeAll returns what this node knows about all members: since when each of them owns extents,
// and its last report. The time is sent as a duration because clocks differ, in seconds plus 1; 0
// means that the member owns no extents. A node that joins needs these times, or it would treat all
// other members as new owners. Members that are gone are included, because a restarted node must
// continue with the number of its last report. encodeAll stops before the result is longer than
// limit.
func (r *memberTable) encodeAll(now time.Time, limit int) (b []byte) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for id, n := range r.byID {
		one := appendText(nil, string(id))
		owned := uint64(0)
		if !n.ownsSince.IsZero() {
			owned = uint64(now.Sub(n.ownsSince)/time.Second) + 1
		}
		one = binary.AppendUvarint(one, owned)
		if n.report.number > 0 {
			one = appendText(one, string(n.report.encode(now)))
		} else {
			one = appendText(one, "")
		}
		if len(b)+len(one) > limit {
			break
		}
		b = append(b, one...)
	}
	return b
}

// Stats holds figures about the cluster, as this node sees it.
type Stats struct {
	Members int // number of present members of the cluster, including this node
	// OtherRing is the number of present members of this site that have computed other owners of
	// extents than this node, according to their last reports.
	OtherRing int
	// These fields count the attempts to join a missing member: those that succeeded, those without
	// an answer, and those that reached a node with another secret.
	Joined, Unanswered, OtherSecret int64
}

func (r *Ring) Stats() Stats {
	r.addresses.mu.Lock()
	s := r.addresses.stats
	r.addresses.mu.Unlock()
	hash := r.Snapshot().Hash()
	for _, m := range r.members.list(time.Now()) {
		if m.State == Gone {
			continue
		}
		s.Members++
		if m.RingHash != 0 && m.RingHash != hash && m.Site == r.o.Site && !m.Excluded {
			s.OtherRing++
		}
	}
	return s
}
