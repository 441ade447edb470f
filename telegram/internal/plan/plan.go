// Package plan cuts the missing parts of a chunk into the ranges that upload.getFile accepts. In a set of parts,
// bit i stands for part i.
package plan

import (
	"math/bits"

	"github.com/teleplay/teleplay"
)

// Range is a range of parts of a chunk that one upload.getFile request can fetch. The number of
// parts is a power of two, and the range begins at a multiple of that number. So no request crosses
// a boundary of 1 MiB, which Telegram forbids. A range may extend beyond the end of the chunk; then
// the response is shorter.
type Range struct {
	First, Count int
}

// Offset returns where the range begins in its chunk, in bytes.
func (r Range) Offset() int { return r.First * teleplay.PartSize }

// Limit returns how many bytes a request for the range asks for.
func (r Range) Limit() int { return r.Count * teleplay.PartSize }

// Mask returns the set of the parts in the range.
func (r Range) Mask() uint64 { return (^uint64(0) >> (64 - r.Count)) << r.First }

// Length returns how many bytes the response to a request for this range must have. size is the
// length of the chunk in bytes.
func (r Range) Length(size int) int { return min(r.Limit(), size-r.Offset()) }

// AtMost shortens the range to so many parts, which must be a power of two.
func (r Range) AtMost(parts int) Range { return Range{r.First, min(r.Count, parts)} }

const (
	edgeRanges         = 4  // number of small requests (the leading edge) that come first when a player waits for a chunk
	UrgentMinParts     = 2  // 2 parts = 32 KiB: the size limit for the requests for a player that follow the first small ones is never lower
	urgentMaxParts     = 8  // 8 parts = 128 KiB: largest request for a chunk that a player waits for
	BackgroundMinParts = 8  // 8 parts = 128 KiB: the size limit for the requests on a connection past TCP slow start is never lower
	BackgroundMaxParts = 32 // 32 parts = 512 KiB: largest request for a chunk that no player waits for
)

// Chunk splits the missing parts of one chunk into ranges, one for each request. It begins with the
// part that a player waits for, continues to the end of the chunk, and then takes the parts before
// that one. If a player waits for the chunk, the plan begins with the leading edge: ranges of at
// most 16, 16, 32 and 64 KiB, so that the first bytes arrive early. The ranges after the leading
// edge are small enough to keep all connections busy to the end.
type Chunk struct {
	Size, From int // length of the chunk, and the player's position in it, both in bytes
	Urgent     bool
	requested  int // number of ranges requested from the player's position on; begins again at 0 if a request for that position fails
}

func (p *Chunk) firstPart() int { return min(p.From/teleplay.PartSize, teleplay.Parts(p.Size)-1) }

// Tail returns the wanted parts from the player's position to the end of the chunk.
func (p *Chunk) Tail(wanted uint64) uint64 { return wanted >> p.firstPart() << p.firstPart() }

// Next returns the next range of parts to request. wanted is the set of parts that may be
// requested; if it is empty, ok is false. lanes is the number of connections that can be used. idle
// says that several of them were idle, so that each delivers little in its first round trip.
func (p *Chunk) Next(wanted uint64, lanes int, idle bool) (r Range, ok bool) {
	return p.NextWithin(wanted, p.maxParts(lanes, idle), p.evenParts(lanes))
}

// NextWithin is Next with the most parts for a range: limit from the player's position on, and before for the rest.
func (p *Chunk) NextWithin(wanted uint64, limit, before int) (r Range, ok bool) {
	parts := teleplay.Parts(p.Size)
	all := ^uint64(0) >> (64 - parts)
	wanted &= all
	start := bits.TrailingZeros64(p.Tail(wanted))
	if start >= parts {
		if start = bits.TrailingZeros64(wanted); start >= parts {
			return Range{}, false
		}
		limit = before
	}
	r = Range{start, 1}
	for k := 2; k <= limit && start%k == 0; k *= 2 {
		wider := Range{start, k}
		inChunk := wider.Mask() & all // the parts of the range that exist, because the range may extend beyond the end of the chunk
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

// InLeadingEdge reports whether the next request belongs to the leading edge, the first small
// requests for a player.
func (p *Chunk) InLeadingEdge() bool { return p.Urgent && p.requested < edgeRanges }

// MarkRequested records that the request for a range was sent.
func (p *Chunk) MarkRequested(r Range) {
	if r.First >= p.firstPart() {
		p.requested++
	}
}

// MarkFailed records that the request for a range failed. If the range began with the part at the
// player's position, the next requests are a leading edge again: small and before all others.
func (p *Chunk) MarkFailed(r Range) {
	if r.First == p.firstPart() {
		p.requested = 0
	}
}

func (p *Chunk) maxParts(lanes int, idle bool) int {
	if p.Urgent {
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
func (p *Chunk) evenParts(lanes int) int {
	if !p.Urgent {
		return BackgroundMaxParts
	}
	return max(UrgentMinParts, min(teleplay.PartsPerChunk/(2*max(lanes, 1)), urgentMaxParts))
}
