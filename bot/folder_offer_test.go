package bot_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestAllowOffersTheFolders(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		films := h.addFolder(ann, "Films")
		h.addFolder(ann, "Music", teleplay.Share{})
		h.addFolder(ann, "Taxes")
		foreign := h.addFolder(bob, "Cooking", teleplay.Share{CanAdd: true})
		h.say(carol, "/start")
		offer := h.tap(ann, h.telegram.last(t, ann).m, "Allow")
		h.wantText(offer, "Carol may use the library", "Which of your folders")
		h.wantButtons(offer, "📁 Films", "✅ Music: may view (shared with everybody)", "📁 Taxes", "All people")
		_, members := h.press(ann, "sharefolder:"+id(films.ID)) // Carol has not written again
		h.wantButtons(members, "Everybody", "Bob", "Carol", "Done")

		offer = h.tap(ann, h.tap(ann, offer, "📁 Films"), "View and add")
		h.wantButtons(offer, "✅ Films: may view and add", "✅ Music: may view (shared with everybody)", "📁 Taxes", "All people")
		h.wantText(h.telegram.last(t, carol).m, "You may now use this library")
		h.wantButtons(h.say(carol, "/folders"), "📁 Cooking (Bob)", "📁 Films (Ann)", "📁 Music (Ann)", "New folder", "Open the library")
		h.tap(ann, h.tap(ann, offer, "✅ Films"), "Stop sharing")

		request := id(h.request(carol).ID)
		if answer, _ := h.press(ann, "offerview:"+request+":"+id(foreign.ID)); answer != teleplay.ErrOwnerOnly.Detail {
			t.Errorf("Ann has shared Bob's folder, and got %q", answer)
		}
		h.press(ann, "removeperson:"+request)
		_, late := h.press(ann, "offerview:"+request+":"+id(films.ID))
		h.wantText(late, "Nothing was shared", "may not use the library")
		if shares, err := h.db.Shares(t.Context(), films.User, films.ID); err != nil || len(shares) != 0 {
			t.Errorf("Films has the shares %v (error %v), want none", shares, err)
		}
	}, annAndBob)
}

// Each administrator can share own folders, and stays on the page of the chosen folder.
func TestOtherAdministratorSharesLater(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		for i := range 21 {
			h.addFolder(bob, fmt.Sprint("Year ", 2000+i))
		}
		h.say(carol, "/start")
		h.wantText(h.tap(ann, h.telegram.last(t, ann).m, "Allow"), "You have no folder to share")
		second := h.tap(bob, h.tap(bob, h.telegram.last(t, bob).m, "Share folders"), "More")
		h.wantButtons(h.tap(bob, h.tap(bob, second, "📁 Year 2020"), "View"), "✅ Year 2020: may view", "◀ Back", "All people")
	}, twoAdmins)
}
