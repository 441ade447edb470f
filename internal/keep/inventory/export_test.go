package inventory

import "github.com/teleplay/teleplay/internal/teleplay"

// SetOwnChunk does what the disk cache does when a chunk changes, for tests with many chunks.
func SetOwnChunk(x *Index, id teleplay.ChunkID, class teleplay.ChunkClass, present bool) {
	x.setOwnChunk(id, class, present)
}

// Kept returns the kept chunks of a node, in order. The node may be absent.
func (x *Index) Kept(node string) (list []teleplay.ChunkID) {
	for _, key := range x.KeptPosts(node) {
		p := x.Chunks(node, key)
		for i := range 4 * len(p) {
			if class, _ := p.Class(uint16(i)); class == teleplay.ClassKept {
				list = append(list, teleplay.ChunkID{Message: key.Number, Tag: key.Tag, Index: uint16(i)})
			}
		}
	}
	return list
}
