package store_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestUsage(t *testing.T) { catalogtest.Run(t, testUsage) }

func testUsage(t *testing.T, tc *catalogtest.Catalog) {
	check.Equal(t, check.Must(tc.Usage(t.Context(), tc.A))(t), []teleplay.Usage(nil))
	for i, kind := range []teleplay.FileKind{teleplay.Video, teleplay.Video, teleplay.Audio, teleplay.Video} {
		u := tc.NextUpload(tc.A, "x")
		u.File.Kind, u.File.Size = kind, 4<<30-int64(i)
		f := check.Must(tc.AddFile(t.Context(), u))(t)
		if i == 3 {
			check.OK(t, tc.TrashFile(t.Context(), tc.A, f.ID))
		}
	}
	tc.NewFile(t, tc.B, "of another", 0)
	check.Equal(t, check.Must(tc.Usage(t.Context(), tc.A))(t), []teleplay.Usage{
		{Kind: teleplay.Audio, Files: 1, Size: 4<<30 - 2}, {Kind: teleplay.Video, Files: 2, Size: 8<<30 - 1},
		{Kind: teleplay.Video, Trashed: true, Files: 1, Size: 4<<30 - 3},
	})
}
