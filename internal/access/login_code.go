package access

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	deviceCodeLife = 10 * time.Minute // how long a user can confirm a login code of a device that has a secret
	bareCodeLife   = 5 * time.Minute  // how long a user can confirm a login code that an old app shows
)

// AddCode creates a login code, which the user sends to the bot. withSecret is false for old apps, which
// cannot keep a secret.
func (l *Logins) AddCode(ctx context.Context, d Device, scope teleplay.Scope, withSecret bool) (c teleplay.LoginCode, secret string, err error) {
	if err := l.checker.o.Limits.Codes.Take(d.Address); err != nil {
		return c, "", err
	}
	c = teleplay.LoginCode{
		Kind: teleplay.BareCode, Address: d.Address, UserAgent: d.UserAgent, DeviceName: d.Name, Client: d.Client,
		State: teleplay.CodeWaiting, Expires: l.checker.o.Now().Add(bareCodeLife), Scope: scope, Network: d.Network,
	}
	if withSecret {
		if secret, err = l.makeDeviceCode(&c); err != nil {
			return c, "", err
		}
	}
	c, err = l.catalog.AddCode(ctx, c)
	return c, secret, err
}

// ClaimBySecret returns what identifies the login code of a device that has a secret, and how long the device
// must wait before it asks again.
func (l *Logins) ClaimBySecret(address, secret string) (claim teleplay.CodeClaim, interval time.Duration, err error) {
	claim.DeviceHash = hash(secret)
	if err = l.checker.o.Limits.Verify.Take(address); err == nil {
		interval, err = l.checker.o.Limits.CodePolls.Take(claim.DeviceHash)
	}
	return claim, interval, err
}

// ByCode logs a device in whose login code the user has confirmed. If the user has not decided yet, it returns
// a channel instead, which is closed when it is worth asking again.
func (l *Logins) ByCode(ctx context.Context, claim teleplay.CodeClaim, address string) (login Login, undecided <-chan struct{}, err error) {
	changed := l.catalog.Changed()
	c, err := l.catalog.Code(ctx, claim)
	switch unknown := errors.Is(err, teleplay.ErrNotFound); {
	case unknown && teleplay.CodeOf(err) == "code_expired":
		err = errCodeExpired
	case unknown && claim.DeviceHash != nil:
		err = teleplay.ErrNotFound
	case unknown:
		err = ErrCodePending
	case err != nil:
	case c.State == teleplay.CodeApproved:
		login, err = l.loginByCode(ctx, c, address)
	case c.State == teleplay.CodeRefused:
		err = errLoginRefused
	case c.State == teleplay.CodeSpent, c.State == teleplay.CodeExpired, !l.checker.o.Now().Before(c.Expires):
		err = errCodeExpired
	default:
		undecided = changed
	}
	return login, undecided, err
}

// makeDeviceCode prepares the login code c for a device that can keep a secret. It creates a secret
// of 256 bits, of which c contains only the hash, and a number that the device shows.
func (l *Logins) makeDeviceCode(c *teleplay.LoginCode) (secret string, err error) {
	var b [33]byte
	for {
		if _, err := io.ReadFull(l.checker.o.Rand, b[:]); err != nil {
			return "", fmt.Errorf("create the secret for a login code: %w", err)
		}
		if b[32] < 180 { // only a random byte below 180 (2 × 90) gives each number from 10 to 99 the same probability
			break
		}
	}
	secret = base64.RawURLEncoding.EncodeToString(b[:32])
	c.Kind, c.DeviceHash, c.Match = teleplay.DeviceCode, hash(secret), 10+int(b[32])%90
	c.Expires = l.checker.o.Now().Add(deviceCodeLife)
	return secret, nil
}

// ClaimTypedCode handles a device that sends only the six digits of a login code. It returns what
// identifies the code of this device: the digits, the address and the User-Agent. If the bot has
// created the code and no other device has sent it before, the code now belongs to this device, and
// claimed is true. The bot then asks the user to confirm the login. So guessing a code only causes
// a question, and not a login. A wrong code counts as a guess and returns ErrCodePending.
func (l *Logins) ClaimTypedCode(ctx context.Context, d Device, code string) (claim teleplay.CodeClaim, claimed bool, err error) {
	if err := l.checker.o.Limits.Verify.Take(d.Address); err != nil || l.checker.o.NoBareCodes {
		return claim, false, cmp.Or[error](err, ErrCodePending)
	}
	code = strings.ReplaceAll(code, " ", "")
	claim = teleplay.CodeClaim{Code: code, Address: d.Address, UserAgent: d.UserAgent}
	release, err := l.checker.o.Limits.CodeTurn.Wait(ctx)
	if err != nil {
		return claim, false, err
	}
	defer release()
	if err := l.checker.o.Limits.CodeGuesses.Check(d.Address, code); err != nil || !isCode(code) {
		return claim, false, err
	}
	if claimed, err = l.catalog.EnterCode(ctx, claim, d.Name); claimed || err != nil {
		return claim, claimed, err
	}
	if _, err = l.catalog.Code(ctx, claim); !errors.Is(err, teleplay.ErrNotFound) {
		return claim, false, err
	}
	if teleplay.CodeOf(err) == "code_expired" {
		return claim, false, errCodeExpired
	}
	l.checker.o.Limits.CodeGuesses.Add(d.Address, code)
	return claim, false, ErrCodePending
}

// loginByCode creates a login session for a device whose login code the user has confirmed.
func (l *Logins) loginByCode(ctx context.Context, c teleplay.LoginCode, address string) (Login, error) {
	user, err := l.catalog.User(ctx, c.User)
	if err != nil {
		return Login{}, fmt.Errorf("find the user who confirmed the login code: %w", err)
	}
	if !l.mayLogIn(ctx, user) {
		return Login{}, errLoginRefused
	}
	s, err := l.newSession(c.ID, user.ID, c.Kind, Device{Address: address, Name: c.DeviceName, Client: c.Client})
	if err != nil {
		return Login{}, err
	}
	s, err = l.catalog.SpendCode(ctx, c.ID, s)
	if errors.Is(err, teleplay.ErrConflict) {
		if teleplay.CodeOf(err) == "access_denied" {
			return Login{}, errLoginRefused
		}
		return Login{}, errCodeExpired // the login code has expired, or another request of the device has already used it
	}
	if err != nil {
		return Login{}, err
	}
	return l.login(ctx, user, s, l.checker.Keys()[0])
}

func isCode(s string) bool {
	_, err := strconv.ParseUint(s, 10, 32)
	return len(s) == 6 && err == nil
}
