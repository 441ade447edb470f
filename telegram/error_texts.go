package telegram

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/gotd/td/tgerr"

	"github.com/teleplay/teleplay"
)

// operatorHint returns what the operator has to do about err. It returns an empty text if the
// operator need not do anything.
func operatorHint(err error) string {
	switch decide(err).kind {
	case kindKeyStore:
		return "free space on the disk of DATA_DIR, and check that the user who runs TelePlay may write there"
	case kindWrongServer:
		return "the server has an unexpected public key: check TELEGRAM_DC_ADDR and TELEGRAM_PUBLIC_KEY_FILE"
	case kindNotInChannel:
		return "make the bot an administrator of the storage channel, and check that TELEGRAM_STORAGE_CHANNEL_ID is the id of this channel; Telegram said " +
			telegramMessage(err)
	case kindNoRight:
		return rightsHint(err)
	case kindBadToken:
		if isWrongApp(err) {
			return "check TELEGRAM_API_ID and TELEGRAM_API_HASH: my.telegram.org shows them; Telegram said " + telegramMessage(err)
		}
		return "check the bot's token: @BotFather shows it; Telegram said " + telegramMessage(err)
	}
	return ""
}

func rightsHint(err error) string {
	return "make the bot an administrator of the storage channel, with the rights to post, edit and delete; Telegram said " + telegramMessage(err)
}

// telegramMessage returns the message of the error that Telegram sent, for example FLOOD_WAIT_30.
// If err is no error of Telegram, it returns the text of err.
func telegramMessage(err error) string {
	if e, ok := tgerr.As(err); ok {
		return e.Message
	}
	return err.Error()
}

func fileMissing() error {
	return teleplay.Fail(teleplay.ErrNotFound, "file_missing", "Telegram no longer has this file.")
}

func protectedFile() error {
	return teleplay.Fail(teleplay.ErrDenied, "protected", "The sender does not allow this file to be forwarded.")
}

func upstreamBusy(wait time.Duration) error {
	e := teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "Telegram limits the number of requests. Try again later.")
	e.Retry, e.FloodWait = max(wait, time.Second), true
	return e
}

func upstreamTimeout() error {
	return teleplay.Fail(teleplay.ErrUnavailable, "upstream_timeout", "Telegram does not answer.").After(5 * time.Second)
}

// copyNotFound returns the error for a file that Telegram has already copied into the storage
// channel, but whose copy is not found there. The copy may appear a moment later, or lie beyond the
// messages that findCopyAfter searches.
func copyNotFound() error {
	return teleplay.Fail(teleplay.ErrUnavailable, "copy_not_found", "The copy of the file cannot be found in the storage channel.").After(2 * time.Second)
}

// stillPosting returns the error for a file whose post an earlier call may yet make.
func stillPosting() error {
	return teleplay.Fail(teleplay.ErrUnavailable, "still_posting", "Telegram is still posting this file.").After(2 * time.Second)
}

// userError converts an error that a repeated request would not resolve to an error of the root
// package, with a text for users.
func userError(err error) error {
	switch decide(err).kind {
	case kindMissing:
		return fileMissing()
	case kindProtected:
		return protectedFile()
	case kindNotInChannel, kindNoRight:
		f := teleplay.Fail(teleplay.ErrDenied, "channel_admin_required", "The bot lacks the rights to do this in the storage channel.")
		f.Hint = rightsHint(err)
		return f
	case kindBlocked:
		return teleplay.Fail(teleplay.ErrDenied, "blocked", "This person does not accept messages from the bot.")
	case kindBadToken, kindWrongServer:
		f := teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "The bot cannot log in to Telegram.").After(time.Minute)
		f.Hint = operatorHint(err)
		return f
	case kindRefused, kindBadRequest, kindReference:
		f := teleplay.Fail(teleplay.ErrInvalid, "refused", "Telegram rejected the request.")
		f.Hint = "Telegram said " + telegramMessage(err)
		return fmt.Errorf("%w (%s)", f, telegramMessage(err))
	}
	return err
}

// fetchError converts the final error of a download to an error of the root package. subject is the
// chunk or the storage message.
func (p *Pool) fetchError(subject any, err error) error {
	var busy errBusy
	switch {
	case errors.As(err, &busy):
		return fmt.Errorf("download from Telegram (chunk or storage message %v): %w", subject, upstreamBusy(busy.until.Sub(p.connector.Now())))
	case errors.Is(err, teleplay.ErrNotFound), errors.Is(err, errUnchecked), errors.Is(err, context.Canceled), errors.Is(err, context.DeadlineExceeded):
		return fmt.Errorf("download from Telegram (chunk or storage message %v): %w", subject, err)
	}
	return fmt.Errorf("download from Telegram (chunk or storage message %v): %w (cause: %w)", subject, upstreamTimeout(), err)
}
