package catalog_test

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// The files of a family. Those below Friend belong to user b, the others to user a. Each name that the child must
// not read matches forAdults.
var (
	seenByChild = []string{"Films/Bambi/Bambi (1942).mkv", "Films/Bambi/Bambi (1942).en.srt", "Dumbo (1941).mkv", "Home/Kids/Kite S01E01.mkv", "Home/Kids/Kite S01E02.mkv",
		"Friend/Open/Pippi (1969).mkv", "Home/Kids/Sub/Tide (2001).mkv", "Home/Kids/trip.jpg", "Friend/Open/Den/Toons/Zebra (2010).mkv"}
	hiddenFromChild = []string{"Home/Kids/Night (1979).mkv", "Home/Kids/Night (1979).en.srt", "Home/Kids/Night (1979)-poster.jpg", "Home/Kids/Night Shift/Night Shift S01E01.mkv",
		"Home/Kids/Night Shift/Night Shift S01E02.mkv", "Home/Kids/Night Songs/night.mp3", "Home/Kite S01E03 Nightfall.mkv", "Films/Night Train (1990).mkv", "Films/Night Owl (1991).mkv",
		"Night Watch (2004).mkv", "night.jpg", "Friend/Open/Night Moves (1975).mkv", "Friend/Open/Den/Toons/Night Bus (2007).mkv", "Friend/Night Light (2000).mkv"}
	ratings = map[string]int{"Bambi": 0, "Dumbo": 6, "Pippi": 6, "Night": 18, "Night Shift": 7, "Night Songs": 16, "Night Train": 12, "Night Bus": 16, "Night Light": 0}

	forAdults = regexp.MustCompile(`(?i)night|"(home|friend|den)"`)
)

// family has these files, and a child of user a with the age limit 6 and the folders Kids, Toons and Empty.
type family struct {
	*testCatalog
	ids   map[string]int32 // of files and folders, by their paths
	works map[string]int32 // by their titles
	child int32
}

func newFamily(t *testing.T, tc *testCatalog) family {
	ctx, paths := t.Context(), map[bool][]string{}
	for _, p := range slices.Concat(seenByChild, hiddenFromChild) {
		paths[strings.HasPrefix(p, "Friend/")] = append(paths[strings.HasPrefix(p, "Friend/")], p)
	}
	f := family{testCatalog: tc, ids: tc.addPaths(t, tc.a, paths[false]...), works: map[string]int32{}}
	maps.Copy(f.ids, tc.addPaths(t, tc.b, paths[true]...))
	f.ids["Empty"], f.ids["Home/Kids/Night Plans"] = tc.folder(t, tc.a, "Empty", 0), tc.folder(t, tc.a, "Night Plans", f.ids["Home/Kids"])
	ok(t, tc.SetTags(ctx, f.ids["Home/Kids/Night Songs/night.mp3"], teleplay.FileTags{Song: teleplay.Tags{Title: "Song", Artist: "Owls", Album: "Night Songs"}}))
	for _, user := range []int32{tc.a, tc.b} {
		for _, w := range must(tc.WorkLists().List(ctx, user, works.Query{}))(t).Works {
			f.works[w.Title] = w.ID
		}
	}
	for title, age := range ratings {
		f.rate(t, title, &age)
	}
	tc.share(t, tc.b, f.ids["Friend/Open"], teleplay.Share{})
	f.child = tc.profile(t, tc.a, new(6), f.ids["Home/Kids"], f.ids["Home/Kids/Sub"], f.ids["Friend/Open/Den/Toons"], f.ids["Empty"])
	return f
}

func (f family) rate(t *testing.T, title string, age *int) {
	t.Helper()
	if f.Works().Details().SetAge(t.Context(), f.a, f.works[title], age) != nil {
		ok(t, f.Works().Details().SetAge(t.Context(), f.b, f.works[title], age))
	}
}

func baseNames(paths []string) (names []string) {
	for _, p := range paths {
		names = append(names, path.Base(p))
	}
	return names
}

// addPictures gives each file a thumbnail, and each work a poster and a genre.
func (f family) addPictures(t *testing.T) {
	for _, p := range slices.Concat(seenByChild, hiddenFromChild) {
		ok(t, f.SetThumb(t.Context(), f.ids[p], teleplay.Thumb{Bytes: []byte("JPEG")}))
	}
	raw := f.openRaw(t)
	execute(t, raw, `INSERT INTO work_pictures (work_id, name, etag, bytes) SELECT id, 'poster', title, $1 FROM works`, []byte("JPEG"))
	execute(t, raw, `INSERT INTO work_genres (work_id, position, genre) SELECT id, 0, title FROM works`)
	execute(t, raw, `UPDATE works SET year = year`) // the index of works reads them again
}

// readAll calls each method that reads the library, with each id. It returns the results as texts.
func (f family) readAll(t *testing.T, user int32) (answers []string) {
	ctx := t.Context()
	note := func(what ...any) func(...any) {
		return func(results ...any) {
			text := fmt.Sprint(results[len(results)-1])
			if results[len(results)-1] == nil {
				text = string(must(json.Marshal(results))(t))
			} else if _, known := results[len(results)-1].(*teleplay.Error); !known {
				t.Fatal(what, text)
			}
			answers = append(answers, fmt.Sprint(what, text))
		}
	}
	var posts []int32
	for message := range f.lastMessage {
		posts = append(posts, 501+message)
	}
	cached := &teleplay.PostFilter{Posts: posts, Matches: func(teleplay.File) bool { return true }}
	for j, folder := range []*int32{nil, new(int32(0)), new(f.ids["Home/Kids"]), new(f.ids["Friend/Open"])} {
		for i, q := range []teleplay.FileQuery{{}, {Recursive: true}, {Sort: "name", PerPage: 2}, {Kind: teleplay.Video}, {HideCompanions: true}, {HideSubtitles: true}, {HideEpisodes: true}, {IDsOnly: true},
			{Photos: true}, {Posts: cached}, {Search: "night"}, {Search: "nigth"}, {Search: "home"}, {Search: "den"}, {Search: "kite", Sort: "watched_at"}, {Search: "kids", HideCompanions: true},
			{Begun: true}, {Marks: teleplay.Marks{Favorite: new(true)}}, {Marks: teleplay.Marks{Watched: new(false)}, Sort: "watched_at"}} {
			q.Folder = folder
			note("files", j, i)(f.Files(ctx, user, q))
		}
		note("series", j)(f.Series(ctx, user, folder))
		note("folders", j)(f.Folders(ctx, user, folder))
	}
	for _, p := range slices.Sorted(maps.Keys(f.ids)) {
		id := f.ids[p]
		if len(path.Ext(p)) > 1 {
			note("file", id)(f.File(ctx, user, id))
			note("thumbnail", id)(f.Thumb(ctx, user, id))
			note("subtitles", id)(f.Subtitles(ctx, user, id))
			note("next", id)(f.Next(ctx, user, id))
			continue
		}
		v, err := f.FolderView(ctx, user, id, teleplay.FolderQuery{})
		note("folder view", id)(v, err)
		note("only folders", id)(f.FolderView(ctx, user, id, teleplay.FolderQuery{OnlyFolders: true}))
		note("folder", id)(f.Folder(ctx, user, id))
		note("page of folders", id)(f.Parts().FolderPages.In(ctx, user, id, "", 1, 2))
		note("named folder", id)(f.Parts().FolderPages.In(ctx, user, f.ids[path.Dir(p)], path.Base(p), 0, 9))
		note("folder with parents", id)(f.Parts().FolderPages.WithParents(ctx, user, []int32{id}))
		note("page of series", id)(f.Parts().SeriesPages.SeriesIn(ctx, user, id, 0, 1))
		note("found folders", id)(f.FindFolders(ctx, user, path.Base(p), 10))
		note("films in folders", id)(f.WorkLists().FilmsIn(ctx, user, v.Subfolders))
		note("playlist", id)(f.Playlist(ctx, user, id, true, 100))
	}
	for _, id := range slices.Sorted(maps.Values(f.works)) {
		note("work", id)(f.WorkLists().View(ctx, user, id))
		note("poster", id)(f.Works().Details().Picture(ctx, user, id, "poster"))
		note("album", id)(f.AlbumSongs(ctx, user, fmt.Sprint(id)))
		note("one series", id)(f.SeriesFiles(ctx, user, base64.RawURLEncoding.EncodeToString(fmt.Append(nil, "#", id))))
	}
	for i, q := range []works.Query{{}, {Search: "night"}, {Search: "nightfall"}, {Search: "nigth"}, {Posts: cached}, {Sort: "added", Limit: 2}} {
		note("works", i)(f.WorkLists().List(ctx, user, q))
	}
	note("highest folders")(f.Parts().FolderPages.Highest(ctx, user, 5))
	note("cached series")(f.Parts().SeriesPages.SeriesWith(ctx, user, cached, 0, 9))
	note("filters")(f.WorkLists().Filters(ctx, user, ""))
	note("next up")(f.NextUp(ctx, user, 20))
	note("albums")(f.Albums(ctx, user))
	revision, err := f.Revision(ctx, user)
	revision.Rev = 0
	note("revision")(revision, err)
	return answers
}

func sameAnswers(t *testing.T, got, want []string) {
	t.Helper()
	for i := range want {
		if got[i] != want[i] {
			t.Errorf("the answer is\n%s\nwant\n%s", got[i], want[i])
		}
	}
}

func testAdultsProfile(t *testing.T, tc *testCatalog) {
	f := newFamily(t, tc)
	f.addPictures(t)
	tc.share(t, tc.a, f.ids["Films"], teleplay.Share{})
	dumbo := f.ids["Dumbo (1941).mkv"]
	must(tc.ShareFile(t.Context(), tc.link("x", tc.a, dumbo, 0), true))(t)
	sameAnswers(t, f.readAll(t, tc.profile(t, tc.a, nil)), f.readAll(t, tc.a))
	if link := must(tc.File(t.Context(), f.child, dumbo))(t).Link; link != nil {
		t.Errorf("a child reads the public link %+v", link)
	}
}

// A child reads no hidden name, and reads the same when the hidden files do not exist.
func testChildsView(t *testing.T, tc *testCatalog) {
	ctx, f := t.Context(), newFamily(t, tc)
	f.addPictures(t)
	// The profile has watched everything, and filled all caches, before it gets its limits.
	limits := must(tc.Profiles().Get(ctx, tc.a, f.child))(t)
	tc.changeProfile(t, tc.a, f.child, teleplay.ProfileChange{MaxAge: new(new(18)), Folders: &[]int32{f.ids["Home"]}})
	ok(t, tc.MarkFiles(ctx, f.child, slices.Collect(maps.Values(f.ids)), teleplay.Marks{Favorite: new(true)}))
	for p, position := range map[string]float64{"Home/Kids/Night (1979).mkv": 3000, "Home/Kids/Night Shift/Night Shift S01E01.mkv": 7200, "Home/Kids/Kite S01E02.mkv": 7200} {
		tc.watchUntil(t, f.child, f.ids[p], position)
	}
	if !forAdults.MatchString(fmt.Sprint(f.readAll(t, f.child))) {
		t.Fatal("the profile reads no hidden name before it gets its limits")
	}
	tc.changeProfile(t, tc.a, f.child, teleplay.ProfileChange{MaxAge: &limits.MaxAge, Folders: &limits.Folders})

	got := f.readAll(t, f.child)
	for _, answer := range got {
		if forAdults.MatchString(answer) {
			t.Errorf("a child reads %s", answer)
		}
	}
	equal(t, tc.listed(t, f.child, teleplay.FileQuery{}), baseNames(seenByChild))
	equal(t, tc.listed(t, f.child, teleplay.FileQuery{Search: "toons"}), []string{"Zebra (2010).mkv"})
	equal(t, f.titles(t), "Bambi Dumbo Kite Pippi Tide Zebra")
	equal(t, fileNames(must(tc.Subtitles(ctx, f.child, f.ids[seenByChild[0]]))(t)), baseNames(seenByChild[1:2]))
	for _, p := range hiddenFromChild {
		_, err := tc.SaveProgress(ctx, f.child, f.ids[p], teleplay.ProgressUpdate{Position: 1})
		wantErr(t, err, teleplay.ErrNotFound, "")
		if tc.TrashFile(ctx, tc.a, f.ids[p]) != nil {
			ok(t, tc.TrashFile(ctx, tc.b, f.ids[p]))
		}
	}
	sameAnswers(t, got, f.readAll(t, f.child))
}

// titles returns the titles of the works that the child sees.
func (f family) titles(t *testing.T) string {
	var all []string
	for _, w := range must(f.WorkLists().List(t.Context(), f.child, works.Query{}))(t).Works {
		all = append(all, w.Title)
	}
	return strings.Join(all, " ")
}

// tree describes a folder of the child: its number of files with those below it, and its subfolders.
func (f family) tree(t *testing.T, id int32) string {
	t.Helper()
	v := must(f.FolderView(t.Context(), f.child, id, teleplay.FolderQuery{}))(t)
	equal(t, []any{v.Folder.Files, v.Folders, v.Folder.Access}, []any{len(v.Files), len(v.Subfolders), teleplay.AccessView})
	var below []string
	for _, sub := range v.Subfolders {
		equal(t, sub.Parent, id)
		below = append(below, f.tree(t, sub.ID))
	}
	return strings.TrimSuffix(fmt.Sprint(v.Folder.Name, v.Folder.Total, below), " []")
}

func testChildsFolders(t *testing.T, tc *testCatalog) {
	ctx, f := t.Context(), newFamily(t, tc)
	equal(t, f.tree(t, 0), "9 [Empty0 Films2 [Bambi2] Kids4 [Sub1] Open1 Toons1]")
	equal(t, folderNames(must(tc.Folders(ctx, f.child, nil))(t)), []string{"Bambi", "Empty", "Films", "Kids", "Open", "Sub", "Toons"})
	kids := must(tc.FolderView(ctx, f.child, f.ids["Home/Kids/Sub"], teleplay.FolderQuery{}))(t).Path[0]
	equal(t, fileNames(kids.Preview), []string{"trip.jpg", "Tide (2001).mkv", "Kite S01E02.mkv", "Kite S01E01.mkv"}) // the hidden files are newer
	_, playlist, err := tc.Playlist(ctx, f.child, 0, true, 100)
	ok(t, err)
	equal(t, len(playlist), 7)

	tc.changeProfile(t, tc.a, f.child, teleplay.ProfileChange{MaxAge: new((*int)(nil))})
	equal(t, f.tree(t, 0), "12 [Empty0 Kids10 [Night Shift2 Night Songs1 Sub1] Toons2]")
	tc.changeProfile(t, tc.a, f.child, teleplay.ProfileChange{MaxAge: new(new(0)), Folders: new([]int32(nil))})
	equal(t, f.tree(t, 0), "2 [Films2 [Bambi2]]")
}

func testChildAfterChanges(t *testing.T, tc *testCatalog) {
	ctx, f := t.Context(), newFamily(t, tc)
	want := func(titles, tree string) {
		t.Helper()
		equal(t, f.tree(t, 0), tree)
		equal(t, f.titles(t), titles)
		total := must(tc.Files(ctx, f.child, teleplay.FileQuery{}))(t).Total
		equal(t, fmt.Sprint(total), strings.Fields(tree)[0])
		equal(t, must(tc.Files(ctx, f.child, teleplay.FileQuery{Search: "mkv"}))(t).Total, must(tc.Files(ctx, f.child, teleplay.FileQuery{Kind: teleplay.Video}))(t).Total)
	}
	want("Bambi Dumbo Kite Pippi Tide Zebra", "9 [Empty0 Films2 [Bambi2] Kids4 [Sub1] Open1 Toons1]")
	f.rate(t, "Bambi", nil)
	f.rate(t, "Tide", new(7))
	f.rate(t, "Pippi", new(7))
	f.rate(t, "Kite", new(6))
	want("Dumbo Kite Zebra", "6 [Empty0 Home1 Kids3 Toons1]")

	// New files are grouped before the child reads them.
	episode, clip := tc.file(t, tc.a, "Night Shift S01E03.mkv", f.ids["Home/Kids/Night Shift"]), tc.file(t, tc.a, "VID_20260101_101010.mkv", f.ids["Home/Kids"])
	_, err := tc.File(ctx, f.child, episode.ID)
	wantErr(t, err, teleplay.ErrNotFound, "")
	must(tc.File(ctx, f.child, clip.ID))(t)

	tc.share(t, tc.b, f.ids["Friend/Open"])
	want("Dumbo Kite", "6 [Empty0 Home1 Kids4]")
	tc.changeProfile(t, tc.a, f.child, teleplay.ProfileChange{MaxAge: new((*int)(nil))})
	ok(t, tc.TrashFolder(ctx, tc.a, f.ids["Empty"], nil))
	ok(t, tc.PurgeFolder(ctx, tc.a, f.ids["Home/Kids"], new(int32(0))))
	want("", "0")
	// An app sends the folders back with a new name.
	p := must(tc.Profiles().Get(ctx, tc.a, f.child))(t)
	equal(t, tc.changeProfile(t, tc.a, f.child, teleplay.ProfileChange{Name: new("Maja"), Folders: &p.Folders}).IsChild(), true)
	want("", "0")
}

func testChildsEvents(t *testing.T, tc *testCatalog) {
	ctx, f := t.Context(), newFamily(t, tc)
	adult := tc.profile(t, tc.a, nil)
	after := func(change func()) string {
		t.Helper()
		revs := []int64{tc.rev(t, tc.a), tc.rev(t, adult), tc.rev(t, f.child)}
		change()
		events, complete, err := tc.Events(ctx, f.child, revs[2], 100)
		ok(t, err)
		equal(t, tc.eventsSince(t, adult, revs[1]), tc.eventsSince(t, tc.a, revs[0]))
		var named []string
		for _, e := range events {
			if e != (teleplay.Event{Rev: e.Rev, User: f.child}) {
				named = append(named, e.Kind+" "+e.Action)
			}
		}
		return fmt.Sprint(named, complete)
	}
	equal(t, after(func() { tc.file(t, tc.a, "Moon (2009).mkv", f.ids["Empty"]) }), "[file added] true")
	equal(t, after(func() { tc.file(t, tc.b, "Sun (2009).mkv", f.ids["Friend/Open/Den/Toons"]) }), "[file added] true")
	equal(t, after(func() { tc.file(t, tc.a, "Night Fall (2009).mkv", tc.folder(t, tc.a, "Night", 0)) }), "[] true")
	equal(t, after(func() { tc.watchUntil(t, f.child, f.ids["Dumbo (1941).mkv"], 100) }), "[progress changed] true")
	equal(t, after(func() { f.rate(t, "Dumbo", new(12)) }), "[] false")
	equal(t, after(func() { ok(t, tc.TrashFile(ctx, tc.a, f.ids["night.jpg"])) }), "[] false")
	equal(t, after(func() { tc.share(t, tc.b, f.ids["Friend/Open"]) }), "[] false")
	equal(t, after(func() { tc.changeProfile(t, tc.a, f.child, teleplay.ProfileChange{MaxAge: new(new(0))}) }), "[] false")
}
