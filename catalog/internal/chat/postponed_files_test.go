package chat_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestPostponedFiles(t *testing.T) { catalogtest.Run(t, testPostponedFiles) }

func testPostponedFiles(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	post, now := tc.NewFile(t, tc.A, "earlier", 0).Message, tc.Clock.Now()
	first := teleplay.Update{
		From: teleplay.Person{ID: 1001}, Message: 7, Date: now, Text: "Caption", Media: &teleplay.Media{Document: 1<<62 + 1, Placeholder: []byte{0}},
	}
	second := teleplay.Update{From: teleplay.Person{ID: 1002}, Message: 8, Mark: teleplay.Mark{PTS: 40}}
	check.OK(t, tc.Postpone(ctx, first, now, now.Add(time.Second)))
	check.OK(t, tc.Postpone(ctx, second, now, now.Add(time.Minute)))
	mark, _, err := tc.Mark(ctx)
	check.Equal(t, []any{mark.PTS, err}, []any{40, nil})

	tc.NewFile(t, tc.A, "later", 0)
	check.OK(t, tc.Postpone(ctx, first, now.Add(time.Second), now.Add(time.Hour)))
	check.Equal(t, check.Must(tc.NextPostponed(ctx))(t).Update, teleplay.Update{From: second.From, Message: 8})
	check.OK(t, tc.Reply(ctx, teleplay.Answer{Chat: 1002, Message: 8}))
	check.OK(t, tc.SweepCodes(ctx))
	tc.BackUp(t)()
	check.Equal(t, check.Must(tc.NextPostponed(ctx))(t), teleplay.PostponedFile{Update: first, After: post, Since: now, Due: now.Add(time.Hour)})

	check.OK(t, tc.Bind(ctx, 7000002, -1001700000001, func() error { return nil })) // a new bot cannot read the messages
	_, err = tc.NextPostponed(ctx)
	check.Error(t, err, teleplay.ErrNotFound, "")
}
