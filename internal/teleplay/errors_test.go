package teleplay_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestWrappedErrorKeepsKindAndRetry(t *testing.T) {
	e := teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "Telegram is busy.")
	later := e.After(3 * time.Second)
	wrapped := fmt.Errorf("fetch 1/2: %w", later)
	var back *teleplay.Error
	if !errors.Is(wrapped, teleplay.ErrUnavailable) || errors.Is(wrapped, teleplay.ErrNotFound) || !errors.As(wrapped, &back) || back.Retry != 3*time.Second {
		t.Errorf("the wrapped error %v has lost its kind or its Retry time", wrapped)
	}
	if e.Retry != 0 {
		t.Error("Error.After changed the Retry time of the original error, want that it changes only the returned copy")
	}
	if e.Error() != "Telegram is busy." || teleplay.Fail(teleplay.ErrConflict, "", "").Error() != "conflict" {
		t.Error("Error.Error returned a wrong text, want the error's Detail or, if that is empty, the text of its Kind")
	}
}
