package wire

import (
	"encoding/binary"
	"slices"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/proto"
)

const (
	innerHeader = 8 + 4 + 4 // bytes of the id, the seqno and the length before each message in a container
	maxInner    = 1 << 20   // gotd drops a whole container that has a longer message, such as the response with a part of 1 MiB
)

// holdInContainer holds the file responses in a container, and returns a copy of it with their placeholders.
// It returns all other messages as they are.
func (p *Bypass) holdInContainer(session int64, frame, message []byte) []byte {
	list, files := splitContainer(message)
	if files == 0 {
		return message
	}
	var rest proto.MessageContainer
	for _, m := range list {
		if isFileResponse(m.Body) && files == 1 {
			m.Body = p.hold(session, frame, frame, m.Body)
		} else if isFileResponse(m.Body) {
			m.Body = p.hold(session, frame, m.Body, m.Body)
		}
		if m.Bytes = len(m.Body); m.Bytes <= maxInner {
			rest.Messages = append(rest.Messages, m)
		}
	}
	var b bin.Buffer
	_ = rest.Encode(&b) // fails only for a message that is too long
	return b.Buf
}

// splitContainer returns the messages in a container without copying them, and how many of them are file responses.
// It returns nothing for a malformed container and for other messages.
func splitContainer(message []byte) (list []proto.Message, files int) {
	if len(message) < 2*bin.Word || binary.LittleEndian.Uint32(message) != proto.MessageContainerTypeID {
		return nil, 0
	}
	b := message[2*bin.Word:]
	for range binary.LittleEndian.Uint32(message[bin.Word:]) {
		if len(b) < innerHeader || uint64(binary.LittleEndian.Uint32(b[12:])) > uint64(len(b)-innerHeader) {
			return nil, 0
		}
		body := slices.Clip(b[innerHeader:][:binary.LittleEndian.Uint32(b[12:])])
		list = append(list, proto.Message{ID: int64(binary.LittleEndian.Uint64(b)), SeqNo: int(int32(binary.LittleEndian.Uint32(b[8:]))), Body: body})
		if isFileResponse(body) {
			files++
		}
		b = b[innerHeader+len(body):]
	}
	return list, files
}
