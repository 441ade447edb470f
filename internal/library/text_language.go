package library

import (
	"context"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/texts/languages"
)

// TextLanguageStore stores in which language each person and profile reads TelePlay.
type TextLanguageStore interface {
	Of(ctx context.Context, user int32) (string, error)
	Set(ctx context.Context, user int32, tag string) error
}

// TextLanguage returns the tag of the language that the viewer's current profile has chosen; "" = automatic.
// A guest with a public link has no View, and so never gets the owner's choice.
func (v *View) TextLanguage(ctx context.Context) (string, error) {
	return v.library.o.TextLanguages.Of(ctx, v.user)
}

// TextLanguageOfLogin is View.TextLanguage for a login that has just got its tokens.
func (l *Library) TextLanguageOfLogin(ctx context.Context, login access.Login) (string, error) {
	if login.Profile != nil {
		return l.o.TextLanguages.Of(ctx, login.Profile.ID)
	}
	return l.o.TextLanguages.Of(ctx, login.User.ID)
}

// SetTextLanguage chooses the language of the viewer's current profile. It returns the stored tag, which is "es" for "es-MX".
func (v *View) SetTextLanguage(ctx context.Context, tag string) (string, error) {
	known := languages.Match(tag)
	if known == "" && tag != "" {
		return "", teleplay.Fail(teleplay.ErrInvalid, "", "This server does not have this language. Choose another one.")
	}
	return known, v.library.o.TextLanguages.Set(ctx, v.user, known)
}
