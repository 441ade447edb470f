package node_test

import (
	"io"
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

func (w *hesitantClient) Resume(p []byte) (int, error) { return w.Write(p) }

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

// bufferingPlayer fills its buffer at once, and then takes bytes as fast as it plays a song.
type bufferingPlayer struct{ freeBuffer int }

func (w *bufferingPlayer) Write(p []byte) (int, error) {
	buffered := min(len(p), w.freeBuffer)
	w.freeBuffer -= buffered
	n, err := slowClient(18 << 10).Write(p[buffered:])
	return buffered + n, err
}

func (w *bufferingPlayer) Resume(p []byte) (int, error) { return w.Write(p) }

func TestPlayerWithAFullBufferKeepsItsReadAhead(t *testing.T) {
	for name, client := range map[string]io.Writer{
		"small buffer":      &bufferingPlayer{500 << 10},
		"large buffer":      &bufferingPlayer{2*mib + 1000},
		"reports no pauses": struct{ io.Writer }{&bufferingPlayer{500 << 10}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s, f := new(source), file(10*mib)
				f.Duration = 600 // 140 kbit/s
				r := engine(t, s, noCache).Open(f, whole(f))
				defer r.Close()
				if _, err := r.WriteTo(client); err != nil {
					t.Fatal(err)
				}
				s.checkFetchedOnce(t, 10)
			})
		})
	}
}
