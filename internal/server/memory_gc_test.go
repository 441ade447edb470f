package server

import "testing"

// TestGarbagePercent checks how much the heap may grow before Go collects garbage: a small heap by
// Go's default of 100 %, a medium one by 16 MiB, and a large one by 10 %.
func TestGarbagePercent(t *testing.T) {
	for live, want := range map[uint64]int{0: 100, 10 << 20: 100, 32 << 20: 50, 64 << 20: 25, 1 << 30: 10, 1 << 40: 10} {
		if got := gcPercent(live, live/4); got != want {
			t.Errorf("with %d MiB of memory in use, gcPercent returned %d, want %d", live>>20, got, want)
		}
	}
}

func TestHeapOfChunksGetsLessGarbage(t *testing.T) {
	for live, want := range map[uint64]int{64 << 20: 25, 128 << 20: 6, 160 << 20: 5, 512 << 20: 9, 1 << 30: 10} {
		if got := gcPercent(live, 4<<20); got != want {
			t.Errorf("with %d MiB of memory in use, gcPercent returned %d, want %d", live>>20, got, want)
		}
	}
}
