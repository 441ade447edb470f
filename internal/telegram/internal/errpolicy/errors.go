package errpolicy

import (
	"errors"
	"fmt"
	"time"

	"github.com/gotd/td/tgerr"
)

// These errors end a request without a response.
var (
	ErrTimeout = errors.New("no response from Telegram in time")
	ErrClosed  = errors.New("connection to Telegram closed")
)

// ErrKeyUnknown replaces transport error −404, with which a server says that it does not know the
// auth key. After error −404 gotd would silently make a new key, which is not logged in.
// ErrKeyUnknown ends the connection instead.
var ErrKeyUnknown = fmt.Errorf("auth key unknown to Telegram's server: %w", tgerr.New(404, "AUTH_KEY_UNREGISTERED"))

// ErrStore means that the key store's file cannot be written.
var ErrStore = errors.New("auth keys cannot be written to the disk")

// ErrNoFile means that a storage message does not exist, has no file, or has another file than the
// library has stored in it.
var ErrNoFile = errors.New("the storage message does not exist or has lost its file")

// ErrEmptyPost is the ErrNoFile of a bot that gets no file at all. Another bot may still get it.
var ErrEmptyPost = fmt.Errorf("%w", ErrNoFile)

// ErrUnseen replaces ErrEmptyPost if another bot has got the file.
var ErrUnseen = errors.New("the bot does not get a post that another bot gets")

// ErrChannelClosed has the kind KindChannelClosed.
var ErrChannelClosed = errors.New("the bot is not in the channel, or the channel is protected")

// These errors mean that a download does not get the expected bytes.
var (
	ErrLength = errors.New("wrong number of file bytes in Telegram's response")
	ErrCDN    = errors.New("download of a file redirected to a CDN by Telegram")
	ErrSize   = errors.New("the file in Telegram has another size than the caller expects")
)

// ErrMalformed means that Telegram's response to upload.getFile is not a valid upload.file.
var ErrMalformed = errors.New("malformed response to a download request")

// ErrZeroMark means that the stored position in the updates is the zero Mark.
var ErrZeroMark = errors.New("the position in the updates is not known")

// PausedError means that a request was not sent, because the bot must not call this API method yet.
// Wait is how long the pause still lasts.
type PausedError struct{ Wait time.Duration }

func (PausedError) Error() string {
	return "request not sent: the bot must not call this API method yet"
}

// BusyError means that no helper bot can be used now, because each is paused or disabled. Until is
// when the first pause ends.
type BusyError struct{ Until time.Time }

func (BusyError) Error() string { return "all helper bots are paused" }
