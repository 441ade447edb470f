package backups_test

import (
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestSuspendedAccessReturnsWithARestore(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx, folder := t.Context(), tc.NewFolder(t, tc.A, "Films", 0)
		check.OK(t, tc.Bind(ctx, 7000001, -1001700000001, nil))
		tc.Share(t, tc.A, folder, teleplay.Share{Member: tc.B})
		check.Must(tc.AddLink(ctx, tc.SampleLink("link", tc.A, 0, folder)))(t)
		check.Must(tc.Apps.AddPassword(ctx, teleplay.AppPassword{User: tc.A, Name: "Kodi", Scope: teleplay.ScopeUpload}, []byte("Kodi")))(t)
		tc.LogIn(t, tc.A)
		restored := tc.RestoredCopy(t)
		const access = `SELECT (SELECT count(*) FROM shares) + (SELECT count(*) FROM links) + (SELECT count(*) FROM app_passwords WHERE revoked_at IS NULL)`
		const logins = `SELECT count(*) FROM sessions WHERE revoked_at IS NULL`

		check.OK(t, tc.SuspendAccess(ctx, false))
		check.Equal(t, []int32{tc.StoredNumber(t, access), tc.StoredNumber(t, logins)}, []int32{0, 1})
		check.OK(t, restored.KeepLogins(ctx, tc.DB.DB))
		check.OK(t, tc.SuspendAccess(ctx, true))
		check.Equal(t, tc.StoredNumber(t, logins), int32(0))

		check.OK(t, tc.Nodes.Admit(ctx, []string{"nas"}, nil)) // an urgent change, so that this state counts as the later one
		check.Equal(t, keepEnded(t, restored, tc.RestoredCopy(t)), []string(nil))
		check.OK(t, tc.Overwrite(ctx, restored))
		check.Equal(t, []int32{tc.StoredNumber(t, access), tc.StoredNumber(t, logins)}, []int32{3, 1})
	})
}

func TestOnlyMoreUrgentChangesOfOneGenerationMakeADatabaseOutdated(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx, path := t.Context(), filepath.Join(t.TempDir(), "copy")
		check.OK(t, tc.Bind(ctx, 7000001, -1001700000001, nil))
		earlier := tc.RestoredCopy(t)
		tc.NewProfile(t, tc.A, nil)
		check.OK(t, tc.WriteCopy(ctx, path, teleplay.CopyInfo{Made: tc.Clock.Now()}))
		check.Equal(t, []bool{check.Must(tc.IsBehindCopy(ctx, path))(t), check.Must(earlier.IsBehindCopy(ctx, path))(t)}, []bool{false, true})
		check.OK(t, earlier.BeginGeneration(ctx, 0, tc.Clock.Now(), false))
		check.Equal(t, check.Must(earlier.IsBehindCopy(ctx, path))(t), false)
	})
}
