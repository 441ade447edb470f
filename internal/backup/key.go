// Package backup keeps encrypted copies of the catalog in the storage channel, and brings a library back
// from them and from the channel's posts.
//
// Bots can neither list nor search a channel, and cannot delete old posts. But they can edit posts of any
// age, and read posts by their ids. So the copies are in at most eleven posts, which are edited in place,
// and a pinned post lists them.
//
// key.go has the recovery key, file.go the format of a copy, and posts.go the texts of the posts. scheduler.go
// makes copies as schedule.go says, list.go writes the pinned post, generations.go notices that the database is outdated,
// and other_leader.go notices a second leader.
// key_change.go replaces the key. other_library.go notices the backups of an earlier library, and channel_size.go a channel
// that gets too long. find.go and recover.go are for the commands restore and rebuild. home.go saves copies on the
// leader's disk, and moved.go leads from a former channel to the next one.
package backup

import (
	"bytes"
	"crypto/sha256"
	"encoding/base32"
	"encoding/binary"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Key is the recovery key of a library. It says where the copies are, and decrypts them.
type Key struct {
	Channel int64 // id of the storage channel, like -1001234567890
	Secret  [16]byte
}

// KeyOf returns the recovery key of a library.
func KeyOf(s teleplay.BackupState) Key { return Key{s.Channel, s.Secret} }

// The text of a key encodes the channel, the secret and check digits with Douglas Crockford's alphabet, which has no
// characters that people confuse.
const (
	channelBytes, checkBytes = 6, 3
	channelOffset            = -1_000_000_000_000
	keyLength, groupLength   = 40, 5
)

var keyEncoding = base32.NewEncoding("0123456789ABCDEFGHJKMNPQRSTVWXYZ")

// String returns the key as people see it: eight groups of five characters.
func (k Key) String() string {
	b := binary.BigEndian.AppendUint64(nil, uint64(channelOffset-k.Channel))[8-channelBytes:]
	b = append(b, k.Secret[:]...)
	sum := sha256.Sum256(b)
	groups := slices.Collect(slices.Chunk(keyEncoding.AppendEncode(nil, append(b, sum[:checkBytes]...)), groupLength))
	return string(bytes.Join(groups, []byte("-")))
}

var confused = strings.NewReplacer("O", "0", "I", "1", "L", "1")

// ParseKey reads a key as people type or paste it. Case, spaces and punctuation do not matter, and a label
// with a colon may come first.
func ParseKey(text string) (Key, error) {
	text = norm.NFKC.String(text[strings.LastIndex(text, ":")+1:])
	text = confused.Replace(strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToUpper(r)
		}
		return -1
	}, text))
	if len([]rune(text)) != keyLength {
		return Key{}, teleplay.Fail(teleplay.ErrInvalid, "", "This is not a whole recovery key. It has eight groups of five letters and digits.")
	}
	var k Key
	if b, err := keyEncoding.DecodeString(text); err == nil {
		k.Channel = channelOffset - int64(binary.BigEndian.Uint64(append(make([]byte, 8-channelBytes), b[:channelBytes]...)))
		copy(k.Secret[:], b[channelBytes:])
	}
	if strings.ReplaceAll(k.String(), "-", "") != text {
		return Key{}, teleplay.Fail(teleplay.ErrInvalid, "", "The recovery key has a typing mistake. Compare each character with the original.")
	}
	return k, nil
}

// library returns the public name of the key. It tells the posts of libraries and keys in the same channel apart.
func (k Key) library() string { return homecopy.KeyName(k.Secret) }
