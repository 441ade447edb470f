package inventory

import (
	"bytes"
	"iter"
	"maps"
	"math/bits"
	"slices"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Post says which chunks of a post a node has, with two bits for each chunk: 0 if the chunk is
// missing, else its class plus 1. The first chunk has the lowest bits of the first byte. The last
// byte is not 0. So a terabyte of chunks takes 256 KiB.
type Post []byte

// maxPostBytes is the length of a post that has the chunk with the highest possible index.
const maxPostBytes = 1 << 16 / 4

// Class returns the class of the chunk with this index. ok is false if the node lacks the chunk.
func (p Post) Class(index uint16) (class teleplay.ChunkClass, ok bool) {
	if int(index/4) >= len(p) {
		return 0, false
	}
	state := p[index/4] >> (index % 4 * 2) & 3
	return teleplay.ChunkClass(max(state, 1) - 1), state != 0
}

// Count returns the number of chunks of a class.
func (p Post) Count(class teleplay.ChunkClass) (n int) {
	for _, b := range p {
		differs := b ^ byte(class+1)*0b01010101
		n += bits.OnesCount8(^(differs | differs>>1) & 0b01010101)
	}
	return n
}

// with changes one chunk, and returns the post as append does.
func (p Post) with(index uint16, class teleplay.ChunkClass, present bool) Post {
	p = append(p, make(Post, max(int(index/4)+1-len(p), 0))...)
	p[index/4] &^= 3 << (index % 4 * 2)
	if present {
		p[index/4] |= byte(class+1) << (index % 4 * 2)
	}
	return bytes.TrimRight(p, "\x00")
}

// kept returns a new post with only the kept chunks.
func (p Post) kept() Post {
	kept := make(Post, len(p))
	for i, b := range p {
		kept[i] = b & (b >> 1) & 0b01010101 * 3 // only kept chunks have both bits
	}
	return bytes.TrimRight(kept, "\x00")
}

// bucketCount is the number of buckets. With 100,000 posts, a bucket has 100.
const bucketCount = 1024

// bucket has the posts whose keys give the same bucketOf. Nodes send each other whole
// buckets, so they need no list of changes and no record of removed posts.
// After a restart, also with a wiped disk, all buckets count as changed.
type bucket map[posts.Key]Post

func bucketOf(key posts.Key) int { return int(uint32(key.Number) % bucketCount) }

// kept returns a new bucket with only the kept chunks, or nil if there are none.
func (b bucket) kept() (kept bucket) {
	for key, p := range b {
		if p = p.kept(); len(p) > 0 {
			if kept == nil {
				kept = bucket{}
			}
			kept[key] = p
		}
	}
	return kept
}

// chunks has all chunks on the disk of one node.
type chunks [bucketCount]bucket

func (c *chunks) post(key posts.Key) Post { return c[bucketOf(key)][key] }

func (c *chunks) set(id teleplay.ChunkID, class teleplay.ChunkClass, present bool) {
	b := &c[bucketOf(id.Key())]
	switch p := (*b)[id.Key()].with(id.Index, class, present); {
	case len(p) == 0:
		delete(*b, id.Key())
	case *b == nil:
		*b = bucket{id.Key(): p}
	default:
		(*b)[id.Key()] = p
	}
}

// posts returns all posts with their keys, in no particular order.
func (c *chunks) posts() iter.Seq2[posts.Key, Post] {
	return func(yield func(posts.Key, Post) bool) {
		for _, b := range c {
			for key, p := range b {
				if !yield(key, p) {
					return
				}
			}
		}
	}
}

func (b bucket) equal(other bucket) bool { return maps.EqualFunc(b, other, slices.Equal) }

// kept returns the kept chunks, by their buckets. It leaves out buckets without any.
func (c *chunks) kept() map[int]bucket {
	all := map[int]bucket{}
	for i, b := range c {
		if b = b.kept(); b != nil {
			all[i] = b
		}
	}
	return all
}

func (c *chunks) hasKept() bool {
	for _, p := range c.posts() {
		if p.Count(teleplay.ClassKept) > 0 {
			return true
		}
	}
	return false
}
