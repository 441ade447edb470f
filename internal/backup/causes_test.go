package backup

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

var errTelegramWait = teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "Telegram limits the number of requests.")

type sqliteError int

func (e sqliteError) Error() string { return fmt.Sprint("SQLite error ", int(e)) }
func (e sqliteError) Code() int     { return int(e) }

func TestCauseOfAFailure(t *testing.T) {
	for want, err := range map[string]error{
		"The disk of DATA_DIR is full":  &os.PathError{Op: "write", Err: syscall.ENOSPC},
		"DATA_DIR is full":              sqliteError(13),
		"The error was: write: SQLite":  sqliteError(10),
		"has demanded a wait of 10m0s.": errTelegramWait.After(10 * time.Minute),
		"Telegram did not answer":       teleplay.Fail(teleplay.ErrUnavailable, "upstream_timeout", "No answer."),
		"No login. Hint: set a token.": &teleplay.Error{
			Kind: teleplay.ErrUnavailable, Code: "upstream_busy", Detail: "No login.", Retry: time.Minute, Hint: "set a token",
		},
		"The error was: write: odd.": errors.New("odd"),
	} {
		if got := causeOf(fmt.Errorf("write: %w", err)); !strings.Contains(got, want) {
			t.Errorf("the cause of %v is %q, want %q", err, got, want)
		}
	}
}

// noPinnedChannel cannot tell its pinned post or the bound of its ids.
type noPinnedChannel struct{ *memoryChannel }

func (noPinnedChannel) PinnedPost(context.Context) (int32, error) {
	return 0, errTelegramWait.After(time.Hour)
}

func (c noPinnedChannel) PostIDBound(ctx context.Context) (int32, error) { return c.PinnedPost(ctx) }

func TestOptionalStepsBlockNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, c := libraryWithCopies(t)
		k, _ := l.leadOn(noPinnedChannel{c.memoryChannel})
		pass(time.Second)
		check(t, k.ChangeKey(t.Context(), nextKey))
		if pass(time.Second); k.Status().Failed || c.files != 3 || l.state().ChangingKey {
			t.Errorf("the status is %+v after %d copies", k.Status(), c.files)
		}
	})
}
