package works

import (
	"crypto/sha256"
	"encoding/binary"
	"math"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// These are the jobs of people.
const (
	Actor    = "actor"
	Director = "director"
)

// Person has one job in a film or a series. People with the same NameKey count as one.
type Person struct {
	Name, Job string
	Role      string `json:",omitempty"` // the character that an actor plays
}

// Collection is a set of films, such as a film and its sequels. The zero value is no collection.
type Collection struct {
	ID   int32
	Name string
}

// CollectionNamed returns the collection with a name. Its id follows from the name, so it stays after a restore and tells
// nothing about other works. The id is negative, because the lists that people make have the positive ones.
func CollectionNamed(name string) Collection {
	if name == "" {
		return Collection{}
	}
	sum := sha256.Sum256([]byte(NameKey(name)))
	return Collection{ID: -1 - int32(binary.BigEndian.Uint32(sum[:])%math.MaxInt32), Name: name}
}

// NameKey returns the same text for names of people or collections that differ only in case, spaces or the form of
// apostrophes. The catalog stores it, so a change needs a migration.
func NameKey(name string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r), unicode.In(r, unicode.Cc, unicode.Cf):
			return -1
		case r == '’':
			return '\''
		}
		return unicode.ToLower(r)
	}, norm.NFKC.String(name))
}
