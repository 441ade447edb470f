package catalog_test

import (
	"errors"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
)

func testDroppedUploads(t *testing.T, tc *testCatalog) {
	ctx, abandoned := t.Context(), tc.AbandonedDocuments()
	u := must(tc.AddUpload(ctx, teleplay.ResumableUpload{User: tc.a, Name: "a.mkv", Size: 9, SegmentSize: 3}))(t)
	u.Segments = []teleplay.UploadSegment{{Document: teleplay.UploadedDocument{ID: 1}, Message: 901}, {Document: teleplay.UploadedDocument{ID: 2, After: 900}}, {Parts: []byte{1}}}
	equal(t, must(tc.SaveUpload(ctx, u))(t).Segments, u.Segments)
	ok(t, tc.DropUpload(ctx, tc.a, u.ID))
	equal(t, len(must(abandoned.Due(ctx, 9))(t)), 0)
	tc.clock.advance(time.Hour)
	equal(t, must(abandoned.Due(ctx, 9))(t), []teleplay.UploadedDocument{{ID: 2, After: 900}})
	ok(t, abandoned.Resolve(ctx, 2, 902))
	ok(t, abandoned.Resolve(ctx, 3, tc.file(t, tc.a, "stays", 0).Message))
	equal(t, len(must(abandoned.Due(ctx, 9))(t)), 0)
	equal(t, must(tc.ChannelDeletes(ctx, 9))(t), []int32{901, 902})
}

func testActiveUploads(t *testing.T, tc *testCatalog) {
	ctx, wanted := t.Context(), teleplay.ResumableUpload{User: tc.a, Name: "a.mkv", Size: 9}
	for range 100 {
		must(tc.SaveUpload(ctx, must(tc.AddUpload(ctx, wanted))(t)))(t)
	}
	if _, err := tc.AddUpload(ctx, wanted); !errors.Is(err, teleplay.ErrUnavailable) {
		t.Errorf("beside 100 active uploads, a further one gives %v", err)
	}
	tc.clock.advance(11 * time.Minute)
	must(tc.AddUpload(ctx, wanted))(t)
	equal(t, len(must(tc.UnfinishedUploads(ctx, tc.a))(t)), 100)
}
