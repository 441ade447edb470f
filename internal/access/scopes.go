package access

import (
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// The scopes that a login and an app password can have.
var (
	LoginScopes    = []teleplay.Scope{teleplay.ScopeAll, teleplay.ScopeUpload, teleplay.ScopeWatch, teleplay.ScopePlaylists}
	PasswordScopes = append(slices.Clip(LoginScopes), teleplay.ScopeStremio)
)

// Right is a permission that an operation requires. The scope of a login or an app password decides which rights it has.
type Right int

const (
	// NoLogin is for operations that take no login. Nobody has this right, so an operation that takes a
	// login and names no right refuses everybody.
	NoLogin       Right = iota
	OwnUser             // read the account of the logged-in user
	LogOut              // end the login session that is used
	Upload              // add files
	Playlists           // read playlists, which contain tickets
	Watch               // list, play and download files; save the user's own progress and lists
	ListNodes           // read the addresses of the nodes, which each node answers without the catalog
	SwitchProfile       // choose the profile of the login session that is used
	SetLanguages        // set the preferred languages; a login that uses a profile may set those of the profile, whatever its scope
	Change              // change the library, its shares and its public links
	Manage              // list, make and end logins, app passwords and profiles; set the PIN; administration
	// WatchFilms lets a viewer list and play films and series with a key in the URL. Stremio stores that URL in its account.
	// So the key has no other right, and no other scope has this one.
	WatchFilms
)

// Scopes returns the scopes that have the right, the narrowest first.
func (r Right) Scopes() []teleplay.Scope {
	const all, upload, watch, playlists = teleplay.ScopeAll, teleplay.ScopeUpload, teleplay.ScopeWatch, teleplay.ScopePlaylists
	switch r {
	case LogOut:
		return []teleplay.Scope{playlists, upload, watch, all}
	case OwnUser:
		return []teleplay.Scope{upload, watch, all}
	case Upload:
		return []teleplay.Scope{upload, all}
	case Playlists:
		return []teleplay.Scope{playlists, watch, all}
	case Watch, ListNodes, SwitchProfile:
		return []teleplay.Scope{watch, all}
	case SetLanguages, Change, Manage:
		return []teleplay.Scope{all}
	case WatchFilms:
		return []teleplay.Scope{teleplay.ScopeStremio}
	}
	return nil
}

// NeedsSession reports whether app passwords lack the right, whatever their scope. An app password
// never expires, so it must not make further ones or read the recovery key.
func (r Right) NeedsSession() bool {
	return r == LogOut || r == ListNodes || r == SwitchProfile || r == Manage
}

// Has reports whether the viewer has a right. A viewer with a ticket or a public link has none.
func (v Viewer) Has(r Right) bool {
	if r == SetLanguages && v.Profile != 0 {
		r = Watch
	}
	return v.IsLoggedIn() && slices.Contains(r.Scopes(), v.Scope) && (v.HasSession() || !r.NeedsSession())
}

// Check returns nil if the viewer has a right. Its error says what the viewer may do, and how to get the right.
func (v Viewer) Check(r Right) error {
	switch scopes := r.Scopes(); {
	case v.Has(r):
		return nil
	case len(scopes) == 0 || !v.IsLoggedIn() || v.Scope.Allows() == "":
		return teleplay.ErrDenied
	case v.Child && v.Has(Watch) && r != WatchFilms:
		return forbidden(texts.New("A child's profile can only watch. To do this, switch to an adult's profile."))
	case v.HasSession():
		return forbidden(wording.Sentences(loginAllows[v.Scope],
			texts.New(`To do this, log in again with the scope "{scope}".`, texts.Values{"scope": scopes[0]})))
	case r.NeedsSession():
		return errNeedsSession
	default:
		return teleplay.Fail(teleplay.ErrDenied, "forbidden", wording.Untranslated(
			"This app password may %s. To do this, create one with the scope %q in the web app, under Settings, Account.",
			v.Scope.Allows(), scopes[0]))
	}
}

// loginAllows has the scopes whose logins lack a right.
var loginAllows = map[teleplay.Scope]texts.Message{
	teleplay.ScopeUpload:    texts.New("This login may only upload files."),
	teleplay.ScopeWatch:     texts.New("This login may only browse, play and download files."),
	teleplay.ScopePlaylists: texts.New("This login may only open playlists and play their files."),
}

var errNeedsSession = forbidden(texts.New(
	"An app password works only for the library, not for logins, app passwords or the server. To do this, log in."))

func forbidden(detail texts.Message) error {
	return wording.Fail(teleplay.ErrDenied, "forbidden", detail)
}
