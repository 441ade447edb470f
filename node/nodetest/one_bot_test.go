package nodetest_test

import (
	"fmt"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// oneBot returns n machines with disks. Only the first one has a bot.
func oneBot(t *testing.T, n int) (list []machine) {
	for i := range n {
		list = append(list, machine{noBot: i > 0, disk: t.TempDir()})
	}
	return list
}

// settle waits until all nodes know the reports and the inventories of the others.
func settle() { time.Sleep(3 * time.Second) }

func (c *cluster) ownerOf(id teleplay.ChunkID) *member {
	return c.member(c.alive()[0].cluster.Owners(id).Owner)
}

// fill puts each chunk of a film on the disk of the node that to returns, 32 chunks at a time, like
// the planner. It returns for how many chunks Fill has reported a download.
func (c *cluster) fill(f teleplay.File, to func(teleplay.ChunkID) *member) int64 {
	var all sync.WaitGroup
	var downloads atomic.Int64
	slots := make(chan struct{}, 32)
	for chunk := range f.Chunks(teleplay.Range{Length: f.Size}) {
		slots <- struct{}{}
		all.Go(func() {
			defer func() { <-slots }()
			m := to(chunk.ID)
			m.open(f)
			downloaded, err := m.engine.Fill(c.t.Context(), chunk.ID, chunk.Size, teleplay.ClassFilled)
			if err != nil || !m.disk.Has(chunk.ID) {
				c.t.Errorf("node %d has not stored chunk %v: %v", m.number, chunk.ID, err)
			}
			if downloaded {
				downloads.Add(1)
			}
		})
	}
	all.Wait()
	return downloads.Load()
}

// download reads a whole film at a node as fast as possible.
func (c *cluster) download(m *member, f teleplay.File) {
	m.open(f)
	r := m.engine.View("download", f, teleplay.Range{Length: f.Size})
	defer r.Close()
	v := &viewer{c: c, film: f}
	if _, err := r.WriteTo(&fastClient{v}); v.wrong || err != nil || v.at != f.Size {
		c.t.Errorf("node %d delivered %d bytes of film %d, wrong content: %v, error %v", m.number, v.at, f.Message, v.wrong, err)
	}
}

func (c *cluster) checkSent(want int64) {
	c.t.Helper()
	if sent := c.telegram.sent(); sent != want {
		c.t.Errorf("Telegram has sent %d bytes, want %d; fetches of each chunk: %v", sent, want, c.telegram.fetchCounts())
	}
}

// checkOnOwnersDisks fails the test unless each chunk of the film is on its owner's disk and on no other.
// Only the first chunk may be on further disks, because a viewer's node pins it.
func (c *cluster) checkOnOwnersDisks(f teleplay.File) {
	c.t.Helper()
	for chunk := range f.Chunks(teleplay.Range{Length: f.Size}) {
		for _, m := range c.alive() {
			if has, owns := m.disk.Has(chunk.ID), m == c.ownerOf(chunk.ID); has != owns && (owns || chunk.Number > 0) {
				c.t.Errorf("node %d owns chunk %v: %v; has it on its disk: %v", m.number, chunk.ID, owns, has)
			}
		}
	}
}

// TestOwnersWithoutBotsStoreWhatViewersRead: one of three nodes has a bot. Wherever the viewer is, each
// chunk is downloaded once and ends on its owner's disk.
func TestOwnersWithoutBotsStoreWhatViewersRead(t *testing.T) {
	needs.RaceDetector(t)
	runMachines(t, testSeed(t), oneBot(t, 3), func(t *testing.T, c *cluster) {
		settle()
		for i, m := range c.members[:2] {
			f := film(int32(1+i), 24)
			if v := c.play(m, "viewer", f, 0, f.Size); v.longestStall() > 0 {
				t.Errorf("playback at node %d was interrupted for %v", i, v.longestStall())
			}
			c.checkOnOwnersDisks(f)
		}
		c.checkSent(48 * mib)
		if n := c.members[0].cluster.Stats().Fallbacks; n != 0 {
			t.Errorf("%d downloads for owners without a bot count as fallbacks, want none", n)
		}
	})
}

// TestFilledFilmPlaysWithoutInternet: one bot fills three disks. The films are on their owners' disks,
// or on the disk of another node. All nodes restart without internet, and each of them plays all films.
func TestFilledFilmPlaysWithoutInternet(t *testing.T) {
	needs.RaceDetector(t)
	runMachines(t, testSeed(t), oneBot(t, 3), func(t *testing.T, c *cluster) {
		settle()
		films := []teleplay.File{film(1, 24), film(2, 12)}
		downloads := c.fill(films[0], c.ownerOf) + c.fill(films[1], func(teleplay.ChunkID) *member { return c.members[2] })
		c.checkOnOwnersDisks(films[0])
		if n := c.members[0].chunks.Stats().Chunks; downloads != 36 || n != 0 {
			t.Errorf("Fill reported %d downloads, and the node with the bot has %d chunks in memory; want 36 and 0", downloads, n)
		}
		before := c.members[0].Snapshot().Hash()
		c.telegram.cutOff.Store(true)
		for _, m := range c.members {
			m.kill()
			<-m.ended
		}
		for _, m := range slices.Clone(c.members) {
			m.restart()
		}
		c.waitFor(10*time.Second, "all nodes own extents", c.haveOneRing)
		if c.members[0].Snapshot().Hash() != before {
			t.Error("the ring without internet differs from the ring before")
		}
		settle()
		for _, m := range c.members {
			for _, f := range films {
				c.download(m, f)
			}
			if s := m.engine.Stats(); s.SentFromCache != 36*mib {
				t.Errorf("node %d has sent %d bytes from the cache, want all", m.number, s.SentFromCache)
			}
		}
		c.checkSent(36 * mib)
	})
}

// TestViewersAndFillsShareDownloads: clients at all nodes read a film as fast as it arrives while it is
// being filled. Telegram sends at most 1.01 times the film, and nobody waits for a time limit.
func TestViewersAndFillsShareDownloads(t *testing.T) {
	for name, row := range map[string]struct {
		nodes, bots int
		elsewhere   bool // whether the chunks go to another node than their owner
	}{
		"one bot":                  {3, 1, false},
		"one bot, owners are full": {3, 1, true},
		"two bots of five nodes":   {5, 2, false},
		"three bots":               {3, 3, false},
		"three bots, owners full":  {3, 3, true},
	} {
		t.Run(name, func(t *testing.T) {
			machines := oneBot(t, row.nodes)
			for i := range row.bots {
				machines[i].noBot = false
			}
			runMachines(t, testSeed(t), machines, func(t *testing.T, c *cluster) {
				settle()
				f, began := film(1, 48), time.Now()
				var all sync.WaitGroup
				for i, m := range c.members {
					all.Go(func() {
						time.Sleep(time.Duration(i) * 70 * time.Millisecond)
						c.download(m, f)
					})
				}
				c.fill(f, func(id teleplay.ChunkID) *member {
					if row.elsewhere {
						return c.members[(c.ownerOf(id).number+1+int(id.Index)/4%2)%3]
					}
					return c.ownerOf(id)
				})
				all.Wait()
				if sent, took := c.telegram.sent(), time.Since(began); sent > f.Size*101/100 || took > 5*time.Second {
					t.Errorf("Telegram has sent %d bytes for a film of %d in %v, want at most 1.01 times as many in 5 s: %v",
						sent, f.Size, took, c.telegram.fetchCounts())
				}
			})
		})
	}
}

// TestFillMeetsAFloodWait: a node without a bot learns of the flood wait of the node that downloads for
// it, before and after gossip has reported it.
func TestFillMeetsAFloodWait(t *testing.T) {
	runMachines(t, testSeed(t), oneBot(t, 3), func(t *testing.T, c *cluster) {
		settle()
		c.members[0].bots.flood(time.Minute)
		m, films := c.members[1], new(newFilms)
		for range 2 {
			for range 10 {
				f := films.next()
				m.open(f)
				if _, err := m.engine.Fill(t.Context(), firstOf(f), int(f.Size), teleplay.ClassKept); !teleplay.IsFloodWait(err) {
					t.Errorf("Fill returned %v, want a flood wait", err)
				}
			}
			settle()
		}
	})
}

// TestAPlayerThatLeavesCostsNoMore: a player takes 1 MiB and leaves. With owners without bots, Telegram
// sends no more than the player's chunk and its first read-ahead window, as for a single node.
func TestAPlayerThatLeavesCostsNoMore(t *testing.T) {
	runMachines(t, testSeed(t), oneBot(t, 3), func(t *testing.T, c *cluster) {
		settle()
		for i := range 9 {
			m, f, before := c.members[i%3], film(int32(1+i), 100), c.telegram.sent()
			m.open(f)
			r := m.engine.View(fmt.Sprint("player ", i), f, teleplay.Range{Start: 2 * mib, Length: 98 * mib})
			if _, err := io.CopyN(io.Discard, r, mib); err != nil {
				t.Error(err)
			}
			r.Close()
			settle()
			if sent := c.telegram.sent() - before; sent > 3*mib {
				t.Errorf("a player at node %d has cost %d bytes, want at most 3 MiB", m.number, sent)
			}
		}
	})
}
