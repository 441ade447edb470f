package channels_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestFilesOutliveChannelFolder(t *testing.T) { catalogtest.Run(t, testFilesOutliveChannelFolder) }

func testFilesOutliveChannelFolder(t *testing.T, tc *catalogtest.Catalog) {
	ctx, c := t.Context(), tc.AttachChannel(t)
	deleteFolder := func(moveFilesTo *int32) {
		check.OK(t, tc.TrashFolder(ctx, tc.A, c.Followed().Folder, moveFilesTo))
		check.OK(t, tc.EmptyTrash(ctx, tc.A))
		check.OK(t, c.Part.RemoveDetached(ctx, catalogtest.ForeignChannel))
	}
	c.Post(catalogtest.ChannelPost(1, "kept", 5))
	deleteFolder(new(int32))
	c.Post(catalogtest.ChannelPost(2, "new", 5))
	files := c.Want("kept", "new")
	check.Equal(t, check.Must(tc.Folder(ctx, tc.A, files[1].Folder))(t).Name, "Films")

	check.OK(t, tc.TrashFile(ctx, tc.A, files[0].ID))
	deleteFolder(nil)
	check.Equal(t, len(check.Must(c.Part.Followed(ctx))(t)), 0)
}

func TestChannelOfRemovedPerson(t *testing.T) { catalogtest.Run(t, testChannelOfRemovedPerson) }

func testChannelOfRemovedPerson(t *testing.T, tc *catalogtest.Catalog) {
	ctx, c := t.Context(), tc.AttachChannel(t)
	both := []attach.Post{catalogtest.ChannelPost(1, "given", 5), catalogtest.ChannelPost(2, "own", 5)}
	c.Post(both...)
	given, shared := c.Want("given", "own")[0], tc.NewFolder(t, tc.B, "Family", 0)
	tc.Share(t, tc.B, shared, teleplay.Share{CanAdd: true})
	check.Must(tc.ChangeFile(ctx, tc.A, given.ID, teleplay.FileChange{Folder: &shared}))(t)
	check.Equal(t, c.Followed().Abandoned, false)

	c.Part.DB.Allowed = teleplay.People{Users: []int64{check.Must(tc.User(ctx, tc.B))(t).TelegramID}}.Allows
	check.Equal(t, c.Followed().Abandoned, true)
	c.Channel = check.Must(c.Part.Attach(ctx, tc.B, attach.Request{TelegramID: catalogtest.ForeignChannel}, "Films"))(t)
	c.Post(both...)
	check.Equal(t, c.Want("given", "own")[0].ID, given.ID)
	c.Detach()
	c.Want()
}

func TestAttachAfterRebuild(t *testing.T) { catalogtest.Run(t, testAttachAfterRebuild) }

func testAttachAfterRebuild(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	check.OK(t, tc.Bind(ctx, 7, catalogtest.ForeignChannel, nil))
	both := []attach.Post{catalogtest.ChannelPost(1, "left", 5), catalogtest.ChannelPost(2, "sorted", 6)}
	for _, p := range both {
		found := teleplay.Recovered{Upload: *p.File}
		found.File.Address = posts.Address{Message: p.Message, Attached: true}
		check.Must(tc.AddRecovered(ctx, []teleplay.Recovered{found}, 1001))(t)
	}
	c, mine := tc.AttachChannel(t), tc.NewFolder(t, tc.A, "Mine", 0)
	before := c.Want("left", "sorted")
	check.Must(tc.ChangeFile(ctx, tc.A, before[1].ID, teleplay.FileChange{Folder: &mine}))(t)
	c.Post(both...)
	after := c.Want("left", "sorted")
	check.Equal(t, []int32{after[0].ID, after[0].Folder, after[1].Folder}, []int32{before[0].ID, c.Folder, mine})

	c.Detach()
	c.Want()
	tc.AttachChannel(t).Post(both...)
	c.Want("left", "sorted")
	check.Equal(t, len(check.Must(tc.ChannelDeletes(ctx, 9))(t)), 0)
}

func TestReplacedPoster(t *testing.T) { catalogtest.Run(t, testReplacedPoster) }

func testReplacedPoster(t *testing.T, tc *catalogtest.Catalog) {
	c := tc.AttachChannel(t)
	const fromFile = `SELECT count(*) FROM work_pictures WHERE origin <> ''`
	for size := range int64(2) {
		c.Post(catalogtest.ChannelPost(1, "Tide (2020).mkv", 5), catalogtest.ChannelPost(2, "Tide (2020)-poster.jpg", 6+size))
		check.Equal(t, tc.StoredNumber(t, fromFile), int32(0))
		tc.Describe(t, nil)
		check.Equal(t, tc.StoredNumber(t, fromFile), int32(1))
	}
}
