package catalog_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// A file is missing while its post is gone or has another document. Each change of that is an event.
func testMissingFiles(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	kept, deleted, replaced, emptied := tc.file(t, tc.a, "kept", 0), tc.file(t, tc.a, "deleted", 0), tc.file(t, tc.a, "replaced", 0), tc.file(t, tc.a, "emptied", 0)
	u := tc.upload(tc.a, "imported")
	u.Document = 0
	imported := must(tc.AddFile(ctx, u))(t)
	equal(t, []int64{kept.Document, must(tc.DocumentIn(ctx, kept.Message))(t), must(tc.DocumentIn(ctx, imported.Message))(t)}, []int64{9, 9, 0})
	_, err := tc.DocumentIn(ctx, 77)
	wantErr(t, err, teleplay.ErrNotFound, "")

	post := func(f teleplay.File, document int64) teleplay.Post {
		return teleplay.Post{Update: teleplay.Update{Message: f.Message, Media: &teleplay.Media{Document: document, Placeholder: []byte("tiny")}}}
	}
	rev := tc.rev(t, tc.a)
	check := func(missing []string, changed ...int32) {
		t.Helper()
		equal(t, fileNames(must(tc.MissingFiles(ctx))(t)), missing)
		var got []int32
		for _, e := range tc.eventsSince(t, tc.a, rev) {
			equal(t, e.Kind+" "+e.Action, "file changed")
			got = append(got, e.ID)
		}
		equal(t, got, changed)
		rev = tc.rev(t, tc.a)
	}
	posts := []teleplay.Post{post(kept, 9), post(replaced, 10), post(emptied, 9), post(imported, 11)}
	equal(t, len(must(tc.ComparePosts(ctx, 501, 600, posts))(t)), 0)
	check([]string{"deleted", "replaced"}, deleted.ID, replaced.ID)
	equal(t, len(must(tc.File(ctx, tc.a, replaced.ID))(t).Placeholder), 0)

	ok(t, tc.MarkMissing(ctx, []int32{deleted.Message, emptied.Message}, []teleplay.Post{{Update: teleplay.Update{Message: emptied.Message}}}))
	check([]string{"deleted", "replaced", "emptied"}, emptied.ID)
	ok(t, tc.MarkMissing(ctx, []int32{replaced.Message}, []teleplay.Post{post(replaced, 9)}))
	check([]string{"deleted", "emptied"}, replaced.ID)
	equal(t, len(must(tc.ChannelDeletes(ctx, 10))(t)), 0)
}

func testPostRound(t *testing.T, tc *testCatalog) {
	ctx, checks := t.Context(), tc.DB.Parts().PostChecks
	first, trashed := tc.file(t, tc.a, "first", 0), tc.file(t, tc.b, "trashed", 0)
	film := must(tc.addSegmented(t, tc.a, "Heat.mkv", segmentsFrom(900, 3)))(t)
	ok(t, tc.TrashFile(ctx, tc.b, trashed.ID))
	equal(t, must(checks.PostsFrom(ctx, 1, 3))(t), []int32{first.Message, trashed.Message, 900})
	equal(t, must(checks.PostsFrom(ctx, 901, 3))(t), []int32{901, 902})

	post := func(id int32, document int64) teleplay.Post {
		return teleplay.Post{Update: teleplay.Update{Message: id, Media: &teleplay.Media{Document: document}}}
	}
	ids := []int32{first.Message, trashed.Message, 77, 900, 901, 902}
	posts := []teleplay.Post{post(first.Message, first.Document), post(900, film.Segments[2].Document), post(901, -5)}
	equal(t, must(checks.Suspects(ctx, ids, posts))(t), []int32{trashed.Message, 901, 902})
	equal(t, len(must(tc.MissingFiles(ctx))(t)), 0)
	ok(t, tc.Bind(ctx, 7, -100, nil))
	equal(t, must(tc.UnsavedChanges(ctx))(t), int64(0))
	ok(t, tc.MarkMissing(ctx, []int32{trashed.Message, 901}, posts))
	equal(t, must(checks.Suspects(ctx, ids, posts))(t), []int32{902})
	equal(t, must(tc.UnsavedChanges(ctx))(t) > 0, true)

	began, next, err := checks.Round(ctx)
	equal(t, []any{began.IsZero(), next, err}, []any{true, int32(0), nil})
	ok(t, checks.SetRound(ctx, first.Created, 5))
	ok(t, checks.SetRound(ctx, first.Created, 901))
	began, next, err = tc.restoredCopy(t).Parts().PostChecks.Round(ctx)
	equal(t, []any{began.Equal(first.Created), next, err}, []any{true, int32(901), nil})
}

func testMissingNotices(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	one, two, three := tc.file(t, tc.a, "one", 0), tc.file(t, tc.a, "two", 0), tc.file(t, tc.a, "three", 0)
	others, trashed := tc.file(t, tc.b, "other", 0), tc.file(t, tc.b, "trashed", 0)
	ok(t, tc.TrashFile(ctx, tc.b, trashed.ID))
	after := func(d time.Duration, want ...string) {
		t.Helper()
		tc.clock.advance(d)
		ok(t, tc.DB.Parts().PostChecks.TellOwners(ctx, time.Hour, 2*time.Hour, 2, func(_ *texts.Language, names []string, count int) string { return fmt.Sprint(count, names) }))
		var got []string
		for _, r := range must(tc.UnsentReplies(ctx, 100))(t) {
			if ok(t, tc.ReplySent(ctx, r.Chat, r.Message)); r.File == nil {
				got = append(got, fmt.Sprint(r.Chat == must(tc.User(ctx, tc.a))(t).TelegramID, " ", r.Reply.Text))
			}
		}
		equal(t, got, want)
	}
	ok(t, tc.MarkMissing(ctx, []int32{one.Message, others.Message, trashed.Message}, nil))
	after(50 * time.Minute)
	ok(t, tc.MarkMissing(ctx, []int32{two.Message}, nil))
	after(50*time.Minute, "false 1 [other]")
	ok(t, tc.MarkMissing(ctx, []int32{three.Message}, nil))
	after(20*time.Minute, "true 3 [one two]")
	after(3 * time.Hour)

	ok(t, tc.MarkMissing(ctx, []int32{two.Message}, []teleplay.Post{{Update: teleplay.Update{Message: two.Message, Media: &teleplay.Media{}}}}))
	ok(t, tc.MarkMissing(ctx, []int32{two.Message}, nil))
	after(time.Hour, "true 1 [two]")
}
