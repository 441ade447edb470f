package fake

import (
	"encoding/binary"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/proto"
)

const (
	// Like the real server, the fake sends many messages in containers. It decides by counting, so that a test always sees the same:
	// in a session, every second small message goes into a container, beginning with the first, and every eighth large one.
	smallInContainer = 2
	largeInContainer = 8
	smallMessage     = 4 << 10 // bytes
	maxInContainer   = 1 << 20 // bytes; gotd's own client accepts no longer message in a container
)

// serverMessage is a message of the server. Its body begins after plainHead bytes.
type serverMessage struct {
	head  messageHead
	plain []byte
}

// pack returns m as it is, or in a container. There a response follows the acknowledgement of its query. With the setting
// repeat_messages, each small message also brings the last one again that needs an acknowledgement, as if that had been lost.
func (s *mtprotoSession) pack(m serverMessage) serverMessage {
	body, settings := m.plain[plainHead:], s.server.settings.Load()
	if settings == nil { // a server without a world is for tests that count the bytes of single messages
		return m
	}
	repeat := settings.RepeatMessages
	s.mu.Lock()
	defer s.mu.Unlock()
	var list []serverMessage
	count, every := &s.sentLarge, largeInContainer
	if len(body) <= smallMessage {
		count, every = &s.sentSmall, smallInContainer
		if repeat && s.lastContent.plain != nil {
			list = append(list, s.lastContent)
		}
		if repeat && m.head.seqNo&1 != 0 {
			s.lastContent = serverMessage{m.head, append([]byte(nil), m.plain...)}
		}
	}
	if *count++; (list == nil && (*count-1)%every != 0) || len(body) > maxInContainer {
		return m
	}
	if binary.LittleEndian.Uint32(body) == proto.ResultTypeID {
		b := bin.Buffer{Buf: make([]byte, plainHead, 64)}
		_ = b.Encode(ack(int64(binary.LittleEndian.Uint64(body[4:])))) // fails only for nil
		list = append(list, serverMessage{s.nextHead(proto.MessageServerResponse, false), b.Buf})
	}
	list = append(list, m)
	b := bin.Buffer{Buf: make([]byte, plainHead, len(m.plain)+256)}
	b.PutID(proto.MessageContainerTypeID)
	b.PutInt(len(list))
	for _, inner := range list {
		b.PutLong(inner.head.msgID)
		b.PutInt32(inner.head.seqNo)
		b.PutInt(len(inner.plain) - plainHead)
		b.Put(inner.plain[plainHead:])
	}
	return serverMessage{s.nextHead(proto.MessageServerResponse, false), b.Buf}
}
