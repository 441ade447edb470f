package catalog_test

import (
	"encoding/base64"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestRaces makes several calls of the catalog at the same time. Only one of them can succeed, or,
// in some cases, only those of one user or kind. The others must fail as if they had come later,
// and never with ErrUnavailable.
func TestRaces(t *testing.T) {
	needs.RaceDetector(t)
	catalogtest.Run(t, testRaces)
}

func testRaces(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	const rounds, rivals = 3, 12
	for round := range rounds {
		key := fmt.Append(nil, "key ", round)
		check.OK(t, tc.AddKey(ctx, key, tc.A, tc.Clock.Now().Add(time.Minute)))
		code := check.Must(tc.AddCode(ctx, tc.DeviceCode(fmt.Sprint("TV ", round))))(t)
		one, two := tc.NewFolder(t, tc.A, fmt.Sprint("one ", round), 0), tc.NewFolder(t, tc.A, fmt.Sprint("two ", round), 0)
		file, upload, login := tc.NewFile(t, tc.A, "x", 0), tc.NextUpload(tc.A, "y"), tc.LogIn(t, tc.A)
		device := check.Must(tc.AddCode(ctx, tc.DeviceCode(fmt.Sprint("radio ", round))))(t)
		check.Must(tc.ClaimCode(ctx, device.Code, tc.A))(t)
		check.Must(tc.AnswerCode(ctx, device.ID, tc.A, 47))(t)
		for name, c := range map[string]struct {
			try  func(i int) error
			lost error // the error that all calls except one must return; nil = half of the calls must succeed
		}{
			"a folder name":  {func(int) error { _, err := tc.AddFolder(ctx, tc.A, fmt.Sprint("Films ", round), 0); return err }, teleplay.ErrConflict},
			"a one-time key": {func(int) error { _, err := tc.SpendKey(ctx, key, tc.SampleSession()); return err }, teleplay.ErrNotFound},
			"an upload":      {func(int) error { _, err := tc.AddFile(ctx, upload); return err }, teleplay.ErrConflict},
			"a token refresh": {func(int) error {
				_, err := tc.RotateSession(ctx, login.ID, 1, []byte("x"), tc.Clock.Now().Add(time.Hour))
				return err
			}, teleplay.ErrConflict},
			"a confirmed code": {func(int) error { _, err := tc.SpendCode(ctx, device.ID, tc.SampleSession()); return err }, teleplay.ErrConflict},
			"a purge":          {func(int) error { return tc.PurgeFile(ctx, tc.A, file.ID) }, teleplay.ErrNotFound},
			"a folder cycle": {func(i int) error {
				into := teleplay.FolderChange{Parent: &one}
				if i%2 == 0 {
					_, err := tc.ChangeFolder(ctx, tc.A, two, into)
					return err
				}
				into.Parent = &two
				_, err := tc.ChangeFolder(ctx, tc.A, one, into)
				return err
			}, nil},
			"a login code": {func(i int) error { _, err := tc.ClaimCode(ctx, code.Code, []int32{tc.A, tc.B}[i%2]); return err }, nil},
		} {
			var won [2]atomic.Int32
			var wg sync.WaitGroup
			for i := range rivals {
				wg.Go(func() {
					err := c.try(i)
					if err == nil {
						won[i%2].Add(1)
					} else if (!errors.Is(err, teleplay.ErrConflict) && !errors.Is(err, teleplay.ErrNotFound)) || (c.lost != nil && !errors.Is(err, c.lost)) {
						t.Errorf("%s: a call that lost the race returned the wrong error: %v", name, err)
					}
				})
			}
			wg.Wait()
			even, odd := won[0].Load(), won[1].Load()
			if c.lost != nil && even+odd != 1 {
				t.Errorf("%s: %d calls succeeded, want 1", name, even+odd)
			}
			if (c.lost == nil && even+odd != rivals/2) || (c.lost == nil && even*odd != 0) {
				t.Errorf("%s: %d calls of one kind and %d of the other succeeded, want all calls of only one kind", name, even, odd)
			}
		}
		said := teleplay.Answer{Chat: 5, Message: int32(round + 1), Mark: teleplay.Mark{PTS: round + 1}, Reply: teleplay.Outgoing{Text: "hello"}}
		var wg sync.WaitGroup
		for range rivals {
			wg.Go(func() {
				if err := tc.Reply(ctx, said); err != nil {
					t.Error(err)
				}
			})
		}
		wg.Wait()
	}
	owed := 0
	for _, o := range check.Must(tc.UnsentReplies(ctx, 1000))(t) {
		if o.File == nil {
			owed++
		}
	}
	check.Equal(t, owed, rounds)
	// Each change has one event, and the numbers of the events have no gaps.
	check.Equal(t, int64(len(tc.EventsSince(t, tc.A, 0))), tc.RevOf(t, tc.A))
}

// TestInvalidText checks that the catalog can store and search text with invalid UTF-8 or NUL
// bytes.
func TestInvalidText(t *testing.T) { catalogtest.Run(t, testInvalidText) }

func testInvalidText(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	c := tc.BareCode()
	c.UserAgent = "caf\xe9 \x00 player"
	c = check.Must(tc.AddCode(ctx, c))(t)
	check.Equal(t, check.Must(tc.Code(ctx, teleplay.CodeClaim{Code: c.Code, Address: c.Address, UserAgent: c.UserAgent}))(t).ID, c.ID)
	tc.NewFile(t, tc.A, "x", 0)
	for _, q := range []teleplay.FileQuery{{Search: "\x00"}, {Search: "\xff"}, {Kind: "\x00"}} {
		check.Equal(t, check.Must(tc.Files(ctx, tc.A, q))(t).Total, 0)
	}
	// A cursor that a client has made up causes no error except ErrInvalid.
	for _, cursor := range []string{`{"s":"name","t":"\u0000","i":1}`, `{"s":"created_at","n":9223372036854775807,"i":1}`, `{"s":"watched_at","n":-1,"i":1}`} {
		_, err := tc.Files(ctx, tc.A, teleplay.FileQuery{Cursor: encode(cursor)})
		if err != nil {
			check.Error(t, err, teleplay.ErrInvalid, "")
		}
	}
}

func encode(s string) string { return base64.RawURLEncoding.EncodeToString([]byte(s)) }
