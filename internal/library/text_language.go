package library

import (
	"context"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts/languages"
)

// TextLanguage returns the tag of the language that the viewer's current profile has chosen; "" = automatic.
// A guest with a public link has no View, and so never gets the owner's choice.
func (v *View) TextLanguage(ctx context.Context) (string, error) {
	return v.catalog.TextLanguage(ctx, v.user)
}

// TextLanguageOfLogin is View.TextLanguage for a login that has just got its tokens.
func (l *Library) TextLanguageOfLogin(ctx context.Context, login access.Login) (string, error) {
	if login.Profile != nil {
		return l.o.Catalog.TextLanguage(ctx, login.Profile.ID)
	}
	return l.o.Catalog.TextLanguage(ctx, login.User.ID)
}

// SetTextLanguage chooses the language of the viewer's current profile. It returns the stored tag, which is "es" for "es-MX".
func (v *View) SetTextLanguage(ctx context.Context, tag string) (string, error) {
	known := languages.Match(tag)
	if known == "" && tag != "" {
		return "", teleplay.Fail(teleplay.ErrInvalid, "", "This server does not have this language. Choose another one.")
	}
	return known, v.catalog.SetTextLanguage(ctx, v.user, known)
}
