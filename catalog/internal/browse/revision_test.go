package browse_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestRevision(t *testing.T) { catalogtest.Run(t, testRevision) }

func testRevision(t *testing.T, tc *catalogtest.Catalog) {
	now := func() teleplay.Revision { return check.Must(tc.Revision(t.Context(), tc.A))(t) }
	check.Equal(t, now(), teleplay.Revision{})
	folder := tc.NewFolder(t, tc.A, "Films", 0)
	made := tc.Clock.Now()
	first, second := tc.NewFile(t, tc.A, "first", folder), tc.NewFile(t, tc.A, "second", 0)
	tc.NewFile(t, tc.B, "another's", 0)
	want := teleplay.Revision{Rev: 3, FilesCreated: second.Created, FilesUpdated: second.Created, FoldersUpdated: made}
	check.Equal(t, now(), want)

	tc.Clock.Advance(1e9)
	check.Must(tc.ChangeFile(t.Context(), tc.A, first.ID, teleplay.FileChange{Name: new("renamed")}))(t)
	want.Rev, want.FilesUpdated = 4, tc.Clock.Now()
	check.Equal(t, now(), want)
	check.OK(t, tc.TrashFolder(t.Context(), tc.A, folder, nil))
	check.Equal(t, now(), teleplay.Revision{Rev: 5, FilesCreated: second.Created, FilesUpdated: second.Created})

	_, err := tc.Revision(t.Context(), 77)
	check.Error(t, err, teleplay.ErrNotFound, "")
}
