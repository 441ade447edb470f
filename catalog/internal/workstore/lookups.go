package workstore

import (
	"context"
	"database/sql"
	"errors"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/lookup"
)

// Lookups is the part of the catalog that knows which works may be looked up at a provider, and which matches
// their owners have chosen. Each change makes the details of its works due.
type Lookups struct{ DB *store.DB }

// Settings returns the settings of the library. Look-ups are off until they are set.
func (l Lookups) Settings(ctx context.Context) (lookup.Settings, error) {
	return store.Read(ctx, l.DB, "read the settings of look-ups", lookupSettings)
}

func lookupSettings(t *store.Tx) (s lookup.Settings, err error) {
	err = t.Row(`SELECT enabled, tmdb_key, language, country, logo FROM lookup_settings`).Scan(&s.Enabled, &s.Key, &s.Language, &s.Country, &s.Logo)
	if errors.Is(err, sql.ErrNoRows) {
		return lookup.Settings{Language: "en", Country: "US"}, nil
	}
	return s, err
}

// SetSettings replaces them.
func (l Lookups) SetSettings(ctx context.Context, s lookup.Settings) error {
	return l.DB.Write(ctx, "change the settings of look-ups", func(t *store.Tx) error {
		old, err := lookupSettings(t)
		if err != nil || s == old {
			return err
		}
		if _, err := t.Exec(`INSERT INTO lookup_settings (id, enabled, tmdb_key, language, country, logo) VALUES (1, $1, $2, $3, $4, $5)
			ON CONFLICT (id) DO UPDATE SET enabled = $1, tmdb_key = $2, language = $3, country = $4, logo = $5`,
			s.Enabled, string(s.Key), s.Language, s.Country, s.Logo); err != nil {
			return err
		}
		if !s.Enabled && !old.Enabled && s.Country == old.Country { // the country also counts for NFO files
			return nil
		}
		return lookUpAgain(t, `true`)
	})
}

// lookUpAgain makes the details of films and series due. The change is urgent, because after a restore without it
// titles could be sent against the will of their owner.
func lookUpAgain(t *store.Tx, condition string, args ...any) error {
	if err := t.RaiseTimeout(); err != nil {
		return err
	}
	if _, err := t.Exec(`UPDATE works SET details_due = details_due + 1 WHERE kind <> 'album' AND `+condition, args...); err != nil {
		return err
	}
	return t.NoteUrgent()
}

// Consent returns what the user allows. It leaves out folders in the trash.
func (l Lookups) Consent(ctx context.Context, user int32) (lookup.Consent, error) {
	return store.Read(ctx, l.DB, "read which works may be looked up", func(t *store.Tx) (lookup.Consent, error) {
		return lookupConsent(t, user)
	})
}

func lookupConsent(t *store.Tx, user int32) (c lookup.Consent, err error) {
	if c.Releases, err = t.Exists(`SELECT 1 FROM lookup_releases WHERE user_id = $1`, user); err != nil {
		return c, err
	}
	// With a join, SQLite would walk all folders of the user.
	c.Folders, err = store.List(t, store.ScanID, `SELECT l.folder_id FROM lookup_folders l
		WHERE l.user_id = $1 AND (SELECT d.user_id = $1 AND d.deleted_at IS NULL FROM folders d WHERE d.id = l.folder_id) ORDER BY 1`, user)
	return c, err
}

// SetConsent replaces what the user allows. The folders must be the user's own, and in ascending order.
func (l Lookups) SetConsent(ctx context.Context, user int32, c lookup.Consent) error {
	return l.DB.Write(ctx, "choose which works may be looked up", func(t *store.Tx) error {
		old, err := lookupConsent(t, user)
		if err != nil {
			return err
		}
		for _, table := range []string{"lookup_releases", "lookup_folders"} {
			if _, err := t.Exec(`DELETE FROM `+table+` WHERE user_id = $1`, user); err != nil {
				return err
			}
		}
		var rows [][]any
		for _, folder := range c.Folders {
			if err := t.RequireOwnFolder(user, folder); err != nil {
				return err
			}
			rows = append(rows, []any{user, folder})
		}
		if err := t.InsertRows(`INSERT INTO lookup_folders (user_id, folder_id) VALUES `, rows, ""); err != nil {
			return err
		}
		if c.Releases {
			if _, err := t.Exec(`INSERT INTO lookup_releases (user_id) VALUES ($1)`, user); err != nil {
				return err
			}
		}
		if c.Releases == old.Releases && slices.Equal(c.Folders, old.Folders) {
			return nil
		}
		return lookUpAgain(t, `user_id = $1`, user)
	})
}

// Work returns a work of the user. It fails with ErrOwnerOnly if the user only sees it.
func (l Lookups) Work(ctx context.Context, user, id int32) (lookup.Work, error) {
	return store.Read(ctx, l.DB, "read whether a work may be looked up", func(t *store.Tx) (lookup.Work, error) {
		return lookupWork(t, user, id)
	})
}

func lookupWork(t *store.Tx, user, id int32) (w lookup.Work, err error) {
	v, err := t.View(user)
	if err != nil {
		return w, err
	}
	if sees, err := v.SeesWork(t, id); err != nil {
		return w, err
	} else if !sees {
		return w, errUnknownWork
	}
	err = t.Row(`SELECT kind, name, name_year, is_release, chosen_match, EXISTS (SELECT 1 FROM lookup_releases WHERE user_id = $1),
		EXISTS (WITH RECURSIVE above (folder) AS (SELECT f.folder_id FROM files f WHERE f.work_id = $2 AND f.deleted_at IS NULL AND `+store.IsPlayable+`
			UNION SELECT d.parent_id FROM above a JOIN folders d ON d.id = a.folder)
			SELECT 1 FROM above a JOIN lookup_folders l ON l.user_id = $1 AND l.folder_id = a.folder)
		FROM works WHERE id = $2 AND user_id = $1`, user, id).
		Scan(&w.Name.Kind, &w.Name.Title, &w.Name.Year, &w.Name.Release, &w.Match, &w.Releases, &w.InChosenFolder)
	if errors.Is(err, sql.ErrNoRows) {
		err = teleplay.ErrOwnerOnly
	}
	return w, err
}

// SetMatch stores the owner's choice.
func (l Lookups) SetMatch(ctx context.Context, user, work int32, m lookup.Match) error {
	return l.DB.Write(ctx, "change the match of a work", func(t *store.Tx) error {
		if _, err := lookupWork(t, user, work); err != nil {
			return err
		}
		if _, err := t.Exec(`UPDATE works SET chosen_match = $2 WHERE id = $1`, work, string(m)); err != nil {
			return err
		}
		// This choice is now later than a typed title; see store.Correction.Match.
		if _, err := t.Exec(`UPDATE files SET correction = replace(correction, $2, '') WHERE work_id = $1 AND correction LIKE '%"match":%'`,
			work, `,"match":"`+string(m)+`"`); err != nil {
			return err
		}
		if err := t.NoteChoice(work, store.ChosenMatch, string(m)); err != nil {
			return err
		}
		return lookUpAgain(t, `id = $1`, work)
	})
}
