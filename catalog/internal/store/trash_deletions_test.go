package store_test

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
)

var withAll = teleplay.TrashOptions{Companions: true, Folders: true}

// deletions returns the deletions of user A, and their descriptions.
func deletions(t *testing.T, tc *catalogtest.Catalog) (items []teleplay.Trashed, rows []string) {
	t.Helper()
	items, total, err := tc.Trash(t.Context(), tc.A, teleplay.TrashQuery{Page: 1, PerPage: 9, Grouped: true})
	check.OK(t, err)
	check.Equal(t, total, len(items))
	for _, i := range items {
		rows = append(rows, fmt.Sprintf("%s +%d, %d files", i.Name, i.Deletion.Others, i.Files))
	}
	return items, rows
}

func deleteFiles(t *testing.T, tc *catalogtest.Catalog, with teleplay.TrashOptions, ids ...int32) {
	t.Helper()
	tc.Clock.Advance(time.Second)
	check.Must(tc.TrashFiles(t.Context(), tc.A, ids, with))(t)
}

func restore(t *testing.T, tc *catalogtest.Catalog, files, folders []int32) {
	t.Helper()
	_, _, err := tc.Restore(t.Context(), tc.A, files, folders)
	check.OK(t, err)
}

// inPlace returns those paths of AddPaths whose file or folder is in the library, in its first folder.
func inPlace(t *testing.T, tc *catalogtest.Catalog, ids map[string]int32) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(ids)), func(p string) bool {
		return tc.StoredNumber(t, `SELECT count(*) FROM (SELECT id, folder_id, deleted_at FROM files
			UNION ALL SELECT id, parent_id, deleted_at FROM folders) f
			WHERE id = $1 AND coalesce(folder_id, 0) = $2 AND deleted_at IS NULL`, ids[p], ids[path.Dir(p)]) == 0
	})
}

func TestOneDeletionIsOneEntry(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		const film, poster = "Films/Ferry (2016)/Ferry (2016).mkv", "Films/Ferry (2016)/poster.png"
		ctx, ids := t.Context(), tc.AddPaths(t, tc.A, film, poster, "Films/Ferry (2016)/Subs/2_English.srt", "Heat (1995).mkv", "Heat (1995).en.srt",
			"Tides/Tides S01E01.mkv", "Tides/Tides S01E02.mkv", "Tides/Tides S01E03.mkv")
		before := inPlace(t, tc, ids)
		tc.Describe(t, nil)
		deleteFiles(t, tc, withAll, ids["Heat (1995).mkv"])
		deleteFiles(t, tc, withAll, ids["Tides/Tides S01E01.mkv"], ids["Tides/Tides S01E02.mkv"])
		deleteFiles(t, tc, withAll, ids[film])
		tc.Describe(t, nil)
		items, rows := deletions(t, tc)
		check.Equal(t, rows, []string{"Ferry (2016) +0, 3 files", "Tides S01E01.mkv +1, 2 files", "Heat +0, 2 files"})
		check.Equal(t, inPlace(t, tc, ids), []string{"Films", "Tides", "Tides/Tides S01E03.mkv"})
		check.Equal(t, len(trashNames(t, tc, tc.A)), 5)

		check.Equal(t, []int32{items[0].Deletion.Poster, items[1].Deletion.Poster}, []int32{ids[poster], 0})
		check.Equal(t, len(check.Must(tc.TrashPoster(ctx, tc.A, ids[poster]))(t).Bytes) > 0, true)
		_, err := tc.TrashPoster(ctx, tc.B, ids[poster])
		check.Error(t, err, teleplay.ErrNotFound, "")
		check.OK(t, tc.RestoreResent(ctx, tc.B, ids[film]))
		for user, want := range map[int32]int{tc.A: 3, tc.B: 0} {
			files, total, err := tc.Trash(ctx, user, teleplay.TrashQuery{Page: 1, PerPage: 2, Deleted: items[0].Deleted})
			check.OK(t, err)
			check.Equal(t, []int{len(files), total}, []int{min(want, 2), want})
		}

		for _, i := range items {
			restore(t, tc, i.Deletion.Files, i.Deletion.Folders)
		}
		check.Equal(t, inPlace(t, tc, ids), before)

		// An undo names only the files. A film that returns without the file of its poster has no poster.
		deleteFiles(t, tc, withAll, ids[film])
		tc.Describe(t, nil)
		restore(t, tc, []int32{ids[film]}, nil)
		tc.Describe(t, nil)
		check.Equal(t, tc.WorkOfFile(t, tc.A, ids[film]).Poster, "")
		restore(t, tc, slices.Collect(maps.Values(ids)), nil)
		check.Equal(t, inPlace(t, tc, ids), before)
	})
}

func TestDeletionHasTheCorrectedTitle(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ids := tc.AddPaths(t, tc.A, "Tides/Tides S01E01.mkv", "Tides/Tides S01E02.mkv")
		tc.Describe(t, nil)
		first, second := ids["Tides/Tides S01E01.mkv"], ids["Tides/Tides S01E02.mkv"]
		series := works.Correction{Kind: teleplay.WorkSeries, Title: "Harbour"}
		tc.Correct(t, series, teleplay.File{ID: first, User: tc.A}, teleplay.File{ID: second, User: tc.A})
		deleteFiles(t, tc, withAll, first, second)
		items, rows := deletions(t, tc)
		check.Equal(t, append(rows, items[0].FolderName), []string{"Harbour +0, 2 files", "Tides"})
	})
}

func TestOwnFolderGoesAlongWithItsEarlierTitle(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		const episode = "Shows/Tides/Season 1/Tides S01E01.mkv"
		ids := tc.AddPaths(t, tc.A, episode)
		tc.Describe(t, nil)
		tc.Correct(t, works.Correction{Kind: teleplay.WorkSeries, Title: "Harbour"}, teleplay.File{ID: ids[episode], User: tc.A})
		deleteFiles(t, tc, withAll, ids[episode])
		check.Equal(t, inPlace(t, tc, ids), []string{"Shows"})
	})
}

func TestDeletionContinues(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ids, continues := tc.AddPaths(t, tc.A, "Papers/a.txt", "b.txt", "c.txt"), teleplay.TrashOptions{Continues: true}
		check.OK(t, tc.TrashFolder(t.Context(), tc.A, ids["Papers"], nil))
		deleteFiles(t, tc, continues, ids["b.txt"])
		tc.Clock.Advance(time.Minute)
		deleteFiles(t, tc, continues, ids["c.txt"])
		_, rows := deletions(t, tc)
		check.Equal(t, rows, []string{"c.txt +0, 1 files", "Papers +1, 2 files"})

		restore(t, tc, []int32{ids["c.txt"]}, nil)
		check.Error(t, tc.PurgeTrashedFiles(t.Context(), tc.A, ids["b.txt"], ids["c.txt"]), teleplay.ErrConflict, "not_in_trash")
		check.Equal(t, trashNames(t, tc, tc.A), []string{"Papers", "b.txt"})
		check.OK(t, tc.PurgeTrashedFiles(t.Context(), tc.A, ids["b.txt"], ids["Papers/a.txt"]))
		check.Equal(t, len(check.Must(tc.ChannelDeletes(t.Context(), 9))(t)), 2)
	})
}

func TestRestoredFileGetsItsFolders(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ids := tc.AddPaths(t, tc.A, "Tides/Season 1/01.mp4", "Tides/Season 1/02.mp4", "Tides/Season 2/01.mp4")
		before := inPlace(t, tc, ids)
		deleteFiles(t, tc, withAll, ids["Tides/Season 1/02.mp4"])
		tc.Clock.Advance(time.Second)
		check.OK(t, tc.TrashFolder(t.Context(), tc.A, ids["Tides"], nil))
		restore(t, tc, []int32{ids["Tides/Season 1/02.mp4"]}, nil)
		check.Equal(t, inPlace(t, tc, ids), []string{"Tides", "Tides/Season 1", "Tides/Season 1/02.mp4"})
		items, rows := deletions(t, tc)
		check.Equal(t, append(rows, items[0].FolderName), []string{"Season 2 +1, 2 files", "Tides"})
		restore(t, tc, items[0].Deletion.Files, items[0].Deletion.Folders)
		check.Equal(t, inPlace(t, tc, ids), before)
	})
}

// An emptied folder stays while something needs it. After its owner has deleted it, a restored file must not open it to others again.
func TestNeededFolders(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx := t.Context()
		for name, need := range map[string]func(folder int32){
			"Share":  func(folder int32) { tc.Share(t, tc.A, folder, teleplay.Share{}) },
			"Link":   func(folder int32) { check.Must(tc.AddLink(ctx, tc.SampleLink("link", tc.A, 0, folder)))(t) },
			"Child":  func(folder int32) { tc.NewProfile(t, tc.A, nil, folder) },
			"Keep":   func(folder int32) { check.Must(tc.Keeps.Add(ctx, tc.A, athome.Target{Folder: folder}))(t) },
			"Saveto": func(folder int32) { check.OK(t, tc.BotFolders.Set(ctx, tc.A, folder)) },
			"Upload": func(folder int32) {
				check.Must(tc.AddUpload(ctx, teleplay.ResumableUpload{User: tc.A, Folder: folder, Name: "a.mkv", Size: 9}))(t)
			},
			"Moved": func(folder int32) {
				catalogtest.Exec(t, tc.OpenRaw(t), `INSERT INTO source_folders SELECT user_id, 77, name_key, id, true FROM folders WHERE id = $1`, folder)
			},
			"Channel": func(folder int32) {
				tc.AttachChannel(t)
				catalogtest.Exec(t, tc.OpenRaw(t), `UPDATE attached_channels SET folder_id = $1`, folder)
			},
		} {
			top := name + " (2001)"
			episode := top + "/Season 1/" + name + " S01E01.mkv"
			ids := tc.AddPaths(t, tc.A, episode)
			need(ids[top])
			deleteFiles(t, tc, withAll, ids[episode])
			check.Equal(t, inPlace(t, tc, ids), []string{top})
			tc.Clock.Advance(time.Second)
			check.OK(t, tc.TrashFolder(ctx, tc.A, ids[top], nil))
			restore(t, tc, []int32{ids[episode]}, nil)
			if back := len(inPlace(t, tc, ids)); back != map[string]int{"Keep": 3, "Upload": 3, "Moved": 3}[name] {
				t.Errorf("%s: %d of the file and its two folders are in their places", name, back)
			}
		}
	})
}

func TestOnlyTheFoldersOfAWorkGoAlong(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		files := []string{"Evenings/Heat (1995).mkv", "Desk/letter.txt", "Up (2009)/Up (2009).mkv"}
		ids := tc.AddPaths(t, tc.A, append(files, "Up (2009)/notes.txt", "Ran (1985)/Ran (1985).mkv")...)
		deleteFiles(t, tc, withAll, ids[files[0]], ids[files[1]], ids[files[2]])
		deleteFiles(t, tc, withCompanions, ids["Ran (1985)/Ran (1985).mkv"])
		check.Equal(t, inPlace(t, tc, ids), []string{"Desk", "Evenings", "Ran (1985)", "Up (2009)", "Up (2009)/notes.txt"})
	})
}

func TestMoveSaysWhatItHasRenamed(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ids := tc.AddPaths(t, tc.A, "Up (2009)/Up (2009).mkv", "Up (2009)/Up (2009).en.srt", "Up (2009)/poster.jpg")
		r := check.Must(tc.MoveFiles(t.Context(), tc.A, []int32{ids["Up (2009)/Up (2009).mkv"]}, 0, true))(t)
		check.Equal(t, r.Renamed, []teleplay.File{{ID: ids["Up (2009)/poster.jpg"], Name: "poster.jpg", Folder: ids["Up (2009)"]}})
	})
}

// A file that is only sent again must not bring a deleted folder back to those who see the folder above it.
func TestResentFileStaysPrivate(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ids := tc.AddPaths(t, tc.A, "Family/Horror/a.mkv", "Mine/Horror/b.mkv")
		tc.Share(t, tc.A, ids["Family"], teleplay.Share{})
		check.OK(t, tc.TrashFolders(t.Context(), tc.A, []int32{ids["Family/Horror"], ids["Mine/Horror"]}))
		check.OK(t, tc.RestoreResent(t.Context(), tc.A, ids["Family/Horror/a.mkv"]))
		check.OK(t, tc.RestoreResent(t.Context(), tc.A, ids["Mine/Horror/b.mkv"]))
		check.Equal(t, inPlace(t, tc, ids), []string{"Family", "Mine", "Mine/Horror", "Mine/Horror/b.mkv"})
		check.Equal(t, check.Must(tc.File(t.Context(), tc.A, ids["Family/Horror/a.mkv"]))(t).Folder, int32(0))
	})
}

func TestOnlyAWholeWorkGivesItsTitle(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ids := tc.AddPaths(t, tc.A, "Tides S01E01.mkv", "Tides S02E01.mkv", "Tides S02E02.mkv")
		deleteFiles(t, tc, withAll, ids["Tides S01E01.mkv"])
		deleteFiles(t, tc, withAll, ids["Tides S02E01.mkv"], ids["Tides S02E02.mkv"])
		_, rows := deletions(t, tc)
		check.Equal(t, rows, []string{"Tides S02E01.mkv +1, 2 files", "Tides S01E01.mkv +0, 1 files"})
	})
}

func TestFoldersReturnTogether(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ids := tc.AddPaths(t, tc.A, "Films/Up/Subs/a.txt", "Films/Ran/b.txt", "Films/Heat/c.txt")
		before := inPlace(t, tc, ids)
		check.OK(t, tc.TrashFolders(t.Context(), tc.A, []int32{ids["Films/Up"], ids["Films/Ran"], ids["Films/Heat"]}))
		tc.Clock.Advance(time.Second)
		later := tc.NewFolder(t, tc.A, "up", ids["Films"])
		check.OK(t, tc.TrashFolder(t.Context(), tc.A, later, nil))
		tc.NewFolder(t, tc.A, "Heat", ids["Films"])
		restore(t, tc, nil, []int32{ids["Films/Up"], ids["Films/Ran"], ids["Films/Heat"], later})
		check.Equal(t, inPlace(t, tc, ids), before)
		for id, name := range map[int32]string{later: "up", ids["Films/Up"]: "Up (2)", ids["Films/Ran"]: "Ran", ids["Films/Heat"]: "Heat (2)"} {
			check.Equal(t, check.Must(tc.Folder(t.Context(), tc.A, id))(t).Name, name)
		}
	})
}
