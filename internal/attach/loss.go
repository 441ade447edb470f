package attach

import (
	"errors"
	"fmt"
)

// Cause says why a channel gives no files. "" = it was deleted or has removed the bot, or nothing is wrong.
type Cause string

const (
	Blocked Cause = "blocked" // Telegram says so, or most posts are still there without their files
	Emptied Cause = "emptied" // most of the bot's own posts are gone
)

// Loss is what is known about the loss of a channel, which may be a storage channel. The API and a file on the disk have its JSON.
type Loss struct {
	Cause  Cause  `json:"cause,omitempty"`
	Reason string `json:"reason,omitempty"` // in Telegram's own words
}

// maxReason is how many letters of a reason are shown, so that an alarm fits into a message.
const maxReason = 300

// BlockedFor returns the Loss of a blocked channel.
func BlockedFor(reason string) Loss {
	letters := []rune(reason)
	return Loss{Blocked, string(letters[:min(len(letters), maxReason)])}
}

// BlockedError means that Telegram has blocked a channel. Telegram's methods return it together with ErrNoAccess.
type BlockedError struct{ Reason string }

func (e BlockedError) Error() string { return "Telegram has blocked the channel: " + e.Reason }

// BlockError returns the error of a request to a channel that is Blocked, and otherwise nil.
func (l Loss) BlockError() error {
	if l.Cause != Blocked {
		return nil
	}
	return fmt.Errorf("%w (%w)", ErrNoAccess, BlockedError{l.Reason})
}

// LossOf returns what an error says about the loss of a channel.
func LossOf(err error) Loss {
	if e, ok := errors.AsType[BlockedError](err); ok {
		return BlockedFor(e.Reason)
	}
	return Loss{}
}
