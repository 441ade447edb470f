package bot_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// /logout_all offers to delete the app passwords of a person who has some, before and after the logout.
func TestLogOutAllOffersToDeleteAppPasswords(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		if m := h.say(ann, "/logout_all"); strings.Contains(m.Text, "password") || len(m.Buttons) != 1 {
			t.Errorf("a person without app passwords is asked %+v", m)
		}
		users := map[int64]teleplay.User{}
		for i, who := range []int64{ann, ann, bob} {
			user, err := h.db.SaveUser(t.Context(), person(who))
			h.noError(err)
			_, err = h.db.Apps.AddPassword(t.Context(), teleplay.AppPassword{User: user.ID, Name: "Kodi", Scope: teleplay.ScopePlaylists}, []byte{byte(i)})
			h.noError(err)
			users[who] = user
		}
		want := func(who int64, logouts, passwords int) {
			t.Helper()
			user, err := h.db.User(t.Context(), users[who].ID)
			h.noError(err)
			left, err := h.db.AppPasswords(t.Context(), user.ID)
			h.noError(err)
			if got := int(user.Version - users[who].Version); got != logouts || len(left) != passwords {
				t.Errorf("%s was logged out %d times and has %d app passwords, want %d and %d", user.FirstName, got, len(left), logouts, passwords)
			}
		}
		h.wantText(h.tap(ann, h.say(ann, "/logout_all"), "Log out everywhere"), "You are logged out", "2 app passwords")
		want(ann, 1, 2)
		h.wantText(h.tap(ann, h.say(ann, "/logout_all"), "Log out and delete app passwords"), "app passwords are deleted")
		want(ann, 2, 0)
		want(bob, 0, 1)
	})
}
