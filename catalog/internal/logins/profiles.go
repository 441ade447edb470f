package logins

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/teleplay/teleplay/catalog/internal/keeps"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/internal/works/details"
)

// A profile has an id from the same range as users, and a row in the table users that no list of people shows.
// Methods that read the library, or that store progress, favourites or languages, take this id in place of
// the user. A profile owns nothing, so any other method finds nothing with it.

const (
	maxProfiles       = 20 // of one person; each gets a copy of the person's events
	maxProfileName    = 40 // characters
	maxProfileFolders = 200
)

// Profiles is the part of the catalog that has the profiles of each person.
type Profiles struct{ DB *store.DB }

// List returns the profiles of a person, the oldest first.
func (ps Profiles) List(ctx context.Context, user int32) ([]teleplay.Profile, error) {
	return store.Read(ctx, ps.DB, "list profiles", func(t *store.Tx) ([]teleplay.Profile, error) {
		return t.ReadProfiles(`p.user_id = $1`, user)
	})
}

// Get returns a profile of a person.
func (ps Profiles) Get(ctx context.Context, user, id int32) (teleplay.Profile, error) {
	return store.Read(ctx, ps.DB, "read profile", func(t *store.Tx) (teleplay.Profile, error) {
		return t.ReadProfile(user, id)
	})
}

// Add stores a new profile of the person p.User, and returns it with its id. Autoplay is off for a child.
func (ps Profiles) Add(ctx context.Context, p teleplay.Profile) (added teleplay.Profile, err error) {
	err = ps.DB.Write(ctx, "add profile", func(t *store.Tx) error {
		if err := t.RequireUser(p.User); err != nil {
			return err
		}
		if full, err := t.Exists(`SELECT 1 FROM profiles WHERE user_id = $1`+store.Limit(maxProfiles-1, 1), p.User); err != nil {
			return err
		} else if full {
			return wording.Fail(teleplay.ErrConflict, "", texts.Plural(maxProfiles,
				"You have {count} profile. Delete one before you add another.",
				"You have {count} profiles. Delete one before you add another."))
		}
		if p.ID, err = t.NewID("users"); err != nil {
			return err
		}
		// The column telegram_id must be unique. No Telegram account has a negative id.
		if _, err := t.Exec(`INSERT INTO users (id, telegram_id, username, first_name, last_name, created_at, last_active, is_profile)
			VALUES ($1, $2, '', '', '', $3, $3, true)`, p.ID, -int64(p.ID), sqldb.Time(t.Now)); err != nil {
			return err
		}
		if _, err := changePlaybackSettings(t, p.ID, playback.SettingsChange{Autoplay: new(!p.IsChild())}); err != nil {
			return err
		}
		added, err = storeProfile(t, p, teleplay.Profile{})
		return err
	})
	return added, err
}

// Change changes a profile of a person.
func (ps Profiles) Change(ctx context.Context, user, id int32, c teleplay.ProfileChange) (changed teleplay.Profile, err error) {
	err = ps.DB.Write(ctx, "change profile", func(t *store.Tx) error {
		old, err := t.ReadProfile(user, id)
		if err != nil {
			return err
		}
		next := teleplay.Profile{
			ID:      id,
			User:    user,
			Name:    *cmp.Or(c.Name, &old.Name),
			Folders: *cmp.Or(c.Folders, &old.Folders),
			MaxAge:  *cmp.Or(c.MaxAge, &old.MaxAge),
		}
		if changed, err = storeProfile(t, next, old); err != nil {
			return err
		}
		if err := updateApps(t, old, changed); err != nil {
			return err
		}
		if err := updateSessions(t, changed); err != nil {
			return err
		}
		return t.AddOwnEvents(id, "folder", "changed", 0) // see View.hideEvents
	})
	return changed, err
}

// storeProfile checks and stores a new or changed profile. The person need not see the folders that it has had.
// A chosen folder that is gone stays in the profile and shows nothing.
func storeProfile(t *store.Tx, p, old teleplay.Profile) (_ teleplay.Profile, err error) {
	if p.Name, err = store.ValidName(p.Name); err != nil {
		return p, err
	}
	p.Folders = slices.Compact(slices.Sorted(slices.Values(p.Folders)))
	switch {
	case utf8.RuneCountInString(p.Name) > maxProfileName:
		return p, wording.Fail(teleplay.ErrInvalid, "", texts.Plural(maxProfileName,
			"The name of a profile can have at most {count} character.",
			"The name of a profile can have at most {count} characters."))
	case p.MaxAge != nil && (*p.MaxAge < 0 || *p.MaxAge > details.MaxAge):
		return p, wording.Fail(teleplay.ErrInvalid, "", texts.New("The age limit must be from 0 to {number}.", texts.Values{"number": details.MaxAge}))
	case len(p.Folders) > maxProfileFolders:
		return p, wording.Fail(teleplay.ErrInvalid, "", texts.Plural(maxProfileFolders,
			"A profile can have at most {count} folder. Choose a folder that contains several of them.",
			"A profile can have at most {count} folders. Choose a folder that contains several of them."))
	case slices.Contains(p.Folders, 0):
		return p, teleplay.Fail(teleplay.ErrInvalid, "", "A profile cannot have the whole library as its folder. Choose folders in it.")
	}
	if p.Name != old.Name { // an earlier version may have stored a name twice
		if err := requireFreeName(t, p); err != nil {
			return p, err
		}
	}
	v, err := t.View(p.User)
	if err != nil {
		return p, err
	}
	for _, id := range store.Without(p.Folders, old.Folders) {
		if _, err := t.Place(v, id); err != nil {
			return p, err
		}
	}
	if _, err := t.Exec(`INSERT INTO profiles (id, user_id, position, name, max_age)
		VALUES ($1, $2, (SELECT coalesce(max(position), 0) + 1 FROM profiles WHERE user_id = $2), $3, $4)
		ON CONFLICT (id) DO UPDATE SET name = excluded.name, max_age = excluded.max_age`, p.ID, p.User, p.Name, p.MaxAge); err != nil {
		return p, err
	}
	if _, err := t.Exec(`DELETE FROM profile_folders WHERE profile_id = $1`, p.ID); err != nil {
		return p, err
	}
	rows := slicesx.Map(p.Folders, func(id int32) []any { return []any{id, p.ID} })
	if err := t.InsertRows(`INSERT INTO profile_folders (folder_id, profile_id) VALUES `, rows, ""); err != nil {
		return p, err
	}
	return p, t.NoteUrgent() // a restore must not undo a limit
}

// requireFreeName fails with ErrConflict name_taken if another profile of the person has the name, in any case.
func requireFreeName(t *store.Tx, p teleplay.Profile) error {
	others, err := t.ReadProfiles(`p.user_id = $1 AND p.id <> $2`, p.User, p.ID)
	for _, other := range others {
		if strings.EqualFold(norm.NFC.String(other.Name), norm.NFC.String(p.Name)) {
			return teleplay.Fail(teleplay.ErrConflict, "name_taken", "Another profile has this name. Choose another one.")
		}
	}
	return err
}

// Delete deletes a profile of a person with its progress, lists, languages and app passwords. The keeps of its lists end.
func (ps Profiles) Delete(ctx context.Context, user, id int32) error {
	return ps.DB.Write(ctx, "delete profile", func(t *store.Tx) error {
		p, err := t.ReadProfile(user, id)
		if err != nil {
			return err
		}
		if err := endApps(t, p); err != nil {
			return err
		}
		if err := releaseSessions(t, p); err != nil {
			return err
		}
		if err := keeps.EndOfProfile(t, user, id); err != nil {
			return err
		}
		for _, rows := range []string{"plays WHERE user_id", "watch_progress WHERE user_id",
			"favorites WHERE user_id", "languages WHERE user_id", "series_choices WHERE user_id",
			"events WHERE user_id", "answers WHERE user_id", "profile_folders WHERE profile_id", "profiles WHERE id", "users WHERE id"} {
			if _, err := t.Exec(`DELETE FROM `+rows+` = $1`, id); err != nil {
				return err
			}
		}
		return t.NoteUrgent()
	})
}
