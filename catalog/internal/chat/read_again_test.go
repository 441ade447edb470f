package chat_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestReadAgain(t *testing.T) { catalogtest.Run(t, testReadAgain) }

func testReadAgain(t *testing.T, tc *catalogtest.Catalog) {
	ctx, person := t.Context(), teleplay.Person{ID: 9}
	continuesAfter := func(want int32, wantMark teleplay.Mark) {
		t.Helper()
		got, _, err := tc.Newest(ctx)
		check.OK(t, err)
		mark, known, err := tc.Mark(ctx)
		check.OK(t, err)
		check.Equal(t, []any{got, mark, known}, []any{want, wantMark, true})
	}
	check.OK(t, tc.Advance(ctx, teleplay.Mark{PTS: 50}))
	check.OK(t, tc.ReadAgain(ctx, 30, nil)) // the earlier messages may be those of an imported library
	continuesAfter(29, teleplay.Mark{})

	check.OK(t, tc.Reply(ctx, teleplay.Answer{Chat: person.ID, Message: 40, Mark: teleplay.Mark{PTS: 60}}))
	check.OK(t, tc.ReadAgain(ctx, 30, []teleplay.Update{{From: person, Message: 35}, {From: person, Message: 45}}))
	check.Equal(t, check.Must(tc.Received(ctx, person.ID, 35))(t), true)
	check.Equal(t, check.Must(tc.Received(ctx, person.ID, 45))(t), false)
	check.OK(t, tc.Reply(ctx, teleplay.Answer{Chat: person.ID, Message: 30})) // messages that are read by their ids have no position
	continuesAfter(29, teleplay.Mark{})
	check.OK(t, tc.Advance(ctx, teleplay.Mark{PTS: 70}))
	continuesAfter(40, teleplay.Mark{PTS: 70})

	check.OK(t, tc.ReadAgain(ctx, 48, nil)) // the message 45 still waits
	continuesAfter(40, teleplay.Mark{})
}
