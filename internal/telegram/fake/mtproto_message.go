package fake

import (
	"encoding/binary"
	"errors"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
)

// mtprotoMessage is one MTProto message from a client: a single one, a container, or one taken out of a
// container.
type mtprotoMessage struct {
	id   int64
	seq  int32
	body []byte
}

// containerMax is how many MTProto messages one container may hold
// (core.telegram.org/mtproto/service_messages#simple-container).
const containerMax = 1020

var errPacked = errors.New("malformed gzip_packed message")

func (m mtprotoMessage) isContainer() bool {
	return len(m.body) >= 4 && binary.LittleEndian.Uint32(m.body) == proto.MessageContainerTypeID
}

// unpack returns the MTProto messages in a container, and any other message as it is. The bodies
// share the memory of m.body. ok is false if a message has fewer than 4 bytes, or if the container
// breaks the protocol's rules: it is empty, cut short or too long, has too many messages, contains
// another container, or contains a message of invalid length or whose msg_id is not below that of
// the container.
func unpack(m mtprotoMessage) (list []mtprotoMessage, ok bool) {
	if !m.isContainer() {
		return []mtprotoMessage{m}, len(m.body) >= 4
	}
	b := bin.Buffer{Buf: m.body[4:]}
	n, err := b.Int()
	if err != nil || n < 1 || n > containerMax {
		return nil, false
	}
	list = make([]mtprotoMessage, 0, min(n, b.Len()/20))
	for range n {
		if b.Len() < 16 {
			return nil, false
		}
		inner := mtprotoMessage{id: int64(binary.LittleEndian.Uint64(b.Buf)), seq: int32(binary.LittleEndian.Uint32(b.Buf[8:]))}
		size := binary.LittleEndian.Uint32(b.Buf[12:])
		b.Skip(16)
		if size < 4 || size%4 != 0 || int64(size) > int64(b.Len()) || inner.id >= m.id {
			return nil, false
		}
		inner.body = b.Buf[:size:size]
		if inner.isContainer() {
			return nil, false
		}
		list = append(list, inner)
		b.Skip(int(size))
	}
	return list, b.Len() == 0
}

// unzip returns the uncompressed content of a gzip_packed message, and the body of any other
// message as it is.
func unzip(body []byte) ([]byte, error) {
	if len(body) < 4 || binary.LittleEndian.Uint32(body) != proto.GZIPTypeID {
		return body, nil
	}
	var z proto.GZIP
	b := &bin.Buffer{Buf: body}
	if err := z.Decode(b); err != nil {
		return nil, err
	}
	if b.Len() != 0 || len(z.Data) < 4 {
		return nil, errPacked
	}
	return z.Data, nil
}

// parity checks whether the seqno of an MTProto message is odd or even, as the protocol demands for
// the type of the message. It returns 0 if the seqno is right, and otherwise the error code for a
// bad_msg_notification. The protocol wants an odd seqno for messages that need an acknowledgment
// and an even one for the rest. Pings and similar messages may have either, because clients differ:
// gotd uses even ones, Telethon odd ones.
func parity(kind uint32, seq int32) int {
	odd := seq&1 != 0
	switch kind {
	case proto.MessageContainerTypeID, mt.MsgsAckTypeID, mt.HTTPWaitRequestTypeID:
		if odd {
			return badOdd
		}
	case mt.PingRequestTypeID, mt.PingDelayDisconnectRequestTypeID, mt.GetFutureSaltsRequestTypeID,
		mt.DestroySessionRequestTypeID, mt.RPCDropAnswerRequestTypeID, mt.MsgsStateReqTypeID, mt.MsgResendReqTypeID,
		mt.MsgsStateInfoTypeID, mt.MsgsAllInfoTypeID:
	default:
		if !odd {
			return badEven
		}
	}
	return 0
}

// The error codes of bad_msg_notification and bad_server_salt, by which the server refuses a
// message (core.telegram.org/mtproto/service_messages_about_messages).
const (
	badTooLow   = 16 // the time in the msg_id is too far in the past
	badTooHigh  = 17 // the time in the msg_id is too far in the future
	badBits     = 18 // the last two bits of the msg_id are not 0
	badRepeated = 19 // the container has the msg_id of an earlier message
	badTooOld   = 20 // the msg_id is too old to know whether the message was received before
	badSeqLow   = 32 // a message with a lower msg_id has a higher seqno, or the same odd one
	badSeqHigh  = 33 // a message with a higher msg_id has a lower seqno, or the same odd one
	badOdd      = 34 // the message has an odd seqno, but needs an even one
	badEven     = 35 // the message has an even seqno, but needs an odd one
	badBody     = 64 // the message or its container is malformed
	badSalt     = 48
)

// messageLife is how old the time in a client's msg_id may be. messageLead is how far this time may
// be in the future.
const (
	messageLife = 300 * time.Second
	messageLead = 30 * time.Second
)

// checkMsgIDTime checks the time in the msg_id of a client's message, and the last two bits of the
// msg_id. It returns an error code for bad_msg_notification, or 0 if the msg_id is valid.
func checkMsgIDTime(id int64, now time.Time) int {
	t := proto.MessageID(id).Time()
	switch {
	case id&3 != 0:
		return badBits
	case now.Sub(t) > messageLife:
		return badTooLow
	case t.Sub(now) > messageLead:
		return badTooHigh
	}
	return 0
}
