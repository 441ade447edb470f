package errpolicy

import (
	"errors"
	"fmt"
	"time"

	"github.com/gotd/td/tgerr"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// OperatorHint returns what the operator has to do about err. It returns an empty text if the
// operator need not do anything.
func OperatorHint(err error) string {
	switch KindOf(err) {
	case KindKeyStore:
		return "free space on the disk of DATA_DIR, and check that the user who runs TelePlay may write there"
	case KindWrongServer:
		return "the server has an unexpected public key: check TELEGRAM_DC_ADDR and TELEGRAM_PUBLIC_KEY_FILE"
	case KindNotInChannel:
		if attach.LossOf(err).Cause == attach.Blocked {
			return rightsHint(err)
		}
		return "make the bot an administrator of the storage channel, and check that TELEGRAM_STORAGE_CHANNEL_ID is the id of this channel; Telegram said " +
			TelegramMessage(err)
	case KindNoRight:
		return rightsHint(err)
	case KindBadToken:
		if IsWrongApp(err) {
			return "check TELEGRAM_API_ID and TELEGRAM_API_HASH: my.telegram.org shows them; Telegram said " + TelegramMessage(err)
		}
		return "check the bot's token: @BotFather shows it; Telegram said " + TelegramMessage(err)
	}
	return ""
}

func rightsHint(err error) string {
	if block, ok := errors.AsType[attach.BlockedError](err); ok {
		return "move the library to a new channel, because " + block.Error()
	}
	return "make the bot an administrator of the storage channel, with the rights to post, edit and delete; Telegram said " + TelegramMessage(err)
}

// TelegramMessage returns the message of the error that Telegram sent, for example FLOOD_WAIT_30.
// If err is no error of Telegram, it returns the text of err.
func TelegramMessage(err error) string {
	if e, ok := tgerr.As(err); ok {
		return e.Message
	}
	return err.Error()
}

// FileMissing returns the error for a file whose message is gone or has another file.
func FileMissing() error {
	return teleplay.Fail(teleplay.ErrNotFound, "file_missing", "Telegram no longer has this file.")
}

// ErrNoMessageID refuses a number that must not be sent to Telegram, such as that of an attached post.
var ErrNoMessageID = teleplay.Fail(teleplay.ErrInvalid, "", "This number is not the id of a message in the channel.")

// ChannelRetry is how long the bots leave a channel alone from which none of them may download. It is short,
// because somebody may be solving the problem and waiting for the film.
const ChannelRetry = 3 * time.Second

// ChannelUnavailable returns the error for a file in a channel from which no bot may download.
func ChannelUnavailable() error {
	return teleplay.Fail(teleplay.ErrUnavailable, "channel_unavailable",
		"The channel of this file cannot be read. Check in Telegram that the bot is in it, and that it allows saving content.").After(ChannelRetry)
}

// ProtectedFile returns the error for a file that its sender has protected.
func ProtectedFile() error {
	return teleplay.Fail(teleplay.ErrDenied, "protected", "The sender does not allow this file to be forwarded.")
}

// UpstreamBusy returns the error for a flood wait. It asks the caller to wait at least a second.
func UpstreamBusy(wait time.Duration) error {
	e := teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "Telegram limits the number of requests. Try again later.")
	e.Retry, e.FloodWait = max(wait, time.Second), true
	return e
}

// UpstreamTimeout returns the error for a download that no helper bot could finish.
func UpstreamTimeout() error {
	return teleplay.Fail(teleplay.ErrUnavailable, "upstream_timeout", "Telegram does not answer.").After(5 * time.Second)
}

// CopyNotFound returns the error for a file that Telegram has already copied into the storage
// channel, but whose copy is not found there. The copy may appear a moment later, or lie beyond the
// messages that findCopyAfter searches.
func CopyNotFound() error {
	return teleplay.Fail(teleplay.ErrUnavailable, "copy_not_found", "The copy of the file cannot be found in the storage channel.").After(2 * time.Second)
}

// StillPosting returns the error for a file whose post an earlier call may yet make.
func StillPosting() error {
	return teleplay.Fail(teleplay.ErrUnavailable, "still_posting", "Telegram is still posting this file.").After(2 * time.Second)
}

// UserError converts an error that a repeated request would not resolve to an error of the root
// package, with a text for users.
func UserError(err error) error {
	switch KindOf(err) {
	case KindMissing:
		return FileMissing()
	case KindProtected:
		return ProtectedFile()
	case KindNotInChannel, KindNoRight:
		f := teleplay.Fail(teleplay.ErrDenied, "channel_admin_required", "The bot lacks the rights to do this in the storage channel.")
		f.Hint = rightsHint(err)
		return f
	case KindBlocked:
		return teleplay.Fail(teleplay.ErrDenied, "blocked", "This person does not accept messages from the bot.")
	case KindBadToken, KindWrongServer:
		f := teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "The bot cannot log in to Telegram.").After(time.Minute)
		f.Hint = OperatorHint(err)
		return f
	case KindRefused, KindBadRequest, KindReference:
		f := teleplay.Fail(teleplay.ErrInvalid, "refused", "Telegram rejected the request.")
		f.Hint = "Telegram said " + TelegramMessage(err)
		return fmt.Errorf("%w (%s)", f, TelegramMessage(err))
	}
	return err
}
