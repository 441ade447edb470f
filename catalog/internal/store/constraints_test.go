package store_test

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestConstraints checks that the tables of the database refuse invalid rows, which the methods of
// the catalog would never write.
func TestConstraints(t *testing.T) { catalogtest.Run(t, testConstraints) }

func testConstraints(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	folderA, folderB := tc.NewFolder(t, tc.A, "a", 0), tc.NewFolder(t, tc.B, "b", 0)
	fileA, fileB := tc.NewFile(t, tc.A, "a", folderA), tc.NewFile(t, tc.B, "b", 0)
	check.Must(tc.AddCode(ctx, tc.DeviceCode("TV")))(t)
	raw := tc.OpenRaw(t)
	for name, c := range map[string]struct {
		query string
		args  []any
	}{
		"a file in a folder of another user":   {`UPDATE files SET folder_id = $1 WHERE id = $2`, []any{folderB, fileA.ID}},
		"a folder in a folder of another user": {`UPDATE folders SET parent_id = $1 WHERE id = $2`, []any{folderB, folderA}},
		"a folder inside itself":               {`UPDATE folders SET parent_id = id WHERE id = $1`, []any{folderA}},
		"a folder deleted before its files":    {`DELETE FROM folders WHERE id = $1`, []any{folderA}},
		"a file given to another user":         {`UPDATE files SET user_id = $1 WHERE id = $2`, []any{tc.B, fileA.ID}},
		"two files with one storage message":   {`UPDATE files SET channel_message_id = $1 WHERE id = $2`, []any{fileA.Message, fileB.ID}},
		"a negative size":                      {`UPDATE files SET file_size = -1 WHERE id = $1`, []any{fileA.ID}},
		"an unknown file type":                 {`UPDATE files SET file_type = 'exe' WHERE id = $1`, []any{fileA.ID}},
		"progress in an unknown file":          {`INSERT INTO watch_progress VALUES (9, $1, 77, 0, 0, $2, TIME, TIME, false)`, []any{tc.B, false}},
		"a share of another user's folder":     {`INSERT INTO shares VALUES (9, $1, $2, NULL, $3)`, []any{tc.B, folderA, false}},
		"a share for the owner":                {`INSERT INTO shares VALUES (9, $1, $2, $1, $3)`, []any{tc.A, folderA, false}},
		"a negative position":                  {`INSERT INTO watch_progress VALUES (9, $1, $2, -1, 0, $3, TIME, TIME, false)`, []any{tc.A, fileA.ID, false}},
		"a thumbnail over 64 KiB":              {`INSERT INTO thumbs VALUES ($1, 'thumbnail', 'e', $2, NULL)`, []any{fileA.ID, make([]byte, 64<<10+1)}},
		"two folders with one name": {
			`INSERT INTO folders SELECT 9, user_id, parent_id, name, name_key, name_sort, TIME, TIME, NULL FROM folders WHERE id = $1`, []any{folderA},
		},
		"two files from one update":           {`UPDATE files SET source_chat = $1, source_message = $2 WHERE id = $3`, []any{int64(tc.A), 1, fileB.ID}},
		"two inbox rows for one update":       {`INSERT INTO bot_inbox (source_chat, source_message, received_at) VALUES ($1, 1, TIME)`, []any{int64(tc.A)}},
		"two users with one Telegram account": {`UPDATE users SET telegram_id = 1001 WHERE id = $1`, []any{tc.B}},
		"a second bot state":                  {`INSERT INTO bot_state VALUES (2, 0, 0, 0, 0, '{}')`, nil},
		"two active codes with the same digits": {
			`INSERT INTO login_codes SELECT 9, code, 'bare', NULL, address, user_agent, device_name, client, 0, NULL, known_place, state, TIME, TIME, ` +
				`scope, NULL, network FROM login_codes`, nil,
		},
		"a device code without a match": {`UPDATE login_codes SET match = 0`, nil},
		"an id that is not positive":    {`UPDATE folders SET id = 0 WHERE id = $1`, []any{folderB}},
		"a session of an unknown user": {
			`INSERT INTO sessions VALUES (9, 77, '', 1, '', '[]', '', '', '', '', TIME, TIME, TIME, NULL, 'all', NULL, false, NULL, NULL, NULL, NULL, ` +
				`false, '', 0, NULL, '', NULL)`, nil,
		},
	} {
		query := strings.ReplaceAll(c.query, "TIME", tc.SQLTime("0"))
		if _, err := raw.ExecContext(ctx, query, c.args...); err == nil || !strings.Contains(err.Error(), "constraint") {
			t.Errorf("the database must refuse %s by a constraint, but the statement returned error %v", name, err)
		}
	}
}

// TestCancel checks that a call with a cancelled context changes nothing and returns
// context.Canceled. If calls are cancelled while they run, later calls still work, and a file is
// added only once.
func TestCancel(t *testing.T) {
	needs.RaceDetector(t)
	catalogtest.Run(t, testCancel)
}

func testCancel(t *testing.T, tc *catalogtest.Catalog) {
	gone, cancel := context.WithCancel(t.Context())
	cancel()
	u := tc.NextUpload(tc.A, "x")
	if _, err := tc.AddFile(gone, u); !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	if _, err := tc.Files(gone, tc.A, teleplay.FileQuery{}); !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	var wg sync.WaitGroup
	for range 50 { // each of the 50 calls of AddFile is cancelled at a random moment
		soon, cancel := context.WithCancel(t.Context())
		wg.Go(func() {
			if _, err := tc.AddFile(soon, u); err != nil && !errors.Is(err, context.Canceled) && !errors.Is(err, teleplay.ErrConflict) {
				t.Error(err)
			}
		})
		wg.Go(cancel)
	}
	wg.Wait()
	if _, err := tc.AddFile(t.Context(), u); err != nil {
		check.Error(t, err, teleplay.ErrConflict, "already_stored")
	}
	check.Equal(t, check.Must(tc.Files(t.Context(), tc.A, teleplay.FileQuery{}))(t).Total, 1)
	check.Equal(t, tc.RevOf(t, tc.A), int64(1))
}

// TestReopen checks that a file, the bot's unsent reply, the event number and the Mark (position in
// Telegram's updates) are still there after the catalog was closed and opened again.
func TestReopen(t *testing.T) { catalogtest.Run(t, testReopen) }

func testReopen(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	u := tc.NextUpload(tc.A, "x")
	u.Mark = teleplay.Mark{PTS: 7, Channels: map[int64]int{3: 4}}
	f := check.Must(tc.AddFile(ctx, u))(t)
	before := []any{check.Must(tc.UnsentReplies(ctx, 9))(t), check.Must(tc.FolderView(ctx, tc.A, 0, teleplay.FolderQuery{}))(t), tc.RevOf(t, tc.A)}
	check.OK(t, tc.Close())
	if _, err := tc.File(ctx, tc.A, f.ID); err == nil {
		t.Fatal("a closed catalog still returns a file")
	}
	tc.Open(t)
	check.Equal(t, []any{check.Must(tc.UnsentReplies(ctx, 9))(t), check.Must(tc.FolderView(ctx, tc.A, 0, teleplay.FolderQuery{}))(t), tc.RevOf(t, tc.A)},
		before)
	m, known, err := tc.Mark(ctx)
	check.OK(t, err)
	check.Equal(t, known, true)
	check.Equal(t, m, u.Mark)
}
