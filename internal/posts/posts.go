// Package posts says how the library names a post, and where the post is in Telegram.
//
// Chunks, caches and tickets name a post by its number. A post that the bot has made in the library's first storage
// channel has its message id as its number, and needs no Address. Each other post has a negative number and an Address.
//
// The catalog never gives one number to two posts. But a restored catalog has forgotten the numbers that were given
// after its backup, while caches and tickets still have them. So a negative number counts only together with its tag.
package posts

import (
	"crypto/sha256"
	"encoding/binary"
	"math"
)

// Key names the bytes of a post, which never change. A post whose file is replaced gets a new Key.
type Key struct {
	Number int32
	Tag    uint16 // 0 for a positive number, and never 0 for a negative one
}

// NewKey returns a key with a negative number for a document in a post. It is a hash of 47 bits, so the post gets
// the same key after a restore, and its cached and kept chunks stay valid. The caller begins with the attempt 0, and
// tries the next one if another post has the number.
func NewKey(channel int64, message int32, document int64, attempt int) Key {
	var b []byte
	for _, n := range []int64{channel, int64(message), document, int64(attempt)} {
		b = binary.BigEndian.AppendUint64(b, uint64(n))
	}
	sum := sha256.Sum256(b)
	return Key{
		Number: -1 - int32(binary.BigEndian.Uint64(sum[:])%math.MaxInt32),
		Tag:    1 + uint16(binary.BigEndian.Uint64(sum[8:])%math.MaxUint16),
	}
}

// Valid reports whether a post can have this key.
func (k Key) Valid() bool { return (k.Number > 0 && k.Tag == 0) || (k.Number < 0 && k.Tag != 0) }

// Address says where a post is. The zero value means the first storage channel, with the post's number as its message id.
type Address struct {
	Channel int64  `json:"channel"` // as the Bot API writes it, beginning with −100
	Message int32  `json:"message"`
	Tag     uint16 `json:"tag,omitempty"` // of the post's Key
	// Attached is true if TelePlay has not made the post, and so must never change or delete it.
	Attached bool `json:"attached,omitempty"`
}

// IsZero reports whether the post needs no address.
func (a Address) IsZero() bool { return a.Channel == 0 }
