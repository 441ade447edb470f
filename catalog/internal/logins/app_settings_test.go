package logins_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestAppSettings(t *testing.T) { catalogtest.Run(t, testAppSettings) }

func testAppSettings(t *testing.T, tc *catalogtest.Catalog) {
	ctx, settings, profile := t.Context(), tc.Preferences, tc.NewProfile(t, tc.A, nil)
	of := func(user int32, kind, name string) string {
		return check.Must(settings.AppSetting(ctx, user, kind, name))(t)
	}
	check.OK(t, settings.SetAppSetting(ctx, tc.A, "folder", "1", "of the person"))
	check.OK(t, settings.SetAppSetting(ctx, profile, "app", "1", "of another kind"))
	for i := range 100 {
		check.OK(t, settings.SetAppSetting(ctx, profile, "folder", strconv.Itoa(i), "old"))
	}
	check.OK(t, settings.SetAppSetting(ctx, profile, "folder", "0", "changed"))
	check.Equal(t, of(profile, "folder", "1"), "old")
	check.OK(t, settings.SetAppSetting(ctx, profile, "folder", "100", "one too many"))
	check.Equal(t,
		[]string{of(profile, "folder", "0"), of(profile, "folder", "1"), of(profile, "folder", "2"), of(profile, "app", "1"), of(tc.A, "folder", "1")},
		[]string{"changed", "", "old", "of another kind", "of the person"})
	check.Error(t, settings.SetAppSetting(ctx, profile, "app", "1", strings.Repeat("x", 64<<10+1)), teleplay.ErrInvalid, "")

	check.OK(t, tc.Profiles.Delete(ctx, tc.A, profile))
	check.Error(t, settings.SetAppSetting(ctx, profile, "app", "1", "late"), teleplay.ErrNotFound, "")
	var rows int
	check.OK(t, tc.OpenRaw(t).QueryRowContext(ctx, `SELECT count(*) FROM app_settings`).Scan(&rows))
	check.Equal(t, rows, 1)
}
