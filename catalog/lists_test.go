package catalog_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lists"
	"github.com/teleplay/teleplay/internal/works/m3u"
)

func TestLists(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){
		"order": testListOrder, "works": testListsFollowWorks, "hidden": testHiddenEntries, "favourites": testFavoritesList,
		"playing": testPlayingLists, "keeps": testKeptLists, "m3u": testPlaylistPaths, "full": testFullList, "collection": testCollectionAsList,
		"deleted profile": testLastCopiesOfADeletedProfile, "upgrade": testFavoritesOfJellyfinApps, "flat": testFlatLists,
	})
}

// wantList checks the titles and the count of a list.
func (tc *testCatalog) wantList(t *testing.T, user, id int32, want ...string) {
	t.Helper()
	l := must(tc.Parts().Lists.Page(t.Context(), user, id, lists.Query{Limit: 100}))(t)
	var got []string
	for _, e := range l.Entries {
		got = append(got, e.Title())
	}
	if !slices.Equal(got, want) || l.Count != len(want) {
		t.Errorf("the list has %q and the count %d, want %q", got, l.Count, want)
	}
}

// listOfWorks makes a playlist with the works of these files.
func (tc *testCatalog) listOfWorks(t *testing.T, user int32, files ...teleplay.File) int32 {
	t.Helper()
	return must(tc.Parts().Lists.Create(t.Context(), user, "Evening", tc.workRefs(t, files...)...))(t).ID
}

func (tc *testCatalog) workRefs(t *testing.T, files ...teleplay.File) (refs []lists.Ref) {
	t.Helper()
	for _, f := range files {
		refs = append(refs, lists.Ref{Work: tc.workID(t, f)})
	}
	return refs
}

func testListOrder(t *testing.T, tc *testCatalog) {
	ctx, ls, r := t.Context(), tc.Parts().Lists, rand.New(rand.NewPCG(1, 1))
	refs := tc.workRefs(t, tc.addAt(t, tc.a, "Heat (1995).mkv"), tc.addAt(t, tc.a, "Kite S01E01.mkv"))
	refs = append(refs, lists.Ref{File: tc.addAt(t, tc.a, "a.mp3").ID}, lists.Ref{File: tc.addAt(t, tc.a, "b.mp3").ID})
	for _, id := range []int32{lists.Favorites, tc.listOfWorks(t, tc.a)} {
		var want []lists.Ref
		for range 40 {
			ref, to := refs[r.IntN(len(refs))], r.IntN(5)
			switch at := slices.Index(want, ref); {
			case at < 0:
				want = append(want, ref)
				ok(t, ls.Add(ctx, tc.a, id, ref, ref, want[0]))
			case r.IntN(4) == 0:
				want = slices.Delete(want, at, at+1)
				ok(t, ls.Remove(ctx, tc.a, id, ref))
			default:
				want = slices.Insert(slices.Delete(want, at, at+1), min(to, len(want)-1), ref)
				ok(t, ls.Move(ctx, tc.a, id, ref, to))
			}
			equal(t, fmt.Sprint(must(ls.Refs(ctx, tc.a, id))(t)), fmt.Sprint(want))
		}
	}
}

func testListsFollowWorks(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	tide, heat, kite := tc.addAt(t, tc.a, "Tide (2001).mkv"), tc.addAt(t, tc.a, "Heat (1995).mkv"), tc.addAt(t, tc.a, "Kite S01E01.mkv")
	id := tc.listOfWorks(t, tc.a, heat, kite, tide)
	for _, step := range [][2]string{
		{"Tide (2001) 720p.mkv", "Tide|Kite"}, {"Heat (1995).mkv", "Heat|Kite|Tide"}, {"Cold (1996).mkv", "Cold|Kite|Tide"},
		{"Frost S01E01.mkv", "Frost|Kite|Tide"}, {"IMG_0001.mkv", "IMG 0001|Kite|Tide"}, {"Heat (1995).mkv", "Heat|Kite|Tide"},
	} {
		tc.renameTo(t, heat, step[0])
		tc.wantList(t, tc.a, id, strings.Split(step[1], "|")...)
	}
	ok(t, tc.PurgeFile(ctx, tc.a, heat.ID))
	tc.wantList(t, tc.a, id, "Kite", "Tide")
	equal(t, tc.storedNumber(t, `SELECT count(*) FROM list_entries WHERE work_id IS NULL`), int32(1))
	tc.restoreItself(t)
	tc.addAt(t, tc.a, "Heat (2030).mkv")
	tc.wantList(t, tc.a, id, "Kite", "Tide")
	tc.addAt(t, tc.a, "Heat (1995) 2160p.mkv")
	tc.wantList(t, tc.a, id, "Heat", "Kite", "Tide")
}

func testHiddenEntries(t *testing.T, tc *testCatalog) {
	ctx, ls := t.Context(), tc.Parts().Lists
	heat, tide := tc.addAt(t, tc.a, "Films/Heat (1995).mkv"), tc.addAt(t, tc.a, "Films/Tide (2001).mkv")
	share := func(with ...teleplay.Share) { ok(t, tc.SetShares(ctx, tc.a, heat.Folder, with)) }
	share(teleplay.Share{Member: tc.b})
	refs := tc.workRefs(t, heat, tide)
	for _, ref := range refs {
		ok(t, tc.Parts().WorkDetails.SetAge(ctx, tc.a, ref.Work, new(6)))
	}
	child := tc.profile(t, tc.b, new(8))
	members, childs := tc.listOfWorks(t, tc.b, heat, tide), tc.listOfWorks(t, child, heat, tide)
	tc.wantList(t, tc.b, members, "Heat", "Tide")
	tc.wantList(t, child, childs, "Heat", "Tide")
	wantErr(t, ls.Add(ctx, child, members, refs...), teleplay.ErrNotFound, "")

	ok(t, tc.Parts().WorkDetails.SetAge(ctx, tc.a, refs[0].Work, new(16)))
	tc.wantList(t, child, childs, "Tide")
	wantErr(t, ls.Add(ctx, child, childs, refs[0]), teleplay.ErrNotFound, "")
	equal(t, must(ls.All(ctx, child, refs[0]))(t)[2].Contains, false)
	equal(t, fileNames(must(ls.Queue(ctx, child, childs, lists.Order{}))(t)), []string{tide.Name})
	share()
	tc.wantList(t, tc.b, members)
	tc.wantList(t, child, childs)
	share(teleplay.Share{Member: tc.b})
	tc.wantList(t, tc.b, members, "Heat", "Tide")
	ok(t, tc.TrashFile(ctx, tc.a, tide.ID))
	tc.wantList(t, tc.b, members, "Heat")
}

func testFavoritesList(t *testing.T, tc *testCatalog) {
	ctx, ls := t.Context(), tc.Parts().Lists
	small, large := tc.addAt(t, tc.a, "Heat (1995) 720p.mkv"), tc.addAt(t, tc.a, "Heat (1995) 2160p.mkv")
	kite, photo := tc.addAt(t, tc.a, "Kite S01E01.mkv"), tc.addAt(t, tc.a, "Beach.jpg")
	refs := tc.workRefs(t, small, kite)
	ok(t, ls.Add(ctx, tc.a, lists.Favorites, refs[1]))
	ok(t, tc.MarkFiles(ctx, tc.a, []int32{small.ID, large.ID, photo.ID}, teleplay.Marks{Favorite: new(true)}))
	tc.wantList(t, tc.a, lists.Favorites, "Kite", "Beach", "Heat")
	equal(t, must(ls.Page(ctx, tc.a, lists.Favorites, lists.Query{SeriesAndAlbums: true}))(t).Count, 1)
	equal(t, tc.workOfFile(t, tc.a, small.ID).Favorite && tc.workOfFile(t, tc.a, kite.ID).Favorite, true)
	equal(t, fileNames(must(ls.Queue(ctx, tc.a, lists.Favorites, lists.Order{}))(t)), []string{kite.Name, large.Name})
	ok(t, ls.Move(ctx, tc.a, lists.Favorites, refs[0], 0))
	ok(t, ls.Move(ctx, tc.a, lists.Favorites, refs[0], 1))
	tc.wantList(t, tc.a, lists.Favorites, "Kite", "Heat", "Beach")
	ok(t, ls.Remove(ctx, tc.a, lists.Favorites, refs[0]))
	equal(t, fileNames(must(tc.Files(ctx, tc.a, teleplay.FileQuery{Marks: teleplay.Marks{Favorite: new(true)}}))(t).Files), []string{photo.Name})
	ok(t, ls.Add(ctx, tc.a, lists.Favorites, refs[0]))
	better := tc.addAt(t, tc.a, "Heat (1995) Remux.mkv")
	for _, f := range []teleplay.File{small, large} {
		ok(t, tc.TrashFile(ctx, tc.a, f.ID))
	}
	tc.wantList(t, tc.a, lists.Favorites, "Kite", "Beach", "Heat")
	ok(t, tc.MarkFiles(ctx, tc.a, []int32{better.ID}, teleplay.Marks{Favorite: new(false)}))
	tc.wantList(t, tc.a, lists.Favorites, "Kite", "Beach")
	wantErr(t, ls.Add(ctx, tc.a, lists.WatchLater, lists.Ref{File: photo.ID}), teleplay.ErrInvalid, "")
}

func testPlayingLists(t *testing.T, tc *testCatalog) {
	ctx, ls := t.Context(), tc.Parts().Lists
	one, two := tc.addAt(t, tc.a, "Heat (1995) CD1.avi"), tc.addAt(t, tc.a, "Heat (1995) CD2.avi")
	first, second := tc.addAt(t, tc.a, "Kite S01E01.mkv"), tc.addAt(t, tc.a, "Kite S01E02.mkv")
	ok(t, ls.Add(ctx, tc.a, lists.WatchLater, tc.workRefs(t, one, first)...))
	wantQueue := func(o lists.Order, want ...teleplay.File) {
		t.Helper()
		equal(t, fileNames(must(ls.Queue(ctx, tc.a, lists.WatchLater, o))(t)), fileNames(want))
	}
	wantQueue(lists.Order{}, one, two, first, second)
	wantQueue(lists.Order{Shuffle: func(n int, swap func(i, j int)) { swap(0, n-1) }}, one, two, second, first)
	ok(t, tc.MarkFiles(ctx, tc.a, []int32{one.ID, first.ID}, teleplay.Marks{Watched: new(true)}))
	wantQueue(lists.Order{From: 1}, second)
	report := func(position float64) {
		must(tc.SaveProgress(ctx, tc.a, two.ID, teleplay.ProgressUpdate{Position: position, Duration: 7200}))(t)
	}
	for range 2 { // a film can be added for a second viewing
		report(1000)
		equal(t, tc.workOfFile(t, tc.a, one.ID).WatchLater, true)
		report(7200)
		tc.wantList(t, tc.a, lists.WatchLater, "Kite")
		ok(t, ls.Add(ctx, tc.a, lists.WatchLater, tc.workRefs(t, one)...))
	}
}

func testKeptLists(t *testing.T, tc *testCatalog) {
	ctx, profile := t.Context(), tc.profile(t, tc.a, nil)
	tide, kite := tc.addAt(t, tc.a, "Tide (2001) 2160p.mkv"), tc.addAt(t, tc.a, "Kite S01E01.mkv")
	tc.addAt(t, tc.a, "Tide (2001) 720p.mkv")
	id := tc.listOfWorks(t, profile)
	for _, list := range []int32{lists.WatchLater, id} {
		tc.keep(t, tc.a, athome.Target{List: list, ListUser: profile})
		tc.wantKept(t)
	}
	ok(t, tc.Parts().Lists.Add(ctx, profile, id, tc.workRefs(t, tide, kite)...))
	tc.wantKept(t, tide.Name, kite.Name)
	tc.restoreItself(t)
	later := tc.addAt(t, tc.a, "Kite S01E02.mkv")
	tc.wantKept(t, tide.Name, kite.Name, later.Name)
	equal(t, must(tc.Keeps().List(ctx, tc.b, true))(t)[1].Name, "")
	ok(t, tc.Profiles().Delete(ctx, tc.a, profile))
	tc.wantKept(t)
	equal(t, tc.storedNumber(t, `SELECT count(*) FROM (SELECT 1 FROM list_entries UNION ALL SELECT 1 FROM playlists) remaining`), int32(0))
}

func testPlaylistPaths(t *testing.T, tc *testCatalog) {
	const list, song, beside, private = "Music/Lists/a.m3u", "Music/Été/01 Wind.mp3", "Music/Lists/b.mp3", "Private/c.mp3"
	ids := tc.addPaths(t, tc.a, list, song, beside, private)
	ok(t, tc.SetShares(t.Context(), tc.a, ids["Music"], []teleplay.Share{{Member: tc.b}}))
	for line, path := range map[string]string{
		"b.mp3": beside, `..\été\01 WIND.mp3`: song, "../E\u0301te\u0301/01%20Wind.mp3": song, `D:\Songs\Été\01 Wind.mp3`: song, "/srv/" + song: song,
		"../../" + private: private, "/" + private: private, "../../../" + song: "", "/other/b.mp3": "", "http://radio.invalid/" + song: "", "a.m3u": "",
		"file:///D:/Songs/%C3%89t%C3%A9/01%20Wind.mp3": song, "file://nas/" + private: private, "file:///other/b.mp3": "",
	} {
		entries, _ := m3u.Read([]byte(line))
		for _, user := range []int32{tc.a, tc.b} {
			got, want := int32(0), ids[path]
			if f := must(tc.Parts().Lists.Find(t.Context(), user, ids[list], entries))(t)[0]; f != nil {
				got = f.ID
			}
			if user == tc.b && path == private {
				want = 0
			}
			if got != want {
				t.Errorf("user %d finds the file %d for %s, want %d", user, got, line, want)
			}
		}
	}
}

func testFullList(t *testing.T, tc *testCatalog) {
	ctx, ls := t.Context(), tc.Parts().Lists
	old, song := tc.addAt(t, tc.a, "a.mp3"), lists.Ref{File: tc.addAt(t, tc.a, "b.mp3").ID}
	const numbers = `WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %d) `
	raw := tc.openRaw(t)
	execute(t, raw, fmt.Sprintf(numbers+`INSERT INTO list_entries (user_id, list_id, position, file_id) SELECT %d, 1, i, %d FROM n`, 20_000, tc.a, old.ID))
	wantErr(t, ls.Add(ctx, tc.a, lists.WatchLater, song), teleplay.ErrConflict, "no_room")
	ok(t, tc.TrashFile(ctx, tc.a, old.ID))
	ok(t, ls.Add(ctx, tc.a, lists.WatchLater, song))

	execute(t, raw, fmt.Sprintf(numbers+`INSERT INTO playlists SELECT i + 2, %d, 'x' FROM n`, 499, tc.a))
	tc.listOfWorks(t, tc.a)
	_, err := ls.Create(ctx, tc.a, "One more")
	wantErr(t, err, teleplay.ErrConflict, "no_room")
}

func testCollectionAsList(t *testing.T, tc *testCatalog) {
	ctx, id := t.Context(), works.CollectionNamed("Sea").ID
	later, first := tc.addAt(t, tc.a, "Shared/Ebb (2005).mkv"), tc.addAt(t, tc.a, "Tide (2001).mkv")
	refs := tc.workRefs(t, later, first)
	for _, ref := range refs {
		var r details.Result
		r.Collection = "Sea"
		ok(t, tc.Parts().WorkDetails.Store(ctx, details.Task{Work: ref.Work}, r))
	}
	tc.wantList(t, tc.a, id, "Tide", "Ebb")
	wantErr(t, tc.Parts().Lists.Remove(ctx, tc.a, id, refs[0]), teleplay.ErrDenied, "forbidden")
	wantErr(t, tc.Parts().Lists.Remove(ctx, tc.b, id, refs[0]), teleplay.ErrNotFound, "")
	ok(t, tc.SetShares(ctx, tc.a, later.Folder, []teleplay.Share{{Member: tc.b}}))
	tc.wantList(t, tc.b, id, "Ebb")
	tc.keep(t, tc.b, athome.Target{List: id, ListUser: tc.b})
	tc.wantKept(t, later.Name)
}
