package wire

import (
	"bytes"
	"math/rand/v2"
	"testing"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	"github.com/gotd/td/proto"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

// container does not use gotd's encoder, which refuses long messages.
func (s *bypassTest) container(list ...crypto.EncryptedMessageData) crypto.EncryptedMessageData {
	var b bin.Buffer
	b.PutID(proto.MessageContainerTypeID)
	b.PutInt(len(list))
	for _, m := range list {
		body := s.encode(m.Message)
		b.PutLong(m.MessageID)
		b.PutInt(1)
		b.PutInt(len(body))
		b.Put(body)
	}
	return crypto.EncryptedMessageData{SessionID: list[0].SessionID, MessageID: s.ids.New(proto.MessageServerResponse), Message: raw(b.Buf)}
}

func TestContainersBringPartsOfAllSizes(t *testing.T) {
	withBypass(t, func(t *testing.T, s *bypassTest) {
		r := rand.New(rand.NewPCG(1, 2))
		for round := range 24 {
			var list []crypto.EncryptedMessageData
			var results []<-chan error
			for i := range 1 + round%3 {
				content := bytes.Repeat([]byte{byte(3*round + i)}, []int{0, 5, 4 << 10, 16 << 10, 1 << 20}[r.IntN(5)])
				id, done := s.request(content)
				value := fileWith(content)
				if r.IntN(4) == 0 {
					value = proto.GZIP{Data: s.encode(value)}
				}
				list, results = append(list, s.response(id, value)), append(results, done)
			}
			s.deliver(s.container(list...))
			s.deliver(s.container(list...))
			for _, done := range results {
				check.Equal(t, len(done), 1)
				check.OK(t, <-done)
			}
		}
	})
}

func TestLongResponseForNobodySparesItsContainer(t *testing.T) {
	withBypass(t, func(t *testing.T, s *bypassTest) {
		id, done := s.request([]byte("right"))
		s.deliver(s.container(s.response(requestID{id.session, 4}, fileWith(make([]byte, 1<<20))), s.response(id, fileWith([]byte("right")))))
		check.Equal(t, len(done), 1)
		check.OK(t, <-done)
	})
}

// Without a waiting call, gotd must find the same messages in a container as it would without the Bypass.
func FuzzHoldInContainer(f *testing.F) {
	var part, result, seed bin.Buffer
	check.OK(f, part.Encode(fileWith([]byte("right"))))
	check.OK(f, result.Encode(&proto.Result{Result: part.Buf}))
	check.OK(f, seed.Encode(&proto.MessageContainer{Messages: []proto.Message{{ID: 5, SeqNo: 1, Bytes: result.Len(), Body: result.Buf}}}))
	for n := range seed.Len() + 1 {
		f.Add(seed.Buf[:n])
	}
	f.Fuzz(func(t *testing.T, message []byte) {
		var got, want proto.MessageContainer
		err := got.Decode(&bin.Buffer{Buf: new(Bypass).holdInContainer(1, nil, message)})
		check.Equal(t, err == nil, want.Decode(&bin.Buffer{Buf: message}) == nil)
		check.Equal(t, got, want)
	})
}
