package guide

import (
	"cmp"
	"context"
	"fmt"
	"net/http"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/settings"
	api "github.com/teleplay/teleplay/node/api"
)

// setupIDHeader is the response header in which /health sends guide.id during the set-up.
const setupIDHeader = "X-TelePlay-Setup"

// askAddress is the question of the guided set-up for WEB_BASE_URL.
func (g *guide) askAddress(pageOrigin string) setup.Question {
	own := ownAddresses(&g.settings)[0]
	suggested := cmp.Or(string(g.triedAddress), g.settings.Vars["WEB_BASE_URL"], pageOrigin, own)
	text := []string{
		"The links that the bot sends lead to this address, so your phone and your television must reach it. At home, the address of this machine in your network is enough.",
	}
	if g.restoring != nil && g.restoring.address != "" {
		if g.triedAddress == "" && g.settings.Vars["WEB_BASE_URL"] == "" && pageOrigin == "" {
			suggested = g.restoring.address
		}
		text = append(text, fmt.Sprintf(
			"The library had the address %s. With another one, its public links change, and the apps must be told the new address.",
			g.restoring.address))
	}
	if httpcall.IsLocal(suggested) && !httpcall.IsLocal(own) {
		text = append(text, fmt.Sprintf(
			"%s works only on this machine. Unless TelePlay runs in a container, other devices at home can use %s.",
			suggested, own))
	}
	return setup.Question{
		Title:  "The address of your library",
		Text:   text,
		Fields: []setup.Field{{Name: "address", Label: "Address", Value: suggested}},
		Button: "Continue",
	}
}

// takeAddress accepts an address that leads to this process. It accepts another one at the second try,
// because a proxy may not exist yet, and many routers let only machines outside use their public address.
func (g *guide) takeAddress(ctx context.Context, a setup.Answer) (string, error) {
	address, err := settings.ReadAddress(&g.settings, a.Values["address"], a.Origin)
	if err != nil {
		return "", err
	}
	s, err := g.with("WEB_BASE_URL", string(address))
	if err != nil {
		return "", err
	}
	if api.BrowserOrigin(string(s.WebBase)) != a.Origin && s.WebBase != g.triedAddress {
		isOurs := func(h http.Header) bool { return h.Get(setupIDHeader) == g.id }
		if err := new(cluster.Network).Reach(ctx, s.WebBase, nil, isOurs); err != nil {
			g.triedAddress = s.WebBase
			return "", setup.Refusef(
				"TelePlay does not answer at %s: %v. Correct the address. If it is right but works only later or from outside, continue without changing it.",
				s.WebBase, err)
		}
	}
	g.triedAddress = ""
	g.choose(s, "WEB_BASE_URL")
	return "Address: " + string(s.WebBase), nil
}
