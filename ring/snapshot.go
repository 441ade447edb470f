package ring

import (
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Owners contains the nodes whose task is to store an extent. A node that needs a chunk usually
// asks the owner, then the successor, then Telegram.
type Owners struct {
	Owner     NodeID // id of the owner; "" = no node owns extents
	Successor NodeID // id of the node that becomes the owner when the owner is gone; "" = there is none
	// NewOwner says that the owner is new. The successor was the owner before and may still have
	// chunks that the new owner lacks.
	NewOwner bool
}

// Snapshot contains the owners of all extents at one moment. It never changes and is safe for
// concurrent use. Nodes that know the same members compute the same owners.
type Snapshot struct {
	own   siteRing
	sites map[string]siteRing
}

// siteRing contains the owners of all extents for the nodes at one site (location).
type siteRing struct {
	*ownerTable
	since []time.Time // for each node, when it began to own extents; zero = more than previousOwnerTime ago
}

// Owners returns the owner and the successor of the extent that contains the chunk, for this node's
// site. It allocates no memory.
func (s *Snapshot) Owners(id teleplay.ChunkID) Owners { return s.own.ownersOf(id) }

// OwnerAt returns the owner of the extent that contains the chunk, for any site; "" = there is none.
func (s *Snapshot) OwnerAt(site string, id teleplay.ChunkID) NodeID {
	if r := s.sites[site]; r.ownerTable != nil {
		return r.ownersOf(id).Owner
	}
	return ""
}

// Hash returns a hash of the owners at this site. Two nodes of a site get the same hash if they
// have computed the same owners.
func (s *Snapshot) Hash() uint64 { return s.own.hash }

// ownedFraction returns which part of all extents at a site (location) the node with this id owns,
// from 0 to 1.
func (s *Snapshot) ownedFraction(site string, id NodeID) float64 {
	c := s.sites[site].ownerTable
	if c == nil {
		return 0
	}
	return c.shares[id]
}
