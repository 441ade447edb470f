package nodetest_test

import (
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func attachedFilm(number int32, chunks int) teleplay.File {
	f := film(number, chunks)
	f.Address = posts.Address{Channel: -1001, Message: 1, Tag: 9, Attached: true}
	return f
}

// Of five nodes, one has no bots, and only the bots of the first are in a channel. Then these lose it too.
func TestTheNodeWithAccessDownloadsForAll(t *testing.T) {
	needs.RaceDetector(t)
	machines := []machine{{}, {}, {}, {disk: t.TempDir()}, {noBot: true, disk: t.TempDir()}}
	runMachines(t, testSeed(t), machines, func(t *testing.T, c *cluster) {
		for _, m := range c.members[1:] {
			m.bots.outside.Store(true)
		}
		settle()
		var viewers sync.WaitGroup
		for _, m := range c.members[1:] {
			viewers.Go(func() { c.download(m, attachedFilm(-1, 12)) })
		}
		viewers.Wait()
		c.fill(attachedFilm(-2, 12), func(id teleplay.ChunkID) *member { return c.members[3+id.Index%2] })
		c.checkSent(24 * mib)

		wantErrors := func(f teleplay.File, what string, is func(error) bool) {
			began := time.Now()
			for _, m := range c.members {
				m.open(f)
				r := m.engine.View("viewer", f, teleplay.Range{Length: f.Size})
				if err := r.Ready(t.Context()); !is(err) {
					t.Errorf("a viewer at node %d gets %v, want %s", m.number, err, what)
				}
				r.Close()
				if _, err := m.engine.Fill(t.Context(), f.ChunkAt(0).ID, mib, teleplay.ClassKept); m.disk != nil && !is(err) {
					t.Errorf("a fill at node %d gets %v, want %s", m.number, err, what)
				}
			}
			if took := time.Since(began); took > time.Second {
				t.Errorf("all nodes together took %v to report %s", took, what)
			}
		}
		c.telegram.deleted.Store(true)
		wantErrors(attachedFilm(-3, 1), "a missing file", func(err error) bool { return errors.Is(err, teleplay.ErrNotFound) })
		c.telegram.deleted.Store(false)
		c.members[0].bots.outside.Store(true)
		wantErrors(attachedFilm(-4, 1), "a lost channel", attach.IsUnavailable)
		for _, m := range c.members[:4] {
			if asker := c.members[4]; !asker.wire.Ready(m.id) || asker.cluster.Slow(m.id) {
				t.Errorf("node %d counts as broken or slow", m.number)
			}
		}
		c.download(c.members[4], film(1, 4))
	})
}

func TestChannelIsNotLostWhileItsOnlyNodeIsOutOfReach(t *testing.T) {
	runMachines(t, testSeed(t), []machine{{}, {}}, func(t *testing.T, c *cluster) {
		m := c.members[1]
		m.bots.outside.Store(true)
		settle()
		m.makeFailed(c.members[0])
		f := attachedFilm(-1, 1)
		m.open(f)
		r := m.engine.View("viewer", f, teleplay.Range{Length: f.Size})
		defer r.Close()
		if err := r.Ready(t.Context()); attach.IsUnavailable(err) {
			t.Errorf("the viewer gets %v, want the film or an error after which apps try again", err)
		}
	})
}
