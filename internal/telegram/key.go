package telegram

import (
	"encoding/binary"
	"fmt"
	"log/slog"
	"time"

	"github.com/gotd/td/crypto"
)

// keyLen is the length in bytes of a Key before its encryption: the auth key, the salt, the flood
// time and the home mark.
const keyLen = 256 + 8 + 8 + 1

func (k Key) append(b []byte) []byte {
	b = append(b, k.Value[:]...)
	b = binary.BigEndian.AppendUint64(b, uint64(k.Salt))
	flood := int64(0)
	if !k.Flood.IsZero() {
		flood = k.Flood.Unix()
	}
	b = binary.BigEndian.AppendUint64(b, uint64(flood))
	if k.Home {
		return append(b, 1)
	}
	return append(b, 0)
}

func readKey(b []byte) (Key, error) {
	if len(b) != keyLen {
		return Key{}, fmt.Errorf("auth key in the key store has a wrong length of %d bytes", len(b))
	}
	var k Key
	copy(k.Value[:], b)
	k.Salt = int64(binary.BigEndian.Uint64(b[256:]))
	if flood := int64(binary.BigEndian.Uint64(b[264:])); flood != 0 {
		k.Flood = time.Unix(flood, 0)
	}
	k.Home = b[272] == 1
	return k, nil
}

// Key is the auth key of one bot in one data centre, with the data that belongs to it. When a Key
// is printed or logged, *** appears in its place.
type Key struct {
	Value [256]byte
	Salt  int64
	Home  bool      // whether the key belongs to the bot's home data centre
	Flood time.Time // the bot must not log in before this time; set only in the key store's records for waits
}

func (Key) String() string       { return hidden }
func (Key) GoString() string     { return hidden }
func (Key) LogValue() slog.Value { return slog.StringValue(hidden) }

func (k Key) auth() crypto.AuthKey { return crypto.Key(k.Value).WithID() }
