package api

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/access/limits"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// maxVerifyWait is the longest time for which the server holds a request that asks whether a
// login code is confirmed.
const maxVerifyWait = 25 * time.Second

// generateCode handles POST /api/auth/code/generate: it creates a login code, which the user sends
// to the bot. A device that sends device_name also gets a secret and a number. With the secret, the
// device asks whether the code is confirmed. It shows the number, which the user must choose in the
// chat. A request without device_name comes from an old app, which gets neither.
func (rt loginRoutes) generateCode(ctx context.Context, q *request) error {
	var in struct {
		DeviceName *string         `json:"device_name"`
		Client     string          `json:"client"`
		Scope      *teleplay.Scope `json:"scope"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	scope, err := scopeField(in.Scope, teleplay.ScopeAll, access.LoginScopes)
	if err != nil {
		return err
	}
	if in.DeviceName == nil && rt.isOwnOrigin(q) {
		clearCookies(q) // to log out, the old web app only opens its login page, which requests a new code; it cannot delete the cookies itself
	}
	if err := rt.checkNewLogin(q); err != nil {
		return err
	}
	if in.DeviceName == nil && rt.noBareCodes {
		return invalidField("device_name", "the name of the device is required")
	}
	d := q.device(in.Client)
	d.Network = rt.loginNetwork(q).network
	if in.DeviceName != nil {
		d.Name = cmp.Or(cleanText(*in.DeviceName, maxDeviceName), d.Name, wording.UnnamedDevice)
	}
	c, secret, err := q.logins().AddCode(ctx, d, scope, in.DeviceName != nil)
	if err != nil {
		return err
	}
	out := codeJSON{Interval: int(barePollInterval / time.Second), Scope: c.Scope}
	if secret != "" {
		out.DeviceCode, out.Match, out.Interval = &secret, new(fmt.Sprintf("%02d", c.Match)), int(limits.DevicePollInterval/time.Second)
	}
	out.Code, out.ExpiresAt = c.Code, shapes.Timestamp(c.Expires)
	out.ExpiresIn = max(0, int(c.Expires.Sub(rt.now())/time.Second))
	// Without the bot's name, the response has no link to the bot, but the user can still type the login code in
	// the chat with the bot.
	if bot, ok := q.leader.parts.Bot(); ok {
		link := "https://t.me/" + bot.Username + "?start=" + c.Code
		out.BotUsername, out.BotName, out.Link = shapes.NullIfEmpty(bot.Username), shapes.NullIfEmpty(bot.FirstName), &link
	}
	return q.respond(200, out, nil)
}

// scopeField checks the field scope of a request, and returns fallback if the field is missing.
func scopeField(s *teleplay.Scope, fallback teleplay.Scope, allowed []teleplay.Scope) (teleplay.Scope, error) {
	switch {
	case s == nil:
		return fallback, nil
	case !slices.Contains(allowed, *s):
		return "", invalidField("scope", "the scope must be all, upload, watch or playlists; an app password can also have the scope stremio")
	}
	return *s, nil
}

// verifyCode handles POST /api/auth/code/verify: a device asks whether the user has confirmed its
// login code.
func (rt loginRoutes) verifyCode(ctx context.Context, q *request) error {
	var in struct {
		DeviceCode string   `json:"device_code"`
		Code       string   `json:"code"`
		Wait       *float64 `json:"wait"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	var wait time.Duration
	switch {
	case in.DeviceCode == "" && in.Code == "":
		return invalidField("device_code", "device_code or code is required")
	case in.Wait != nil && !(*in.Wait >= 0 && *in.Wait <= maxVerifyWait.Seconds()):
		return invalidField("wait", "wait must be a number of seconds from 0 to 25")
	case in.Wait != nil:
		wait = time.Duration(*in.Wait * float64(time.Second))
	}
	p := codePoll{acceptsPending: in.Wait != nil || in.DeviceCode != "", interval: barePollInterval}
	var typed bool
	var err error
	if in.DeviceCode != "" {
		p.claim, p.interval, err = q.logins().ClaimBySecret(q.address, in.DeviceCode)
	} else {
		p.claim, typed, err = q.logins().ClaimTypedCode(ctx, q.device(""), in.Code)
	}
	if err != nil {
		return err
	}
	if typed && in.Wait == nil {
		wait = maxVerifyWait
	}
	return rt.waitForCode(ctx, q, p, wait)
}

// typeCode handles POST /api/auth/code: a user has got a login code from the bot and typed it on
// this device. The server holds the request while the bot asks the user to confirm the login.
func (rt loginRoutes) typeCode(ctx context.Context, q *request) error {
	var in struct {
		Code string `json:"code"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.Code == "" {
		return invalidInput("code", texts.New("a login code is required"))
	}
	claim, _, err := q.logins().ClaimTypedCode(ctx, q.device(""), in.Code)
	if err != nil {
		return err
	}
	return rt.waitForCode(ctx, q, codePoll{claim: claim, interval: barePollInterval}, maxVerifyWait)
}

// codePoll is a request that asks whether a login code is confirmed.
type codePoll struct {
	claim          teleplay.CodeClaim
	acceptsPending bool          // true = the client understands status 202, which means that the login code is not confirmed yet
	interval       time.Duration // how long the client must wait before it asks again whether its login code is confirmed
}

// waitForCode responds to a device that asks about its login code: when the user has confirmed or
// refused the login, when the code has expired, or at the latest when the duration wait is over.
func (rt loginRoutes) waitForCode(ctx context.Context, q *request, p codePoll, wait time.Duration) error {
	ctx, stopWatching := rt.disconnects.untilDisconnect(ctx, q)
	defer stopWatching()
	timeout := time.NewTimer(wait)
	defer timeout.Stop()
	for {
		login, undecided, err := q.logins().ByCode(ctx, p.claim, q.address)
		if err != nil {
			return err
		}
		if undecided == nil {
			return rt.writeLogin(ctx, q, login)
		}
		select {
		case <-undecided:
			continue
		case <-timeout.C:
		case <-rt.whileServing.Done():
			if wait > 0 && !p.acceptsPending { // an early ErrCodePending would mean that the code is wrong
				return errDraining
			}
		case <-ctx.Done():
			return errClientGone
		}
		if !p.acceptsPending {
			return access.ErrCodePending
		}
		return q.respond(202, pendingJSON{"pending", int(p.interval / time.Second)}, nil)
	}
}
