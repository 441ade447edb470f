package ring

import "encoding/binary"

// Gossip messages are sequences of numbers and texts. Each text has its length in front. Later
// versions of this program may append fields: a node ignores those that it does not know, and
// reads a field that a message lacks as zero.

func appendText(b []byte, s string) []byte {
	return append(binary.AppendUvarint(b, uint64(len(s))), s...)
}

// decoder reads the fields of a gossip message. failed becomes true if the message is damaged.
// Messages come only from members of the cluster, so only a bug can damage them.
type decoder struct {
	rest   []byte
	failed bool
}

// number reads the next number of a gossip message. It returns 0 at the end of the message.
func (r *decoder) number() uint64 {
	if len(r.rest) == 0 {
		return 0
	}
	v, n := binary.Uvarint(r.rest)
	if n <= 0 {
		r.rest, r.failed = nil, true
		return 0
	}
	r.rest = r.rest[n:]
	return v
}

// text reads the next text of a gossip message. The result is a slice of the message, not a copy.
func (r *decoder) text() []byte {
	n := r.number()
	if n > uint64(len(r.rest)) {
		r.rest, r.failed = nil, true
		return nil
	}
	t := r.rest[:n]
	r.rest = r.rest[n:]
	return t
}
