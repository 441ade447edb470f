// Package errpolicy interprets the errors of Telegram and of the connections to it. Decide says what a bot must do
// about an error; UserError and OperatorHint say what people are told. Package telegram carries the decisions out,
// and the limits that the comments here name are there or in package dial.
package errpolicy

import (
	"errors"
	"strings"
	"time"

	"github.com/gotd/td/exchange"
	"github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tgerr"

	"github.com/teleplay/teleplay/internal/attach"
)

// Kind is one kind of error of Telegram or of a connection. The map actions says what to do
// about each kind. The values are labels of a metric.
type Kind string

const (
	// KindFlood means that the bot called an API method too often and must wait, for example for 30
	// s after Telegram's error FLOOD_WAIT_30. If a download failed, other helper bots take over,
	// and the bot closes about half of its connections. The end of a wait before a login is stored
	// and still holds after a restart. If the main bot could not send a message, the caller has to
	// send it again.
	KindFlood Kind = "flood"
	// KindTooManyLanes is transport error −429: there are too many connections. About half of the
	// bot's connections to that data centre are closed. No bot of this process connects there again
	// before dial.MinRefusalBackoff has passed. This wait doubles with each refusal, up to
	// dial.MaxRefusalBackoff.
	KindTooManyLanes Kind = "crowd"
	// KindAllPaused means that all helper bots are paused or disabled. The caller learns when the
	// first pause ends, and no request is sent to Telegram.
	KindAllPaused Kind = "parked"
	// KindReference means that Telegram refused a file reference. The bot fetches a new one, once
	// for all requests that failed with the old one. If Telegram refuses new ones, too, other
	// helper bots are asked. After maxBadReferenceBots bots the download fails.
	KindReference Kind = "reference"
	// KindMissing means that a message does not exist or has no file. The caller gets an error. If
	// the message is a storage message, further downloads of its file fail at once for missingTime
	// (1 minute).
	KindMissing Kind = "missing"
	// KindMigrate means that another data centre has the file or the bot's account. The request is
	// repeated there, and the bot remembers the data centre.
	KindMigrate Kind = "migrate"
	// KindNotInChannel means that the bot is not in the storage channel, or that Telegram has blocked it.
	// A helper bot is then paused for noChannelTime.
	KindNotInChannel Kind = "shut"
	// KindNoRight means that the bot lacks a right in the storage channel. A helper bot is then
	// paused for noChannelTime, and the log says which rights it needs.
	KindNoRight Kind = "right"
	// KindChannelClosed means that the bot is not in the channel of a post with an address, or that this channel is
	// protected. Other helper bots are asked; package membership says when this one tries again. It is not counted.
	KindChannelClosed Kind = "closed"
	// KindLoginLost means that the bot's auth key is no longer logged in. The bot is offline at
	// once and logs in again after a wait. This wait doubles each time, up to maxLoginBackoff. If
	// the login is missing only in a data centre that is not the bot's home, it is copied there.
	KindLoginLost Kind = "login"
	// KindKeyUnknown means that Telegram does not know the auth key. After transport error −404 the
	// lane first connects again with the same key, because the error may be a mistake of the
	// server. After the second such error in a row, the key is deleted, and the bot makes a new one
	// and logs in. For error −404 a key is not deleted before it is newKeyInterval old.
	KindKeyUnknown Kind = "key"
	// KindKeyDuplicated means that Telegram no longer accepts an auth key, because it was used from
	// two places. The bot makes a new key and logs in with it, and an error is logged.
	KindKeyDuplicated Kind = "duplicated"
	// KindBadToken means that the bot token or the API id is wrong. The bot is offline until the
	// settings change.
	KindBadToken Kind = "token"
	// KindWrongServer means that the server does not have the expected public key. The bot is
	// offline until the settings change.
	KindWrongServer Kind = "server"
	// KindBadRequest means that Telegram rejected a download request as invalid, which is a bug in
	// this program. The error is logged, and the request is not repeated.
	KindBadRequest Kind = "question"
	// KindServerError is an internal error of Telegram, such as 500 or −503. If a player waits for the part,
	// another helper bot is asked at once. Otherwise the request is repeated after minRoundBackoff,
	// then after 4 times and 16 times as long.
	KindServerError Kind = "trouble"
	// KindTimeout means that no response came in time, for example within urgentTimeout. Other
	// helper bots are asked. The connection is closed after maxTimeouts timeouts in a row, or when
	// nothing arrives on it for silenceTimeout.
	KindTimeout Kind = "silence"
	// KindConnection means that a connection was lost or refused, or that Telegram wants a new one.
	// Other connections or helper bots are asked at once. The lane connects again after
	// minReconnectBackoff. This wait doubles each time, up to maxReconnectBackoff. After a failed
	// attempt no bot connects to the data centre for reconnectInterval.
	KindConnection Kind = "connection"
	// KindBadBytes means that a response has a wrong length, contains no file or redirects to a
	// CDN, or that the file in Telegram has another size than the caller expects. Other helper bots
	// are asked. If two bots, or the only one, see another size than the caller expects, the chunk
	// counts as missing.
	KindBadBytes Kind = "bytes"
	// KindKeyStore means that the auth keys cannot be written to the disk. The bot is offline, and
	// the log says what to do.
	KindKeyStore Kind = "store"
	// KindMark means that the stored position in the updates (Mark) does not belong to this
	// account's updates. The bot continues from the current position. A channel with such a position is scanned again.
	KindMark Kind = "mark"
	// KindDone means that a request was already carried out, or that nobody waits for its result
	// any more. It counts as successful; see ForMethod.
	KindDone Kind = "done"
	// KindProtected means that the sender of a file forbids forwarding it. The caller gets an error
	// that says so.
	KindProtected Kind = "protected"
	// KindBlocked means that a person does not accept messages from the bot, or has deleted the
	// Telegram account. The caller gets an error.
	KindBlocked Kind = "blocked"
	// KindRefused means that Telegram refused a request for a reason that no other kind covers. The
	// caller gets an error with Telegram's message.
	KindRefused Kind = "refused"
)

// Action says what to do about an error of Telegram or of a connection.
type Action int

const (
	ActionOtherHelper Action = iota // ask another helper bot at once; a lost connection is opened again automatically
	ActionRetryLater
	ActionFewerLanes  // close some of the bot's connections, because Telegram says that the bot has too many
	ActionPauseMethod // do not call this API method with this bot until the wait that Telegram demands is over
	ActionNewReference
	ActionMigrate // send the request to the data centre that Telegram named
	ActionLogin
	ActionNewKey
	ActionWaitForDisk // keep the bot offline until auth keys can be written to the disk
	ActionMarkMissing // treat the file as missing, because its storage message does not exist or has no file
	ActionPauseBot    // pause the bot for 5 minutes, because it has no access to the storage channel
	ActionSkipChannel // use the bot only for other channels
	ActionDisableBot  // keep the bot offline until the settings change
	ActionReportBug   // log an error and do not repeat the request, because the request itself is wrong
	ActionResetMark   // discard the stored position in the updates (Mark)
	ActionSucceed     // treat the failed request as successful
	ActionRefuse      // return the error to the caller
)

// Decision is the result of the function Decide: the kind of an error and what to do about it.
type Decision struct {
	Kind   Kind
	Action Action
	Wait   time.Duration // how long the bot must not call the API method; only for ActionPauseMethod
	DC     int           // the data centre that has the file or the bot's account; only for ActionMigrate
}

// actions says for each kind of error what to do about it.
var actions = map[Kind]Action{
	KindFlood:         ActionPauseMethod,
	KindTooManyLanes:  ActionFewerLanes,
	KindAllPaused:     ActionPauseMethod,
	KindReference:     ActionNewReference,
	KindMissing:       ActionMarkMissing,
	KindMigrate:       ActionMigrate,
	KindNotInChannel:  ActionPauseBot,
	KindNoRight:       ActionPauseBot,
	KindChannelClosed: ActionSkipChannel,
	KindLoginLost:     ActionLogin,
	KindKeyUnknown:    ActionNewKey,
	KindKeyDuplicated: ActionNewKey,
	KindBadToken:      ActionDisableBot,
	KindWrongServer:   ActionDisableBot,
	KindBadRequest:    ActionReportBug,
	KindServerError:   ActionRetryLater,
	KindTimeout:       ActionOtherHelper,
	KindConnection:    ActionOtherHelper,
	KindBadBytes:      ActionOtherHelper,
	KindKeyStore:      ActionWaitForDisk,
	KindMark:          ActionResetMark,
	KindDone:          ActionSucceed,
	KindProtected:     ActionRefuse,
	KindBlocked:       ActionRefuse,
	KindRefused:       ActionRefuse,
}

// errorPrefixes says which kind Telegram's errors have. An error matches if its type begins with
// the prefix; the first match counts. The numeric code of an error counts only if nothing matches,
// because the same error has different codes in different API methods.
var errorPrefixes = []struct {
	prefix string
	kind   Kind
}{
	{"FLOOD_", KindFlood}, // FLOOD_WAIT_X and FLOOD_PREMIUM_WAIT_X: wait for X seconds
	{"SLOWMODE_WAIT", KindFlood},
	{"FILE_REFERENCE_", KindReference},
	{"FILE_ID_INVALID", KindReference},
	{"LOCATION_INVALID", KindReference},
	{"MESSAGE_ID_INVALID", KindMissing},
	{"MSG_ID_INVALID", KindMissing},
	{"FILE_MIGRATE", KindMigrate},
	{"USER_MIGRATE", KindMigrate},
	{"CHANNEL_PRIVATE", KindNotInChannel},
	{"CHANNEL_INVALID", KindNotInChannel},
	{"CHANNEL_PUBLIC_GROUP_NA", KindNotInChannel},
	{"FROZEN_PARTICIPANT_MISSING", KindNotInChannel},
	{"USER_BANNED_IN_CHANNEL", KindNotInChannel},
	// The function findChannel returns this error when Telegram shows no such channel to the bot, or only as
	// forbidden.
	{"CHANNEL_FORBIDDEN", KindNotInChannel},
	{"CHAT_ADMIN_REQUIRED", KindNoRight},
	{"CHAT_WRITE_FORBIDDEN", KindNoRight},
	{"MESSAGE_DELETE_FORBIDDEN", KindNoRight},
	{"MESSAGE_AUTHOR_REQUIRED", KindNoRight},
	{"AUTH_KEY_UNREGISTERED", KindLoginLost},
	{"SESSION_REVOKED", KindLoginLost},
	{"SESSION_EXPIRED", KindLoginLost},
	{"USER_DEACTIVATED", KindLoginLost},
	{"AUTH_KEY_INVALID", KindKeyUnknown},
	{"AUTH_KEY_PERM_EMPTY", KindKeyUnknown},
	{"AUTH_KEY_DUPLICATED", KindKeyDuplicated},
	{"ACCESS_TOKEN_", KindBadToken},
	{"API_ID_INVALID", KindBadToken},
	{"API_ID_PUBLISHED_FLOOD", KindBadToken},
	{"OFFSET_INVALID", KindBadRequest},
	{"LIMIT_INVALID", KindBadRequest},
	{"TIMEOUT", KindServerError},
	{"CONNECTION_API_ID_INVALID", KindBadToken},
	{"CONNECTION_", KindConnection}, // for example CONNECTION_NOT_INITED: a new connection calls initConnection again
	{"PERSISTENT_TIMESTAMP_INVALID", KindMark},
	{"PERSISTENT_TIMESTAMP_EMPTY", KindMark},
	{"MESSAGE_NOT_MODIFIED", KindDone},
	{"CHAT_NOT_MODIFIED", KindDone}, // the post is pinned already
	{"QUERY_ID_INVALID", KindDone},
	{"RANDOM_ID_DUPLICATE", KindDone}, // see IsStillPosting; the error has code 500, like internal errors
	{"CHAT_FORWARDS_RESTRICTED", KindProtected},
	{"USER_IS_BLOCKED", KindBlocked},
	{"INPUT_USER_DEACTIVATED", KindBlocked},
	{"PEER_ID_INVALID", KindBlocked},
}

// Decide returns the kind of an error and what to do about it.
func Decide(err error) Decision {
	do := Decision{Kind: KindOf(err)}
	do.Action = actions[do.Kind]
	e, said := tgerr.As(err)
	switch p := (PausedError{}); {
	case do.Action == ActionPauseMethod && errors.As(err, &p):
		do.Wait = p.Wait
	case do.Action == ActionPauseMethod && said:
		do.Wait = time.Duration(max(e.Argument, 1)) * time.Second
	case do.Action == ActionMigrate:
		do.DC = e.Argument
	}
	return do
}

// KindOf returns the kind of an error. An error that it does not know, and that Telegram has not sent, counts as
// KindConnection.
func KindOf(err error) Kind {
	var sent *codec.ProtocolErr
	switch {
	case errors.Is(err, ErrNoFile):
		return KindMissing
	case errors.Is(err, ErrChannelClosed):
		return KindChannelClosed
	case errors.As(err, new(attach.BlockedError)):
		return KindNotInChannel
	case errors.Is(err, ErrZeroMark):
		return KindMark
	case errors.Is(err, ErrStore):
		return KindKeyStore
	case errors.As(err, new(PausedError)):
		return KindFlood
	case errors.As(err, new(BusyError)):
		return KindAllPaused
	case errors.Is(err, ErrKeyUnknown):
		return KindKeyUnknown
	case errors.Is(err, exchange.ErrKeyFingerprintNotFound):
		return KindWrongServer
	case errors.As(err, &sent) && sent.Code == codec.CodeTransportFlood:
		return KindTooManyLanes
	case IsBadResponse(err), errors.Is(err, ErrSize), errors.Is(err, ErrUnseen):
		return KindBadBytes
	}
	e, said := tgerr.As(err)
	switch {
	case !said && errors.Is(err, ErrTimeout):
		return KindTimeout
	case !said:
		return KindConnection
	}
	for _, r := range errorPrefixes {
		if strings.HasPrefix(e.Type, r.prefix) {
			return r.kind
		}
	}
	switch e.Code {
	case 303, 400, 401, 403, 404, 406, 420:
		return KindRefused
	}
	return KindServerError // Telegram's documentation says that all other error codes mean the same as 500
}
