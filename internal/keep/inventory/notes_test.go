package inventory_test

import (
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

var notedFilm, otherFilm = teleplay.File{Message: 7, Size: mib + 1}, teleplay.File{Message: 8, Size: 1}

func present(id, site, cache string) inventory.Node {
	return inventory.Node{Member: inventory.Member{ID: id, Name: "nas", Site: site}, Cache: cache, Present: true, HasInventory: true}
}

// leader is an index with the notes of an earlier one.
type leader struct {
	inventory.Memory
	t *testing.T
}

func lead(t *testing.T, self inventory.Node, notes []inventory.Note) leader {
	l := leader{inventory.NewMemory(self), t}
	l.SetNotes(notes)
	return l
}

func (l leader) keep(node string, indexes ...int) leader {
	for _, i := range indexes {
		l.Put(node, id(7, i), kept)
	}
	return l
}

// note updates the notes, and checks that a second update has nothing to store.
func (l leader) note() []inventory.Note {
	l.t.Helper()
	check.OK(l.t, l.UpdateNotes(func(_, _ []inventory.Note) error { return nil }))
	check.OK(l.t, l.UpdateNotes(func(_, _ []inventory.Note) error { return teleplay.ErrConflict }))
	return l.Notes()
}

// want checks the copy of notedFilm, and the numbers of notes, missing caches and damaged caches.
func (l leader) want(c whereabouts.Copy, notes, missing, damaged int) {
	l.t.Helper()
	all := l.note()
	m, d := l.Losses()
	check.Equal(l.t, []int{int(l.CopyOf(notedFilm)), len(all), len(m), len(d)}, []int{int(c), notes, missing, damaged})
}

func restored(notes []inventory.Note) []inventory.Note {
	notes = slices.Clone(notes)
	for i := range notes {
		notes[i].Reported = false
	}
	return notes
}

// notesOfTwoHouses has a film that is spread over two nodes of the second house.
func notesOfTwoHouses(t *testing.T) []inventory.Note {
	l := lead(t, present("a", "town", "A"), nil)
	l.SetNode(present("b", "cabin", "B"))
	l.SetNode(present("c", "cabin", "C"))
	return l.keep("b", 0).keep("c", 1).note()
}

func TestALeaderCountsMachinesThatItHasNeverMet(t *testing.T) {
	l := lead(t, present("standby", "town", "S"), notesOfTwoHouses(t))
	l.want(whereabouts.Kept, 4, 0, 0)
	check.Equal(t, l.CopiesBySite(notedFilm), map[string]whereabouts.Copy{"town": whereabouts.Incomplete, "cabin": whereabouts.Kept})
	check.Equal(t, []any{l.CopyOf(otherFilm), l.HasAllAnywhere(notedFilm), l.PostsAnywhere()}, []any{whereabouts.Incomplete, false, []int32{7}})
	want(t, "noted chunks", l.Kept("c"), id(7, 1))

	l.SetNode(inventory.Node{Member: present("b", "cabin", "").Member, Cache: "B", HasInventory: true}) // an outdated file of this leader
	l.want(whereabouts.Kept, 4, 0, 0)
	l.Forget("c")
	l.want(whereabouts.Incomplete, 3, 0, 0)
}

func TestAfterARestoreEachMachineMustReportOrBeRemoved(t *testing.T) {
	l := lead(t, present("new", "town", "N"), restored(notesOfTwoHouses(t)))
	l.SetNode(present("b", "cabin", "B"))
	l.SetNode(present("c with a new key", "cabin", "C"))
	l.keep("b", 0).keep("c with a new key", 1).want(whereabouts.Kept, 4, 0, 0)
	check.Equal(t, l.CopyOf(otherFilm), whereabouts.Unknown)
	l.Forget("a")
	l.want(whereabouts.Kept, 3, 0, 0)
	check.Equal(t, l.CopyOf(otherFilm), whereabouts.Incomplete)
}

func TestAMachineWithANewKeyTakesItsNote(t *testing.T) {
	for _, hasAll := range []bool{true, false} { // otherwise it may be an older copy of the directory
		l, old := lead(t, present("a", "town", "A"), nil), present("b", "cabin", "B")
		l.SetNode(old)
		l.keep("b", 0, 1).note()
		old.Present = false
		l.SetNode(old)
		l.SetNode(present("new key", "cabin", "B"))
		machines := 3
		if l.keep("new key", 0); hasAll {
			l.keep("new key", 1)
			machines = 2
		}
		l.want(whereabouts.Kept, machines, 0, 0)
		check.Equal(t, len(l.Nodes()), machines)
	}
}

func TestInAnEarlierDatabaseEachMachineMustReportAgain(t *testing.T) {
	l := lead(t, present("a", "town", "A"), notesOfTwoHouses(t))
	l.SetNode(present("b", "cabin", "B"))
	l.keep("b", 0).DoubtNotes()
	l = lead(t, present("a", "town", "A"), l.note())
	check.Equal(t, []whereabouts.Copy{l.CopyOf(notedFilm), l.CopyOf(otherFilm)}, []whereabouts.Copy{whereabouts.Kept, whereabouts.Unknown})
	l.SetNode(present("c", "cabin", "C"))
	l.keep("c", 1).want(whereabouts.Kept, 3, 0, 0)
	check.Equal(t, l.CopyOf(otherFilm), whereabouts.Incomplete)
}

func TestAReportCountsOnlyFromTheSameCache(t *testing.T) {
	for _, node := range []string{"", "a"} {
		synctest.Test(t, func(t *testing.T) {
			notes := lead(t, present(node, "town", "A"), nil).keep(node, 0, 1).note()
			unmounted := lead(t, present(node, "town", "empty"), notes)
			unmounted.want(whereabouts.Kept, 2, 1, 0)
			wait(400 * 24 * time.Hour)
			unmounted.want(whereabouts.Kept, 2, 1, 0)
			lead(t, present(node, "town", "A"), unmounted.note()).keep(node, 0, 1).want(whereabouts.Kept, 1, 0, 0)

			refilled := lead(t, present(node, "town", "new"), notes)
			refilled.note()
			refilled.keep(node, 0, 1).want(whereabouts.Kept, 2, 1, 0)
			wait(time.Hour)
			refilled.want(whereabouts.Kept, 1, 0, 0)

			emptied := lead(t, present(node, "town", "A"), notes).keep(node, 0)
			emptied.want(whereabouts.Incomplete, 1, 0, 1)
			wait(time.Hour)
			emptied.want(whereabouts.Incomplete, 1, 0, 0)

			released := lead(t, present(node, "town", "A"), notes)
			released.ExpectRelease([]posts.Key{key(7)})
			released.want(whereabouts.Incomplete, 1, 0, 0)
			lead(t, present(node, "town", ""), notes).want(whereabouts.Incomplete, 1, 0, 0) // the cache is turned off
		})
	}
}

func TestASingleMachineIsNotedAfterARestoreElsewhere(t *testing.T) {
	notes := restored(lead(t, present("", "town", "A"), nil).keep("", 0, 1).note())
	for _, self := range []inventory.Node{present("", "town", "new"), present("", "town", ""), present("n", "town", "new")} {
		l := lead(t, self, notes)
		l.want(whereabouts.Kept, 2, 0, 0)
		i := slices.IndexFunc(l.Notes(), func(n inventory.Note) bool { return !inventory.IsNodeID(n.ID) })
		check.Equal(t, l.Notes()[i].Name, "nas (before the restore)")
	}
	l := lead(t, present("n", "town", "new"), lead(t, present("", "town", "new"), notes).note())
	l.SetNode(present("invited", "town", "A"))
	l.keep("invited", 0, 1).want(whereabouts.Kept, 2, 0, 0)
	check.Equal(t, l.CopyOf(otherFilm), whereabouts.Incomplete)
}

func TestUnite(t *testing.T) {
	older := restored(lead(t, present("a", "town", "A"), nil).keep("a", 0).note())
	older = append(older, inventory.Note{Member: inventory.Member{ID: "house-1", Site: "cabin"}})
	newer := restored(notesOfTwoHouses(t))
	newer[0].Cache = "another disk"
	var ids []string
	for _, n := range inventory.Unite(older, newer) {
		prefix, _, _ := strings.Cut(n.ID, "-")
		ids = append(ids, prefix)
	}
	want(t, "machines", ids, "a", "disk", "b", "c")
	both := inventory.Unite(older, lead(t, present("a", "town", "A"), nil).keep("a", 1).note())
	lead(t, present("n", "town", "N"), both).want(whereabouts.Kept, 3, 0, 0)
}

func TestTheFileOfAnEarlierVersionBecomesNotes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := receive(t, goodFile)
		check.OK(t, a.UpdateNotes(func(_, _ []inventory.Note) error { return nil }))
		want(t, "noted chunks", testNode{Index: lead(t, present("standby", "town", "S"), a.Notes()).Index}.Kept("b"), id(1031, 2))
	})
}

func TestADiskThatVanishesEndsNoNote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, dir := newCluster(t), t.TempDir()
		d := openDisk(t, dir)
		store(t, d, id(8, 0), kept)
		a := c.start("a", nil)
		c.start("b", d)
		note := func() {
			wait(time.Minute)
			check.OK(t, a.UpdateNotes(func(_, _ []inventory.Note) error { return nil }))
		}
		note()
		check.OK(t, os.RemoveAll(dir))
		note()
		missing, _ := a.Losses()
		check.Equal(t, []any{len(a.Kept("b")), a.CopyOf(otherFilm), missing}, []any{0, whereabouts.Kept, []string{"node b (earlier disk)"}})
	})
}
