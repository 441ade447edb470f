package guide

import (
	"context"
	"crypto/subtle"
	"strings"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/recovery"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/backup"
)

// This file has the steps for a former leader whose library has a later generation.

var joinInstead = &setup.Choice{Value: "join", Label: "Join by invitation"}

// recoveryKeyTest returns setup.Access.IsRecoveryKey for the node's own library, or nil if that cannot be read.
func (g *guide) recoveryKeyTest(ctx context.Context) func(string) bool {
	library, err := catalog.OpenReader(ctx, g.initial.CatalogURL())
	if err != nil {
		return nil
	}
	defer library.Close()
	state, err := library.BackupState(ctx)
	if err != nil {
		return nil
	}
	return func(text string) bool {
		key, err := backup.ParseKey(text)
		return err == nil && subtle.ConstantTimeCompare(key.Secret[:], state.Secret[:]) == 1
	}
}

func (g *guide) supersededSteps() []setup.Step {
	next := setup.Step{Ask: g.askCurrentStart, Take: g.takeCurrentStart}
	if g.joins {
		next = setup.Step{Ask: g.askInvitation, Take: g.takeInvitation}
	}
	return []setup.Step{{Ask: g.askSuperseded, Take: g.takeSuperseded}, next}
}

func (g *guide) askSuperseded(string) setup.Question {
	return setup.Question{
		Title: "The library was restored",
		Text: []string{
			"Another machine leads now. If that has your real library, let this machine join it. Its kept files then play again. " +
				"If this machine was only a trial, you can also just switch it off.",
			"Make this library current only if this machine has your real library, and the other one was a trial. The other machine then stops. " +
				"Files that were stored there stay, but its new folders, names, progress and shares are lost. " +
				"Everybody must log in again.",
			"First press Back up now on the other machine. Access that was ended there stays ended, and its last copies stay, " +
				"only if its newest backup has them, and its recovery key was not changed.",
		},
		Warning: backup.ErrSuperseded.Error(),
		Button:  "Make this library current", Slow: "Comparing the library with the channel",
		Other: joinInstead, OtherFirst: true,
	}
}

func (g *guide) takeSuperseded(ctx context.Context, a setup.Answer) (string, error) {
	if g.joins = a.Choice == joinInstead.Value; g.joins {
		return joinInstead.Label, nil
	}
	output := &restoreOutput{progress: a.Progress}
	if err := recovery.MakeCurrent(ctx, output.program(), g.initial, output.log()); err != nil {
		return "", setup.Refusef("The library was not made current: %v.", strings.TrimSuffix(strings.TrimSpace(err.Error()), "."))
	}
	g.restored, g.report = true, strings.Split(strings.TrimSpace(output.report.String()), "\n")
	return "Library: current", nil
}

func (g *guide) askCurrentStart(string) setup.Question {
	return setup.Question{
		Title: "This library is current", Button: "Start", NoBack: true, Report: g.report,
		Text: []string{"The other machine stops leading when this one has started."},
	}
}

func (g *guide) takeCurrentStart(context.Context, setup.Answer) (string, error) {
	g.outcome = "This machine leads the library again."
	return g.outcome, nil
}
