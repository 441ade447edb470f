package telegram

import (
	"errors"
	"strings"
	"time"

	"github.com/gotd/td/exchange"
	"github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tgerr"

	"github.com/teleplay/teleplay"
)

// errorKind is one kind of error of Telegram or of a connection. The map actions says what to do
// about each kind. The values are labels of a metric.
type errorKind string

const (
	// kindFlood means that the bot called an API method too often and must wait, for example for 30
	// s after Telegram's error FLOOD_WAIT_30. If a download failed, other helper bots take over,
	// and the bot closes about half of its connections. The end of a wait before a login is stored
	// and still holds after a restart. If the main bot could not send a message, the caller has to
	// send it again.
	kindFlood errorKind = "flood"
	// kindTooManyLanes is transport error −429: there are too many connections. About half of the
	// bot's connections to that data centre are closed. No bot of this process connects there again
	// before minRefusalBackoff has passed. This wait doubles with each refusal, up to
	// maxRefusalBackoff.
	kindTooManyLanes errorKind = "crowd"
	// kindAllPaused means that all helper bots are paused or disabled. The caller learns when the
	// first pause ends, and no request is sent to Telegram.
	kindAllPaused errorKind = "parked"
	// kindReference means that Telegram refused a file reference. The bot fetches a new one, once
	// for all requests that failed with the old one. If Telegram refuses new ones, too, other
	// helper bots are asked. After maxBadReferenceBots bots the download fails.
	kindReference errorKind = "reference"
	// kindMissing means that a message does not exist or has no file. The caller gets an error. If
	// the message is a storage message, further downloads of its file fail at once for missingTime
	// (1 minute).
	kindMissing errorKind = "missing"
	// kindMigrate means that another data centre has the file or the bot's account. The request is
	// repeated there, and the bot remembers the data centre.
	kindMigrate errorKind = "migrate"
	// kindNotInChannel means that the bot is not in the storage channel. A helper bot is then
	// paused for noChannelTime.
	kindNotInChannel errorKind = "shut"
	// kindNoRight means that the bot lacks a right in the storage channel. A helper bot is then
	// paused for noChannelTime, and the log says which rights it needs.
	kindNoRight errorKind = "right"
	// kindLoginLost means that the bot's auth key is no longer logged in. The bot is offline at
	// once and logs in again after a wait. This wait doubles each time, up to maxLoginBackoff. If
	// the login is missing only in a data centre that is not the bot's home, it is copied there.
	kindLoginLost errorKind = "login"
	// kindKeyUnknown means that Telegram does not know the auth key. After transport error −404 the
	// lane first connects again with the same key, because the error may be a mistake of the
	// server. After the second such error in a row, the key is deleted, and the bot makes a new one
	// and logs in. For error −404 a key is not deleted before it is newKeyInterval old.
	kindKeyUnknown errorKind = "key"
	// kindKeyDuplicated means that Telegram no longer accepts an auth key, because it was used from
	// two places. The bot makes a new key and logs in with it, and an error is logged.
	kindKeyDuplicated errorKind = "duplicated"
	// kindBadToken means that the bot token or the API id is wrong. The bot is offline until the
	// settings change.
	kindBadToken errorKind = "token"
	// kindWrongServer means that the server does not have the expected public key. The bot is
	// offline until the settings change.
	kindWrongServer errorKind = "server"
	// kindBadRequest means that Telegram rejected a download request as invalid, which is a bug in
	// this program. The error is logged, and the request is not repeated.
	kindBadRequest errorKind = "question"
	// kindServerError is an internal error of Telegram. If a player waits for the requested part,
	// another helper bot is asked at once. Otherwise the request is repeated after minRoundBackoff,
	// then after 4 times and 16 times as long.
	kindServerError errorKind = "trouble"
	// kindTimeout means that no response came in time, for example within urgentTimeout. Other
	// helper bots are asked. The connection is closed after maxTimeouts timeouts in a row, or when
	// nothing arrives on it for silenceTimeout.
	kindTimeout errorKind = "silence"
	// kindConnection means that a connection was lost or refused, or that Telegram wants a new one.
	// Other connections or helper bots are asked at once. The lane connects again after
	// minReconnectBackoff. This wait doubles each time, up to maxReconnectBackoff. After a failed
	// attempt no bot connects to the data centre for reconnectInterval.
	kindConnection errorKind = "connection"
	// kindBadBytes means that a response has a wrong length, contains no file or redirects to a
	// CDN, or that the file in Telegram has another size than the caller expects. Other helper bots
	// are asked. If two bots, or the only one, see another size than the caller expects, the chunk
	// counts as missing.
	kindBadBytes errorKind = "bytes"
	// kindClock means that Telegram rejected the time of a message (bad_msg_notification 16 or 17),
	// because the local clock is wrong. A new connection measures Telegram's time.
	kindClock errorKind = "clock"
	// kindKeyStore means that the auth keys cannot be written to the disk. The bot is offline, and
	// the log says what to do.
	kindKeyStore errorKind = "store"
	// kindMark means that the stored position in the updates (Mark) does not belong to this
	// account's updates. The bot continues from the current position.
	kindMark errorKind = "mark"
	// kindDone means that a request was already carried out, or that nobody waits for its result
	// any more. It counts as successful.
	kindDone errorKind = "done"
	// kindProtected means that the sender of a file forbids forwarding it. The caller gets an error
	// that says so.
	kindProtected errorKind = "protected"
	// kindBlocked means that a person does not accept messages from the bot, or has deleted the
	// Telegram account. The caller gets an error.
	kindBlocked errorKind = "blocked"
	// kindRefused means that Telegram refused a request for a reason that no other kind covers. The
	// caller gets an error with Telegram's message.
	kindRefused errorKind = "refused"
)

// errorAction says what to do about an error of Telegram or of a connection.
type errorAction int

const (
	actionOtherHelper errorAction = iota // ask another helper bot at once; a lost connection is opened again automatically
	actionRetryLater
	actionFewerLanes  // close some of the bot's connections, because Telegram says that the bot has too many
	actionPauseMethod // do not call this API method with this bot until the wait that Telegram demands is over
	actionNewReference
	actionMigrate // send the request to the data centre that Telegram named
	actionLogin
	actionNewKey
	actionSyncClock
	actionWaitForDisk // keep the bot offline until auth keys can be written to the disk
	actionMarkMissing // treat the file as missing, because its storage message does not exist or has no file
	actionPauseBot    // pause the bot for 5 minutes, because it has no access to the storage channel
	actionDisableBot  // keep the bot offline until the settings change
	actionReportBug   // log an error and do not repeat the request, because the request itself is wrong
	actionResetMark   // discard the stored position in the updates (Mark)
	actionSucceed     // treat the failed request as successful
	actionRefuse      // return the error to the caller
)

// decision is the result of the function decide: the kind of an error and what to do about it.
type decision struct {
	kind   errorKind
	action errorAction
	wait   time.Duration // how long the bot must not call the API method; only for actionPauseMethod
	dc     int           // the data centre that has the file or the bot's account; only for actionMigrate
}

// actions says for each kind of error what to do about it.
var actions = map[errorKind]errorAction{
	kindFlood: actionPauseMethod, kindTooManyLanes: actionFewerLanes, kindAllPaused: actionPauseMethod, kindReference: actionNewReference,
	kindMissing: actionMarkMissing, kindMigrate: actionMigrate, kindNotInChannel: actionPauseBot, kindNoRight: actionPauseBot,
	kindLoginLost: actionLogin, kindKeyUnknown: actionNewKey, kindKeyDuplicated: actionNewKey, kindBadToken: actionDisableBot,
	kindWrongServer: actionDisableBot, kindBadRequest: actionReportBug, kindServerError: actionRetryLater, kindTimeout: actionOtherHelper,
	kindConnection: actionOtherHelper, kindBadBytes: actionOtherHelper, kindClock: actionSyncClock, kindKeyStore: actionWaitForDisk,
	kindMark: actionResetMark, kindDone: actionSucceed, kindProtected: actionRefuse, kindBlocked: actionRefuse, kindRefused: actionRefuse,
}

// errorPrefixes says which kind Telegram's errors have. An error matches if its type begins with
// the prefix; the first match counts. The numeric code of an error counts only if nothing matches,
// because the same error has different codes in different API methods.
var errorPrefixes = []struct {
	prefix string
	row    errorKind
}{
	{"FLOOD_", kindFlood}, // FLOOD_WAIT_X and FLOOD_PREMIUM_WAIT_X: wait for X seconds
	{"SLOWMODE_WAIT", kindFlood},
	{"FILE_REFERENCE_", kindReference},
	{"FILE_ID_INVALID", kindReference},
	{"LOCATION_INVALID", kindReference},
	{"MESSAGE_ID_INVALID", kindMissing},
	{"MSG_ID_INVALID", kindMissing},
	{"FILE_MIGRATE", kindMigrate},
	{"USER_MIGRATE", kindMigrate},
	{"CHANNEL_PRIVATE", kindNotInChannel},
	{"CHANNEL_INVALID", kindNotInChannel},
	// The function findChannel returns this error when Telegram shows no such channel to the bot, or only as
	// forbidden.
	{"CHANNEL_FORBIDDEN", kindNotInChannel},
	{"CHAT_ADMIN_REQUIRED", kindNoRight},
	{"CHAT_WRITE_FORBIDDEN", kindNoRight},
	{"MESSAGE_DELETE_FORBIDDEN", kindNoRight},
	{"MESSAGE_AUTHOR_REQUIRED", kindNoRight},
	{"AUTH_KEY_UNREGISTERED", kindLoginLost},
	{"SESSION_REVOKED", kindLoginLost},
	{"SESSION_EXPIRED", kindLoginLost},
	{"USER_DEACTIVATED", kindLoginLost},
	{"AUTH_KEY_INVALID", kindKeyUnknown},
	{"AUTH_KEY_PERM_EMPTY", kindKeyUnknown},
	{"AUTH_KEY_DUPLICATED", kindKeyDuplicated},
	{"ACCESS_TOKEN_", kindBadToken},
	{"API_ID_INVALID", kindBadToken},
	{"API_ID_PUBLISHED_FLOOD", kindBadToken},
	{"OFFSET_INVALID", kindBadRequest},
	{"LIMIT_INVALID", kindBadRequest},
	{"TIMEOUT", kindServerError},
	{"CONNECTION_API_ID_INVALID", kindBadToken},
	{"CONNECTION_", kindConnection}, // for example CONNECTION_NOT_INITED: a new connection calls initConnection again
	{"PERSISTENT_TIMESTAMP_INVALID", kindMark},
	{"MESSAGE_NOT_MODIFIED", kindDone},
	{"CHAT_NOT_MODIFIED", kindDone}, // the post is pinned already
	{"QUERY_ID_INVALID", kindDone},
	{"RANDOM_ID_DUPLICATE", kindDone}, // see isStillPosting; the error has code 500, like internal errors
	{"CHAT_FORWARDS_RESTRICTED", kindProtected},
	{"USER_IS_BLOCKED", kindBlocked},
	{"INPUT_USER_DEACTIVATED", kindBlocked},
	{"PEER_ID_INVALID", kindBlocked},
}

// decide returns the kind of an error and what to do about it.
func decide(err error) decision {
	do := decision{kind: kindOf(err)}
	do.action = actions[do.kind]
	e, said := tgerr.As(err)
	switch p := (errPaused{}); {
	case do.action == actionPauseMethod && errors.As(err, &p):
		do.wait = p.wait
	case do.action == actionPauseMethod && said:
		do.wait = time.Duration(max(e.Argument, 1)) * time.Second
	case do.action == actionMigrate:
		do.dc = e.Argument
	}
	return do
}

func kindOf(err error) errorKind {
	var sent *codec.ProtocolErr
	switch {
	case errors.Is(err, errNoFile):
		return kindMissing
	case errors.Is(err, errZeroMark):
		return kindMark
	case errors.Is(err, errStore):
		return kindKeyStore
	case errors.As(err, new(errPaused)):
		return kindFlood
	case errors.As(err, new(errBusy)):
		return kindAllPaused
	case isClockError(err):
		return kindClock
	case errors.Is(err, errKeyUnknown):
		return kindKeyUnknown
	case errors.Is(err, exchange.ErrKeyFingerprintNotFound):
		return kindWrongServer
	case errors.As(err, &sent) && sent.Code == codec.CodeTransportFlood:
		return kindTooManyLanes
	case isBadResponse(err), errors.Is(err, errSize):
		return kindBadBytes
	}
	e, said := tgerr.As(err)
	switch {
	case !said && errors.Is(err, errTimeout):
		return kindTimeout
	case !said:
		return kindConnection
	}
	for _, r := range errorPrefixes {
		if strings.HasPrefix(e.Type, r.prefix) {
			return r.row
		}
	}
	switch e.Code {
	case 303, 400, 401, 403, 404, 406, 420:
		return kindRefused
	}
	return kindServerError // Telegram's documentation says that all other error codes mean the same as 500
}

// endsConnection reports whether a connection must be replaced after err, although it is still
// open. A new connection measures Telegram's time and calls initConnection again.
func endsConnection(err error) bool {
	_, said := tgerr.As(err)
	kind := decide(err).kind
	return kind == kindClock || said && kind == kindConnection
}

// isClockError reports whether Telegram rejected the time of a message (bad_msg_notification 16 or
// 17). It compares texts, because gotd does not export the type of these errors.
func isClockError(err error) bool {
	if err == nil {
		return false
	}
	s := err.Error()
	return strings.HasSuffix(s, "msg_id too low") || strings.HasSuffix(s, "msg_id too high")
}

// isStillPosting reports whether Telegram is still running an earlier call with the same random id. After that call
// it returns the message instead. For a message in a chat, this counts as sent. A caller that needs the post must repeat
// its call, and also search for the post, in case the error lasts longer than the first call.
func isStillPosting(err error) bool { return tgerr.Is(err, "RANDOM_ID_DUPLICATE") }

// mayPass reports whether err leaves open if Telegram has carried out the request, or will do so next time.
func mayPass(err error) bool {
	action := decide(err).action
	return action == actionOtherHelper || action == actionRetryLater || action == actionSucceed || isConnectionError(err)
}

// isReferenceExpired reports whether Telegram refused a file reference because it has expired.
func isReferenceExpired(err error) bool { return tgerr.Is(err, "FILE_REFERENCE_EXPIRED") }

// isBotMoved reports whether Telegram has moved the bot's account to another data centre.
func isBotMoved(err error) bool { return tgerr.Is(err, "USER_MIGRATE") }

// isExportRefused reports whether a data centre refuses a login that the home data centre has exported.
func isExportRefused(err error) bool { return tgerr.Is(err, "AUTH_BYTES_INVALID") }

// isNothingPinned reports whether Telegram refuses to read the pinned post because there is none.
func isNothingPinned(err error) bool { return tgerr.Is(err, "MESSAGE_IDS_EMPTY") }

// isPinnedRefused reports whether Telegram's error for the pinned post leaves open whether there is one.
func isPinnedRefused(err error) bool {
	kind := decide(err).kind
	return kind == kindRefused || kind == kindMissing || kind == kindServerError
}

// lostParts returns the error for a file of so many parts that Telegram refuses to join, or nil if err is not about the parts.
func lostParts(err error, parts int) error {
	switch e, said := tgerr.As(err); {
	case !said || !strings.HasPrefix(e.Type, "FILE_PART") && e.Type != "MD5_CHECKSUM_INVALID":
		return nil
	case e.Type == "FILE_PART_MISSING" && e.Message != e.Type && e.Argument < parts:
		return teleplay.PartMissingError{Part: e.Argument}
	}
	return teleplay.ErrPartsLost
}

// isRefusal reports whether Telegram has answered with an error that asks for no wait.
func isRefusal(err error) bool {
	_, said := tgerr.As(err)
	return said && decide(err).kind != kindFlood
}

// isDocumentOutdated reports whether the bot can no longer post a document that it has uploaded.
func isDocumentOutdated(err error) bool {
	return err != nil && (decide(err).kind == kindReference || tgerr.Is(err, "MEDIA_EMPTY"))
}

// isWrongApp reports whether Telegram refuses the API id of the application, and not the bot.
func isWrongApp(err error) bool {
	e, ok := tgerr.As(err)
	return ok && strings.HasPrefix(strings.TrimPrefix(e.Type, "CONNECTION_"), "API_ID_")
}

// isUneditable reports whether err means that Telegram will never let the bot replace the file of a
// message. forwarded says whether it is a forwarded message, which nobody can edit. For other messages
// the error MESSAGE_AUTHOR_REQUIRED may only mean that the bot lacks a right.
func isUneditable(err error, forwarded bool) bool {
	return forwarded && tgerr.Is(err, "MESSAGE_AUTHOR_REQUIRED") ||
		tgerr.Is(err, "MESSAGE_EDIT_TIME_EXPIRED", "MEDIA_PREV_INVALID", "MEDIA_NEW_INVALID", "MEDIA_GROUPED_INVALID")
}

// isBadResponse reports whether a response to a download request arrived but did not contain the
// expected bytes.
func isBadResponse(err error) bool {
	return errors.Is(err, errLength) || errors.Is(err, errCDN) || errors.Is(err, errMalformed)
}

// gotResponse reports whether Telegram responded to a request that ended with err. A response with
// an error counts too.
func gotResponse(err error) bool {
	_, said := tgerr.As(err)
	return err == nil || said || isBadResponse(err)
}

// isConnectionError reports whether err is a problem of the connection (lost, refused or with a
// wrong time), so that the same request can succeed on another one.
func isConnectionError(err error) bool {
	switch decide(err).kind {
	case kindConnection, kindTooManyLanes, kindClock:
		return true
	}
	return false
}
