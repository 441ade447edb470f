package fake

import (
	"cmp"
	"slices"
)

// historySize is how many received messages a session remembers at least.
const historySize = 2048

// history has the msg_id and seqno of the newest messages that a session has received, including
// service messages and containers, sorted by msg_id. Messages may arrive in another order than they
// were created, because a client's goroutines compete for the socket. So history refuses only what
// the protocol excludes: in the order of msg_ids, seqnos must not fall, and odd seqnos must grow.
type history struct {
	seen          []seenMessage
	forgottenUpTo int64 // the history may have forgotten messages with a msg_id up to this one, so it refuses them
}

// seenMessage is one received message in the history of a session.
type seenMessage struct {
	id  int64
	seq int32
}

func (h *history) find(id int64) (int, bool) {
	return slices.BinarySearchFunc(h.seen, id, func(s seenMessage, id int64) int { return cmp.Compare(s.id, id) })
}

func (h *history) knows(id int64) bool {
	_, ok := h.find(id)
	return ok
}

// add adds a received message to the history, or returns the error code with which the server
// refuses the message. It compares the seqno only with those of the messages with the next lower
// and the next higher msg_id. That is enough, because the seqnos in the history are already in a
// valid order.
func (h *history) add(id int64, seq int32) int {
	if id <= h.forgottenUpTo {
		return badTooOld
	}
	i, _ := h.find(id)
	odd := seq&1 != 0
	if i > 0 && (h.seen[i-1].seq > seq || (odd && h.seen[i-1].seq == seq)) {
		return badSeqLow
	}
	if i < len(h.seen) && (h.seen[i].seq < seq || (odd && h.seen[i].seq == seq)) {
		return badSeqHigh
	}
	h.seen = slices.Insert(h.seen, i, seenMessage{id, seq})
	if len(h.seen) >= 2*historySize {
		h.forgottenUpTo = h.seen[historySize-1].id
		h.seen = append(h.seen[:0], h.seen[historySize:]...)
	}
	return 0
}

// forget removes a message from the server's list of received messages, so that the server accepts
// the message if the client sends it again.
func (h *history) forget(id int64) {
	if i, ok := h.find(id); ok {
		h.seen = slices.Delete(h.seen, i, i+1)
	}
}

// last returns the highest msg_id that the session has received, or 0.
func (h *history) last() int64 {
	if len(h.seen) == 0 {
		return h.forgottenUpTo
	}
	return h.seen[len(h.seen)-1].id
}
