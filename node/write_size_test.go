package node_test

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// hesitantClient records the size of each Write in KiB. It takes all at once but the one with the number slow.
type hesitantClient struct {
	slow  int
	sizes []int
}

func (w *hesitantClient) Write(p []byte) (int, error) {
	if w.sizes = append(w.sizes, len(p)>>10); len(w.sizes) == w.slow {
		time.Sleep(2 * time.Second)
	}
	return len(p), nil
}

func TestWritesGrowWhileTheClientTakesThemAtOnce(t *testing.T) {
	for slow, want := range map[int][]int{
		0: {64, 256, 704, 1024, 1024},
		1: slices.Repeat([]int{64}, 48),
		4: append([]int{64, 256, 704, 1024}, slices.Repeat([]int{64}, 16)...),
	} {
		synctest.Test(t, func(t *testing.T) {
			e, f := engine(t, new(source)), file(3*mib)
			f.Duration = 300 // 84 kbit/s
			check(t, e, f, whole(f))
			r, w := e.Open(f, whole(f)), &hesitantClient{slow: slow}
			defer r.Close()
			if _, err := r.WriteTo(w); err != nil || !slices.Equal(w.sizes, want) {
				t.Errorf("Write %d is slow: the client got %v KiB and the error %v, want %v", slow, w.sizes, err, want)
			}
		})
	}
}
