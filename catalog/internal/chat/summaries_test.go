package chat_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestSummaries(t *testing.T) { catalogtest.Run(t, testSummaries) }

func testSummaries(t *testing.T, tc *catalogtest.Catalog) {
	ctx, s := t.Context(), tc.Summaries
	const chat = 1001
	send := func(message int32) {
		f := teleplay.File{User: tc.A, Message: message, Name: "a.txt", Kind: teleplay.Document}
		check.Must(tc.AddFile(ctx, teleplay.Upload{File: f, Chat: chat, Source: message, Random: int64(message)}))(t)
	}
	unsent := func() (messages []int32) {
		for _, o := range check.Must(tc.UnsentReplies(ctx, 9))(t) {
			messages = append(messages, o.Message)
		}
		return messages
	}
	send(1)
	send(2)
	check.Equal(t, check.Must(s.Begin(ctx, chat, 2))(t), true)
	refused := teleplay.SkippedFile{Name: "b.txt", Reason: "Too large.", Failed: true}
	check.OK(t, tc.Reply(ctx, teleplay.Answer{Chat: chat, Message: 3, Reply: teleplay.Outgoing{Text: "Too large."}, Skipped: &refused}))
	send(5)
	send(4) // it was postponed
	check.OK(t, s.Update(ctx, teleplay.Summary{Chat: chat, ShownIn: 77, Ended: true}))
	check.OK(t, s.Update(ctx, teleplay.Summary{Chat: chat, ShownIn: 78}))
	send(6)
	check.Equal(t, check.Must(s.Begin(ctx, chat, 6))(t), false)
	check.Equal(t, unsent(), []int32{1, 4, 6})
	summary := teleplay.Summary{Chat: chat, First: 2, Last: 5, ShownIn: 78, Ended: true}
	check.Equal(t, check.Must(s.Unfinished(ctx))(t), []teleplay.Summary{summary})
	check.OK(t, s.Finish(ctx, chat))
	check.Equal(t, len(check.Must(s.Unfinished(ctx))(t)), 0)
	saved, skipped, err := s.Totals(ctx, summary)
	check.OK(t, err)
	check.Equal(t, []any{saved, skipped}, []any{3, []teleplay.SkippedFile{refused}})
	check.Equal(t, check.Must(s.Move(ctx, summary, tc.NewFolder(t, tc.A, "Trip", 0)))(t), 3)
}
