package chat_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

const oldBot, newBot, ownChannel = 7000001, 7000002, -1001700000001

func acceptAny() error { return nil }

func TestBind(t *testing.T) { catalogtest.Run(t, testBind) }

func testBind(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	check.OK(t, tc.Bind(ctx, oldBot, ownChannel-2, nil))
	secret := check.Must(tc.BackupState(ctx))(t).Secret
	id, err := tc.DB.LibraryID(ctx)
	defer func() {
		if later, _ := tc.DB.LibraryID(ctx); id == "" || later != id {
			t.Errorf("the library had the id %q (%v) and now has %q, want one that stays", id, err, later)
		}
	}()
	check.OK(t, tc.Bind(ctx, newBot, ownChannel, acceptAny)) // the channel and the bot can still change while no file is stored
	check.OK(t, tc.Bind(ctx, oldBot, ownChannel, acceptAny))
	tc.NewFile(t, tc.A, "x", 0)
	for range 2 {
		check.OK(t, tc.Bind(ctx, oldBot, ownChannel, nil))
		if err := tc.Bind(ctx, oldBot, ownChannel-1, nil); !errors.Is(err, teleplay.ErrConflict) || !strings.Contains(err.Error(), "belongs to") {
			t.Errorf("Bind with another channel returned the error %v, want ErrConflict", err)
		}
		check.Equal(t, check.Must(tc.BackupState(ctx))(t),
			teleplay.BackupState{Channel: ownChannel, Secret: secret, BackupPosts: teleplay.BackupPosts{Copies: []int32{}}})
		check.OK(t, tc.Close())
		tc.Open(t)
	}
}

func TestNewBot(t *testing.T) { catalogtest.Run(t, testNewBot) }

func testNewBot(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	check.OK(t, tc.Bind(ctx, oldBot, ownChannel, nil))
	first := tc.NextUpload(tc.A, "old")
	first.Chat, first.Mark = 1001, teleplay.Mark{PTS: 500}
	check.Must(tc.AddFile(ctx, first))(t)
	check.OK(t, tc.Ask(ctx, 1001, teleplay.Question{Kind: "rename", Expires: tc.Clock.Now().Add(time.Hour)}))
	if err := tc.Bind(ctx, newBot, ownChannel, func() error { return teleplay.ErrDenied }); !errors.Is(err, teleplay.ErrDenied) {
		t.Errorf("Bind with a bot that is not accepted returned the error %v", err)
	}
	check.Equal(t, len(check.Must(tc.UnsentReplies(ctx, 9))(t)), 1)
	check.Equal(t, check.Must(tc.NeedsStart(ctx, 1002))(t), false)

	check.OK(t, tc.Bind(ctx, newBot, ownChannel, acceptAny))
	mark, known, err := tc.Mark(ctx)
	check.Equal(t, []any{mark, known, err}, []any{teleplay.Mark{}, true, nil})
	chat, storage, err := tc.Newest(ctx)
	check.Equal(t, []any{chat, storage, err}, []any{int32(0), first.File.Message, nil})
	check.Equal(t, len(check.Must(tc.UnsentReplies(ctx, 9))(t)), 0)
	check.Equal(t, check.Must(tc.Asked(ctx, 1001))(t).Kind, "")
	check.Equal(t, check.Must(tc.NeedsStart(ctx, 1001))(t), true)
	second := tc.NextUpload(tc.A, "new")
	second.Chat, second.Source = first.Chat, first.Source
	check.Must(tc.AddFile(ctx, second))(t)
	check.Equal(t, []bool{check.Must(tc.NeedsStart(ctx, 1001))(t), check.Must(tc.NeedsStart(ctx, 1002))(t)}, []bool{false, true})

	if err := tc.Bind(ctx, oldBot, ownChannel, acceptAny); !errors.Is(err, teleplay.ErrConflict) {
		t.Errorf("Bind with the replaced bot returned the error %v, want ErrConflict", err)
	}
	check.Equal(t, check.Must(catalog.Check(ctx, tc.URL))(t).ReplacedBots, []int64{oldBot})
}
