package client

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

const (
	scope = "upload"
	// refreshTimeout is how long the refresh of a login may take. If its response is lost, the server accepts
	// the old refresh token for only 30 s, so the second try must come earlier.
	refreshTimeout = 15 * time.Second
)

// Code is a login code, which a person confirms in the chat with the bot.
type Code struct {
	Code  string
	Match string // the number that the person must choose
	Link  string // opens the chat and sends the code; "" = unknown
	Bot   string `json:"bot_username"` // "" = unknown
}

type tokens struct {
	AccessToken  string `json:"access_token"`
	RefreshToken string `json:"refresh_token"`
	ExpiresIn    int32  `json:"expires_in"` // seconds
}

func (t tokens) login() login {
	return login{t.AccessToken, t.RefreshToken, time.Now().Add(time.Duration(t.ExpiresIn) * time.Second / 10 * 9).Round(0)}
}

// LogIn gets a login that may only upload, and saves it. It calls show with a code, and waits until a person
// has confirmed or refused it, or until it expires.
func (c *Client) LogIn(ctx context.Context, device string, retry Retry, show func(Code)) error {
	// Nobody should confirm a login that cannot be saved.
	if err := c.o.Logins.update(ctx, func(*savedLogins) error { return nil }); err != nil {
		return err
	}
	var begun struct {
		Code
		DeviceCode string `json:"device_code"`
		Interval   int32  // seconds from one request about the code to the next
	}
	in := map[string]any{"device_name": device, "client": "upload", "scope": scope}
	err := retry.Do(ctx, func() error {
		return c.send(ctx, request{method: "POST", path: "/api/auth/code/generate", json: in}, "", &begun)
	})
	if err != nil {
		return err
	}
	show(begun.Code)
	for in = map[string]any{"device_code": begun.DeviceCode, "wait": 25}; ; {
		var t tokens
		next := time.Now().Add(time.Duration(max(begun.Interval, 1)) * time.Second)
		err := retry.Do(ctx, func() error {
			return c.send(ctx, request{method: "POST", path: "/api/auth/code/verify", json: in}, "", &t)
		})
		if err != nil {
			return err
		}
		if t.RefreshToken != "" {
			c.current.Store(new(t.login()))
			return c.o.Logins.update(context.WithoutCancel(ctx), func(s *savedLogins) error {
				s.Server, s.Logins[c.o.Server] = c.o.Server, t.login()
				return nil
			})
		}
		if err := sleep.For(ctx, time.Until(next)); err != nil {
			return err
		}
	}
}

// accessToken returns an access token that has not expired and is not the refused one.
//
// The server ends a login if it gets a refresh token that it has replaced. So the token is read, used and
// replaced under the file's lock, and Ctrl-C does not interrupt that.
func (c *Client) accessToken(ctx context.Context, refused string) (string, error) {
	usable := func(l login) bool { return l.AccessToken != refused && time.Now().Before(l.RefreshAt) }
	if l := c.current.Load(); l != nil && usable(*l) {
		return l.AccessToken, nil
	}
	l := c.o.Logins.read().Logins[c.o.Server]
	if l.RefreshToken != "" && !usable(l) {
		err := c.o.Logins.update(ctx, func(s *savedLogins) (err error) {
			if l = s.Logins[c.o.Server]; l.RefreshToken == "" || usable(l) {
				return nil // another command or goroutine was faster
			}
			if l, err = c.refresh(context.WithoutCancel(ctx), l); errors.Is(err, ErrNotLoggedIn) {
				delete(s.Logins, c.o.Server)
				return nil
			}
			s.Logins[c.o.Server] = l
			return err
		})
		if err != nil {
			return "", err
		}
	}
	if l.RefreshToken == "" {
		return "", ErrNotLoggedIn
	}
	c.current.Store(&l)
	return l.AccessToken, nil
}

func (c *Client) refresh(ctx context.Context, old login) (login, error) {
	var t tokens
	in := map[string]any{"refresh_token": old.RefreshToken}
	err := c.send(ctx, request{method: "POST", path: "/api/auth/refresh", json: in, timeout: refreshTimeout}, "", &t)
	if e, ok := errors.AsType[*StatusError](err); ok && e.Code != "" && (e.Status == http.StatusUnauthorized || e.Status == http.StatusForbidden) {
		return login{}, ErrNotLoggedIn
	} else if err == nil && t.RefreshToken == "" {
		err = &NetworkError{errNotTelePlay}
	}
	return t.login(), err
}
