package bot

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// backoffMin and backoffMax are the shortest and the longest pause between two attempts; only
	// retrySend begins with shorter ones. If Telegram asks for a longer wait, the bot waits longer.
	backoffMin = time.Second
	backoffMax = time.Minute
	// outageBackoffMax is the longest pause between two attempts while the library or Telegram
	// cannot be reached.
	outageBackoffMax = 8 * time.Second
	// The bot gives up forwarding an album in one call when its waits between the attempts would
	// add up to more than maxFloodWait. It gives up storing a second copy of a file when Telegram
	// asks for a single wait of more than maxFloodWait. Before such a wait, it tells the senders of files.
	maxFloodWait = time.Minute
	// maxTries is how often the bot tries to handle a message if the errors are not temporary. It
	// is also how often the bot tries to store a second copy of a file.
	maxTries = 5
)

// backoff is the last pause after a failed attempt; 0 = nothing has failed since the last success.
type backoff time.Duration

// next returns how long to wait after a failed attempt: each time twice as long, up to a limit, but
// at least as long as err asks for. While the library or Telegram cannot be reached, the limit is
// outageBackoffMax, because nothing tells the bot when the connection is back.
func (p *backoff) next(err error) time.Duration {
	most := backoffMax
	if code := teleplay.CodeOf(err); code == "catalog_down" || code == "upstream_timeout" {
		most = outageBackoffMax
	}
	*p = backoff(sleep.NextBackoff(time.Duration(*p), backoffMin, most))
	return max(time.Duration(*p), teleplay.RetryAfter(err))
}

// floodWait returns how long Telegram asks the bot to wait before the next request. It returns 0 if
// err does not ask for a wait.
func floodWait(err error) time.Duration {
	if e := (*teleplay.Error)(nil); errors.As(err, &e) && e.Code == "upstream_busy" {
		return e.Retry
	}
	return 0
}

const (
	// directSendTimeout is how long the bot tries to send a message that is not stored in the
	// catalog. If Telegram asks the bot to wait longer than directSendMaxFlood before such a
	// message, the bot gives up.
	directSendTimeout  = 10 * time.Second
	directSendMaxFlood = 2 * time.Second
)

// retrySend calls the function send until it succeeds, fails for good, or directSendTimeout is
// over. It is for messages from the bot that the catalog does not store. Other people may wait
// meanwhile, so retrySend gives up if Telegram asks for a wait longer than directSendMaxFlood.
func retrySend(ctx context.Context, send func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, directSendTimeout)
	defer cancel()
	for try := 0; ; try++ {
		err := send(ctx)
		pause, flood := sleep.Backoff(try, 100*time.Millisecond, backoffMin), floodWait(err)
		if err == nil || !isTemporary(err) || flood > directSendMaxFlood || sleep.For(ctx, max(pause, flood)) != nil {
			return err
		}
	}
}

// isTemporary reports whether the same request may succeed later although nobody changes anything.
func isTemporary(err error) bool {
	return !isPostGone(err) && (errors.Is(err, teleplay.ErrUnavailable) || errors.Is(err, context.DeadlineExceeded))
}

// isPostGone reports whether Telegram has posted a file before, but the storage channel does not have the post.
func isPostGone(err error) bool { return teleplay.CodeOf(err) == "copy_not_found" }

// isStillPosting reports whether an earlier call for a file has no post yet, but may still make it.
func isStillPosting(err error) bool { return teleplay.CodeOf(err) == "still_posting" }

// isFileError reports whether Telegram fails for one file, and may still take others.
func isFileError(err error) bool {
	return teleplay.CodeOf(err) == "upstream_error" || isStillPosting(err)
}
