package browse

import (
	"math"
	"math/bits"
)

// numberColumn has a number for each entry of a search index, by which results are sorted. A block is 64 entries in a row.
type numberColumn struct {
	numbers []float64
	ranges  []numberRange // for each block; a range only grows, so it may be wider than its numbers are
}

type numberRange struct{ low, high float64 }

func (c *numberColumn) set(at uint, number float64) {
	for len(c.numbers) <= int(at) {
		if len(c.numbers)%64 == 0 {
			c.ranges = append(c.ranges, numberRange{math.Inf(1), math.Inf(-1)})
		}
		c.numbers = append(c.numbers, 0)
	}
	r := &c.ranges[at/64]
	c.numbers[at], r.low, r.high = number, min(r.low, number), max(r.high, number)
}

// upToLimit takes a bit for each entry of a block. It keeps the bits whose number times sign is not above the limit.
func (c *numberColumn) upToLimit(block int, entries uint64, sign, limit float64) (kept uint64) {
	if r := c.ranges[block]; sign*r.low > limit && sign*r.high > limit {
		return 0
	}
	numbers := c.numbers[64*block:]
	if bits.OnesCount64(entries) > 32 { // reading all numbers in a row is then faster
		for i, number := range numbers[:min(64, len(numbers))] {
			if sign*number <= limit {
				kept |= 1 << (i & 63)
			}
		}
		return kept & entries
	}
	for ; entries != 0; entries &= entries - 1 {
		if sign*numbers[bits.TrailingZeros64(entries)] <= limit {
			kept |= entries & -entries
		}
	}
	return kept
}
