package teleplay

import (
	"errors"
	"fmt"
	"time"
)

// These are the five kinds of errors that a client can react to. Callers distinguish them with
// errors.Is. Any other error usually means a bug or a broken machine. The text of such an error is
// only in the log, and clients of the API do not see it.
var (
	ErrNotFound = errors.New("not found") // error: the requested object does not exist, or the caller may not see it
	ErrDenied   = errors.New("denied")    // error: the caller is not logged in, or may not do what the request asks for
	// ErrConflict means that the current state forbids the request, for example because a name is
	// taken.
	ErrConflict = errors.New("conflict")
	ErrInvalid  = errors.New("invalid") // error: the request itself is wrong, whatever the current state is
	// ErrUnavailable means that the request cannot succeed now, but may succeed later. Error.Retry
	// says how long to wait before the next attempt, if that is known.
	ErrUnavailable = errors.New("unavailable")
)

// Error is an error that a client can react to. errors.Is finds its Kind.
type Error struct {
	Kind   error         // kind of the error: ErrNotFound, ErrDenied, ErrConflict, ErrInvalid or ErrUnavailable
	Code   string        // the API's error code for programs, for example "name_taken"; empty = the default code of Kind
	Detail string        // what went wrong and what to do, in plain words for the user, without internal details
	Retry  time.Duration // how long to wait before the next attempt; 0 = unknown
	Hint   string        // what the operator can do about the error; for the log and the terminal, never for clients
	// FloodWait is true if Telegram has told the bots to wait. Retry then says how long.
	FloodWait bool
	// Message is Detail in a form that TelePlay can translate; nil = Detail has no values, and is its own key.
	Message fmt.Stringer
}

// Fail returns an Error of the given kind. code is for programs, detail for people.
func Fail(kind error, code, detail string) *Error {
	return &Error{Kind: kind, Code: code, Detail: detail}
}

// After returns a copy of e whose Retry is d.
func (e *Error) After(d time.Duration) *Error {
	c := *e
	c.Retry = d
	return &c
}

func (e *Error) Error() string {
	if e.Detail != "" {
		return e.Detail
	}
	return e.Kind.Error()
}

func (e *Error) Unwrap() error { return e.Kind }

// CodeOf returns the Code of the Error in err, or "" if there is none.
func CodeOf(err error) string {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Code
	}
	return ""
}

// RetryAfter returns the Retry of the Error in err, or 0 if there is none.
func RetryAfter(err error) time.Duration {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Retry
	}
	return 0
}

// IsFloodWait reports whether err says that Telegram has told the bots to wait, on this node or on
// the node that was asked.
func IsFloodWait(err error) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.FloodWait
}

// Wrap prefixes an error with the name of the part that has failed. It returns nil for nil.
func Wrap(part string, err error) error {
	if err != nil {
		return fmt.Errorf("%s: %w", part, err)
	}
	return nil
}
