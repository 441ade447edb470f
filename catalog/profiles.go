package catalog

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/teleplay/teleplay"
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

var errNoProfile = teleplay.Fail(teleplay.ErrNotFound, "", "There is no such profile.")

// Profiles is the part of the catalog that has the profiles of each person.
type Profiles struct{ db *DB }

// Profiles returns that part of the catalog.
func (d *DB) Profiles() Profiles { return Profiles{d} }

// readProfiles returns the profiles p that meet a condition, the oldest first.
func (t *tx) readProfiles(condition string, args ...any) (all []teleplay.Profile, err error) {
	_, err = list(t, func(s scanner) (folder int32, err error) {
		var p teleplay.Profile
		err = s.Scan(&p.ID, &p.User, &p.Name, &p.MaxAge, (*nullID)(&folder))
		if len(all) == 0 || all[len(all)-1].ID != p.ID {
			all = append(all, p)
		}
		last := &all[len(all)-1]
		if folder != 0 {
			last.Folders = append(last.Folders, folder)
		}
		return folder, err
	}, `SELECT p.id, p.user_id, p.name, p.max_age, d.folder_id FROM profiles p LEFT JOIN profile_folders d ON d.profile_id = p.id
		WHERE `+condition+` ORDER BY p.position, d.folder_id`, args...)
	return all, err
}

func (t *tx) readProfile(user, id int32) (teleplay.Profile, error) {
	found, err := t.readProfiles(`p.user_id = $1 AND p.id = $2`, user, id)
	if err != nil || len(found) == 0 {
		return teleplay.Profile{}, cmp.Or[error](err, errNoProfile)
	}
	return found[0], nil
}

// List returns the profiles of a person, the oldest first.
func (ps Profiles) List(ctx context.Context, user int32) (all []teleplay.Profile, err error) {
	err = ps.db.read(ctx, "list profiles", func(t *tx) error {
		all, err = t.readProfiles(`p.user_id = $1`, user)
		return err
	})
	return all, err
}

// Get returns a profile of a person.
func (ps Profiles) Get(ctx context.Context, user, id int32) (p teleplay.Profile, err error) {
	err = ps.db.read(ctx, "read profile", func(t *tx) error {
		p, err = t.readProfile(user, id)
		return err
	})
	return p, err
}

// Add stores a new profile of the person p.User, and returns it with its id.
func (ps Profiles) Add(ctx context.Context, p teleplay.Profile) (added teleplay.Profile, err error) {
	err = ps.db.write(ctx, "add profile", func(t *tx) error {
		if err := t.requireUser(p.User); err != nil {
			return err
		}
		if full, err := t.exists(`SELECT 1 FROM profiles WHERE user_id = $1`+limit(maxProfiles-1, 1), p.User); err != nil {
			return err
		} else if full {
			return teleplay.Fail(teleplay.ErrConflict, "", fmt.Sprintf("You have %d profiles. Delete one before you add another.", maxProfiles))
		}
		if p.ID, err = t.newID("users"); err != nil {
			return err
		}
		// The column telegram_id must be unique. No Telegram account has a negative id.
		if _, err := t.exec(`INSERT INTO users (id, telegram_id, username, first_name, last_name, created_at, last_active, is_profile)
			VALUES ($1, $2, '', '', '', $3, $3, true)`, p.ID, -int64(p.ID), dbTime(t.now)); err != nil {
			return err
		}
		added, err = storeProfile(t, p, nil)
		return err
	})
	return added, err
}

// Change changes a profile of a person.
func (ps Profiles) Change(ctx context.Context, user, id int32, c teleplay.ProfileChange) (changed teleplay.Profile, err error) {
	err = ps.db.write(ctx, "change profile", func(t *tx) error {
		old, err := t.readProfile(user, id)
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
		if changed, err = storeProfile(t, next, old.Folders); err != nil {
			return err
		}
		if err := updateApps(t, old, changed); err != nil {
			return err
		}
		if err := updateSessions(t, changed); err != nil {
			return err
		}
		return t.addOwnEvents(id, "folder", "changed", 0) // see view.hideEvents
	})
	return changed, err
}

// storeProfile checks and stores a new or changed profile. The person need not see the folders that it has had.
func storeProfile(t *tx, p teleplay.Profile, had []int32) (_ teleplay.Profile, err error) {
	if p.Name, err = validName(p.Name); err != nil {
		return p, err
	}
	p.Folders = slices.Compact(slices.Sorted(slices.Values(p.Folders)))
	switch {
	case utf8.RuneCountInString(p.Name) > maxProfileName:
		return p, teleplay.Fail(teleplay.ErrInvalid, "", fmt.Sprintf("The name of a profile can have at most %d characters.", maxProfileName))
	case p.MaxAge != nil && (*p.MaxAge < 0 || *p.MaxAge > details.MaxAge):
		return p, teleplay.Fail(teleplay.ErrInvalid, "", fmt.Sprintf("The age limit must be from 0 to %d.", details.MaxAge))
	case len(p.Folders) > maxProfileFolders:
		return p, teleplay.Fail(teleplay.ErrInvalid, "", fmt.Sprintf(
			"A profile can have at most %d folders. Choose a folder that contains several of them.",
			maxProfileFolders))
	case slices.Contains(p.Folders, 0):
		return p, teleplay.Fail(teleplay.ErrInvalid, "", "A profile cannot have the whole library as its folder. Choose folders in it.")
	}
	v, err := t.view(p.User)
	if err != nil {
		return p, err
	}
	for _, id := range without(p.Folders, had) {
		if _, err := t.place(v, id); err != nil {
			return p, err
		}
	}
	if _, err := t.exec(`INSERT INTO profiles (id, user_id, position, name, max_age)
		VALUES ($1, $2, (SELECT coalesce(max(position), 0) + 1 FROM profiles WHERE user_id = $2), $3, $4)
		ON CONFLICT (id) DO UPDATE SET name = excluded.name, max_age = excluded.max_age`, p.ID, p.User, p.Name, p.MaxAge); err != nil {
		return p, err
	}
	if _, err := t.exec(`DELETE FROM profile_folders WHERE profile_id = $1`, p.ID); err != nil {
		return p, err
	}
	var rows [][]any
	for _, id := range p.Folders {
		rows = append(rows, []any{id, p.ID})
	}
	if err := t.insertRows(`INSERT INTO profile_folders (folder_id, profile_id) VALUES `, rows, ""); err != nil {
		return p, err
	}
	return p, t.noteUrgent() // a restore must not undo a limit
}

// Delete deletes a profile of a person with its progress, favourites, languages and app passwords.
func (ps Profiles) Delete(ctx context.Context, user, id int32) error {
	return ps.db.write(ctx, "delete profile", func(t *tx) error {
		p, err := t.readProfile(user, id)
		if err != nil {
			return err
		}
		if err := endApps(t, p); err != nil {
			return err
		}
		if err := releaseSessions(t, p); err != nil {
			return err
		}
		for _, rows := range []string{"watch_progress WHERE user_id", "favorites WHERE user_id", "languages WHERE user_id", "series_choices WHERE user_id",
			"events WHERE user_id", "answers WHERE user_id", "profile_folders WHERE profile_id", "profiles WHERE id", "users WHERE id"} {
			if _, err := t.exec(`DELETE FROM `+rows+` = $1`, id); err != nil {
				return err
			}
		}
		return t.noteUrgent()
	})
}
