package catalog_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/channels"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest"
)

func TestAttachedChannels(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){
		"attach":     testAttachChannel,
		"edits":      testEditedPosts,
		"replaced":   testReplacedPosts,
		"pieces":     testPiecesInChannel,
		"folder":     testChannelFolder,
		"detach":     testDetachChannel,
		"storage":    testAttachedStorageChannel,
		"position":   testChannelPosition,
		"candidates": testChannelCandidates,
	})
}

// testChannel is a channel that the user a has attached.
type testChannel struct {
	attach.Channel
	part *channels.Channels
	t    *testing.T
	tc   *testCatalog
}

func (tc *testCatalog) attachChannel(t *testing.T) testChannel {
	t.Helper()
	part := tc.Parts().Channels
	return testChannel{must(part.Attach(t.Context(), tc.a, attach.Request{TelegramID: foreignChannel}, "Films"))(t), part, t, tc}
}

// channelPost returns a post whose document has its size as its id.
func channelPost(id int32, name string, size int64) attach.Post {
	u := teleplay.Update{Message: id, Date: time.Unix(1e9, 0), Media: &teleplay.Media{FileName: name, Document: size, Size: size, Thumb: true}}
	return attach.Post{Update: u, File: new(ingest.NamedUpload(name, u.Media, teleplay.Stored{Date: u.Date}))}
}

func (c testChannel) apply(b attach.Batch) {
	c.t.Helper()
	c.tc.clock.advance(time.Second)
	ok(c.t, c.part.Apply(c.t.Context(), c.User, c.ID, b))
}

func (c testChannel) post(posts ...attach.Post) {
	c.t.Helper()
	c.apply(attach.Batch{Posts: posts})
}

// want checks the names of all files that the user a sees, and returns them in this order.
func (c testChannel) want(names ...string) []teleplay.File {
	c.t.Helper()
	files := must(c.tc.Files(c.t.Context(), c.User, teleplay.FileQuery{}))(c.t).Files
	slices.SortFunc(files, func(a, b teleplay.File) int { return strings.Compare(a.Name, b.Name) })
	equal(c.t, fmt.Sprint(fileNames(files)), fmt.Sprint(names))
	return files
}

func (c testChannel) detach() {
	ok(c.t, c.part.RemoveDetached(c.t.Context(), must(c.part.Detach(c.t.Context(), c.User, c.ID))(c.t)))
}

func (c testChannel) followed() attach.Followed { return must(c.part.Followed(c.t.Context()))(c.t)[0] }

func testAttachChannel(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	ok(t, tc.Bind(ctx, 7, -1001700000001, nil))
	shared := tc.folder(t, tc.a, "films", 0)
	tc.share(t, tc.a, shared, teleplay.Share{CanAdd: true})
	before := must(tc.UnsavedChanges(ctx))(t)
	c := tc.attachChannel(t)
	equal(t, must(tc.UnsavedChanges(ctx))(t), before+1)
	equal(t, must(tc.Folder(ctx, tc.a, c.Folder))(t).Name, "Films (2)")
	equal(t, must(c.part.List(ctx, tc.a))(t), []attach.Channel{c.Channel})

	_, err := c.part.Attach(ctx, tc.b, attach.Request{TelegramID: foreignChannel}, "x")
	wantErr(t, err, teleplay.ErrConflict, "already_attached")
	_, err = c.part.Attach(ctx, tc.b, attach.Request{TelegramID: -5, Parent: shared}, "x")
	wantErr(t, err, teleplay.ErrDenied, teleplay.ErrOwnerOnly.Code)
	equal(t, len(must(c.part.List(ctx, tc.b))(t)), 0)
	_, readErr := c.part.Channel(ctx, tc.b, c.ID)
	_, detachErr := c.part.Detach(ctx, tc.b, c.ID)
	for _, err := range []error{readErr, detachErr, c.part.Rescan(ctx, tc.b, c.ID)} {
		wantErr(t, err, teleplay.ErrNotFound, "")
	}

	must(c.part.Detach(ctx, tc.a, c.ID))(t)
	equal(t, must(tc.UnsavedChanges(ctx))(t), before+2)
	must(c.part.Attach(ctx, tc.b, attach.Request{TelegramID: foreignChannel}, strings.Repeat("🎬\n", 99)))(t)
	equal(t, folderNames(must(tc.Folders(ctx, tc.a, nil))(t)), []string{"films"})
}

func testEditedPosts(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	posts := func(name string) (all []attach.Post) {
		for id := range int32(4) {
			all = append(all, channelPost(id+1, fmt.Sprint(name, id), 5))
		}
		return all
	}
	c.post(posts("a")...)
	files := c.want("a0", "a1", "a2", "a3")
	must(tc.ChangeFile(ctx, tc.a, files[1].ID, teleplay.FileChange{Name: ptr("mine"), Folder: new(int32)}))(t)
	ok(t, tc.TrashFile(ctx, tc.a, files[2].ID))
	ok(t, tc.PurgeFile(ctx, tc.a, files[3].ID))
	rev := tc.rev(t, tc.a)
	c.post(posts("a")...)
	equal(t, tc.rev(t, tc.a), rev)

	c.post(posts("b")...)
	equal(t, tc.eventsSince(t, tc.a, rev), []teleplay.Event{{Kind: "file", Action: "changed", ID: files[0].ID}})
	c.apply(attach.Batch{Posts: []attach.Post{channelPost(4, "other bytes", 6)}, Deleted: []int32{1, 9}})
	files = c.want("b0", "mine")
	equal(t, []any{files[0].Missing.IsZero(), files[1].Missing.IsZero(), files[1].Folder}, []any{false, true, int32(0)})
	equal(t, len(must(c.part.Posts(ctx, foreignChannel, []attach.Span{{First: 1, Last: 9}}))(t)), 3)
	c.post(posts("b")...)
	equal(t, c.want("b0", "mine")[0].Missing.IsZero(), true)
}

func testReplacedPosts(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	atPath := func() teleplay.File {
		return *must(tc.Parts().Paths.Find(ctx, tc.a, []string{"Films", "a.mkv"}))(t).File
	}
	c.post(channelPost(1, "a.mkv", 5), channelPost(2, "a.mkv", 5), channelPost(3, "a.mkv", 5))
	first := atPath()
	equal(t, first.Address.Message, int32(1))
	ok(t, tc.SetThumb(ctx, first.ID, teleplay.Thumb{Bytes: []byte("jpeg")}))
	c.post(channelPost(1, "a.mkv", 6))
	second := must(tc.File(ctx, tc.a, atPath().ID))(t)
	equal(t, []any{second.ID, second.Size, second.ThumbETag}, []any{first.ID, int64(6), ""})
	equal(t, second.Message != first.Message && second.Date.After(first.Date), true)
	equal(t, len(must(tc.Parts().Unopened.ThumbsDue(ctx, nil, 9))(t)), 3)

	ok(t, tc.TrashFile(ctx, tc.a, first.ID))
	c.post(channelPost(1, "a.mp3", 5))
	_, _, err := tc.Restore(ctx, tc.a, []int32{first.ID}, nil)
	ok(t, err)
	third := c.want("a.mkv", "a.mkv", "a.mp3")[2]
	equal(t, []any{third.ID, third.Posts(), third.Kind}, []any{first.ID, first.Posts(), teleplay.Audio})
}

func testPiecesInChannel(t *testing.T, tc *testCatalog) {
	c := tc.attachChannel(t)
	pieces := []attach.Post{channelPost(1, "a.mkv.001", 9000), channelPost(2, "a.mkv.002", 9000), channelPost(3, "a.mkv.003", 5000)}
	c.post(pieces[0])
	c.post(pieces[1:]...)
	c.post(pieces...)
	joined := c.want("a.mkv")[0]
	equal(t, must(c.part.Channel(t.Context(), tc.a, c.ID))(t).Files, 1)
	equal(t, len(must(tc.UnsentReplies(t.Context(), 9))(t)), 0)

	c.apply(attach.Batch{Deleted: []int32{2}})
	c.post(channelPost(3, "a.mkv.003", 6000))
	got := c.want("a.mkv")[0]
	equal(t, []any{got.ID, got.Size, got.Kind, got.Missing.IsZero()}, []any{joined.ID, int64(24000), teleplay.Video, false})

	must(tc.Parts().SegmentSets.Separate(t.Context(), tc.a, joined.ID))(t)
	c.post(pieces...)
	c.want("a.mkv.001", "a.mkv.002", "a.mkv.003")
	c.detach()
	c.want()
}

func testChannelFolder(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	ok(t, tc.TrashFolder(ctx, tc.a, c.Folder, nil))
	c.post(channelPost(1, "a", 5))
	c.want()
	_, _, err := tc.Restore(ctx, tc.a, nil, []int32{c.Folder})
	ok(t, err)
	c.want("a")

	shared := tc.folder(t, tc.b, "Family", 0)
	tc.share(t, tc.b, shared, teleplay.Share{CanAdd: true})
	must(tc.ChangeFolder(ctx, tc.a, c.Folder, teleplay.FolderChange{Name: ptr("Tinvale"), Parent: &shared}))(t)
	c.post(channelPost(1, "a", 6), channelPost(2, "b", 6))
	for _, f := range c.want("a", "b") {
		equal(t, []any{f.User, f.Folder, f.Size}, []any{tc.b, c.Folder, int64(6)})
	}
	equal(t, []any{c.followed().Allowed, c.followed().FolderName}, []any{true, "Films"})
	tc.share(t, tc.b, shared)
	ok(t, c.part.Rescan(ctx, tc.a, c.ID))
	equal(t, []any{c.followed().Allowed, c.followed().FolderName}, []any{false, "Tinvale"})

	ok(t, tc.TrashFolder(ctx, tc.b, shared, nil))
	ok(t, tc.EmptyTrash(ctx, tc.b))
	equal(t, c.followed().Detached, true)
	wantErr(t, c.part.Apply(ctx, tc.a, c.ID, attach.Batch{}), teleplay.ErrNotFound, "")
}

func testDetachChannel(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	posts := []attach.Post{channelPost(1, "given", 5), channelPost(2, "purged", 5), channelPost(3, "trashed", 5)}
	for id := range int32(500) {
		posts = append(posts, attach.Post{Update: teleplay.Update{Message: 4 + id}})
	}
	posts = append(posts, channelPost(999, "z", 5))
	c.post(posts...)
	files, shared := c.want("given", "purged", "trashed", "z"), tc.folder(t, tc.b, "Family", 0)
	tc.share(t, tc.b, shared, teleplay.Share{CanAdd: true})
	must(tc.ChangeFile(ctx, tc.a, files[0].ID, teleplay.FileChange{Folder: &shared}))(t)
	ok(t, tc.PurgeFile(ctx, tc.a, files[1].ID))
	ok(t, tc.TrashFile(ctx, tc.a, files[2].ID))
	tc.file(t, tc.a, "stored", c.Folder)

	equal(t, must(c.part.RemoveSome(ctx, must(c.part.Detach(ctx, tc.a, c.ID))(t)))(t), true)
	c.want("stored", "z")
	ok(t, tc.Close())
	tc.open(t)
	again := tc.attachChannel(t)
	equal(t, c.want("stored")[0].Folder, c.Folder)
	again.post(posts...)
	c.want("given", "purged", "stored", "trashed", "z")
	equal(t, len(must(tc.ChannelDeletes(ctx, 9))(t)), 0)
}

func testAttachedStorageChannel(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	ok(t, tc.Bind(ctx, 7, foreignChannel, nil))
	stored, queued := tc.file(t, tc.a, "stored", 0), tc.file(t, tc.a, "queued", 0)
	ok(t, tc.PurgeFile(ctx, tc.a, queued.ID))
	tc.fileOfPosts(t, "segments", teleplay.Segment{Message: 1, Size: 5}, teleplay.Segment{Message: 2, Size: 5})
	tc.fileOfPosts(t, "recovered", tc.numberedPost(t, foreignChannel, 3, 77))
	others, shared := tc.fileOfPosts(t, "of b", tc.numberedPost(t, foreignChannel, 4, 5)), tc.folder(t, tc.b, "Family", 0)
	tc.share(t, tc.b, shared, teleplay.Share{CanAdd: true})
	must(tc.ChangeFile(ctx, tc.a, others.ID, teleplay.FileChange{Folder: &shared}))(t)

	c := tc.attachChannel(t)
	for _, id := range []int32{1, 2, 3, 4, 5, stored.Message, queued.Message} {
		c.post(channelPost(id, "new", 5))
	}
	equal(t, c.want("new", "of b", "recovered", "segments", "stored")[2].Document, int64(5))
	c.detach()
	c.want("of b", "segments", "stored")
}

func testChannelPosition(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	lost := c.followed()
	lost.Refusal = attach.NoAccess
	ok(t, c.part.SetAccess(ctx, lost))
	ok(t, c.part.Rescan(ctx, tc.a, c.ID))
	c.apply(attach.Batch{Scan: 1, Scanned: 900, ScanEnd: 900}) // it was read before the request
	c.apply(attach.Batch{Scan: 2, Scanned: 200, ScanEnd: 900, PTS: 900, Posts: []attach.Post{channelPost(1, "a", 5)}})
	saved, file := c.followed(), c.want("a")[0]
	equal(t, []any{saved.State, saved.Scanned, saved.PTS}, []any{attach.Scanning, int32(200), int32(900)})
	wantErr(t, c.part.Available(ctx, file), teleplay.ErrUnavailable, "channel_unavailable")
	equal(t, len(must(tc.Parts().Unopened.ThumbsDue(ctx, nil, 9))(t)), 0)
	ok(t, tc.PurgeFile(ctx, tc.a, file.ID))
	flood := attach.FloodWait{End: tc.clock.Now(), ForPosts: true}
	ok(t, c.part.SetFloodWait(ctx, flood))

	path := filepath.Join(t.TempDir(), "copy")
	ok(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.clock.Now()}))
	c.detach()
	restored, _ := tc.restoreCopy(t, path)
	ok(t, tc.Replace(ctx, restored))
	equal(t, c.followed(), saved)
	equal(t, must(c.part.FloodWait(ctx))(t), flood)
	c.apply(attach.Batch{Scan: 2, Scanned: 900, ScanEnd: 900, Posts: []attach.Post{channelPost(1, "a", 5)}})
	c.want()
}

func testChannelCandidates(t *testing.T, tc *testCatalog) {
	ctx, part := t.Context(), tc.Parts().Channels
	for i := range int64(260) {
		person := 5000 + i
		if i < 55 {
			person = 1001
		}
		tc.clock.advance(time.Second)
		equal(t, must(part.AddCandidate(ctx, person, attach.Candidate{TelegramID: i}))(t), true)
	}
	ok(t, part.DropCandidate(ctx, 54))
	list := must(part.Candidates(ctx, 1001))(t)
	equal(t, []any{len(list), list[0].TelegramID}, []any{49, int64(53)})
	equal(t, len(must(part.Candidates(ctx, 5055))(t)), 0)
}
