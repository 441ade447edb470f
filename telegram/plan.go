package telegram

import (
	"math/bits"

	"github.com/teleplay/teleplay"
)

const partBytes = teleplay.PartSize

// partRange is a range of parts of a chunk that one upload.getFile request can fetch. The number of
// parts is a power of two, and the range begins at a multiple of that number. So no request crosses
// a boundary of 1 MiB, which Telegram forbids. A range may extend beyond the end of the chunk; then
// the response is shorter.
type partRange struct {
	first, count int
}

func (r partRange) offset() int  { return r.first * partBytes }
func (r partRange) limit() int   { return r.count * partBytes }
func (r partRange) mask() uint64 { return (^uint64(0) >> (64 - r.count)) << r.first }

// length returns how many bytes the response to a request for this range must have. size is the
// length of the chunk in bytes.
func (r partRange) length(size int) int { return min(r.limit(), size-r.offset()) }

func (r partRange) atMost(parts int) partRange { return partRange{r.first, min(r.count, parts)} }

const (
	edgeRanges         = 4  // number of small requests (the leading edge) that come first when a player waits for a chunk
	urgentMinParts     = 2  // 2 parts = 32 KiB: the size limit for the requests for a player that follow the first small ones is never lower
	urgentMaxParts     = 8  // 8 parts = 128 KiB: largest request for a chunk that a player waits for
	backgroundMinParts = 8  // 8 parts = 128 KiB: the size limit for the requests on a connection past TCP slow start is never lower
	backgroundMaxParts = 32 // 32 parts = 512 KiB: largest request for a chunk that no player waits for
)

// plan splits the missing parts of one chunk into ranges, one for each request. It begins with the
// part that a player waits for, continues to the end of the chunk, and then takes the parts before
// that one. If a player waits for the chunk, the plan begins with the leading edge: ranges of at
// most 16, 16, 32 and 64 KiB, so that the first bytes arrive early. The ranges after the leading
// edge are small enough to keep all connections busy to the end.
type plan struct {
	size, from int // length of the chunk, and the player's position in it, both in bytes
	urgent     bool
	requested  int // number of ranges requested from the player's position on; begins again at 0 if a request for that position fails
}

func (p *plan) firstPart() int { return min(p.from/partBytes, teleplay.Parts(p.size)-1) }

// tail returns the wanted parts from the player's position to the end of the chunk.
func (p *plan) tail(wanted uint64) uint64 { return wanted >> p.firstPart() << p.firstPart() }

// next returns the next range of parts to request. wanted is the set of parts that may be
// requested; if it is empty, ok is false. lanes is the number of connections that can be used. idle
// says that several of them were idle, so that each delivers little in its first round trip.
func (p *plan) next(wanted uint64, lanes int, idle bool) (r partRange, ok bool) {
	return p.nextWithin(wanted, p.maxParts(lanes, idle), p.evenParts(lanes))
}

// nextWithin is next with the most parts for a range: limit from the player's position on, and before for the rest.
func (p *plan) nextWithin(wanted uint64, limit, before int) (r partRange, ok bool) {
	parts := teleplay.Parts(p.size)
	all := ^uint64(0) >> (64 - parts)
	wanted &= all
	start := bits.TrailingZeros64(p.tail(wanted))
	if start >= parts {
		if start = bits.TrailingZeros64(wanted); start >= parts {
			return partRange{}, false
		}
		limit = before
	}
	r = partRange{start, 1}
	for k := 2; k <= limit && start%k == 0; k *= 2 {
		wider := partRange{start, k}
		inChunk := wider.mask() & all // the parts of the range that exist, because the range may extend beyond the end of the chunk
		if wanted&inChunk != inChunk {
			break
		}
		r = wider
		if start+k >= parts {
			break
		}
	}
	return r, true
}

// inLeadingEdge reports whether the next request belongs to the leading edge, the first small
// requests for a player.
func (p *plan) inLeadingEdge() bool { return p.urgent && p.requested < edgeRanges }

func (p *plan) markRequested(r partRange) {
	if r.first >= p.firstPart() {
		p.requested++
	}
}

// markFailed records that the request for a range failed. If the range began with the part at the
// player's position, the next requests are a leading edge again: small and before all others.
func (p *plan) markFailed(r partRange) {
	if r.first == p.firstPart() {
		p.requested = 0
	}
}

func (p *plan) maxParts(lanes int, idle bool) int {
	if p.urgent {
		if idle {
			return 1
		}
		switch p.requested {
		case 0, 1:
			return 1
		case 2:
			return 2
		case 3:
			return 4
		}
	}
	return p.evenParts(lanes)
}

// evenParts returns how many parts one request after the leading edge may have at most. If a player
// waits for the chunk, its parts are spread evenly over all connections, so that the whole chunk
// arrives soon.
func (p *plan) evenParts(lanes int) int {
	if !p.urgent {
		return backgroundMaxParts
	}
	return max(urgentMinParts, min(teleplay.PartsPerChunk/(2*max(lanes, 1)), urgentMaxParts))
}

// nextUrgency returns how urgent the next request for this chunk is. Parts before the player's
// position in the chunk are never more urgent than read-ahead.
func (j *job) nextUrgency(wanted uint64) teleplay.Urgency {
	if j.plan.tail(wanted) == 0 {
		return max(j.urgency, teleplay.ReadAhead)
	}
	return j.urgency
}
