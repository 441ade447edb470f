package access

import (
	"encoding/binary"

	"github.com/teleplay/teleplay"
)

// appendSegments packs the segments of a ticket. Each has two varints: how its message id and its size differ from
// those of the segment before. That is 2 bytes for most segments.
func appendSegments(b []byte, segments []teleplay.Segment) []byte {
	var before teleplay.Segment
	for _, s := range segments {
		b = binary.AppendVarint(b, int64(s.Message)-int64(before.Message))
		b = binary.AppendVarint(b, s.Size-before.Size)
		before = s
	}
	return b
}

// maxPackedDocuments keeps the URL of a very large file short. A node asks the leader for that file's documents.
const maxPackedDocuments = 64

// packDocuments returns the documents of segments, with 8 bytes for each.
func packDocuments(segments []teleplay.Segment) (b []byte) {
	if len(segments) > maxPackedDocuments {
		return nil
	}
	for _, s := range segments {
		b = binary.BigEndian.AppendUint64(b, uint64(s.Document))
	}
	return b
}

// unpackDocuments gives segments the documents that packDocuments has packed.
func unpackDocuments(b []byte, segments []teleplay.Segment) {
	for i := range min(len(b)/8, len(segments)) {
		segments[i].Document = int64(binary.BigEndian.Uint64(b[8*i:]))
	}
}

// unpackSegments returns the segments that appendSegments has packed. ok is false if no file can have them.
func unpackSegments(b []byte) (segments []teleplay.Segment, ok bool) {
	var message, size int64
	for len(b) > 0 && len(segments) <= teleplay.MaxSegments {
		for _, value := range []*int64{&message, &size} {
			difference, n := binary.Varint(b)
			if n <= 0 {
				return nil, false
			}
			*value, b = *value+difference, b[n:]
		}
		if message != int64(int32(message)) {
			return nil, false
		}
		segments = append(segments, teleplay.Segment{Message: int32(message), Size: size})
	}
	return segments, teleplay.CheckSegments(segments) == nil
}
