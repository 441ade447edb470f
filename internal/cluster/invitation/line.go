// Package invitation has the line that invites a machine, and the messages with which that machine joins.
//
// The line has the leader's address, the fingerprint of its key, and a random token. The new machine connects by TLS 1.3,
// and sends the token only to that key. So each side knows the other, and the line has nothing that outlasts its use.
package invitation

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base32"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"net/netip"
	"slices"
	"strings"
	"unicode"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Line is an invitation as people pass it on.
type Line struct {
	Leader netip.AddrPort // its address for gossip
	Key    [32]byte       // see ring.Fingerprint
	Token  Token
}

// Token proves that a machine is invited.
type Token [16]byte

// Hash returns what a leader with a secret stores of a token.
func (t Token) Hash(secret string) string {
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write(append([]byte(prefix), t[:]...))
	return fmt.Sprintf("%x", mac.Sum(nil))
}

// prefix names the version of the format. The key, the token, the address and a checksum against mistakes follow.
const prefix = "tpi1"

// With only letters and digits, a double click selects the whole line, and no shell or chat changes it.
var encoding = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567").WithPadding(base32.NoPadding)

var (
	errNoLine = teleplay.Fail(teleplay.ErrInvalid, "",
		"This is not an invitation, which begins with "+prefix+". An administrator makes one under Settings, Server, Add a machine.")
	errAltered = teleplay.Fail(teleplay.ErrInvalid, "", "This invitation is incomplete or was altered. Copy the whole line again.")
)

func (l Line) String() string {
	b, _ := l.Leader.AppendBinary(slices.Concat(l.Key[:], l.Token[:])) // it never fails
	return prefix + encoding.EncodeToString(binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b)))
}

// Parse reads a line. It ignores any text before it, capitals, and what mail programs add: line breaks, quotes and punctuation.
func Parse(text string) (l Line, _ error) {
	_, text, found := strings.Cut(strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			return -1
		}
		return unicode.ToLower(r)
	}, text), prefix)
	if !found {
		return Line{}, errNoLine
	}
	b, err := encoding.DecodeString(text)
	if err != nil || len(b) < len(l.Key)+len(l.Token)+crc32.Size {
		return Line{}, errAltered
	}
	b = b[copy(l.Key[:], b):]
	b = b[copy(l.Token[:], b):]
	if l.Leader.UnmarshalBinary(b[:len(b)-crc32.Size]) != nil || !l.Leader.IsValid() || l.Leader.Addr().Zone() != "" || l.String() != prefix+text {
		return Line{}, errAltered
	}
	return l, nil
}
