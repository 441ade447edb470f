package keep

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// lossyChannel is a simulation whose channel loses posts.
type lossyChannel struct {
	*simulation
	kept, others []teleplay.File // the files that the catalog has marked
	unnoticed    []teleplay.File // confirm finds them, and they then count as others
	outage       error
	confirms     int
}

// withLastCopies lets two nodes keep four files of 20 MiB, which fill their room.
func withLastCopies(t *testing.T, test func(c *lossyChannel, files []teleplay.File)) {
	t.Helper()
	simulate(t, equalNodes(2, 64, 40), func(s *simulation) {
		c, files := &lossyChannel{simulation: s}, filesOf(4, 20*mib)
		s.options.Wait, s.options.Releasable = 10*time.Minute, c.confirm
		s.options.Gone = func(context.Context) (kept, others []teleplay.File, _ error) {
			s.do(func() { kept, others = c.kept, c.others })
			return kept, others, nil
		}
		s.refuse = func(id teleplay.ChunkID) error {
			if slices.ContainsFunc(slices.Concat(c.kept, c.others, c.unnoticed), func(f teleplay.File) bool { return f.Message == id.Message }) {
				return teleplay.ErrNotFound
			}
			return nil
		}
		s.keep(files...)
		s.start()
		s.wait(time.Minute)
		s.wantKept(1, 2, 3, 4)
		test(c, files)
	})
}

func (c *lossyChannel) confirm(_ context.Context, keys []posts.Key) (_ []posts.Key, err error) {
	c.editCatalog(func() {
		c.confirms++
		if err = c.outage; err == nil && slices.ContainsFunc(c.unnoticed, func(f teleplay.File) bool { return slices.Contains(keys, firstPost(f)) }) {
			c.others, c.unnoticed, err = c.unnoticed, nil, teleplay.ErrUnavailable
		}
		for _, f := range slices.Concat(c.kept, c.others) {
			keys = slices.DeleteFunc(keys, func(post posts.Key) bool { return post == firstPost(f) })
		}
	})
	return keys, err
}

// wantChunks checks how many chunks of each post from 1 on the nodes keep after some time.
func (c *lossyChannel) wantChunks(want ...int) {
	c.t.Helper()
	c.wait(15 * time.Minute)
	got := make([]int, len(want))
	c.do(func() {
		for _, n := range c.nodes {
			for id, class := range n.chunks {
				if class == teleplay.ClassKept {
					got[id.Message-1]++
				}
			}
		}
	})
	if !slices.Equal(got, want) {
		c.t.Fatalf("the nodes keep %v chunks of the posts, want %v", got, want)
	}
}

func TestALastCopyStaysUntilAPersonReleasesIt(t *testing.T) {
	for name, c := range map[string]struct {
		event func(*lossyChannel, []teleplay.File)
		want  []int
	}{
		"nothing else happens":   {func(*lossyChannel, []teleplay.File) {}, []int{20, 20, 20, 20, 0}},
		"a lower limit":          {func(c *lossyChannel, _ []teleplay.File) { c.setLimit(40 * mib) }, []int{20, 0, 0, 20, 0}},
		"a limit below its size": {func(c *lossyChannel, _ []teleplay.File) { c.setLimit(mib) }, []int{0, 0, 0, 20, 0}},
		"KEEP_SIZE=0": {func(c *lossyChannel, _ []teleplay.File) {
			for _, n := range c.nodes {
				n.change(func(state *inventory.Node) { state.KeepSize, state.KeepSizeSet = 0, true })
			}
			c.start()
		}, []int{0, 0, 0, 20, 0}},
		"an older keep grows": {func(c *lossyChannel, files []teleplay.File) { c.keep(fileOf(5, 20*mib), files[0], files[1], files[2]) },
			[]int{20, 20, 20, 20, 0}},
		"no keep covers it": {func(c *lossyChannel, files []teleplay.File) {
			c.editCatalog(func() { c.files, c.kept, c.others = files[:1], nil, c.kept })
		}, []int{20, 0, 0, 20, 0}},
		"a new leader without other keeps": {func(c *lossyChannel, _ []teleplay.File) { c.stop(); c.keep(); c.start() }, []int{0, 0, 0, 20, 0}},
		"a node was absent": {func(c *lossyChannel, _ []teleplay.File) {
			c.keep()
			c.nodes[1].setPresent(false)
			c.wait(time.Hour)
			c.nodes[1].setPresent(true)
		}, []int{0, 0, 0, 20, 0}},
	} {
		t.Run(name, func(t *testing.T) {
			withLastCopies(t, func(s *lossyChannel, files []teleplay.File) {
				s.editCatalog(func() { s.files, s.kept = files[:3], files[3:] })
				s.wait(time.Minute)
				c.event(s, files)
				s.wantChunks(c.want...)
				s.editCatalog(func() { s.files, s.kept, s.others = nil, nil, nil })
				s.wantChunks(0, 0, 0, 0, 0)
			})
		})
	}
}

func TestNothingIsReleasedBeforeItsPostIsConfirmed(t *testing.T) {
	withLastCopies(t, func(c *lossyChannel, files []teleplay.File) {
		c.do(func() {
			c.unnoticed, c.outage = files[3:], teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "").After(20*time.Minute)
		})
		c.setLimit(40 * mib)
		c.wantChunks(20, 20, 20, 20)
		if n := read(c.simulation, func() int { c.outage = nil; return c.confirms }); n != 2 {
			t.Errorf("during a flood wait the planner has asked %d times, want once for each node", n)
		}
		c.wantChunks(20, 0, 0, 20)
	})
}

func TestKeepingAMissingFileRescuesItFromTheCache(t *testing.T) {
	withLastCopies(t, func(c *lossyChannel, _ []teleplay.File) {
		c.keep()
		c.setLimit(mib) // no limit counts for a last copy
		c.wantChunks(0, 0, 0, 0)
		c.editCatalog(func() {
			for id := range (Span{key(5), 0, 8}).ids() {
				c.nodes[1].put(id, teleplay.ClassRead)
			}
			c.counts.tries = 0
		})
		c.wait(time.Minute)
		c.editCatalog(func() { c.kept = []teleplay.File{fileOf(5, 8*mib), fileOf(6, 8*mib)} })
		c.wantChunks(0, 0, 0, 0, 8, 0)
		if tries := read(c.simulation, func() int { return c.counts.tries }); tries != 0 {
			t.Errorf("the nodes have asked Telegram %d times for missing files", tries)
		}
	})
}

// withoutLosses returns the options for a library whose posts are all in Telegram.
func withoutLosses(o Options) Options {
	o.Gone = func(context.Context) (kept, others []teleplay.File, err error) { return nil, nil, nil }
	o.Releasable = func(_ context.Context, keys []posts.Key) ([]posts.Key, error) { return keys, nil }
	o.Forbidden = func(context.Context, posts.Key) bool { return false }
	return o
}
