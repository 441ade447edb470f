package wire

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	"github.com/gotd/td/mtproto"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

type slowCipher struct {
	mtproto.Cipher
	delay *atomic.Int64
}

func (c slowCipher) DecryptFromBuffer(key crypto.AuthKey, b *bin.Buffer) (*crypto.EncryptedMessageData, error) {
	time.Sleep(time.Duration(c.delay.Swap(0))) // on the simulated clock
	return c.Cipher.DecryptFromBuffer(key, b)
}

func TestSlowFrameIsNotTakenForAReplay(t *testing.T) {
	withBypass(t, func(t *testing.T, s *bypassTest) {
		id, done := s.request([]byte("right"))
		s.delay.Store(int64(time.Second))
		s.deliver(s.response(id, fileWith([]byte("right"))))
		for range 300 {
			s.deliver(s.response(requestID{id.session, 4}, fileWith(nil)))
		}
		time.Sleep(2 * time.Second)
		check.Equal(t, len(done), 1)
		check.OK(t, <-done)
	})
}
