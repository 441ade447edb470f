package access

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"log/slog"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	refreshPrefix = "tpr1"
	// RefreshLife is how long a login session lasts if the client does not refresh its tokens.
	RefreshLife = 90 * 24 * time.Hour
	// rotationGrace is how long a client may still send a refresh token that was replaced. The
	// client then gets the current one. This happens when a response was lost, when two browser
	// tabs refresh their login, and with old apps that refresh twice at once.
	rotationGrace = 30 * time.Second
	// refreshTimeout is how long the refresh of a login waits while the catalog is unavailable.
	// Then the connection is closed without a response, because old apps log out at any response
	// with an error.
	refreshTimeout = 20 * time.Second
)

// refreshToken returns the refresh token with this number for a login session:
// "tpr1.kid.sid.n.mac". kid is the ID of the keys, sid that of the session, and n the number of the
// token. The MAC covers these parts and the random salt of the session. So the server can compute
// the same token again at any time. With a stolen database but without JWT_SECRET, nobody can
// compute it.
func refreshToken(k keySet, s teleplay.Session, generation int) string {
	head := strings.Join([]string{refreshPrefix, k.id, strconv.Itoa(int(s.ID)), strconv.Itoa(generation)}, ".")
	h := hmac.New(sha256.New, k.refresh)
	h.Write(s.Salt)
	h.Write([]byte(head))
	return head + "." + base64.RawURLEncoding.EncodeToString(h.Sum(nil))
}

// IsLoginEnded reports whether err means that the refresh token is invalid or its login session has
// ended. The client learns only of such errors: after any other error, an old app would log out
// without need.
func IsLoginEnded(err error) bool { return errors.Is(err, teleplay.ErrDenied) }

// Refresh returns new tokens for a refresh token. It tries again and again until it succeeds or the refresh
// token turns out to be invalid. It gives up after refreshTimeout, or when ctx or retrying ends. The latter
// does not interrupt a running attempt, because the library may already have replaced the token.
func (l *Logins) Refresh(ctx, retrying context.Context, token string) (Login, error) {
	retrying, cancel := context.WithTimeout(retrying, refreshTimeout)
	defer cancel()
	for {
		s, k, user, err := l.rotate(ctx, token)
		if err == nil {
			return l.login(ctx, user, s, k)
		}
		if IsLoginEnded(err) || ctx.Err() != nil || sleep.For(retrying, 500*time.Millisecond) != nil {
			return Login{}, err
		}
	}
}

// rotate replaces a refresh token by the next one of its login session. If the token was replaced
// in the last 30 s, or if the session is refreshed too often, the current refresh token stays. If
// the token was replaced earlier, it was probably stolen, and rotate ends the session. rotate
// returns the session, the keys with which the current refresh token was made, and the user.
func (l *Logins) rotate(ctx context.Context, token string) (teleplay.Session, keySet, teleplay.User, error) {
	s, k, n, user, err := l.refreshTokenOwner(ctx, token)
	if err != nil {
		return s, k, user, err
	}
	if n == s.Generation && l.checker.o.Limits.Refresh.Take(s.ID) == nil {
		now := l.checker.o.Now()
		next, err := l.catalog.RotateSession(ctx, s.ID, n, hash(refreshToken(l.checker.Keys()[0], s, n+1)), now.Add(RefreshLife))
		if err == nil {
			return next, l.checker.Keys()[0], user, nil
		}
		if !errors.Is(err, teleplay.ErrConflict) {
			return s, k, user, err
		}
		// Another request has replaced the refresh token in the meantime. This request returns the
		// same new token.
		if s, err = l.catalog.Session(ctx, s.ID); err != nil {
			return s, k, user, err
		}
	}
	if n == s.Generation {
		return s, k, user, nil // the session is refreshed too often: the client gets the same refresh token again instead of status 429
	}
	if !l.recentlyRotated(s, n) {
		l.checker.o.Log.Warn("a refresh token was used again after another one had replaced it, ending its login session",
			slog.Int("session", int(s.ID)), slog.Int("user", int(s.User)))
		if err := l.catalog.EndStolen(ctx, s.ID); err != nil && !errors.Is(err, teleplay.ErrNotFound) {
			return s, k, user, err
		}
		l.checker.ended.add(tokenIDOf(s))
		return s, k, user, ErrSessionEnded
	}
	return s, l.signingKeys(s), user, nil
}

// refreshTokenOwner returns the login session and the user of a refresh token, the keys with which
// the token was made, and its number in the session.
func (l *Logins) refreshTokenOwner(ctx context.Context, token string) (s teleplay.Session, k keySet, generation int, user teleplay.User, err error) {
	if s, k, generation, err = l.parseRefreshToken(ctx, token); err != nil {
		return s, k, 0, user, err
	}
	user, err = l.catalog.User(ctx, s.User)
	if errors.Is(err, teleplay.ErrNotFound) || (err == nil && !l.checker.IsAllowed(user)) {
		err = ErrSessionEnded
	}
	return s, k, generation, user, err
}

// parseRefreshToken checks the format and the MAC of a refresh token, and that its login session
// has not ended.
func (l *Logins) parseRefreshToken(ctx context.Context, token string) (s teleplay.Session, k keySet, generation int, err error) {
	part := strings.Split(token, ".")
	if len(part) != 5 || part[0] != refreshPrefix {
		return s, k, 0, ErrUnauthenticated
	}
	k, known := l.checker.Keys().byID(part[1])
	id, okID := ParseID(part[2])
	n, okN := ParseID(part[3])
	if !known || !okID || !okN || id == 0 || n == 0 {
		return s, k, 0, ErrUnauthenticated
	}
	s, err = l.catalog.Session(ctx, id)
	if errors.Is(err, teleplay.ErrNotFound) {
		return s, k, 0, ErrUnauthenticated
	}
	if err != nil {
		return s, k, 0, err
	}
	if !hmac.Equal([]byte(token), []byte(refreshToken(k, s, int(n)))) || int(n) > s.Generation {
		return s, k, 0, ErrUnauthenticated
	}
	if int(n) == s.Generation && !hmac.Equal(s.Hash, hash(token)) {
		return s, k, 0, ErrUnauthenticated
	}
	if !l.checker.isSessionAlive(s) {
		return s, k, 0, ErrSessionEnded
	}
	return s, k, int(n), nil
}

// recentlyRotated reports whether refresh token number n of the session was replaced in the last 30
// s.
func (l *Logins) recentlyRotated(s teleplay.Session, n int) bool {
	age := s.Generation - 1 - n // Rotated[0] is when refresh token number Generation−1 was replaced
	return age >= 0 && age < len(s.Rotated) && l.checker.o.Now().Sub(s.Rotated[age]) <= rotationGrace
}

// signingKeys returns the keys with which the current refresh token of the session was made.
func (l *Logins) signingKeys(s teleplay.Session) keySet {
	for _, k := range l.checker.Keys() {
		if hmac.Equal(s.Hash, hash(refreshToken(k, s, s.Generation))) {
			return k
		}
	}
	return l.checker.Keys()[0]
}

// The web app logs in with cookies, and browsers send these cookies only to the node from which
// they loaded the app. When this node is gone, the app continues at another node with a failover
// token. This is an access token that is valid for four hours. Like every access token, it ends
// with its login session.
//
// The app must request the failover token while its node still works. The request must contain the
// cookie with the refresh token, so that nobody can extend the life of a stolen access token. The
// last login or token refresh of the session must not be longer ago than Options.AccessLife. So
// somebody who has stolen a refresh token soon needs a token refresh to get more failover tokens,
// and the server notices such a refresh.

const FailoverTokenLife = minTicketLife

// FailoverToken returns a failover token for the login session of a refresh token.
func (l *Logins) FailoverToken(ctx context.Context, token string) (string, error) {
	s, _, n, user, err := l.refreshTokenOwner(ctx, token)
	if err != nil {
		return "", err
	}
	if n != s.Generation && !l.recentlyRotated(s, n) {
		return "", ErrSessionEnded
	}
	if l.checker.o.Now().Sub(s.LastSeen) > l.checker.o.AccessLife {
		return "", ErrTokenExpired
	}
	claims := newAccessClaims(user, s, l.checker.o.Now(), FailoverTokenLife)
	claims.Failover = true
	return l.checker.Keys()[0].sign(claims)
}
