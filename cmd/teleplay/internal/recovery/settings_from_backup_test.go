package recovery

import (
	"encoding/base64"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

var (
	oldSecret, newSecret         = strings.Repeat("old-secret", 4), strings.Repeat("new-secret", 4)
	mainToken, helper, helperTwo = "111111:" + strings.Repeat("a", 35), "222222:" + strings.Repeat("b", 35), "333333:" + strings.Repeat("c", 35)
)

// inBackup returns settings such as "SITE=attic" as a backup stores them.
func inBackup(settings ...string) map[string]string {
	values := map[string]string{}
	for _, setting := range settings {
		name, value, _ := strings.Cut(setting, "=")
		values[name] = base64.StdEncoding.EncodeToString([]byte(value))
	}
	return values
}

func TestWhichSettingsComeFromTheBackup(t *testing.T) {
	const helpers = "TELEGRAM_HELPER_BOT_TOKENS="
	for name, c := range map[string]struct{ own, backup, want []string }{
		"a new machine takes all":    {nil, []string{"TRASH_DAYS=9", "SITE=attic"}, []string{"TRASH_DAYS=9", "SITE=attic"}},
		"own settings come first":    {[]string{"TRASH_DAYS=3"}, []string{"TRASH_DAYS=9"}, []string{"TRASH_DAYS=3"}},
		"a node stays in its house":  {[]string{"CLUSTER_SECRET=" + newSecret}, []string{"SITE=attic"}, []string{"SITE="}},
		"other people, other admins": {[]string{"AUTH_USERS=1"}, []string{"AUTH_USERS=1,2", "ADMIN_USERS=2"}, []string{"AUTH_USERS=1", "ADMIN_USERS="}},
		"same people, same admins":   {[]string{"AUTH_USERS=1,2"}, []string{"AUTH_USERS=1,2", "ADMIN_USERS=2"}, []string{"ADMIN_USERS=2"}},
		"public links keep their secret": {
			[]string{"JWT_SECRET=" + newSecret}, []string{"JWT_SECRET=" + oldSecret}, []string{"JWT_SECRET=" + newSecret, "JWT_SECRET_PREVIOUS=" + oldSecret},
		},
		"a helper has become the main bot": {
			[]string{"TELEGRAM_BOT_TOKEN=" + helper}, []string{"TELEGRAM_BOT_TOKEN=" + mainToken, helpers + helper + "," + helperTwo},
			[]string{"TELEGRAM_BOT_TOKEN=" + helper, helpers + helperTwo},
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := settingsOf(t, "", c.own...)
			check.OK(t, r.AddFromBackup(inBackup(c.backup...)))
			for _, want := range c.want {
				name, _, _ := strings.Cut(want, "=")
				check.Equal(t, name+"="+r.Settings.Vars[name], want)
			}
		})
	}
}

func TestAWrongSettingInTheBackupChangesNothing(t *testing.T) {
	notEncoded := inBackup("SITE=attic")
	notEncoded["TRASH_DAYS"] = "?"
	for _, values := range []map[string]string{inBackup("SITE=attic", "TRASH_DAYS=soon"), notEncoded} {
		r := settingsOf(t, "")
		if err := r.AddFromBackup(values); err == nil || !strings.Contains(err.Error(), "TRASH_DAYS") {
			t.Errorf("got the error %v, want one that names TRASH_DAYS", err)
		}
		check.Equal(t, []any{len(r.Added), r.Settings.Vars["SITE"]}, []any{0, ""})
	}
}

// Logins and public links depend on each byte of the secret.
func TestTheNextStartReadsASavedSecretUnchanged(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	signs := []string{"a", " ", "#", "$HOME", "=", `"`, `\`, "'", "\n", "\t", "é", "\xff"}
	for range 40 {
		secret := oldSecret
		for range 1 + random.IntN(3) {
			secret += signs[random.IntN(len(signs))]
		}
		secret += "z"
		r := settingsOf(t, "")
		check.OK(t, r.AddFromBackup(inBackup("JWT_SECRET="+secret)))
		check.OK(t, r.save())
		next, _, _ := config.Read([]string{"DATA_DIR=" + string(r.Settings.DataDir)}, ".") // it lacks the settings for Telegram
		check.Equal(t, next.Vars["JWT_SECRET"], secret)
	}
}
