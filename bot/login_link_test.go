package bot_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestALinkAndOneTapLetNoStrangerIn(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		h.idleTime = time.Second
		for _, c := range []struct {
			network         teleplay.Network
			address, prefix string
			oneTap          bool
		}{
			{teleplay.HomeNetwork, "192.168.1.5", "/start ", true},
			{teleplay.PublicNetwork, "203.0.113.7", "/start ", false},
			{teleplay.PublicNetwork, "203.0.113.7", "/start ", true}, // the user has logged in there by now
			{teleplay.PublicNetwork, "203.0.113.8", "https://t.me/bot?start=", false},
			{teleplay.PublicNetwork, "203.0.113.9", "/login ", true},
			{teleplay.UnknownNetwork, "192.168.1.5", "/start ", false}, // a known address, but that of a proxy
		} {
			code, err := h.db.AddCode(t.Context(),
				teleplay.LoginCode{Kind: teleplay.BareCode, Address: c.address, Network: c.network, Expires: time.Now().Add(time.Hour)})
			h.noError(err)
			m, yes := h.say(ann, c.prefix+code.Code), "login:"+id(code.ID)+":yes"
			if !c.oneTap {
				if !slices.Equal(buttonData(m), []string{"loginno:" + id(code.ID)}) || !strings.Contains(m.Text, "type the six digits") {
					t.Errorf("%+v: the bot says %q with the buttons %v, want only Not me", c, m.Text, buttonData(m))
				}
				m = h.say(ann, code.Code)
			}
			if !slices.Contains(buttonData(m), yes) {
				t.Fatalf("%+v: the buttons are %v, want one that confirms", c, buttonData(m))
			}
			h.press(ann, yes)
			_, err = h.db.SpendCode(t.Context(), code.ID,
				teleplay.Session{Salt: make([]byte, 32), Generation: 1, Hash: []byte(id(code.ID)), Expires: time.Now().Add(time.Hour)})
			h.noError(err)
		}
	})
}
