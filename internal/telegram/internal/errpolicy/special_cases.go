package errpolicy

import (
	"errors"
	"slices"
	"strings"

	"github.com/gotd/td/tgerr"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// EndsConnection reports whether a connection must be replaced after err, although it is still
// open. A new connection calls initConnection again.
func EndsConnection(err error) bool {
	_, said := tgerr.As(err)
	return said && KindOf(err) == KindConnection
}

// IsStillPosting reports whether Telegram is still running an earlier call with the same random id. After that call
// it returns the message instead. For a message in a chat, this counts as sent. A caller that needs the post must repeat
// its call, and also search for the post, in case the error lasts longer than the first call.
func IsStillPosting(err error) bool { return tgerr.Is(err, "RANDOM_ID_DUPLICATE") }

// doneMethods says for each error of KindDone how the names of the methods begin that it can complete.
var doneMethods = map[string][]string{
	"MESSAGE_NOT_MODIFIED": {"messages.editMessage", "messages.updatePinnedMessage"},
	"CHAT_NOT_MODIFIED":    {"messages.updatePinnedMessage"},
	"QUERY_ID_INVALID":     {"messages.setBotCallbackAnswer"},
	"RANDOM_ID_DUPLICATE":  {"messages.send", "messages.forward"},
}

// ForMethod turns an error of KindDone into one of KindServerError unless the method expects it. Otherwise a read
// would seem to have found nothing.
func ForMethod(method string, err error) error {
	e, said := tgerr.As(err)
	if !said || KindOf(err) != KindDone || slices.ContainsFunc(doneMethods[e.Type], func(m string) bool { return strings.HasPrefix(method, m) }) {
		return err
	}
	return &tgerr.Error{Code: 500, Type: "UNEXPECTED_" + e.Type, Message: e.Message}
}

// MayPass reports whether err leaves open if Telegram has carried out the request, or will do so next time.
func MayPass(err error) bool {
	action := Decide(err).Action
	return action == ActionOtherHelper || action == ActionRetryLater || action == ActionSucceed || IsConnectionError(err)
}

// IsReferenceExpired reports whether Telegram refused a file reference because it has expired.
func IsReferenceExpired(err error) bool { return tgerr.Is(err, "FILE_REFERENCE_EXPIRED") }

// IsBotMoved reports whether Telegram has moved the bot's account to another data centre.
func IsBotMoved(err error) bool { return tgerr.Is(err, "USER_MIGRATE") }

// IsExportRefused reports whether a data centre refuses a login that the home data centre has exported.
func IsExportRefused(err error) bool { return tgerr.Is(err, "AUTH_BYTES_INVALID") }

// IsNoneFound reports whether Telegram refuses to read messages because none of them exists, for example no pinned one.
func IsNoneFound(err error) bool { return tgerr.Is(err, "MESSAGE_IDS_EMPTY") }

// IsNoAccess reports whether the bot may not read the channel of a request.
func IsNoAccess(err error) bool {
	return err != nil && (Decide(err).Action == ActionPauseBot || errors.Is(err, ErrChannelClosed))
}

// IsNotParticipant reports whether the person about whom the bot has asked is not in the channel.
func IsNotParticipant(err error) bool { return tgerr.Is(err, "USER_NOT_PARTICIPANT") }

// IsUnknownPerson reports whether the bot may not name a person, because it lacks the access hash.
func IsUnknownPerson(err error) bool {
	return tgerr.Is(err, "USER_ID_INVALID", "PARTICIPANT_ID_INVALID", "PEER_ID_INVALID")
}

// IsPinnedRefused reports whether Telegram's error for the pinned post leaves open whether there is one.
func IsPinnedRefused(err error) bool {
	kind := KindOf(err)
	return kind == KindRefused || kind == KindMissing || kind == KindServerError
}

// LostParts returns the error for a file of so many parts that Telegram refuses to join, or nil if err is not about the parts.
func LostParts(err error, parts int) error {
	switch e, said := tgerr.As(err); {
	case !said || (!strings.HasPrefix(e.Type, "FILE_PART") && e.Type != "MD5_CHECKSUM_INVALID"):
		return nil
	case e.Type == "FILE_PART_MISSING" && e.Message != e.Type && e.Argument < parts:
		return teleplay.PartMissingError{Part: e.Argument}
	}
	return teleplay.ErrPartsLost
}

// IsRefusal reports whether Telegram has answered with an error that asks for no wait.
func IsRefusal(err error) bool {
	_, said := tgerr.As(err)
	return said && KindOf(err) != KindFlood
}

// IsDocumentOutdated reports whether the bot can no longer post a document that it has uploaded.
func IsDocumentOutdated(err error) bool {
	return err != nil && (KindOf(err) == KindReference || tgerr.Is(err, "MEDIA_EMPTY"))
}

// IsWrongApp reports whether Telegram refuses the API id of the application, and not the bot.
func IsWrongApp(err error) bool {
	e, ok := tgerr.As(err)
	return ok && strings.HasPrefix(strings.TrimPrefix(e.Type, "CONNECTION_"), "API_ID_")
}

// IsUneditable reports whether err means that Telegram will never let the bot replace the file of a
// message. forwarded says whether it is a forwarded message, which nobody can edit. For other messages
// the error MESSAGE_AUTHOR_REQUIRED may only mean that the bot lacks a right.
func IsUneditable(err error, forwarded bool) bool {
	return (forwarded && tgerr.Is(err, "MESSAGE_AUTHOR_REQUIRED")) ||
		tgerr.Is(err, "MESSAGE_EDIT_TIME_EXPIRED", "MEDIA_PREV_INVALID", "MEDIA_NEW_INVALID", "MEDIA_GROUPED_INVALID")
}

// IsBadResponse reports whether a response to a download request arrived but did not contain the
// expected bytes.
func IsBadResponse(err error) bool {
	return errors.Is(err, ErrLength) || errors.Is(err, ErrCDN) || errors.Is(err, ErrMalformed)
}

// GotResponse reports whether Telegram responded to a request that ended with err. A response with
// an error counts too.
func GotResponse(err error) bool {
	_, said := tgerr.As(err)
	return err == nil || said || IsBadResponse(err)
}

// IsConnectionError reports whether err is a problem of the connection (lost or refused),
// so that the same request can succeed on another one.
func IsConnectionError(err error) bool {
	kind := KindOf(err)
	return kind == KindConnection || kind == KindTooManyLanes
}
