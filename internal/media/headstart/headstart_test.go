package headstart

import (
	"bytes"
	"context"
	"encoding/binary"
	"io"
	"maps"
	"math"
	"slices"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func number(n uint64) []byte { return binary.BigEndian.AppendUint64(nil, n) }

func element(id string, children ...[]byte) []byte {
	content := slices.Concat(children...)
	return slices.Concat([]byte(id), number(1<<56|uint64(len(content))), content)
}

// matroska returns a film of 80 seconds. Each chunk has ten seconds with two keyframes, and chunk 8 has the index.
func matroska() []byte {
	const cuesID, cuesAt = "\x1c\x53\xbb\x6b", 8 * teleplay.ChunkSize
	body := make([]byte, cuesAt)
	copy(body, slices.Concat(
		element("\x11\x4d\x9b\x74", element("\x4d\xbb", element("\x53\xab", []byte(cuesID)), element("\x53\xac", number(cuesAt)))),
		element("\x15\x49\xa9\x66", element("\x44\x89", number(math.Float64bits(80_000)))),
		element("\x16\x54\xae\x6b", element("\xae", element("\xd7", number(1)), element("\x83", number(1)), element("\x86", []byte("V_VP9")))),
		element("\x1f\x43\xb6\x75"),
	))
	var cues [][]byte
	for n := range uint64(16) {
		place := element("\xb7", element("\xf7", number(1)), element("\xf1", number(n*teleplay.ChunkSize/2)))
		cues = append(cues, element("\xbb", element("\xb3", number(n*5000)), place))
	}
	return slices.Concat(element("\x1a\x45\xdf\xa3"), element("\x18\x53\x80\x67", body, element(cuesID, cues...)))
}

// mp4 returns a film with four chunks of pictures, and then an index.
func mp4(indexChunks int) []byte {
	box := func(kind string, size int) []byte {
		return slices.Concat(number(uint64(size))[4:], []byte(kind), make([]byte, size-8))
	}
	return slices.Concat(box("ftyp", 16), box("mdat", 4*teleplay.ChunkSize-16), box("moov", indexChunks*teleplay.ChunkSize))
}

// remoteFile is a file whose chunks arrive when the test lets a round trip pass.
type remoteFile struct {
	content []byte

	mu               sync.Mutex
	waiting, arrived map[int64]chan struct{}
}

func (f *remoteFile) ReadAt(p []byte, offset int64) (int, error) {
	for n := offset / teleplay.ChunkSize; n*teleplay.ChunkSize < offset+int64(len(p)); n++ {
		f.mu.Lock()
		if f.arrived[n] == nil {
			f.arrived[n] = make(chan struct{})
			f.waiting[n] = f.arrived[n]
		}
		arrived := f.arrived[n]
		f.mu.Unlock()
		<-arrived
	}
	return bytes.NewReader(f.content).ReadAt(p, offset)
}

// roundTrips answers all reads, and returns the chunks of each round trip.
func (f *remoteFile) roundTrips() (trips [][]int64) {
	for synctest.Wait(); len(f.waiting) > 0; synctest.Wait() {
		asked := f.waiting
		f.waiting = map[int64]chan struct{}{}
		trips = append(trips, slices.Sorted(maps.Keys(asked)))
		for _, arrived := range asked {
			close(arrived)
		}
	}
	return trips
}

func TestRoundTripsOfAStart(t *testing.T) {
	needs.RaceDetector(t)
	film := matroska()
	for name, c := range map[string]struct {
		content []byte
		length  float64
		second  float64
		want    [][]int64
	}{
		"from the beginning":    {film, 80, 0, [][]int64{{0}, {8}}},
		"resumed":               {film, 80, 41, [][]int64{{0}, {8}, {4}}},
		"beyond the end":        {film, 80, 1e99, [][]int64{{0}, {8}, {7}}},
		"before the beginning":  {film, 80, -99, nil},
		"unknown length":        {film, 0, 0, [][]int64{{0}, {8}, {1}}},
		"index of three chunks": {mp4(3), 80, 0, [][]int64{{0}, {4, 5, 6}}},
		"very long index":       {mp4(6), 80, 0, [][]int64{{0}, {4, 5, 6, 7}}},
		"high bit rate":         {mp4(1), 1, 0, [][]int64{{0}, {4}, {1}}},
		"no film":               {film[1:], 80, 41, [][]int64{{0}}},
		"one chunk":             {film[:100], 80, 41, nil},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				file := &remoteFile{content: c.content, waiting: map[int64]chan struct{}{}, arrived: map[int64]chan struct{}{}}
				r := New(func(context.Context, teleplay.File) io.ReaderAt { return file })
				go r.Run(t.Context())
				synctest.Wait()
				for range maxFilms + 1 { // the last call must not wait for a worker
					r.Start(teleplay.File{Kind: teleplay.Video, Message: 1, Duration: c.length, Size: int64(len(c.content))}, c.second)
				}
				if got := file.roundTrips(); !slices.EqualFunc(got, c.want, slices.Equal) {
					t.Errorf("the round trips have the chunks %v, want %v", got, c.want)
				}
			})
		})
	}
}

type panickingFile struct{ reads *int }

func (f panickingFile) ReadAt([]byte, int64) (int, error) {
	*f.reads++
	panic("a damaged film")
}

func TestPanicEndsOnlyTheHeadStart(t *testing.T) {
	reads := 0
	r := New(func(context.Context, teleplay.File) io.ReaderAt { return panickingFile{&reads} })
	r.read(t.Context(), teleplay.File{Size: 8 * teleplay.ChunkSize}, 0)
	if reads != 1 {
		t.Errorf("the film was read %d times, want once", reads)
	}
}
