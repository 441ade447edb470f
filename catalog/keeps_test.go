package catalog_test

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/keep/athome"
)

func (tc *testCatalog) keep(t *testing.T, user int32, target athome.Target) athome.Keep {
	t.Helper()
	return must(tc.Keeps().Add(t.Context(), user, target))(t)
}

// wantKept checks the names of all files that the nodes must keep, in their order.
func (tc *testCatalog) wantKept(t *testing.T, want ...string) {
	t.Helper()
	if got := fileNames(must(tc.Keeps().Files(t.Context()))(t)); !slices.Equal(got, want) {
		t.Fatalf("the kept files are %q, want %q", got, want)
	}
}

// wantKeeps checks the kinds, names and numbers of files in a list of keeps.
func (tc *testCatalog) wantKeeps(t *testing.T, user int32, everybody bool, want ...string) {
	t.Helper()
	var got []string
	for _, k := range must(tc.Keeps().List(t.Context(), user, everybody))(t) {
		got = append(got, fmt.Sprintf("%s %s %d", k.Kind, k.Name, len(k.Files)))
	}
	if !slices.Equal(got, want) {
		t.Fatalf("the keeps are %q, want %q", got, want)
	}
}

func (tc *testCatalog) document(t *testing.T, user int32, name string, folder int32) teleplay.File {
	t.Helper()
	u := tc.upload(user, name)
	u.File.Folder, u.File.Kind = folder, teleplay.Document
	return must(tc.AddFile(t.Context(), u))(t)
}

func (tc *testCatalog) rename(t *testing.T, f teleplay.File, name string) {
	t.Helper()
	must(tc.ChangeFile(t.Context(), f.User, f.ID, teleplay.FileChange{Name: &name}))(t)
}

func testKeeps(t *testing.T, tc *testCatalog) {
	ctx, keeps := t.Context(), tc.Keeps()
	films := tc.folder(t, tc.a, "Films", 0)
	old := tc.folder(t, tc.a, "Old", films)
	alien, heat := tc.file(t, tc.a, "Alien.mkv", old), must(tc.addSegmented(t, tc.a, "Heat.mkv", segmentsFrom(900, 3)))(t)
	subtitle := tc.document(t, tc.a, "Heat.en.srt", 0)
	tc.document(t, tc.a, "Other.srt", 0)
	tc.wantKept(t)

	wish := must(keeps.Find(ctx, tc.a, athome.Target{File: heat.ID}))(t)
	equal(t, []any{wish.ID, fileNames(wish.Files), wish.Files[1].Segments}, []any{int32(0), []string{"Heat.en.srt", "Heat.mkv"}, heat.Segments})
	tc.wantKept(t)

	rev := tc.rev(t, tc.a)
	folder := tc.keep(t, tc.a, athome.Target{Folder: films})
	equal(t, tc.eventsSince(t, tc.a, rev), []teleplay.Event{{Kind: "folder", Action: "changed", ID: films}})
	equal(t, tc.keep(t, tc.a, folder.Target).ID, folder.ID)
	tc.keep(t, tc.a, wish.Target)
	tc.keep(t, tc.a, athome.Target{File: alien.ID})
	tc.wantKept(t, "Alien.mkv", "Heat.en.srt", "Heat.mkv")
	equal(t, must(keeps.Covered(ctx, tc.a))(t), athome.Covered{
		Files: map[int32]bool{alien.ID: true, heat.ID: true, subtitle.ID: true}, Folders: map[int32]bool{films: true, old: true}, Series: map[string]bool{}})
	equal(t, must(keeps.Covered(ctx, tc.b))(t), athome.Covered{})

	later := tc.file(t, tc.a, "Brazil.mkv", tc.folder(t, tc.a, "New", films))
	tc.wantKept(t, "Alien.mkv", "Brazil.mkv", "Heat.en.srt", "Heat.mkv")
	ok(t, tc.MarkMissing(ctx, []int32{later.Message}, nil))
	tc.wantKept(t, "Alien.mkv", "Heat.en.srt", "Heat.mkv")
	equal(t, must(keeps.Find(ctx, tc.a, folder.Target))(t).Missing, 1)

	ok(t, keeps.Remove(ctx, tc.a, folder.ID, false))
	wantErr(t, keeps.Remove(ctx, tc.a, folder.ID, false), teleplay.ErrNotFound, "")
	tc.wantKept(t, "Heat.en.srt", "Heat.mkv", "Alien.mkv")
	tc.wantKeeps(t, tc.a, false, "file Heat 2", "file Alien 1")

	for _, target := range []athome.Target{{}, {Series: "!"}, {Series: "ZGFyaw"}, {Series: "AP8"}} {
		_, err := keeps.Add(ctx, tc.a, target)
		wantErr(t, err, teleplay.ErrNotFound, "")
	}
}

func testKeepsAndTrash(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	films, shows := tc.folder(t, tc.a, "Films", 0), tc.folder(t, tc.a, "Shows", 0)
	tc.file(t, tc.a, "Alien.mkv", films)
	heat, episode := tc.file(t, tc.a, "Heat.mkv", 0), tc.file(t, tc.a, "Dark S01E01.mkv", shows)
	for _, target := range []athome.Target{{Folder: films}, {File: heat.ID}, tc.Keeps().Targets(episode)[2]} {
		tc.keep(t, tc.a, target)
	}
	ok(t, tc.TrashFile(ctx, tc.a, heat.ID))
	ok(t, tc.TrashFolders(ctx, tc.a, []int32{films, shows}))
	tc.wantKept(t)
	tc.wantKeeps(t, tc.a, true)
	_, _, err := tc.Restore(ctx, tc.a, []int32{heat.ID}, []int32{films, shows})
	ok(t, err)
	tc.wantKept(t, "Alien.mkv", "Heat.mkv", "Dark S01E01.mkv")

	ok(t, tc.PurgeFile(ctx, tc.a, heat.ID))
	ok(t, tc.PurgeFolder(ctx, tc.a, films, nil))
	tc.wantKeeps(t, tc.a, false, "series Dark 1")
}

func testKeepsOfMembers(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	shared := tc.folder(t, tc.a, "Shared", 0)
	film, episode, private := tc.file(t, tc.a, "Alien.mkv", shared), tc.file(t, tc.a, "Dark S01E01.mkv", shared), tc.file(t, tc.a, "Dark S01E02.mkv", 0)
	tc.share(t, tc.a, shared, teleplay.Share{Member: tc.b})
	own := tc.keep(t, tc.a, athome.Target{File: film.ID})
	for _, target := range []athome.Target{{File: film.ID}, tc.Keeps().Targets(episode)[2], {Folder: shared}} {
		tc.keep(t, tc.b, target)
	}
	tc.wantKept(t, "Alien.mkv", "Dark S01E01.mkv")
	ok(t, tc.Keeps().Remove(ctx, tc.b, own.ID, true))
	tc.wantKept(t, "Alien.mkv", "Dark S01E01.mkv")

	tc.share(t, tc.a, shared)
	tc.wantKept(t)
	tc.wantKeeps(t, tc.b, false)
	tc.share(t, tc.a, shared, teleplay.Share{})
	tc.wantKeeps(t, tc.b, false, "file Alien 1", "series Dark 1", "folder Shared 2")
	must(tc.MoveFiles(ctx, tc.a, []int32{film.ID, episode.ID}, 0, true))(t)
	tc.wantKept(t)

	// An administrator sees the keeps of others, but no names or ids of private files.
	tc.keep(t, tc.a, tc.Keeps().Targets(private)[1])
	tc.keep(t, tc.a, athome.Target{Folder: shared})
	tc.wantKeeps(t, tc.b, true, "folder Shared 0", "season  2", "folder Shared 0")
	equal(t, must(tc.Keeps().List(ctx, tc.b, true))(t)[1].Target, athome.Target{})
}

func testKeepsOfRemovedPeople(t *testing.T, tc *testCatalog) {
	tc.keep(t, tc.a, athome.Target{File: tc.file(t, tc.a, "Alien.mkv", 0).ID})
	tc.keep(t, tc.b, athome.Target{File: tc.file(t, tc.b, "Heat.mkv", 0).ID})
	ok(t, tc.Close())
	tc.options.Allowed = []int64{1001}
	tc.open(t)
	tc.wantKept(t, "Alien.mkv")
	request := tc.askToJoin(t, 1002)
	decide := func(from, to teleplay.JoinState) {
		_, _, err := tc.DecideJoinRequest(t.Context(), teleplay.JoinDecision{Request: request.ID, From: from, To: to})
		ok(t, err)
	}
	decide(teleplay.JoinWaiting, teleplay.JoinAllowed)
	tc.wantKept(t, "Alien.mkv", "Heat.mkv")
	decide(teleplay.JoinAllowed, teleplay.JoinRefused)
	tc.wantKept(t, "Alien.mkv")
	tc.wantKeeps(t, tc.a, true, "file Alien 1")
}

func testKeptSeries(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	folder := tc.folder(t, tc.a, "Season 1", 0)
	tenth, second, first := tc.file(t, tc.a, "Dark S01E10.mkv", folder), tc.file(t, tc.a, "Dark S01E02.mkv", folder), tc.file(t, tc.a, "Dark S01E01.mkv", folder)
	tc.file(t, tc.a, "Lost S01E01.mkv", folder)
	tc.file(t, tc.b, "Dark S01E03.mkv", 0)
	keep := tc.keep(t, tc.a, athome.Target{Series: must(tc.Series(ctx, tc.a, nil))(t)[0].Key})
	later := tc.file(t, tc.a, "Dark S02E01.mkv", tc.folder(t, tc.a, "Season 2", 0))
	tc.wantKept(t, "Dark S01E01.mkv", "Dark S01E02.mkv", "Dark S01E10.mkv", "Dark S02E01.mkv")
	ok(t, tc.Keeps().RecordEpisodes(ctx))

	// One episode with the name of another series does not add that series.
	tc.rename(t, first, "Lost S01E09.mkv")
	tc.wantKept(t, "Dark S01E02.mkv", "Dark S01E10.mkv", "Dark S02E01.mkv", "Lost S01E09.mkv")

	// No episode is released while the series is renamed and moved, file by file.
	for i, f := range []teleplay.File{first, second, tenth, later} {
		tc.rename(t, f, fmt.Sprintf("Dunkel S01E0%d.mkv", i+1))
		must(tc.MoveFiles(ctx, tc.a, []int32{f.ID}, 0, true))(t)
		equal(t, len(must(tc.Keeps().Files(ctx))(t)), 4)
	}
	ok(t, tc.PurgeFolder(ctx, tc.a, folder, nil))
	key := must(tc.Series(ctx, tc.a, nil))(t)[0].Key
	equal(t, must(tc.Keeps().Covered(ctx, tc.a))(t).Series, map[string]bool{key: true})
	equal(t, tc.keep(t, tc.a, athome.Target{Series: key}).ID, keep.ID)
	ok(t, tc.Keeps().RecordEpisodes(ctx))
	changed := tc.Changed()
	ok(t, tc.Keeps().RecordEpisodes(ctx))
	equal(t, tc.Changed() == changed, true) // without news, nothing is written

	for _, f := range []teleplay.File{first, second, tenth, later} {
		ok(t, tc.PurgeFile(ctx, tc.a, f.ID))
	}
	tc.wantKeeps(t, tc.a, false)
	tc.file(t, tc.a, "Dark S03E01.mkv", 0)
	tc.file(t, tc.a, "Dunkel S03E01.mkv", 0)
	tc.document(t, tc.a, "Dunkel S03E01.de.srt", 0)
	tc.wantKept(t, "Dunkel S03E01.de.srt", "Dunkel S03E01.mkv")
	tc.wantKeeps(t, tc.a, false, "series Dunkel 2")
}

// The folders name this series, and its files do not.
func testKeptSeriesOfFolder(t *testing.T, tc *testCatalog) {
	ids := tc.addPaths(t, tc.a, "Kite/Season 1/01 - Pilot.mkv", "Kite/Season 2/01 - Return.mkv", "Tide/Season 1/01 - Start.mkv")
	key := tc.workOfFile(t, tc.a, ids["Kite/Season 1/01 - Pilot.mkv"]).SeriesKey
	tc.keep(t, tc.a, athome.Target{Series: key, Season: 2})
	tc.file(t, tc.a, "02 - Storm.mkv", ids["Kite/Season 2"])
	tc.wantKept(t, "01 - Return.mkv", "02 - Storm.mkv")
	tc.wantKeeps(t, tc.a, false, "season Kite 2")
	_, err := tc.Keeps().Add(t.Context(), tc.b, athome.Target{Series: key})
	wantErr(t, err, teleplay.ErrNotFound, "")
}

func testKeptSeason(t *testing.T, tc *testCatalog) {
	first, second := tc.file(t, tc.a, "Dark S01E01.mkv", 0), tc.file(t, tc.a, "Dark S02E01.mkv", 0)
	special := tc.file(t, tc.a, "Dark S00E01.mkv", 0)
	season := tc.Keeps().Targets(second)[1]
	equal(t, []int{season.Season, tc.Keeps().Targets(special)[1].Season, len(tc.Keeps().Targets(teleplay.File{Name: "Toy Story 2.mkv", Kind: teleplay.Video}))}, []int{2, 1, 1})
	tc.keep(t, tc.a, season)
	tc.file(t, tc.a, "Dark S02E02.mkv", 0)
	tc.file(t, tc.a, "Dark S03E01.mkv", 0)
	tc.wantKept(t, "Dark S02E01.mkv", "Dark S02E02.mkv")
	equal(t, must(tc.Keeps().Covered(t.Context(), tc.a))(t).Series, map[string]bool{})
	tc.keep(t, tc.a, tc.Keeps().Targets(first)[1])
	tc.wantKept(t, "Dark S02E01.mkv", "Dark S02E02.mkv", "Dark S00E01.mkv", "Dark S01E01.mkv")
	season.Season = 4
	_, err := tc.Keeps().Add(t.Context(), tc.a, season)
	wantErr(t, err, teleplay.ErrNotFound, "")
}

func testKeepsInCopy(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	folder := tc.folder(t, tc.a, "Films", 0)
	tc.file(t, tc.a, "Alien.mkv", folder)
	tc.share(t, tc.a, folder, teleplay.Share{})
	episode := tc.file(t, tc.a, "Dark S01E01.mkv", 0)
	keeps := []athome.Keep{tc.keep(t, tc.b, athome.Target{Folder: folder}), tc.keep(t, tc.a, tc.Keeps().Targets(episode)[2])}
	tc.rename(t, episode, "Dunkel S01E01.mkv")
	ok(t, tc.Keeps().SetLimit(ctx, 5<<40))
	path := filepath.Join(t.TempDir(), "copy")
	ok(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.clock.Now()}))
	restore := func() {
		restored, _ := tc.restoreCopy(t, path)
		ok(t, tc.Overwrite(ctx, restored))
		ok(t, tc.Close())
		tc.open(t)
	}

	ok(t, tc.Keeps().Remove(ctx, tc.b, keeps[0].ID, false))
	ok(t, tc.Keeps().SetLimit(ctx, 0))
	restore()
	tc.file(t, tc.a, "Dunkel S01E02.mkv", 0)
	tc.wantKept(t, "Alien.mkv", "Dunkel S01E01.mkv", "Dunkel S01E02.mkv")
	equal(t, must(tc.Keeps().Limit(ctx))(t), int64(5<<40))

	ok(t, catalog.MakeCopyOlder(ctx, path, 24))
	restore()
	tc.wantKept(t)
	equal(t, must(tc.Keeps().Limit(ctx))(t), int64(0))
	tc.keep(t, tc.a, athome.Target{Folder: folder})
	tc.wantKept(t, "Alien.mkv")
}

// testCachedKeeps changes a shared library at random, and compares the cached keeps with those of the tables.
func testCachedKeeps(t *testing.T, tc *testCatalog) {
	ctx, r := t.Context(), rand.New(rand.NewPCG(1, 2))
	folders := []int32{tc.folder(t, tc.a, "A", 0), tc.folder(t, tc.a, "B", 0), tc.folder(t, tc.a, "C", 0)}
	tc.share(t, tc.a, folders[0], teleplay.Share{})
	name := func() string {
		return fmt.Sprintf("%s S0%dE0%d.mkv", []string{"Dark", "Lost"}[r.IntN(2)], 1+r.IntN(2), 1+r.IntN(9))
	}
	files, most := []teleplay.File{tc.file(t, tc.a, name(), folders[0])}, 0
	for range 120 {
		f, folder, other := files[r.IntN(len(files))], folders[r.IntN(3)], folders[r.IntN(3)]
		// Many of these changes are refused, for example because the file is in the trash.
		switch r.IntN(12) {
		case 0, 1:
			if _, err := tc.Folder(ctx, tc.a, folder); err == nil {
				files = append(files, tc.file(t, tc.a, name(), folder))
			}
		case 2, 3:
			_, _ = tc.Keeps().Add(ctx, tc.b, append(tc.Keeps().Targets(f), athome.Target{Folder: folder})[r.IntN(4)])
		case 4:
			_, _ = tc.ChangeFile(ctx, tc.a, f.ID, teleplay.FileChange{Name: new(name())})
		case 5:
			_, _ = tc.MoveFiles(ctx, tc.a, []int32{f.ID}, folder, true)
		case 6:
			_ = tc.MoveFolders(ctx, tc.a, []int32{folder}, other*r.Int32N(2))
		case 7:
			_ = tc.SetShares(ctx, tc.a, folder, []teleplay.Share{{}}[:r.IntN(2)])
		case 8:
			_ = tc.TrashFile(ctx, tc.a, f.ID)
		case 9:
			_ = tc.TrashFolder(ctx, []int32{tc.a, tc.b}[r.IntN(2)], folder, nil)
		default:
			_, _, _ = tc.Restore(ctx, tc.a, []int32{f.ID}, folders)
			_, _, _ = tc.Restore(ctx, tc.b, nil, folders)
		}
		cached := must(tc.Keeps().Files(ctx))(t)
		tc.DropCachedKeeps(tc.b)
		equal(t, cached, must(tc.Keeps().Files(ctx))(t))
		most = max(most, len(cached))
	}
	if most < 5 {
		t.Errorf("at most %d files were kept, so the test has shown little", most)
	}
}

func testPostFilter(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	shared := tc.folder(t, tc.b, "Shared", 0)
	tc.share(t, tc.b, shared, teleplay.Share{})
	large := must(tc.addSegmented(t, tc.a, "Film large.mkv", segmentsFrom(900, 2)))(t)
	filter := &teleplay.PostFilter{Posts: []int32{77, 900, 901}, Matches: func(f teleplay.File) bool {
		return f.Name != "Film half.mkv" && (f.ID != large.ID || len(f.Segments) == 2)
	}}
	add := func(user int32, name string, folder int32) teleplay.File {
		tc.file(t, user, "Not "+name, folder)
		f := tc.file(t, user, name, folder)
		filter.Posts = append(filter.Posts, f.Message)
		return f
	}
	add(tc.a, "Film half.mkv", 0)
	add(tc.b, "Film private.mkv", 0)
	add(tc.b, "Film shared.mkv", shared)
	ok(t, tc.TrashFile(ctx, tc.a, add(tc.a, "Film trashed.mkv", 0).ID))
	favorite := add(tc.a, "Dark S01E01.mkv", 0)
	add(tc.a, "Dark S01E01 1080p.mkv", 0)
	tc.file(t, tc.a, "Dark S01E02.mkv", 0)
	must(tc.ChangeFile(ctx, tc.a, favorite.ID, teleplay.FileChange{Favorite: new(true)}))(t)

	all := []string{"Dark S01E01.mkv", "Dark S01E01 1080p.mkv", "Film large.mkv", "Film shared.mkv"}
	equal(t, tc.listed(t, tc.a, teleplay.FileQuery{Posts: filter}), all)
	equal(t, tc.listed(t, tc.a, teleplay.FileQuery{Posts: filter, Folder: &shared}), all[3:])
	equal(t, tc.listed(t, tc.a, teleplay.FileQuery{Posts: filter, Search: "film"}), all[2:])
	equal(t, tc.listed(t, tc.a, teleplay.FileQuery{Posts: filter, HideEpisodes: true}), all[2:])
	equal(t, tc.listed(t, tc.a, teleplay.FileQuery{Posts: filter, Marks: teleplay.Marks{Favorite: new(true)}}), all[:1])
	equal(t, len(tc.listed(t, tc.a, teleplay.FileQuery{Posts: &teleplay.PostFilter{}})), 0)
	q := teleplay.FileQuery{Posts: filter, Sort: "name", Asc: true, PerPage: 1}
	for i := range all {
		byNumber := q
		byNumber.Cursor, byNumber.Page = "", i+1
		page := must(tc.Files(ctx, tc.a, q))(t)
		equal(t, []any{fileNames(page.Files), page.Total, page.NextCursor == ""}, []any{all[i : i+1], 4, i == 3})
		equal(t, must(tc.Files(ctx, tc.a, byNumber))(t).Files, page.Files)
		q.Cursor = page.NextCursor
	}

	series := must(tc.Series(ctx, tc.a, nil))(t)
	for _, posts := range [][]int32{filter.Posts, filter.Posts[len(filter.Posts)-2:]} { // more posts than episodes, and fewer
		stored := &teleplay.PostFilter{Posts: posts, Matches: func(f teleplay.File) bool { return slices.Contains(posts, f.Message) }}
		equal(t, must(tc.Keeps().CountEpisodes(ctx, series, stored))(t), []int{1})
	}
}
