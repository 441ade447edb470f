package catalog_test

import (
	"context"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/works/lists"
)

func TestGateForKeptBytes(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){
		"side effects":  testSideEffectsReleaseNoLastCopy,
		"lost channel":  testLastCopiesOfALostChannel,
		"detach":        testDetachLeavesLastCopies,
		"cached":        testDetachLeavesCachedLastCopies,
		"protected":     testProtectionOutlivesItsChannel,
		"unknown posts": testUnknownPostsStay,
		"earlier state": testGateInAnEarlierDatabase,
		"versions":      testVersionsThatPlay,
		"parts":         testPartsThatPlay,
		"uploads":       testUnsentFilesAreUnsafe,
		"companions":    testKeepsHaveCompanions,
	})
}

// surroundings are the disks and the Telegram of a catalog.
type surroundings struct {
	t       *testing.T
	tc      *testCatalog
	copies  map[int32]whereabouts.Copy // by the numbers of posts
	deleted []int32                    // posts whose deletion nobody has noticed
	outage  bool
}

func (tc *testCatalog) surround(t *testing.T, kept ...teleplay.File) *surroundings {
	s := &surroundings{t: t, tc: tc, copies: map[int32]whereabouts.Copy{}}
	for _, f := range kept {
		s.copies[f.Message] = whereabouts.Kept
	}
	tc.Parts().Disks, tc.Parts().Telegram = s, s
	return s
}

func (s *surroundings) CopyOf(f teleplay.File) whereabouts.Copy        { return s.copies[f.Message] }
func (s *surroundings) HasAllAnywhere(f teleplay.File) bool            { return s.CopyOf(f) >= whereabouts.Cached }
func (s *surroundings) PostsAnywhere() []int32                         { return slices.Sorted(maps.Keys(s.copies)) }
func (s *surroundings) Trouble() (map[int64]whereabouts.Refusal, bool) { return nil, s.outage }

func (s *surroundings) ReadPosts(_ context.Context, numbers []int32) (found []teleplay.Post) {
	for _, number := range numbers {
		if !slices.Contains(s.deleted, number) {
			found = append(found, teleplay.Post{Update: teleplay.Update{Message: number, Media: &teleplay.Media{}}})
		}
	}
	return found
}

func (s *surroundings) Confirm(ctx context.Context, _ []int32) error {
	return s.tc.MarkMissing(ctx, s.deleted, nil)
}

func (s *surroundings) releases(f teleplay.File) bool {
	return len(must(s.tc.Parts().Keeps.Releasable(s.t.Context(), []posts.Key{f.Posts()[0].Key()}))(s.t)) > 0
}

// care returns the keeps of the user a afterwards, and the number of new notices.
func (s *surroundings) care() (keeps []athome.Keep, notices int) {
	ctx := s.t.Context()
	before := must(s.tc.Jobs(ctx))(s.t).Replies
	for range 2 { // the second call must find nothing to do
		must(s.tc.Parts().Keeps.CareForLastCopies(ctx))(s.t)
	}
	return must(s.tc.Keeps().List(ctx, s.tc.a, false))(s.t), must(s.tc.Jobs(ctx))(s.t).Replies - before
}

func (c testChannel) setRefusal(refusal attach.State) {
	state := c.followed()
	state.Refusal = refusal
	c.tc.clock.advance(time.Second)
	ok(c.t, c.part.SetAccess(c.t.Context(), state))
}

func testSideEffectsReleaseNoLastCopy(t *testing.T, tc *testCatalog) {
	ctx, shared := t.Context(), tc.folder(t, tc.a, "Shared", 0)
	for name, keepAndLose := range map[string]func(f teleplay.File, lose func()){
		"Ended Share (2001).mkv": func(f teleplay.File, lose func()) {
			tc.share(t, tc.a, shared, teleplay.Share{})
			tc.keep(t, tc.b, athome.Target{File: f.ID})
			lose()
			tc.share(t, tc.a, shared)
		},
		"Removed Profile (2002).mkv": func(f teleplay.File, lose func()) {
			profile := tc.profile(t, tc.a, nil)
			tc.keep(t, tc.a, athome.Target{List: tc.listOfWorks(t, profile, f), ListUser: profile})
			lose()
			ok(t, tc.Profiles().Delete(ctx, tc.a, profile))
		},
		"Removed List (2003).mkv": func(f teleplay.File, lose func()) {
			list := tc.listOfWorks(t, tc.a, f)
			tc.keep(t, tc.a, athome.Target{List: list, ListUser: tc.a})
			lose()
			ok(t, tc.Parts().Lists.Delete(ctx, tc.a, list))
		},
		"Stopped Without Warning (2004).mkv": func(f teleplay.File, _ func()) {
			ok(t, tc.Keeps().Remove(ctx, tc.a, tc.keep(t, tc.a, athome.Target{File: f.ID}).ID, false))
		},
	} {
		f := tc.addAt(t, tc.a, name)
		must(tc.MoveFiles(ctx, tc.a, []int32{f.ID}, shared, true))(t)
		s := tc.surround(t, f)
		equal(t, s.releases(f), true)
		s.deleted = []int32{f.Message}
		keepAndLose(f, func() { ok(t, tc.MarkMissing(ctx, s.deleted, nil)) })
		released := s.releases(f)
		keeps, notices := s.care()
		if released || len(keeps) != 1 || keeps[0].Target.File != f.ID || notices != 1 {
			t.Fatalf("%s: released = %v, and the owner has %d notices and the keeps %v", name, released, notices, keeps)
		}
		ok(t, tc.Keeps().Remove(ctx, tc.a, keeps[0].ID, false))
		keeps, _ = s.care()
		equal(t, []any{len(keeps), s.releases(f)}, []any{0, true})
	}
}

func testLastCopiesOfALostChannel(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	c.post(channelPost(1, "cached", 5), channelPost(2, "kept", 6), channelPost(3, "nowhere", 7))
	files, stored := c.want("cached", "kept", "nowhere"), tc.file(t, tc.a, "stored", 0)
	s, keep := tc.surround(t, files[1]), tc.keep(t, tc.a, athome.Target{File: files[1].ID})
	s.copies[files[0].Message], s.copies[stored.Message] = whereabouts.Cached, whereabouts.Cached
	wantHeld := func(want ...teleplay.File) {
		t.Helper()
		_, notices := s.care()
		held, _, err := tc.Parts().Keeps.Gone(ctx)
		equal(t, []any{fileNames(held), notices, err}, []any{fileNames(want), 0, nil})
	}
	c.setRefusal(attach.NoAccess)
	wantHeld(files[0])
	s.copies[files[0].Message] = whereabouts.Kept
	wantHeld(files[0])
	ok(t, c.part.Available(ctx, files[0]))
	wantErr(t, c.part.Available(ctx, files[2]), teleplay.ErrUnavailable, "channel_unavailable")
	equal(t, must(tc.Parts().Keeps.LastCopies(ctx, tc.a, c.Folder))(t).Bytes, int64(11))
	equal(t, must(tc.Parts().Keeps.LastCopies(ctx, tc.b, 0))(t).Bytes, int64(0))

	equal(t, s.releases(files[1]), false)
	ok(t, tc.Keeps().Remove(ctx, tc.a, keep.ID, false))
	equal(t, s.releases(files[1]), true)
	c.setRefusal("")
	wantHeld()
	equal(t, s.releases(files[0]), true)

	c.setRefusal(attach.NoAccess) // the release counted only for the first loss
	ok(t, tc.TrashFile(ctx, tc.a, files[1].ID))
	equal(t, must(tc.Parts().Keeps.LastCopies(ctx, tc.a, 0))(t).InTrash, []int32{files[1].ID})
	equal(t, s.releases(files[1]), false)
	ok(t, tc.PurgeFile(ctx, tc.a, files[1].ID))
	equal(t, s.releases(files[1]), true)
}

func testDetachLeavesLastCopies(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	c.post(channelPost(1, "deleted", 5), channelPost(2, "given away", 6), channelPost(3, "not fetched", 7), channelPost(4, "safe", 8))
	files := c.want("deleted", "given away", "not fetched", "safe")
	s := tc.surround(t, files[0], files[1], files[3])
	s.deleted = []int32{files[0].Message, files[2].Message}
	tc.keep(t, tc.a, athome.Target{Folder: c.Folder})
	tc.share(t, tc.a, c.Folder, teleplay.Share{})
	gifts := tc.folder(t, tc.b, "Gifts", 0)
	tc.share(t, tc.b, gifts, teleplay.Share{CanAdd: true})
	must(tc.MoveFiles(ctx, tc.a, []int32{files[1].ID}, gifts, true))(t)
	tc.share(t, tc.b, gifts)

	c.detach()
	equal(t, c.want("deleted")[0].ID, files[0].ID)
	equal(t, fileNames(must(tc.Files(ctx, tc.b, teleplay.FileQuery{}))(t).Files), []string{"given away"})
	equal(t, must(tc.Parts().Keeps.LastCopies(ctx, tc.b, gifts))(t).Bytes, int64(6))
	keeps, notices := s.care()
	equal(t, []any{len(keeps), notices, s.releases(files[0]), s.releases(files[1]), s.releases(files[3])}, []any{1, 2, false, false, true})
	must(tc.restoredCopy(t).File(ctx, tc.a, files[0].ID))(t)
}

func testDetachLeavesCachedLastCopies(t *testing.T, tc *testCatalog) {
	c, s := tc.attachChannel(t), tc.surround(t)
	c.post(channelPost(1, "deleted", 5), channelPost(2, "safe", 6))
	for _, f := range c.want("deleted", "safe") {
		s.copies[f.Message] = whereabouts.Cached
	}
	c.apply(attach.Batch{Deleted: []int32{1}})
	s.deleted = []int32{c.want("deleted", "safe")[0].Message}
	c.detach()
	c.want("deleted")
}

func testProtectionOutlivesItsChannel(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	c.post(channelPost(1, "kept", 5))
	f := c.want("kept")[0]
	tc.surround(t, f)
	ok(t, tc.Parts().Moves.Ask(ctx, f.ID))
	for _, event := range []func(){func() { c.setRefusal(attach.Protected) }, func() { c.setRefusal(attach.NoAccess) }, c.detach} {
		event()
		wantErr(t, c.part.Available(ctx, f), teleplay.ErrUnavailable, "channel_unavailable")
		equal(t, must(tc.Parts().Keeps.LastCopies(ctx, tc.a, 0))(t).Bytes, int64(0))
		equal(t, must(tc.Parts().Moves.Files(ctx, []int32{f.ID}))(t)[0].Channel.ForbidsSaving, true)
	}
}

func testUnknownPostsStay(t *testing.T, tc *testCatalog) {
	deleted, unknown := tc.file(t, tc.a, "deleted", 0), teleplay.File{Message: 9999}
	s := tc.surround(t)
	ok(t, tc.PurgeFile(t.Context(), tc.a, deleted.ID))
	equal(t, []bool{s.releases(deleted), s.releases(unknown)}, []bool{true, false})
	tc.clock.advance(29 * 24 * time.Hour)
	equal(t, s.releases(unknown), false)
	tc.clock.advance(2 * 24 * time.Hour)
	equal(t, s.releases(unknown), true)
}

func testVersionsThatPlay(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	c.post(channelPost(1, "Tide (2001) 1080p.mkv", 50))
	large, small := c.want("Tide (2001) 1080p.mkv")[0], tc.addAt(t, tc.a, "Tide (2001) 720p.mkv")
	s, list := tc.surround(t, small), tc.listOfWorks(t, tc.a, small)
	tc.keep(t, tc.a, athome.Target{List: list, ListUser: tc.a})
	want := func(plays, kept teleplay.File) {
		t.Helper()
		equal(t, fileNames(must(tc.Parts().Lists.Queue(ctx, tc.a, list, lists.Order{}))(t)), []string{plays.Name})
		equal(t, fileNames(must(tc.Keeps().Files(ctx))(t)), []string{kept.Name})
	}
	s.outage = true
	want(small, large)
	s.outage = false
	want(large, large)
	c.setRefusal(attach.NoAccess)
	want(small, small)
	c.setRefusal("")
	want(large, large)
	s.copies[large.Message] = whereabouts.Kept
	c.setRefusal(attach.NoAccess)
	want(large, large)
}

func testPartsThatPlay(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	c.post(channelPost(1, "Tide (2001).mkv", 50))
	whole, first, second := c.want("Tide (2001).mkv")[0], tc.addAt(t, tc.a, "Tide (2001) cd1.mkv"), tc.addAt(t, tc.a, "Tide (2001) cd2.mkv")
	equal(t, tc.viewOfWork(t, first).Play.ID, whole.ID)
	c.setRefusal(attach.NoAccess)
	equal(t, tc.viewOfWork(t, first).Play.ID, first.ID)
	c.setRefusal("")
	must(tc.SaveProgress(ctx, tc.a, first.ID, teleplay.ProgressUpdate{Position: 600, Duration: 3000}))(t)
	ok(t, tc.MarkMissing(ctx, []int32{second.Message}, nil))
	equal(t, tc.viewOfWork(t, first).Play.ID, whole.ID)
}

func testKeepsHaveCompanions(t *testing.T, tc *testCatalog) {
	var videos []teleplay.File
	for _, path := range []string{"Tide (2001)/Tide (2001).mkv", "Dark/Dark S01E01.mkv", "Dark/Dark S01E02.mkv",
		"Tide (2001)/movie.nfo", "Tide (2001)/poster.jpg", "Dark/tvshow.nfo", "Dark/Dark S01E01.nfo", "Dark/Dark S01E02.nfo"} {
		videos = append(videos, tc.addAt(t, tc.a, path))
	}
	for i, want := range [][]string{{"Tide (2001).mkv", "movie.nfo", "poster.jpg"}, {"Dark S01E01.mkv", "Dark S01E01.nfo", "tvshow.nfo"}} {
		equal(t, slices.Sorted(slices.Values(fileNames(tc.keep(t, tc.a, athome.Target{File: videos[i].ID}).Files))), want)
	}
}

func testUnsentFilesAreUnsafe(t *testing.T, tc *testCatalog) {
	o := originalOf("a.mkv", 1)
	f := tc.sendWithoutDoubt(t, o)
	ok(t, tc.MarkMissing(t.Context(), []int32{f.Message}, nil))
	ok(t, tc.Parts().Moves.Ask(t.Context(), f.ID))
	tc.wantState(t, tc.a, 0, o.File, sources.Result{State: sources.Present, File: f.ID, HasHash: true, Unsafe: true})
}

// The node that keeps the files is switched off, and the restored leader has never met it.
func testGateInAnEarlierDatabase(t *testing.T, tc *testCatalog) {
	c := tc.attachChannel(t)
	c.post(channelPost(1, "deleted", 5), channelPost(2, "edited", 6), channelPost(3, "given up", 7))
	files := c.want("deleted", "edited", "given up")
	ok(t, tc.PurgeFile(t.Context(), tc.a, files[2].ID))
	tc.keep(t, tc.a, athome.Target{Folder: c.Folder})
	ok(t, tc.Parts().Write(t.Context(), "make the recovery key", (*store.Tx).AddBackupState))
	tc.restoreItself(t)
	ok(t, tc.Parts().Keeps.ForgetGivenUpPosts(t.Context()))
	s := tc.surround(t)
	equal(t, s.releases(files[2]), false)

	c.part, s.deleted = tc.Parts().Channels, []int32{files[0].Message}
	c.post(channelPost(2, "other", 8))
	c.detach()
	c.wantSame(files[0], true)
	c.wantSame(files[1], true)
}
