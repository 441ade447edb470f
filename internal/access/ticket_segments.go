package access

import (
	"encoding/binary"

	"github.com/teleplay/teleplay"
)

// appendSegments packs the segments of a ticket. Each has two varints: how its message id and its size differ from
// those of the segment before. That is 2 bytes for most segments. The documents would add 8 bytes each and are left
// out, so a node asks the leader about a later segment whose post was edited.
func appendSegments(b []byte, segments []teleplay.Segment) []byte {
	var before teleplay.Segment
	for _, s := range segments {
		b = binary.AppendVarint(b, int64(s.Message)-int64(before.Message))
		b = binary.AppendVarint(b, s.Size-before.Size)
		before = s
	}
	return b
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
