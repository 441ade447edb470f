package wire

import (
	"context"
	"encoding/binary"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	"github.com/gotd/td/mtproto"
	"github.com/gotd/td/transport"
)

// NewConn returns a connection of gotd that decrypts its frames in the order of their arrival. o.Cipher must be set.
//
// gotd starts a goroutine for each frame, and drops a message as a replay if 100 later ones were checked before it.
// In a burst on a busy machine, it would lose responses that way.
func NewConn(conn transport.Conn, o mtproto.Options) *mtproto.Conn {
	ordered := inOrder{conn, o.Cipher, make(chan struct{}, 1)}
	o.Cipher = ordered
	return mtproto.New(func(context.Context) (transport.Conn, error) { return ordered, nil }, o)
}

type inOrder struct {
	transport.Conn
	mtproto.Cipher
	turn chan struct{} // has a value from the arrival of an encrypted frame until it is decrypted
}

// Recv reads the next frame while the last one is decrypted, and returns it afterwards.
func (c inOrder) Recv(ctx context.Context, b *bin.Buffer) error {
	if err := c.Conn.Recv(ctx, b); err != nil || (b.Len() >= 8 && binary.LittleEndian.Uint64(b.Buf) == 0) {
		return err // the frames of a key exchange have the key id 0, and are not decrypted
	}
	select {
	case c.turn <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (c inOrder) DecryptFromBuffer(key crypto.AuthKey, b *bin.Buffer) (*crypto.EncryptedMessageData, error) {
	defer func() {
		select {
		case <-c.turn:
		default: // a frame with the key id 0 has come after the exchange
		}
	}()
	return c.Cipher.DecryptFromBuffer(key, b)
}
