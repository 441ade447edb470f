package api

import "github.com/teleplay/teleplay"

var (
	errUnauthenticated       = teleplay.Fail(teleplay.ErrDenied, "unauthenticated", "Log in first.")
	errTokenExpired          = teleplay.Fail(teleplay.ErrDenied, "token_expired", "The access token or ticket has expired.")
	errSessionEnded          = teleplay.Fail(teleplay.ErrDenied, "session_revoked", "This login session has ended. Log in again.")
	errUserNotAllowed        = teleplay.Fail(teleplay.ErrDenied, "forbidden", "This Telegram account may not use this library. Send /start to the bot to ask for access.")
	errSessionEndedForbidden = teleplay.Fail(teleplay.ErrDenied, "forbidden", "This login session has ended. Log in again.")
	errForeignOrigin         = teleplay.Fail(teleplay.ErrDenied, "forbidden", "Only web pages of this server may send this request with a login cookie.")
)

var (
	errCodePending  = teleplay.Fail(teleplay.ErrNotFound, "authorization_pending", "This login code has not been confirmed yet.")
	errCodeExpired  = teleplay.Fail(teleplay.ErrNotFound, "code_expired", "This login code or login link has expired or was already used. Get a new one.")
	errLoginRefused = teleplay.Fail(teleplay.ErrDenied, "access_denied", "This login was refused, or this Telegram account may not log in here.")
)

var errInvalidInitData = teleplay.Fail(teleplay.ErrDenied, "unauthenticated", "The login data from Telegram is invalid, expired or already used. Open the app from the chat again.")
