package access

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Logins begins and renews login sessions.
type Logins struct {
	checker  *Checker
	catalog  *catalog.DB
	profiles *Profiles
}

// Device is where somebody logs in.
type Device struct {
	Address, UserAgent, Name, Client string
	Network                          teleplay.Network // only AddCode needs it
}

// Login is the result of a login or a token refresh.
type Login struct {
	User                      teleplay.User
	Session                   teleplay.Session
	AccessToken, RefreshToken string
	AccessLife                time.Duration     // how long AccessToken is valid
	Profile                   *teleplay.Profile // nil = the user themself
}

// login returns the tokens of a login session. k are the keys with which its current refresh token was made.
func (l *Logins) login(ctx context.Context, user teleplay.User, s teleplay.Session, k keySet) (Login, error) {
	return l.loginFor(ctx, user, s, k, l.checker.o.AccessLife)
}

// loginFor is like login, with another life of the access token.
func (l *Logins) loginFor(ctx context.Context, user teleplay.User, s teleplay.Session, k keySet, life time.Duration) (Login, error) {
	profile, err := l.profiles.find(ctx, s.User, s.Profile)
	if err != nil {
		return Login{}, err
	}
	token, err := l.checker.Keys()[0].accessToken(user, s, l.checker.o.Now(), life)
	return Login{user, s, token, refreshToken(k, s, s.Generation), life, profile}, err
}

// FirstAccessToken returns the first access token of a login session again, made with the previous
// JWT_SECRET if there is one.
func (l *Logins) FirstAccessToken(of Login) (string, error) {
	keys := l.checker.Keys()
	return keys[len(keys)-1].accessToken(of.User, of.Session, of.Session.Created, l.checker.o.AccessLife)
}

// maxSessionYears is how many years after its login a session ends, even if it is still used.
const maxSessionYears = 1

func (c *Checker) isSessionAlive(s teleplay.Session) bool {
	now := c.o.Now()
	return s.Revoked.IsZero() && now.Before(s.Expires) && now.Before(s.Created.AddDate(maxSessionYears, 0, 0))
}

// newSession creates a login session, which the caller then stores in the catalog. The session gets
// the ID of the login code. So a user who has confirmed a login code by mistake can end the login
// even before the device has fetched its tokens. id 0 means that there is no login code, and the
// session gets a random ID. The catalog cannot choose the ID, because it stores the hash of the
// first refresh token, which contains the ID.
func (l *Logins) newSession(id, user int32, kind teleplay.CodeKind, d Device) (teleplay.Session, error) {
	b := make([]byte, 36)
	if _, err := io.ReadFull(l.checker.o.Rand, b); err != nil {
		return teleplay.Session{}, fmt.Errorf("no random bytes are available for a new login session: %w", err)
	}
	if len(l.checker.Keys()) == 0 {
		return teleplay.Session{}, errors.New("cannot create a refresh token: JWT_SECRET is not set")
	}
	if id == 0 {
		id = int32(binary.BigEndian.Uint32(b[32:])>>1 | 1)
	}
	now := l.checker.o.Now()
	s := teleplay.Session{
		ID: id, User: user, Salt: b[:32], Generation: 1,
		DeviceName: d.Name, Client: d.Client, Address: d.Address, Kind: kind,
		Created: now, LastSeen: now, Expires: now.Add(RefreshLife),
	}
	s.Hash = hash(refreshToken(l.checker.Keys()[0], s, 1))
	return s, nil
}

// mayLogIn reads the access lists again before it refuses, because an administrator may have allowed the user a moment ago.
func (l *Logins) mayLogIn(ctx context.Context, user teleplay.User) bool {
	return l.checker.IsAllowed(user) || (l.checker.Refresh(ctx) == nil && l.checker.IsAllowed(user))
}

// UserOfKey returns whose account the key of a login link from the bot opens. The key can still be used.
func (l *Logins) UserOfKey(ctx context.Context, key, address string) (teleplay.User, error) {
	if err := l.checker.o.Limits.Verify.Take(address); err != nil {
		return teleplay.User{}, err
	}
	user, err := l.catalog.KeyUser(ctx, hash(key))
	switch {
	case errors.Is(err, teleplay.ErrNotFound):
		err = errCodeExpired
	case err == nil && !l.mayLogIn(ctx, user):
		err = errLoginRefused
	}
	return user, err
}

// ByKey logs a user in with the key of a login link. The key works only once.
func (l *Logins) ByKey(ctx context.Context, key string, d Device) (Login, error) {
	user, err := l.UserOfKey(ctx, key, d.Address)
	if err != nil {
		return Login{}, err
	}
	s, err := l.newSession(0, user.ID, "", d)
	if err != nil {
		return Login{}, err
	}
	s, err = l.catalog.SpendKey(ctx, hash(key), s)
	if errors.Is(err, teleplay.ErrNotFound) || errors.Is(err, teleplay.ErrConflict) {
		return Login{}, errCodeExpired
	}
	if err != nil {
		return Login{}, err
	}
	return l.login(ctx, user, s, l.checker.Keys()[0])
}

// initDataLife is how long somebody can log in with the init data of a Mini App after Telegram has
// created it.
const initDataLife = 5 * time.Minute

// ByMiniApp logs a user in with the init data of a Mini App, which Telegram has signed.
func (l *Logins) ByMiniApp(ctx context.Context, data string, d Device) (Login, error) {
	if err := l.checker.o.Limits.Verify.Take(d.Address); err != nil {
		return Login{}, err
	}
	p, signature, ok := l.parseInitData(data)
	if !ok {
		return Login{}, errInvalidInitData
	}
	if !l.mayLogIn(ctx, teleplay.User{TelegramID: p.ID}) {
		return Login{}, errUserNotAllowed
	}
	user, err := l.catalog.SaveUser(ctx, p)
	if err != nil {
		return Login{}, err
	}
	s, err := l.newSession(0, user.ID, "", d)
	if err != nil {
		return Login{}, err
	}
	s, err = l.catalog.LoginWithTelegram(ctx, signature, l.checker.o.Now().Add(initDataLife+clockLeeway), s)
	if errors.Is(err, teleplay.ErrNotFound) {
		return Login{}, errInvalidInitData // the init data of the Mini App was already used for a login
	}
	if err != nil {
		return Login{}, err
	}
	return l.login(ctx, user, s, l.checker.Keys()[0])
}

// parseInitData checks the signature and the age of a Mini App's init data, as
// core.telegram.org/bots/webapps#validating-data-received-via-the-mini-app describes. It returns
// the user's Telegram account and the signature.
func (l *Logins) parseInitData(data string) (p teleplay.Person, signature []byte, ok bool) {
	fields, err := url.ParseQuery(data)
	if err != nil || len(l.checker.o.BotToken) == 0 {
		return p, nil, false
	}
	var lines []string
	for name, values := range fields {
		if len(values) != 1 {
			return p, nil, false
		}
		if name != "hash" {
			lines = append(lines, name+"="+values[0])
		}
	}
	slices.Sort(lines)
	signature = hmacSHA256(hmacSHA256([]byte("WebAppData"), l.checker.o.BotToken), []byte(strings.Join(lines, "\n")))
	sent, err := hex.DecodeString(fields.Get("hash"))
	if err != nil || !hmac.Equal(sent, signature) {
		return p, nil, false
	}
	date, err := strconv.ParseInt(fields.Get("auth_date"), 10, 64)
	if age := l.checker.o.Now().Sub(time.Unix(date, 0)); err != nil || age > initDataLife || age < -clockLeeway {
		return p, nil, false
	}
	var account struct {
		ID        int64  `json:"id"`
		Username  string `json:"username"`
		FirstName string `json:"first_name"`
		LastName  string `json:"last_name"`
		Language  string `json:"language_code"`
	}
	if err := json.Unmarshal([]byte(fields.Get("user")), &account); err != nil || account.ID <= 0 {
		return p, nil, false
	}
	return teleplay.Person(account), signature, true
}

func hmacSHA256(key, data []byte) []byte {
	m := hmac.New(sha256.New, key)
	m.Write(data)
	return m.Sum(nil)
}
