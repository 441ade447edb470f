package logins

import (
	"context"
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The column users.standing is empty, or has one of these values:
//
//	earlier   the person is from a version of TelePlay in which an empty AUTH_USERS admitted everybody
//	admitted  the person was allowed for that reason, and no administrator has been asked about it yet
//	unlisted  the last settings that named people did not name this person

// ApplyPeople tells the catalog the settings with which a leader starts. It does what SettleEarlierPeople does, and asks
// the administrators about those who were admitted.
func (ls Logins) ApplyPeople(ctx context.Context, settings teleplay.People) error {
	return ls.DB.Write(ctx, "apply the settings about people", func(t *store.Tx) error {
		if err := settleEarlierPeople(t, len(settings.Users) == 0); err != nil {
			return err
		}
		// Otherwise a person who was first allowed in the chat and then added to AUTH_USERS would keep access after
		// the operator has removed the person there.
		for _, id := range settings.Users {
			if _, err := t.Exec(`DELETE FROM join_requests WHERE telegram_id = $1`, id); err != nil {
				return err
			}
		}
		if len(settings.Users) > 0 && !settings.IsOpen() { // the chosen administrator was allowed only because there was no list
			if _, err := t.Exec(`DELETE FROM join_requests WHERE chosen`); err != nil {
				return err
			}
		}
		for _, id := range settings.Admins {
			if _, err := t.Exec(`DELETE FROM join_requests WHERE telegram_id = $1 AND state = 'waiting'`, id); err != nil {
				return err
			}
		}
		if err := askAboutAdmitted(t, settings); err != nil {
			return err
		}
		return noteUnlisted(t, settings)
	})
}

// SettleEarlierPeople decides once about the people from before an upgrade or an import. If the library was open to
// them, they are allowed, unless an administrator has refused them.
func (ls Logins) SettleEarlierPeople(ctx context.Context, wasOpen bool) error {
	return ls.DB.Write(ctx, "decide about the people of an earlier version", func(t *store.Tx) error { return settleEarlierPeople(t, wasOpen) })
}

func settleEarlierPeople(t *store.Tx, wasOpen bool) error {
	if wasOpen {
		users, err := store.List(t, store.ScanUser, store.SelectUser+`WHERE standing = 'earlier'
			AND telegram_id NOT IN (SELECT telegram_id FROM join_requests WHERE state <> 'waiting')`)
		if err != nil {
			return err
		}
		for _, u := range users {
			t.ResetTimeout()
			p := teleplay.Person{ID: u.TelegramID, Username: u.Username, FirstName: u.FirstName, LastName: u.LastName}
			if err := putRequest(t, teleplay.JoinRequest{Person: p, State: teleplay.JoinAllowed}); err != nil {
				return err
			}
			if _, err := t.Exec(`UPDATE users SET standing = 'admitted' WHERE id = $1`, u.ID); err != nil {
				return err
			}
		}
	}
	_, err := t.Exec(`UPDATE users SET standing = 'unlisted' WHERE standing = 'earlier'`)
	return err
}

// putRequest adds a person's request, or replaces its state. It sends no notice.
func putRequest(t *store.Tx, r teleplay.JoinRequest) error {
	id, err := t.NewID("join_requests")
	if err == nil {
		_, err = t.Exec(`INSERT INTO join_requests (id, telegram_id, username, first_name, last_name, state, decided_by, chosen, created_at)
			VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9)
			ON CONFLICT (telegram_id) DO UPDATE SET state = excluded.state, decided_by = excluded.decided_by, chosen = excluded.chosen`,
			id, r.Person.ID, r.Person.Username, r.Person.FirstName, r.Person.LastName, string(r.State), r.DecidedBy, r.Chosen, sqldb.Time(t.Now))
	}
	return err
}

// maxQuestions is about how many admitted people an administrator is asked in messages of their own. A library that
// strangers have found can have thousands.
const maxQuestions = 50

// askAboutAdmitted stores the questions about the admitted people, the last active one first. They wait while the
// library has no administrator or is open.
func askAboutAdmitted(t *store.Tx, settings teleplay.People) error {
	chosen, err := store.List(t, scanJoinRequest, selectJoinRequest+`WHERE chosen`)
	people := settings.With(chosen)
	if err != nil || people.IsOpen() || len(people.Administrators()) == 0 {
		return err
	}
	admitted, err := store.List(t, scanJoinRequest, selectJoinRequest+`j
		WHERE state = 'allowed' AND telegram_id IN (SELECT telegram_id FROM users WHERE standing = 'admitted')
		ORDER BY (SELECT last_active FROM users u WHERE u.telegram_id = j.telegram_id) DESC, id`)
	if err != nil {
		return err
	}
	count := 0
	for _, r := range admitted {
		if people.IsAdmin(r.Person.ID) {
			continue
		}
		if count++; count > maxQuestions {
			continue
		}
		if err := addJoinNotices(t, r.ID, people.Administrators()); err != nil {
			return err
		}
	}
	if count > maxQuestions {
		text := fmt.Sprintf("%d people have used this library while it was open to everybody, and still may. "+
			"I ask you about the last %d. Send /people to see all of them.", count, maxQuestions)
		if err := t.Notify(people.Administrators(), text); err != nil {
			return err
		}
	}
	_, err = t.Exec(`UPDATE users SET standing = '' WHERE standing = 'admitted'`)
	return err
}

// noteUnlisted records whom the settings leave out, so that a creator of the channel who was struck from them does
// not become the administrator when they are emptied.
func noteUnlisted(t *store.Tx, settings teleplay.People) error {
	if len(settings.Users)+len(settings.Admins) == 0 {
		return nil
	}
	if settings.IsOpen() {
		_, err := t.Exec(`UPDATE users SET standing = '' WHERE standing = 'unlisted'`)
		return err
	}
	if _, err := t.Exec(`UPDATE users SET standing = 'unlisted' WHERE standing = '' AND NOT is_profile`); err != nil {
		return err
	}
	for _, id := range slices.Concat(settings.Users, settings.Admins) {
		if _, err := t.Exec(`UPDATE users SET standing = '' WHERE telegram_id = $1`, id); err != nil {
			return err
		}
	}
	return nil
}
