package nodetest_test

import (
	"fmt"
	"math/rand/v2"
	"net/netip"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/ring/ringtest"
)

// TestScenarios causes random faults in a cluster while clients play films. The films must
// continue, and after the faults the cluster must recover completely. The seed determines the
// faults and what each client plays.
func TestScenarios(t *testing.T) {
	seeds := make([]uint64, 15)
	switch {
	case os.Getenv(seedVariable) != "":
		seeds = []uint64{testSeed(t)}
	case needs.LongVariant():
		seeds = make([]uint64, 1000)
		for i := range seeds {
			seeds[i] = rand.Uint64()
		}
	default:
		for i := range seeds {
			seeds[i] = uint64(i + 1)
		}
	}
	for _, s := range seeds {
		t.Run(fmt.Sprint(s), func(t *testing.T) {
			t.Parallel()
			r := rand.New(rand.NewPCG(s, 0))
			n := 2 + r.IntN(4)
			if r.IntN(20) == 0 {
				n = 10
			}
			runCluster(t, s, n, func(t *testing.T, c *cluster) { (&scenario{c: c, rand: r}).play() })
		})
	}
}

// scenario is the sequence of faults in one simulated cluster.
type scenario struct {
	c          *cluster
	rand       *rand.Rand
	flood      time.Duration // how much longer the viewers may wait because of faults at Telegram
	faults     int
	nodeFaults []int
	ending     sync.WaitGroup
}

// fault is a function that makes a node fail in one way. It returns a description and a function
// that ends the fault.
type fault func(s *scenario, m *member) (name string, end func())

// faults lists all kinds of faults that a scenario can have.
var faults = []fault{
	func(s *scenario, m *member) (string, func()) { m.kill(); return "dies", func() { m.restart() } },
	func(s *scenario, m *member) (string, func()) { m.crash(); return "vanishes", func() { m.restart() } },
	func(s *scenario, m *member) (string, func()) { m.shutDown(); return "leaves", func() { m.restart() } },
	func(s *scenario, m *member) (string, func()) {
		s.c.net.Freeze(host(m.number))
		return "freezes", func() { s.c.net.Thaw(host(m.number)) }
	},
	func(s *scenario, m *member) (string, func()) {
		s.c.net.Split(host(m.number), s.host())
		return "is cut off from another node", func() { s.c.net.Split() }
	},
	func(s *scenario, m *member) (string, func()) {
		s.c.net.SetLink(host(m.number), s.host(), ringtest.Link{Cut: true})
		return "loses its messages to one node", s.c.net.ResetLinks
	},
	func(s *scenario, m *member) (string, func()) {
		for i := range s.c.members {
			s.c.net.SetLink(host(m.number), host(i), ringtest.Link{Delay: time.Millisecond, Rate: 1e6})
		}
		return "has a slow connection", s.c.net.ResetLinks
	},
	func(s *scenario, m *member) (string, func()) {
		s.c.net.SetDefaultLink(ringtest.Link{
			Delay: time.Duration(s.rand.IntN(100)) * time.Millisecond, Jitter: 20 * time.Millisecond, Loss: 0.1 * s.rand.Float64(),
		})
		return "and all others have a bad network", func() { s.c.net.SetDefaultLink(lan) }
	},
	func(s *scenario, m *member) (string, func()) {
		f := corruptions[s.rand.IntN(len(corruptions))]
		m.corrupt.Store(&f)
		return "sends wrong bytes", func() { m.corrupt.Store(nil) }
	},
	func(s *scenario, m *member) (string, func()) {
		s.flood += time.Second
		m.bots.setErrorRate(0.3)
		return "gets errors for a third of its requests to Telegram", func() { m.bots.setErrorRate(0) }
	},
	func(s *scenario, m *member) (string, func()) {
		d := time.Duration(1+s.rand.IntN(5)) * time.Second
		s.flood += d
		m.bots.flood(d)
		return fmt.Sprint("is told by Telegram to wait for ", d), func() {}
	},
	func(s *scenario, m *member) (string, func()) {
		d := time.Duration(1+s.rand.IntN(3)) * time.Second
		s.flood += d
		for _, m := range s.c.alive() {
			m.bots.flood(d)
		}
		return fmt.Sprint("and all others are told by Telegram to wait for ", d), func() {}
	},
}

func (s *scenario) host() netip.Addr { return host(s.rand.IntN(len(s.c.members))) }

func (s *scenario) play() {
	c := s.c
	begin := time.Now()
	s.nodeFaults = make([]int, len(c.members))
	films := []teleplay.File{film(1, 4+s.rand.IntN(20)), film(2, 4+s.rand.IntN(20)), film(3, 2)}
	var viewers sync.WaitGroup
	var mu sync.Mutex
	var seen []*viewer
	for i := range 2 + s.rand.IntN(5) {
		r := rand.New(rand.NewPCG(c.seed, uint64(1+i)))
		viewers.Go(func() {
			time.Sleep(time.Duration(r.IntN(10_000)) * time.Millisecond)
			f := films[r.IntN(len(films))]
			for range 1 + r.IntN(3) {
				alive := c.alive()
				v := c.play(alive[r.IntN(len(alive))], fmt.Sprint("viewer ", i), f, r.Int64N(f.Size), int64(1+r.IntN(8*mib)))
				mu.Lock()
				seen = append(seen, v)
				mu.Unlock()
			}
		})
	}
	for range 1 + s.rand.IntN(5) {
		time.Sleep(time.Duration(s.rand.IntN(5000)) * time.Millisecond)
		alive := c.alive()
		if len(alive) == 1 {
			break
		}
		m := alive[s.rand.IntN(len(alive))]
		name, end := faults[s.rand.IntN(len(faults))](s, m)
		d := time.Duration(s.rand.IntN(10_000)) * time.Millisecond
		s.faults++
		s.nodeFaults[m.number]++
		c.t.Logf("%v after the start, node %d %s for %v", time.Since(begin), m.number, name, d)
		if s.rand.IntN(2) == 0 {
			time.Sleep(d)
			end()
			continue
		}
		s.ending.Go(func() {
			time.Sleep(d)
			end()
		})
	}
	s.ending.Wait()
	c.t.Logf("%v after the start, all faults have ended", time.Since(begin))
	healed := time.Now()
	c.waitFor(15*time.Second, "all nodes see each other again", c.seeEachOther)
	// enter is how long the test allows until a node that has returned owns extents again. That
	// takes 5 s, and twice as long after each absence of the node beyond the second.
	enter := 5 * time.Second
	for n := 2; n < slices.Max(s.nodeFaults); n++ {
		enter *= 2
	}
	c.waitFor(15*time.Second+enter-time.Since(healed), "all nodes agree again which node stores what", c.haveOneRing)
	viewers.Wait()
	for _, v := range seen {
		if v.firstByte > time.Second+s.flood || v.longestStall() > time.Second+s.flood {
			c.t.Errorf("%s waited %v for the first byte, and the playback was interrupted for %v; one of these times is too long",
				v.name, v.firstByte, v.longestStall())
		}
	}
	c.checkFetchedOnce()
	// A fault may move a chunk to another node, and its end may move the chunk back. After each
	// move the new owner may fetch the chunk from Telegram.
	for id, n := range c.fetchCounts() {
		if most := 1 + c.peerFailures(id) + 2*s.faults; n > most {
			c.t.Errorf("chunk %v was fetched from Telegram %d times, want at most %d times", id, n, most)
		}
	}
}

// corruptions are the ways in which a node may damage a chunk that it sends.
var corruptions = []corruption{
	func(ch *teleplay.Chunk) *teleplay.Chunk { // the chunk with one wrong bit
		b := slices.Clone(ch.Bytes)
		b[len(b)/2] ^= 4
		return &teleplay.Chunk{ID: ch.ID, Bytes: b, Sums: ch.Sums}
	},
	func(ch *teleplay.Chunk) *teleplay.Chunk { // the chunk with two parts exchanged
		b := slices.Clone(ch.Bytes)
		if len(b) >= 2*teleplay.PartSize {
			copy(b, ch.Bytes[teleplay.PartSize:2*teleplay.PartSize])
			copy(b[teleplay.PartSize:], ch.Bytes[:teleplay.PartSize])
		} else {
			b[0]++
		}
		return &teleplay.Chunk{ID: ch.ID, Bytes: b, Sums: ch.Sums}
	},
	func(ch *teleplay.Chunk) *teleplay.Chunk { // another chunk, with its own correct checksums
		other := teleplay.ChunkID{Message: ch.ID.Message, Index: ch.ID.Index + 1}
		b := content(other.Message, other.Offset(), len(ch.Bytes))
		return &teleplay.Chunk{ID: ch.ID, Bytes: b, Sums: sums(other, b)}
	},
}
