package logins_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// upgraded adds the users with these Telegram ids, and marks all users as the migration does.
func upgraded(t *testing.T, tc *catalogtest.Catalog, people ...int64) {
	for _, id := range people {
		tc.NewUser(t, id)
	}
	tc.InTransaction(t, func(tx *store.Tx) error {
		_, err := tx.Exec(`UPDATE users SET standing = 'earlier' WHERE NOT is_profile`)
		return err
	})
}

// start applies settings as a leader does, and returns which of the people 1 to 4 may use the library.
func start(t *testing.T, tc *catalogtest.Catalog, settings teleplay.People) (allowed []int64) {
	check.OK(t, tc.ApplyPeople(t.Context(), settings))
	people := settings.With(check.Must(tc.JoinRequests(t.Context()))(t))
	for _, id := range []int64{1, 2, 3, 4} {
		if people.Allows(id) {
			allowed = append(allowed, id)
		}
	}
	return allowed
}

func refuse(t *testing.T, tc *catalogtest.Catalog, person int64) {
	request := tc.AskToJoin(t, person).ID
	_, _, err := tc.DecideJoinRequest(t.Context(), teleplay.JoinDecision{Request: request, From: teleplay.JoinWaiting, To: teleplay.JoinRefused})
	check.OK(t, err)
}

// askedAbout returns about whom the unsent notices to a chat are; 0 = a notice with a text.
func askedAbout(t *testing.T, tc *catalogtest.Catalog, chat int64) map[int64]int {
	about := map[int64]int{}
	for _, r := range sendJoinReplies(t, tc)[chat] {
		if r == nil {
			r = &teleplay.JoinRequest{}
		}
		about[r.Person.ID]++
	}
	return about
}

func chooseCreator(t *testing.T, tc *catalogtest.Catalog, id int64) bool {
	return check.Must(tc.ChooseCreator(t.Context(), teleplay.People{}, teleplay.Person{ID: id}))(t)
}

func TestUpgradeOfAnOpenLibrary(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		refuse(t, tc, 3)
		tc.AskToJoin(t, 2)
		upgraded(t, tc, 1, 2, 3)
		check.Equal(t, start(t, tc, teleplay.People{}), []int64{1, 2})
		check.Equal(t, []bool{chooseCreator(t, tc, 3), chooseCreator(t, tc, 4)}, []bool{false, false})
		check.Equal(t, []bool{chooseCreator(t, tc, 1), chooseCreator(t, tc, 2)}, []bool{true, false})
		check.Equal(t, askedAbout(t, tc, 1), map[int64]int{2: 1, 1001: 1, 1002: 1})

		tc.NewUser(t, 4)
		check.Equal(t, start(t, tc, teleplay.People{}), []int64{1, 2})
		check.Equal(t, askedAbout(t, tc, 1), map[int64]int{})
		restored := teleplay.People{}.With(check.Must(tc.RestoredCopy(t).JoinRequests(t.Context()))(t))
		check.Equal(t, restored.Administrators(), []int64{1})
	})
}

func TestStruckPeopleStayOut(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		upgraded(t, tc, 1, 2, 3)
		check.Equal(t, start(t, tc, teleplay.People{Users: []int64{2, 1}}), []int64{1, 2})
		check.Equal(t, start(t, tc, teleplay.People{Users: []int64{2}}), []int64{2})
		check.Equal(t, start(t, tc, teleplay.People{}), []int64(nil))
		check.Equal(t, []bool{chooseCreator(t, tc, 1), chooseCreator(t, tc, 3), chooseCreator(t, tc, 2)}, []bool{false, false, true})
		check.Equal(t, start(t, tc, teleplay.People{}), []int64{2})
	})
}

// The chosen administrator stays a member when the settings name another one, and is not chosen again after a removal.
func TestAdministratorHandsOver(t *testing.T) {
	catalogtest.RunOnSQLite(t, func(t *testing.T, tc *catalogtest.Catalog) {
		tc.NewUser(t, 1)
		check.Equal(t, chooseCreator(t, tc, 1), true)
		check.Equal(t, start(t, tc, teleplay.People{Admins: []int64{2}}), []int64{1, 2})
		request := check.Must(tc.JoinRequests(t.Context()))(t)[0].ID
		_, _, err := tc.DecideJoinRequest(t.Context(), teleplay.JoinDecision{Request: request, From: teleplay.JoinAllowed, To: teleplay.JoinRefused})
		check.OK(t, err)
		check.Equal(t, []any{start(t, tc, teleplay.People{}), chooseCreator(t, tc, 1)}, []any{[]int64(nil), false})
	})
}

func TestQuestionsAboutManyPeopleAreLimited(t *testing.T) {
	catalogtest.RunOnSQLite(t, func(t *testing.T, tc *catalogtest.Catalog) {
		var people []int64
		for id := range int64(60) {
			people = append(people, id+1)
		}
		upgraded(t, tc, people...)
		check.Equal(t, start(t, tc, teleplay.People{Admins: []int64{1}}), []int64{1, 2, 3, 4})
		about := askedAbout(t, tc, 1)
		check.Equal(t, []int{len(about), about[0], about[1]}, []int{51, 1, 0})
	})
}

// A backup from before the upgrade takes the administrator and the removals from the library that it replaces.
func TestCarryPeople(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		upgraded(t, tc, 1, 2, 3)
		check.OK(t, tc.CarryPeople(t.Context(), []teleplay.JoinRequest{
			{Person: teleplay.Person{ID: 2}, State: teleplay.JoinAllowed, Chosen: true}, {Person: teleplay.Person{ID: 3}, State: teleplay.JoinRefused},
		}))
		check.OK(t, tc.SettleEarlierPeople(t.Context(), true))
		check.Equal(t, []any{start(t, tc, teleplay.People{}), chooseCreator(t, tc, 1), askedAbout(t, tc, 2)[1]}, []any{[]int64{1, 2}, false, 1})
	})
}
