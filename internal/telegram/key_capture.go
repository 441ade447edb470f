package telegram

import (
	"fmt"
	"sync"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	"github.com/gotd/td/mtproto"
)

// keyCapture encrypts the messages of a connection that begins without an auth key. The MTProto
// library gotd makes the key, but reports it to this program only after encrypting a message with
// it. keyCapture sees the key when the first message is encrypted, and stores it on the disk before
// that message is sent.
type keyCapture struct {
	mtproto.Cipher
	store func(Key) error

	once sync.Once
	err  error
}

// storeError returns why the new auth key could not be stored, or nil. It may be called only after
// the connection has ended. If the key could not be stored, the connection's own error is only a
// consequence of that.
func (m *keyCapture) storeError() error {
	m.once.Do(func() {})
	return m.err
}

func (m *keyCapture) Encrypt(key crypto.AuthKey, data crypto.EncryptedMessageData, b *bin.Buffer) error {
	m.once.Do(func() { m.err = m.store(Key{Value: key.Value, Salt: data.Salt}) })
	if m.err != nil {
		return fmt.Errorf("store the new auth key: %w", m.err)
	}
	return m.Cipher.Encrypt(key, data, b)
}
