package ring

import (
	"encoding/binary"
	"fmt"
	"math/bits"
	"strconv"
	"strings"

	"github.com/buraksezer/consistent"
	"github.com/cespare/xxhash/v2"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// All extents are divided into partitions, and each partition has an owner and a successor. The
	// number of partitions is a prime, and large enough for an even distribution over 30 nodes.
	partitions = 4099

	noNode = 1<<16 - 1 // stands in an ownerTable instead of a node's index if a partition has no owner or no successor
)

// extentHash returns the hash of the extent that contains the chunk. This hash must never change,
// because all nodes use it to find the extent's owner.
func extentHash(id teleplay.ChunkID) uint64 {
	var b [8]byte
	binary.BigEndian.PutUint64(b[:], id.Extent().Uint64())
	return xxhash.Sum64(b[:])
}

// weightedNode is a node that owns extents, with its weight.
type weightedNode struct {
	id     NodeID
	weight int // how much data the node stores in proportion to other nodes, from 1 to maxWeight
}

// placement is a method to choose the owners of the partitions. If two nodes used different
// placements, one would ask the other for chunks that the other does not own. So each placement has
// a permanent number, and each node tells the others in its meta which placement it is configured
// for.
type placement struct {
	id     uint8
	params string // all parameters of the method, apart from the nodes, that influence which node owns a partition
	// prepare does the common work for a list of at least two nodes. The function owners that it
	// returns computes the owner of each partition, as an index into the list. without is the index
	// of a node that owners leaves out; -1 = owners uses all nodes.
	prepare func(weighted []weightedNode) (owners func(without int) []uint16)
}

// placementOf returns the placement with this number. For a number that this version does not know
// it returns the default, which all versions know.
func placementOf(id uint8) placement {
	if id == rendezvous.id {
		return rendezvous
	}
	return bounded
}

// ownerTable contains the owner and the successor of each partition of a site. It is never changed.
type ownerTable struct {
	hash     uint64         // hash of everything that influences which node owns a partition
	weighted []weightedNode // nodes that own extents, sorted by id
	owners   []uint16       // owner of each partition, as an index into weighted
	// For each partition, successors has the node that becomes the owner when the owner is gone, as
	// an index into weighted; noNode = there is none.
	successors []uint16
	shares     map[NodeID]float64 // which part of all partitions each node owns
}

// build computes for each partition the owner, and the successor: the node that becomes the owner
// when the owner is gone. The nodes must be sorted by id.
func (p placement) build(weighted []weightedNode) *ownerTable {
	weighted = limitWeights(weighted)
	c := &ownerTable{hash: p.hash(weighted), weighted: weighted, owners: make([]uint16, partitions), successors: make([]uint16, partitions)}
	for i := range partitions {
		c.successors[i] = noNode
		if len(weighted) == 0 {
			c.owners[i] = noNode
		}
	}
	c.shares = map[NodeID]float64{}
	if len(weighted) == 1 {
		c.shares[weighted[0].id] = 1
	}
	if len(weighted) < 2 {
		return c
	}
	owners := p.prepare(weighted)
	c.owners = owners(-1)
	for i := range weighted {
		owned := 0
		// The successor is the node that becomes the owner if the owners are computed again without
		// the current owner.
		for part, other := range owners(i) {
			if c.owners[part] == uint16(i) {
				c.successors[part] = other
				owned++
			}
		}
		c.shares[weighted[i].id] = float64(owned) / partitions
	}
	return c
}

func (p placement) hash(weighted []weightedNode) uint64 {
	var b strings.Builder
	fmt.Fprintf(&b, "%d/%s/", p.id, p.params)
	for i, s := range weighted {
		if i > 0 {
			b.WriteByte(',')
		}
		b.WriteString(string(s.id) + "*" + strconv.Itoa(s.weight))
	}
	return xxhash.Sum64String(b.String())
}

const (
	// pointsPerNode is how many points each virtual node has on the hash circle. With only 20
	// points, 0.7 % of the extents moved between old nodes when a new node joined.
	pointsPerNode = 100
	// loadFactor limits how many partitions a virtual node gets: at most 1.25 times the average. A
	// smaller factor moves more extents when a node joins.
	loadFactor = 1.25
)

// bounded is the default placement: consistent hashing with bounded loads. A node of weight 3 is
// three virtual nodes, id#0 to id#2, so a change of weight moves few extents.
var bounded = placement{id: 1, params: "4099/100/1.25", prepare: func(weighted []weightedNode) func(int) []uint16 {
	return func(without int) []uint16 {
		var members []consistent.Member
		for i, s := range weighted {
			if i != without {
				for k := range s.weight {
					members = append(members, virtualNode{string(s.id) + "#" + strconv.Itoa(k), uint16(i)})
				}
			}
		}
		c := consistent.New(members, consistent.Config{PartitionCount: partitions, ReplicationFactor: pointsPerNode, Load: loadFactor, Hasher: hasher{}})
		owners := make([]uint16, partitions)
		for part := range owners {
			owners[part] = c.GetPartitionOwner(part).(virtualNode).index
		}
		return owners
	}
}}

// virtualNode is one of the entries that a node has in the consistent hashing library. A node has
// as many entries as its weight.
type virtualNode struct {
	name  string
	index uint16 // index of the node in the list of all weighted nodes
}

func (m virtualNode) String() string { return m.name }

// hasher computes the hashes for the consistent hashing library.
type hasher struct{}

func (hasher) Sum64(b []byte) uint64 { return xxhash.Sum64(b) }

// rendezvous is the placement by rendezvous hashing: each partition goes to the node that has the
// lowest cost for this partition and still has room. So each node gets partitions in proportion to
// its weight. All calculations use integers, because floating-point results can differ between ARM
// and x86 processors, and a cluster may contain both.
var rendezvous = placement{id: 2, params: "4099/1.10", prepare: func(weighted []weightedNode) func(int) []uint16 {
	costs := make([]uint64, partitions*len(weighted))
	for i, s := range weighted {
		key := append([]byte(s.id), make([]byte, 8)...)
		for part := range partitions {
			binary.BigEndian.PutUint64(key[len(s.id):], uint64(part))
			costs[part*len(weighted)+i] = cost(xxhash.Sum64(key), s.weight)
		}
	}
	return func(without int) []uint16 {
		sum := 0
		for i, s := range weighted {
			if i != without {
				sum += s.weight
			}
		}
		room := make([]int, len(weighted))
		for i, s := range weighted {
			if i != without {
				room[i] = (partitions*s.weight*11 + sum*10 - 1) / (sum * 10)
			}
		}
		owners := make([]uint16, partitions)
		for part := range owners {
			best := -1
			for i, c := range costs[part*len(weighted) : (part+1)*len(weighted)] {
				if room[i] > 0 && (best < 0 || c < costs[part*len(weighted)+best]) {
					best = i
				}
			}
			room[best]--
			owners[part] = uint16(best)
		}
		return owners
	}
}}

// cost returns -log2(h / 2^64) / weight as a fixed-point number, where h is a hash of a node and a
// partition. With random hashes, each node has the lowest cost for a part of all partitions that is
// proportional to its weight.
func cost(h uint64, weight int) uint64 {
	h |= 1
	n := bits.Len64(h)
	log := uint64(n-1) << 32
	x := h << (64 - n) // the mantissa of h, from 2^63 to 2^64; each squaring produces one bit of the logarithm
	for bit := uint64(1) << 31; bit > 0; bit >>= 1 {
		hi, lo := bits.Mul64(x, x)
		if hi>>63 == 1 {
			log |= bit
			x = hi
		} else {
			x = hi<<1 | lo>>63
		}
	}
	return (64<<32 - log) * (840 / uint64(weight)) // 840 / weight has no remainder for any weight from 1 to 8
}
