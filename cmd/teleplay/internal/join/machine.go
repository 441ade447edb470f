package join

import (
	"fmt"
	"strconv"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/cluster/invitation"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/server"
)

// CheckMachine fails if joining would put a library of this machine out of use. A follower may join again, as after a change of the secret.
// Run accepts such a machine only as a former leader of the library that invites it.
func CheckMachine(s *config.Settings) error {
	if s.BotToken != "" || (s.HasLibrary() && !s.JoinsCluster() && s.CheckNotRemoved() == nil) {
		return setup.Refusal("This machine has its own bot or library. To join another one, use an empty DATA_DIR, and no TELEGRAM_BOT_TOKEN.")
	}
	return nil
}

// HouseChange is the error of an invitation that would take a node with kept files into another house.
type HouseChange struct{ From, To string }

func (c HouseChange) Error() string {
	return cli.Printable(fmt.Sprintf("This machine keeps files for the house %q, but the invitation is for %q. "+
		"There it gives up the files that only %[1]q keeps. If the machine has not moved, ask for an invitation to %[1]q.", c.From, c.To))
}

// checkAnswer fails if this machine must not accept the invitation, or not without a question.
func checkAnswer(s *config.Settings, a invitation.Answer, mayChangeHouse bool) error {
	if err := CheckMachine(s); err != nil && s.OwnLibrary() != a.Library {
		return err
	}
	if mayChangeHouse || a.Site == s.Site {
		return nil
	}
	joined, _ := s.With(map[string]string{"TELEGRAM_STORAGE_CHANNEL_ID": strconv.FormatInt(a.Library, 10)})
	if server.MayKeepFiles(&joined, s.ReadLeaderCopy() != nil || s.HasLibrary()) {
		return HouseChange{s.Site, a.Site}
	}
	return nil
}
