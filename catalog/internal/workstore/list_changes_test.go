package workstore_test

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// After each random change, the lists that were updated in memory equal those that are read again.
func TestListsFollowChanges(t *testing.T) { catalogtest.Run(t, testListsFollowChanges) }

func testListsFollowChanges(t *testing.T, tc *catalogtest.Catalog) {
	ctx, random := t.Context(), rand.New(rand.NewPCG(1, 2))
	n := &catalogtest.Library{Catalog: tc, T: t, Added: map[string]teleplay.File{}, Texts: map[int32]string{}}
	dirs := []string{"Shared", "Private", "Shared/Kids", "Shared/Box", "Private/Bag"}
	var folders []int32
	for _, dir := range dirs {
		folders = append(folders, n.FolderAt(tc.A, dir))
	}
	check.OK(t, tc.SetShares(ctx, tc.A, folders[0], []teleplay.Share{{Member: tc.B}}))
	child := check.Must(tc.Profiles.Add(ctx, teleplay.Profile{User: tc.A, Name: "Child", MaxAge: new(8), Folders: folders[2:3]}))(t).ID
	name := func(i int) string {
		patterns := []string{"Tide %d (2001) %d0p.mkv", "Kite S01E0%d %d0p.mkv", "0%d Title %d.mp3", "IMG_%d%d.jpg"}
		return fmt.Sprintf(patterns[i%4], 1+random.IntN(3), 72+36*random.IntN(2))
	}
	for i := range 20 {
		n.AddFrom(tc.A, tc.A, dirs[i%5]+"/"+name(i))
	}
	for i, dir := range dirs {
		n.AddFrom(tc.A, tc.A, fmt.Sprintf("%s/Tide %d (2001) 480p.mkv", dir, 1+i%3))
		n.AddFrom(tc.A, tc.A, fmt.Sprintf("%s/Tide %d (2001) 480p.srt", dir, 1+i%3))
	}
	users, steps := []int32{tc.A, tc.B, child}, 20
	if needs.LongVariant() {
		steps = 400
	}
	allLists(n, users, folders)
	for step := range steps {
		f := n.Added[slices.Sorted(maps.Keys(n.Added))[random.IntN(len(n.Added))]]
		f, err := tc.File(ctx, tc.A, f.ID)
		box, target := folders[3+random.IntN(2)], folders[random.IntN(3)]
		switch step % 10 {
		case 0:
			n.AddFrom(tc.A, tc.A, dirs[random.IntN(3)]+"/"+name(random.IntN(4)))
		case 1:
			_, err = tc.MoveFiles(ctx, tc.A, []int32{f.ID}, target, false)
		case 2, 3:
			err = tc.MoveFolders(ctx, tc.A, []int32{box}, target)
		case 4:
			_, err = tc.ChangeFile(ctx, tc.A, f.ID, teleplay.FileChange{Name: new(name(random.IntN(2)))})
		case 5:
			_, err = tc.ChangeFolder(ctx, tc.A, box, teleplay.FolderChange{Name: new(fmt.Sprint("Box ", step))})
		case 6:
			err = tc.PurgeFile(ctx, tc.A, f.ID)
		case 7:
			err = tc.TrashFolder(ctx, tc.A, box, nil)
		case 8:
			_, _, err = tc.Restore(ctx, tc.A, nil, folders[3:])
		case 9:
			films := check.Must(tc.WorkLists.List(ctx, tc.A, works.Query{}))(t).Works
			films = slices.DeleteFunc(films, func(w works.Work) bool { return w.Kind == teleplay.WorkAlbum })
			err = tc.WorkDetails.SetAge(ctx, tc.A, films[random.IntN(len(films))].ID, new(6+10*(step/10%2)))
		}
		if !errors.Is(err, teleplay.ErrNotFound) {
			check.OK(t, err)
		}
		check.OK(t, tc.Regroup(ctx))
		updated := allLists(n, users, folders)
		tc.DropCaches()
		if check.Equal(t, updated, allLists(n, users, folders)); t.Failed() {
			t.Fatalf("the lists differ after step %d", step)
		}
	}
}

// allLists describes the lists of works and items of some users. It also checks that these can open each listed file.
func allLists(n *catalogtest.Library, users, folders []int32) (lines []string) {
	ctx, lists := n.T.Context(), n.WorkLists
	sources := []items.Source{{}, {Search: "i"}, {Folder: new(int32)}, {Folder: new(int32), Recursive: true}, {Folder: &folders[0]}}
	for _, user := range users {
		for _, q := range []works.Query{{Sort: "length", Sections: true}, {Kind: teleplay.WorkFilm, Sort: "added", Sections: true}} {
			page := check.Must(lists.List(ctx, user, q))(n.T)
			lines = append(lines, fmt.Sprintln(user, page.Total, page.Sections))
			for _, w := range page.Works {
				lines = append(lines, w.Title)
			}
		}
		files := map[int32]bool{}
		for i, from := range sources {
			page, err := lists.Items(ctx, user, from, items.Query{Types: ^items.Type(0), Limit: 1000})
			if !errors.Is(err, teleplay.ErrNotFound) {
				check.OK(n.T, err)
			}
			for _, e := range page.Entries {
				lines = append(lines, fmt.Sprintln(user, i, e.Type, e.ID, e.Name.Text, e.Files, e.Season, e.Number, e.Added, e.Work))
				for _, id := range e.Files {
					files[id] = true
				}
			}
			hasAny := func(f items.Features) bool { return f != 0 }
			page, err = lists.Items(ctx, user, from, items.Query{Types: ^items.Type(0), Features: []func(items.Features) bool{hasAny}, Tally: true})
			if !errors.Is(err, teleplay.ErrNotFound) {
				check.OK(n.T, err)
			}
			lines = append(lines, fmt.Sprintln(user, i, page.Total, page.Tally.Years()))
		}
		check.Equal(n.T, len(check.Must(lists.Files(ctx, user, slices.Collect(maps.Keys(files))))(n.T)), len(files))
	}
	return lines
}
