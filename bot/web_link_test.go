package bot_test

import (
	"context"
	"crypto/sha256"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestWebLinkLogsInItsUser(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.telegram.fail["send"] = []error{teleplay.ErrUnavailable}
		h.telegram.updates <- teleplay.Update{From: person(ann), Message: 1, Text: "/web", Mark: teleplay.Mark{PTS: 1}}
		synctest.Wait() // Wait lets no fake time pass, so the bot has not yet tried again to send the reply whose first attempt failed
		if owed, err := h.db.UnsentReplies(t.Context(), 1); err != nil || len(owed) != 1 || !owed[0].Reply.WebLink || len(owed[0].Reply.Buttons) != 0 {
			t.Errorf("the catalog has the unsent replies %+v (error %v), want one that contains no key", owed, err)
		}
		time.Sleep(2 * time.Second)
		synctest.Wait()
		link := h.telegram.last(t, ann).m.Buttons[0][0].URL
		if app := h.telegram.last(t, ann).m.Buttons[1][0]; !app.App || app.URL != "https://tv.example/auth" {
			t.Errorf("the button that opens the web app inside Telegram is %+v, want the address https://tv.example/auth", app)
		}
		key, ok := strings.CutPrefix(link, "https://tv.example/auth#k=")
		if !ok || len(key) != 43 {
			t.Fatalf("the login link is %q, want the web app's address with a key", link)
		}
		hash := sha256.Sum256([]byte(key))
		if u, err := h.db.KeyUser(t.Context(), hash[:]); err != nil || u.TelegramID != ann {
			t.Errorf("the key in the login link belongs to user %d (error %v), want Ann", u.TelegramID, err)
		}
		time.Sleep(61 * time.Second)
		if _, err := h.db.KeyUser(t.Context(), hash[:]); !errors.Is(err, teleplay.ErrNotFound) {
			t.Errorf("a minute later the key of the login link got the error %v, want that it is not found", err)
		}
		h.pts = 1
		if m := h.say(ann, "/start web"); m.Buttons[0][0].URL == link {
			t.Error("the bot sent the same login link twice, want a new link each time")
		}
	})
}

// Telegram rejects messages with a button that opens localhost, which is the host in the default of
// WEB_BASE_URL. So the bot writes such an address into the text of its message.
func TestAddressWithoutButton(t *testing.T) {
	for base, button := range map[string]bool{
		"http://localhost:8000": false, "http://nas": false, "http://nas.:80": false,
		"http://127.0.0.1:8000": true, "http://[::1]:8000": true, "https://tv.example": true,
	} {
		if got := bot.ButtonTakes(base); got != button {
			t.Errorf("buttonCanOpen(%s) returned %v, want the opposite", base, got)
		}
	}
	for base, button := range map[string]bool{"http://localhost:8000": false, "http://127.0.0.1:8000": true} {
		withBot(t, func(t *testing.T, h *testBot) {
			h.receive(teleplay.Update{From: person(ann), Message: 1, Media: film()})
			m := h.telegram.last(t, ann).m
			if (m.Buttons[0][0].URL != "") != button || strings.Contains(m.Text, base+"/watch/") == button {
				t.Errorf(
					"with WEB_BASE_URL %s, the reply about a new file is %q with %d rows of buttons; want the link either as the first button or in the text",
					base, m.Text, len(m.Buttons))
			}
			// Telegram opens only https pages as web apps inside its own app.
			if m := h.say(ann, "/web"); len(m.Buttons) > 1 || (button && m.Buttons[0][0].App) {
				t.Errorf("with WEB_BASE_URL %s, the answer to /web has the buttons %+v, want none that opens the web app inside Telegram", base, m.Buttons)
			}
		}, func(o *options) { o.WebBase = base })
	}
}

func TestRefusedLinksMoveIntoTheText(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.telegram.fail["send"] = []error{teleplay.ErrInvalid}
		if m := h.say(ann, "/web"); !strings.Contains(m.Text, "Open the library: https://tv.example/auth#k=") || len(m.Buttons) != 0 {
			t.Errorf("the message with the login link is %+v", m)
		}
		h.receive(teleplay.Update{From: person(ann), Message: 50, Media: film()})
		file := id(h.files(ann)[0].ID)
		_, card := h.press(ann, "file:"+file)
		h.telegram.fail["edit"] = []error{teleplay.ErrInvalid}
		_, got := h.press(ann, "file:"+file)
		check.Equal(t, got.Text, card.Text+"\n\nOpen: https://tv.example/watch/"+file)
		check.Equal(t, got.Entities, card.Entities)
		check.Equal(t, slices.Concat(got.Buttons...), slices.DeleteFunc(slices.Concat(card.Buttons...), func(b teleplay.Button) bool { return b.URL != "" }))
	})
}

func TestMiniAppUsesAutomaticHTTPSInTheLeadersHouse(t *testing.T) {
	const origin = "https://films.duckdns.org:8443"
	for _, c := range []struct{ base, origin, house, want string }{
		{"http://192.168.1.20:8000", origin, "", origin},
		{"http://localhost:8000", origin, "", origin},
		{"https://tv.example", origin, "", "https://tv.example"},
		{"http://192.168.1.20:8000", "", "", ""},
		{"http://192.168.1.20:8000", origin, "http://192.168.2.30:8000", ""},
	} {
		withBot(t, func(t *testing.T, h *testBot) {
			got := ""
			for _, button := range slices.Concat(h.say(ann, "/web").Buttons...) {
				if button.App {
					got = strings.TrimSuffix(button.URL, "/auth")
				}
			}
			if got != c.want {
				t.Errorf("%+v: the Mini App has the address %q", c, got)
			}
		}, func(o *options) {
			o.WebBase, o.HTTPSOrigin = c.base, func() string { return c.origin }
			o.HouseOf = func(context.Context, int64) bot.House { return bot.House{WebBase: c.house} }
		})
	}
}
