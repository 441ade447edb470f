package ring_test

import (
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/ring"
)

// A node joins a cluster, looks up the owner of a chunk, and leaves.
func Example() {
	id, err := ring.OpenIdentity("data")
	if err != nil {
		panic(err)
	}
	secrets, err := ring.NewSecrets("CLUSTER_SECRET", "")
	if err != nil {
		panic(err)
	}
	r, err := ring.New(ring.Options{Identity: id, Secrets: secrets, Seeds: []string{"nas.lan"}, Dir: "data"})
	if err != nil {
		panic(err)
	}
	ctx, leave := context.WithCancel(context.Background())
	done := make(chan error)
	go func() { done <- r.Run(ctx) }()

	// When the node can download from Telegram, SetWeight lets it own extents.
	r.SetWeight(ring.Weight(32 << 30))

	// A node that needs a chunk usually asks the chunk's owner, then the successor, then Telegram.
	place := r.Snapshot().Owners(teleplay.ChunkID{Message: 1000, Index: 3})
	if place.Owner != id.ID() {
		_, _, _ = r.Find(string(place.Owner))
	}

	// The node announces that it will stop, and then leaves the cluster.
	r.Drain()
	leave()
	<-done
}
