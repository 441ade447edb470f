package inventory

import "github.com/teleplay/teleplay"

// SetOwnChunk does what the disk cache does when a chunk changes, for tests with many chunks.
func SetOwnChunk(x *Index, id teleplay.ChunkID, class teleplay.ChunkClass, present bool) {
	x.setOwnChunk(id, class, present)
}
