package catalog_test

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/media/playback"
)

func (tc *testCatalog) profile(t *testing.T, user int32, maxAge *int, folders ...int32) int32 {
	t.Helper()
	return must(tc.Profiles().Add(t.Context(), teleplay.Profile{User: user, Name: "Mia", Folders: folders, MaxAge: maxAge}))(t).ID
}

func (tc *testCatalog) changeProfile(t *testing.T, user, id int32, c teleplay.ProfileChange) teleplay.Profile {
	t.Helper()
	return must(tc.Profiles().Change(t.Context(), user, id, c))(t)
}

func testProfiles(t *testing.T, tc *testCatalog) {
	ctx, profiles := t.Context(), tc.Profiles()
	own, shared, foreign := tc.folder(t, tc.a, "Own", 0), tc.folder(t, tc.b, "Shared", 0), tc.folder(t, tc.b, "Foreign", 0)
	tc.share(t, tc.b, shared, teleplay.Share{})
	mia := must(profiles.Add(ctx, teleplay.Profile{User: tc.a, Name: " Mia ", Folders: []int32{own, shared, own}, MaxAge: new(0)}))(t)
	equal(t, mia, teleplay.Profile{ID: mia.ID, User: tc.a, Name: "Mia", Folders: []int32{min(own, shared), max(own, shared)}, MaxAge: new(0)})
	guest := must(profiles.Add(ctx, teleplay.Profile{User: tc.a, Name: "Guest"}))(t)
	equal(t, []bool{mia.IsChild(), guest.IsChild()}, []bool{true, false})

	for _, bad := range []teleplay.Profile{{Name: " "}, {Name: "a\nb"}, {Name: strings.Repeat("ä", 41)}, {Name: "x", MaxAge: new(-1)}, {Name: "x", MaxAge: new(200)}, {Name: "x", Folders: []int32{0}}} {
		bad.User = tc.a
		_, err := profiles.Add(ctx, bad)
		wantErr(t, err, teleplay.ErrInvalid, "")
	}
	for _, folder := range []int32{foreign, 77} {
		_, err := profiles.Change(ctx, tc.a, mia.ID, teleplay.ProfileChange{Folders: &[]int32{folder}})
		wantErr(t, err, teleplay.ErrNotFound, "")
	}
	for _, user := range []int32{tc.b, mia.ID} {
		_, err := profiles.Get(ctx, user, mia.ID)
		wantErr(t, err, teleplay.ErrNotFound, "")
		_, err = profiles.Change(ctx, user, mia.ID, teleplay.ProfileChange{Name: new("x")})
		wantErr(t, err, teleplay.ErrNotFound, "")
		wantErr(t, profiles.Delete(ctx, user, mia.ID), teleplay.ErrNotFound, "")
		equal(t, len(must(profiles.List(ctx, user))(t)), 0)
	}
	equal(t, must(profiles.List(ctx, tc.a))(t), []teleplay.Profile{mia, guest})

	mia.Name, mia.MaxAge = "Maja", nil
	equal(t, tc.changeProfile(t, tc.a, mia.ID, teleplay.ProfileChange{Name: &mia.Name, MaxAge: &mia.MaxAge}), mia)
	equal(t, must(profiles.Get(ctx, tc.a, mia.ID))(t), mia)
	for range 18 {
		tc.profile(t, tc.a, nil)
	}
	_, err := profiles.Add(ctx, teleplay.Profile{User: tc.a, Name: "x"})
	wantErr(t, err, teleplay.ErrConflict, "")
}

// No list of people has a profile, and the id of a profile changes nothing in the library.
func testProfilesAreNoPeople(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	ids, theirs := tc.addPaths(t, tc.a, "Kids/Tide (2001).mkv"), tc.addPaths(t, tc.b, "Open/Kite (2002).mkv")
	file, folder := ids["Kids/Tide (2001).mkv"], ids["Kids"]
	tc.share(t, tc.b, theirs["Open"], teleplay.Share{CanAdd: true})
	for _, id := range []int32{tc.profile(t, tc.a, nil), tc.profile(t, tc.a, nil, folder, theirs["Open"])} {
		users, total, err := tc.Users(ctx, 1, 10)
		ok(t, err)
		equal(t, []int{len(users), total, len(must(tc.OtherUsers(ctx, tc.b))(t))}, []int{2, 2, 1})
		_, err = tc.User(ctx, id)
		wantErr(t, err, teleplay.ErrNotFound, "")
		wantErr(t, tc.SetShares(ctx, tc.b, theirs["Open"], []teleplay.Share{{Member: id}}), teleplay.ErrInvalid, "")

		revs := []int64{tc.rev(t, tc.a), tc.rev(t, tc.b)}
		failed := func(_ any, err error) error { return err }
		for name, err := range map[string]error{
			"Add":          failed(tc.Profiles().Add(ctx, teleplay.Profile{User: id, Name: "x"})),
			"AddFolder":    failed(tc.AddFolder(ctx, id, "x", theirs["Open"])),
			"AddUpload":    failed(tc.AddUpload(ctx, teleplay.ResumableUpload{User: id, Folder: theirs["Open"], Name: "x", Size: 1})),
			"AddLink":      failed(tc.AddLink(ctx, tc.link("x", id, file, 0))),
			"ChangeFile":   failed(tc.ChangeFile(ctx, id, file, teleplay.FileChange{Name: new("x")})),
			"ChangeFolder": failed(tc.ChangeFolder(ctx, id, folder, teleplay.FolderChange{Name: new("x")})),
			"MoveFiles":    failed(tc.MoveFiles(ctx, id, []int32{file}, 0, false)),
			"Keep":         failed(tc.Keeps().Add(ctx, id, athome.Target{Folder: folder})),
			"TrashFile":    tc.TrashFile(ctx, id, file),
			"PurgeFolder":  tc.PurgeFolder(ctx, id, folder, nil),
			"leave":        tc.TrashFolder(ctx, id, theirs["Open"], nil),
			"SetShares":    tc.SetShares(ctx, id, folder, []teleplay.Share{{}}),
			"SetAge":       tc.Works().Details().SetAge(ctx, id, tc.workOfFile(t, id, file).ID, new(0)),
		} {
			if err == nil {
				t.Errorf("%s succeeds for a profile", name)
			}
		}
		equal(t, must(tc.AddThumb(ctx, id, file, teleplay.Thumb{Bytes: []byte("JPEG")}))(t).ThumbETag, "")
		equal(t, []int64{tc.rev(t, tc.a), tc.rev(t, tc.b)}, revs)
		equal(t, len(must(tc.Usage(ctx, id))(t)), 0)

		ok(t, tc.Profiles().Delete(ctx, tc.a, id))
		_, err = tc.File(ctx, id, theirs["Open/Kite (2002).mkv"]) // a share for everybody is not for a deleted profile
		wantErr(t, err, teleplay.ErrNotFound, "")
	}
}

// markEpisode stores one of everything that belongs to a profile.
func (tc *testCatalog) markEpisode(t *testing.T, user, episode int32, position float64, language string) {
	t.Helper()
	ctx := t.Context()
	tc.watchUntil(t, user, episode, position)
	ok(t, tc.MarkFiles(ctx, user, []int32{episode}, teleplay.Marks{Favorite: new(true)}))
	ok(t, tc.Languages().Set(ctx, user, playback.Languages{Audio: []string{language}}))
	ok(t, tc.Languages().ChangeSeries(ctx, user, tc.workOfFile(t, user, episode).ID, func(c *playback.SeriesChoice) { c.SubtitlesOff = true }))
	must(tc.Once(ctx, user, "key", []byte("x"), func(context.Context) ([]byte, error) { return []byte("y"), nil }))(t)
}

func (tc *testCatalog) marksOf(t *testing.T, user, episode int32) string {
	t.Helper()
	ctx := t.Context()
	return fmt.Sprint(must(tc.Progress(ctx, user, episode))(t).Position, tc.listed(t, user, teleplay.FileQuery{Marks: teleplay.Marks{Favorite: new(true)}}),
		must(tc.Languages().Of(ctx, user))(t).Audio, must(tc.Languages().OfSeries(ctx, user, tc.workOfFile(t, user, episode).ID))(t).SubtitlesOff, fileNames(must(tc.NextUp(ctx, user, 5))(t)))
}

const noMarks = "0 [] [] false []"

func testMarksOfProfiles(t *testing.T, tc *testCatalog) {
	ids := tc.addPaths(t, tc.a, "Kids/Kite S01E01.mkv", "Kids/Kite S01E02.mkv")
	first := ids["Kids/Kite S01E01.mkv"]
	adult, child := tc.profile(t, tc.a, nil), tc.profile(t, tc.a, nil, ids["Kids"])
	rev := tc.rev(t, tc.a)
	tc.markEpisode(t, child, first, 7200, "de")
	equal(t, []string{tc.marksOf(t, tc.a, first), tc.marksOf(t, adult, first)}, []string{noMarks, noMarks})
	equal(t, tc.rev(t, tc.a), rev)

	rev = tc.rev(t, adult)
	tc.markEpisode(t, tc.a, first, 3000, "fr")
	equal(t, tc.marksOf(t, adult, first), noMarks)
	equal(t, tc.rev(t, adult), rev)
	equal(t, tc.marksOf(t, child, first), "7200 [Kite S01E01.mkv] [de] true [Kite S01E02.mkv]")
	ok(t, tc.Profiles().Delete(t.Context(), tc.a, child))
	equal(t, tc.marksOf(t, tc.a, first), "3000 [Kite S01E01.mkv] [fr] true []")
}

// A restored child has its marks and its limits at once, also before the files are grouped again.
func testProfilesInCopy(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	f := newFamily(t, tc)
	episode := f.ids["Home/Kids/Kite S01E01.mkv"]
	tc.markEpisode(t, f.child, episode, 7200, "de")
	ok(t, tc.Parts().AppSettings.Set(ctx, f.child, "app", "theme", "dark"))
	profiles, marks := must(tc.Profiles().List(ctx, tc.a))(t), tc.marksOf(t, f.child, episode)
	ok(t, tc.Profiles().SetPIN(ctx, tc.a, "hash"))
	path := filepath.Join(t.TempDir(), "copy")
	ok(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.clock.Now()}))
	ok(t, tc.Profiles().Delete(ctx, tc.a, f.child))
	ok(t, tc.Profiles().SetPIN(ctx, tc.a, ""))
	tc.profile(t, tc.a, nil)

	restored, _ := tc.restoreCopy(t, path)
	ok(t, tc.Overwrite(ctx, restored))
	ok(t, tc.Close())
	tc.open(t)
	_, err := tc.File(ctx, f.child, f.ids["Home/Kids/Night (1979).en.srt"])
	wantErr(t, err, teleplay.ErrNotFound, "")
	equal(t, must(tc.Profiles().List(ctx, tc.a))(t), profiles)
	equal(t, tc.marksOf(t, f.child, episode), marks)
	equal(t, must(tc.Parts().AppSettings.Of(ctx, f.child, "app", "theme"))(t), "dark")
	equal(t, tc.listed(t, f.child, teleplay.FileQuery{}), baseNames(seenByChild))
	equal(t, len(must(tc.OtherUsers(ctx, tc.a))(t)), 1)
	equal(t, must(tc.User(ctx, tc.a))(t).HasPIN, true)
}

func testLengthFromProfile(t *testing.T, tc *testCatalog) {
	u := tc.upload(tc.a, "Tide.mkv")
	u.File.Folder, u.File.Duration = tc.folder(t, tc.a, "Kids", 0), 0
	file := must(tc.AddFile(t.Context(), u))(t).ID
	lengthAfter := func(profile int32) float64 {
		must(tc.SaveProgress(t.Context(), profile, file, teleplay.ProgressUpdate{Position: 1, Duration: 500}))(t)
		return must(tc.File(t.Context(), tc.a, file))(t).Duration
	}
	equal(t, lengthAfter(tc.profile(t, tc.a, nil, u.File.Folder)), 0.0) // a child changes nothing
	equal(t, lengthAfter(tc.profile(t, tc.a, nil)), 500.0)
}
