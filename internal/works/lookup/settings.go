package lookup

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Settings are what an administrator has decided for the whole library.
type Settings struct {
	Enabled  bool
	Key      Key
	Language string // of the texts, such as "de" or "pt-BR"
	Country  string // whose age ratings are asked for, such as "US"
	Logo     string // TMDB's logo as a data URL; the Service sets it while a key is in use
}

// Key is TMDB's API key or its read access token; "" = only TVmaze is asked.
type Key string

// String hides the key.
func (Key) String() string { return "***" }

// Consent says which works of an owner may be looked up. No name can show that "Halloween 2018" is a home video.
type Consent struct {
	Folders  []int32 // all works in and below these folders
	Releases bool    // works in other folders too, if a name has an id, SxxEyy or words such as BluRay
}

// MaxFolders is how many folders an owner may choose.
const MaxFolders = 100

func (w Work) hasConsent() bool { return w.InChosenFolder || (w.Releases && w.Name.Release) }

// These are the forms of the settings.
var (
	// KeyPattern is compiled at its first use, because its long repetitions would delay the start of each command.
	KeyPattern = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`^([0-9a-f]{32}|eyJ[\w-]{1,200}\.[\w-]{1,800}\.[\w-]{1,400})?$`)
	})
	LanguagePattern = regexp.MustCompile(`^[a-z]{2}(-[A-Z]{2})?$`)
	CountryPattern  = regexp.MustCompile(`^[A-Z]{2}$`)
)

var (
	errOff      = teleplay.Fail(teleplay.ErrConflict, "lookups_off", "Look-ups are off. An administrator can switch them on in the settings.")
	errNeedsKey = teleplay.Fail(teleplay.ErrConflict, "lookups_off", "This needs a key for TMDB. An administrator can enter one in the settings.")
	errWrongKey = teleplay.Fail(teleplay.ErrInvalid, "key_refused",
		"TMDB does not accept this key. Copy it again from the page API in the settings of your TMDB account.")
)

// switchingOn marks the context of the requests that test a key and get the logo before look-ups are on.
type switchingOn struct{}

// permit fails while look-ups are off. So a look-up that has begun before also ends.
func (s *Service) permit(ctx context.Context) error {
	if ctx.Value(switchingOn{}) != nil {
		return nil
	}
	settings, err := s.catalog.Settings(ctx)
	if err == nil && !settings.Enabled {
		return errOff
	}
	return err
}

// Settings returns the settings, and why the last call of a provider has failed; "" = it has not.
func (s *Service) Settings(ctx context.Context) (_ Settings, problem string, err error) {
	settings, err := s.catalog.Settings(ctx)
	if settings.Enabled && settings.Key != "" {
		problem = s.tmdb.lastProblem()
	}
	if settings.Enabled {
		problem = cmp.Or(problem, s.tvmaze.lastProblem(), s.pictures.lastProblem())
	}
	return settings, problem, err
}

// SetSettings stores settings that match their patterns. If keepKey is true, the stored key stays. It first lets
// TMDB test a key that comes into use, and stores nothing if that fails.
func (s *Service) SetSettings(ctx context.Context, to Settings, keepKey bool) error {
	old, err := s.catalog.Settings(ctx)
	if err != nil {
		return err
	}
	if keepKey {
		to.Key = old.Key
	}
	if !to.Enabled || to.Key == "" {
		return s.catalog.SetSettings(ctx, to)
	}
	requests, cancel := context.WithTimeout(context.WithValue(ctx, switchingOn{}, true), s.timeout)
	defer cancel()
	if !old.Enabled || to.Key != old.Key {
		// This client of its own keeps a mistyped key from being reported as a problem of the stored one.
		once := &client{name: s.tmdb.name, origins: s.tmdb.origins, limiter: s.tmdb.limiter, timeout: s.timeout, permit: s.permit, transport: s.tmdb.transport}
		switch err := (tmdb{client: once, settings: to}).get(requests, "/configuration", nil, &struct{}{}); {
		case errors.Is(err, errKeyRefused):
			return errWrongKey
		case err != nil:
			return once.searchError(err)
		}
		s.tmdb.setProblem("")
	}
	if to.Logo = old.Logo; to.Logo == "" {
		to.Logo = s.logo(requests)
	}
	return s.catalog.SetSettings(ctx, to)
}

// Consent returns which works of the user may be looked up.
func (s *Service) Consent(ctx context.Context, user int32) (Consent, error) {
	return s.catalog.Consent(ctx, user)
}

// SetConsent replaces that. The folders must be the user's own.
func (s *Service) SetConsent(ctx context.Context, user int32, c Consent) error {
	c.Folders = slices.Compact(slices.Sorted(slices.Values(c.Folders)))
	return s.catalog.SetConsent(ctx, user, c)
}

func (s Settings) isEnglish() bool { return strings.HasPrefix(s.Language, "en") }
