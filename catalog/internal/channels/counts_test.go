package channels_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestLargeScanIsNotCountedForEachRequest(t *testing.T) {
	catalogtest.RunOnSQLite(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx, c, last := t.Context(), tc.AttachChannel(t), int32(0)
		scanUpTo := func(id int32, wantFiles int) {
			t.Helper()
			batch := attach.Batch{Scan: c.Followed().Scan, Scanned: id, ScanEnd: 1004}
			for ; last < id; last++ {
				batch.Posts = append(batch.Posts, catalogtest.ChannelPost(last+1, fmt.Sprint(last), 5))
			}
			check.OK(t, c.Part.Apply(ctx, tc.A, c.ID, batch))
			check.Equal(t, check.Must(c.Part.Channel(ctx, tc.A, c.ID))(t).Files, wantFiles)
			check.Equal(t, check.Must(c.Part.List(ctx, tc.A))(t)[0].Files, wantFiles)
		}
		scanUpTo(999, 999)
		scanUpTo(1000, 1000)
		scanUpTo(1001, 1000)
		tc.Clock.Advance(time.Second)
		scanUpTo(1002, 1002)
		scanUpTo(1003, 1002)
		scanUpTo(1004, 1004) // the scan has ended
	})
}
