package uploads_test

import (
	"errors"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestDroppedUploads(t *testing.T) { catalogtest.Run(t, testDroppedUploads) }

func testDroppedUploads(t *testing.T, tc *catalogtest.Catalog) {
	ctx, abandoned := t.Context(), tc.AbandonedDocuments
	u := check.Must(tc.AddUpload(ctx, teleplay.ResumableUpload{User: tc.A, Name: "a.mkv", Size: 9, SegmentSize: 3}))(t)
	u.Segments = []teleplay.UploadSegment{
		{Document: teleplay.UploadedDocument{ID: 1}, Message: 901}, {Document: teleplay.UploadedDocument{ID: 2, After: 900}}, {Parts: []byte{1}},
	}
	check.Equal(t, check.Must(tc.SaveUpload(ctx, u))(t).Segments, u.Segments)
	check.OK(t, tc.DropUpload(ctx, tc.A, u.ID))
	check.Equal(t, len(check.Must(abandoned.Due(ctx, 9))(t)), 0)
	tc.Clock.Advance(time.Hour)
	check.Equal(t, check.Must(abandoned.Due(ctx, 9))(t), []teleplay.UploadedDocument{{ID: 2, After: 900}})
	check.OK(t, abandoned.Resolve(ctx, 2, 902))
	check.OK(t, abandoned.Resolve(ctx, 3, tc.NewFile(t, tc.A, "stays", 0).Message))
	check.Equal(t, len(check.Must(abandoned.Due(ctx, 9))(t)), 0)
	check.Equal(t, check.Must(tc.ChannelDeletes(ctx, 9))(t), []int32{901, 902})
}

func TestActiveUploads(t *testing.T) { catalogtest.Run(t, testActiveUploads) }

func testActiveUploads(t *testing.T, tc *catalogtest.Catalog) {
	ctx, wanted := t.Context(), teleplay.ResumableUpload{User: tc.A, Name: "a.mkv", Size: 9}
	for range 100 {
		check.Must(tc.SaveUpload(ctx, check.Must(tc.AddUpload(ctx, wanted))(t)))(t)
	}
	if _, err := tc.AddUpload(ctx, wanted); !errors.Is(err, teleplay.ErrUnavailable) {
		t.Errorf("beside 100 active uploads, a further one gives %v", err)
	}
	tc.Clock.Advance(11 * time.Minute)
	check.Must(tc.AddUpload(ctx, wanted))(t)
	check.Equal(t, len(check.Must(tc.UnfinishedUploads(ctx, tc.A))(t)), 100)
}
