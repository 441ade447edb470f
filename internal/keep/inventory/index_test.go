package inventory_test

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	mib                = teleplay.ChunkSize
	read, filled, kept = teleplay.ClassRead, teleplay.ClassFilled, teleplay.ClassKept
)

func id(message, index int) teleplay.ChunkID {
	return teleplay.ChunkID{Message: int32(message), Index: uint16(index)}
}

func key(number int32) posts.Key { return posts.Key{Number: number} }

func want[T comparable](t *testing.T, what string, got []T, want ...T) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func closed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

func TestQueries(t *testing.T) {
	node := func(id, site string, present bool) inventory.Node {
		return inventory.Node{Member: inventory.Member{ID: id, Site: site}, Present: present}
	}
	m := inventory.NewMemory(node("b", "home", true))
	m.SetNode(node("a", "home", true))
	m.SetNode(node("c", "home", false))
	m.SetNode(node("d", "vps", true))
	film := teleplay.File{}.WithSegments([]teleplay.Segment{{Message: 9, Size: mib + 5}, {Message: 7, Size: 2*mib + 1}})
	m.Put("a", id(9, 1), read)
	m.Put("b", id(7, 0), filled)
	m.Put("a", id(7, 2), kept)
	m.Put("c", id(7, 0), kept)
	m.Put("c", id(7, 1), kept)
	m.Put("c", id(9, 0), read)
	m.Put("c", id(8, 65535), kept)
	m.Put("d", id(9, 0), kept)
	want(t, "holders", m.Holders("", id(7, 0)), inventory.Holder{Node: "b", Class: filled, Present: true}, inventory.Holder{Node: "c", Class: kept})
	want(t, "holders of a chunk that an absent node and another site have", m.Holders("home", id(9, 0)))
	want(t, "ranges", m.Ranges("", film), teleplay.Range{Start: mib, Length: mib + 5}, teleplay.Range{Start: 3*mib + 5, Length: 1})
	want(t, "ranges of the other site", m.Ranges("vps", film), teleplay.Range{Length: mib})
	want(t, "posts", m.Posts(""), 7, 9)
	want(t, "kept chunks", m.Kept("c"), id(7, 0), id(7, 1), id(8, 65535))
	want(t, "kept posts", m.KeptPosts("a"), key(7))
	want(t, "chunks of an absent node that it does not keep", m.Chunks("c", key(9)))
	want(t, "numbers of chunks", []int{m.Chunks("c", key(7)).Count(kept), m.Chunks("b", key(7)).Count(filled),
		m.Chunks("a", key(9)).Count(read), m.Chunks("a", key(9)).Count(kept), m.Chunks("x", key(9)).Count(read)}, 2, 1, 1, 0, 0)
	if m.HasAll("", film) || m.HasAll("", teleplay.File{}) {
		t.Error("HasAll is true for a file with chunks on an absent node, or for an empty file")
	}
	if m.SetNode(node("c", "home", true)); !m.HasAll("", film) {
		t.Error("HasAll is false although the node with the missing chunks is present")
	}
	if m.Remove("a", id(7, 2)); m.HasAll("", film) {
		t.Error("HasAll is true without the last chunk")
	}
}

func openDisk(t *testing.T, dir string) *cache.Disk {
	t.Helper()
	d, err := cache.OpenDisk(cache.DiskOptions{Dir: dir, Size: mib, Free: 1})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { d.Close() })
	return d
}

func store(t *testing.T, d *cache.Disk, id teleplay.ChunkID, class teleplay.ChunkClass) {
	t.Helper()
	if err := d.Store(t.Context(), &teleplay.Chunk{ID: id, Bytes: []byte("film"), Sums: make([]byte, 8)}, class); err != nil {
		t.Fatal(err)
	}
}

func TestIndexFollowsItsOwnDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := openDisk(t, t.TempDir())
		store(t, d, id(7, 0), kept)
		x := inventory.New(inventory.Options{Disk: d})
		changed := x.Changed()
		store(t, d, id(8, 0), filled)
		want(t, "posts", x.Posts(""), 7, 8)
		d.SetClass(id(7, 0), read)
		want(t, "holders", x.Holders("", id(7, 0)), inventory.Holder{Class: read, Present: true})
		synctest.Wait()
		time.Sleep(time.Second)
		r := d.Room()
		want(t, "nodes", x.Nodes(), inventory.Node{Present: true, HasInventory: true, Cache: d.ID(), Room: r, KeepSize: (r.Free + 2*cache.SpaceFor(4)) / 2})
		if !closed(changed) || closed(x.Changed()) {
			t.Error("Changed must be closed by a change, and only by a change")
		}
		none := inventory.New(inventory.Options{Disk: d, KeepSize: new(int64(0))})
		want(t, "a node that keeps nothing", none.Nodes(), inventory.Node{Present: true, HasInventory: true, Cache: d.ID(), Room: r, KeepSizeSet: true})
		noDisk := inventory.New(inventory.Options{KeepSize: new(int64(mib))})
		want(t, "a node without a disk cache", noDisk.Nodes(), inventory.Node{Present: true, HasInventory: true})
	})
}

func TestCopiesBySite(t *testing.T) {
	m := inventory.NewMemory(inventory.Node{Member: inventory.Member{ID: "a", Site: "town"}, Present: true})
	m.SetNode(inventory.Node{Member: inventory.Member{ID: "b", Site: "cabin"}, Present: true})
	m.Put("a", id(9, 0), kept)
	m.Put("a", id(9, 1), kept)
	m.Put("b", id(9, 0), kept)
	got := m.CopiesBySite(teleplay.File{Message: 9, Size: mib + 1})
	want(t, "copies", []whereabouts.Copy{got["town"], got["cabin"]}, whereabouts.Kept, whereabouts.Incomplete)
}
