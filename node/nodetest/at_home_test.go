package nodetest_test

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
	"github.com/teleplay/teleplay/ring/ringtest"
)

const (
	// placeLimit is how long a viewer may wait for a place of a film that a node has.
	placeLimit = 2 * time.Second
	// pauseTime is how long a node pauses, for example because its machine is swapping.
	pauseTime = 700 * time.Millisecond
)

// filmOfPlaces returns a film with n short chunks, which need little time of the processor.
func filmOfPlaces(n int) teleplay.File {
	var segments []teleplay.Segment
	for i := range n {
		segments = append(segments, teleplay.Segment{Message: int32(5000 + i), Size: 2 * teleplay.PartSize})
	}
	return teleplay.File{}.WithSegments(segments)
}

// put gives a film to this node and no other: on its disk if it has one, else in its memory.
func (m *member) put(f teleplay.File) {
	for c := range f.Chunks(teleplay.Range{Length: f.Size}) {
		b := content(c.ID.Message, c.ID.Offset(), c.Size)
		chunk := &teleplay.Chunk{ID: c.ID, Bytes: b, Sums: sums(c.ID, b)}
		if m.disk == nil {
			m.chunks.Put(chunk, true)
		} else if err := m.disk.Store(m.c.t.Context(), chunk, teleplay.ClassFilled); err != nil {
			m.c.t.Fatal(err)
		}
	}
}

// readPlace reads a range as the HTTP handler does, and returns how long that took.
func (m *member) readPlace(f teleplay.File, place teleplay.Range) (time.Duration, error) {
	m.open(f)
	r := m.engine.Open(f, place)
	defer r.Close()
	began := time.Now()
	if err := r.Ready(m.c.t.Context()); err != nil {
		return time.Since(began), err
	}
	b, err := io.ReadAll(r)
	if err == nil && (int64(len(b)) != place.Length || !matchesFile(f, place.Start, b)) {
		err = fmt.Errorf("got %d bytes, too few or wrong", len(b))
	}
	return time.Since(began), err
}

// checkPlaces seeks to each chunk of a film, in a random order and with random breaks.
func (m *member) checkPlaces(f teleplay.File, random *rand.Rand) {
	m.c.t.Helper()
	var slowest time.Duration
	for _, i := range random.Perm(len(f.Segments)) {
		size := f.Segments[i].Size
		took, err := m.readPlace(f, teleplay.Range{Start: int64(i) * size, Length: size})
		if slowest = max(slowest, took); err != nil || took > placeLimit {
			m.c.t.Errorf("place %d took %v with the error %v, want at most %v and no error", i, took, err, placeLimit)
			return
		}
		time.Sleep(time.Duration(random.Int64N(int64(300 * time.Millisecond))))
	}
	m.c.t.Logf("the slowest of %d places took %v", len(f.Segments), slowest)
}

// pauseNowAndThen pauses a node at random times until stop is called.
func (m *member) pauseNowAndThen(seed uint64) (stop func()) {
	ctx, cancel := context.WithCancel(m.c.t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		random := rand.New(rand.NewPCG(seed, 1))
		for sleep(ctx, time.Second+time.Duration(random.Int64N(int64(2*time.Second)))) == nil {
			m.c.net.Freeze(host(m.number))
			time.Sleep(pauseTime)
			m.c.net.Thaw(host(m.number))
		}
	})
	return func() { cancel(); running.Wait() }
}

// makeSlow lets this node count another one as slow. That one has a slow connection for a moment.
func (m *member) makeSlow(other *member) {
	c := m.c
	c.t.Helper()
	near, far := film(1, 1), film(2, 1)
	other.put(far)
	m.owners.Store(new(func(teleplay.ChunkID) node.Owners { return node.Owners{Owner: m.id} }))
	c.download(m, near)
	m.owners.Store(new(func(teleplay.ChunkID) node.Owners { return node.Owners{Owner: other.id} }))
	c.net.SetLink(host(other.number), host(m.number), ringtest.Link{Delay: time.Millisecond, Rate: 4e6})
	c.download(m, far)
	c.net.ResetLinks()
	m.owners.Store(nil)
	if !m.cluster.Slow(other.id) {
		c.t.Fatalf("node %d does not count as slow", other.number)
	}
}

// makeFailed lets this node count another one as not responding. That one is cut off for a moment.
func (m *member) makeFailed(other *member) {
	m.c.t.Helper()
	m.c.net.Freeze(host(other.number))
	var requests sync.WaitGroup
	for i := range int32(4) {
		requests.Go(func() {
			ctx, cancel := context.WithTimeout(m.c.t.Context(), pauseTime)
			defer cancel()
			_ = m.wire.Fetch(ctx, other.id, teleplay.Want{ID: teleplay.ChunkID{Message: 10 + i}, Size: 1}, nil, nil)
		})
	}
	requests.Wait()
	time.Sleep(time.Millisecond)
	m.c.net.Thaw(host(other.number))
	if m.wire.Ready(other.id) {
		m.c.t.Fatalf("node %d does not count as failed", other.number)
	}
}

// TestFilmAtHomeWithAPausingNode: Telegram is silent, and the only node with the film counts as slow and pauses now
// and then. Each of 100 places is served within 2 s.
func TestFilmAtHomeWithAPausingNode(t *testing.T) {
	first := testSeed(t)
	for run := range uint64(20) {
		t.Run(fmt.Sprint(run), func(t *testing.T) {
			t.Logf("the seed of the whole test is %d", first)
			runMachines(t, first+run, []machine{{}, {noBot: run%2 == 0, disk: t.TempDir()}}, func(t *testing.T, c *cluster) {
				viewer, holder, f := c.members[0], c.members[1], filmOfPlaces(100)
				holder.put(f)
				settle()
				viewer.makeSlow(holder)
				c.telegram.silent.Store(true)
				defer holder.pauseNowAndThen(c.seed)()
				viewer.checkPlaces(f, rand.New(rand.NewPCG(c.seed, 0)))
			})
		})
	}
}

// TestAnyHolderServes combines what Telegram does with why the only node that has a film is not asked first.
func TestAnyHolderServes(t *testing.T) {
	needs.RaceDetector(t)
	faults := map[string]func(*cluster){
		"silent":  func(c *cluster) { c.telegram.silent.Store(true) },
		"deleted": func(c *cluster) { c.telegram.deleted.Store(true) },
		"flood wait": func(c *cluster) {
			for _, m := range c.members {
				m.bots.flood(time.Hour)
			}
		},
	}
	holders := map[string]struct {
		machine
		hasDisk bool
		before  func(viewer, holder *member)
	}{
		"slow":            {machine{}, true, (*member).makeSlow},
		"failed":          {machine{noBot: true}, true, (*member).makeFailed},
		"in another site": {machine{site: "cabin"}, true, nil},
		"without a disk":  {machine{site: "cabin"}, false, nil},
	}
	for fault, begin := range faults {
		for kind, h := range holders {
			t.Run(fault+"/"+kind, func(t *testing.T) {
				if h.hasDisk {
					h.disk = t.TempDir()
				}
				// The second node owns and downloads a part of the chunks.
				runMachines(t, testSeed(t), []machine{{}, {}, h.machine}, func(t *testing.T, c *cluster) {
					viewer, holder, f := c.members[0], c.members[2], filmOfPlaces(12)
					holder.put(f)
					settle()
					if h.before != nil {
						h.before(viewer, holder)
					}
					begin(c)
					viewer.checkPlaces(f, rand.New(rand.NewPCG(c.seed, 0)))
				})
			})
		}
	}
}

// TestFilmFromAnotherSitePlaysOn: while Telegram is silent, not each chunk waits for it.
func TestFilmFromAnotherSitePlaysOn(t *testing.T) {
	runMachines(t, testSeed(t), []machine{{}, {site: "cabin", disk: t.TempDir()}}, func(t *testing.T, c *cluster) {
		f := film(1, 12)
		c.members[1].put(f)
		settle()
		c.telegram.silent.Store(true)
		if took, err := c.members[0].readPlace(f, teleplay.Range{Length: f.Size}); err != nil || took > placeLimit {
			t.Errorf("12 chunks took %v with the error %v, want at most %v and no error", took, err, placeLimit)
		}
	})
}

// TestAnotherSiteIsNotAskedWhileTelegramAnswers: each site downloads its own copy.
func TestAnotherSiteIsNotAskedWhileTelegramAnswers(t *testing.T) {
	runMachines(t, testSeed(t), []machine{{}, {site: "cabin", disk: t.TempDir()}}, func(t *testing.T, c *cluster) {
		f := filmOfPlaces(12)
		c.members[1].put(f)
		settle()
		c.telegram.delayFirst(f.ChunkAt(0).ID)
		c.members[0].checkPlaces(f, rand.New(rand.NewPCG(c.seed, 0)))
		for _, p := range c.members[0].wire.Stats().Peers {
			if p.Requests != 0 {
				t.Errorf("the other site got %d requests for chunks, want none", p.Requests)
			}
		}
	})
}

// TestFilmAtHomeBehindWaitingViewers: other viewers wait for Telegram. Their fetches use all memory of both nodes, and
// all places for requests between them.
func TestFilmAtHomeBehindWaitingViewers(t *testing.T) {
	needs.RaceDetector(t)
	const budget = 24 * mib
	runMachines(t, testSeed(t), []machine{{noBot: true, memory: budget}, {disk: t.TempDir(), memory: budget}}, func(t *testing.T, c *cluster) {
		f := filmOfPlaces(12)
		c.members[1].put(f)
		settle()
		c.telegram.silent.Store(true)
		var waiting sync.WaitGroup
		defer waiting.Wait()
		for i := range int32(60) {
			waiting.Go(func() { _, _ = c.members[i%2].readPlace(film(100+i, 1), teleplay.Range{Length: 1}) })
		}
		time.Sleep(100 * time.Millisecond)
		if held, serving := c.members[1].engine.Stats().Held, c.members[1].wire.Stats().Serving; held != budget || serving == 0 {
			t.Fatalf("the holder uses %d bytes and answers %d requests, want that it is full", held, serving)
		}
		c.members[0].checkPlaces(f, rand.New(rand.NewPCG(c.seed, 0)))
	})
}

// TestFilmWithoutAPostPlaysWhenItsHolderIsBack: a failed stream does not block the film for a minute.
func TestFilmWithoutAPostPlaysWhenItsHolderIsBack(t *testing.T) {
	runMachines(t, testSeed(t), []machine{{}, {noBot: true, disk: t.TempDir()}}, func(t *testing.T, c *cluster) {
		f := filmOfPlaces(12)
		c.members[1].put(f)
		settle()
		c.telegram.deleted.Store(true)
		c.members[1].kill()
		<-c.members[1].ended
		if _, err := c.members[0].readPlace(f, teleplay.Range{Length: f.Size}); err == nil {
			t.Fatal("the film plays without its post and its holder")
		}
		c.members[1].restart()
		c.waitFor(20*time.Second, "the holder is listed", func() bool { return c.members[0].inventory.HasAll("", f) })
		c.members[0].checkPlaces(f, rand.New(rand.NewPCG(c.seed, 0)))
	})
}
