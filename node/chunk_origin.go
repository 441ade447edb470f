package node

import (
	"slices"
	"sync"
	"sync/atomic"
)

// chunkOrigin records which sources were asked for a chunk, and which nodes have asked for it.
type chunkOrigin struct {
	ownReader atomic.Bool // whether this node itself has wanted the chunk, and not only other nodes

	disk     atomic.Bool // whether the disk cache had the chunk when its fetch started
	source   atomic.Bool // whether the engine has asked its Source
	peers    atomic.Bool // whether another node was asked
	telegram atomic.Bool // whether this node has asked Telegram
	// storingPeer is true if a node was asked that stores the chunk and is not slow (slowPeerTime).
	storingPeer atomic.Bool
	// peerDownloads is true if another node has answered that it must download the chunk first.
	peerDownloads atomic.Bool
	// owner is the node that must store the chunk, if this node downloads it for that node.
	owner atomic.Pointer[ownerOffer]

	mu     sync.Mutex
	askers []string
}

// onlyFromPeer returns whether the chunk came only from another node that stores it.
func (o *chunkOrigin) onlyFromPeer() bool { return o.storingPeer.Load() && !o.telegram.Load() }

// downloaded returns whether any node has asked Telegram for the chunk. A Source that asks no other
// node counts as Telegram, so the result is valid only after a part has arrived.
func (o *chunkOrigin) downloaded() bool {
	return o.telegram.Load() || o.peerDownloads.Load() || (o.source.Load() && !o.peers.Load())
}

// waitsForPeers returns whether the chunk arrives only if another node sends it.
func (o *chunkOrigin) waitsForPeers() bool { return o.peers.Load() && !o.telegram.Load() }

// addAsker records that another node has asked for the chunk, and so does not have it.
func (o *chunkOrigin) addAsker(node string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if node != "" && !slices.Contains(o.askers, node) {
		o.askers = append(o.askers, node)
	}
}

// wantedOnlyBy returns whether nobody but this other node has wanted the chunk.
func (o *chunkOrigin) wantedOnlyBy(node string) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return !o.ownReader.Load() && len(o.askers) == 1 && o.askers[0] == node
}

func (o *chunkOrigin) askedBy(node string) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.Contains(o.askers, node)
}
