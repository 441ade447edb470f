package catalog_test

import (
	"testing"

	"github.com/teleplay/teleplay"
)

func testSummaries(t *testing.T, tc *testCatalog) {
	ctx, s := t.Context(), tc.Summaries()
	const chat = 1001
	send := func(message int32) {
		f := teleplay.File{User: tc.a, Message: message, Name: "a.txt", Kind: teleplay.Document}
		must(tc.AddFile(ctx, teleplay.Upload{File: f, Chat: chat, Source: message, Random: int64(message)}))(t)
	}
	unsent := func() (messages []int32) {
		for _, o := range must(tc.UnsentReplies(ctx, 9))(t) {
			messages = append(messages, o.Message)
		}
		return messages
	}
	send(1)
	send(2)
	equal(t, must(s.Begin(ctx, chat, 2))(t), true)
	refused := teleplay.SkippedFile{Name: "b.txt", Reason: "Too large.", Failed: true}
	ok(t, tc.Reply(ctx, teleplay.Answer{Chat: chat, Message: 3, Reply: teleplay.Outgoing{Text: "Too large."}, Skipped: &refused}))
	send(5)
	send(4) // it was postponed
	ok(t, s.Update(ctx, teleplay.Summary{Chat: chat, ShownIn: 77, Ended: true}))
	ok(t, s.Update(ctx, teleplay.Summary{Chat: chat, ShownIn: 78}))
	send(6)
	equal(t, must(s.Begin(ctx, chat, 6))(t), false)
	equal(t, unsent(), []int32{1, 4, 6})
	summary := teleplay.Summary{Chat: chat, First: 2, Last: 5, ShownIn: 78, Ended: true}
	equal(t, must(s.Unfinished(ctx))(t), []teleplay.Summary{summary})
	ok(t, s.Finish(ctx, chat))
	equal(t, len(must(s.Unfinished(ctx))(t)), 0)
	saved, skipped, err := s.Totals(ctx, summary)
	ok(t, err)
	equal(t, []any{saved, skipped}, []any{3, []teleplay.SkippedFile{refused}})
	equal(t, must(s.Move(ctx, summary, tc.folder(t, tc.a, "Trip", 0)))(t), 3)
}
