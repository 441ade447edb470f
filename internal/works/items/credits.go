package items

import (
	"crypto/sha256"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// PersonID follows from a person's name, so it stays after a restore and tells nothing about works.
type PersonID [6]byte

// PersonNamed returns the id of the person with a name. Apps store it, so it must not change.
func PersonNamed(name string) PersonID {
	sum := sha256.Sum256([]byte(works.NameKey(name)))
	return PersonID(sum[:])
}

// Credit is one job of a person in a film or a series.
type Credit struct {
	Work                 int32
	InSeries, IsDirector bool // IsDirector is false for an actor
}

// Credited is a person with the credits that a user sees.
type Credited struct {
	Name    string
	Credits []Credit
}

// Collected is a collection with those of its works that a user sees, the oldest first.
type Collected struct {
	Entry Entry
	Works []int32
	Kinds []teleplay.WorkKind // of the works, each once
}

// Fields is a set of details that cost a further query each.
type Fields uint8

const (
	WithTaglineAndIDs Fields = 1 << iota
	WithPeople
	WithExtras

	AllFields = WithTaglineAndIDs | WithPeople | WithExtras
)

// Extra is a trailer, an interview, a theme song or the like.
type Extra struct {
	File  int32
	Kind  works.ExtraKind
	Label string
}
