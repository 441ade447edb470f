package chat_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestJobs(t *testing.T) { catalogtest.Run(t, testJobs) }

func testJobs(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	check.Equal(t, check.Must(tc.Jobs(ctx))(t), teleplay.Jobs{})
	f := tc.NewFile(t, tc.A, "x.mp4", 0)
	check.Equal(t, check.Must(tc.Jobs(ctx))(t), teleplay.Jobs{Replies: 1})
	check.OK(t, tc.PurgeFile(ctx, tc.A, f.ID))
	check.Equal(t, check.Must(tc.Jobs(ctx))(t), teleplay.Jobs{Deletes: 1})
}
