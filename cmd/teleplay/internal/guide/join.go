package guide

import (
	"context"
	"errors"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/join"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
)

// joinChoice leads from the first step to the only other one that an invited machine needs.
var joinChoice = setup.Choice{Value: "join", Label: "Join an existing TelePlay"}

// houseChoice agrees to a join.HouseChange.
var houseChoice = setup.Choice{Value: "move", Label: "Move"}

func (g *guide) askFirst(origin string) setup.Question {
	q := g.askApp(origin)
	if join.CheckMachine(&g.initial) == nil {
		q.Other = &joinChoice
	}
	return q
}

func (g *guide) takeFirst(ctx context.Context, a setup.Answer) (string, error) {
	if g.joins = a.Choice == joinChoice.Value; g.joins {
		return joinChoice.Label, nil
	}
	return g.takeApp(ctx, a)
}

func (g *guide) askInvitation(string) setup.Question {
	q := setup.Question{
		Title: "Your invitation",
		Text: []string{
			"An administrator of the library makes it under Settings, Server, Add a machine. It is one long word.",
			"If the library is in another house, start the VPN on this machine first.",
		},
		Fields:   []setup.Field{{Name: "invitation", Label: "Invitation", Secret: true}},
		Button:   "Join",
		Changing: g.removed != nil || g.superseded, // it may get houseChoice
	}
	if g.toOtherHouse != "" {
		q.Other = &houseChoice
	}
	if g.removed != nil {
		q.Warning = g.removed.Error()
	}
	return q
}

func (g *guide) takeInvitation(ctx context.Context, a setup.Answer) (_ string, err error) {
	if a.Choice == houseChoice.Value && g.toOtherHouse != "" {
		g.outcome, err = join.RunAgreed(ctx, &g.initial, g.toOtherHouse)
		return g.outcome, err
	}
	g.toOtherHouse = ""
	if g.outcome, err = join.Run(ctx, &g.initial, a.Values["invitation"]); errors.As(err, new(join.HouseChange)) {
		g.toOtherHouse = a.Values["invitation"]
		return "", setup.Refusef("%v Otherwise choose or type %q.", err, houseChoice.Label)
	}
	return g.outcome, err
}
