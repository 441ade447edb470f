package access

import (
	"cmp"
	"context"
	"encoding/base32"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// An app password is for programs that cannot keep a login session, such as media players and scripts.
// Its scope says what they may do. The tickets that they get, for example in playlists, contain the
// negative of the app password's ID instead of the ID of a login session. When the app password is
// deleted, this number is added to the list of ended login sessions, so the tickets become invalid.

const appPasswordPrefix = "tpa1."

// appPasswordEncoding uses only lower-case letters and digits, which are easy to type with a remote
// control.
var appPasswordEncoding = base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567").WithPadding(base32.NoPadding)

// AppPasswords lists the app passwords of the viewer.
func (a *Accounts) AppPasswords(ctx context.Context, v Viewer) ([]teleplay.AppPassword, error) {
	return a.catalog.AppPasswords(ctx, v.User.ID)
}

// AddAppPassword creates an app password with the Name, Scope and Profile of p. Only its hash is stored.
func (a *Accounts) AddAppPassword(ctx context.Context, v Viewer, p teleplay.AppPassword, short bool) (_ teleplay.AppPassword, password string, err error) {
	if short && p.Scope != teleplay.ScopeWatch {
		return p, "", teleplay.Fail(teleplay.ErrInvalid, "", "Only an app password with the scope watch can be short.")
	}
	if p.Profile != 0 && p.Scope != teleplay.ScopeWatch && p.Scope != teleplay.ScopeStremio {
		return p, "", teleplay.Fail(teleplay.ErrInvalid, "", "Only an app password with the scope watch or stremio can have a profile.")
	}
	if short {
		password, err = newShortPassword(a.checker.o.Rand)
	} else {
		password, err = newLongPassword(a.checker.o.Rand)
	}
	if err != nil {
		return p, "", fmt.Errorf("create an app password: %w", err)
	}
	p.User = v.User.ID
	p, err = a.Apps.catalog.Apps.AddPassword(ctx, p, passwordHash(password))
	return p, password, err
}

func newLongPassword(random io.Reader) (string, error) {
	var raw [20]byte
	_, err := io.ReadFull(random, raw[:])
	return appPasswordPrefix + appPasswordEncoding.EncodeToString(raw[:]), err
}

// DropAppPassword deletes an app password of the viewer.
func (a *Accounts) DropAppPassword(ctx context.Context, v Viewer, id int32) error {
	if err := a.catalog.DropAppPassword(ctx, v.User.ID, id); err != nil {
		return err
	}
	a.checker.ended.add(-id)
	return nil
}

// dropAppPasswords deletes all app passwords of a user.
func dropAppPasswords(ctx context.Context, db *catalog.DB, user int32) error {
	all, err := db.AppPasswords(ctx, user)
	for _, p := range all {
		if err := db.DropAppPassword(ctx, user, p.ID); err != nil && !errors.Is(err, teleplay.ErrNotFound) {
			return err
		}
	}
	return err
}

// IsAppPassword reports whether a text has the form of an app password.
func IsAppPassword(s string) bool {
	_, short := parseShortPassword(s)
	return short || strings.HasPrefix(s, appPasswordPrefix)
}

// ByAppPassword returns the viewer whose app password this is. A password has 75 or 160 random bits, so it
// needs no slow hash: the check costs one SHA-256 and one query by a unique index. a is nil if the
// library must not be asked, and each app password is then refused.
func (a *Accounts) ByAppPassword(ctx context.Context, password, address string) (Viewer, error) {
	if !IsAppPassword(password) {
		return Viewer{}, ErrUnauthenticated
	}
	if a == nil {
		return Viewer{}, errNeedsSession
	}
	if err := a.checker.CheckLoaded(ctx); err != nil {
		return Viewer{}, err
	}
	p, err := a.findAppPassword(ctx, password, address)
	if errors.Is(err, teleplay.ErrNotFound) {
		return Viewer{}, ErrUnauthenticated
	}
	if err != nil {
		return Viewer{}, err
	}
	user, err := a.cachedUser(ctx, p.User)
	if err != nil {
		return Viewer{}, err
	}
	if !a.checker.IsAllowed(user) {
		return Viewer{}, errUserNotAllowed
	}
	return Viewer{User: user, Session: -p.ID, Scope: cmp.Or(p.Scope, teleplay.ScopePlaylists), Profile: p.Profile, Child: p.Child}, nil
}

func (a *Accounts) findAppPassword(ctx context.Context, password, address string) (p teleplay.AppPassword, err error) {
	sum := passwordHash(password)
	find := func() error {
		p, err = a.catalog.AppPassword(ctx, sum)
		return err
	}
	if strings.HasPrefix(password, appPasswordPrefix) {
		err = find()
	} else {
		err = a.checker.o.Limits.ShortPasswords.Try(ctx, address, string(sum), find)
	}
	return p, err
}
