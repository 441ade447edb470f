// Package plan cuts the missing parts of a chunk into the ranges that upload.getFile accepts. In a set of parts,
// bit i stands for part i.
package plan

import (
	"math/bits"

	"github.com/teleplay/teleplay/internal/teleplay"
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

const (
	edgeRanges    = 4  // number of very small requests (the leading edge) with which a seek begins
	MinSmallParts = 2  // 32 KiB: the size limit for the requests after the leading edge is never lower
	seekMaxParts  = 8  // 128 KiB
	soonMaxParts  = 16 // 256 KiB
)

// Chunk splits the missing parts of one chunk into ranges, one for each request. It begins with the
// part that a player waits for, continues to the end of the chunk, and then takes the parts before
// that one. A seek begins with the leading edge: ranges of at most 16, 16, 32 and 64 KiB, so that the
// first bytes arrive early. The ranges after it are small enough to keep all connections busy to the end.
type Chunk struct {
	Size, From int  // length of the chunk, and the player's position in it, both in bytes
	Seek       bool // whether a player began to wait at From before anything was requested there
	Soon       bool // whether the chunk follows that of a seek, so that the player may need it for its first picture
	requested  int  // number of requests of the leading edge so far
}

func (p *Chunk) firstPart() int { return min(p.From/teleplay.PartSize, teleplay.Parts(p.Size)-1) }

// LacksFirstPart reports whether the part at the player's position is wanted.
func (p *Chunk) LacksFirstPart(wanted uint64) bool { return wanted>>p.firstPart()&1 != 0 }

// Tail returns the wanted parts from the player's position to the end of the chunk.
func (p *Chunk) Tail(wanted uint64) uint64 { return wanted >> p.firstPart() << p.firstPart() }

// Next returns the next range to request, with at most limit parts. wanted is the set of parts that may be
// requested, and must not be empty.
func (p *Chunk) Next(wanted uint64, limit int) Range {
	parts := teleplay.Parts(p.Size)
	all := ^uint64(0) >> (64 - parts)
	wanted &= all
	start := bits.TrailingZeros64(p.Tail(wanted))
	if start >= parts {
		start = bits.TrailingZeros64(wanted)
	}
	r := Range{start, 1}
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
	return r
}

// AtFirstPart reports whether the next request is the first one of a seek.
func (p *Chunk) AtFirstPart() bool { return p.Seek && p.requested == 0 }

// InLeadingEdge reports whether the next request belongs to the leading edge.
func (p *Chunk) InLeadingEdge() bool { return p.Seek && p.requested < edgeRanges }

// Small reports whether the chunk goes in small requests.
func (p *Chunk) Small() bool { return p.Seek || p.Soon }

// SmallParts returns how many parts the next small request may have at most. lanes is the number of usable connections.
func (p *Chunk) SmallParts(lanes int) int {
	switch {
	case p.InLeadingEdge():
		return 1 << max(p.requested-1, 0)
	case p.Seek:
		return max(MinSmallParts, min(teleplay.PartsPerChunk/(2*max(lanes, 1)), seekMaxParts))
	}
	return soonMaxParts
}

// MarkRequested records that the request for a range was sent. The leading edge ends with the chunk.
func (p *Chunk) MarkRequested(r Range) {
	p.requested++
	if r.First+r.Count >= teleplay.Parts(p.Size) {
		p.requested = edgeRanges
	}
}

// MarkFailed records that the request for a range failed. If a player waits for it, the next requests are those of a seek.
func (p *Chunk) MarkFailed(r Range, playerWaits bool) {
	if playerWaits && p.Tail(r.Mask()) != 0 {
		p.Seek, p.requested = true, 0
	}
}
