package access

import (
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

var (
	ErrUnauthenticated = teleplay.Fail(teleplay.ErrDenied, "unauthenticated", "Log in first.")
	ErrTokenExpired    = teleplay.Fail(teleplay.ErrDenied, "token_expired", "The access token or ticket has expired.")
	ErrSessionEnded    = teleplay.Fail(teleplay.ErrDenied, "session_revoked", "This login session has ended. Log in again.")
	errProfileChanged  = teleplay.Fail(teleplay.ErrDenied, "token_expired", "The profile of this login has changed. Refresh the access token.")
	errUserNotAllowed  = teleplay.Fail(teleplay.ErrDenied, "forbidden",
		"This Telegram account may not use this library. Ask its administrator for access.")
	errSessionEndedForbidden = teleplay.Fail(teleplay.ErrDenied, "forbidden", "This login session has ended. Log in again.")
	ErrNotShared             = teleplay.Fail(teleplay.ErrNotFound, "not_found", "This file is no longer shared with you.")
)

var (
	ErrCodePending  = teleplay.Fail(teleplay.ErrNotFound, "authorization_pending", "This login code has not been confirmed yet.")
	errCodeExpired  = teleplay.Fail(teleplay.ErrNotFound, "code_expired", "This login code or login link has expired or was already used. Get a new one.")
	errLoginRefused = teleplay.Fail(teleplay.ErrDenied, "access_denied", "This login was refused, or this Telegram account may not log in here.")
)

var errInvalidInitData = teleplay.Fail(teleplay.ErrDenied, "unauthenticated",
	"The login data from Telegram is invalid, expired or already used. Open the app from the chat again.")

var (
	ErrLinkLocked    = teleplay.Fail(teleplay.ErrDenied, "unauthenticated", "This public link needs a password.")
	ErrWrongPassword = teleplay.Fail(teleplay.ErrDenied, "forbidden", "The password for this public link is wrong.")
)

var (
	ErrNotLoaded       = teleplay.Fail(teleplay.ErrUnavailable, "catalog_down", "This node is still starting. Try again in a few seconds.")
	errUnreadableGrant = teleplay.Fail(teleplay.ErrUnavailable, "no_leader",
		"This node cannot read a ticket from the leader. Check that both nodes have the same JWT_SECRET.")
	ErrNoLeader = teleplay.Fail(teleplay.ErrUnavailable, "no_leader",
		"No node leads right now, so the library is not available. Try again in a few seconds.",
	).After(2 * time.Second)
)

// IsUserNotAllowed reports whether err says that the Telegram account of a valid login may not use the library.
func IsUserNotAllowed(err error) bool { return errors.Is(err, errUserNotAllowed) }
