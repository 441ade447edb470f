package ring

import (
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// rampUp is how long a new owner takes over its extents bit by bit. If it got all extents at
	// once, many viewers would need chunks from its empty cache at the same time.
	rampUp = 60 * time.Second
	// For previousOwnerTime after an extent has got a new owner, it is worth asking the previous
	// owner for chunks that the new owner lacks.
	previousOwnerTime = 10 * time.Minute
)

// ownersOf returns the nodes whose task is to store the extent of the chunk at this site.
func (s siteRing) ownersOf(id teleplay.ChunkID) Owners {
	h := extentHash(id)
	owner, successor := s.owners[h%partitions], s.successors[h%partitions]
	if owner == noNode {
		return Owners{}
	}
	p := Owners{Owner: s.weighted[owner].id}
	if successor == noNode {
		return p
	}
	p.Successor = s.weighted[successor].id
	// The successor is the node that would own the extent if this owner did not exist. So if the
	// owner is new, the successor was the owner before. If both nodes are new, as after a power
	// cut, there was no owner before.
	if s.since[owner].IsZero() || s.since[owner].Sub(s.since[successor]) < rampUp {
		return p
	}
	switch age := time.Since(s.since[owner]); {
	case age < rampUp && h%uint64(rampUp/time.Second) >= uint64(max(age, 0)/time.Second):
		p.Owner, p.Successor = p.Successor, p.Owner
	case age < previousOwnerTime:
		p.NewOwner = true
	}
	return p
}
