package catalog_test

import (
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

func TestFilesOfChannels(t *testing.T) {
	onBothDatabases(t, map[string]func(*testing.T, *testCatalog){
		"ages":           testAgesInChannel,
		"deleted folder": testFilesOutliveChannelFolder,
		"removed person": testChannelOfRemovedPerson,
		"rebuild":        testAttachAfterRebuild,
		"poster":         testReplacedPoster,
		"import":         testImportOverAttachedPost,
	})
}

// Only a person's age shows an attached video outside a child's folders, and only until its post gets another file.
func testAgesInChannel(t *testing.T, tc *testCatalog) {
	const film = "Tide (2020).mkv"
	ctx, c := t.Context(), tc.attachChannel(t)
	ok(t, tc.Bind(ctx, 7, -1001700000001, nil))
	c.post(channelPost(1, film, 5), channelPost(2, "Tide (2020).nfo", 5))
	files, kids := c.want(film, "Tide (2020).nfo"), tc.folder(t, tc.a, "Kids", 0)
	n := &childLibrary{testCatalog: tc, t: t, child: tc.profile(t, tc.a, new(8), kids), fake: &lookuptest.Fake{}}
	n.files, n.texts = map[string]teleplay.File{film: files[0]}, map[int32]string{files[1].ID: "<movie><mpaa>G</mpaa></movie>"}
	n.sees()
	n.setAge(film, new(6))
	n.sees(film)

	before := must(tc.UnsavedChanges(ctx))(t)
	c.post(channelPost(1, film, 6))
	equal(t, must(tc.UnsavedChanges(ctx))(t), before+1)
	n.sees()

	must(tc.ChangeFolder(ctx, tc.a, c.Folder, teleplay.FolderChange{Parent: &kids}))(t)
	n.work()
	n.sees(film)
	n.setAge(film, new(18))
	c.post(channelPost(1, film, 7))
	n.sees()
}

func testFilesOutliveChannelFolder(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	deleteFolder := func(moveFilesTo *int32) {
		ok(t, tc.TrashFolder(ctx, tc.a, c.followed().Folder, moveFilesTo))
		ok(t, tc.EmptyTrash(ctx, tc.a))
		ok(t, c.part.RemoveDetached(ctx, foreignChannel))
	}
	c.post(channelPost(1, "kept", 5))
	deleteFolder(new(int32))
	c.post(channelPost(2, "new", 5))
	files := c.want("kept", "new")
	equal(t, must(tc.Folder(ctx, tc.a, files[1].Folder))(t).Name, "Films")

	ok(t, tc.TrashFile(ctx, tc.a, files[0].ID))
	deleteFolder(nil)
	equal(t, len(must(c.part.Followed(ctx))(t)), 0)
}

func testChannelOfRemovedPerson(t *testing.T, tc *testCatalog) {
	ctx, c := t.Context(), tc.attachChannel(t)
	both := []attach.Post{channelPost(1, "given", 5), channelPost(2, "own", 5)}
	c.post(both...)
	given, shared := c.want("given", "own")[0], tc.folder(t, tc.b, "Family", 0)
	tc.share(t, tc.b, shared, teleplay.Share{CanAdd: true})
	must(tc.ChangeFile(ctx, tc.a, given.ID, teleplay.FileChange{Folder: &shared}))(t)
	equal(t, c.followed().Abandoned, false)

	c.part.DB.Allowed = []int64{must(tc.User(ctx, tc.b))(t).TelegramID}
	equal(t, c.followed().Abandoned, true)
	c.Channel = must(c.part.Attach(ctx, tc.b, attach.Request{TelegramID: foreignChannel}, "Films"))(t)
	c.post(both...)
	equal(t, c.want("given", "own")[0].ID, given.ID)
	c.detach()
	c.want()
}

func testAttachAfterRebuild(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	ok(t, tc.Bind(ctx, 7, foreignChannel, nil))
	both := []attach.Post{channelPost(1, "left", 5), channelPost(2, "sorted", 6)}
	for _, p := range both {
		found := teleplay.Recovered{Upload: *p.File}
		found.File.Address = posts.Address{Message: p.Message, Attached: true}
		must(tc.AddRecovered(ctx, []teleplay.Recovered{found}, 1001))(t)
	}
	c, mine := tc.attachChannel(t), tc.folder(t, tc.a, "Mine", 0)
	before := c.want("left", "sorted")
	must(tc.ChangeFile(ctx, tc.a, before[1].ID, teleplay.FileChange{Folder: &mine}))(t)
	c.post(both...)
	after := c.want("left", "sorted")
	equal(t, []int32{after[0].ID, after[0].Folder, after[1].Folder}, []int32{before[0].ID, c.Folder, mine})

	c.detach()
	c.want()
	tc.attachChannel(t).post(both...)
	c.want("left", "sorted")
	equal(t, len(must(tc.ChannelDeletes(ctx, 9))(t)), 0)
}

func testReplacedPoster(t *testing.T, tc *testCatalog) {
	c := tc.attachChannel(t)
	const fromFile = `SELECT count(*) FROM work_pictures WHERE origin <> ''`
	for size := range int64(2) {
		c.post(channelPost(1, "Tide (2020).mkv", 5), channelPost(2, "Tide (2020)-poster.jpg", 6+size))
		equal(t, tc.storedNumber(t, fromFile), int32(0))
		tc.describe(t, nil)
		equal(t, tc.storedNumber(t, fromFile), int32(1))
	}
}

// The old library shows that a post is the bot's, so the imported file takes the place of the attached one.
func testImportOverAttachedPost(t *testing.T, tc *testCatalog) {
	ok(t, tc.Bind(t.Context(), 7, foreignChannel, nil))
	c := tc.attachChannel(t)
	c.post(channelPost(101, "attached", 5))
	tc.importLibrary(t, oldSQLite(t))
	c.post(channelPost(101, "attached", 5))
	c.want()
	c.detach()
	equal(t, tc.storedNumber(t, `SELECT count(*) FROM files WHERE channel_message_id = 101`), int32(1))
	equal(t, len(must(tc.ChannelDeletes(t.Context(), 9))(t)), 0)
}
