package keeps_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// wantKeeps checks the kinds, names and numbers of files in a list of keeps.
func wantKeeps(t *testing.T, tc *catalogtest.Catalog, user int32, everybody bool, want ...string) {
	t.Helper()
	var got []string
	for _, k := range check.Must(tc.Keeps.List(t.Context(), user, everybody))(t) {
		got = append(got, fmt.Sprintf("%s %s %d", k.Kind, k.Name, len(k.Files)))
	}
	if !slices.Equal(got, want) {
		t.Fatalf("the keeps are %q, want %q", got, want)
	}
}

func document(t *testing.T, tc *catalogtest.Catalog, user int32, name string, folder int32) teleplay.File {
	t.Helper()
	u := tc.NextUpload(user, name)
	u.File.Folder, u.File.Kind = folder, teleplay.Document
	return check.Must(tc.AddFile(t.Context(), u))(t)
}

func rename(t *testing.T, tc *catalogtest.Catalog, f teleplay.File, name string) {
	t.Helper()
	check.Must(tc.ChangeFile(t.Context(), f.User, f.ID, teleplay.FileChange{Name: &name}))(t)
}

func TestKeeps(t *testing.T) { catalogtest.Run(t, testKeeps) }

func testKeeps(t *testing.T, tc *catalogtest.Catalog) {
	ctx, keeps := t.Context(), tc.Keeps
	films := tc.NewFolder(t, tc.A, "Films", 0)
	old := tc.NewFolder(t, tc.A, "Old", films)
	alien, heat := tc.NewFile(t, tc.A, "Alien.mkv", old), check.Must(tc.AddSegmented(t, tc.A, "Heat.mkv", catalogtest.SegmentsFrom(900, 3)))(t)
	subtitle := document(t, tc, tc.A, "Heat.en.srt", 0)
	document(t, tc, tc.A, "Other.srt", 0)
	tc.WantKept(t)

	wish := check.Must(keeps.Find(ctx, tc.A, athome.Target{File: heat.ID}))(t)
	check.Equal(t, []any{wish.ID, catalogtest.FileNames(wish.Files), wish.Files[1].Segments},
		[]any{int32(0), []string{"Heat.en.srt", "Heat.mkv"}, heat.Segments})
	tc.WantKept(t)

	rev := tc.RevOf(t, tc.A)
	folder := tc.Keep(t, tc.A, athome.Target{Folder: films})
	check.Equal(t, tc.EventsSince(t, tc.A, rev), []teleplay.Event{{Kind: "folder", Action: "changed", ID: films}})
	check.Equal(t, tc.Keep(t, tc.A, folder.Target).ID, folder.ID)
	tc.Keep(t, tc.A, wish.Target)
	tc.Keep(t, tc.A, athome.Target{File: alien.ID})
	tc.WantKept(t, "Alien.mkv", "Heat.en.srt", "Heat.mkv")
	check.Equal(t, check.Must(keeps.Covered(ctx, tc.A))(t), athome.Covered{
		Files: map[int32]bool{alien.ID: true, heat.ID: true, subtitle.ID: true}, Folders: map[int32]bool{films: true, old: true}, Series: map[string]bool{}})
	check.Equal(t, check.Must(keeps.Covered(ctx, tc.B))(t), athome.Covered{})

	later := tc.NewFile(t, tc.A, "Brazil.mkv", tc.NewFolder(t, tc.A, "New", films))
	tc.WantKept(t, "Alien.mkv", "Brazil.mkv", "Heat.en.srt", "Heat.mkv")
	check.OK(t, tc.MarkMissing(ctx, []int32{later.Message}, nil))
	tc.WantKept(t, "Alien.mkv", "Heat.en.srt", "Heat.mkv")
	check.Equal(t, check.Must(keeps.Find(ctx, tc.A, folder.Target))(t).Missing, 1)

	check.OK(t, keeps.Remove(ctx, tc.A, folder.ID, false))
	check.Error(t, keeps.Remove(ctx, tc.A, folder.ID, false), teleplay.ErrNotFound, "")
	tc.WantKept(t, "Heat.en.srt", "Heat.mkv", "Alien.mkv")
	wantKeeps(t, tc, tc.A, false, "file Heat 2", "file Alien 1")

	for _, target := range []athome.Target{{}, {Series: "!"}, {Series: "ZGFyaw"}, {Series: "AP8"}} {
		_, err := keeps.Add(ctx, tc.A, target)
		check.Error(t, err, teleplay.ErrNotFound, "")
	}
}

func TestKeepsAndTrash(t *testing.T) { catalogtest.Run(t, testKeepsAndTrash) }

func testKeepsAndTrash(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	films, shows := tc.NewFolder(t, tc.A, "Films", 0), tc.NewFolder(t, tc.A, "Shows", 0)
	tc.NewFile(t, tc.A, "Alien.mkv", films)
	heat, episode := tc.NewFile(t, tc.A, "Heat.mkv", 0), tc.NewFile(t, tc.A, "Dark S01E01.mkv", shows)
	for _, target := range []athome.Target{{Folder: films}, {File: heat.ID}, tc.Keeps.Targets(episode)[2]} {
		tc.Keep(t, tc.A, target)
	}
	check.OK(t, tc.TrashFile(ctx, tc.A, heat.ID))
	check.OK(t, tc.TrashFolders(ctx, tc.A, []int32{films, shows}))
	tc.WantKept(t)
	wantKeeps(t, tc, tc.A, true)
	_, _, err := tc.Restore(ctx, tc.A, []int32{heat.ID}, []int32{films, shows})
	check.OK(t, err)
	tc.WantKept(t, "Alien.mkv", "Heat.mkv", "Dark S01E01.mkv")

	check.OK(t, tc.PurgeFile(ctx, tc.A, heat.ID))
	check.OK(t, tc.PurgeFolder(ctx, tc.A, films, nil))
	wantKeeps(t, tc, tc.A, false, "series Dark 1")
}

func TestKeepsOfMembers(t *testing.T) { catalogtest.Run(t, testKeepsOfMembers) }

func testKeepsOfMembers(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	shared := tc.NewFolder(t, tc.A, "Shared", 0)
	film, episode, private := tc.NewFile(t, tc.A, "Alien.mkv", shared), tc.NewFile(t,
		tc.A, "Dark S01E01.mkv", shared), tc.NewFile(t, tc.A, "Dark S01E02.mkv", 0)
	tc.Share(t, tc.A, shared, teleplay.Share{Member: tc.B})
	own := tc.Keep(t, tc.A, athome.Target{File: film.ID})
	for _, target := range []athome.Target{{File: film.ID}, tc.Keeps.Targets(episode)[2], {Folder: shared}} {
		tc.Keep(t, tc.B, target)
	}
	tc.WantKept(t, "Alien.mkv", "Dark S01E01.mkv")
	check.OK(t, tc.Keeps.Remove(ctx, tc.B, own.ID, true))
	tc.WantKept(t, "Alien.mkv", "Dark S01E01.mkv")

	tc.Share(t, tc.A, shared)
	tc.WantKept(t)
	wantKeeps(t, tc, tc.B, false)
	tc.Share(t, tc.A, shared, teleplay.Share{})
	wantKeeps(t, tc, tc.B, false, "file Alien 1", "series Dark 1", "folder Shared 2")
	check.Must(tc.MoveFiles(ctx, tc.A, []int32{film.ID, episode.ID}, 0, true))(t)
	tc.WantKept(t)

	// An administrator sees the keeps of others, but no names or ids of private files.
	tc.Keep(t, tc.A, tc.Keeps.Targets(private)[1])
	tc.Keep(t, tc.A, athome.Target{Folder: shared})
	wantKeeps(t, tc, tc.B, true, "folder Shared 0", "season  2", "folder Shared 0")
	check.Equal(t, check.Must(tc.Keeps.List(ctx, tc.B, true))(t)[1].Target, athome.Target{})
}

func TestKeepsOfRemovedPeople(t *testing.T) { catalogtest.Run(t, testKeepsOfRemovedPeople) }

func testKeepsOfRemovedPeople(t *testing.T, tc *catalogtest.Catalog) {
	tc.Keep(t, tc.A, athome.Target{File: tc.NewFile(t, tc.A, "Alien.mkv", 0).ID})
	tc.Keep(t, tc.B, athome.Target{File: tc.NewFile(t, tc.B, "Heat.mkv", 0).ID})
	check.OK(t, tc.Close())
	tc.Options.Allowed = teleplay.People{Users: []int64{1001}}.Allows
	tc.Open(t)
	tc.WantKept(t, "Alien.mkv")
	request := tc.AskToJoin(t, 1002)
	decide := func(from, to teleplay.JoinState) {
		_, _, err := tc.DecideJoinRequest(t.Context(), teleplay.JoinDecision{Request: request.ID, From: from, To: to})
		check.OK(t, err)
	}
	decide(teleplay.JoinWaiting, teleplay.JoinAllowed)
	tc.WantKept(t, "Alien.mkv", "Heat.mkv")
	decide(teleplay.JoinAllowed, teleplay.JoinRefused)
	tc.WantKept(t, "Alien.mkv")
	wantKeeps(t, tc, tc.A, true, "file Alien 1")
}

func TestKeptSeries(t *testing.T) { catalogtest.Run(t, testKeptSeries) }

func testKeptSeries(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	folder := tc.NewFolder(t, tc.A, "Season 1", 0)
	tenth, second, first := tc.NewFile(t, tc.A, "Dark S01E10.mkv", folder), tc.NewFile(t,
		tc.A, "Dark S01E02.mkv", folder), tc.NewFile(t, tc.A, "Dark S01E01.mkv", folder)
	tc.NewFile(t, tc.A, "Lost S01E01.mkv", folder)
	tc.NewFile(t, tc.B, "Dark S01E03.mkv", 0)
	keep := tc.Keep(t, tc.A, athome.Target{Series: check.Must(tc.Series(ctx, tc.A, nil))(t)[0].Key})
	later := tc.NewFile(t, tc.A, "Dark S02E01.mkv", tc.NewFolder(t, tc.A, "Season 2", 0))
	tc.WantKept(t, "Dark S01E01.mkv", "Dark S01E02.mkv", "Dark S01E10.mkv", "Dark S02E01.mkv")
	check.OK(t, tc.Keeps.RecordEpisodes(ctx))

	// One episode with the name of another series does not add that series.
	rename(t, tc, first, "Lost S01E09.mkv")
	tc.WantKept(t, "Dark S01E02.mkv", "Dark S01E10.mkv", "Dark S02E01.mkv", "Lost S01E09.mkv")

	// No episode is released while the series is renamed and moved, file by file.
	for i, f := range []teleplay.File{first, second, tenth, later} {
		rename(t, tc, f, fmt.Sprintf("Dunkel S01E0%d.mkv", i+1))
		check.Must(tc.MoveFiles(ctx, tc.A, []int32{f.ID}, 0, true))(t)
		check.Equal(t, len(check.Must(tc.Keeps.Files(ctx))(t)), 4)
	}
	check.OK(t, tc.PurgeFolder(ctx, tc.A, folder, nil))
	key := check.Must(tc.Series(ctx, tc.A, nil))(t)[0].Key
	check.Equal(t, check.Must(tc.Keeps.Covered(ctx, tc.A))(t).Series, map[string]bool{key: true})
	check.Equal(t, tc.Keep(t, tc.A, athome.Target{Series: key}).ID, keep.ID)
	check.OK(t, tc.Keeps.RecordEpisodes(ctx))
	changed := tc.Changed()
	check.OK(t, tc.Keeps.RecordEpisodes(ctx))
	check.Equal(t, tc.Changed() == changed, true) // without news, nothing is written

	for _, f := range []teleplay.File{first, second, tenth, later} {
		check.OK(t, tc.PurgeFile(ctx, tc.A, f.ID))
	}
	wantKeeps(t, tc, tc.A, false)
	tc.NewFile(t, tc.A, "Dark S03E01.mkv", 0)
	tc.NewFile(t, tc.A, "Dunkel S03E01.mkv", 0)
	document(t, tc, tc.A, "Dunkel S03E01.de.srt", 0)
	tc.WantKept(t, "Dunkel S03E01.de.srt", "Dunkel S03E01.mkv")
	wantKeeps(t, tc, tc.A, false, "series Dunkel 2")
}

// The folders name this series, and its files do not.
func TestKeptSeriesOfFolder(t *testing.T) { catalogtest.Run(t, testKeptSeriesOfFolder) }

func testKeptSeriesOfFolder(t *testing.T, tc *catalogtest.Catalog) {
	ids := tc.AddPaths(t, tc.A, "Kite/Season 1/01 - Pilot.mkv", "Kite/Season 2/01 - Return.mkv", "Tide/Season 1/01 - Start.mkv")
	key := tc.WorkOfFile(t, tc.A, ids["Kite/Season 1/01 - Pilot.mkv"]).SeriesKey
	tc.Keep(t, tc.A, athome.Target{Series: key, Season: 2})
	tc.NewFile(t, tc.A, "02 - Storm.mkv", ids["Kite/Season 2"])
	tc.WantKept(t, "01 - Return.mkv", "02 - Storm.mkv")
	wantKeeps(t, tc, tc.A, false, "season Kite 2")
	_, err := tc.Keeps.Add(t.Context(), tc.B, athome.Target{Series: key})
	check.Error(t, err, teleplay.ErrNotFound, "")
}

func TestKeptSeason(t *testing.T) { catalogtest.Run(t, testKeptSeason) }

func testKeptSeason(t *testing.T, tc *catalogtest.Catalog) {
	first, second := tc.NewFile(t, tc.A, "Dark S01E01.mkv", 0), tc.NewFile(t, tc.A, "Dark S02E01.mkv", 0)
	special := tc.NewFile(t, tc.A, "Dark S00E01.mkv", 0)
	season := tc.Keeps.Targets(second)[1]
	check.Equal(t, []int{season.Season, tc.Keeps.Targets(special)[1].Season,
		len(tc.Keeps.Targets(teleplay.File{Name: "Toy Story 2.mkv", Kind: teleplay.Video}))}, []int{2, 1, 1})
	tc.Keep(t, tc.A, season)
	tc.NewFile(t, tc.A, "Dark S02E02.mkv", 0)
	tc.NewFile(t, tc.A, "Dark S03E01.mkv", 0)
	tc.WantKept(t, "Dark S02E01.mkv", "Dark S02E02.mkv")
	check.Equal(t, check.Must(tc.Keeps.Covered(t.Context(), tc.A))(t).Series, map[string]bool{})
	tc.Keep(t, tc.A, tc.Keeps.Targets(first)[1])
	tc.WantKept(t, "Dark S02E01.mkv", "Dark S02E02.mkv", "Dark S00E01.mkv", "Dark S01E01.mkv")
	season.Season = 4
	_, err := tc.Keeps.Add(t.Context(), tc.A, season)
	check.Error(t, err, teleplay.ErrNotFound, "")
}

func TestKeepsInCopy(t *testing.T) { catalogtest.Run(t, testKeepsInCopy) }

func testKeepsInCopy(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	folder := tc.NewFolder(t, tc.A, "Films", 0)
	tc.NewFile(t, tc.A, "Alien.mkv", folder)
	tc.Share(t, tc.A, folder, teleplay.Share{})
	episode := tc.NewFile(t, tc.A, "Dark S01E01.mkv", 0)
	keeps := []athome.Keep{tc.Keep(t, tc.B, athome.Target{Folder: folder}), tc.Keep(t, tc.A, tc.Keeps.Targets(episode)[2])}
	rename(t, tc, episode, "Dunkel S01E01.mkv")
	check.OK(t, tc.Keeps.SetLimit(ctx, 5<<40))
	path := filepath.Join(t.TempDir(), "copy")
	check.OK(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.Clock.Now()}))
	restore := func() {
		restored, _ := tc.RestoreCopy(t, path)
		check.OK(t, tc.Overwrite(ctx, restored))
		check.OK(t, tc.Close())
		tc.Open(t)
	}

	check.OK(t, tc.Keeps.Remove(ctx, tc.B, keeps[0].ID, false))
	check.OK(t, tc.Keeps.SetLimit(ctx, 0))
	restore()
	tc.NewFile(t, tc.A, "Dunkel S01E02.mkv", 0)
	tc.WantKept(t, "Alien.mkv", "Dunkel S01E01.mkv", "Dunkel S01E02.mkv")
	check.Equal(t, check.Must(tc.Keeps.Limit(ctx))(t), int64(5<<40))

	check.OK(t, catalogtest.MakeCopyOlder(ctx, path, 24))
	restore()
	tc.WantKept(t)
	check.Equal(t, check.Must(tc.Keeps.Limit(ctx))(t), int64(0))
	tc.Keep(t, tc.A, athome.Target{Folder: folder})
	tc.WantKept(t, "Alien.mkv")
}

func TestPostFilter(t *testing.T) { catalogtest.Run(t, testPostFilter) }

func testPostFilter(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	shared := tc.NewFolder(t, tc.B, "Shared", 0)
	tc.Share(t, tc.B, shared, teleplay.Share{})
	large := check.Must(tc.AddSegmented(t, tc.A, "Film large.mkv", catalogtest.SegmentsFrom(900, 2)))(t)
	filter := &teleplay.PostFilter{Posts: []int32{77, 900, 901}, Matches: func(f teleplay.File) bool {
		return f.Name != "Film half.mkv" && (f.ID != large.ID || len(f.Segments) == 2)
	}}
	add := func(user int32, name string, folder int32) teleplay.File {
		tc.NewFile(t, user, "Not "+name, folder)
		f := tc.NewFile(t, user, name, folder)
		filter.Posts = append(filter.Posts, f.Message)
		return f
	}
	add(tc.A, "Film half.mkv", 0)
	add(tc.B, "Film private.mkv", 0)
	add(tc.B, "Film shared.mkv", shared)
	check.OK(t, tc.TrashFile(ctx, tc.A, add(tc.A, "Film trashed.mkv", 0).ID))
	favorite := add(tc.A, "Dark S01E01.mkv", 0)
	add(tc.A, "Dark S01E01 1080p.mkv", 0)
	tc.NewFile(t, tc.A, "Dark S01E02.mkv", 0)
	check.Must(tc.ChangeFile(ctx, tc.A, favorite.ID, teleplay.FileChange{Favorite: new(true)}))(t)

	all := []string{"Dark S01E01.mkv", "Dark S01E01 1080p.mkv", "Film large.mkv", "Film shared.mkv"}
	check.Equal(t, tc.Listed(t, tc.A, teleplay.FileQuery{Posts: filter}), all)
	check.Equal(t, tc.Listed(t, tc.A, teleplay.FileQuery{Posts: filter, Folder: &shared}), all[3:])
	check.Equal(t, tc.Listed(t, tc.A, teleplay.FileQuery{Posts: filter, Search: "film"}), all[2:])
	check.Equal(t, tc.Listed(t, tc.A, teleplay.FileQuery{Posts: filter, HideEpisodes: true}), all[2:])
	check.Equal(t, tc.Listed(t, tc.A, teleplay.FileQuery{Posts: filter, Marks: teleplay.Marks{Favorite: new(true)}}), all[:1])
	check.Equal(t, len(tc.Listed(t, tc.A, teleplay.FileQuery{Posts: &teleplay.PostFilter{}})), 0)
	q := teleplay.FileQuery{Posts: filter, Sort: "name", Asc: true, PerPage: 1}
	for i := range all {
		byNumber := q
		byNumber.Cursor, byNumber.Page = "", i+1
		page := check.Must(tc.Files(ctx, tc.A, q))(t)
		check.Equal(t, []any{catalogtest.FileNames(page.Files), page.Total, page.NextCursor == ""}, []any{all[i : i+1], 4, i == 3})
		check.Equal(t, check.Must(tc.Files(ctx, tc.A, byNumber))(t).Files, page.Files)
		q.Cursor = page.NextCursor
	}

	series := check.Must(tc.Series(ctx, tc.A, nil))(t)
	for _, posts := range [][]int32{filter.Posts, filter.Posts[len(filter.Posts)-2:]} { // more posts than episodes, and fewer
		stored := &teleplay.PostFilter{Posts: posts, Matches: func(f teleplay.File) bool { return slices.Contains(posts, f.Message) }}
		check.Equal(t, check.Must(tc.Keeps.CountEpisodes(ctx, series, stored))(t), []int{1})
	}
}
