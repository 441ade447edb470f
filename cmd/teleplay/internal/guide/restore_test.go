package guide

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestPeopleOfARestoredLibrary(t *testing.T) {
	for _, c := range []struct{ env, inBackup, chosen, want string }{
		{"", "1,3", "2", "[1 3]"}, // the operator has answered for a new library, and then gone back
		{"", "", "2", "[2]"},      // everybody could use the library, so it had no administrator
		{"AUTH_USERS=4", "1,3", "", "[4]"},
	} {
		dir := t.TempDir()
		s, _, _ := config.Read(strings.Fields(c.env), dir)
		fixed, _ := config.ReadOperatorVars(strings.Fields(c.env), dir)
		g, old := newGuide(s, fixed), config.Settings{Vars: map[string]string{"AUTH_USERS": c.inBackup}, ForFollowers: map[string]string{"AUTH_USERS": ""}}
		g.bot, g.restoring = &listeningBot{}, &guidedRestore{}
		if c.inBackup != "" {
			g.restoring.admins = []teleplay.Person{{ID: 1}}
		}
		if c.chosen != "" {
			if _, err := g.takeAccount(t.Context(), setup.Answer{Choice: c.chosen}); err != nil {
				t.Fatal(err)
			}
		}
		r := g.restoreSettings(backup.Key{})
		if err := r.AddFromBackup(old.ForBackup()); err != nil || fmt.Sprint(r.Settings.AuthUsers) != c.want {
			t.Errorf("with %+v the people are %v (error %v)", c, r.Settings.AuthUsers, err)
		}
	}
}

func TestRestoreGivesOnlyANewMachineTheLeadersHouse(t *testing.T) {
	secret := strings.Repeat("s", 43)
	old := config.Settings{Vars: map[string]string{"SITE": "Lake house", "CLUSTER_SECRET": secret}}
	for env, want := range map[string]string{"": "Lake house", "SITE=Town": "Town", "CLUSTER_SECRET=" + secret: "default"} {
		dir := t.TempDir()
		s, _, _ := config.Read(strings.Fields(env), dir)
		fixed, _ := config.ReadOperatorVars(strings.Fields(env), dir)
		g := newGuide(s, fixed)
		g.bot, g.restoring = &listeningBot{}, &guidedRestore{}
		r := g.restoreSettings(backup.Key{})
		check.OK(t, r.AddFromBackup(old.ForBackup()))
		check.Equal(t, r.Settings.Site, want)
	}
}

func TestReadmeHasTheTerms(t *testing.T) {
	text := check.Must(os.ReadFile("../../../../README.md"))(t)
	readme := strings.Join(strings.Fields(regexp.MustCompile(`\[|\]\(.*?\)`).ReplaceAllString(string(text), "")), " ")
	if !strings.Contains(readme, termsWarning) {
		t.Errorf("README.md lacks the sentences of the set-up: %s", termsWarning)
	}
}
