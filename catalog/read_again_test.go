package catalog_test

import (
	"testing"

	"github.com/teleplay/teleplay"
)

func TestReadAgain(t *testing.T) {
	t.Parallel()
	t.Run("SQLite", func(t *testing.T) { testReadAgain(t, newTestCatalog(t, sqlite(t, true))) })
	t.Run("PostgreSQL", func(t *testing.T) { testReadAgain(t, newTestCatalog(t, postgres(t, true))) })
}

func testReadAgain(t *testing.T, tc *testCatalog) {
	ctx, person := t.Context(), teleplay.Person{ID: 9}
	continuesAfter := func(want int32, wantMark teleplay.Mark) {
		t.Helper()
		got, _, err := tc.Newest(ctx)
		ok(t, err)
		mark, known, err := tc.Mark(ctx)
		ok(t, err)
		equal(t, []any{got, mark, known}, []any{want, wantMark, true})
	}
	ok(t, tc.Advance(ctx, teleplay.Mark{PTS: 50}))
	ok(t, tc.ReadAgain(ctx, 30, nil)) // the earlier messages may be those of an imported library
	continuesAfter(29, teleplay.Mark{})

	ok(t, tc.Reply(ctx, teleplay.Answer{Chat: person.ID, Message: 40, Mark: teleplay.Mark{PTS: 60}}))
	ok(t, tc.ReadAgain(ctx, 30, []teleplay.Update{{From: person, Message: 35}, {From: person, Message: 45}}))
	equal(t, must(tc.Received(ctx, person.ID, 35))(t), true)
	equal(t, must(tc.Received(ctx, person.ID, 45))(t), false)
	ok(t, tc.Reply(ctx, teleplay.Answer{Chat: person.ID, Message: 30})) // messages that are read by their ids have no position
	continuesAfter(29, teleplay.Mark{})
	ok(t, tc.Advance(ctx, teleplay.Mark{PTS: 70}))
	continuesAfter(40, teleplay.Mark{PTS: 70})

	ok(t, tc.ReadAgain(ctx, 48, nil)) // the message 45 still waits
	continuesAfter(40, teleplay.Mark{})
}
