package backups_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestOnlyANewLibraryAdoptsAGeneration(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		for _, known := range []uint64{5000, 6000} {
			check.OK(t, tc.AdoptGeneration(t.Context(), known))
			check.OK(t, tc.Bind(t.Context(), 7000001, -1001700000001, nil))
			check.Equal(t, check.Must(tc.Lineage(t.Context()))(t).Generation, uint64(5000))
		}
	})
}
