package peer

import (
	"encoding/binary"

	"github.com/teleplay/teleplay/cache/sum"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The response to a request for chunks is a sequence of frames. Each frame begins with a header of
// 8 bytes. All numbers are big-endian.
const (
	// A frame of kind frameParts contains consecutive parts of a chunk: first their checksums, then
	// their bytes.
	frameParts = 1 + iota
	// A frame of kind frameDone follows the last part of a complete chunk. It contains the checksum
	// of the chunk in 8 bytes and its length in 4 bytes.
	frameDone
	// A frame of kind frameError ends a chunk that cannot be sent. It contains the HTTP status in 2
	// bytes, the wait before the next try in milliseconds in 4 bytes, and the error code as text.
	frameError
	// A frame of kind frameHeartbeat shows that a node is alive while it waits for parts of a
	// chunk.
	frameHeartbeat
	// A frame of kind frameProgress replaces a heartbeat if the node has got bytes of any chunk from Telegram since the last one.
	frameProgress

	frameHeaderSize = 8
	doneSize        = sum.Size + 4
	errorSize       = 2 + 4 // size of a frame of kind frameError without its header and the error code
	maxCodeLength   = 64    // maximum length of the error code in a frame of kind frameError
)

// extentChunks is the number of chunks in an extent. One request can ask for all of them.
const extentChunks = teleplay.ExtentChunks

// frame is the header of one frame in a response with chunks.
type frame struct {
	kind   byte
	slot   byte   // index of the chunk in its extent
	part   byte   // index in the chunk of the first part that the frame contains
	parts  byte   // how many parts the frame contains
	length uint32 // number of bytes in the frame after the frame's header
}

// append adds the encoded header of a frame to b.
func (f frame) append(b []byte) []byte {
	return binary.BigEndian.AppendUint32(append(b, f.kind, f.slot, f.part, f.parts), f.length)
}

// readFrame decodes the header of a frame. It returns false if the header is invalid or does not
// fit the request. For each chunk of the extent, sizes contains its length; 0 = no more frames of
// this chunk may come, or it was not requested.
func readFrame(b []byte, sizes *[extentChunks]int) (f frame, ok bool) {
	f = frame{b[0], b[1], b[2], b[3], binary.BigEndian.Uint32(b[4:])}
	if f.kind == frameHeartbeat || f.kind == frameProgress {
		return f, f == frame{kind: f.kind}
	}
	if f.slot >= extentChunks || sizes[f.slot] == 0 {
		return f, false
	}
	noParts := f.part == 0 && f.parts == 0
	switch f.kind {
	case frameParts:
		end := int(f.part) + int(f.parts)
		return f, f.parts > 0 && end <= teleplay.Parts(sizes[f.slot]) &&
			int(f.length) == int(f.parts)*sum.Size+runLength(int(f.part), end, sizes[f.slot])
	case frameDone:
		return f, noParts && f.length == doneSize
	case frameError:
		return f, noParts && f.length >= errorSize && f.length <= errorSize+maxCodeLength
	}
	return f, false
}

// runLength returns how many bytes consecutive parts of a chunk have together. The first of these
// parts has the number from, the last one the number to-1. size is the length of the whole chunk in
// bytes.
func runLength(from, to, size int) int {
	return min(to*teleplay.PartSize, size) - from*teleplay.PartSize
}
