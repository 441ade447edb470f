package wire

import (
	"crypto/subtle"
	"errors"
	"fmt"
	"io"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"

	"github.com/teleplay/teleplay/internal/telegram/ige"
)

const (
	frameHeader  = 8 + 16 // length in bytes of the auth key's id and the msg_key, which precede the encrypted data of a frame
	minPadding   = 12     // a message in a frame is followed by at least this many random bytes
	maxPadding   = 1024
	aesBlock     = 16
	msgKeyOffset = 96 // offset in the auth key of the 32 bytes that the server uses to compute msg_key
)

// errForged means that a received frame was not encrypted with the connection's auth key, or was
// modified on its way.
var errForged = errors.New("the frame does not come from Telegram, or was modified")

// Cipher encrypts and decrypts MTProto frames in place, without copying them. This is safe,
// because the MTProto library gotd reads each frame into separate memory and does not use the
// encrypted data again.
type Cipher struct {
	Rand io.Reader // source of the padding
}

// DecryptFromBuffer decrypts the received frame in b and returns its message, which shares the
// memory of b. It uses the decrypted fields only after msg_key has proven that the frame comes from
// the server. After an error the content of b is undefined.
func (c Cipher) DecryptFromBuffer(key crypto.AuthKey, b *bin.Buffer) (*crypto.EncryptedMessageData, error) {
	if len(b.Buf) < frameHeader || subtle.ConstantTimeCompare(b.Buf[:8], key.ID[:]) == 0 {
		return nil, fmt.Errorf("received a frame that is too short or has the id of another auth key: %w", errForged)
	}
	msgKey, body := bin.Int128(b.Buf[8:frameHeader]), b.Buf[frameHeader:]
	if len(body)%aesBlock != 0 {
		return nil, fmt.Errorf("received a frame with %d encrypted bytes, which are not whole AES blocks: %w", len(body), errForged)
	}
	aesKey, iv := crypto.Keys(key.Value, msgKey, crypto.Server)
	sum := ige.DecryptSum((*[32]byte)(&aesKey), (*[32]byte)(&iv), (*[32]byte)(key.Value[msgKeyOffset:]), body, body)
	if subtle.ConstantTimeCompare(msgKey[:], sum[8:24]) == 0 {
		return nil, fmt.Errorf("received a frame with a wrong checksum (msg_key): %w", errForged)
	}
	b.Skip(frameHeader)
	m := new(crypto.EncryptedMessageData)
	if err := m.DecodeWithoutCopy(b); err != nil {
		return nil, fmt.Errorf("decode the header of a received frame: %w", err)
	}
	n := int(m.MessageDataLen)
	if pad := len(m.MessageDataWithPadding) - n; n < 0 || n%4 != 0 || pad < minPadding || pad > maxPadding {
		return nil, fmt.Errorf("received an invalid frame: message of %d bytes, padding of %d bytes", n, pad)
	}
	return m, nil
}

// Encrypt writes the encrypted frame for data to b. The padding has a random length, because the
// size of a frame could otherwise reveal which API method is called.
func (c Cipher) Encrypt(key crypto.AuthKey, data crypto.EncryptedMessageData, b *bin.Buffer) error {
	b.ResetN(frameHeader)
	if err := data.EncodeWithoutCopy(b); err != nil {
		return err
	}
	n := b.Len()
	var random [1]byte
	if _, err := io.ReadFull(c.Rand, random[:]); err != nil {
		return fmt.Errorf("make random padding for a frame: %w", err)
	}
	fill := (aesBlock - (n-frameHeader+minPadding)%aesBlock) % aesBlock
	b.Expand(minPadding + fill + int(random[0]%16)*aesBlock)
	if _, err := io.ReadFull(c.Rand, b.Buf[n:]); err != nil {
		return fmt.Errorf("make random padding for a frame: %w", err)
	}
	body := b.Buf[frameHeader:]
	msgKey := crypto.MessageKey(key.Value, body, crypto.Client)
	aesKey, iv := crypto.Keys(key.Value, msgKey, crypto.Client)
	ige.Encrypt((*[32]byte)(&aesKey), (*[32]byte)(&iv), body, body)
	copy(b.Buf, key.ID[:])
	copy(b.Buf[8:], msgKey[:])
	return nil
}
