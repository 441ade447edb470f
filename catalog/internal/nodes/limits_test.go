package nodes_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/nodes"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestAChangedLimitAsksForABackup(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx := t.Context()
		check.OK(t, tc.Bind(ctx, 7000001, -1001700000001, nil))
		for _, step := range []struct {
			value  string
			urgent bool
		}{{"2MiB", true}, {"2MiB", false}, {"", true}} {
			check.OK(t, tc.ChangesSaved(ctx, check.Must(tc.UnsavedChanges(ctx))(t)))
			check.OK(t, tc.Nodes.SetLimit(ctx, "FILL_RATE", step.value))
			check.Equal(t, check.Must(tc.Nodes.Limits(ctx))(t), []nodes.Limit{{Name: "FILL_RATE", Value: step.value}})
			check.Equal(t, check.Must(tc.UnsavedChanges(ctx))(t) > 0, step.urgent)
		}
	})
}
