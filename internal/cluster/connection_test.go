package cluster

import (
	"testing"

	"github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/ring"
)

func TestSiteConnection(t *testing.T) {
	connected := ring.TelegramAccess{Lanes: 2}
	online, offline := api.Connection{Telegram: true, Rate: 500}, api.Connection{Rate: 500}
	for _, c := range []struct {
		name, site string
		own        api.Connection
		other      ring.Member
		want       api.Connection
	}{
		{"the other node has no bot", "", online, ring.Member{Site: "home"}, online},
		{"the client's node names the site", "home", online, ring.Member{Site: "home"}, online},
		{"no node is connected", "", offline, ring.Member{Site: "home"}, offline},
		{"only the other node is connected", "", offline, ring.Member{Site: "home", TelegramAccess: connected}, online},
		{"its bot is told to wait", "", offline, ring.Member{Site: "home", TelegramAccess: ring.TelegramAccess{Blocked: []ring.Blocked{{Bot: 1}}}}, online},
		{"it takes the slow line", "", online, ring.Member{Site: "home", TelegramAccess: ring.TelegramAccess{Lanes: 2, SlowLine: 900}},
			api.Connection{Telegram: true, Rate: 900}},
		{"it has left", "", offline, ring.Member{Site: "home", State: ring.Gone, TelegramAccess: connected}, offline},
		{"it is at another site", "", offline, ring.Member{Site: "cabin", TelegramAccess: connected}, offline},
		{"the client is at that site", "cabin", offline, ring.Member{Site: "cabin", TelegramAccess: connected}, api.Connection{Telegram: true}},
		{"only that site is cut off", "cabin", online, ring.Member{Site: "cabin", MayLead: true}, api.Connection{}},
		{"that site has no bot", "cabin", online, ring.Member{Site: "cabin"}, api.Connection{Telegram: true}},
		{"no site has a connected bot", "cabin", offline, ring.Member{Site: "cabin"}, api.Connection{}},
	} {
		self := ring.Member{Site: "home", TelegramAccess: connected} // its own report may be a second old
		if got := siteConnection(c.site, c.own, []ring.Member{self, c.other}); got != c.want {
			t.Errorf("%s: the connection is %+v, want %+v", c.name, got, c.want)
		}
	}
}
