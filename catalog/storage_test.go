package catalog_test

import (
	"math"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
)

// The first storage channel is the one that attachChannel attaches.
const firstStorage, secondStorage, thirdStorage = foreignChannel, foreignChannel - 1, foreignChannel - 2

func TestStorageChannels(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){
		"switch":     testSwitchChannel,
		"equal ids":  testEqualMessageIDs,
		"sent again": testMovedWithinChannel,
		"uploads":    testUploadsAcrossSwitch,
		"attached":   testMovedAttachedFiles,
	})
}

// postedFile adds a file from the bot with this message of the current channel.
func (tc *testCatalog) postedFile(t *testing.T, name string, message int32) teleplay.File {
	t.Helper()
	u := tc.upload(tc.a, name)
	u.File.Message, u.Document = message, int64(u.Source)
	return must(tc.AddFile(t.Context(), u))(t)
}

func (tc *testCatalog) movePostTo(t *testing.T, number, message int32, document int64) error {
	return tc.Parts().Write(t.Context(), "test", func(tx *store.Tx) error { return tx.MovePost(number, message, document) })
}

func (tc *testCatalog) messagesOf(t *testing.T, query func(string) string) (ids []int32) {
	tc.inTransaction(t, func(tx *store.Tx) (err error) {
		ids, err = store.List(tx, store.ScanID, `SELECT message FROM (`+query("true")+`) posts ORDER BY 1`)
		return err
	})
	return ids
}

func testSwitchChannel(t *testing.T, tc *testCatalog) {
	ctx, db := t.Context(), tc.Parts()
	ok(t, tc.Bind(ctx, 7, firstStorage, nil))
	ok(t, tc.SetBackupPosts(ctx, teleplay.BackupPosts{List: 3, Copies: []int32{4}, Made: tc.clock.Now()}))
	before, changes := must(tc.BackupState(ctx))(t), must(tc.UnsavedChanges(ctx))(t)
	for _, channel := range []int64{firstStorage, secondStorage, secondStorage, thirdStorage} {
		ok(t, db.SwitchChannel(ctx, channel))
		ok(t, tc.Bind(ctx, 7, channel, nil))
	}
	equal(t, must(tc.UnsavedChanges(ctx))(t), changes+2)
	before.BackupPosts = teleplay.BackupPosts{Copies: []int32{}}
	equal(t, must(tc.BackupState(ctx))(t), before)

	must(db.Channels.Attach(ctx, tc.a, attach.Request{TelegramID: -5}, "Films"))(t)
	wantErr(t, db.SwitchChannel(ctx, -5), teleplay.ErrConflict, "channel_attached")
	wantErr(t, db.SwitchChannel(ctx, secondStorage), teleplay.ErrConflict, "former_channel")
	wantErr(t, tc.Bind(ctx, 7, -6, nil), teleplay.ErrConflict, "foreign_storage_channel")
	equal(t, must(db.Storage(ctx))(t), posts.Storage{First: firstStorage, Later: []int64{secondStorage, thirdStorage}})
}

func testEqualMessageIDs(t *testing.T, tc *testCatalog) {
	ctx, db := t.Context(), tc.Parts()
	ok(t, tc.Bind(ctx, 7, firstStorage, nil))
	stays, moves, replaced := tc.postedFile(t, "stays", 1), tc.postedFile(t, "moves", 2), tc.postedFile(t, "replaced", 9000)
	ok(t, tc.PurgeFile(ctx, tc.a, tc.postedFile(t, "purged", 3).ID))
	ok(t, db.SwitchChannel(ctx, secondStorage))

	ok(t, tc.movePostTo(t, 2, 1, moves.Document))
	added := tc.postedFile(t, "new", 2)
	wantErr(t, tc.movePostTo(t, 1, 2, stays.Document), teleplay.ErrConflict, "already_stored")
	wantErr(t, tc.movePostTo(t, 3, 8, 1), teleplay.ErrNotFound, "")
	again := tc.upload(tc.a, "replaced")
	again.File.Message, again.Document, again.Replaces = 3, replaced.Document, replaced.ID
	equal(t, must(tc.AddFile(ctx, again))(t).Address.Message, int32(3))

	moves.Address = posts.Address{Channel: secondStorage, Message: 1}
	equal(t, must(tc.File(ctx, tc.a, moves.ID))(t), moves)
	equal(t, tc.messagesOf(t, store.CurrentPosts), []int32{1, 2, 3})
	equal(t, tc.messagesOf(t, store.FormerPosts), []int32{1})
	equal(t, must(tc.NewestFilePost(ctx))(t), int32(3))
	_, searchAfter, err := tc.Newest(ctx)
	equal(t, must(searchAfter, err)(t), int32(0))
	equal(t, len(must(db.PostChecks.PostsFrom(ctx, math.MinInt32, 9))(t)), 4)
	equal(t, must(db.PostChecks.Addresses(ctx, []int32{1, 2}))(t), map[int32]posts.Address{1: {Channel: firstStorage, Message: 1}, 2: moves.Address})
	equal(t, must(db.PostChecks.IsOriginal(ctx, 2, added.Document))(t), true)
	equal(t, must(db.PostChecks.IsOriginal(ctx, 2, moves.Document))(t), false)

	ok(t, tc.PurgeFile(ctx, tc.a, stays.ID))
	ok(t, db.AbandonedDocuments.Resolve(ctx, 5, 3))
	equal(t, len(must(tc.ChannelDeletes(ctx, 9))(t)), 0)
	ok(t, tc.PurgeFile(ctx, tc.a, moves.ID))
	equal(t, must(tc.ChannelDeletes(ctx, 9))(t), []int32{1})
	ok(t, tc.PurgeFile(ctx, tc.a, added.ID))
	equal(t, must(tc.ChannelDeletes(ctx, 9))(t), []int32{1, 2})
}

func testMovedWithinChannel(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	ok(t, tc.Bind(ctx, 7, firstStorage, nil))
	f := must(tc.addSegmented(t, tc.a, "film.mkv", segmentsFrom(10, 3)))(t)
	ok(t, tc.MarkMissing(ctx, []int32{10, 12}, nil))
	for _, number := range []int32{10, 12} {
		equal(t, must(tc.File(ctx, tc.a, f.ID))(t).Missing.IsZero(), false)
		ok(t, tc.movePostTo(t, number, number+10, int64(number)))
		equal(t, must(tc.DocumentIn(ctx, number))(t), int64(number))
	}
	equal(t, must(tc.File(ctx, tc.a, f.ID))(t).Missing.IsZero(), true)
	equal(t, must(tc.NewestFilePost(ctx))(t), int32(22))
	ok(t, tc.PurgeFile(ctx, tc.a, f.ID))
	equal(t, must(tc.ChannelDeletes(ctx, 9))(t), []int32{11, 20, 22})
}

func testUploadsAcrossSwitch(t *testing.T, tc *testCatalog) {
	ctx, db := t.Context(), tc.Parts()
	ok(t, tc.Bind(ctx, 7, firstStorage, nil))
	var u teleplay.ResumableUpload
	for _, dropped := range []bool{true, false} {
		u = must(tc.AddUpload(ctx, teleplay.ResumableUpload{User: tc.a, Name: "a.mkv", Size: 9}))(t)
		u.Segments = []teleplay.UploadSegment{
			{Random: 1, Document: teleplay.UploadedDocument{ID: 1}, Message: 900},
			{Random: 3, Document: teleplay.UploadedDocument{ID: 2, After: 900}},
			{Random: 5, Parts: []byte{1}},
		}
		if must(tc.SaveUpload(ctx, u))(t); dropped {
			ok(t, tc.DropUpload(ctx, tc.a, u.ID))
		}
	}
	ok(t, db.SwitchChannel(ctx, secondStorage))
	tc.clock.advance(time.Hour)
	equal(t, len(must(db.AbandonedDocuments.Due(ctx, 9))(t)), 0)
	equal(t, must(tc.Upload(ctx, tc.a, u.ID))(t).Segments, []teleplay.UploadSegment{
		{Random: 7, Document: teleplay.UploadedDocument{ID: 1}}, {Random: 9, Document: teleplay.UploadedDocument{ID: 2}}, u.Segments[2],
	})
	posted := tc.upload(tc.a, "a.mkv")
	posted.File = posted.File.WithSegments(segmentsFrom(1, 3))
	must(tc.FinishUpload(ctx, u, posted))(t)
	equal(t, tc.messagesOf(t, store.CurrentPosts), []int32{1, 2, 3})
}

func testMovedAttachedFiles(t *testing.T, tc *testCatalog) {
	ctx, db := t.Context(), tc.Parts()
	ok(t, tc.Bind(ctx, 7, firstStorage, nil))
	all := []attach.Post{channelPost(1, "a.mkv", 5), channelPost(2, "b.mkv", 6), channelPost(3, "c.mkv.001", 1<<20), channelPost(4, "c.mkv.002", 7)}
	c := tc.attachChannel(t)
	c.post(all...)
	ok(t, db.SwitchChannel(ctx, secondStorage))
	equal(t, len(must(db.Channels.Followed(ctx))(t)), 0)
	files := c.want("a.mkv", "b.mkv", "c.mkv")
	move := func(f teleplay.File) {
		for _, s := range f.Posts() {
			ok(t, tc.movePostTo(t, s.Message, s.Address.Message+10, s.Document))
		}
	}
	move(files[0])
	move(files[2])

	c = tc.attachChannel(t)
	c.post(all...)
	move(c.want("a.mkv", "b.mkv", "c.mkv")[1])
	c.apply(attach.Batch{Deleted: []int32{1, 2, 3, 4}})
	c.detach()
	for i, f := range c.want("a.mkv", "b.mkv", "c.mkv") {
		equal(t, f.Posts()[0].Key(), files[i].Posts()[0].Key())
		equal(t, []bool{f.Address.Attached, f.Missing.IsZero(), must(db.Unopened.Has(ctx, f))(t)}, []bool{false, true, true})
	}
	must(db.SegmentSets.Separate(ctx, tc.a, files[2].ID))(t)
	equal(t, tc.messagesOf(t, store.CurrentPosts), []int32{11, 12, 13, 14})
}
