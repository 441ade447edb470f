package cluster

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/node"
)

const (
	// offerTimeout is how long other nodes may take to fetch the chunks that this node has offered,
	// both while this node runs and when it stops.
	offerTimeout = 10 * time.Second
	// copyDelay is how long this node waits after a change of the ring before it offers its pinned chunks to their new owners. The delay
	// avoids needless copies when a node merely restarts: that node is usually back by then.
	copyDelay = 30 * time.Second
)

// maxNewPins is the capacity of the queue Chunks.newPins.
const maxNewPins = 32

// offerCall offers chunks to a node, which fetches those that it lacks. The response says how many of the chunks it then has.
const offerCall Call[[]node.Offer, int] = "offer"

// handOver is called when this node stops. It offers the most useful chunks in its memory cache to their next owners. Otherwise
// those nodes would have to download the films that people are watching from Telegram again.
func (k *Chunks) handOver() {
	ctx, cancel := context.WithTimeout(context.Background(), offerTimeout)
	defer cancel()
	offers, taken := k.Source.HandOver(ctx, k.Engine.Hot())
	k.cluster.Log.Info("offered the most useful chunks in memory to other nodes", "chunks", offers, "taken", taken)
}

// copyPins replicates this node's pinned chunks (the starts and indexes of films) to other nodes until ctx ends, so that
// they survive the loss of one node.
func (k *Chunks) copyPins(ctx context.Context) {
	offer := func(list []node.Offer) {
		ctx, cancel := context.WithTimeout(ctx, offerTimeout)
		defer cancel()
		offers, taken := k.Source.Copy(ctx, list)
		k.cluster.Log.Debug("offered the starts and indexes of films to other nodes", "chunks", offers, "taken", taken)
	}
	ringHash, ringTimer := k.cluster.Ring.Snapshot().Hash(), time.NewTimer(copyDelay)
	defer ringTimer.Stop()
	for {
		changed := k.cluster.Ring.Changed()
		if now := k.cluster.Ring.Snapshot().Hash(); now != ringHash {
			ringHash = now
			ringTimer.Reset(copyDelay)
		}
		select {
		case list := <-k.newPins:
			offer(list)
		case <-ringTimer.C:
			offer(k.Engine.Pins())
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}

// queuePins queues newly pinned chunks for copyPins, and never blocks. If the queue is full, copyPins offers these chunks
// only after the next change of the ring, together with all other pinned chunks.
func (k *Chunks) queuePins(list []node.Offer) {
	select {
	case k.newPins <- list:
	default:
	}
}

func (k *Chunks) sendOffer(ctx context.Context, node string, list []node.Offer) int {
	held, err := offerCall.Send(ctx, k.cluster, node, list)
	if err != nil {
		k.cluster.Log.Info("the offer of chunks to another node failed", "peer", node, "err", err)
	}
	return held
}
