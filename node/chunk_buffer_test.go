package node

import (
	"bytes"
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"testing"

	"github.com/teleplay/teleplay/cache/sum"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

var _ teleplay.Sink = (*chunkBuffer)(nil)

const part = teleplay.PartSize

func randomBytes(n int) []byte {
	b := make([]byte, n)
	r := rand.New(rand.NewPCG(1, 2))
	for i := range b {
		b[i] = byte(r.Uint32())
	}
	return b
}

func newChunkBuffer(size int) *chunkBuffer {
	c := new(chunkBuffer)
	c.setSize(teleplay.ChunkID{Message: 7}, size)
	return c
}

func TestBufferTakesPartsInAnyOrder(t *testing.T) {
	for _, size := range []int{1, part - 1, part, part + 1, 5*part + 7, teleplay.ChunkSize - 1, teleplay.ChunkSize} {
		want, c := randomBytes(size), newChunkBuffer(size)
		n := teleplay.Parts(size)
		if c.complete() {
			t.Errorf("the buffer for a chunk of %d bytes is complete before the first Put", size)
		}
		for _, i := range rand.Perm(n) {
			c.Put(i, want[i*part:min((i+1)*part, size)])
		}
		if !c.complete() || c.Missing() != 0 || !bytes.Equal(c.readable(0, size), want) {
			t.Errorf("after Put of all parts of a chunk of %d bytes, parts are missing (one bit for each: %064b) or the bytes are wrong", size, c.Missing())
		}
	}
}

// TestBufferKeepsSums: a chunkBuffer keeps the checksums that come with parts, right or wrong. For
// parts without checksums it calculates them.
func TestBufferKeepsSums(t *testing.T) {
	const size = 3*part + 100
	b, c := randomBytes(size), newChunkBuffer(size)
	known := []byte("eight888parts123")
	c.PutProven(1, b[part:3*part], known)
	c.Put(0, b)
	want := make([]byte, 4*sum.Size)
	sum.Put(want, c.id, 0, b[:part])
	copy(want[sum.Size:], known)
	sum.Put(want, c.id, 3, b[3*part:])
	if !bytes.Equal(c.sums, want) || !bytes.Equal(c.bytes, b) {
		t.Errorf("the buffer has wrong bytes, or wrong checksums: got %q, want %q", c.sums, want)
	}
}

func TestBufferIgnoresWrongLengths(t *testing.T) {
	const size = 3*part + 100
	good := randomBytes(size)
	bad := bytes.Repeat([]byte{0xee}, 2*teleplay.ChunkSize)
	c := newChunkBuffer(size)
	c.Put(-1, bad[:part])
	c.Put(4, bad[:part])
	c.Put(64, bad[:part])
	c.Put(0, nil)
	c.Put(0, bad[:part-1])
	c.Put(0, bad[:size+1])
	c.Put(3, bad[:99])
	c.Put(3, bad[:part])
	c.Put(0, bad[:2*1<<20])
	if c.arrived.Load() != 0 || c.Missing() != 0b1111 {
		t.Fatalf("Put has not ignored a part of a wrong length: arrived parts %b, want 0, and missing parts %b, want 1111 (one bit for each part)",
			c.arrived.Load(), c.Missing())
	}
	c.Put(1, good[part:part*2+5]) // Put stores the whole part and ignores the incomplete next one
	if c.arrived.Load() != 0b10 {
		t.Fatalf("the arrived parts are %b, want 10 (one bit for each part)", c.arrived.Load())
	}
	c.Put(1, bad[:part]) // Put ignores a part of the chunk that has already arrived
	c.Put(0, good)
	if !bytes.Equal(c.readable(0, size), good) {
		t.Error("the buffer has wrong bytes after all parts of the chunk have arrived, want the bytes of the chunk")
	}
}

func TestBufferReadable(t *testing.T) {
	const size = teleplay.ChunkSize - 5
	c, b := newChunkBuffer(size), randomBytes(size)
	c.Put(2, b[2*part:4*part])
	for _, row := range []struct{ from, to, want int }{
		{0, size, 0},
		{2*part - 1, size, 0},
		{2 * part, size, 2 * part},
		{3*part + 10, size, part - 10},
		{2 * part, 2*part + 9, 9},
		{4 * part, size, 0},
		{size - 1, size, 0},
	} {
		if got := c.readable(row.from, row.to); !bytes.Equal(got, b[row.from:row.from+row.want]) {
			t.Errorf("readable(%d, %d) returned %d bytes, want the right %d bytes", row.from, row.to, len(got), row.want)
		}
	}
}

func TestFailedBufferIgnoresLatePuts(t *testing.T) {
	c, b := newChunkBuffer(4*part), randomBytes(4*part)
	c.Put(0, b[:part])
	c.ignoreRest()
	c.Put(0, b)
	if c.Missing() != 0 || c.arrived.Load() != 1 {
		t.Errorf("after ignoreRest a Put was not ignored: missing parts %b, want 0; arrived parts %b, want 1 (one bit for each part)",
			c.Missing(), c.arrived.Load())
	}
}

// TestBufferConcurrentUse: several sources put the same parts into a chunkBuffer while readers read
// them. The race detector reports bytes that are written twice or read too early.
func TestBufferConcurrentUse(t *testing.T) {
	needs.RaceDetector(t)
	const size = teleplay.ChunkSize
	c, want := newChunkBuffer(size), randomBytes(size)
	var wg sync.WaitGroup
	for range 4 {
		wg.Go(func() {
			for _, i := range rand.Perm(teleplay.PartsPerChunk) {
				n := min(1+rand.IntN(4), teleplay.PartsPerChunk-i)
				c.Put(i, want[i*part:(i+n)*part])
			}
		})
	}
	for range 4 {
		wg.Go(func() {
			var got []byte
			for len(got) < size {
				arrival := c.changed()
				if run := c.readable(len(got), size); run != nil {
					got = append(got, run...)
					continue
				}
				<-arrival
			}
			if !bytes.Equal(got, want) {
				t.Error("a reader of the buffer got wrong bytes, want the bytes of the chunk")
			}
		})
	}
	wg.Wait()
}

func TestLoadRepeatsWhilePartsArrive(t *testing.T) {
	f := &fetch{id: teleplay.ChunkID{Message: 1}, size: 4 * part}
	f.buffer.setSize(f.id, f.size)
	b := randomBytes(f.size)
	n := 0
	err := f.load(t.Context(), sourceFunc(func(s teleplay.Sink) {
		s.Put(n, b[n*part:(n+1)*part])
		n++
	}), teleplay.Want{})
	if err != nil || n != 4 || !bytes.Equal(f.buffer.bytes, b) {
		t.Errorf("load returned the error %v or wrong bytes after %d calls of Fetch, want success after 4", err, n)
	}
}

type sourceFunc func(teleplay.Sink)

func (f sourceFunc) Fetch(_ context.Context, _ teleplay.Want, s teleplay.Sink) error {
	f(s)
	return nil
}

// TestPendingChunkReportsTelegramError: a PendingChunk reports that Telegram has failed, unless the
// chunk is complete.
func TestPendingChunkReportsTelegramError(t *testing.T) {
	f := &fetch{done: make(chan struct{})}
	f.buffer.setSize(teleplay.ChunkID{Message: 1}, teleplay.PartSize)
	l := PendingChunk{fetch: f}
	f.buffer.telegramFailed(teleplay.ErrUnavailable)
	if _, _, err := l.Arrived(); !errors.Is(err, teleplay.ErrUnavailable) {
		t.Errorf("Arrived returned %v, want the error of Telegram", err)
	}
	f.buffer.Put(0, make([]byte, teleplay.PartSize))
	if parts, _, err := l.Arrived(); parts != 1 || err != nil {
		t.Errorf("Arrived returned the set of parts %b and the error %v, want 1 (the only part) and no error", parts, err)
	}
}
