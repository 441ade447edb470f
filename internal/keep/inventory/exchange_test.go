package inventory_test

import (
	"context"
	"encoding/json"
	"errors"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestChangesArriveWithinASecond(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		c, d := newCluster(t), openDisk(t, t.TempDir())
		store(t, d, id(7, 0), kept)
		a, b := c.start("a", nil), c.start("b", d)
		wait(time.Second)
		want(t, "kept chunks", a.Kept("b"), id(7, 0))
		changed := a.Changed()
		store(t, d, id(8, 3), filled)
		d.SetClass(id(7, 0), read)
		wait(time.Second)
		want(t, "holders", a.Holders("", id(8, 3)), inventory.Holder{Node: "b", Class: filled, Present: true})
		want(t, "kept chunks after the release", a.Kept("b"))
		n := a.about("b")
		hasRoom := n.HasInventory && n.Room.Filled != 0 && n.KeepSize != 0
		if !closed(changed) || !n.Present || n.Pending || !hasRoom || n.Name != "node b" {
			t.Errorf("want a change, and node b present with its room: %+v", n)
		}
		if n := b.about("a"); !n.Present || !n.HasInventory || n.Room.Size != 0 {
			t.Errorf("want node a present without room: %+v", n)
		}
	})
}

func TestLargeInventory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t)
		b := c.start("b", nil)
		for post := 1; post <= 100_000; post++ {
			b.put(id(post, 0), kept)
		}
		for post := 200_000; post < 201_000; post++ { // as long as the posts of 4 TiB
			b.put(id(post, 4095), kept)
		}
		a := c.start("a", nil)
		wait(time.Second)
		if _, _, largest := c.traffic(); len(a.KeptPosts("b")) != 101_000 || largest > mib {
			t.Errorf("node a knows %d posts, want 101,000, and the largest answer had %d bytes", len(a.KeptPosts("b")), largest)
		}
		b.put(id(5, 1), read)
		wait(time.Second)
		if _, bytes, _ := c.traffic(); len(a.Holders("", id(5, 1))) != 1 || bytes > 4<<10 {
			t.Errorf("one new chunk has cost %d bytes, and has the holders %v", bytes, a.Holders("", id(5, 1)))
		}
	})
}

func TestIdleNodesWriteNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t)
		a, b, laptop := c.start("a", nil), c.start("b", nil), c.start("laptop", nil)
		b.put(id(7, 0), kept)
		laptop.put(id(7, 1), kept)
		wait(time.Second)
		laptop.leave()
		wait(time.Minute)
		if err := os.Remove(c.file("a")); err != nil {
			t.Fatal(err)
		}
		b.put(id(7, 2), read)
		wait(time.Second)
		c.traffic()
		changed := a.Changed()
		wait(10 * time.Minute)
		_, err := os.Stat(c.file("a"))
		if calls, _, _ := c.traffic(); calls > 2*30 || err == nil || closed(changed) {
			t.Errorf("in 10 idle minutes there were %d calls, the file was written (%v) or a change reported (%v)", calls, err == nil, closed(changed))
		}
	})
}

func TestRestartWithAWipedDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t)
		a, b := c.start("a", nil), c.start("b", nil)
		b.put(id(7, 0), kept)
		wait(time.Second)
		c.set("b", failWith(teleplay.ErrUnavailable)) // it restarts before gossip notices
		b.stop()
		wait(time.Second)
		want(t, "holders during the restart", a.Holders("", id(7, 0)), inventory.Holder{Node: "b", Class: kept})
		c.traffic()
		wait(5 * time.Second)
		if calls, _, _ := c.traffic(); calls > 2 {
			t.Errorf("a node that does not answer got %d calls in 5 s, want at most 2", calls)
		}
		c.start("b", nil).put(id(8, 0), read)
		wait(3 * time.Second)
		want(t, "posts after the restart", a.Posts(""), 8)
		a.leave()
		c.set("b", nil)
		want(t, "saved chunks", c.start("a", nil).Kept("b"))
	})
}

func TestAbsentNodesAreRemembered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, d := newCluster(t), openDisk(t, t.TempDir())
		store(t, d, id(7, 0), kept)
		store(t, d, id(7, 1), read)
		a, laptop, guest := c.start("a", nil), c.start("laptop", d), c.start("guest", nil)
		guest.put(id(9, 0), read)
		wait(time.Minute)
		afterKill := inventory.New(inventory.Options{Self: member("a"), Members: c.members, File: c.file("a")})
		want(t, "kept chunks after a kill", afterKill.Kept("laptop"), id(7, 0))
		laptop.leave()
		guest.leave()
		wait(time.Hour)
		a.leave()
		wait(10 * time.Hour)
		a = c.start("a", nil)
		wait(time.Hour)
		n := a.about("laptop")
		isAbsent := !n.Present && !n.Pending && n.Absent == 2*time.Hour
		if !isAbsent || n.Member != member("laptop") || n.Room.Kept == 0 || n.KeepSize == 0 || len(a.Nodes()) != 2 {
			t.Errorf("want only the laptop as an absent node, with its room and for the 2 hours that node a has run: %+v", a.Nodes())
		}
		want(t, "kept chunks after a restart", a.Kept("laptop"), id(7, 0))
		want(t, "posts on present nodes", a.Posts(""))
		laptop = c.start("laptop", d)
		wait(time.Second)
		if n := a.about("laptop"); !n.Present || n.Absent != 0 || len(a.Holders("", id(7, 1))) != 1 {
			t.Errorf("the laptop is back, but node a says %+v", n)
		}
		laptop.leave()
		d.Close()
		wait(40 * 24 * time.Hour)
		want(t, "kept chunks after 40 days", a.Kept("laptop"), id(7, 0))
		a.Forget("laptop")
		want(t, "kept chunks after its removal", a.Kept("laptop"))
	})
}

func TestANodeWithAnotherVersionMayHaveAnything(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t)
		c.unasked = []string{"cabin"}
		a, cabin := c.start("a", nil), c.start("cabin", nil)
		cabin.put(id(7, 0), teleplay.ClassKept)
		wait(time.Second)
		cabin.leave()
		wait(40 * 24 * time.Hour)
		want(t, "kept chunks after 40 days", a.Kept("cabin"), id(7, 0))
		film := teleplay.File{Message: 8, Size: 1}
		want(t, "a film that it may have in its cache", []whereabouts.Copy{a.CopyOf(film)}, whereabouts.Unknown)
		a.leave()
		c.unasked = nil
		a = c.start("a", nil)
		wait(24 * time.Hour)
		want(t, "kept chunks while both machines are upgraded", a.Kept("cabin"), id(7, 0))
		want(t, "that film when the node is off", []whereabouts.Copy{a.CopyOf(film)}, whereabouts.Incomplete)
	})
}

// TestAnEndedAbsenceIsForgotten: the file is written during a long absence, because a third node keeps a
// new chunk. After the absent node has come back, a restart does not count that absence.
func TestAnEndedAbsenceIsForgotten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t)
		a, b, laptop := c.start("a", nil), c.start("b", nil), c.start("laptop", nil)
		laptop.put(id(7, 0), kept)
		wait(time.Second)
		c.set("laptop", nil)
		wait(time.Hour)
		b.put(id(8, 0), kept)
		wait(time.Minute)
		c.set("laptop", laptop.Handle)
		wait(time.Minute)
		a.leave()
		laptop.leave()
		if n := c.start("a", nil).about("laptop"); n.ID == "" || n.Absent != 0 {
			t.Errorf("want the laptop as a node that has just left: %+v", n)
		}
	})
}

func TestStartingAndFailingNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t)
		c.set("b", failWith(teleplay.Fail(teleplay.ErrUnavailable, "busy", "").After(time.Second)))
		a := c.start("a", nil)
		want(t, "a starting node", a.Nodes()[1:], inventory.Node{Member: member("b"), Pending: true})
		wait(time.Minute)
		want(t, "a node that never answers", a.Nodes()[1:], inventory.Node{Member: member("b"), Absent: time.Minute})
		c.set("b", failWith(teleplay.ErrNotFound))
		wait(time.Second)
		want(t, "a node that answers with another error", a.Nodes()[1:], inventory.Node{Member: member("b"), Absent: time.Minute + time.Second})
		c.start("b", nil)
		wait(10 * time.Second)
		want(t, "a node that answers", a.Nodes()[1:], inventory.Node{Member: member("b"), Present: true, HasInventory: true})
	})
}

// TestNodesAgreeAfterRandomChanges changes chunks, loses answers and restarts the node at random.
func TestNodesAgreeAfterRandomChanges(t *testing.T) {
	needs.RaceDetector(t)
	for seed := range uint64(5) {
		synctest.Test(t, func(t *testing.T) {
			c, r := newCluster(t), rand.New(rand.NewPCG(seed, 1))
			a, b := c.start("a", nil), c.start("b", nil)
			model := map[teleplay.ChunkID]teleplay.ChunkClass{}
			post := func(i int) int { return 1 + i%2 + i/2*1024 }
			for range 300 {
				ch, class := id(post(r.IntN(6)), r.IntN(9)), teleplay.ChunkClass(r.IntN(3))
				switch n := r.IntN(100); {
				case n == 0:
					b.leave()
					b, model = c.start("b", nil), map[teleplay.ChunkID]teleplay.ChunkClass{}
				case n < 5:
					h := b.Handle
					c.set("b", func(ctx context.Context, body []byte) ([]byte, error) {
						_, err := h(ctx, body)
						return nil, errors.Join(err, teleplay.ErrUnavailable)
					})
				case n < 15:
					c.set("b", b.Handle)
				case n < 50:
					inventory.SetOwnChunk(b.Index, ch, class, false)
					delete(model, ch)
				default:
					b.put(ch, class)
					model[ch] = class
				}
				time.Sleep(time.Duration(r.IntN(150)) * time.Millisecond)
			}
			c.set("b", b.Handle)
			wait(30 * time.Second)
			for i := range 6 * 9 {
				ch := id(post(i/9), i%9)
				class, ok := a.Chunks("b", ch.Key()).Class(ch.Index)
				if want, has := model[ch]; class != want || ok != has {
					t.Errorf("seed %d: chunk %v has the class %d (%v), want %d (%v)", seed, ch, class, ok, want, has)
				}
			}
		})
	}
}

// The JSON of the saved file must not change, because released versions have written it.
const (
	goodAnswer = `{"room":{"size":1,"filled_limit":2,"kept_limit":3,"read":4,"filled":5,"kept":6,"free":7,"full":true},"keep_size":8,"keep_size_set":true,` +
		`"run":"r","version":9,"buckets":{"7":{"1031":"OQ=="}},"more":false}`
	goodFile = `[{"id":"b","name":"node b","site":"home","room":{"kept":6},"keep_size":8,"absent_seconds":60,"kept":{"7":{"1031":"MA=="}}}]`
)

// receive starts a node that has text as its saved file, and gets text as each answer of node c.
func receive(t *testing.T, text string) testNode {
	c := newCluster(t)
	if err := os.WriteFile(c.file("a"), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	c.set("c", func(context.Context, []byte) ([]byte, error) { return []byte(text), nil })
	a := c.start("a", nil)
	wait(time.Second)
	return a
}

func TestFormats(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := receive(t, goodAnswer)
		room, _ := json.Marshal(a.about("c").Room)
		if n, p := a.about("c"), a.Chunks("c", key(1031)); string(room) != goodAnswer[8:8+len(room)] ||
			n.KeepSize != 8 || !n.KeepSizeSet || p.Count(read) != 1 || p.Count(filled) != 1 {
			t.Errorf("the answer was read as %+v with the chunks %v", n, p)
		}
		want(t, "kept chunks of the answer", a.Kept("c"), id(1031, 2))
		a = receive(t, goodFile)
		want(t, "kept chunks of the file", a.Holders("", id(1031, 2)), inventory.Holder{Node: "b", Class: kept})
		if n := a.about("b"); n.Absent != 61*time.Second || n.Room.Kept != 6 || n.KeepSize != 8 {
			t.Errorf("the file was read as %+v", n)
		}
		if _, err := a.Handle(t.Context(), []byte("[")); !errors.Is(err, teleplay.ErrInvalid) {
			t.Errorf("a request that is no JSON got the error %v, want ErrInvalid", err)
		}
	})
}

// FuzzAnswerAndFile: whatever a node receives or has saved, its answers agree with each other.
func FuzzAnswerAndFile(f *testing.F) {
	for _, text := range []string{goodAnswer, goodFile, goodFile[:50], "", "null", `{"run":"r","more":true}`,
		`{"run":"r","buckets":{"1024":{}}}`, `{"run":"r","buckets":{"7":{"8":"Aw=="}}}`,
		`[{"id":"b","kept":{"-1":{}}}]`, `[{"id":"a","kept":{"7":{"7":"Aw=="}}}]`} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		synctest.Test(t, func(t *testing.T) {
			a := receive(t, text)
			want(t, "chunks of the node itself", a.KeptPosts("a"))
			for _, n := range a.Nodes() {
				for _, post := range a.KeptPosts(n.ID) {
					if !slices.ContainsFunc(a.Kept(n.ID), func(id teleplay.ChunkID) bool { return id.Key() == post }) {
						t.Errorf("node %s keeps post %v, but none of its chunks", n.ID, post)
					}
				}
			}
		})
	})
}

func TestWhatAnotherNodeKeepsIsSavedAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t)
		c.start("a", nil)
		b := c.start("b", nil)
		wait(time.Second / 2)
		b.put(id(7, 0), kept)
		wait(2 * time.Second)
		afterCrash := inventory.New(inventory.Options{Self: member("a"), Members: c.members, File: c.file("a")})
		if posts := afterCrash.KeptPosts("b"); len(posts) != 1 {
			t.Errorf("after a crash, the node knows that b keeps the posts %v, want 7", posts)
		}
	})
}

func TestChunksWithTagsAreToldAndSaved(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t)
		a, b := c.start("a", nil), c.start("b", nil)
		chunks := []teleplay.ChunkID{{Message: -7, Tag: 1}, {Message: -7, Tag: 2, Index: 1}, id(7, 0)}
		for _, chunk := range chunks {
			b.put(chunk, kept)
		}
		wait(time.Minute)
		want(t, "kept chunks", a.Kept("b"), chunks...)
		restarted := inventory.New(inventory.Options{Self: member("a"), Members: c.members, File: c.file("a")})
		want(t, "saved chunks", restarted.Kept("b"), chunks...)
	})
}
