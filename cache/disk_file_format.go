package cache

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/cache/sum"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A chunk file of the disk cache holds the bytes of the chunk and a trailer: 64 checksums of parts
// (0 for parts that the chunk does not have), then the checksum, the length and the id of the
// chunk, and a magic word. All numbers are big endian. The file is written under a temporary name,
// renamed and never changed. If a power cut damages a file, the checksums show it.
// A file must never be rewritten, because the kernel may still be sending its pages after sendfile has returned.
const (
	sumsSize    = teleplay.PartsPerChunk * sum.Size
	trailerSize = sumsSize + 8 + 4 + 8 + len(diskMagic)
	diskMagic   = "TPc1"
	// blockSize is the block size of most file systems in bytes. A file uses whole blocks.
	blockSize = 4 << 10
)

// SpaceFor returns how much disk space a chunk of length bytes needs, in bytes.
func SpaceFor(length int) int64 {
	return int64(length+trailerSize+blockSize-1) / blockSize * blockSize
}

// classSuffix has the word in a file's name for each class of chunks.
var classSuffix = map[teleplay.ChunkClass]string{teleplay.ClassFilled: ".filled", teleplay.ClassKept: ".kept"}

// file returns the path of a chunk's file in the disk cache. Its name is the id of the chunk. For
// filled and kept chunks, the class and the number of blocks follow, as in 0000000000070003.kept257.
// So no crash can lose a class, and kept chunks need no place in the order file.
func (e *diskEntry) file(dir string) string {
	return filepath.Join(chunkFolder(dir, folderOf(e.id)), e.fileName())
}

func (e *diskEntry) fileName() string {
	name := fmt.Sprintf("%016x", e.id.Uint64())
	if e.named != teleplay.ClassRead {
		name += classSuffix[e.named] + strconv.Itoa(int(e.blocks))
	}
	return name
}

// chunkFolder returns the path of a folder of the disk cache. The files are spread evenly over 256
// folders, because some file systems are slow with large folders.
func chunkFolder(dir string, folder uint8) string {
	return filepath.Join(dir, fmt.Sprintf("%02x", folder))
}

func folderOf(id teleplay.ChunkID) uint8 { return uint8(id.Message) + uint8(id.Index) }

// parseChunkFile returns what the name of a file says about its chunk. If the name has no size, the
// largest one is assumed. ok is false if no chunk file can have this name in this folder.
func parseChunkFile(folder uint8, name string) (e diskEntry, ok bool) {
	if len(name) < 16 {
		return e, false
	}
	key, err := strconv.ParseUint(name[:16], 16, 64)
	largest := uint16(SpaceFor(teleplay.ChunkSize) / blockSize)
	e = diskEntry{id: teleplay.UnpackChunkID(key), blocks: largest}
	for class, suffix := range classSuffix {
		if digits, ok := strings.CutPrefix(name[16:], suffix); ok {
			blocks, _ := strconv.ParseUint(digits, 10, 16) // a wrong number gives another name below
			e.class, e.named, e.blocks = class, class, uint16(blocks)
		}
	}
	validID := err == nil && (e.id.Tag == 0 || e.id.Key().Valid())
	return e, validID && folderOf(e.id) == folder && e.blocks > 0 && e.blocks <= largest && e.fileName() == name
}

// appendTrailer appends the trailer of a chunk file to b: checksums, length and id of the chunk.
func appendTrailer(b []byte, ch *teleplay.Chunk) []byte {
	b = append(b, ch.Sums...)
	b = append(b, make([]byte, sumsSize-len(ch.Sums))...)
	b = binary.BigEndian.AppendUint64(b, sum.Chunk(ch.ID, len(ch.Bytes), ch.Sums))
	b = binary.BigEndian.AppendUint32(b, uint32(len(ch.Bytes)))
	b = binary.BigEndian.AppendUint64(b, ch.ID.Uint64())
	return append(b, diskMagic...)
}

// partSums returns the checksums of the chunk's parts from the trailer of a chunk file. ok is false
// if the trailer is damaged or belongs to another chunk.
func partSums(trailer []byte, id teleplay.ChunkID, length int) (sums []byte, ok bool) {
	if len(trailer) != trailerSize || length <= 0 || length > teleplay.ChunkSize {
		return nil, false
	}
	sums = trailer[:teleplay.Parts(length)*sum.Size]
	end := binary.BigEndian.AppendUint64(make([]byte, 0, trailerSize-sumsSize), sum.Chunk(id, length, sums))
	end = binary.BigEndian.AppendUint32(end, uint32(length))
	end = binary.BigEndian.AppendUint64(end, id.Uint64())
	end = append(end, diskMagic...)
	return sums, bytes.Equal(trailer[sumsSize:], end)
}
