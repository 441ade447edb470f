package bot_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestLinksAndKeepsBelongToThePersonsHouse(t *testing.T) {
	const cabin = "http://192.168.7.2:8000"
	for _, base := range []string{"https://tv.example", "http://localhost:8000"} { // the second one is no button, but text
		withBot(t, func(t *testing.T, h *testBot) {
			shown := func(m teleplay.Outgoing, want string) {
				t.Helper()
				if !strings.Contains(fmt.Sprint(m.Text, m.Buttons), want) {
					t.Errorf("the message %+v lacks %s", m, want)
				}
			}
			shown(h.say(ann, "/web"), base+"/auth#k=")
			shown(h.say(bob, "/web"), cabin+"/auth#k=")
			card := h.sendFilm(bob, "Dark.mkv", 20)
			shown(card, cabin+"/watch/")
			h.follow(bob, h.follow(bob, card, "Keep at home"), "Show the file", "Stop keeping")
			files, sites, err := h.db.Keeps.FilesAndSites(t.Context())
			check.OK(t, err)
			check.Equal(t, sites[files[0].ID], []string{"cabin"})
			_, shared := h.press(bob, fmt.Sprint("sharefile:", files[0].ID))
			shown(shared, base+"/api/public/a")
		}, func(o *options) {
			o.WebBase = base
			o.LinkURL = func(teleplay.Link) string { return base + "/api/public/a" }
			o.HouseOf = func(_ context.Context, chat int64) bot.House {
				return map[int64]bot.House{ann: {Site: "town"}, bob: {Site: "cabin", WebBase: cabin}}[chat]
			}
		})
	}
}
