package backup

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// sqliteFull is SQLite's error code for a full disk. A copy of the catalog is always a SQLite file.
const sqliteFull = 13

// causeOf tells the operator why a step has failed, and what helps; "" = err is nil. It quotes an error that it does not know.
func causeOf(err error) string {
	var sqlite interface{ Code() int }
	e := &teleplay.Error{}
	known := errors.As(err, &e)
	switch {
	case err == nil:
		return ""
	case system.IsDiskFull(err), errors.As(err, &sqlite) && sqlite.Code() == sqliteFull:
		return "The disk of DATA_DIR is full. Free some space there."
	case floodWait(err) > 0:
		return fmt.Sprintf("Telegram limits the bot's requests, and has demanded a wait of %v.", floodWait(err).Round(time.Second))
	case e.Code == "upstream_timeout":
		return fmt.Sprintf("Telegram did not answer, or reported an error of its own (%v).", err)
	case known && e.Hint != "":
		return fmt.Sprintf("%s. Hint: %s.", strings.TrimSuffix(e.Error(), "."), strings.TrimSuffix(e.Hint, "."))
	case known:
		return strings.TrimSuffix(e.Error(), ".") + "."
	}
	return fmt.Sprintf("The error was: %v.", err)
}

// floodWait returns how long Telegram makes the bot wait; 0 = err is another error.
func floodWait(err error) time.Duration {
	if e := (*teleplay.Error)(nil); errors.As(err, &e) && e.Code == "upstream_busy" && e.Hint == "" { // with a hint, the bot cannot log in
		return e.Retry
	}
	return 0
}

// endOfWait returns when the wait is over that Telegram has just demanded with err; zero = there is none.
func (s *Scheduler) endOfWait(ctx context.Context, err error) time.Time {
	wait := floodWait(err)
	if wait == 0 {
		return time.Time{}
	}
	now, _ := s.o.Now(ctx) // it fails only when the leader stops
	return now.Add(wait)
}
