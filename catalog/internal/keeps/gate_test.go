package keeps_test

import (
	"context"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// surroundings are the disks and the Telegram of a catalog.
type surroundings struct {
	t       *testing.T
	tc      *catalogtest.Catalog
	copies  map[int32]whereabouts.Copy // by the numbers of posts
	deleted []int32                    // posts whose deletion nobody has noticed
	outage  bool

	inCabin map[int32]whereabouts.Copy // the copies of a second site
}

func surround(t *testing.T, tc *catalogtest.Catalog, kept ...teleplay.File) *surroundings {
	s := &surroundings{t: t, tc: tc, copies: map[int32]whereabouts.Copy{}}
	for _, f := range kept {
		s.copies[f.Message] = whereabouts.Kept
	}
	tc.Disks, tc.Telegram = s, s
	return s
}

func (s *surroundings) CopyOf(f teleplay.File) whereabouts.Copy        { return s.copies[f.Message] }
func (s *surroundings) HasAllAnywhere(f teleplay.File) bool            { return s.CopyOf(f) >= whereabouts.Cached }
func (s *surroundings) PostsAnywhere() []int32                         { return slices.Sorted(maps.Keys(s.copies)) }
func (s *surroundings) Trouble() (map[int64]whereabouts.Refusal, bool) { return nil, s.outage }

func (s *surroundings) CopiesBySite(f teleplay.File) map[string]whereabouts.Copy {
	return map[string]whereabouts.Copy{"town": s.CopyOf(f), "cabin": s.inCabin[f.Message]}
}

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
	return len(check.Must(s.tc.Keeps.Releasable(s.t.Context(), []posts.Key{f.Posts()[0].Key()}))(s.t)) > 0
}

// care returns the keeps of the user a afterwards, and the number of new notices.
func (s *surroundings) care() (keeps []athome.Keep, notices int) {
	ctx := s.t.Context()
	before := check.Must(s.tc.Jobs(ctx))(s.t).Replies
	for range 2 { // the second call must find nothing to do
		check.Must(s.tc.Keeps.CareForLastCopies(ctx))(s.t)
	}
	return check.Must(s.tc.Keeps.List(ctx, s.tc.A, false))(s.t), check.Must(s.tc.Jobs(ctx))(s.t).Replies - before
}

func setRefusal(c catalogtest.Attached, refusal attach.State) {
	state := c.Followed()
	state.Refusal = refusal
	c.Catalog.Clock.Advance(time.Second)
	check.OK(c.T, c.Part.SetAccess(c.T.Context(), state))
}

func TestSideEffectsReleaseNoLastCopy(t *testing.T) {
	catalogtest.Run(t, testSideEffectsReleaseNoLastCopy)
}

func testSideEffectsReleaseNoLastCopy(t *testing.T, tc *catalogtest.Catalog) {
	ctx, shared := t.Context(), tc.NewFolder(t, tc.A, "Shared", 0)
	for name, keepAndLose := range map[string]func(f teleplay.File, lose func()){
		"Ended Share (2001).mkv": func(f teleplay.File, lose func()) {
			tc.Share(t, tc.A, shared, teleplay.Share{})
			tc.Keep(t, tc.B, athome.Target{File: f.ID})
			lose()
			tc.Share(t, tc.A, shared)
		},
		"Removed Profile (2002).mkv": func(f teleplay.File, lose func()) {
			profile := tc.NewProfile(t, tc.A, nil)
			tc.Keep(t, tc.A, athome.Target{List: tc.ListOfWorks(t, profile, f), Watcher: profile})
			lose()
			check.OK(t, tc.Profiles.Delete(ctx, tc.A, profile))
		},
		"Removed List (2003).mkv": func(f teleplay.File, lose func()) {
			list := tc.ListOfWorks(t, tc.A, f)
			tc.Keep(t, tc.A, athome.Target{List: list, Watcher: tc.A})
			lose()
			check.OK(t, tc.Lists.Delete(ctx, tc.A, list))
		},
		"Stopped Without Warning (2004).mkv": func(f teleplay.File, _ func()) {
			check.OK(t, tc.Keeps.Remove(ctx, tc.A, tc.Keep(t, tc.A, athome.Target{File: f.ID}).ID, false))
		},
	} {
		f := tc.AddAt(t, tc.A, name)
		check.Must(tc.MoveFiles(ctx, tc.A, []int32{f.ID}, shared, true))(t)
		s := surround(t, tc, f)
		check.Equal(t, s.releases(f), true)
		s.deleted = []int32{f.Message}
		keepAndLose(f, func() { check.OK(t, tc.MarkMissing(ctx, s.deleted, nil)) })
		released := s.releases(f)
		keeps, notices := s.care()
		if released || len(keeps) != 1 || keeps[0].Target.File != f.ID || notices != 1 {
			t.Fatalf("%s: released = %v, and the owner has %d notices and the keeps %v", name, released, notices, keeps)
		}
		check.OK(t, tc.Keeps.Remove(ctx, tc.A, keeps[0].ID, false))
		keeps, _ = s.care()
		check.Equal(t, []any{len(keeps), s.releases(f)}, []any{0, true})
	}
}

func TestLastCopiesOfALostChannel(t *testing.T) { catalogtest.Run(t, testLastCopiesOfALostChannel) }

func testLastCopiesOfALostChannel(t *testing.T, tc *catalogtest.Catalog) {
	ctx, c := t.Context(), tc.AttachChannel(t)
	c.Post(catalogtest.ChannelPost(1, "cached", 5), catalogtest.ChannelPost(2, "kept", 6), catalogtest.ChannelPost(3, "nowhere", 7))
	files, stored := c.Want("cached", "kept", "nowhere"), tc.NewFile(t, tc.A, "stored", 0)
	s, keep := surround(t, tc, files[1]), tc.Keep(t, tc.A, athome.Target{File: files[1].ID})
	s.copies[files[0].Message], s.copies[stored.Message] = whereabouts.Cached, whereabouts.Cached
	wantHeld := func(want ...teleplay.File) {
		t.Helper()
		_, notices := s.care()
		held, _, err := tc.Keeps.Gone(ctx)
		check.Equal(t, []any{catalogtest.FileNames(held), notices, err}, []any{catalogtest.FileNames(want), 0, nil})
	}
	setRefusal(c, attach.NoAccess)
	wantHeld(files[0])
	s.copies[files[0].Message] = whereabouts.Kept
	wantHeld(files[0])
	check.OK(t, c.Part.Available(ctx, files[0]))
	check.Error(t, c.Part.Available(ctx, files[2]), teleplay.ErrUnavailable, "channel_unavailable")
	check.Equal(t, check.Must(tc.Keeps.LastCopies(ctx, tc.A, c.Folder))(t).Bytes, int64(11))
	check.Equal(t, check.Must(tc.Keeps.LastCopies(ctx, tc.B, 0))(t).Bytes, int64(0))

	check.Equal(t, s.releases(files[1]), false)
	check.OK(t, tc.Keeps.Remove(ctx, tc.A, keep.ID, false))
	check.Equal(t, s.releases(files[1]), true)
	setRefusal(c, "")
	wantHeld()
	check.Equal(t, s.releases(files[0]), true)

	setRefusal(c, attach.NoAccess) // the release counted only for the first loss
	check.OK(t, tc.TrashFile(ctx, tc.A, files[1].ID))
	check.Equal(t, check.Must(tc.Keeps.LastCopies(ctx, tc.A, 0))(t).InTrash, []int32{files[1].ID})
	check.Equal(t, s.releases(files[1]), false)
	check.OK(t, tc.PurgeFile(ctx, tc.A, files[1].ID))
	check.Equal(t, s.releases(files[1]), true)
}

func TestDetachLeavesLastCopies(t *testing.T) { catalogtest.Run(t, testDetachLeavesLastCopies) }

func testDetachLeavesLastCopies(t *testing.T, tc *catalogtest.Catalog) {
	ctx, c := t.Context(), tc.AttachChannel(t)
	c.Post(catalogtest.ChannelPost(1, "deleted", 5), catalogtest.ChannelPost(2, "given away", 6),
		catalogtest.ChannelPost(3, "not fetched", 7), catalogtest.ChannelPost(4, "safe", 8))
	files := c.Want("deleted", "given away", "not fetched", "safe")
	s := surround(t, tc, files[0], files[1], files[3])
	s.deleted = []int32{files[0].Message, files[2].Message}
	tc.Keep(t, tc.A, athome.Target{Folder: c.Folder})
	tc.Share(t, tc.A, c.Folder, teleplay.Share{})
	gifts := tc.NewFolder(t, tc.B, "Gifts", 0)
	tc.Share(t, tc.B, gifts, teleplay.Share{CanAdd: true})
	check.Must(tc.MoveFiles(ctx, tc.A, []int32{files[1].ID}, gifts, true))(t)
	tc.Share(t, tc.B, gifts)

	c.Detach()
	check.Equal(t, c.Want("deleted")[0].ID, files[0].ID)
	check.Equal(t, catalogtest.FileNames(check.Must(tc.Files(ctx, tc.B, teleplay.FileQuery{}))(t).Files), []string{"given away"})
	check.Equal(t, check.Must(tc.Keeps.LastCopies(ctx, tc.B, gifts))(t).Bytes, int64(6))
	keeps, notices := s.care()
	check.Equal(t, []any{len(keeps), notices, s.releases(files[0]), s.releases(files[1]), s.releases(files[3])}, []any{1, 2, false, false, true})
	check.Must(tc.RestoredCopy(t).File(ctx, tc.A, files[0].ID))(t)
}

func TestDetachLeavesCachedLastCopies(t *testing.T) {
	catalogtest.Run(t, testDetachLeavesCachedLastCopies)
}

func testDetachLeavesCachedLastCopies(t *testing.T, tc *catalogtest.Catalog) {
	c, s := tc.AttachChannel(t), surround(t, tc)
	c.Post(catalogtest.ChannelPost(1, "deleted", 5), catalogtest.ChannelPost(2, "safe", 6))
	for _, f := range c.Want("deleted", "safe") {
		s.copies[f.Message] = whereabouts.Cached
	}
	c.Apply(attach.Batch{Deleted: []int32{1}})
	s.deleted = []int32{c.Want("deleted", "safe")[0].Message}
	c.Detach()
	c.Want("deleted")
}

func TestProtectionOutlivesItsChannel(t *testing.T) {
	catalogtest.Run(t, testProtectionOutlivesItsChannel)
}

func testProtectionOutlivesItsChannel(t *testing.T, tc *catalogtest.Catalog) {
	ctx, c := t.Context(), tc.AttachChannel(t)
	c.Post(catalogtest.ChannelPost(1, "kept", 5))
	f := c.Want("kept")[0]
	surround(t, tc, f)
	check.OK(t, tc.Moves.Enqueue(ctx, f.ID))
	for _, event := range []func(){func() { setRefusal(c, attach.Protected) }, func() { setRefusal(c, attach.NoAccess) }, c.Detach} {
		event()
		check.Error(t, c.Part.Available(ctx, f), teleplay.ErrUnavailable, "channel_unavailable")
		check.Equal(t, check.Must(tc.Keeps.LastCopies(ctx, tc.A, 0))(t).Bytes, int64(0))
		check.Equal(t, check.Must(tc.Moves.Files(ctx, []int32{f.ID}))(t)[0].Channel.ForbidsSaving, true)
	}
}

func TestUnknownPostsStay(t *testing.T) { catalogtest.Run(t, testUnknownPostsStay) }

func testUnknownPostsStay(t *testing.T, tc *catalogtest.Catalog) {
	deleted, unknown := tc.NewFile(t, tc.A, "deleted", 0), teleplay.File{Message: 9999}
	s := surround(t, tc)
	check.OK(t, tc.PurgeFile(t.Context(), tc.A, deleted.ID))
	check.Equal(t, []bool{s.releases(deleted), s.releases(unknown)}, []bool{true, false})
	tc.Clock.Advance(29 * 24 * time.Hour)
	check.Equal(t, s.releases(unknown), false)
	tc.Clock.Advance(2 * 24 * time.Hour)
	check.Equal(t, s.releases(unknown), true)
}

func TestVersionsThatPlay(t *testing.T) { catalogtest.Run(t, testVersionsThatPlay) }

func testVersionsThatPlay(t *testing.T, tc *catalogtest.Catalog) {
	ctx, c := t.Context(), tc.AttachChannel(t)
	c.Post(catalogtest.ChannelPost(1, "Tide (2001) 1080p.mkv", 2<<20))
	large, small := c.Want("Tide (2001) 1080p.mkv")[0], tc.AddAt(t, tc.A, "Tide (2001) 720p.mkv")
	s, list := surround(t, tc, small), tc.ListOfWorks(t, tc.A, small)
	tc.Keep(t, tc.A, athome.Target{List: list, Watcher: tc.A})
	want := func(plays teleplay.File, kept ...teleplay.File) {
		t.Helper()
		check.Equal(t, catalogtest.FileNames(check.Must(tc.Lists.Queue(ctx, tc.A, list, lists.Order{}))(t)), []string{plays.Name})
		check.Equal(t, catalogtest.FileNames(check.Must(tc.Keeps.Files(ctx))(t)), catalogtest.FileNames(kept))
	}
	s.outage = true
	want(small, small, large)
	s.outage = false
	want(large, small, large)
	setRefusal(c, attach.NoAccess)
	want(small, small)
	setRefusal(c, "")
	want(large, small, large)
	s.copies[large.Message] = whereabouts.Kept
	check.OK(t, tc.AddDetected(ctx, large, teleplay.Detected{Duration: small.Duration}))
	setRefusal(c, attach.NoAccess)
	want(large, large)
}

func TestPartsThatPlay(t *testing.T) { catalogtest.Run(t, testPartsThatPlay) }

func testPartsThatPlay(t *testing.T, tc *catalogtest.Catalog) {
	ctx, c := t.Context(), tc.AttachChannel(t)
	c.Post(catalogtest.ChannelPost(1, "Tide (2001).mkv", 2<<20))
	whole, first, second := c.Want("Tide (2001).mkv")[0], tc.AddAt(t, tc.A, "Tide (2001) cd1.mkv"), tc.AddAt(t, tc.A, "Tide (2001) cd2.mkv")
	check.Equal(t, tc.ViewOfWork(t, first).Play.ID, whole.ID)
	setRefusal(c, attach.NoAccess)
	check.Equal(t, tc.ViewOfWork(t, first).Play.ID, first.ID)
	setRefusal(c, "")
	check.Must(tc.SaveProgress(ctx, tc.A, first.ID, teleplay.ProgressUpdate{Position: 600, Duration: 3000}))(t)
	check.OK(t, tc.MarkMissing(ctx, []int32{second.Message}, nil))
	check.Equal(t, tc.ViewOfWork(t, first).Play.ID, whole.ID)
}

func TestKeepsHaveCompanions(t *testing.T) { catalogtest.Run(t, testKeepsHaveCompanions) }

func testKeepsHaveCompanions(t *testing.T, tc *catalogtest.Catalog) {
	var videos []teleplay.File
	for _, path := range []string{"Tide (2001)/Tide (2001).mkv", "Dark/Dark S01E01.mkv", "Dark/Dark S01E02.mkv",
		"Tide (2001)/movie.nfo", "Tide (2001)/poster.jpg", "Dark/tvshow.nfo", "Dark/Dark S01E01.nfo", "Dark/Dark S01E02.nfo"} {
		videos = append(videos, tc.AddAt(t, tc.A, path))
	}
	for i, want := range [][]string{{"Tide (2001).mkv", "movie.nfo", "poster.jpg"}, {"Dark S01E01.mkv", "Dark S01E01.nfo", "tvshow.nfo"}} {
		check.Equal(t, slices.Sorted(slices.Values(catalogtest.FileNames(tc.Keep(t, tc.A, athome.Target{File: videos[i].ID}).Files))), want)
	}
}

// The node that keeps the files is switched off, and the backup has no notes.
func TestGateInAnEarlierDatabase(t *testing.T) { catalogtest.Run(t, testGateInAnEarlierDatabase) }

func testGateInAnEarlierDatabase(t *testing.T, tc *catalogtest.Catalog) {
	c := tc.AttachChannel(t)
	c.Post(catalogtest.ChannelPost(1, "deleted", 5), catalogtest.ChannelPost(2, "edited", 6), catalogtest.ChannelPost(3, "given up", 7))
	files := c.Want("deleted", "edited", "given up")
	check.OK(t, tc.PurgeFile(t.Context(), tc.A, files[2].ID))
	tc.Keep(t, tc.A, athome.Target{Folder: c.Folder})
	check.OK(t, tc.Write(t.Context(), "make the recovery key", (*store.Tx).AddBackupState))
	tc.RestoreItself(t)
	check.OK(t, tc.Keeps.ForgetGivenUpPosts(t.Context()))
	s := surround(t, tc)
	leadOn(t, tc.DB, elsewhere)
	check.Equal(t, s.releases(files[2]), false)

	c.Part, s.deleted = tc.Channels, []int32{files[0].Message}
	c.Post(catalogtest.ChannelPost(2, "other", 8))
	c.Detach()
	c.WantSame(files[0], true)
	c.WantSame(files[1], true)
}
