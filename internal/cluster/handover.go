package cluster

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/node"
)

const (
	// offerTimeout is the longest that this node waits for other nodes to fetch the chunks that it has offered to them.
	offerTimeout = 10 * time.Second
	// copyDelay is how long this node waits after a change of the ring. Then it offers its pinned chunks (the starts and indexes of films) to their new owners.
	// A node that only restarts is usually back within this time, so its restart causes no copying.
	copyDelay = 30 * time.Second
)

// maxNewPins is the capacity of the queue Chunks.newPins.
const maxNewPins = 32

// offerCall offers chunks to another node, which fetches those that it lacks. The response is the number of offered chunks that the receiver has afterwards.
const offerCall Call[[]node.Offer, int] = "offer"

// handOver offers the most useful chunks in the memory cache to the nodes that will own them after this node has stopped. It runs during shutdown.
// Without it, those nodes would have to download the chunks from Telegram again while people are watching.
func (k *Chunks) handOver() {
	ctx, cancel := context.WithTimeout(context.Background(), offerTimeout)
	defer cancel()
	offers, taken := k.Source.HandOver(ctx, k.Engine.Hot())
	k.cluster.Log.Info("offered the most useful chunks in memory to other nodes", "chunks", offers, "taken", taken)
}

// copyPins copies pinned chunks (the starts and indexes of films) to other nodes until ctx ends, so that they survive the loss of one node.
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

// queuePins queues newly pinned chunks (the starts and indexes of films), so that copyPins offers them to other nodes. It never blocks: if the queue is full,
// it drops the list. copyPins still offers those chunks later, because it offers all pinned chunks after each change of the ring.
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
