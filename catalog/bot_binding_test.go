package catalog_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
)

const oldBot, newBot, ownChannel = 7000001, 7000002, -1001700000001

func acceptAny() error { return nil }

func testBind(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	ok(t, tc.Bind(ctx, oldBot, ownChannel-2, nil))
	secret := must(tc.BackupState(ctx))(t).Secret
	id, err := tc.DB.Parts().LibraryID(ctx)
	defer func() {
		if later, _ := tc.DB.Parts().LibraryID(ctx); id == "" || later != id {
			t.Errorf("the library had the id %q (%v) and now has %q, want one that stays", id, err, later)
		}
	}()
	ok(t, tc.Bind(ctx, newBot, ownChannel, acceptAny)) // the channel and the bot can still change while no file is stored
	ok(t, tc.Bind(ctx, oldBot, ownChannel, acceptAny))
	tc.file(t, tc.a, "x", 0)
	for range 2 {
		ok(t, tc.Bind(ctx, oldBot, ownChannel, nil))
		if err := tc.Bind(ctx, oldBot, ownChannel-1, nil); !errors.Is(err, teleplay.ErrConflict) || !strings.Contains(err.Error(), "belongs to") {
			t.Errorf("Bind with another channel returned the error %v, want ErrConflict", err)
		}
		equal(t, must(tc.BackupState(ctx))(t), teleplay.BackupState{Channel: ownChannel, Secret: secret, BackupPosts: teleplay.BackupPosts{Copies: []int32{}}})
		ok(t, tc.Close())
		tc.open(t)
	}
}

func testNewBot(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	ok(t, tc.Bind(ctx, oldBot, ownChannel, nil))
	first := tc.upload(tc.a, "old")
	first.Chat, first.Mark = 1001, teleplay.Mark{PTS: 500}
	must(tc.AddFile(ctx, first))(t)
	ok(t, tc.Ask(ctx, 1001, teleplay.Question{Kind: "rename", Expires: tc.clock.Now().Add(time.Hour)}))
	if err := tc.Bind(ctx, newBot, ownChannel, func() error { return teleplay.ErrDenied }); !errors.Is(err, teleplay.ErrDenied) {
		t.Errorf("Bind with a bot that is not accepted returned the error %v", err)
	}
	equal(t, len(must(tc.UnsentReplies(ctx, 9))(t)), 1)
	equal(t, must(tc.NeedsStart(ctx, 1002))(t), false)

	ok(t, tc.Bind(ctx, newBot, ownChannel, acceptAny))
	mark, known, err := tc.Mark(ctx)
	equal(t, []any{mark, known, err}, []any{teleplay.Mark{}, true, nil})
	chat, storage, err := tc.Newest(ctx)
	equal(t, []any{chat, storage, err}, []any{int32(0), first.File.Message, nil})
	equal(t, len(must(tc.UnsentReplies(ctx, 9))(t)), 0)
	equal(t, must(tc.Asked(ctx, 1001))(t).Kind, "")
	equal(t, must(tc.NeedsStart(ctx, 1001))(t), true)
	second := tc.upload(tc.a, "new")
	second.Chat, second.Source = first.Chat, first.Source
	must(tc.AddFile(ctx, second))(t)
	equal(t, []bool{must(tc.NeedsStart(ctx, 1001))(t), must(tc.NeedsStart(ctx, 1002))(t)}, []bool{false, true})

	if err := tc.Bind(ctx, oldBot, ownChannel, acceptAny); !errors.Is(err, teleplay.ErrConflict) {
		t.Errorf("Bind with the replaced bot returned the error %v, want ErrConflict", err)
	}
	equal(t, must(catalog.Check(ctx, tc.url))(t).ReplacedBots, []int64{oldBot})
}
