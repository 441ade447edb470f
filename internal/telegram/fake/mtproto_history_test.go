package fake

import (
	"math/rand/v2"
	"testing"
)

// TestReorderedMessages: the history accepts the messages of a correct client in any order. The
// test creates msg_ids and seqnos as gotd's client does: a message with a higher msg_id never has a
// lower seqno.
func TestReorderedMessages(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 50 {
		list := make([]seenMessage, 1000)
		content := int32(0)
		for i := range list {
			list[i] = seenMessage{id: int64(i+1) * 4, seq: content * 2}
			if r.IntN(3) > 0 {
				list[i].seq++
				content++
			}
		}
		r.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
		var h history
		for _, s := range list {
			if code := h.add(s.id, s.seq); code != 0 {
				t.Fatalf("the message with msg_id %d and seqno %d was refused with the error code %d", s.id, s.seq, code)
			}
			if !h.knows(s.id) {
				t.Fatalf("the history does not know msg_id %d, which it has accepted", s.id)
			}
		}
	}
}

func TestWrongSeqnos(t *testing.T) {
	for _, test := range []struct {
		name string
		seen []seenMessage
		id   int64
		seq  int32
		want int
	}{
		{"first message, any seqno", nil, 40, 7777, 0},
		{"higher msg_id, higher seqno", []seenMessage{{40, 1}}, 44, 3, 0},
		{"higher msg_id, much higher seqno", []seenMessage{{40, 1}}, 44, 3333, 0},
		{"higher msg_id, same even seqno", []seenMessage{{40, 2}}, 44, 2, 0},
		{"higher msg_id, same odd seqno", []seenMessage{{40, 1}}, 44, 1, badSeqLow},
		{"higher msg_id, lower seqno", []seenMessage{{40, 3}}, 44, 2, badSeqLow},
		{"higher msg_id, negative seqno", []seenMessage{{40, 3}}, 44, -2, badSeqLow},
		{"lower msg_id, same odd seqno", []seenMessage{{40, 1}}, 36, 1, badSeqHigh},
		{"lower msg_id, higher seqno", []seenMessage{{40, 1}}, 36, 2, badSeqHigh},
		{"lower msg_id, same even seqno", []seenMessage{{40, 2}}, 36, 2, 0},
		{"msg_id and seqno between two others", []seenMessage{{40, 1}, {48, 4}}, 44, 3, 0},
		{"msg_id between two others, seqno too high", []seenMessage{{40, 1}, {48, 4}}, 44, 5, badSeqHigh},
	} {
		h := history{}
		for _, s := range test.seen {
			if code := h.add(s.id, s.seq); code != 0 {
				t.Fatalf("%s: an earlier message was refused with the error code %d", test.name, code)
			}
		}
		if code := h.add(test.id, test.seq); code != test.want {
			t.Errorf("%s: the message got the error code %d, want %d (0 = accepted)", test.name, code, test.want)
		}
	}
}

func TestHistorySize(t *testing.T) {
	var h history
	for i := range int64(10 * historySize) {
		if code := h.add((i+1)*4, 0); code != 0 {
			t.Fatalf("add returned the code %v, want 0", code)
		}
	}
	if n := len(h.seen); n < historySize || n >= 2*historySize {
		t.Errorf("the history remembers %d messages, want at least historySize and less than twice as many", n)
	}
	if code := h.add(2, 0); code != badTooOld {
		t.Errorf("a message that is older than the history got the error code %d, want %d", code, badTooOld)
	}
}
