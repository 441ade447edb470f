package catalog_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay"
)

// link returns a new public link of a user to a file or folder, to be added to the catalog. Its
// field Hash contains the text name, and not the hash of a token.
func (tc *testCatalog) link(name string, user, file, folder int32) teleplay.Link {
	return teleplay.Link{User: user, File: file, Folder: folder, Salt: []byte("salt"), Hash: []byte(name), Expires: tc.clock.Now().Add(time.Hour)}
}

func testLinks(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	folder := tc.folder(t, tc.a, "Series", 0)
	season := tc.folder(t, tc.a, "Season 1", folder)
	file, outside := tc.file(t, tc.a, "1.mp4", season), tc.file(t, tc.a, "2.mp4", 0)

	toFile := must(tc.AddLink(ctx, tc.link("file", tc.a, file.ID, 0)))(t)
	tc.clock.advance(time.Second)
	toFolder := must(tc.AddLink(ctx, tc.link("folder", tc.a, 0, folder)))(t)
	listed := []teleplay.Link{toFolder, toFile}
	listed[0].Name, listed[1].Name = "Series", "1.mp4"
	equal(t, must(tc.Links(ctx, tc.a))(t), listed)
	equal(t, must(tc.Link(ctx, []byte("file")))(t), toFile)
	equal(t, must(tc.FileIn(ctx, tc.a, folder, file.ID))(t).Name, "1.mp4")
	_, err := tc.FileIn(ctx, tc.a, folder, outside.ID)
	wantErr(t, err, teleplay.ErrNotFound, "")
	_, err = tc.AddLink(ctx, tc.link("nothing", tc.a, 0, 0))
	wantErr(t, err, teleplay.ErrNotFound, "")

	// A change to a public link or to its file takes effect at once.
	toFile.Password, toFile.Expires = "hashed", tc.clock.Now().Add(2*time.Hour)
	equal(t, must(tc.ChangeLink(ctx, tc.a, toFile.ID, teleplay.LinkChange{Password: &toFile.Password, Expires: &toFile.Expires}))(t), toFile)
	equal(t, must(tc.Link(ctx, []byte("file")))(t), toFile)
	ok(t, tc.TrashFile(ctx, tc.a, file.ID))
	_, err = tc.Link(ctx, []byte("file"))
	wantErr(t, err, teleplay.ErrNotFound, "")
	_, err = tc.FileIn(ctx, tc.a, folder, file.ID)
	wantErr(t, err, teleplay.ErrNotFound, "")
	ok(t, tc.DropLink(ctx, tc.a, toFolder.ID))
	_, err = tc.Link(ctx, []byte("folder"))
	wantErr(t, err, teleplay.ErrNotFound, "")

	// A public link is deleted with its file or folder.
	must(tc.AddLink(ctx, tc.link("season", tc.a, 0, season)))(t)
	must(tc.AddLink(ctx, tc.link("outside", tc.a, outside.ID, 0)))(t)
	ok(t, tc.PurgeFolder(ctx, tc.a, folder, nil))
	ok(t, tc.PurgeFile(ctx, tc.a, outside.ID))
	ok(t, tc.PurgeFile(ctx, tc.a, file.ID)) // the file was in the trash before, so it was not deleted for good with its folder
	equal(t, len(must(tc.Links(ctx, tc.a))(t)), 0)

	// A public link that has expired can no longer be used or changed, and Links does not list it.
	last := tc.file(t, tc.a, "3.mp4", 0)
	short := must(tc.AddLink(ctx, tc.link("short", tc.a, last.ID, 0)))(t)
	tc.clock.advance(time.Hour)
	_, err = tc.Link(ctx, []byte("short"))
	wantErr(t, err, teleplay.ErrNotFound, "")
	_, err = tc.ChangeLink(ctx, tc.a, short.ID, teleplay.LinkChange{Expires: ptr(tc.clock.Now().Add(time.Hour))})
	wantErr(t, err, teleplay.ErrNotFound, "")
	equal(t, len(must(tc.Links(ctx, tc.a))(t)), 0)
	ok(t, tc.DropLink(ctx, tc.a, short.ID))
	must(tc.AddLink(ctx, tc.link("short", tc.a, last.ID, 0)))(t)
	tc.clock.advance(2 * time.Hour)
	ok(t, tc.SweepCodes(ctx))
	wantErr(t, tc.DropLink(ctx, tc.a, short.ID), teleplay.ErrNotFound, "")
}

func testShare(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	f := tc.file(t, tc.a, "1.mp4", 0)
	other := must(tc.AddLink(ctx, tc.link("other", tc.a, f.ID, 0)))(t)
	equal(t, must(tc.File(ctx, tc.a, f.ID))(t).Link == nil, true)

	rev := tc.rev(t, tc.a)
	shared := must(tc.ShareFile(ctx, tc.link("first", tc.a, f.ID, 0), false))(t)
	equal(t, string(shared.Link.Hash), "first")
	equal(t, must(tc.File(ctx, tc.a, f.ID))(t), shared)
	equal(t, must(tc.Files(ctx, tc.a, teleplay.FileQuery{}))(t).Files, []teleplay.File{shared})
	equal(t, tc.eventsSince(t, tc.a, rev), []teleplay.Event{{Kind: "file", Action: "changed", ID: f.ID}})
	_, err := tc.ChangeLink(ctx, tc.a, shared.Link.ID, teleplay.LinkChange{Password: ptr("hashed")})
	wantErr(t, err, teleplay.ErrConflict, "")
	_, err = tc.ChangeLink(ctx, tc.a, shared.Link.ID, teleplay.LinkChange{Expires: ptr(tc.clock.Now().Add(time.Minute))})
	wantErr(t, err, teleplay.ErrConflict, "") // a public link that apps show with its file can get no other expiry time

	// Sharing a file again extends its public link. With replace = true a new link replaces the old
	// one.
	tc.clock.advance(time.Minute)
	again := must(tc.ShareFile(ctx, tc.link("second", tc.a, f.ID, 0), false))(t)
	equal(t, string(again.Link.Hash), "first")
	equal(t, again.Link.Expires, tc.clock.Now().Add(time.Hour))
	equal(t, string(must(tc.ShareFile(ctx, tc.link("third", tc.a, f.ID, 0), true))(t).Link.Hash), "third")
	_, err = tc.Link(ctx, []byte("first"))
	wantErr(t, err, teleplay.ErrNotFound, "")
	tc.clock.advance(time.Hour)
	shared = must(tc.ShareFile(ctx, tc.link("fourth", tc.a, f.ID, 0), false))(t)
	equal(t, string(shared.Link.Hash), "fourth")

	ok(t, tc.DropLink(ctx, tc.a, shared.Link.ID))
	equal(t, must(tc.File(ctx, tc.a, f.ID))(t).Link == nil, true)
	ok(t, tc.DropLink(ctx, tc.a, other.ID))
}
