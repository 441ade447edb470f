package inventory

import (
	"hash/crc32"

	"github.com/teleplay/teleplay/internal/posts"
)

// Amount describes the chunks of a post that are on the disks of the present nodes, at any site.
type Amount struct {
	Chunks int
	Sum    uint32 // differs for other chunks, but not for other nodes or classes
}

// Amounts returns the Amount of each post that has any chunk on such a disk.
func (x *Index) Amounts() map[posts.Key]Amount {
	united := map[posts.Key]Post{} // all chunks have the first class
	x.mu.RLock()
	for _, n := range x.nodes {
		if !n.Present {
			continue
		}
		for key, p := range n.chunks.posts() {
			all := append(united[key], make(Post, max(0, len(p)-len(united[key])))...)
			for i, b := range p {
				all[i] |= (b | b>>1) & 0b01010101
			}
			united[key] = all
		}
	}
	x.mu.RUnlock()
	amounts := make(map[posts.Key]Amount, len(united))
	for key, p := range united {
		amounts[key] = Amount{p.Count(0), crc32.ChecksumIEEE(p)}
	}
	return amounts
}
