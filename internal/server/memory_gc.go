package server

import (
	"context"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/sleep"
)

const (
	// If more than minGarbage bytes of memory are in use, Go collects garbage only after the
	// program has allocated at least about minGarbage further bytes. Collections should not be more
	// frequent, because each one takes CPU time, even with a small heap.
	minGarbage = 16 << 20
	// minGCPercent is the value of GOGC for a large heap: how much it may grow
	// before Go collects garbage, in percent of the memory in use. With Go's default of 100 %, a
	// full memory cache whose chunks are replaced could take twice the memory of its chunks. Chunks
	// contain no pointers, so frequent collections are cheap.
	minGCPercent = 10
	// A collection takes time for pointers, and hardly any for chunks. So a heap that is chunkRatio times as large as its objects
	// with pointers is collected savedGarbage bytes earlier than the two rules above say. That matters on a small machine.
	chunkRatio, savedGarbage = 20, minGarbage / 2
)

// TuneGC adapts how often Go collects garbage to the size of the heap, until ctx ends. It also sets
// Go's memory limit, above which Go collects garbage more often, to 90 % of the memory that this
// process may use. TuneGC does not change the garbage collection if the environment variable GOGC
// is set, and not the memory limit if GOMEMLIMIT is set.
func TuneGC(ctx context.Context) {
	if os.Getenv("GOMEMLIMIT") == "" {
		defer debug.SetMemoryLimit(debug.SetMemoryLimit(config.MemoryLimit() / 10 * 9))
	}
	if os.Getenv("GOGC") != "" {
		<-ctx.Done()
		return
	}
	percent := 100
	defer debug.SetGCPercent(debug.SetGCPercent(percent))
	heap := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/heap:bytes"}}
	for next := notifyGC(ctx); ; {
		metrics.Read(heap)
		if p := gcPercent(heap[0].Value.Uint64(), heap[1].Value.Uint64()); p != percent {
			percent = p
			debug.SetGCPercent(p)
		}
		select {
		case <-next:
		case <-ctx.Done():
			return
		}
	}
}

// notifyGC returns a channel that gets a value after a garbage collection, until ctx ends. TuneGC
// does not use a timer for this, because a cache can fill within a second.
func notifyGC(ctx context.Context) <-chan struct{} {
	events := make(chan struct{}, 1)
	var watch func()
	watch = func() {
		// Go calls the function that AddCleanup gets here after the next garbage collection.
		runtime.AddCleanup(new([16]byte), func(struct{}) {
			sleep.Wake(events)
			if ctx.Err() == nil {
				watch()
			}
		}, struct{}{})
	}
	watch()
	return events
}

func gcPercent(live, withPointers uint64) int {
	size := max(live, minGarbage)
	percent := max(minGCPercent, minGarbage*100/size)
	if live > chunkRatio*withPointers {
		percent -= savedGarbage * 100 / size
	}
	return int(percent)
}
