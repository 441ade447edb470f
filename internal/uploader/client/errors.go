package client

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"
)

// After these errors no request of a Client can succeed.
var (
	ErrNotLoggedIn  = errors.New("the login has ended: run the command again to log in")
	ErrTokenRefused = errors.New(
		"the server refuses TELEPLAY_TOKEN: it is wrong, has expired or was deleted; create an app password for uploads in the web app's settings")
	ErrLoginFile = errors.New("the login cannot be saved")
)

// errNotTelePlay is the cause of a NetworkError if something else has answered, such as the login page of a Wi-Fi.
var errNotTelePlay = errors.New("the response is not from TelePlay")

var errDamagedResponse = errors.New("the server's response was damaged on its way")

// IsDamage reports whether err means that the network has changed a request or its response.
func IsDamage(err error) bool {
	e, ok := errors.AsType[*StatusError](err)
	return (ok && e.Code == "wrong_checksum") || errors.Is(err, errDamagedResponse)
}

// IsFatal reports whether no further request can succeed after err.
func IsFatal(err error) bool {
	return errors.Is(err, ErrNotLoggedIn) || errors.Is(err, ErrTokenRefused) || errors.Is(err, ErrLoginFile)
}

// NetworkError means that a request got no response from the server.
type NetworkError struct{ Cause error }

func (e *NetworkError) Error() string { return "the server does not answer: " + e.Cause.Error() }
func (e *NetworkError) Unwrap() error { return e.Cause }

// StatusError is a response with the status 300 or higher.
type StatusError struct {
	Status     int
	Code       string        // the API's error code; "" = the response is from a proxy or another program
	Detail     string        // the API's message for people
	RetryAfter time.Duration // 0 = unknown
	Location   string        // target of a redirect
}

func newStatusError(res *http.Response, body []byte) *StatusError {
	var api struct{ Code, Detail string }
	_ = json.Unmarshal(body, &api) // proxies answer with HTML
	e := &StatusError{Status: res.StatusCode, Code: api.Code, Detail: api.Detail, Location: res.Header.Get("Location")}
	if seconds, err := strconv.ParseUint(res.Header.Get("Retry-After"), 10, 31); err == nil {
		e.RetryAfter = time.Duration(seconds) * time.Second
	} else if date, err := http.ParseTime(res.Header.Get("Retry-After")); err == nil {
		e.RetryAfter = max(0, time.Until(date))
	}
	return e
}

func (e *StatusError) Error() string {
	if e.Detail != "" {
		return e.Detail
	}
	return fmt.Sprintf("the server answers with status %d (%s)", e.Status, http.StatusText(e.Status))
}

// HasStatus reports whether err is a response with this status.
func HasStatus(err error, status int) bool {
	e, ok := errors.AsType[*StatusError](err)
	return ok && e.Status == status
}

// RetryAfter returns how long the server has told the client to wait, or 0.
func RetryAfter(err error) time.Duration {
	if e, ok := errors.AsType[*StatusError](err); ok {
		return e.RetryAfter
	}
	return 0
}

// IsOutage reports whether err means that the network, the server or Telegram is away or busy, so that the
// same request can succeed later.
func IsOutage(err error) bool {
	if e, ok := errors.AsType[*StatusError](err); ok {
		return e.Status == http.StatusRequestTimeout || e.Status == http.StatusTooManyRequests || e.Status >= http.StatusBadGateway
	}
	_, ok := errors.AsType[*NetworkError](err)
	return ok
}
