package logins

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// ChooseCreator is like ChooseAdministrator for the creator of the storage channel. But if the library has people, the
// creator must be one of them, and must not have been removed: somebody else may only have lent the channel.
func (ls Logins) ChooseCreator(ctx context.Context, settings teleplay.People, p teleplay.Person) (chosen bool, err error) {
	err = ls.DB.Write(ctx, "choose the creator as the administrator", func(t *store.Tx) error {
		chosen, err = t.Exists(`SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM users)
			OR EXISTS (SELECT 1 FROM join_requests WHERE telegram_id = $1 AND state = 'allowed')
			OR EXISTS (SELECT 1 FROM users WHERE telegram_id = $1 AND standing <> 'unlisted')
				AND NOT EXISTS (SELECT 1 FROM join_requests WHERE telegram_id = $1 AND state = 'refused')`, p.ID)
		if err == nil && chosen {
			chosen, err = choose(t, settings, p)
		}
		return err
	})
	return chosen && err == nil, err
}

// ChooseAdministrator allows a person and stores the person as People.Chosen, unless the library has such a person. The
// same commit stores the questions that have waited for an administrator.
func (ls Logins) ChooseAdministrator(ctx context.Context, settings teleplay.People, p teleplay.Person) (chosen bool, err error) {
	chosen, err = store.Write(ctx, ls.DB, "choose the administrator", func(t *store.Tx) (bool, error) { return choose(t, settings, p) })
	return chosen && err == nil, err
}

func choose(t *store.Tx, settings teleplay.People, p teleplay.Person) (bool, error) {
	if taken, err := t.Exists(`SELECT 1 FROM join_requests WHERE chosen`); taken || err != nil {
		return false, err
	}
	waiting, err := store.List(t, scanJoinRequest, selectJoinRequest+`WHERE state = 'waiting' ORDER BY created_at, id`)
	if err != nil {
		return false, err
	}
	if err := putRequest(t, teleplay.JoinRequest{Person: p, State: teleplay.JoinAllowed, Chosen: true}); err != nil {
		return false, err
	}
	for _, r := range waiting { // the notice about the person's own request is the welcome
		if err := addJoinNotices(t, r.ID, []int64{p.ID}); err != nil {
			return false, err
		}
	}
	if err := askAboutAdmitted(t, settings); err != nil {
		return false, err
	}
	return true, t.NoteUrgent()
}

// CarryPeople gives a restored library what the requests of a later state of it say: who is the chosen administrator, if
// it has none, and which of the people of an earlier version were removed.
func (ls Logins) CarryPeople(ctx context.Context, later []teleplay.JoinRequest) error {
	return ls.DB.Write(ctx, "keep the administrator", func(t *store.Tx) error {
		for _, r := range later {
			var carry bool
			var err error
			if r.Chosen {
				carry, err = t.Exists(`SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM join_requests WHERE chosen)`)
			} else if r.State == teleplay.JoinRefused {
				carry, err = t.Exists(`SELECT 1 FROM users WHERE telegram_id = $1 AND standing = 'earlier'`, r.Person.ID)
			}
			if err == nil && carry {
				err = putRequest(t, r)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}
