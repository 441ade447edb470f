package catalog_test

import (
	"testing"

	"github.com/teleplay/teleplay"
)

func testBatch(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	films := tc.folder(t, tc.a, "Films", 0)
	one, two := tc.file(t, tc.a, "one", 0).ID, tc.file(t, tc.a, "two", films).ID
	foreign := tc.file(t, tc.b, "foreign", 0).ID
	missing := []int32{foreign, 77}

	rev := tc.rev(t, tc.a)
	equal(t, must(tc.MoveFiles(ctx, tc.a, []int32{one, foreign, two, 77}, films, false))(t).Missing, missing)
	equal(t, tc.eventsSince(t, tc.a, rev), []teleplay.Event{{Kind: "file", Action: "changed", ID: one}}) // moving a file to the folder that it is already in adds no event
	equal(t, must(tc.File(ctx, tc.a, one))(t).Folder, films)
	_, err := tc.MoveFiles(ctx, tc.a, []int32{one}, 77, false)
	wantErr(t, err, teleplay.ErrNotFound, "")
	equal(t, must(tc.MoveFiles(ctx, tc.a, []int32{one}, 0, false))(t).Missing, []int32(nil))

	equal(t, must(tc.TrashFiles(ctx, tc.a, []int32{foreign, one, 77, one}, false))(t).Missing, missing)
	_, err = tc.File(ctx, tc.a, one)
	wantErr(t, err, teleplay.ErrNotFound, "")
	must(tc.File(ctx, tc.b, foreign))(t)

	// MoveFolders moves either all folders or none.
	music, inner, other := tc.folder(t, tc.a, "Music", 0), tc.folder(t, tc.a, "Inner", films), tc.folder(t, tc.b, "Other", 0)
	rev = tc.rev(t, tc.a)
	wantErr(t, tc.MoveFolders(ctx, tc.a, []int32{music, films}, inner), teleplay.ErrConflict, "folder_cycle")
	wantErr(t, tc.MoveFolders(ctx, tc.a, []int32{music, other}, films), teleplay.ErrNotFound, "")
	wantErr(t, tc.MoveFolders(ctx, tc.a, []int32{music}, other), teleplay.ErrNotFound, "")
	equal(t, tc.rev(t, tc.a), rev)
	equal(t, must(tc.Folder(ctx, tc.a, music))(t).Parent, int32(0))
	ok(t, tc.MoveFolders(ctx, tc.a, []int32{music, inner}, films))
	equal(t, must(tc.Folder(ctx, tc.a, music))(t).Parent, films)

	ok(t, tc.TrashFolders(ctx, tc.a, []int32{films, inner, other, 77}))
	equal(t, folderNames(must(tc.Folders(ctx, tc.a, nil))(t)), []string(nil))
	equal(t, must(tc.Files(ctx, tc.a, teleplay.FileQuery{}))(t).Total, 0)
	must(tc.Folder(ctx, tc.b, other))(t)
}
