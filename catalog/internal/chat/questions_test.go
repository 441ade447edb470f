package chat_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// TestDialogs checks that each chat has at most one open question of the bot. The question ends
// when it expires, or when the bot replies to another message without asking a question.
func TestDialogs(t *testing.T) { catalogtest.Run(t, testDialogs) }

func testDialogs(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	asked := func(chat int64) teleplay.Question { t.Helper(); return check.Must(tc.Asked(ctx, chat))(t) }
	none := teleplay.Question{}
	check.Equal(t, asked(5), none)
	q := teleplay.Question{Kind: "rename", Target: 7, Expires: tc.Clock.Now().Add(time.Minute)}
	other := teleplay.Question{Kind: "new folder", Expires: tc.Clock.Now().Add(time.Hour)}
	check.OK(t, tc.Ask(ctx, 5, q))
	check.OK(t, tc.Ask(ctx, 6, q))
	check.OK(t, tc.Ask(ctx, 5, other))
	check.Equal(t, asked(5), other)
	check.Equal(t, asked(6), q)
	check.OK(t, tc.Reply(ctx, teleplay.Answer{Chat: 5, Message: 1, Ask: q}))
	check.Equal(t, asked(5), q)
	check.OK(t, tc.Reply(ctx, teleplay.Answer{Chat: 5, Message: 1})) // a second reply to the same message does not end the bot's open question
	check.Equal(t, asked(5), q)
	check.OK(t, tc.Reply(ctx, teleplay.Answer{Chat: 5, Message: 2}))
	check.Equal(t, asked(5), none)
	tc.Clock.Advance(time.Minute)
	check.Equal(t, asked(6), none)
}
