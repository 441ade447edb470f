// Package checklist tells an administrator what is left to do after the set-up. It looks at the library, and stores only what it
// cannot see there: that the recovery key was saved, and that the list was dismissed.
package checklist

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/works/lookup"
)

// Service has the list of one viewer. Its methods fail unless that is an administrator.
type Service struct {
	Viewer      access.Viewer
	Library     *library.Library
	Accounts    *access.Accounts
	Lookups     *lookup.Service
	Keeper      *athome.Keeper
	RecoveryKey func(context.Context) (string, error)
}

// List has no steps while it is dismissed.
type List struct {
	Dismissed bool   `json:"dismissed"`
	Steps     []Step `json:"steps"`
}

// Step is one line of the list.
type Step struct {
	Name string `json:"name"`
	Done bool   `json:"done"`
	Busy bool   `json:"busy,omitempty"` // the nodes are doing the rest
	// Folder is the next folder with photos that should be kept at home.
	Folder *Folder `json:"folder,omitempty"`
}

// Folder names a folder.
type Folder struct {
	ID   int32  `json:"id"`
	Name string `json:"name"`
}

// Change has what an administrator says; nil = it stays.
type Change struct {
	Dismissed *bool `json:"dismissed"`
	KeySaved  *bool `json:"key_saved"`
}

// The list is stored like the settings of apps, which are part of backups.
const settingKind, settingName = "teleplay", "checklist"

type stored struct {
	Dismissed bool   `json:"dismissed"`
	SavedKey  string `json:"saved_key"` // a digest, so that another key has to be saved again
}

func (s Service) read(ctx context.Context) (st stored, err error) {
	if err := s.Library.CheckAdmin(s.Viewer); err != nil {
		return st, err
	}
	err = s.Library.ReadAppSetting(ctx, s.person(), settingKind, settingName, &st)
	return st, err
}

// person returns the viewer without a profile, because all profiles of an administrator share one list.
func (s Service) person() access.Viewer {
	v := s.Viewer
	v.Profile = 0
	return v
}

// Get returns the list.
func (s Service) Get(ctx context.Context) (List, error) {
	st, err := s.read(ctx)
	if err != nil || st.Dismissed {
		return List{st.Dismissed, []Step{}}, err
	}
	key, keyErr := s.keyDigest(ctx)
	films, filmsErr := s.newestFilms(ctx)
	photos, photosErr := s.photos(ctx)
	posters, postersErr := s.hasPosters(ctx, films)
	television, televisionErr := s.hasTelevision(ctx)
	family, familyErr := s.hasFamily(ctx)
	return List{Steps: []Step{
		{Name: "recovery_key", Done: st.SavedKey == key},
		{Name: "films", Done: len(films) > 0},
		photos,
		{Name: "posters", Done: posters},
		{Name: "television", Done: television},
		{Name: "family", Done: family},
	}}, errors.Join(keyErr, filmsErr, photosErr, postersErr, televisionErr, familyErr)
}

// Change stores a change, and returns the list.
func (s Service) Change(ctx context.Context, c Change) (List, error) {
	st, err := s.read(ctx)
	if err != nil {
		return List{}, err
	}
	if c.Dismissed != nil {
		st.Dismissed = *c.Dismissed
	}
	if c.KeySaved != nil && !*c.KeySaved {
		st.SavedKey = ""
	} else if c.KeySaved != nil {
		if st.SavedKey, err = s.keyDigest(ctx); err != nil {
			return List{}, err
		}
	}
	if err := s.Library.SaveAppSetting(ctx, s.person(), settingKind, settingName, st); err != nil {
		return List{}, err
	}
	return s.Get(ctx)
}

func (s Service) keyDigest(ctx context.Context) (string, error) {
	key, err := s.RecoveryKey(ctx)
	sum := sha256.Sum256([]byte(key))
	return hex.EncodeToString(sum[:4]), err
}
