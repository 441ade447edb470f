package posts

import (
	"bytes"
	"cmp"
	"fmt"
	"strconv"
)

// A key without a tag is written as its number, as released versions write a post's id. Others look like -1234_56, which
// these versions refuse. Nodes store both forms and send them to each other, so they must not change.
const tagSeparator = '_'

// Append adds the text of the key to b.
func (k Key) Append(b []byte) []byte {
	b = strconv.AppendInt(b, int64(k.Number), 10)
	if k.Tag == 0 {
		return b
	}
	return strconv.AppendUint(append(b, tagSeparator), uint64(k.Tag), 10)
}

func (k Key) String() string { return string(k.Append(nil)) }

// MarshalText lets keys be the keys of a map in JSON.
func (k Key) MarshalText() ([]byte, error) { return k.Append(nil), nil }

// UnmarshalText reads what Append has written. The key need not be Valid.
func (k *Key) UnmarshalText(text []byte) error {
	numberText, tagText, hasTag := bytes.Cut(text, []byte{tagSeparator})
	number, err := strconv.ParseInt(string(numberText), 10, 32)
	var tag uint64
	if err == nil && hasTag {
		tag, err = strconv.ParseUint(string(tagText), 10, 16)
	}
	if err != nil {
		return fmt.Errorf("read the key of a post: %w", err)
	}
	*k = Key{int32(number), uint16(tag)}
	return nil
}

// MarshalJSON writes a number for a key without a tag, and otherwise a string.
func (k Key) MarshalJSON() ([]byte, error) {
	if k.Tag == 0 {
		return k.Append(nil), nil
	}
	return strconv.AppendQuote(nil, k.String()), nil
}

// UnmarshalJSON reads a number or a string.
func (k *Key) UnmarshalJSON(b []byte) error { return k.UnmarshalText(bytes.Trim(b, `"`)) }

// Compare orders keys by their numbers, and then by their tags.
func (k Key) Compare(other Key) int {
	return cmp.Or(cmp.Compare(k.Number, other.Number), cmp.Compare(k.Tag, other.Tag))
}
