package catalog_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
)

func testAppSettings(t *testing.T, tc *testCatalog) {
	ctx, settings, profile := t.Context(), tc.Parts().AppSettings, tc.profile(t, tc.a, nil)
	of := func(user int32, kind, name string) string { return must(settings.Of(ctx, user, kind, name))(t) }
	ok(t, settings.Set(ctx, tc.a, "folder", "1", "of the person"))
	ok(t, settings.Set(ctx, profile, "app", "1", "of another kind"))
	for i := range 100 {
		ok(t, settings.Set(ctx, profile, "folder", strconv.Itoa(i), "old"))
	}
	ok(t, settings.Set(ctx, profile, "folder", "0", "changed"))
	equal(t, of(profile, "folder", "1"), "old")
	ok(t, settings.Set(ctx, profile, "folder", "100", "one too many"))
	equal(t, []string{of(profile, "folder", "0"), of(profile, "folder", "1"), of(profile, "folder", "2"), of(profile, "app", "1"), of(tc.a, "folder", "1")},
		[]string{"changed", "", "old", "of another kind", "of the person"})
	wantErr(t, settings.Set(ctx, profile, "app", "1", strings.Repeat("x", 64<<10+1)), teleplay.ErrInvalid, "")

	ok(t, tc.Parts().Profiles.Delete(ctx, tc.a, profile))
	wantErr(t, settings.Set(ctx, profile, "app", "1", "late"), teleplay.ErrNotFound, "")
	var rows int
	ok(t, tc.openRaw(t).QueryRowContext(ctx, `SELECT count(*) FROM app_settings`).Scan(&rows))
	equal(t, rows, 1)
}
