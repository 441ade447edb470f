package fake

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/subtle"
	"encoding/binary"
	"io"
	"slices"

	"github.com/gotd/td/crypto"
)

// plainHead is the length in bytes of what comes before the body of an encrypted message: salt,
// session id, msg_id, seqno and the body's length.
const plainHead = 8 + 8 + 8 + 4 + 4

// messageHead has the fields that come before the body of an encrypted message, except the body's
// length.
type messageHead struct {
	salt, session, msgID int64
	seqNo                int32
}

// encrypt encrypts a message of the server with the client's auth key and returns it in a frame.
// plain has plainHead free bytes and then the message's body, which stays unchanged. The padding
// goes into the spare capacity behind the body, so two goroutines must not encrypt the same message
// at once.
func (p *framePool) encrypt(random io.Reader, key *crypto.AuthKey, e messageHead, plain []byte) (*frame, error) {
	binary.LittleEndian.PutUint64(plain, uint64(e.salt))
	binary.LittleEndian.PutUint64(plain[8:], uint64(e.session))
	binary.LittleEndian.PutUint64(plain[16:], uint64(e.msgID))
	binary.LittleEndian.PutUint32(plain[24:], uint32(e.seqNo))
	binary.LittleEndian.PutUint32(plain[28:], uint32(len(plain)-plainHead))

	n := len(plain)
	pad := 12 + (16-(n+12)%16)%16 // MTProto 2.0 requires at least 12 bytes of padding and whole blocks of 16 bytes
	plain = slices.Grow(plain, pad)[:n+pad]
	if _, err := io.ReadFull(random, plain[n:]); err != nil {
		return nil, err
	}
	msgKey := crypto.MessageKey(key.Value, plain, crypto.Server)
	aesKey, iv := crypto.Keys(key.Value, msgKey, crypto.Server)
	block, err := aes.NewCipher(aesKey[:])
	if err != nil {
		return nil, err
	}
	f := p.get(24 + len(plain))
	b := f.buf[headRoom:]
	copy(b, key.ID[:])
	copy(b[8:], msgKey[:])
	encryptIGE(block, iv[:], b[24:], plain)
	return f, nil
}

// encryptIGE encrypts at least two blocks in IGE mode: dst[i] = E(src[i] ⊕ dst[i-1]) ⊕ src[i-1], where iv has dst[-1]
// and src[-1]. That is CBC mode for src[i] ⊕ src[i-2], followed by ⊕ src[i-1], and in this form it is faster than gotd's.
// dst and src must not overlap.
func encryptIGE(block cipher.Block, iv, dst, src []byte) {
	const n = aes.BlockSize
	copy(dst, src[:n])
	subtle.XORBytes(dst[n:], src[n:], iv[n:])
	subtle.XORBytes(dst[2*n:], src[2*n:], src)
	cipher.NewCBCEncrypter(block, iv[:n]).CryptBlocks(dst, dst)
	subtle.XORBytes(dst, dst, iv[n:])
	subtle.XORBytes(dst[n:], dst[n:], src)
}

// minPadding is the least padding in bytes that MTProto 2.0 allows for an encrypted message
// (core.telegram.org/mtproto/description#encrypted-message-encrypted-data).
const minPadding = 12
