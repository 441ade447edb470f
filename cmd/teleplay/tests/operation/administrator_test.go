package operation_test

import (
	"fmt"
	"net/http"
	"regexp"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func TestCreatorAdministersWithoutSettings(t *testing.T) {
	needs.Processes(t)
	t.Parallel()
	f := proctest.NewFixture(t, "--bots=1")
	f.Call(http.MethodGet, proctest.BackupPath, nil, nil)
	if carol := f.AllowStranger("Carol"); carol.API(t.Context(), http.MethodGet, proctest.BackupPath, nil, nil) == nil {
		t.Error("a person whom the administrator has allowed reads the recovery key")
	}
}

func TestCodeInTheLogReplacesAHiddenCreator(t *testing.T) {
	needs.Processes(t)
	t.Parallel()
	tg := proctest.StartTelegram(t, "--bots=1")
	f := &proctest.Fixture{T: t, Telegram: tg, Data: t.TempDir(), Port: freeport.For(t), Before: ":"}
	f.Control, f.User, f.Bot, f.Client.Node = tg.Control, tg.Users[0].ID, tg.Bots[0].ID, fmt.Sprint("http://127.0.0.1:", f.Port)
	creator := fmt.Sprint("/channels/1700000001/members/", f.User)
	if err := tg.Control.Do(t.Context(), http.MethodPut, creator, map[string]any{"role": "admin", "anonymous": true}, nil); err != nil {
		t.Fatal(err)
	}
	tg.StoreKeys(t, f.Data)
	proctest.SkipMigrations(t, f.Data)
	f.Start()
	f.SayToBot("/start")
	f.WaitForBot("no administrator yet")
	code := regexp.MustCompile(`send this code to the bot.*(\w{4}-\w{4}-\w{4}-\w{4})`)
	wait.Until(t, "the log has a code", func() bool { return code.MatchString(f.Node.Log()) })
	f.SayToBot(code.FindStringSubmatch(f.Node.Log())[1])
	f.WaitForBot("You are now the administrator")
	if err := f.Login(t.Context()); err != nil {
		t.Fatal(err)
	}
	f.Call(http.MethodGet, proctest.BackupPath, nil, nil)
}
