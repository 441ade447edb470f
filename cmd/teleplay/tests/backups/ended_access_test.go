package backups_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestAnOlderBackupReopensNoAccess(t *testing.T) {
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	owner, file := f.People[0], filepath.Join(t.TempDir(), "older.backup")
	f.SendAndWait(9)
	f.Organize(1)
	var password struct{ ID int32 }
	f.Call(owner, "POST", "/api/auth/app-passwords", map[string]any{"name": "Kodi"}, &password)
	f.Run(0, "", "backup", file)

	f.Call(owner, "DELETE", "/api/links/"+f.Rows(`SELECT id FROM links`)[0], nil, nil)
	f.Call(owner, "DELETE", fmt.Sprint("/api/auth/app-passwords/", password.ID), nil, nil)
	f.Call(owner, "PUT", "/api/folders/"+f.Rows(`SELECT folder_id FROM shares`)[0]+"/shares", map[string]any{"shares": []any{}}, nil)
	f.Node.Stop()
	wantEnded := func(report string) {
		t.Helper()
		proctest.WantText(t, report, "not restored: the public link to", "not restored: the app password 'Kodi'", "not restored: the share of")
		check.Equal(t, f.Rows(`SELECT id FROM links UNION SELECT id FROM shares UNION SELECT id FROM app_passwords WHERE revoked_at IS NULL`), []string(nil))
	}
	wantEnded(f.Run(0, f.Key+"\ny\n", "restore", file)) // only the replaced database knows

	people := fmt.Sprint(owner.User)
	f.Must(config.Save(filepath.Join(f.Data, config.SavedFile), map[string]string{"AUTH_USERS": people}))
	f.Serve()
	f.Must(owner.Login(t.Context()))
	f.BackUp()
	f.Node.Stop()
	wantEnded(f.RestoreOnNewMachine(file)) // only the channel's newest backup knows
	if saved := string(check.Must(os.ReadFile(filepath.Join(f.Data, config.SavedFile)))(t)); !strings.Contains(saved, "AUTH_USERS='"+people+"'") {
		t.Errorf("the people of the older backup are back:\n%s", saved)
	}
}

// On the second machine, people and secrets have changed.
func TestAFormerLeaderTakesTheSettingsOfTheLaterGeneration(t *testing.T) {
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	owner, old := f.People[0], f.Data
	f.SendAndWait(1)
	f.BackUp()
	f.Node.Stop()
	outdated := map[string]string{
		"AUTH_USERS": fmt.Sprint(owner.User, ",4711"), "CORS_ORIGINS": "https://old.example", "JWT_SECRET": strings.Repeat("leaked", 8),
	}
	f.Must(config.Save(filepath.Join(old, config.SavedFile), outdated))

	f.RestoreOnNewMachine()
	f.Must(config.Save(filepath.Join(f.Data, config.SavedFile), map[string]string{"AUTH_USERS": fmt.Sprint(owner.User)}))
	f.Serve()
	f.Must(owner.Login(t.Context()))
	f.BackUp()
	f.Node.Stop()

	f.Data = old
	f.Run(0, f.Key+"\ny\n", "restore")
	saved, _, _ := config.Read(f.Machine(), t.TempDir())
	check.Equal(t, []string{saved.Vars["AUTH_USERS"], saved.Vars["CORS_ORIGINS"], saved.Vars["JWT_SECRET"]},
		[]string{fmt.Sprint(owner.User), "", proctest.Secret})
	_, err := os.Stat(filepath.Join(old, config.KeyStoreFile))
	check.Equal(t, os.IsNotExist(err), true)
}
