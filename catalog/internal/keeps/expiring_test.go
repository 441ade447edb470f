package keeps_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestKeepExpiring(t *testing.T) { catalogtest.Run(t, testKeepExpiring) }

func testKeepExpiring(t *testing.T, tc *catalogtest.Catalog) {
	folder := tc.NewFolder(t, tc.A, "kept", 0)
	covered, expiring := tc.NewFile(t, tc.A, "covered", folder), tc.NewFile(t, tc.A, "expiring", 0)
	tc.NewFile(t, tc.A, "lasting", 0)
	tc.Keep(t, tc.A, athome.Target{Folder: folder})
	catalogtest.Exec(t, tc.OpenRaw(t), `WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1000)
		INSERT INTO keeps (id, user_id, series, season, position) SELECT i, CAST($1 AS INTEGER), 'waiting', -1, 0 FROM n`, tc.A) // of deleted films
	for range 2 {
		check.OK(t, tc.Keeps.KeepExpiring(t.Context(), []int32{covered.Message, expiring.Message, 99_999}))
	}
	keeps, err := tc.Keeps.List(t.Context(), tc.A, false)
	if check.OK(t, err); len(keeps) != 2 || keeps[1].Target.File != expiring.ID {
		t.Errorf("the keeps are %+v, want the folder and the expiring file", keeps)
	}
}
