package store_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// The test changes rows without the catalog. While a result does not show that, the database was not asked.
func TestRecentReads(t *testing.T) { catalogtest.Run(t, testRecentReads) }

func testRecentReads(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	folder := tc.NewFolder(t, tc.A, "Films", 0)
	file := tc.NewFile(t, tc.A, "1.mp4", folder)
	link := tc.SampleLink("token", tc.A, file.ID, 0)
	link.Expires = tc.Clock.Now().Add(1500 * time.Millisecond)
	check.Must(tc.AddLink(ctx, link))(t)
	check.Must(tc.Apps.AddPassword(ctx, teleplay.AppPassword{User: tc.A, Name: "1.mp4", Scope: teleplay.ScopePlaylists}, []byte("hash")))(t)
	raw := tc.OpenRaw(t)
	rename := func(name string) {
		for _, column := range []string{"files SET file_name", "app_passwords SET name", "links SET password_hash"} {
			check.Must(raw.Exec(`UPDATE `+column+` = $1`, name))(t)
		}
	}
	wantNames := func(name string) {
		t.Helper()
		check.Equal(t, []string{
			check.Must(tc.File(ctx, tc.A, file.ID))(t).Name, check.Must(tc.FileIn(ctx, tc.A, folder, file.ID))(t).Name,
			check.Must(tc.AppPassword(ctx, []byte("hash")))(t).Name, check.Must(tc.Link(ctx, []byte("token")))(t).Password,
		}, []string{name, name, name, name})
	}
	check.OK(t, tc.Regroup(ctx))
	rename("1.mp4")
	wantNames("1.mp4")
	rename("2.mp4")
	wantNames("1.mp4")
	_, err := tc.File(ctx, tc.B, file.ID)
	check.Error(t, err, teleplay.ErrNotFound, "")
	_, err = tc.FileIn(ctx, tc.A, folder+1, file.ID)
	check.Error(t, err, teleplay.ErrNotFound, "")

	tc.NewFolder(t, tc.B, "Any commit", 0)
	wantNames("2.mp4")
	rename("3.mp4")
	tc.Clock.Advance(time.Second)
	wantNames("3.mp4")

	tc.Clock.Advance(500 * time.Millisecond)
	_, err = tc.Link(ctx, []byte("token"))
	check.Error(t, err, teleplay.ErrNotFound, "")
}
