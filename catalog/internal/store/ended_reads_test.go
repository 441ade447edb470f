package store_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestEndedReads(t *testing.T) { catalogtest.Run(t, testEndedReads) }

func testEndedReads(t *testing.T, tc *catalogtest.Catalog) {
	ctx, f := t.Context(), catalogtest.NewFamily(t, tc)
	const allowed = teleplay.AccessEnd("")
	endOf := func(user, folder, file int32) teleplay.AccessEnd {
		return check.Must(tc.EndedReads(ctx, user, folder, []int32{file}))(t)[file]
	}
	for _, path := range catalogtest.SeenByChild {
		check.Equal(t, endOf(f.Child, 0, f.IDs[path]), allowed)
	}
	dumbo, tide := f.IDs["Dumbo (1941).mkv"], f.IDs["Home/Kids/Sub/Tide (2001).mkv"]
	f.Rate(t, "Dumbo", new(12))
	check.Equal(t, endOf(f.Child, 0, dumbo), teleplay.EndNotForChild)
	check.Equal(t, endOf(tc.B, 0, dumbo), teleplay.EndNotShared)
	check.Equal(t, endOf(tc.A, f.IDs["Home"], dumbo), teleplay.EndNotShared)
	check.Equal(t, endOf(tc.A, f.IDs["Home"], tide), allowed)
	check.OK(t, tc.TrashFolder(ctx, tc.A, f.IDs["Home/Kids/Sub"], nil))
	check.Equal(t, endOf(tc.A, 0, tide), teleplay.EndTrashed)
	check.OK(t, tc.EmptyTrash(ctx, tc.A))
	check.Equal(t, endOf(tc.A, 0, tide), teleplay.EndDeleted)

	replaceable := func(content string) int32 {
		u := catalogtest.UploadOf(tc.A, f.IDs["Home/Kids"], catalogtest.Original("Otter (2003).mkv", content))
		u.Confirmed = true
		return tc.Finish(t, check.Must(tc.AddUpload(ctx, u))(t)).ID
	}
	old := replaceable("1")
	check.OK(t, tc.WorkDetails.SetAge(ctx, tc.A, tc.WorkID(t, check.Must(tc.File(ctx, tc.A, old))(t)), new(6)))
	check.Equal(t, endOf(f.Child, 0, old), allowed)
	_, err := tc.ReplacedFile(ctx, f.Child, old)
	check.Error(t, err, teleplay.ErrNotFound, "")
	replaceable("2")
	check.Equal(t, endOf(f.Child, 0, old), allowed)
	check.Equal(t, check.Must(tc.ReplacedFile(ctx, f.Child, old))(t).ID, old)
	check.OK(t, tc.EmptyTrash(ctx, tc.A))
	check.Equal(t, endOf(f.Child, 0, old), teleplay.EndDeleted)
}
